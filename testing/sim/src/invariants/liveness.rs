//! The checker of L1–L4: the voters decide what is due once the faults are over.

use crate::host::Host;
use crate::world::World;
use gossip::NodeId;
use gossip::voters::{QuorumStatus, View};

/// L1–L4: what must hold long enough after the last fault, if a majority of the voters is up.
pub fn settled(world: &World) -> Result<(), String> {
    if let Some(why) = why_not_bootstrapped(world) {
        return Err(why);
    }
    if !world.can_decide() {
        return Ok(());
    }
    let up: Vec<usize> = (0..world.hosts.len()).filter(|&h| world.hosts[h].is_up()).collect();
    let newest =
        up.iter().filter_map(|&host| world.view(host)).max_by_key(|view| view.epoch).cloned();
    let Some(newest) = newest else { return Err("L4: no node has a view".into()) };
    let follows = |host: &usize| !world.hosts[*host].is_behind(&newest);
    let followers: Vec<usize> = up.iter().copied().filter(follows).collect();
    for &host in &followers {
        if world.view(host).map(|view| view.epoch) != Some(newest.epoch) {
            return Err(format!(
                "L4: n{host} is not at view {}, but {:?}",
                newest.epoch,
                world.view(host)
            ));
        }
        let Some(node) = &world.hosts[host].node else { continue };
        let mesh = up.len() <= world.full_mesh_max;
        if mesh
            && !world.hosts[host].leaving
            && node.quorum().quorum_status() != QuorumStatus::InQuorum
        {
            return Err(format!("L2: n{host} is {:?}", node.quorum().quorum_status()));
        }
        for &other in up.iter().filter(|&&other| !world.hosts[other].leaving) {
            let verdict = node.verdict(&world.hosts[other].id);
            if verdict != gossip::Verdict::Alive {
                return Err(format!("L2: n{host} reads {verdict:?} of n{other}"));
            }
        }
    }
    if let Some((id, suspension)) = newest.suspended.iter().next() {
        return Err(format!("L1, L2: {id} is still suspended: {suspension:?}"));
    }
    crashed_are_dead(world, &followers)?;
    leases_are_granted(world, &up, &newest)
}

/// Reports a bootstrap that has not completed although all initial voters run with their original,
/// working disks.
fn why_not_bootstrapped(world: &World) -> Option<String> {
    let initial_voters = world.config.voters();
    let is_healthy = |id: &NodeId| {
        let host = world.hosts.iter().find(|host| host.id == *id);
        host.is_some_and(|host| {
            host.is_up() && !host.leaving && !host.disk_fails && !host.disk_replaced
        })
    };
    let begun = (0..world.hosts.len()).any(|host| world.view(host).is_some());
    (!begun && !initial_voters.is_empty() && initial_voters.iter().all(is_healthy))
        .then(|| String::from("L3: the bootstrap never completed"))
}

/// L1: no node lists an incarnation that has ended.
fn crashed_are_dead(world: &World, up: &[usize]) -> Result<(), String> {
    for &host in up {
        let Some(node) = &world.hosts[host].node else { continue };
        for member in node.members() {
            let listed = &member.record.identity;
            let runs =
                |h: &&Host| h.node.as_ref().is_some_and(|n| n.identity() == listed && h.is_up());
            if world.hosts.iter().find(runs).is_none() {
                return Err(format!(
                    "L1: n{host} lists {listed:?}, which no longer runs: {:?}",
                    member.verdict
                ));
            }
        }
    }
    Ok(())
}

fn leases_are_granted(world: &World, up: &[usize], newest: &View) -> Result<(), String> {
    for &host in up {
        let Some(node) =
            world.hosts[host].node.as_ref().filter(|_| !world.hosts[host].is_behind(newest))
        else {
            continue;
        };
        for (lease, wanted) in node.quorum().leases() {
            let is_waiting = matches!(wanted, gossip::core::quorum::Wanted::Grant { .. });
            if is_waiting && newest.leases.get(lease).is_none() {
                return Err(format!("L3: n{host} waits for {lease}, which is free"));
            }
        }
    }
    // Compares whole identities, not names: a lease that a former process of that name owned must
    // be free by now.
    let runs = |owner: &gossip::Identity| {
        up.iter().any(|&host| {
            world.hosts[host].node.as_ref().is_some_and(|node| node.identity() == owner)
        })
    };
    match newest.leases.iter().find(|(_, grant)| !runs(&grant.owner)) {
        Some((lease, grant)) => {
            Err(format!("L1: {lease} belongs to {:?}, which no longer runs", grant.owner))
        }
        None => Ok(()),
    }
}
