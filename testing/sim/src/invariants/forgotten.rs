//! The checker that forgotten members stay forgotten.

use std::collections::BTreeMap;

use gossip::core::Node;
use gossip::{Event, Incarnation, NodeId};

use super::check::Check;
use crate::Nanos;
use crate::world::World;

/// A node never lists a crashed member that was forgotten well before the node started.
///
/// Across a bad network, some nodes may not have noticed the crash yet, so only members count that
/// were forgotten after it. A node that is overloaded or short of CPU time is slow to notice too.
/// For a member that such a node still passes on, the time counts from when it stops.
#[derive(Debug, Clone, Default)]
pub struct ForgottenStayOut {
    /// When each crashed incarnation was first forgotten.
    forgotten: BTreeMap<(NodeId, Incarnation), Nanos>,
    /// The pauses that each host on a shared CPU had counted at its last step.
    pauses: BTreeMap<usize, u64>,
}

impl ForgottenStayOut {
    /// The intervals in which the other running nodes find the member unreachable too.
    const SPREAD: Nanos = 20;

    /// Whether a host's timers are made late, or it has just waited too long for a shared CPU.
    fn is_short_of_cpu(&mut self, world: &World, host: usize, node: &Node) -> bool {
        if world.hosts[host].starved > 0 {
            return true;
        }
        if world.cpu.is_none() {
            return false;
        }
        let pauses = node.counters().pauses;
        self.pauses.insert(host, pauses).is_some_and(|before| pauses > before)
    }
}

impl Check for ForgottenStayOut {
    fn after(&mut self, world: &World, host: usize, events: &[Event]) -> Result<(), String> {
        if !world.network.rules.is_empty() {
            self.forgotten.clear();
            return Ok(());
        }
        if let Some(node) = &world.hosts[host].node {
            let is_slow = self.is_short_of_cpu(world, host, node) || node.is_overloaded();
            for ((id, _), at) in self.forgotten.iter_mut().filter(|_| is_slow) {
                if node.member(id).is_some() && !world.hosts[host].suspicions.is_unreachable(id) {
                    *at = world.now;
                }
            }
        }
        for event in events {
            match event {
                Event::Forgotten { id, incarnation }
                    if world.host_called(id).is_some_and(|host| host.node.is_none()) =>
                {
                    self.forgotten.entry((id.clone(), *incarnation)).or_insert(world.now);
                }
                Event::Joined { id, incarnation, .. } => {
                    if let Some(at) = self.forgotten.get(&(id.clone(), *incarnation))
                        && at + Self::SPREAD * world.interval() < world.hosts[host].started
                    {
                        return Err(format!("forgotten: n{host} has learnt of {id}"));
                    }
                }
                _ => {}
            }
        }
        Ok(())
    }
}
