//! The quorum status that follows from the vouchers. A lease holder steps down here when they
//! expire by its own clocks.

use std::time::Duration;

use super::{Vouchers, usable_length};
use crate::core::consensus::quorum::context::Context;
use crate::core::consensus::quorum::leases::holder::Leases;
use crate::core::events::event::Event;
use crate::core::types::identity::Identity;
use crate::core::types::quorum_status::QuorumStatus;
use crate::core::types::time::Moment;
use crate::core::types::view::{Cause, Epoch};

/// The user is warned when the vouchers' length divided by this is left. An earlier warning would
/// follow ordinary losses of heartbeats, and a later one would leave little time to finish work.
const WARNING_DIVISOR: u32 = 3;

impl Vouchers {
    /// Recomputes the quorum status. Reports a change, and ends this node's leases if it is no
    /// longer in quorum.
    pub(in crate::core::consensus::quorum) fn update_status(
        &mut self,
        cx: &mut Context,
        leases: &mut Leases,
    ) {
        let now = Moment::from(cx.now);
        let status = self.current_status(cx, leases);
        if status != self.status {
            debug_assert!(
                status != QuorumStatus::InQuorum
                    || cx.view().is_some_and(
                        |view| !view.has_tombstone(&cx.identity.id, cx.identity.incarnation)
                    ),
                "a node with a tombstone never enters the quorum (V5, S2)"
            );
            self.status = status;
            self.since = now;
            self.warned = false;
            if status == QuorumStatus::InQuorum {
                self.lifecycle.on_in_quorum();
            }
            // The handles end before the user hears of the new status (T1).
            leases.on_status(cx, status);
            cx.emit(Event::Standing {
                standing: status,
                epoch: cx.epoch().unwrap_or(Epoch::FIRST),
            });
        }
        self.due = None;
        if status == QuorumStatus::InQuorum {
            // Just after the lease length was increased, the length of the vouchers at hand is what
            // counts.
            let decided =
                cx.view().map_or(Duration::ZERO, |view| usable_length(cx, view.lease_length));
            let until = self.received.until().boot;
            let warn_at =
                until.saturating_sub(decided.min(self.received.length()) / WARNING_DIVISOR);
            let endangered = now.boot >= warn_at;
            if self.warned != endangered {
                self.warned = endangered;
                leases.report_danger(cx, endangered.then_some(until.saturating_sub(now.boot)));
            }
            // The holder must step down on time even if no datagram arrives.
            self.due = Some(if endangered { until } else { warn_at });
        }
    }

    fn current_status(&self, cx: &Context, leases: &Leases) -> QuorumStatus {
        let Some(view) = cx.view() else { return QuorumStatus::Unvoted };
        // Such an incarnation may have been evicted, so no vouchers bring it into the quorum (S4).
        if self.lifecycle.is_below_low_water_mark() {
            return QuorumStatus::Unvoted;
        }
        // The vouchers would be about another history than this node's (R5).
        if cx.diverged && !self.lifecycle.has_ended() {
            return QuorumStatus::Unvoted;
        }
        if self.lifecycle.has_ended() {
            return QuorumStatus::Evicted;
        }
        let Identity { id, incarnation, .. } = &cx.identity;
        if let Some(tombstone) = view.tombstones.get(id)
            && *incarnation <= tombstone.incarnation
        {
            return if tombstone.cause == Cause::Dead {
                QuorumStatus::Evicted
            } else {
                QuorumStatus::Unvoted
            };
        }
        // The vouchers of a suspended node stay valid: it is not evicted, and its leases are not
        // freed, before a majority has seen them expire (V5).
        if !self.received.until().passed_on_either(cx.now.into()) {
            return QuorumStatus::InQuorum;
        }
        // A lack of vouchers means nothing if none are expected.
        let lost = self.are_expected(leases) && self.status != QuorumStatus::Unvoted;
        if lost { QuorumStatus::Isolated } else { QuorumStatus::Unvoted }
    }
}
