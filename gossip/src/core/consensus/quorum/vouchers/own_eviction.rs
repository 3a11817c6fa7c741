//! What this incarnation knows about its own eviction, even after its tombstone has been dropped.

use std::hash::{Hash, Hasher};

use crate::core::consensus::quorum::context::Context;
use crate::core::types::identity::{Identity, Incarnation};
use crate::core::types::quorum_status::QuorumStatus;
use crate::core::types::view::{Cause, Epoch, View};

#[derive(Debug, Clone, Default)]
pub(crate) struct Lifecycle {
    /// Whether this incarnation knows that it has ended.
    ended: bool,
    /// The epoch of the view that evicts this incarnation, whether or not it is stored yet.
    evicted_in: Option<Epoch>,
    /// Whether this incarnation, which was never in quorum, may be at or below the low-water mark:
    /// it was evicted and its tombstone dropped, or it started too low.
    below_low_water_mark: bool,
    /// Whether a majority has ever vouched for this incarnation.
    was_in_quorum: bool,
    /// Whether this incarnation has stored a view whose low-water mark is below it, so that it did
    /// not start too low.
    above_low_water_mark: bool,
    /// The epoch of the first view stored here that has the current low-water mark.
    low_water_mark_since: Option<Epoch>,
}

impl Lifecycle {
    /// Records whether a view that is about to be written evicts this incarnation. A later view
    /// without the tombstone may replace it before the write.
    pub(super) fn on_learned(&mut self, own: &Identity, view: &View) {
        if let Some(tombstone) = view.tombstones.get(&own.id)
            && tombstone.cause == Cause::Dead
            && own.incarnation <= tombstone.incarnation
        {
            self.evicted_in.get_or_insert(view.epoch);
        }
    }

    /// Tracks the low-water mark, and ends this incarnation if the stored view or an earlier one
    /// evicts it. An eviction is final, even if its tombstone has been dropped since (S2).
    pub(super) fn on_stored(&mut self, own: &Identity, before: Option<&View>, view: &View) {
        self.ended |= self.evicted_in.is_some_and(|epoch| epoch <= view.epoch);
        if before.is_none_or(|before| before.low_water_mark != view.low_water_mark) {
            self.low_water_mark_since = Some(view.epoch);
        }
        self.above_low_water_mark |= view.low_water_mark < Some(own.incarnation);
    }

    pub(super) fn on_in_quorum(&mut self) {
        self.was_in_quorum = true;
    }

    /// Records that a member has refused this incarnation as ended.
    pub(super) fn on_refused(&mut self) {
        // An incarnation that was never in quorum may merely have started too low.
        self.ended |= self.was_in_quorum;
    }

    /// Records that the low-water mark has passed this incarnation in a view that it has skipped.
    pub(super) fn on_low_water_mark_passed(&mut self) {
        self.below_low_water_mark |= !self.ended;
    }

    pub(super) fn has_ended(&self) -> bool {
        self.ended
    }

    pub(super) fn is_below_low_water_mark(&self) -> bool {
        self.below_low_water_mark
    }

    pub(crate) fn low_water_mark_since(&self) -> Epoch {
        self.low_water_mark_since.unwrap_or(Epoch::FIRST)
    }

    /// The incarnation must have been in quorum or above a low-water mark before. Views decide
    /// every eviction and leave, so it would then have noticed its own.
    pub(crate) fn outlives_low_water_mark(
        &self,
        cx: &Context,
        low_water_mark: Incarnation,
    ) -> bool {
        let Identity { id, incarnation, .. } = &cx.identity;
        let Some(view) = cx.view() else { return false };
        let outlived =
            view.low_water_mark >= Some(low_water_mark) && !view.has_tombstone(id, *incarnation);
        !self.ended
            && !self.below_low_water_mark
            && (self.was_in_quorum || self.above_low_water_mark)
            && outlived
    }

    /// Whether this incarnation may wait for the views that lead to a low-water mark which it has
    /// not seen yet.
    pub(crate) fn may_await_low_water_mark(&self, status: QuorumStatus) -> bool {
        let started_above = self.above_low_water_mark && !self.ended && !self.below_low_water_mark;
        status == QuorumStatus::InQuorum || (status == QuorumStatus::Unvoted && started_above)
    }

    pub(super) fn hash_state(&self, cx: &Context, into: &mut impl Hasher) {
        (
            self.ended,
            self.evicted_in,
            self.below_low_water_mark,
            self.above_low_water_mark,
            self.was_in_quorum,
        )
            .hash(into);
        // `low_water_mark_since` is irrelevant while there is no low-water mark.
        cx.view()
            .and_then(|view| view.low_water_mark)
            .map(|_| self.low_water_mark_since)
            .hash(into);
    }
}
