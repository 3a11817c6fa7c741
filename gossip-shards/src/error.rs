//! Why a group cannot be used or joined.

use gossip::NodeId;
use gossip::error::{NodeError, Stopped};

use crate::limits::{COUNT_MAX, NAME_LEN_MAX};

/// Why a group cannot be used or joined. The message says what to do.
#[derive(Debug, Clone, thiserror::Error)]
#[non_exhaustive]
pub enum Error {
    /// The name of the group is invalid.
    #[error("the group is called {0:?}: give it 1 to {NAME_LEN_MAX} bytes, and no slash")]
    Name(String),
    /// The number of shards is out of range.
    #[error("the group has {0} shards: give it 1 to {COUNT_MAX}")]
    Count(usize),
    /// A deadline is out of range.
    #[error("the deadline `{name}` is {value:?}: choose from 10 ms to an hour")]
    Deadline {
        /// The field of [`Deadlines`](crate::Deadlines).
        name: &'static str,
        /// Its value.
        value: std::time::Duration,
    },
    /// The group is running with another number of shards.
    #[error(
        "this node has {ours} shards, but {by} runs the group with {theirs}: give all participants \
         the same count, which cannot change while any of them runs"
    )]
    OtherCount {
        /// This node's count.
        ours: usize,
        /// The count of the oldest participant.
        theirs: usize,
        /// That participant.
        by: NodeId,
    },
    /// There is no room for another lease.
    #[error(
        "the cluster has all of its 128 leases, and each participant needs one: run fewer \
         participants or groups, or release other leases"
    )]
    Full,
    /// The cluster grants no leases.
    #[error(
        "the cluster has neither voters nor a store, so it grants no leases: start its nodes with \
         `Builder::voters` or `Builder::store`, or use a pool if two owners do no harm"
    )]
    NoVoters,
    /// This node takes part in the group already.
    #[error("this node takes part in the group already: call `participate` only once at a time")]
    AlreadyParticipating,
    /// The node has stopped, or has refused a request.
    #[error(transparent)]
    Node(#[from] NodeError),
}

impl From<Stopped> for Error {
    fn from(stopped: Stopped) -> Self {
        Self::Node(stopped.into())
    }
}
