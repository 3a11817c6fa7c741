//! Every probe needs a permit, which names its purpose and ties it to the traffic budget.
//!
//! The caller gets it before it starts a round, since a probe that is postponed must not count as
//! unanswered.

use crate::core::budget::Work;
use crate::core::context::Context;

/// What a probe is to find out.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Purpose {
    /// Whether a neighbour with a late heartbeat runs.
    Silence,
    /// Whether a neighbour's port is closed.
    ClosedPort,
    /// Whether the word of others against a member is true.
    Accusation,
    /// Whether a member is unreachable, or is back.
    Check,
    /// Whether only the direct link to a member has failed.
    Link,
    /// Which members have survived a mass failure.
    Sweep,
    /// What a voter is to say about a member that it does not observe.
    Poll,
    /// Whether a node runs at a seed's address at which there is no member.
    AbsentSeed,
    /// Whether a peer is at another address.
    Address,
    /// Whether a process still runs whose name another claims.
    NameConflict,
    /// Nothing: it tells the lost neighbours of an outage.
    OutageNotice,
}

impl Purpose {
    /// The work that is charged for such probes. Some are too rare to need a budget.
    fn work(self) -> Option<Work> {
        match self {
            Self::Silence | Self::ClosedPort => Some(Work::Probes),
            Self::Accusation | Self::Check => Some(Work::Checks),
            Self::Link => Some(Work::LinkTests),
            Self::Sweep => Some(Work::Sweep),
            Self::Poll => Some(Work::Polls),
            Self::AbsentSeed => Some(Work::Joins),
            Self::Address | Self::NameConflict | Self::OutageNotice => None,
        }
    }
}

/// Allows probes for one purpose.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Permit {
    purpose: Purpose,
    is_charged: bool,
}

impl Permit {
    /// For a poll that has begun. The quorum decides which polls wait for the budget.
    pub(crate) const POLL: Self = Self { purpose: Purpose::Poll, is_charged: true };

    /// For the few probes that cannot wait. They count like replies.
    pub(crate) fn essential(purpose: Purpose) -> Self {
        Self { purpose, is_charged: false }
    }

    /// For one direct probe and its indirect ones, unless such work has to wait.
    pub(crate) fn for_round(cx: &Context, purpose: Purpose) -> Option<Self> {
        let is_allowed = purpose.work().is_none_or(|work| cx.budget.allows(work));
        is_allowed.then_some(Self { purpose, is_charged: true })
    }

    /// For probes of many members. Also returns how many fit in the budget.
    pub(crate) fn for_many(cx: &Context, purpose: Purpose) -> (Self, usize) {
        let room = purpose.work().map_or(usize::MAX, |work| cx.budget.room(work));
        (Self { purpose, is_charged: true }, room)
    }

    pub(super) fn charge(self, cx: &mut Context) {
        if self.is_charged
            && let Some(work) = self.purpose.work()
        {
            cx.budget.charge(work);
        }
    }
}
