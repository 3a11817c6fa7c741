//! All that the agent can say about one node.

use std::collections::BTreeMap;
use std::net::SocketAddr;

use gossip::lease::Epoch;
use gossip::report::{
    Health, MemberClock, Opinion, Status, SuspicionReason, Verdict, VoterCondition,
};
use gossip::{Incarnation, NodeId};
use serde::{Deserialize, Serialize};

use super::{EventRecord, Exclusion, Level};

/// A present or former member. Has all fields of a member in a list.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct About {
    pub(crate) node: NodeId,
    pub(crate) verdict: Verdict,
    /// The view that has decided the verdict. Null if the agent has derived it locally.
    pub(crate) epoch: Option<Epoch>,
    /// The incarnation that the verdict concerns.
    pub(crate) incarnation: Option<Incarnation>,
    /// Null for a former member.
    pub(crate) addr: Option<SocketAddr>,
    pub(crate) status: Option<Status>,
    pub(crate) opinion: Option<Opinion>,
    pub(crate) accusers: usize,
    pub(crate) metadata: BTreeMap<String, String>,
    pub(crate) usable: bool,
    /// Null for a former member.
    pub(crate) health: Option<Health>,
    pub(crate) unreachable: bool,
    pub(crate) exclusion: Option<Exclusion>,
    #[serde(flatten)]
    pub(crate) level: Level,
    pub(crate) phi: Option<f64>,
    pub(crate) timeout: Option<f64>,
    /// For how many seconds it has announced to be silent.
    pub(crate) pause: Option<f64>,
    /// Round trip to it in seconds, if the agent observes it.
    pub(crate) rtt: Option<f64>,
    pub(crate) clock: Option<MemberClock>,
    /// Null unless it votes.
    pub(crate) vote: Option<VoterCondition>,
    /// What each observer thinks of it.
    pub(crate) suspicions: Vec<ObserverOpinion>,
    /// The latest events about it, the oldest first.
    pub(crate) events: Vec<DescribedEvent>,
}

/// An opinion.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct ObserverOpinion {
    pub(crate) observer: NodeId,
    pub(crate) opinion: Opinion,
    pub(crate) phi: f64,
    /// Why it suspects the node. Null for another opinion, or if the suspicion began too long ago.
    pub(crate) reason: Option<SuspicionReason>,
    /// When the agent heard of it, in seconds since the Unix epoch. Null if that is too long ago.
    pub(crate) since: Option<f64>,
}

/// An event with its text.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct DescribedEvent {
    #[serde(flatten)]
    pub(crate) record: EventRecord,
    pub(crate) text: String,
}
