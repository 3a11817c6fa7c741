//! One peer of a set: its detector, its incarnation, and the pauses that it is excused for.
//!
//! A pause of the server is not applied to all peers when it ends, which would take a pass over
//! them. Each peer instead remembers the total of all pauses at the start of its silence. The
//! difference is subtracted when the silence ends or reaches its deadline.

use super::messages::{Heartbeat, Received};
use super::suspects::Ticket;
use crate::calibrated::group::Group;
use crate::{AccrualDetector, Arrival, PhiDetector};
use core::time::Duration;

#[derive(Debug, Clone)]
pub(super) struct Peer {
    detector: PhiDetector,
    incarnation: Option<u64>,
    /// The total of the server's pauses that need not be subtracted from the current silence,
    /// because they came before it or have been subtracted.
    paused_before: Duration,
    /// Whether the current silence has reached its deadline, which is when a peer is excused.
    excused: bool,
    /// The peer's place among the suspects, while it is one.
    ticket: Option<Ticket>,
}

impl Peer {
    /// Creates a peer whose silence begins at `now`. `paused` is the total of the server's pauses,
    /// here and in the other methods.
    pub(super) fn new(
        mut detector: PhiDetector,
        group: &Group,
        now: Duration,
        paused: Duration,
    ) -> Self {
        detector.join(group);
        detector.start_watching(now);
        Self { detector, incarnation: None, paused_before: paused, excused: false, ticket: None }
    }

    // Without `#[inline]`, this is compiled together with the estimator, which is faster.
    pub(super) fn receive(
        &mut self,
        heartbeat: Heartbeat,
        group: &mut Group,
        now: Duration,
        paused: Duration,
    ) -> Received {
        let mut received = Received::Fresh;
        if heartbeat.incarnation.is_some() && heartbeat.incarnation != self.incarnation {
            if heartbeat.incarnation < self.incarnation {
                return Received::Stale;
            }
            if self.detector.has_heartbeat() {
                self.detector.peer_restarted();
                received = Received::Restarted;
            }
            self.incarnation = heartbeat.incarnation;
        }
        let paused_meanwhile = paused - self.paused_before;
        if self.detector.heartbeat_in(group, heartbeat.seq, now, paused_meanwhile) == Arrival::Stale
        {
            return Received::Stale;
        }
        self.paused_before = paused;
        self.excused = false;
        received
    }

    /// Subtracts the server's pauses from a silence that has reached its deadline, but only the
    /// first time. Returns whether the deadline has moved.
    pub(super) fn excuse(&mut self, paused: Duration) -> bool {
        let allowance = self.allowance(paused);
        self.detector.stalled(allowance);
        self.paused_before += allowance;
        self.excused = true;
        !allowance.is_zero()
    }

    pub(super) const fn set_ticket(&mut self, ticket: Ticket) {
        self.ticket = Some(ticket);
    }

    pub(super) const fn take_ticket(&mut self) -> Option<Ticket> {
        self.ticket.take()
    }

    /// How much [`excuse`](Self::excuse) would subtract.
    pub(super) fn allowance(&self, paused: Duration) -> Duration {
        if self.excused { Duration::ZERO } else { paused - self.paused_before }
    }
}

/// The monitor sees the level and the deadline without the allowance, so it is never too late.
impl AccrualDetector for Peer {
    fn heartbeat(&mut self, seq: u64, now: Duration) -> Arrival {
        self.detector.heartbeat(seq, now)
    }

    #[inline]
    fn phi(&self, now: Duration) -> f64 {
        self.detector.phi(now)
    }

    fn deadline(&self, threshold: f64) -> Duration {
        self.detector.deadline(threshold)
    }
}
