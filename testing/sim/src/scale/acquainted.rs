//! Clusters whose nodes know each other from the start.

use gossip::ConfigBuilder;
use gossip::core::Roster;

pub use super::watch::INTERVAL;
use super::watch::{INTRODUCTION, Watch};
use crate::world::{World, config};
use crate::{MS, Nanos};

/// Starts nodes that know each other from a list, as after a deployment, so that the measurement
/// excludes joining. One more host exists but is not started. The first five nodes are the voters.
pub fn acquainted(nodes: usize, seed: u64, watch: Watch<'_>) -> World {
    let members = 2 * nodes.max(8_192);
    acquainted_by(config(INTERVAL / MS).members_max(members), nodes, seed, watch)
}

/// The same with other options.
pub fn acquainted_by(config: ConfigBuilder, nodes: usize, seed: u64, watch: Watch<'_>) -> World {
    let config = config.voters((0..5).map(|n| format!("n{n}")));
    let mut world = World::new(config.build().expect("valid"), nodes + 1, seed);
    world.give_disks();
    introduced(world, nodes, 1, watch)
}

/// Starts the first `nodes` hosts in this incarnation, and introduces them to each other.
pub fn introduced(mut world: World, nodes: usize, incarnation: u64, watch: Watch<'_>) -> World {
    world.observers.records_heartbeats = false;
    for index in 0..nodes {
        world.start(index, incarnation);
    }
    let started = world.hosts.iter().filter_map(|host| host.node.as_ref());
    let roster = Roster::new(started.map(|node| node.record().clone()));
    for index in 0..nodes {
        watch("introducing all to all", INTRODUCTION * index as Nanos);
        let host = &mut world.hosts[index];
        let now = host.now(world.now);
        if let Some(node) = &mut host.node {
            node.introduce_all(now, &roster);
        }
        world.drain(index);
    }
    world
}
