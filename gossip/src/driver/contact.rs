//! Whether this node is in contact with its cluster: with the members, and with the voters.
//!
//! Every answer to that question comes from these two values. `docs/reference/contact.md` has the
//! table of what each state means to a user.

use std::time::Duration;

use crate::core::Node as Core;
use crate::core::node::holder::LeaseWait;
use crate::core::types::quorum_status::QuorumStatus;
use crate::core::voting::status::verdicts::IN_TOUCH_INTERVALS;

/// The contact with members. It only ever moves forward, even when the node rejoins.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum MemberContact {
    /// The node waits for its seeds.
    #[default]
    Joining,
    /// The node has stopped waiting and serves alone. Its cluster may still exist elsewhere.
    Alone,
    /// The node has reached its cluster, or is certain to be the first member.
    Joined,
}

impl MemberContact {
    /// Whether the pools are filled, and [`Node::ready`](crate::Node::ready) returns.
    pub(crate) fn is_ready(self) -> bool {
        self != Self::Joining
    }

    /// Corrects the core's reason for a wait. The core does not know of a start alone, and takes
    /// itself for the first node if its only seed is itself.
    pub(crate) fn explain(self, wait: LeaseWait) -> LeaseWait {
        match (self, wait) {
            (Self::Alone, LeaseWait::Joining) => LeaseWait::Alone,
            (Self::Joining, LeaseWait::NoVoters | LeaseWait::Bootstrapping { .. }) => {
                LeaseWait::Joining
            }
            (_, wait) => wait,
        }
    }
}

/// The contact with a majority of the voters. A node that has known of voters never forgets that,
/// although a new incarnation without a disk starts without a view.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum VoterContact {
    /// The node has no view, no initial voters and no store.
    #[default]
    NoneKnown,
    /// The node knows of voters, but this process has had no news of them.
    NotYet,
    /// The latest news of them counts until this time on the `boot` clock.
    InContact { until: Duration },
    /// That time has passed, or the node has lost its quorum or has stopped.
    Lost,
}

impl VoterContact {
    pub(super) fn at_start(core: &Core) -> Self {
        let has_voters = core.view().is_some()
            || !core.config().voters().is_empty()
            || core.quorum().store().is_some();
        if has_voters { Self::NotYet } else { Self::NoneKnown }
    }

    /// Takes the core's latest news of the voters into account.
    pub(super) fn updated(self, core: &Core, clock: impl FnOnce() -> Duration) -> Self {
        let Some(until) = core.reaches_voters_until() else { return self };
        let before = match self {
            // The node has just received its first view. The first news gets as long to arrive as
            // any other, or a healthy bootstrap would cut off distant members for a moment.
            Self::NoneKnown => clock() + IN_TOUCH_INTERVALS * core.config().interval(),
            Self::InContact { until } => until,
            Self::NotYet if until.is_zero() => return self,
            Self::NotYet | Self::Lost => until,
        };
        Self::InContact { until: until.max(before) }
    }

    /// The contact at `now`, which may be long after the last update.
    pub(super) fn at(self, now: Duration, quorum_status: QuorumStatus) -> Self {
        match (self, quorum_status) {
            (_, QuorumStatus::Isolated | QuorumStatus::Evicted) => Self::Lost,
            (Self::InContact { until }, _) if now >= until => Self::Lost,
            // Lease renewals are news too, and can arrive before the core next counts the voters.
            (Self::NotYet, QuorumStatus::InQuorum) => Self::InContact { until: now },
            _ => self,
        }
    }

    pub(super) fn is_cut_off(self) -> bool {
        matches!(self, Self::NotYet | Self::Lost)
    }
}
