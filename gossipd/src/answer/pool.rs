//! Pools, the placement of keys, and the holders of leases.

use std::collections::BTreeMap;
use std::net::SocketAddr;

use gossip::lease::{Epoch, LeaseName};
use gossip::{Incarnation, NodeId};
use serde::{Deserialize, Serialize};

/// A member that requests can be sent to.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Peer {
    pub(crate) node: NodeId,
    pub(crate) incarnation: Incarnation,
    pub(crate) addr: SocketAddr,
    pub(crate) zone: Option<String>,
    pub(crate) weight: u32,
    pub(crate) metadata: BTreeMap<String, String>,
}

impl From<&gossip::pool::Peer> for Peer {
    fn from(peer: &gossip::pool::Peer) -> Self {
        let metadata = peer.metadata();
        Self {
            node: peer.id().clone(),
            incarnation: peer.identity().incarnation,
            addr: peer.addr(),
            zone: metadata.zone().map(str::to_owned),
            weight: metadata.weight(),
            metadata: metadata
                .iter()
                .map(|(key, value)| (key.to_owned(), value.to_owned()))
                .collect(),
        }
    }
}

/// The members of a pool, sorted by name; or the replicas of a key, the owner first.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Peers {
    pub(crate) members: Vec<Peer>,
    /// The index of the agent's own member in `members`. Null if it is not among them.
    pub(crate) rank: Option<usize>,
}

/// Who holds a lease, according to the agent's newest view. For routing: it is no permission to
/// act.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct LeaseHolder {
    pub(crate) lease: LeaseName,
    /// Null if the lease is free.
    pub(crate) holder: Option<Holder>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Holder {
    pub(crate) node: NodeId,
    pub(crate) token: Epoch,
    pub(crate) genesis: String,
    /// Null, like the metadata, if the agent does not know this incarnation of the holder.
    pub(crate) addr: Option<SocketAddr>,
    pub(crate) metadata: Option<BTreeMap<String, String>>,
}

impl From<gossip::lease::Holder> for Holder {
    fn from(holder: gossip::lease::Holder) -> Self {
        let (addr, metadata) =
            holder.peer.as_ref().map(Peer::from).map(|peer| (peer.addr, peer.metadata)).unzip();
        Self {
            node: holder.identity.id,
            token: holder.token,
            genesis: holder.genesis.to_string(),
            addr,
            metadata,
        }
    }
}
