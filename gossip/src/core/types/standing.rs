//! What the voters' word means for one node: where it stands, and how its leases do. Heartbeats, events and the quorum
//! share these words.

use std::time::Duration;

use serde::{Deserialize, Serialize};

/// Where a node stands: whether a majority of voters vouches for it, as far as it knows.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default, Serialize, Deserialize)]
pub enum Standing {
    /// No majority vouches for the node, and that means nothing.
    ///
    /// Either there are no voters, or the node exchanges heartbeats with none of them. In a cluster larger than a full
    /// mesh, this is the standing of every node that does not vote and neither holds nor wants a lease.
    #[default]
    Unvoted,
    /// A majority of voters vouches for the node.
    InQuorum,
    /// No majority vouches for the node any more. Whatever it was trusted with may belong to another node at any
    /// moment: step down.
    Isolated,
    /// A decided view says that this life of the node is over. Step down for good.
    Evicted,
}

/// The state of one of this node's leases.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum LeaseState {
    /// A view grants the lease, and this node is in quorum: the handle is alive.
    Granted,
    /// The lease runs out soon, unless a majority is heard again.
    Endangered {
        /// How long the lease still lasts.
        remaining: Duration,
    },
    /// The handle has run out. The lease is given back as soon as a voter can be reached.
    Expired,
    /// A view says that the lease is no longer this node's.
    Lost,
    /// The lease was given back, and that has been decided.
    ///
    /// This state also comes when the lease was granted while nobody vouched for this node any more. Such a lease was
    /// never [`Granted`](Self::Granted), and the node asks for it anew.
    Released,
    /// The voters denied the lease.
    Denied(Denial),
}

/// Why a request was denied.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Denial {
    /// There is no room for another lease.
    Full,
    /// An earlier life of the node that wants to leave still owns a lease.
    EarlierLife,
    /// The list of voters is empty.
    Voters,
    /// What was asked for is so already: these nodes are the voters, with the same disks, or leases are as long.
    Unchanged,
    /// The voters have changed in another way since the request was made. Ask again if it is still wanted.
    Overtaken,
    /// The voters that were asked for could not be had for a minute: some of them were not there. Ask again when all are.
    Lapsed,
}
