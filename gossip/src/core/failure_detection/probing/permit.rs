//! Every probe needs a permit, which ties it to the traffic budget.
//!
//! The caller gets it before it starts a round, since a probe that is postponed must not count as
//! unanswered.

use crate::core::context::Context;
use crate::core::context::budget::Work;

/// Allows probes, and names the work that is charged for them.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Permit(Option<Work>);

impl Permit {
    /// For the few probes that cannot wait. They count like replies.
    pub(crate) const ESSENTIAL: Self = Self(None);
    /// For a poll that has begun. The quorum decides which polls wait for the budget.
    pub(crate) const POLL: Self = Self(Some(Work::Polls));

    /// For one direct probe and its indirect ones, unless such work has to wait.
    pub(crate) fn for_round(cx: &Context, work: Work) -> Option<Self> {
        cx.budget.allows(work).then_some(Self(Some(work)))
    }

    /// For probes of many members. Also returns how many fit in the budget.
    pub(crate) fn for_many(cx: &Context, work: Work) -> (Self, usize) {
        (Self(Some(work)), cx.budget.room(work))
    }

    pub(super) fn charge(self, cx: &mut Context) {
        if let Some(work) = self.0 {
            cx.budget.charge(work);
        }
    }
}
