//! The checker of L5: some time after the last fault, every running node's pool is exactly the
//! running, ready members.

use std::collections::BTreeSet;
use std::time::Duration;

use gossip::NodeId;
use gossip::pool::{Filter, Tracker};

use crate::host::Host;
use crate::world::World;

/// The names in a new pool of a node, whose hold time is too long to keep flapping members out.
/// Empty if the host runs no node.
pub fn pool(host: &Host) -> BTreeSet<NodeId> {
    let mut tracker = Tracker::new(host.id.clone(), Filter::default(), Duration::MAX);
    if let Some(node) = &host.node {
        tracker.update_from(Duration::ZERO, node);
    }
    tracker.snapshot().iter().map(|peer| peer.id().clone()).collect()
}

/// Checks the pools of all running nodes.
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
    for (host, _) in running() {
        let pool = pool(host);
        if let Some(id) = pool.symmetric_difference(&expected).next() {
            let fault = if pool.contains(id) { "offers" } else { "does not offer" };
            return Err(format!("L5: {} {fault} {id}", host.id));
        }
    }
    Ok(())
}
