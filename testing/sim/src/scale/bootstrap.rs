//! Clusters whose nodes start together and know only their seeds.

use super::acquainted::INTERVAL;
use super::watch::{INTRODUCTION, Watch, run};
use crate::world::{World, config};
use crate::{MS, Nanos, SECOND};

/// If some node does not know all others by then, the measurement fails.
const LIMIT: Nanos = 60 * SECOND;

/// How long a cluster took to form from its seeds. All times are virtual, counted from the common
/// start.
#[derive(Debug, Clone)]
pub struct Bootstrap {
    pub nodes: usize,
    /// Until every node knew every other.
    pub complete: Nanos,
    /// Until every node had the first view, which the five initial voters create once they have all
    /// met.
    pub founded: Nanos,
    /// What a node sent on average until both held, in bytes of UDP payload.
    pub bytes: f64,
}

impl Bootstrap {
    /// Roughly how much progress, as reported to `Watch`, a measurement of this many nodes makes in
    /// all.
    pub fn takes(nodes: usize) -> Nanos {
        INTRODUCTION * nodes as Nanos + 3 * SECOND
    }

    /// Starts this many nodes at once, each with the same three seeds. Fails if some node never
    /// knows all others.
    pub fn measure(nodes: usize, seed: u64, watch: Watch<'_>) -> Result<Self, String> {
        let config = config(INTERVAL / MS).members_max(2 * nodes.max(8_192));
        let config = config.voters((0..5).map(|n| format!("n{n}")));
        let mut world = World::new(config.build().expect("valid"), nodes, seed);
        world.observers.records_heartbeats = false;
        world.give_disks();
        world.start_all();
        // How many of the first hosts are known to have all members, and to have a view. A host
        // never loses either.
        let (mut knowing, mut following) = (0, 0);
        let (mut complete, mut founded) = (None, None);
        while complete.is_none() || founded.is_none() {
            if world.now >= LIMIT {
                return Err(format!(
                    "{nodes} strangers: after a minute n{knowing} does not know all, or \
                     n{following} has no view"
                ));
            }
            run(&mut world, INTERVAL, "strangers meet", watch);
            let knows_all = |&host: &usize| known(&world, host) == nodes;
            knowing += (knowing..nodes).take_while(knows_all).count();
            following += (following..nodes).take_while(|&host| world.view(host).is_some()).count();
            complete = complete.or((knowing == nodes).then_some(world.now));
            founded = founded.or((following == nodes).then_some(world.now));
        }
        let bytes = world.network.stats.bytes as f64 / nodes as f64;
        Ok(Self {
            nodes,
            complete: complete.unwrap_or(LIMIT),
            founded: founded.unwrap_or(LIMIT),
            bytes,
        })
    }

    /// Checks the bounds that must hold at every cluster size.
    pub fn check(&self) -> Result<(), String> {
        let kept = self.complete.max(self.founded) <= 20 * SECOND;
        kept.then_some(())
            .ok_or_else(|| format!("strangers took more than 20 s to be one cluster: {self:?}"))
    }
}

fn known(world: &World, host: usize) -> usize {
    world.hosts[host].node.as_ref().map_or(0, |node| node.members().count())
}
