//! The data that the dashboard renders. Each overview is complete, so a client can miss one.

use std::collections::BTreeMap;
use std::net::SocketAddr;

use gossip::lease::Epoch;
use gossip::report::{Counters, Grant, Opinion, QuorumStatus, Storage, SuspicionReason, Voter};
use gossip::{Incarnation, NodeId};
use serde::Serialize;

use crate::phrase::Phrase;
use crate::timeline::Span;

/// Up to this many members, the matrix shows all opinions. Beyond that, it shows only *suspect* and
/// *unsure*.
pub(crate) const MATRIX_MAX: usize = 24;

/// An overview of the cluster as one node sees it. Times are in seconds since the origin that the
/// collector's caller chose.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct Overview {
    /// The name of the cluster.
    pub cluster: String,
    /// The reporting node.
    pub node: NodeId,
    /// The current time.
    pub now: f64,
    /// The seconds within which the next overview arrives if the node is healthy. It is 1, unless
    /// the server overrides it.
    pub next_in: f64,
    /// The headline.
    pub summary: Summary,
    /// The members, and the nodes that died or left in the last ten minutes. Unhealthy ones come
    /// first.
    pub members: Vec<MemberRow>,
    /// The number of further members, all healthy, that are not listed.
    pub others: usize,
    /// Who suspects whom.
    pub matrix: Matrix,
    /// The current view. Null before the cluster has voters.
    pub view: Option<Views>,
    /// The events of the last ten minutes, newest first.
    pub news: Vec<News>,
    /// The status of the reporting node.
    pub own: Own,
    /// The clocks of this host and its neighbours. Empty if the cluster time is unknown.
    pub clocks: Vec<ClockRow>,
}

/// The state of a member, ordered from the most urgent to healthy.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum State {
    /// The voters have suspended it, and give it no more vouchers.
    Suspended,
    /// Some members suspect it.
    Suspected,
    /// The voters have declared it dead.
    Dead,
    /// There is no verdict on it.
    Undecided,
    /// It has announced a pause.
    Pausing,
    /// It has left gracefully.
    Left,
    /// Its heartbeats arrive, but there are no voters, or too few, to give a verdict.
    Heard,
    /// A majority of the voters trusts it.
    Alive,
}

/// A member, or a node that recently died or left.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct MemberRow {
    /// Its name.
    pub node: NodeId,
    /// Its incarnation.
    pub incarnation: Incarnation,
    /// Its state.
    pub state: State,
    /// How many members suspect it.
    pub accusers: usize,
    /// The reporting node's suspicion level for it. Null for that node itself, or if it has left.
    pub suspicion_level: Option<f64>,
    /// Its last address. Null if the reporting node has not seen it since it started.
    pub addr: Option<SocketAddr>,
    /// When it died or left, if the reporting node has seen that.
    pub ended: Option<f64>,
    /// Why it was suspected before it died.
    pub reason: Option<SuspicionReason>,
    /// Its metadata.
    pub metadata: BTreeMap<String, String>,
    /// How much key/value state the reporting node holds of it. Absent if none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub data: Option<DataSize>,
    /// Its verdicts in the last ten minutes, oldest first.
    pub spans: Vec<Span>,
    /// The times at which an observer began to suspect it.
    pub doubted: Vec<f64>,
}

/// The size of a member's key/value state.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct DataSize {
    /// The number of keys.
    pub keys: usize,
    /// The size as limits count it.
    pub bytes: usize,
    /// Whether the member has a newer state that exceeds the reporting node's limits.
    pub stale: bool,
}

/// Opinions: a row for each observer, a column for each target.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct Matrix {
    /// The nodes of the rows.
    pub observers: Vec<NodeId>,
    /// The nodes of the columns.
    pub targets: Vec<NodeId>,
    /// For each observer, its opinion of each target, with the suspicion level φ. Null if it has
    /// none.
    pub cells: Vec<Vec<Option<(Opinion, f64)>>>,
    /// Whether the matrix lists only nodes involved in a *suspect* or *unsure* opinion, because the
    /// cluster is large.
    pub only_doubts: bool,
}

/// The current view, and the health of the voters.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct Views {
    /// The epoch of the newest view.
    pub epoch: Epoch,
    /// The voters. Empty if this node does not know their health.
    pub voters: Vec<Voter>,
    /// A description of their health, with what to do.
    pub advice: String,
    /// The leases, sorted by name.
    pub leases: Vec<LeaseRow>,
    /// Whether the reporting node runs and [has a current view](gossip::Node::has_current_view).
    /// Otherwise the leases may have passed on.
    pub is_current: bool,
}

/// A lease with its holder.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct LeaseRow {
    /// The grant in the view.
    #[serde(flatten)]
    pub grant: Grant,
    /// The holder's [`has_ended`](gossip::lease::Holder::has_ended).
    pub ended: bool,
    /// The state of the incarnation that holds the lease. `None` if it is healthy.
    pub trouble: Option<State>,
}

/// An entry of the event log.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct News {
    /// Its time.
    pub at: f64,
    /// Its description.
    pub text: Phrase,
    /// Whether it is a suspicion, a verdict or a change of the members.
    #[serde(skip)]
    pub is_important: bool,
}

/// The status of the reporting node.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct Own {
    /// Its quorum status: whether a majority of the voters vouches for it.
    pub standing: Option<QuorumStatus>,
    /// The state of its storage.
    pub storage: Option<Storage>,
    /// Whether its requests to the external store succeed. Null if it has no store.
    pub store_works: Option<bool>,
    /// Its counters.
    pub counters: Counters,
}

/// A host's wall clock.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct ClockRow {
    /// The node on that host.
    pub node: NodeId,
    /// The lower and upper bound on how many seconds it is ahead of the cluster time.
    pub ahead: [f64; 2],
    /// Whether it is known to be wrong.
    pub wrong: bool,
}

/// The state of the cluster, in words.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct Summary {
    /// The highest severity among the sentences.
    pub mood: Severity,
    /// The sentences, most severe first. Never empty.
    pub sentences: Vec<Sentence>,
}

/// The severity of a sentence.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Severity {
    /// Nothing is wrong.
    Well,
    /// An operator should take a look.
    Uneasy,
    /// Something does not work.
    Bad,
}

/// One sentence, without a full stop.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct Sentence {
    /// The text.
    pub text: Phrase,
    /// When it happened, if the sentence describes an event.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at: Option<f64>,
}
