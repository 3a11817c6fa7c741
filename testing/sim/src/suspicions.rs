//! What a subscriber to a node's events knows about that node's suspicions.

use std::collections::BTreeMap;

use gossip::{Event, Incarnation, NodeId, Opinion};

/// The members that a node suspects or is unsure of, as far as a subscriber to its events can tell.
#[derive(Debug, Clone, Default)]
pub struct AnnouncedSuspicions(BTreeMap<NodeId, Incarnation>);

impl AnnouncedSuspicions {
    pub fn iter(&self) -> impl Iterator<Item = (&NodeId, &Incarnation)> {
        self.0.iter()
    }

    /// Applies an event of the node `own`.
    pub fn apply(&mut self, own: &NodeId, event: &Event) {
        match event {
            Event::Opinion { observer, target, incarnation, opinion, .. } if observer == own => {
                match opinion {
                    Opinion::Trust => self.0.remove(target),
                    _ => self.0.insert(target.clone(), *incarnation),
                };
            }
            Event::Unobserved { id, .. } | Event::Joined { id, .. } => _ = self.0.remove(id),
            // After lost events, a subscriber has to query the node.
            Event::Started { .. } | Event::Lagged { .. } => self.0.clear(),
            _ => {}
        }
    }
}
