//! Probing reported members, in case this node has missed a refutation. A reply refutes the reports
//! like any other datagram of the member.

use std::time::Duration;

use super::MassFailure;
use crate::core::context::{Context, route_to};
use crate::core::membership::members::Members;
use crate::core::probing::{NO_NONCE, Prober};
use crate::core::types::identity::Key;

/// Reports are verified once they are this old. By then a member that has really failed has its
/// verdict, with default leases, so hardly any probe is wasted.
const VERIFIED_AFTER_INTERVALS: u32 = 15;
/// If other reports have been refuted, the failure may be a partition that has healed. A report
/// then only gets the time that its refutation needs to arrive.
const DOUBTFUL_AFTER_INTERVALS: u32 = 3;
/// The most probes in an interval, so that they never cost much more than the heartbeats.
const PROBES_MAX: usize = 16;
/// The time between two probes while no report is refuted. One wrong report among many right ones
/// is unlikely, so the search is slow.
const GAP_INTERVALS: u32 = 4;

#[derive(Debug, Clone, Default)]
pub(super) struct Verifier {
    /// The member that was probed last. Members take turns in the order of their keys.
    last: Option<Key>,
    next_at: Duration,
}

impl MassFailure {
    /// Called once per interval. Probes one reported member now and then or, if some reports are
    /// refuted, one more than that many at each call.
    pub(crate) fn verify_reports(&mut self, cx: &mut Context, members: &Members) {
        if !self.is_active() && members.reports().is_empty() {
            return;
        }
        let refuted = members.reports().refuted();
        let mut due = self.verifier.old_reports(cx, members, refuted > 0);
        if self.is_active() {
            // A withdrawal that was on its way when the mass failure began is not forwarded, so
            // published suspicions can be stale too.
            due.extend(
                members
                    .doubt_targets()
                    .filter(|&key| key != cx.key && members.is_suspected_without_reports(key)),
            );
        }

        due.sort_unstable();
        let next = due.partition_point(|&key| Some(key) <= self.verifier.last);
        due.rotate_left(next);
        due.truncate((1 + refuted).min(PROBES_MAX));
        for key in due {
            self.verifier.last = Some(key);
            if let Some(slot) = members.of(key) {
                Prober::probe(cx, route_to(&slot.record), NO_NONCE);
            }
        }
    }
}

impl Verifier {
    /// The members whose reports are old enough to verify. The list is empty if it is not yet time
    /// for the next probe.
    fn old_reports(&mut self, cx: &Context, members: &Members, has_refutations: bool) -> Vec<Key> {
        let (now, interval) = (cx.now.boot, cx.config.interval);
        if !has_refutations && now < self.next_at {
            return Vec::new();
        }
        self.next_at = now + GAP_INTERVALS * interval;
        let age = if has_refutations { DOUBTFUL_AFTER_INTERVALS } else { VERIFIED_AFTER_INTERVALS };
        members.reported_for(age * interval, now).map(|(key, _)| key).collect()
    }
}
