//! Many nodes fail at once: how long it takes until all of them are evicted.

use std::collections::BTreeSet;
use std::fmt;
use std::time::Duration;

use gossip::NodeId;
use gossip::core::quorum::TOMBSTONES_MAX;

use crate::host::Host;
use crate::rng::Rng;
use crate::scale::acquainted::{acquainted, acquainted_by};
use crate::world::{World, config};
use crate::{Nanos, SECOND};

use super::require;

/// How long the simulation runs between two checks.
const STEP: Nanos = SECOND / 100;

/// Kills these hosts together. Returns how long it takes until all are evicted, or an error after
/// `longest`.
pub fn evicted_within(
    longest: Nanos,
    mut world: World,
    killed: &BTreeSet<usize>,
) -> Result<Nanos, String> {
    // Let the detectors learn the normal arrival times.
    world.run_for(50 * world.config.interval());
    killed.iter().for_each(|&host| world.crash(host));
    let (began, observer) =
        (world.now, (0..).find(|host| !killed.contains(host)).expect("somebody lives"));
    loop {
        let view = world.view(observer).expect("a history");
        let after = world.now - began;
        let runs = |id: &&NodeId| world.host_called(id).is_some_and(Host::is_up);
        if let Some(id) = view.tombstones.keys().chain(view.suspended.keys()).find(runs) {
            return Err(format!(
                "{id} is alive, and suspended or dead for others after {after} ns: {}",
                grounds(&world, id)
            ));
        }
        // The table of tombstones may have room for only some of them. All that had a tombstone are
        // no longer members.
        let full =
            view.tombstones.len() >= killed.len().min(TOMBSTONES_MAX) && view.suspended.is_empty();
        let members =
            || world.hosts[observer].node.as_ref().map_or(0, |node| node.members().count());
        if full && members() < world.hosts.len() - killed.len() {
            return Ok(after);
        }
        if after > longest {
            return Err(format!(
                "{} of {} are on record after {after} ns",
                view.tombstones.len(),
                killed.len()
            ));
        }
        world.run_for(Duration::from_nanos(STEP));
    }
}

/// Diagnostics for a live node that was suspected: the nodes' opinions of it, and the health of the
/// voters.
fn grounds(world: &World, id: &NodeId) -> String {
    let mut text = String::new();
    for host in &world.hosts[..5] {
        let Some(voter) = &host.node else { continue };
        let said = voter.suspicion(id, host.now(world.now).boot);
        text += &format!("\n{}: {said:?}, {:?}", host.id, voter.counters());
    }
    let own = world.host_called(id).and_then(|host| host.node.as_ref());
    text + &format!(
        "\nitself: {:?}",
        own.map(|node| (node.quorum().quorum_status(), node.counters()))
    )
}

/// The timeout. It is far beyond the allowed time, so that a failing run still reports a figure.
fn longest(killed: usize) -> Nanos {
    (40 + killed as u64 / 50) * SECOND
}

/// Of the five voters, at most two die.
fn random_hosts(nodes: usize, count: usize, rng: &mut Rng) -> BTreeSet<usize> {
    let mut killed: BTreeSet<usize> = (0..rng.index(3)).map(|_| rng.index(5)).collect();
    while killed.len() < count {
        killed.insert(5 + rng.index(nodes - 5));
    }
    killed
}

#[derive(Debug)]
pub struct MassFailure {
    nodes: usize,
    crashed: usize,
    took: Nanos,
    limit: Nanos,
}

impl MassFailure {
    /// In the default profile. `rng` chooses the nodes that crash.
    pub fn measure(nodes: usize, crashed: usize, seed: u64, rng: &mut Rng) -> Result<Self, String> {
        let killed = random_hosts(nodes, crashed, rng);
        let world = acquainted(nodes, seed, &mut |_, _| ());
        let took = evicted_within(longest(crashed), world, &killed)?;
        // At cluster version 0, one decision evicts at most eight nodes, so beyond five hundred the
        // time grows with their number.
        Ok(Self { nodes, crashed, took, limit: crashed.max(500) as u64 * SECOND / 100 })
    }

    /// With a heartbeat every 800 ms and leases of eight seconds. To simulate thousands of nodes is
    /// far less work than in the default profile.
    pub fn measure_economy(nodes: usize, crashed: usize, rng: &mut Rng) -> Result<Self, String> {
        let config = config(100).economy().members_max(20_000);
        let killed = random_hosts(nodes, crashed, rng);
        let world = acquainted_by(config, nodes, 1, &mut |_, _| ());
        let took = evicted_within(longest(crashed), world, &killed)?;
        // Beyond 128 members, the limit on the sweep's probes delays the verdicts (M1).
        let seconds = if nodes > 128 { 23 } else { 15 };
        Ok(Self { nodes, crashed, took, limit: (seconds + crashed as u64 / 100) * SECOND })
    }

    pub fn check(&self) -> Result<(), String> {
        require(self.took <= self.limit, "the verdicts come too late", self)
    }
}

impl fmt::Display for MassFailure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} of {}: {:.2} s", self.crashed, self.nodes, self.took as f64 / 1e9)
    }
}
