//! The safety properties of a cluster with a store, checked against the true state of all hosts.

use std::collections::BTreeMap;

use gossip::{Epoch, Event, GenesisId, LeaseName, LeaseState};

use crate::world::World;

#[derive(Debug, Clone, Default)]
pub(super) struct Invariants {
    views: BTreeMap<(GenesisId, Epoch), u64>,
    /// The highest token that a fencing gate has admitted for each lease.
    tokens: BTreeMap<LeaseName, Epoch>,
}

impl Invariants {
    /// S1 and S5. A handle becomes valid only with a grant, so two holders can only arise then.
    pub(super) fn on_event(&mut self, world: &World, event: &Event) -> Result<(), String> {
        match event {
            Event::View { view }
                if *self.views.entry((view.genesis, view.epoch)).or_insert(view.hash()) != view.hash() =>
            {
                Err(format!("two views have epoch {}", view.epoch))
            }
            Event::Lease { lease, token: Some(token), state: LeaseState::Granted } => {
                match (holders(world, lease), self.tokens.insert(lease.clone(), *token)) {
                    (holders, _) if holders.len() > 1 => Err(format!("two holders: {holders:?}")),
                    (_, Some(before)) if before >= *token => Err(format!("token {token} follows {before}")),
                    _ => Ok(()),
                }
            }
            _ => Ok(()),
        }
    }

    /// K4: a takeover frees all leases, so no node may be in quorum when the store accepts it.
    pub(super) fn on_takeover(world: &World) -> Result<(), String> {
        match (0..world.hosts.len()).find(|&host| is_in_quorum(world, host)) {
            Some(host) => Err(format!("n{host} is in quorum at a takeover")),
            None => Ok(()),
        }
    }
}

/// Whether a host's vouchers are valid by its own clocks, even if its process is paused.
fn is_in_quorum(world: &World, host: usize) -> bool {
    let host = &world.hosts[host];
    let node = host.node.as_ref().filter(|node| !node.is_stopped());
    node.is_some_and(|node| !node.quorum().lease_until().passed_on_either(host.now(world.now).into()))
}

/// The hosts that have a valid handle of the lease.
pub(super) fn holders(world: &World, lease: &LeaseName) -> Vec<usize> {
    let holds = |host: usize| {
        world.hosts[host].node.as_ref().is_some_and(|node| node.quorum().holds(lease).is_some())
    };
    (0..world.hosts.len()).filter(|&host| holds(host) && is_in_quorum(world, host)).collect()
}
