//! Whether this node is *flapping*: it was paused or cut off twice within a short time.
//!
//! The node says so in its metadata, and so all pools keep it out for the same time, whenever they
//! were built. The constants are for an interval of 100 ms or less, and grow with a longer one.

use std::time::Duration;

use crate::core::context::Context;
use crate::core::status::knowledge::Knowledge;
use crate::core::types::exclusion::Flapping;
use crate::core::types::record::Status;

/// The interval up to which the times below are fixed.
const INTERVAL_MIN: Duration = Duration::from_millis(100);
/// An outage is this long without any datagram. It is about the detection time plus the default
/// hold time, so a shorter one moves no key.
const SILENT_INTERVALS: u32 = 8;
/// Or it is this long without a round trip, on a network without much loss. At the reduced
/// heartbeat rate, each link has one in eight intervals.
const UNACKNOWLEDGED_INTERVALS: u32 = 10;
/// With fewer other members, this node cannot tell whose fault a silence is.
const WITNESSES_MIN: usize = 2;
/// Two outages that begin within this time count as flapping. With less, a node that fails once a
/// minute would never count.
const REMEMBERED_INTERVALS: u32 = 1200;
/// A flapping node returns this long after its last outage began. A longer time damps slower
/// flapping too, and leaves a repaired node idle for longer.
const KEPT_OUT_INTERVALS: u32 = 295;

#[derive(Debug, Clone, Default)]
pub(crate) struct Flaps {
    /// When a datagram last arrived.
    heard_at: Duration,
    /// When this incarnation last had a round trip. `None` while it cannot expect one.
    round_trip_at: Option<Duration>,
    /// The outage that is going on, with the penalty for it.
    current: Option<(Duration, Option<Penalty>)>,
    /// Whether enough other members were running when this node last had a round trip.
    has_witnesses: bool,
    previous: Option<Outage>,
    /// The penalty for the outages that have ended.
    penalty: Option<Penalty>,
}

#[derive(Debug, Clone, Copy)]
struct Outage {
    began: Duration,
    length: Duration,
}

#[derive(Debug, Clone, Copy)]
struct Penalty {
    /// When it ends, on the `boot` clock.
    ends: Duration,
    published: Flapping,
}

impl Flaps {
    pub(crate) fn note_datagram(&mut self, now: Duration) {
        self.heard_at = now;
    }

    /// Returns whether this ends an outage.
    pub(crate) fn note_round_trip(&mut self, now: Duration) -> bool {
        self.round_trip_at = Some(now);
        self.end_outage(now)
    }

    /// Notes a local pause. The usual gap between two heartbeats before it is no part of an outage.
    pub(crate) fn note_pause(&mut self, now: Duration, length: Duration) {
        if length >= INTERVAL_MIN {
            let began = now.saturating_sub(length);
            self.heard_at = self.heard_at.max(began);
            self.round_trip_at = self.round_trip_at.map(|at| at.max(began));
        }
    }

    /// Notes that this node has met a new member or incarnation. If that ends a silence, the others
    /// had crashed, and the outage was not this node's.
    pub(crate) fn note_new_member(&mut self) {
        if self.current.take().is_some() {
            self.round_trip_at = None;
        }
    }

    /// Notes that this incarnation has ended. No node answers it any more.
    pub(crate) fn note_eviction(&mut self, now: Duration) {
        self.round_trip_at = None;
        self.end_outage(now);
    }

    /// Finds out whether an outage has begun. Runs once per interval, and after a local pause.
    pub(crate) fn judge(&mut self, cx: &Context, known: Knowledge<'_>) {
        let Some(began) = self.round_trip_at.filter(|_| self.current.is_none()) else { return };
        let (now, interval) = (cx.now.boot, cx.config.interval.max(INTERVAL_MIN));
        if now < began + SILENT_INTERVALS / 2 * interval {
            // Later in an outage, the others become unreachable.
            let members = known.members().iter();
            let mut running = members.filter(|(_, slot)| slot.record.status == Status::Running);
            self.has_witnesses = running.nth(WITNESSES_MIN).is_some();
        }
        if now < began + SILENT_INTERVALS * interval {
            return;
        }
        // An announced pause is no fault.
        if !self.has_witnesses || known.membership.own().status != Status::Running {
            self.round_trip_at = None;
            return;
        }
        // The peers may have another profile.
        let peers = known.detection.peers().iter();
        let mut intervals: Vec<Duration> = peers.map(|it| it.silence.detector.interval()).collect();
        intervals.sort_unstable();
        let peer_interval = intervals.into_iter().take(WITNESSES_MIN).fold(interval, Duration::max);
        let is_silent = now >= self.heard_at + SILENT_INTERVALS * peer_interval;
        let is_unheard =
            now >= began + UNACKNOWLEDGED_INTERVALS * peer_interval && !known.detection.is_lossy();
        if is_silent || is_unheard {
            let is_starved = known.detection.local_health.is_starved();
            self.current = Some((began, self.penalty_for(cx, began, interval, is_starved)));
        }
    }

    pub(crate) fn is_in_outage(&self) -> bool {
        self.current.is_some()
    }

    /// What this node's metadata should say at `now`.
    pub(crate) fn flapping(&self, now: Duration) -> Option<Flapping> {
        let penalty = self.current.and_then(|(_, penalty)| penalty).or(self.penalty)?;
        (now < penalty.ends).then_some(penalty.published)
    }

    fn penalty_for(
        &self,
        cx: &Context,
        began: Duration,
        interval: Duration,
        is_starved: bool,
    ) -> Option<Penalty> {
        let previous = self.previous?;
        if began >= previous.began + REMEMBERED_INTERVALS * interval {
            return None;
        }
        let ends = began + KEPT_OUT_INTERVALS * interval;
        let present = self.flapping(began).map(|flapping| flapping.outage);
        if is_starved {
            // The entry then stays as it is. On an overloaded machine, spreading each node's
            // changes would cause the next outages.
            let published = Flapping::new(present.unwrap_or(previous.length), None);
            return Some(Penalty { ends, published });
        }
        // A pool that heeds the present penalty must heed the next one too.
        let longest = present.unwrap_or_default();
        let until = cx.now.wall.map(|wall| wall.saturating_add(ends.saturating_sub(cx.now.boot)));
        Some(Penalty { ends, published: Flapping::new(previous.length.max(longest), until) })
    }

    /// Returns whether there was one.
    fn end_outage(&mut self, now: Duration) -> bool {
        let Some((began, penalty)) = self.current.take() else { return false };
        self.previous = Some(Outage { began, length: now.saturating_sub(began) });
        self.penalty = penalty;
        true
    }
}
