//! Whether this node is in contact with the other members. The core decides the same for the voters.
//!
//! `docs/reference/levels.md` has the table of what each state means to a user.

use crate::core::driver_api::LeaseWait;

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
