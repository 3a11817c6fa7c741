//! The checkers of the replication of key/value state.

use std::collections::BTreeMap;

use gossip::state::{MemberState, Status};
use gossip::wire::Minor;
use gossip::{Event, NodeId};

use super::check::Check;
use super::fault::Scenario;
use super::host::Host;
use super::rng::Rng;
use super::world::World;
use super::writers::{Writers, contents, own};

impl World {
    /// Makes two hosts in three write to their state now and then, until the scenario's faults are
    /// over.
    pub fn write_state(&mut self, scenario: &Scenario) {
        let (next, versions, history) = Default::default();
        self.writers = Some(Writers {
            rng: Rng::new(!scenario.seed),
            until: scenario.calm,
            next,
            versions,
            history,
        });
    }
}

/// Every copy is a state that its owner has had. So batches are atomic, no key vanishes for a
/// moment, and no removed key returns.
#[derive(Debug, Clone, Default)]
pub struct CopiesWereStates {
    /// For each host, a hash of the versions that were checked.
    checked: BTreeMap<usize, u64>,
}

impl Check for CopiesWereStates {
    fn after(&mut self, world: &World, host: usize, _: &[Event]) -> Result<(), String> {
        let snapshot = world.hosts[host].node.as_ref().and_then(|node| node.state());
        let Some((writers, snapshot)) = world.writers.as_ref().zip(snapshot) else { return Ok(()) };
        let versions = snapshot
            .iter()
            .fold(0_u64, |all, (_, copy)| all.wrapping_mul(1_000_003) ^ copy.version());
        if self.checked.insert(host, versions) == Some(versions) {
            return Ok(());
        }
        let is_true = |id: &NodeId, copy: &MemberState| {
            *id == world.hosts[host].id
                || writers.history.contains(&(id.clone(), copy.version(), contents(copy)))
        };
        match snapshot.iter().find(|&(id, copy)| !is_true(id, copy)) {
            Some((id, copy)) => {
                Err(format!("state: n{host} has {copy:?} of {id}, which {id} never had"))
            }
            None => Ok(()),
        }
    }
}

/// Checks that each running node has the present state of each running node, except for releases
/// without state.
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
            Some(own) => {
                copy.is_some_and(|copy| copy.status() == Status::Live && copy.iter().eq(own.iter()))
            }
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
