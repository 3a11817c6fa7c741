//! One peer of a set: the order of its heartbeats, its present silence, and its timeout.
//!
//! Both kinds of set use this. All times are nanoseconds on the set's clock, and never decrease.

use super::messages::{Heartbeat, Received};
use super::model::{Gap, History, Model, Timeout};
use super::outages::SLOTS_PER_INTERVAL;
use super::suspects::Ticket;
use crate::peer::arrivals::{Arrivals, Step};
use crate::time::{from_ns, to_ns};
use crate::{AccrualDetector, Arrival};
use core::time::Duration;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Phase {
    /// The peer has sent no heartbeat yet, and may be logging in.
    New,
    /// The model expects its next heartbeat.
    Expected,
    Suspected,
}

/// The fields that every message needs come first, so that they share a cache line.
#[derive(Debug, Clone)]
#[repr(C)]
pub(crate) struct Peer {
    /// When the newest message of any kind arrived or, before the first, when the peer was added.
    heard_ns: u64,
    /// The slot in which the next heartbeat is due.
    due_slot: u64,
    /// The longest silence since the newest heartbeat that an ordinary message has ended.
    longest_silence_ns: f32,
    phase: Phase,
    /// Whether the caller has stopped reading from the peer since the newest heartbeat.
    is_gap_disregarded: bool,
    /// Whether the peer has ever left out a heartbeat while it sent other messages.
    skips_heartbeats: bool,
    timeout: Timeout,
    heartbeats: Arrivals,
    history: History,
    incarnation: Option<u64>,
    /// The peer's place among the suspects, from its latest suspicion.
    ticket: Option<Ticket>,
    /// The model's count of disturbances at the newest heartbeat.
    disturbances: u16,
}

impl Peer {
    /// Creates a peer whose silence begins at `now_ns`.
    pub(crate) fn new(model: &mut Model, now_ns: u64) -> Self {
        let history = History::default();
        let usual = model.timeout(&history);
        let longest = model.longest(&history, usual);
        Self {
            heartbeats: Arrivals::default(),
            incarnation: None,
            heard_ns: now_ns,
            history,
            // The tables know nothing about the time before a first heartbeat.
            timeout: if model.is_patient() { longest } else { usual },
            due_slot: now_ns.saturating_add(longest.ns())
                / (model.interval_ns() / SLOTS_PER_INTERVAL),
            phase: Phase::New,
            longest_silence_ns: 0.0,
            disturbances: model.disturbances(),
            is_gap_disregarded: false,
            skips_heartbeats: false,
            ticket: None,
        }
    }

    pub(crate) fn receive(
        &mut self,
        heartbeat: Heartbeat,
        model: &mut Model,
        now_ns: u64,
    ) -> Received {
        if heartbeat.incarnation.is_some() && heartbeat.incarnation != self.incarnation {
            if heartbeat.incarnation < self.incarnation {
                return Received::Stale;
            }
            if self.heartbeats.has_heartbeat() {
                return self.restart(heartbeat, model, now_ns);
            }
            self.incarnation = heartbeat.incarnation;
        }
        let step = match heartbeat.seq {
            Some(seq) => self.heartbeats.record_ns(seq, now_ns),
            None => self.heartbeats.record_unnumbered_ns(now_ns),
        };
        match step {
            Step::Stale => return Received::Stale,
            Step::First => {}
            Step::After { elapsed_ns, .. } => self.end_gap(elapsed_ns, model, now_ns),
        }
        self.heard_ns = now_ns;
        self.expect_next(model, SLOTS_PER_INTERVAL);
        self.longest_silence_ns = 0.0;
        self.disturbances = model.disturbances();
        self.is_gap_disregarded = false;
        Received::Fresh
    }

    /// Accepts `heartbeat` as the first one after a restart. The peer keeps its history, and the
    /// time that the restart took is not learnt.
    #[cold]
    pub(super) fn restart(
        &mut self,
        heartbeat: Heartbeat,
        model: &mut Model,
        now_ns: u64,
    ) -> Received {
        self.heartbeats = Arrivals::default();
        self.incarnation = heartbeat.incarnation.or(self.incarnation);
        self.receive(heartbeat, model, now_ns);
        Received::Restarted
    }

    /// Lets the model learn from the gap that a heartbeat has ended, if it says anything about how
    /// late this peer's heartbeats are.
    #[inline]
    fn end_gap(&mut self, gap_ns: u64, model: &mut Model, now_ns: u64) {
        let (interval_ns, last_silence_ns) =
            (model.interval_ns(), now_ns.saturating_sub(self.heard_ns));
        let silence_ns = last_silence_ns.max(self.longest_silence_ns as u64);
        // A stall that begins just before a heartbeat is due makes the gap an interval longer than
        // the silence. If the difference is greater, the peer was sending but left out a heartbeat.
        let busy_ns = gap_ns.saturating_sub(silence_ns);
        self.skips_heartbeats |= busy_ns > interval_ns + interval_ns / 4;
        // A peer that waits for an interval after its last message, as in MQTT, leaves them out
        // too. A message just after a heartbeat would fit that by chance.
        self.skips_heartbeats |= busy_ns > interval_ns / 16
            && last_silence_ns.abs_diff(interval_ns) < (busy_ns / 2).min(interval_ns / 8);
        // For such a peer, only a silence in which a heartbeat was due says how late it is.
        let is_postponed = self.skips_heartbeats && busy_ns > 0;
        let is_distorted = self.is_gap_disregarded
            || self.disturbances != model.disturbances()
            || (is_postponed && silence_ns < interval_ns);
        if !is_distorted {
            let ns = if is_postponed { silence_ns } else { gap_ns };
            model.learn(&mut self.history, &self.timeout, Gap { ns, silence_ns });
        }
    }

    /// Chooses the next timeout, and expects a heartbeat in so many slots.
    #[inline]
    fn expect_next(&mut self, model: &mut Model, slots: u64) {
        match self.phase {
            Phase::Expected => model.outages_mut().stop_expecting(self.due_slot, true),
            Phase::Suspected => model.record_suspect(false),
            Phase::New => {}
        }
        self.timeout = model.timeout(&self.history);
        (self.due_slot, self.phase) = (model.outages_mut().expect(slots), Phase::Expected);
    }

    /// Records a message that is not a heartbeat. Returns whether the caller must also call
    /// [`renew`](Self::renew), which is at most about twice an interval.
    #[inline]
    #[must_use]
    pub(crate) fn record_activity(&mut self, now_ns: u64, interval_ns: u64) -> bool {
        let silence_ns = now_ns.saturating_sub(self.heard_ns);
        self.longest_silence_ns = self.longest_silence_ns.max(silence_ns as f32);
        self.heard_ns = now_ns;
        let postpones = self.phase == Phase::Expected && self.skips_heartbeats;
        let next_due_ns = if postpones { now_ns.saturating_add(interval_ns) } else { now_ns };
        let due_ns = (self.due_slot + 1).saturating_mul(interval_ns / SLOTS_PER_INTERVAL);
        self.phase == Phase::Suspected || next_due_ns >= due_ns
    }

    /// Gives a peer that sends other messages instead of heartbeats a current timeout.
    pub(crate) fn renew(&mut self, model: &mut Model) {
        self.skips_heartbeats |= self.phase == Phase::New;
        self.expect_next(model, SLOTS_PER_INTERVAL + SLOTS_PER_INTERVAL / 2);
    }

    #[cfg(feature = "tokio")]
    pub(crate) const fn disregard_gap(&mut self) {
        self.is_gap_disregarded = true;
    }

    /// Gives the present silence the longest timeout, because the caller has delayed the heartbeat.
    #[cfg(feature = "tokio")]
    pub(crate) fn excuse(&mut self, model: &Model) {
        self.timeout = model.longest(&self.history, self.timeout);
        self.disregard_gap();
    }

    /// The timeout of the present silence. It is the longest one if there has been an outage.
    fn timeout(&self, model: &Model) -> Timeout {
        let is_excused = self.phase != Phase::Suspected
            && model.outages().overlaps(self.heard_ns, self.deadline_ns());
        if is_excused && model.is_patient() {
            model.longest(&self.history, self.timeout)
        } else {
            self.timeout
        }
    }

    pub(crate) fn timeout_ns(&self, model: &Model) -> u64 {
        self.timeout(model).ns()
    }

    pub(super) fn longest_timeout_ns(&self, model: &Model) -> u64 {
        model.longest(&self.history, self.timeout).ns()
    }

    /// When the present silence began.
    pub(crate) const fn heard_ns(&self) -> u64 {
        self.heard_ns
    }

    /// When to call [`extend_timeout`](Self::extend_timeout), unless a message arrives.
    #[inline]
    pub(crate) const fn deadline_ns(&self) -> u64 {
        self.heard_ns.saturating_add(self.timeout.ns())
    }

    /// Moves the deadline if an outage excuses the silence, and returns whether it has moved.
    pub(crate) fn extend_timeout(&mut self, model: &Model) -> bool {
        let before_ns = self.timeout.ns();
        self.timeout = self.timeout(model);
        self.timeout.ns() > before_ns
    }

    /// Stops expecting a heartbeat, because the peer is suspected or removed.
    pub(crate) fn give_up(&mut self, model: &mut Model) {
        if self.phase == Phase::Expected {
            model.outages_mut().stop_expecting(self.due_slot, false);
        }
        self.phase = Phase::Suspected;
    }

    pub(crate) fn level(&self, model: &Model, now_ns: u64) -> f64 {
        model.level(&self.history, &self.timeout(model), now_ns.saturating_sub(self.heard_ns))
    }

    pub(super) const fn set_ticket(&mut self, ticket: Ticket) {
        self.ticket = Some(ticket);
    }

    #[inline]
    pub(super) const fn ticket(&self) -> Option<Ticket> {
        self.ticket
    }
}

/// The monitor needs only the deadline, so it sees a peer as a plain timeout that any message
/// resets.
impl AccrualDetector for Peer {
    fn heartbeat(&mut self, _: u64, now: Duration) -> Arrival {
        self.heard_ns = to_ns(now);
        Arrival::Fresh
    }

    #[inline]
    fn phi(&self, now: Duration) -> f64 {
        if to_ns(now).saturating_sub(self.heard_ns) < self.timeout.ns() { 0.0 } else { f64::MAX }
    }

    #[inline]
    fn deadline(&self, _: f64) -> Duration {
        self.heard_ns.checked_add(self.timeout.ns()).map_or(Duration::MAX, from_ns)
    }
}
