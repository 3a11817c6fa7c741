//! The checker of S3 for clusters in which all members observe each other.

use super::check::Check;
use crate::Nanos;
use crate::world::World;
use gossip::core::quorum::majority;
use gossip::lease::Epoch;
use gossip::member::StorageId;
use gossip::voters::QuorumStatus;
use gossip::{Event, NodeId, Opinion};
use std::collections::BTreeMap;

/// S3: a suspended node was recently suspected by a majority of the voters, each by its own
/// observation.
///
/// A voter also counts if the subject could not hear it, or if the voter never heard the current
/// incarnation and probed it without a reply. The checker skips suspensions with other possible
/// reasons: superseded incarnations, and nodes that may have been isolated. It exempts voters that
/// have just started, since they had to poll other observers.
#[derive(Debug, Clone, Default)]
pub struct SuspectedByMajority {
    /// When each voter last suspected each name; `Nanos::MAX` while it still does.
    suspected: BTreeMap<(StorageId, NodeId), Nanos>,
    newest: Option<Epoch>,
    /// The last time for which each host's disk was full or slow, from and until. It delays
    /// ballots.
    bad_disks: BTreeMap<usize, (Nanos, Nanos)>,
    /// When each host last reported that it was isolated; `Nanos::MAX` while it still is.
    isolated: BTreeMap<NodeId, Nanos>,
    /// When each host was last seen to have missed a voter's heartbeats for a long time, even if
    /// other voters gave it vouchers meanwhile.
    deaf: BTreeMap<(NodeId, StorageId), Nanos>,
    /// The earliest time at which each host can next be deaf to a voter, computed for this view and
    /// this number of replaced disks.
    deaf_from: BTreeMap<usize, (Nanos, Epoch, usize)>,
}

impl SuspectedByMajority {
    /// How many intervals a reply, and the ballot that it leads to, may take.
    const RECENT: Nanos = 30;
    /// For how many intervals a node stays exempt after it was isolated.
    const AFTER_ISOLATION: Nanos = 120;
    /// After this many intervals without hearing a voter, a host counts as deaf to it (T4). Voters
    /// wait for W, which is longer.
    const DEAF: Nanos = 20;

    fn note(&mut self, world: &World, host: usize, events: &[Event]) {
        if world.hosts[host].disk_full || world.disks.slow.contains_key(&host) {
            let (from, until) = self.bad_disks.entry(host).or_insert((world.now, world.now));
            if *until + Self::RECENT * world.interval() < world.now {
                *from = world.now;
            }
            *until = world.now;
        }
        let disk = world.hosts[host].disk;
        for event in events {
            match event {
                Event::Opinion { observer, target, opinion, .. }
                    if *observer == world.hosts[host].id =>
                {
                    let until = if *opinion == Opinion::Suspect { Nanos::MAX } else { world.now };
                    self.suspected.insert((disk, target.clone()), until);
                }
                Event::Standing { standing: QuorumStatus::Isolated, .. } => {
                    self.isolated.insert(world.hosts[host].id.clone(), Nanos::MAX);
                }
                Event::Standing { .. } => {
                    self.isolated
                        .entry(world.hosts[host].id.clone())
                        .and_modify(|at| *at = world.now);
                }
                _ => {}
            }
        }
    }

    fn note_deaf(&mut self, world: &World, host: usize) {
        // A node that has never heard a voter may have no view.
        let views = (0..world.hosts.len()).filter_map(|other| world.view(other));
        let Some(view) = world.view(host).or_else(|| views.max_by_key(|view| view.epoch)) else {
            return;
        };
        let (epoch, disks) = (view.epoch, world.disks.replaced.len());
        // The time of the last heartbeat never decreases, so there is nothing to check before then.
        let known = self.deaf_from.get(&host).filter(|known| (known.1, known.2) == (epoch, disks));
        if known.is_some_and(|known| world.now < known.0) {
            return;
        }
        let mut soonest = Nanos::MAX;
        for voter in view.voter_config.voters.keys() {
            let from = world.hosts.iter().position(|h| h.disk == *voter);
            if from == Some(host) {
                continue;
            }
            let heard = from.map_or(0, |from| world.heard(host, from));
            let deaf = heard + Self::DEAF * world.interval();
            soonest = soonest.min(deaf);
            if world.now >= deaf {
                self.deaf.insert((world.hosts[host].id.clone(), *voter), world.now);
            }
        }
        self.deaf_from.insert(host, (soonest, epoch, disks));
    }
}

/// Whether a host was recently paused for long enough to be deaf to all voters. It cannot report
/// that itself.
fn was_paused(world: &World, host: usize, recently: Nanos) -> bool {
    let deaf = SuspectedByMajority::DEAF * world.interval();
    world.observers.pauses[host]
        .last()
        .is_some_and(|&(from, until)| until >= recently && until.min(world.now) >= from + deaf)
}

impl Check for SuspectedByMajority {
    fn after(&mut self, world: &World, host: usize, events: &[Event]) -> Result<(), String> {
        if world.hosts.len() > world.full_mesh_max {
            // Beyond a full mesh, voters rely on other observers: see `SuspectedByObservers`.
            return Ok(());
        }
        self.note(world, host, events);
        self.note_deaf(world, host);
        let Some(view) = world.view(host).filter(|view| Some(view.epoch) > self.newest) else {
            return Ok(());
        };
        self.newest = Some(view.epoch);
        let recent = Self::RECENT * world.interval();
        let bad_disk = self.bad_disks.get(&host).filter(|(_, until)| world.now < until + recent);
        let recently = bad_disk.map_or(world.now, |&(from, _)| from).saturating_sub(recent);
        for (id, suspension) in view.suspended.iter().filter(|(_, s)| s.since == view.epoch) {
            let isolated_at = self.isolated.get(id).copied().unwrap_or_default();
            let excepted = isolated_at.saturating_add(Self::AFTER_ISOLATION * world.interval())
                >= world.now
                && isolated_at > 0;
            let host = world.hosts.iter().position(|h| h.id == *id);
            let is_healthy = |host: usize| {
                world.hosts[host].runs_incarnation(suspension.incarnation)
                    && !was_paused(world, host, recently)
            };
            let Some(host) = host.filter(|&host| !excepted && is_healthy(host)) else { continue };
            let did = |voter: &StorageId| {
                let until = self.suspected.get(&(*voter, id.clone())).copied().unwrap_or_default();
                let deaf = self.deaf.get(&(id.clone(), *voter)).copied().unwrap_or_default();
                let by = world.hosts.iter().position(|h| h.disk == *voter);
                let called =
                    |by: usize| world.hosts[by].is_up() && world.had_not_heard(by, host, recently);
                let asks =
                    |by: usize| called(by) || world.hosts[by].is_young(world.now, world.interval());
                // No voter suspects itself.
                until.max(deaf) >= recently || by.is_none_or(|by| by != host && asks(by))
            };
            if !majority(&view.voter_config.voters, did) {
                return Err(format!(
                    "S3: view {} suspends {id}, whom no majority suspected",
                    view.epoch
                ));
            }
        }
        Ok(())
    }
}
