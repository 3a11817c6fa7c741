//! What the node under test observes of others.

use std::collections::BTreeMap;
use std::time::Duration;

use gossip::core::quorum::{Observation, Observations, Subject};
use gossip::member::StorageId;
use gossip::wire::Key;
use gossip::{Identity, NodeId, Opinion};

/// The node's observations: at most one subject that it hears itself, and what others say.
#[derive(Default)]
pub struct Sees {
    pub whom: Option<(Subject, Opinion)>,
    /// When it last heard that subject.
    pub heard_at: Duration,
    /// Whether that subject has reported itself isolated for a long time.
    pub isolated: bool,
    pub heard: Vec<Identity>,
    /// The observers of all other nodes.
    pub observers: Vec<Key>,
    /// Nodes that other observers suspect.
    pub doubted: Vec<Subject>,
    /// Voters that it does not hear, or not yet again; and when other voters came back.
    pub silent_voters: Vec<NodeId>,
    pub returned: BTreeMap<NodeId, Duration>,
}

impl Observations for Sees {
    fn sight(&self, subject: &Subject) -> Option<Observation> {
        let (whom, opinion) = self.whom.as_ref()?;
        (whom.id == subject.id).then_some(Observation {
            opinion: *opinion,
            heard: self.heard_at,
            outlived: subject.incarnation < whom.incarnation,
            deaf: false,
            isolated: self.isolated,
        })
    }

    fn suspects(&self) -> Vec<Subject> {
        self.whom
            .iter()
            .filter(|(_, opinion)| *opinion == Opinion::Suspect)
            .map(|(whom, _)| whom.clone())
            .chain(self.doubted.iter().cloned())
            .collect()
    }

    fn trusts(&self, _: &StorageId, name: &NodeId) -> bool {
        !self.silent_voters.contains(name)
    }

    fn heard_since(&self, _: &StorageId, name: &NodeId) -> Option<Duration> {
        let since = self.returned.get(name).copied().unwrap_or_default();
        (!self.silent_voters.contains(name)).then_some(since)
    }

    fn identity(&self, name: &NodeId) -> Option<Identity> {
        self.heard.iter().find(|identity| identity.id == *name).cloned()
    }

    fn observers(&self, _: &Subject) -> Vec<Key> {
        self.observers.clone()
    }
}
