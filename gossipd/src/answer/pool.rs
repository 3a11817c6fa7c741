//! Pools, exclusions from them, the placement of keys, and the holders of leases.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::time::UNIX_EPOCH;

use gossip::lease::{Epoch, LeaseName};
use gossip::{Incarnation, NodeId};
use serde::{Deserialize, Serialize};

use crate::escape::plain;
use crate::time;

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
    /// Null if the lease is free, or if its holder is unknown.
    pub(crate) holder: Option<Holder>,
    /// Whether this member is cut off from the voters, so that it cannot tell.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) unknown: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Holder {
    pub(crate) node: NodeId,
    pub(crate) token: Epoch,
    pub(crate) genesis: String,
    /// Null, like the metadata, if the agent does not know this incarnation of the holder.
    pub(crate) addr: Option<SocketAddr>,
    pub(crate) metadata: Option<BTreeMap<String, String>>,
    /// Whether this incarnation is known to have ended, although its lease is not free yet.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) ended: bool,
}

impl From<gossip::lease::Holder> for Holder {
    fn from(holder: gossip::lease::Holder) -> Self {
        let (addr, metadata) =
            holder.peer.as_ref().map(Peer::from).map(|peer| (peer.addr, peer.metadata)).unzip();
        Self {
            node: holder.identity.id,
            token: holder.token,
            genesis: holder.cluster_id.to_string(),
            addr,
            metadata,
            ended: holder.has_ended,
        }
    }
}

/// Why the default pool keeps out a member that is running and ready.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Exclusion {
    /// `partially_connected` or `flapping`.
    pub(crate) reason: String,
    /// When it returns unless it fails again, in seconds since the Unix epoch on its own host.
    pub(crate) until: Option<f64>,
}

impl From<gossip::pool::Exclusion> for Exclusion {
    fn from(exclusion: gossip::pool::Exclusion) -> Self {
        let until = exclusion.until().and_then(|until| until.duration_since(UNIX_EPOCH).ok());
        Self { reason: exclusion.reason().to_owned(), until: until.map(|it| it.as_secs_f64()) }
    }
}

impl Exclusion {
    pub(crate) fn is_partially_connected(&self) -> bool {
        self.reason == "partially_connected"
    }

    /// A few words for a table.
    pub(crate) fn summary(&self) -> String {
        format!("{} until {}", plain(&self.reason).replace('_', " "), self.end())
    }

    /// A clause about the member.
    pub(crate) fn explanation(&self) -> String {
        let cause = match &*self.reason {
            "partially_connected" => "it reaches most of its neighbours only through others",
            "flapping" => "it is flapping (it was paused or cut off twice in a short time)",
            // The agent may be of a later release.
            _ => return format!("it is excluded as {}", self.summary()),
        };
        format!("{cause}, and stays out until {}", self.end())
    }

    fn end(&self) -> String {
        match self.until {
            Some(until) => time::show(until),
            None if self.is_partially_connected() => "its links are repaired".to_owned(),
            None => "it has settled".to_owned(),
        }
    }
}
