//! How a detector learns together with the other peers of a [`PeerSet`](crate::PeerSet).
//!
//! The group is passed to each call instead of being stored, so that a detector is no larger for
//! it.

use super::PhiDetector;
use crate::Arrival;
use crate::arrivals::Step;
use crate::calibrated::group::Group;
use core::time::Duration;

impl PhiDetector {
    /// Takes what `group` has learnt so far as the prior. Heartbeats keep it up to date afterwards.
    pub(crate) fn join(&mut self, group: &Group) {
        if let Some(shares) = group.shares() {
            self.estimator.adopt(shares);
        }
    }

    /// Records a heartbeat in this detector and in its `group`. `paused` is how long the observer
    /// was paused during the silence that the heartbeat ends.
    #[inline]
    pub(crate) fn heartbeat_in(
        &mut self,
        group: &mut Group,
        seq: Option<u64>,
        now: Duration,
        paused: Duration,
    ) -> Arrival {
        let step = match seq {
            Some(seq) => self.arrivals.record(seq, now),
            None => self.arrivals.record_unnumbered(now),
        };
        if step == Step::Stale {
            return Arrival::Stale;
        }
        if !paused.is_zero() {
            self.stalled(paused);
        }
        if let Some((silence_ns, bin)) = self.learn(step, None, group.shares()) {
            group.learn(silence_ns, bin, self.estimator.slow());
        }
        Arrival::Fresh
    }

    /// Prepares for a peer that numbers its heartbeats from the beginning again. The detector keeps
    /// what it has learnt, and does not learn from the time that the restart took.
    pub(crate) const fn peer_restarted(&mut self) {
        self.arrivals.forget();
    }
}
