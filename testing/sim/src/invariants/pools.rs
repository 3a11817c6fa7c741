//! The checker of L5: some time after the last fault, every running node's pool is exactly the
//! running, ready members.

use std::collections::BTreeSet;

use gossip::pool::Filter;
use gossip::wire::Minor;
use gossip::{NodeId, Verdict};

use crate::host::Host;
use crate::world::World;

/// The names in a node's pool. Empty if the host runs no node.
pub fn pool(host: &Host) -> BTreeSet<NodeId> {
    let (members, filter) = (host.node.iter().flat_map(|node| node.members()), Filter::default());
    members
        .filter(|member| filter.admits(member))
        .map(|member| member.record.identity.id.clone())
        .collect()
}

/// Checks the pools of all running nodes, except those of releases that do not promise L5.
pub fn pools_are_exact(world: &World) -> Result<(), String> {
    let running = || {
        world
            .hosts
            .iter()
            .filter(|host| host.is_up())
            .flat_map(|host| Some((host, host.node.as_ref()?)))
    };
    let ready = running().filter(|(_, node)| node.record().metadata.is_ready());
    let expected: BTreeSet<NodeId> = ready.map(|(host, _)| host.id.clone()).collect();
    for (host, node) in
        running().filter(|(_, node)| Minor::announced(node.identity().boot) >= Minor::REACHABILITY)
    {
        let pool = pool(host);
        // A suspension stays in force while the voters cannot decide. If they can, L2 demands that
        // it ends.
        let is_suspended = |id: &NodeId| {
            matches!(node.verdict(id), Verdict::Suspended { .. }) && !pool.contains(id)
        };
        if let Some(id) = pool.symmetric_difference(&expected).find(|id| !is_suspended(id)) {
            let fault = if pool.contains(id) { "offers" } else { "does not offer" };
            return Err(format!("L5: {} {fault} {id}", host.id));
        }
    }
    Ok(())
}
