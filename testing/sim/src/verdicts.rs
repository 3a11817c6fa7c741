//! The table of verdicts that a subscriber keeps from the events of one process.

use std::collections::BTreeMap;

use gossip::{Event, NodeId, Verdict};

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
