//! What the quorum's state machine learns of other nodes from the node around it.

use std::time::Duration;

use crate::core::chain::Subject;
use crate::core::identity::{Identity, Key, NodeId, StorageId};
use crate::core::opinion::Opinion;

/// What a node itself observes of a subject.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Sighting {
    /// The node's opinion, from heartbeats alone. It is not *suspect* while heartbeats arrive.
    pub opinion: Opinion,
    /// When the subject was last heard, moved forward by any time that does not count as silence.
    pub heard: Duration,
    /// Whether a higher life of the same name is heard directly, so that the subject is over.
    pub outlived: bool,
    /// Whether the subject is heard, but has not heard this node for long.
    pub deaf: bool,
    /// Whether the subject has said for long that no majority vouches for it.
    pub isolated: bool,
}

impl Sighting {
    /// Whether silence is all that counts against the subject.
    pub(super) fn is_of_silence(&self) -> bool {
        !self.outlived && self.opinion != Opinion::Trust
    }
}

/// A node's own observations, as of the moment of the call.
pub trait Witness {
    /// What this node observes of a subject. `None` if it does not observe the subject.
    fn sight(&self, subject: &Subject) -> Option<Sighting>;

    /// The subjects that this node suspects, or that many others accuse. The voters should be asked about them.
    fn suspects(&self) -> Vec<Subject>;

    /// Whether this node hears and trusts a voter: the node with this name, running from this disk.
    fn trusts(&self, voter: &StorageId, name: &NodeId) -> bool;

    /// Since when a voter's heartbeats have arrived, whether it is trusted yet or not. `None` if they do not arrive, or
    /// have not since the voter was last doubted.
    fn heard_since(&self, voter: &StorageId, name: &NodeId) -> Option<Duration>;

    /// The process that this node hears directly under this name.
    fn identity(&self, name: &NodeId) -> Option<Identity>;

    /// Since when a subject has answered none of this node's calls. `None` if it was not called, or not often enough.
    fn absent_since(&self, _subject: &Subject) -> Option<Duration> {
        None
    }

    /// The other observers of a subject. Empty in a full mesh, where everybody observes everybody.
    fn observers(&self, subject: &Subject) -> Vec<Key>;
}
