//! The safety properties of a cluster with a store, checked against the true state of all hosts.

use std::collections::{BTreeMap, BTreeSet};

use gossip::Event;
use gossip::core::quorum::Moment;
use gossip::lease::{ClusterId, Epoch, LeaseName, LeaseState};
use gossip::store::Record;

use crate::world::World;

#[derive(Debug, Clone, Default)]
pub(crate) struct Invariants {
    /// The cluster ids that the right store has had. A misconfigured node that meets no other
    /// founds its own, which does not count.
    cluster_ids: BTreeSet<ClusterId>,
    views: BTreeMap<(ClusterId, Epoch), u64>,
    /// The highest token that a fencing gate has admitted for each lease.
    tokens: BTreeMap<LeaseName, Epoch>,
    /// The hosts with a command that has outlived its agent, and until when it works by that host's
    /// clocks.
    commands: Vec<(usize, Moment)>,
}

impl Invariants {
    pub(crate) fn note_command(&mut self, host: usize, until: Moment) {
        self.commands.push((host, until));
    }

    pub(crate) fn is_own_cluster(&self, id: ClusterId) -> bool {
        self.cluster_ids.contains(&id)
    }

    /// Whether a host has not founded or joined a cluster in the wrong store.
    fn counts(&self, world: &World, host: usize) -> bool {
        world.view(host).is_none_or(|view| self.is_own_cluster(view.cluster_id))
    }

    /// S1 and S5. A handle becomes valid only with a grant, so two holders can only arise then.
    pub(crate) fn on_event(
        &mut self,
        world: &World,
        host: usize,
        event: &Event,
    ) -> Result<(), String> {
        match event {
            Event::View { view }
                if *self.views.entry((view.cluster_id, view.epoch)).or_insert(view.hash())
                    != view.hash() =>
            {
                Err(format!("two views have epoch {}", view.epoch))
            }
            Event::Lease { lease, token: Some(token), state: LeaseState::Granted }
                if self.counts(world, host) =>
            {
                self.no_command_works(world, "a grant")?;
                match (self.holders(world, lease), self.tokens.insert(lease.clone(), *token)) {
                    (holders, _) if holders.len() > 1 => Err(format!("two holders: {holders:?}")),
                    (_, Some(before)) if before >= *token => {
                        Err(format!("token {token} follows {before}"))
                    }
                    _ => Ok(()),
                }
            }
            _ => Ok(()),
        }
    }

    /// K4: a takeover frees all leases, so no node may be in quorum when the store accepts it, and
    /// no command may work.
    pub(crate) fn on_takeover(&mut self, world: &World, record: &Record) -> Result<(), String> {
        self.cluster_ids.extend(record.view.as_ref().map(|view| view.cluster_id));
        match (0..world.hosts.len())
            .find(|&host| is_in_quorum(world, host) && self.counts(world, host))
        {
            Some(host) => Err(format!("n{host} is in quorum at a takeover")),
            None => self.no_command_works(world, "a takeover"),
        }
    }

    fn no_command_works(&self, world: &World, at: &str) -> Result<(), String> {
        let works = |(host, until): &&(usize, Moment)| {
            !until.passed_on_either(world.hosts[*host].now(world.now).into())
        };
        self.commands
            .iter()
            .find(works)
            .map_or(Ok(()), |(host, _)| Err(format!("a command works on n{host} at {at}")))
    }

    /// The hosts that have a valid handle of the lease.
    pub(crate) fn holders(&self, world: &World, lease: &LeaseName) -> Vec<usize> {
        let holds = |host: usize| {
            world.hosts[host].node.as_ref().is_some_and(|node| node.quorum().holds(lease).is_some())
        };
        (0..world.hosts.len())
            .filter(|&host| holds(host) && is_in_quorum(world, host) && self.counts(world, host))
            .collect()
    }
}

/// Whether a host's vouchers are valid by its own clocks, even if its process is paused.
fn is_in_quorum(world: &World, host: usize) -> bool {
    let host = &world.hosts[host];
    let node = host.node.as_ref().filter(|node| !node.is_stopped());
    node.is_some_and(|node| {
        !node.quorum().lease_until().passed_on_either(host.now(world.now).into())
    })
}
