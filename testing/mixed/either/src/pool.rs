//! As today's, but the tracker reads a node of either version.

use std::time::Duration;

pub use today::pool::*;
use today::{NodeId, Verdict};

use crate::node::Node;

#[derive(Debug)]
pub struct Tracker(today::pool::Tracker);

impl Tracker {
    pub fn new(local: NodeId, filter: Filter, hold: Duration) -> Self {
        Self(today::pool::Tracker::new(local, filter, hold))
    }

    /// A released node is read only through its members, which do not show that a suspended member
    /// is back in the pools. So it is not blamed for that.
    pub fn update_from(&mut self, now: Duration, node: &Node) -> bool {
        if let Node::Today(node) = node {
            return self.0.update_from(now, node);
        }
        let members = node.members().map(|mut member| {
            if matches!(member.verdict, Verdict::Suspended { .. }) {
                member.verdict = Verdict::Undecided;
            }
            member
        });
        self.0.update(now, members)
    }

    pub fn snapshot(&self) -> &Snapshot {
        self.0.snapshot()
    }
}
