//! Writes to the nodes' key/value state during a run, and the checkers of its replication.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::time::Duration;

use gossip::state::{Batch, MemberState, Status};
use gossip::wire::Minor;
use gossip::{Event, NodeId};

use super::Nanos;
use super::check::Check;
use super::fault::Scenario;
use super::host::Host;
use super::rng::Rng;
use super::world::World;

/// The application on each host, and all that it has written.
#[derive(Debug, Clone)]
pub struct Writers {
    rng: Rng,
    until: Nanos,
    next: BTreeMap<usize, Nanos>,
    /// The version that each host's own state had last, with the run of its node.
    versions: BTreeMap<usize, (u64, u64)>,
    /// Every state that a member has had: its version, and a hash of its contents.
    history: BTreeSet<(NodeId, u64, u64)>,
}

fn contents(state: &MemberState) -> u64 {
    let mut hasher = DefaultHasher::new();
    state.iter().for_each(|entry| entry.hash(&mut hasher));
    hasher.finish()
}

fn own(host: &Host) -> Option<&MemberState> {
    host.node.as_ref()?.state()?.of(&host.id)
}

impl Writers {
    /// Sets, removes and lets expire a few of forty keys. Some values need several datagrams.
    fn batch(&mut self, interval: Nanos) -> Batch {
        let rng = &mut self.rng;
        (0..rng.between(1, 12)).fold(Batch::new(), |batch, _| {
            let key = format!("key/{}", rng.index(40));
            let words = if rng.chance(0.02) { 400 } else { 1 };
            let value: Vec<u8> = (0..words).flat_map(|_| rng.word().to_le_bytes()).collect();
            match rng.index(4) {
                0 => batch.remove(key),
                1 => batch.set_with_ttl(key, value, Duration::from_nanos(rng.between(0, 30 * interval))),
                _ => batch.set(key, value),
            }
        })
    }
}

impl World {
    /// Makes two hosts in three write to their state now and then, until the scenario's faults are over.
    pub fn write_state(&mut self, scenario: &Scenario) {
        let (next, versions, history) = Default::default();
        self.writers =
            Some(Writers { rng: Rng::new(!scenario.seed), until: scenario.calm, next, versions, history });
    }

    /// Lets a host's application write if that is due, and records the host's own state.
    pub(super) fn run_writer(&mut self, index: usize) {
        let (now, interval) = (self.now, self.interval());
        let (Some(writers), host) = (&mut self.writers, &mut self.hosts[index]) else { return };
        if index % 3 != 2 && now < writers.until && writers.next.get(&index).is_none_or(|&at| at <= now) {
            writers.next.insert(index, now + writers.rng.between(0, 80 * interval));
            let (now, batch) = (host.now(now), writers.batch(interval));
            // A node that is leaving refuses, as does one of an earlier release.
            _ = host.node.as_mut().filter(|_| !host.paused).map(|node| node.write_state(now, &batch));
        }
        if let Some(state) = own(host)
            && writers.versions.insert(index, (host.starts, state.version()))
                != Some((host.starts, state.version()))
        {
            writers.history.insert((host.id.clone(), state.version(), contents(state)));
        }
    }
}

/// Every copy is a state that its owner has had. So batches are atomic, no key vanishes for a moment, and no removed key returns.
#[derive(Debug, Clone, Default)]
pub struct CopiesWereStates {
    /// For each host, a hash of the versions that were checked.
    checked: BTreeMap<usize, u64>,
}

impl Check for CopiesWereStates {
    fn after(&mut self, world: &World, host: usize, _: &[Event]) -> Result<(), String> {
        let snapshot = world.hosts[host].node.as_ref().and_then(|node| node.state());
        let Some((writers, snapshot)) = world.writers.as_ref().zip(snapshot) else { return Ok(()) };
        let versions =
            snapshot.iter().fold(0_u64, |all, (_, copy)| all.wrapping_mul(1_000_003) ^ copy.version());
        if self.checked.insert(host, versions) == Some(versions) {
            return Ok(());
        }
        let is_true = |id: &NodeId, copy: &MemberState| {
            *id == world.hosts[host].id
                || writers.history.contains(&(id.clone(), copy.version(), contents(copy)))
        };
        match snapshot.iter().find(|(id, copy)| !is_true(id, copy)) {
            Some((id, copy)) => Err(format!("state: n{host} has {copy:?} of {id}, which {id} never had")),
            None => Ok(()),
        }
    }
}

/// Checks that each running node has the present state of each running node, except for releases without state.
pub fn state_has_converged(world: &World) -> Result<(), String> {
    let replicates = |host: &&Host| {
        host.is_up()
            && host
                .node
                .as_ref()
                .is_some_and(|node| Minor::announced(node.identity().boot) >= Minor::REACHABILITY)
    };
    let running = || world.hosts.iter().filter(|_| world.writers.is_some()).filter(replicates);
    for (host, owner) in running().flat_map(|host| running().map(move |owner| (host, owner))) {
        let copy = host.node.as_ref().and_then(|node| node.state()?.of(&owner.id));
        let agrees = match own(owner) {
            Some(own) => copy.is_some_and(|copy| copy.status() == Status::Live && copy.iter().eq(own.iter())),
            None => copy.is_none_or(|copy| copy.status() == Status::Gone),
        };
        if !agrees {
            return Err(format!(
                "state: {} has {copy:?} of {}, which has {:?}",
                host.id,
                owner.id,
                own(owner)
            ));
        }
    }
    Ok(())
}
