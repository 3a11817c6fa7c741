//! The local observations of other nodes that the surrounding node supplies to the quorum.

use std::time::Duration;

use crate::core::types::identity::{Identity, Key, NodeId, StorageId};
use crate::core::types::opinion::Opinion;
use crate::core::types::view::Subject;

/// A node's own observation of a subject.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Observation {
    /// The node's opinion, from heartbeats alone. It is not *suspect* while heartbeats arrive.
    pub opinion: Opinion,
    /// When the subject was last heard, moved forward by any time that does not count as silence.
    pub heard: Duration,
    /// Whether a higher incarnation of the same name is heard directly, which means that the
    /// subject has ended.
    pub outlived: bool,
    /// Whether the subject is heard, but has not heard this node for a long time.
    pub deaf: bool,
    /// Whether the subject has reported for a long time that no majority vouches for it.
    pub isolated: bool,
}

impl Observation {
    /// Whether silence is the only evidence against the subject.
    pub(super) fn is_only_silent(&self) -> bool {
        !self.outlived && self.opinion != Opinion::Trust
    }
}

/// A node's local observations at the time of the call.
pub trait Observations {
    /// What this node observes of a subject. `None` if it does not observe the subject.
    fn sight(&self, subject: &Subject) -> Option<Observation>;

    /// The subjects that this node or many others suspect. A voter queries the other voters about
    /// them.
    fn suspects(&self) -> Vec<Subject>;

    /// Whether this node hears and trusts a voter, that is, the node with this name and this
    /// storage id.
    fn trusts(&self, voter: &StorageId, name: &NodeId) -> bool;

    /// Since when a voter's heartbeats have been arriving, whether or not it is trusted yet. `None`
    /// if none arrive, or none has arrived since the voter was last suspected.
    fn heard_since(&self, voter: &StorageId, name: &NodeId) -> Option<Duration>;

    /// The round-trip time to a voter that this node trusts, if it is known.
    fn round_trip(&self, _voter: &StorageId, _name: &NodeId) -> Option<Duration> {
        None
    }

    /// The process that this node hears directly under this name.
    fn identity(&self, name: &NodeId) -> Option<Identity>;

    /// Since when a subject has answered none of this node's probes. `None` if it was not probed
    /// often enough.
    fn absent_since(&self, _subject: &Subject) -> Option<Duration> {
        None
    }

    /// Whether this node is [overloaded](crate::core::Node::is_overloaded).
    fn is_overloaded(&self) -> bool {
        false
    }

    /// Whether a view has just restored a subject that is unreachable here, or whose first heartbeat
    /// this voter still awaits. It then opens no round for it (T4). False by default.
    fn is_restored_unheard(&self, _subject: &Subject) -> bool {
        false
    }

    /// Whether a voter probes a subject that is not suspended shortly before it polls the observers.
    /// Most of them may have been cut off from it until a moment ago. False by default.
    fn probes_before_polls(&self) -> bool {
        false
    }

    /// In an overload: whether this node's traffic budget has room for an observer poll.
    fn may_poll(&self) -> bool {
        true
    }

    /// The other observers of a subject. Empty in a full mesh, where each node observes all others.
    fn observers(&self, subject: &Subject) -> Vec<Key>;
}
