//! The agent's own member.

use std::net::SocketAddr;

use gossip::lease::Epoch;
use gossip::report::{QuorumStatus, Storage};
use gossip::{Incarnation, NodeId};
use serde::{Deserialize, Serialize};

/// The status of the agent's own member.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Own {
    pub(crate) node: NodeId,
    pub(crate) cluster: String,
    /// The release of the program.
    pub(crate) release: String,
    /// The id of the agent's process.
    pub(crate) pid: u32,
    pub(crate) incarnation: Incarnation,
    pub(crate) addr: SocketAddr,
    /// Whether the host no longer has that address.
    pub(crate) addr_lost: bool,
    /// For how many seconds the agent has been running.
    pub(crate) uptime: f64,
    /// Whether the member has caught up with the cluster, or has started alone.
    pub(crate) ready: bool,
    /// Whether it has started alone, and has not reached its cluster since.
    #[serde(default)]
    pub(crate) alone: bool,
    /// Whether it knows of voters, and is not in contact with a majority of them.
    #[serde(default)]
    pub(crate) cut_off: bool,
    /// Whether its application has said that it is not ready for work.
    pub(crate) not_ready: bool,
    pub(crate) draining: bool,
    /// Whether it is in no pool because it reaches most of its neighbours only through relays.
    pub(crate) partially_connected: bool,
    pub(crate) leaving: bool,
    pub(crate) standing: QuorumStatus,
    /// Whether a majority of the voters is in touch, so that leases can be granted here.
    pub(crate) quorum: bool,
    /// For how many seconds the member stays in quorum if it hears no voter any more. Null if it is
    /// not.
    pub(crate) quorum_left: Option<f64>,
    /// The newest view stored here.
    pub(crate) epoch: Option<Epoch>,
    pub(crate) storage: Storage,
    /// How many seconds this host's wall clock is ahead of the cluster's time, at least and at
    /// most. Null if that is not known.
    pub(crate) clock_ahead: Option<[f64; 2]>,
}
