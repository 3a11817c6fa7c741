//! Adopting a new view: from the decision or snapshot, through storage, to all parts of the quorum.

use std::sync::Arc;

use super::machine::Quorum;
use super::output::Output;
use super::reconfig::Reconfig;
use super::register::Register;
use crate::core::types::view::{Delta, View};

impl<R: Register> Quorum<R> {
    /// Applies a decided delta to the newest view.
    pub(super) fn learn(&mut self, delta: &Delta, decided_here: bool) {
        if let Some(view) = self.catchup.append(&mut self.cx, delta) {
            self.adopt(view, decided_here);
        }
        if let Some(next) = self.catchup.take_early(&self.cx) {
            self.learn(&next, false);
        }
    }

    /// Adopts a verified snapshot. If the low-water mark has passed this incarnation, the skipped
    /// views may have evicted it.
    pub(super) fn adopt_snapshot(&mut self, view: View) {
        let mark_before = self.cx.newest_view().and_then(|view| view.low_water_mark);
        let mut too_low = false;
        if view.low_water_mark > mark_before
            && view.low_water_mark >= Some(self.cx.identity.incarnation)
        {
            // Deltas would show whether this incarnation was evicted, and so may save it.
            let waits = self.catchup.prefers_deltas(&self.cx, &view);
            if waits {
                return;
            }
            too_low = self.vouchers.on_low_water_mark_passed_unseen(&mut self.cx, &mut self.leases);
        }
        let low_water_mark = view.low_water_mark;
        // The log must have no gaps, and its decisions do not lead to this view.
        self.catchup.clear_log();
        self.adopt(Arc::new(view), false);
        if too_low && let Some(low_water_mark) = low_water_mark {
            self.cx.push(Output::BelowLowWaterMark { low_water_mark });
        }
    }

    /// Puts a view into the hard state. It takes effect once it is persisted.
    fn adopt(&mut self, view: Arc<View>, decided_here: bool) {
        let stored = self.cx.view().cloned();
        let before = self.cx.newest_view().cloned();
        debug_assert!(
            before.as_ref().is_none_or(
                |before| before.cluster_id == view.cluster_id && before.epoch <= view.epoch
            ),
            "a node follows one cluster, and never returns to an earlier view (I1, S1)"
        );
        if self.cx.deciding().is_some() && self.cx.hard_state.acceptor().accepted.is_some() {
            self.cx.recovery.note_vote();
        }
        self.cx.recovery.on_learned(self.cx.now.boot, &self.cx.settings, view.epoch);
        self.cx.newest_hash = view.hash();
        self.vouchers.on_learned(&self.cx, &view);
        self.catchup.on_learned();
        // One write stores the view, drops the ballots about its predecessor (P2) and raises the
        // longest lease length (V3).
        self.cx.hard_state.change(|durable| {
            durable.lease_length_max = durable.lease_length_max.max(Some(view.lease_length));
            durable.acceptor = Default::default();
            durable.view = Some(view.clone());
        });
        self.cx.push(Output::Adopted { view, before, decided_here });
        // Without storage the view counts as written at once.
        self.on_stored(stored.as_deref());
    }

    /// Notifies all parts if the stored view is no longer `before`.
    pub(super) fn on_stored(&mut self, before: Option<&View>) {
        let Some(view) = self.cx.view() else { return };
        debug_assert!(
            Some(view.epoch) <= self.cx.hard_state.newest_epoch(),
            "the stored view is never newer than the newest (section 14)"
        );
        if before.is_some_and(|before| before.epoch == view.epoch) {
            return;
        }
        let view = view.clone();
        let cx = &mut self.cx;
        let now = cx.now.boot;
        // Hashing a view is expensive, and the stored one is usually the newest.
        cx.hash = if cx.hard_state.newest_epoch() == Some(view.epoch) {
            cx.newest_hash
        } else {
            view.hash()
        };
        self.vouchers.on_stored(cx, before, &view);
        self.register.rebase(now);
        self.eviction.on_stored(before, &view, now);
        self.requests.on_stored(before, &view, now);
        if before.is_none_or(|before| before.voter_config.since != view.voter_config.since) {
            self.reconfig = Reconfig::new(cx.now.into(), self.vouchers.given().last());
            self.reconfig.start(&view, now);
        }
        // The status comes first, because a grant is accepted only in quorum (T1).
        self.update_status();
        self.leases.on_stored(&mut self.cx, &view, self.vouchers.quorum_status());
    }
}
