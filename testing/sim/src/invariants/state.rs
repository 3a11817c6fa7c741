//! The checkers of the replication of key/value state.

use std::collections::{BTreeMap, BTreeSet};

use gossip::core::Node;
use gossip::state::{MemberState, Status};
use gossip::{Event, NodeId};

use super::check::Check;
use crate::host::Host;
use crate::world::World;
use crate::writers::{contents, own};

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
            // A copy without a version only shows that a state has not arrived.
            *id == world.hosts[host].id
                || (copy.version() == 0 && copy.iter().next().is_none())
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

/// A node that leaves has given its last write to another, or has reported that it could not, or is
/// the last member.
#[derive(Debug, Clone, Default)]
pub struct LeaversHandOver {
    /// The leaving hosts that have done one of these.
    settled: BTreeSet<usize>,
}

impl Check for LeaversHandOver {
    fn after(&mut self, world: &World, host: usize, events: &[Event]) -> Result<(), String> {
        let Some(writers) = &world.writers else { return Ok(()) };
        for (&leaver, &last) in &writers.last {
            let id = &world.hosts[leaver].id;
            let has_last = |other: &Host| {
                let copy = other.node.as_ref().and_then(|node| node.state()?.of(id));
                other.id != *id && copy.is_some_and(|copy| copy.version() >= last)
            };
            if last == 0 || self.settled.contains(&leaver) {
                continue;
            }
            let reports = |event: &Event| matches!(event, Event::StateNotHandedOver { .. });
            let is_alone = |node: &Node| node.members().count() <= 1;
            if world.hosts.iter().any(has_last)
                || world.hosts[leaver].node.as_ref().is_some_and(is_alone)
                || (host == leaver && events.iter().any(reports))
            {
                self.settled.insert(leaver);
            } else if host == leaver
                && events.iter().any(|event| matches!(event, Event::LeaveDone { .. }))
            {
                return Err(format!("state: {id} has left, and nobody has its version {last}"));
            }
        }
        Ok(())
    }
}

/// Checks that no copy of a running node's state is outdated and still called live. It holds once
/// the writes are more than three seconds old, and one more for each further link, if small
/// datagrams pass.
pub fn live_copies_are_current(world: &World) -> Result<(), String> {
    let running = || world.hosts.iter().filter(|host| host.is_up());
    for (host, owner) in running().flat_map(|host| running().map(move |owner| (host, owner))) {
        if let Some(copy) = host.node.as_ref().and_then(|node| node.state()?.of(&owner.id))
            && let Some(own) = own(owner)
            && copy.status() == Status::Live
            && copy.version() != own.version()
        {
            return Err(format!("state: {} has {copy:?} of {}, not {own:?}", host.id, owner.id));
        }
    }
    Ok(())
}

/// Checks that each running node has the present state of each running node.
pub fn state_has_converged(world: &World) -> Result<(), String> {
    let replicates = |host: &&Host| host.is_up() && host.node.is_some();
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
