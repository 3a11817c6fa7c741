//! What a subscriber to a node's events knows about that node's suspicions and verdicts.

use std::collections::{BTreeMap, BTreeSet};

use gossip::{Event, Incarnation, NodeId, Opinion, Verdict};

/// The members that a node suspects or is unsure of, as far as a subscriber to its events can tell.
#[derive(Debug, Clone, Default)]
pub struct AnnouncedSuspicions {
    doubts: BTreeMap<NodeId, Incarnation>,
    unreachable: BTreeSet<NodeId>,
    false_trust: Option<NodeId>,
}

impl AnnouncedSuspicions {
    pub fn iter(&self) -> impl Iterator<Item = (&NodeId, &Incarnation)> {
        self.doubts.iter()
    }

    pub fn is_unreachable(&self, id: &NodeId) -> bool {
        self.unreachable.contains(id)
    }

    /// A member in which another observer's trust was reported while it was unreachable.
    pub fn false_trust(&self) -> Option<&NodeId> {
        self.false_trust.as_ref()
    }

    /// Applies an event of the node `own`.
    pub fn apply(&mut self, own: &NodeId, event: &Event) {
        match event {
            Event::Opinion { observer, target, incarnation, opinion, .. } if observer == own => {
                match opinion {
                    Opinion::Trust => self.doubts.remove(target),
                    _ => self.doubts.insert(target.clone(), *incarnation),
                };
            }
            Event::Opinion { target, opinion: Opinion::Trust, .. }
                if self.is_unreachable(target) =>
            {
                self.false_trust = Some(target.clone());
            }
            Event::Unobserved { id, .. } => _ = self.doubts.remove(id),
            Event::Unreachable { id, .. } => _ = self.unreachable.insert(id.clone()),
            Event::Reachable { id, .. } => _ = self.unreachable.remove(id),
            Event::Joined { id, .. } => {
                self.doubts.remove(id);
                self.unreachable.remove(id);
            }
            // After lost events, a subscriber has to query the node.
            Event::Started { .. } | Event::Lagged { .. } => *self = Self::default(),
            _ => {}
        }
    }
}

/// The table of verdicts that a subscriber keeps from the events of one process.
#[derive(Debug, Clone, Default)]
pub struct AnnouncedVerdicts(BTreeMap<NodeId, Verdict>);

impl AnnouncedVerdicts {
    pub fn iter(&self) -> impl Iterator<Item = (&NodeId, Verdict)> {
        self.0.iter().map(|(id, verdict)| (id, *verdict))
    }

    pub fn apply(&mut self, event: &Event) {
        match event {
            Event::Verdict { id, verdict, .. } => _ = self.0.insert(id.clone(), *verdict),
            Event::Lagged { .. } => self.0.clear(),
            _ => {}
        }
    }
}
