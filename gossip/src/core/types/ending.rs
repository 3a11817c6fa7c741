//! How an incarnation has ended.

use super::identity::Incarnation;
use super::view::Epoch;

/// How an incarnation has ended, as `Node::wait_for_end` returns it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Ending {
    /// The voters have declared it dead.
    Dead {
        /// The epoch of the view that decided it.
        epoch: Epoch,
    },
    /// It has left gracefully.
    Left,
    /// The member has restarted or rejoined since, as this incarnation. That one may have ended
    /// too.
    Restarted(Incarnation),
    /// The member is not in the member list, and nobody can give a verdict on it. Either the cluster
    /// has no voters, or the incarnation is so high that no node can have had it.
    ///
    /// **This is not a proof of death.** Without voters, the member may be running on the other
    /// side of a partition, and may return in the same incarnation.
    Absent,
}
