//! Checks that all subscribers receive the same decisions, in the same order.

use std::collections::BTreeMap;

use gossip::lease::{ClusterId, Epoch};
use gossip::{Event, Incarnation, NodeId, Verdict};

use super::check::Check;
use crate::world::World;

/// S1, as users see it: if two subscribers both receive events for the same two decisions, the
/// events have the same order and the same content.
///
/// A node that catches up by a snapshot gets no event for a decision that was reversed meanwhile,
/// so a subscriber may miss decisions.
#[derive(Debug, Clone, Default)]
pub struct SameOrder {
    /// What each view decided about each name.
    decided: BTreeMap<(ClusterId, Epoch, NodeId), (Incarnation, Verdict)>,
    /// The last decision that each host reported in its current incarnation, with its cluster id.
    last: BTreeMap<usize, (ClusterId, Epoch, NodeId)>,
}

impl Check for SameOrder {
    fn after(&mut self, world: &World, host: usize, events: &[Event]) -> Result<(), String> {
        // A view's decisions are reported before the view itself.
        let mut pending: Vec<(&NodeId, Incarnation, Verdict)> = Vec::new();
        for event in events {
            match event {
                Event::Verdict { id, incarnation, verdict } => {
                    pending.push((id, *incarnation, *verdict));
                }
                Event::View { view } => {
                    let mut all = pending.drain(..);
                    all.try_for_each(|decision| self.record(view.cluster_id, host, decision))?;
                }
                // The next incarnation continues from the disk, which may be behind what the
                // previous one had reported.
                Event::Started { .. } => _ = self.last.remove(&host),
                _ => {}
            }
        }
        // A node reports locally derived verdicts even without a view.
        let cluster_id = world.view(host).map_or(ClusterId(0), |view| view.cluster_id);
        pending.into_iter().try_for_each(|decision| self.record(cluster_id, host, decision))
    }
}

impl SameOrder {
    fn record(
        &mut self,
        cluster_id: ClusterId,
        host: usize,
        (id, incarnation, verdict): (&NodeId, Incarnation, Verdict),
    ) -> Result<(), String> {
        let (Verdict::Suspended { epoch } | Verdict::Dead { epoch } | Verdict::Left { epoch }) =
            verdict
        else {
            return Ok(());
        };
        let decision = (incarnation, verdict);
        let first = self.decided.entry((cluster_id, epoch, id.clone())).or_insert(decision);
        if *first != decision {
            return Err(format!(
                "S1: n{host} is told {decision:?} of {id}, and another node {first:?}"
            ));
        }
        match self.last.insert(host, (cluster_id, epoch, id.clone())) {
            Some((of, before, whom)) if of == cluster_id && (before, &whom) >= (epoch, id) => Err(
                format!("S1: n{host} is told of view {epoch} and {id} after {before} and {whom}"),
            ),
            _ => Ok(()),
        }
    }
}
