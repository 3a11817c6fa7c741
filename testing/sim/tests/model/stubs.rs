//! Stand-ins for the parts of a node that a model leaves out: its observations, and the register.

use std::time::Duration;

use gossip::core::quorum::{Delta, Observation, Observations, RegisterContext, Subject};
use gossip::core::register::{Register, RegisterMessage};
use gossip::member::StorageId;
use gossip::wire::Key;
use gossip::{Identity, NodeId, Opinion};

/// The observations of a host: the same opinion of every node.
pub struct Sees<'a> {
    /// Its opinion of any node that it is asked about; `None` if it observes no node.
    pub opinion: Option<Opinion>,
    /// The node for which it opens a suspicion round.
    pub suspect: Option<Subject>,
    /// The process of a name that it has heard.
    pub heard: &'a dyn Fn(&NodeId) -> Option<Identity>,
}

/// Observes no node, and has heard none.
pub const NOTHING: Sees<'static> = Sees { opinion: None, suspect: None, heard: &|_| None };

impl Observations for Sees<'_> {
    fn sight(&self, _: &Subject) -> Option<Observation> {
        let (opinion, heard) = (self.opinion?, Duration::ZERO);
        Some(Observation { opinion, heard, outlived: false, deaf: false, isolated: false })
    }

    fn suspects(&self) -> Vec<Subject> {
        self.suspect.iter().cloned().collect()
    }

    fn trusts(&self, _: &StorageId, _: &NodeId) -> bool {
        false
    }

    fn heard_since(&self, _: &StorageId, _: &NodeId) -> Option<Duration> {
        Some(Duration::ZERO)
    }

    fn identity(&self, of: &NodeId) -> Option<Identity> {
        (self.heard)(of)
    }

    fn observers(&self, _: &Subject) -> Vec<Key> {
        Vec::new()
    }
}

/// A register that only remembers the last proposal.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub struct LastProposal(pub Option<Delta>);

impl Register for LastProposal {
    fn rebase(&mut self, _: Duration) {
        self.0 = None;
    }

    fn propose(&mut self, _: &mut RegisterContext<'_>, delta: Delta) -> Option<Delta> {
        // The models may abort a joint configuration at any moment, so they need no proposal for
        // that.
        if delta != Delta::AbortJoint {
            self.0 = Some(delta);
        }
        None
    }

    fn handle_message(
        &mut self,
        _: &mut RegisterContext<'_>,
        _: StorageId,
        _: &RegisterMessage,
    ) -> Option<Delta> {
        None
    }

    fn handle_timeout(&mut self, _: &mut RegisterContext<'_>) -> Option<Delta> {
        None
    }

    fn poll_timeout(&self) -> Option<Duration> {
        None
    }

    fn is_busy(&self, _: Duration) -> bool {
        false
    }
}
