//! The quorum status that follows from the vouchers. A lease holder steps down here when they expire by its own clocks.

use std::time::Duration;

use super::{Vouchers, usable_length};
use crate::core::events::event::Event;
use crate::core::quorum::context::Context;
use crate::core::quorum::leases::holder::Leases;
use crate::core::types::identity::Identity;
use crate::core::types::quorum_status::QuorumStatus;
use crate::core::types::time::Moment;
use crate::core::view::{Cause, Epoch};

impl Vouchers {
    /// Recomputes the quorum status. Reports a change, and ends this node's leases if it is no longer in quorum.
    pub(in crate::core::quorum) fn update_standing(&mut self, cx: &mut Context, leases: &mut Leases) {
        let (now, standing) = (Moment::from(cx.now), self.current_standing(cx, leases));
        if standing != self.standing {
            (self.standing, self.since, self.warned) = (standing, now, false);
            self.lifecycle.was_in_quorum |= standing == QuorumStatus::InQuorum;
            leases.on_standing(cx, standing);
            cx.emit(Event::Standing { standing, epoch: cx.view().map_or(Epoch::GENESIS, |view| view.epoch) });
        }
        self.due = None;
        if standing == QuorumStatus::InQuorum {
            // Just after the lease length was increased, the length of the vouchers at hand is what counts.
            let decided = cx.view().map_or(Duration::ZERO, |view| usable_length(cx, view.vouch_for));
            let until = self.received.until().boot;
            let warn_at = until.saturating_sub(decided.min(self.received.length()) / 3);
            let endangered = now.boot >= warn_at;
            if std::mem::replace(&mut self.warned, endangered) != endangered {
                leases.report_danger(cx, endangered.then(|| until.saturating_sub(now.boot)));
            }
            self.due = Some(if endangered { until } else { warn_at });
        }
    }

    fn current_standing(&self, cx: &Context, leases: &Leases) -> QuorumStatus {
        let Some(view) = cx.view().filter(|_| !self.lifecycle.below_floor) else {
            return QuorumStatus::Unvoted;
        };
        if self.lifecycle.ended {
            return QuorumStatus::Evicted;
        }
        let Identity { id, incarnation, .. } = &cx.identity;
        if let Some(gone) = view.gone.get(id).filter(|gone| *incarnation <= gone.incarnation) {
            return if gone.cause == Cause::Dead { QuorumStatus::Evicted } else { QuorumStatus::Unvoted };
        }
        // The vouchers of a suspended node stay valid: it is not evicted, and its leases are not freed, before a
        // majority has seen them expire (V5).
        if !self.received.until().passed_on_either(cx.now.into()) {
            return QuorumStatus::InQuorum;
        }
        // A lack of vouchers means nothing if none are expected.
        let lost = self.are_expected(leases) && self.standing != QuorumStatus::Unvoted;
        if lost { QuorumStatus::Isolated } else { QuorumStatus::Unvoted }
    }
}
