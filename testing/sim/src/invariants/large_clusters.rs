//! A checker of S3 for large clusters, in which voters rely on other nodes' observations.

use std::collections::BTreeMap;

use gossip::lease::Epoch;
use gossip::voters::QuorumStatus;
use gossip::{Event, NodeId, Opinion};

use super::check::Check;
use crate::Nanos;
use crate::world::World;

/// S3 in a cluster larger than a full mesh: while no fault is active, only nodes that an observer
/// suspected are suspended.
///
/// During a fault the checker does not know precisely which nodes could reach each other, so it
/// checks nothing.
#[derive(Debug, Clone, Default)]
pub struct SuspectedByObservers {
    /// When each process last suspected each name; `Nanos::MAX` while it still does.
    suspected: BTreeMap<(NodeId, usize, u64), Nanos>,
    newest: Option<Epoch>,
    /// When each host was last isolated; `Nanos::MAX` while it still is.
    isolated: BTreeMap<NodeId, Nanos>,
}

impl SuspectedByObservers {
    /// How many intervals a reply, and the ballot that it leads to, may take.
    const RECENT: Nanos = 30;
    /// For how many intervals the effects of a fault may last.
    const FELT: Nanos = 120;

    fn note(&mut self, world: &World, host: usize, events: &[Event]) {
        let own = &world.hosts[host];
        for event in events {
            match event {
                Event::Opinion { observer, target, opinion, .. } if *observer == own.id => {
                    let until = if *opinion == Opinion::Suspect { Nanos::MAX } else { world.now };
                    self.suspected.insert((target.clone(), host, own.starts), until);
                }
                Event::Standing { standing: QuorumStatus::Isolated, .. } => {
                    self.isolated.insert(own.id.clone(), Nanos::MAX);
                }
                Event::Standing { .. } => {
                    self.isolated.entry(own.id.clone()).and_modify(|at| *at = world.now);
                }
                _ => {}
            }
        }
    }

    fn was_suspected(&self, world: &World, target: &NodeId, since: Nanos) -> bool {
        let of_target = (target.clone(), 0, 0)..=(target.clone(), usize::MAX, u64::MAX);
        let runs =
            |host: usize, starts| world.hosts[host].starts == starts && world.hosts[host].is_up();
        self.suspected.range(of_target).any(|(&(_, host, starts), &until)| {
            until >= since && (until < Nanos::MAX || runs(host, starts))
        })
    }
}

impl Check for SuspectedByObservers {
    fn after(&mut self, world: &World, host: usize, events: &[Event]) -> Result<(), String> {
        if world.hosts.len() <= world.full_mesh_max {
            // In a full mesh the voters observe every node themselves: see `SuspectedByMajority`.
            return Ok(());
        }
        self.note(world, host, events);
        let Some(view) = world.view(host).filter(|view| Some(view.epoch) > self.newest) else {
            return Ok(());
        };
        self.newest = Some(view.epoch);
        let since = |intervals: Nanos| world.now.saturating_sub(intervals * world.interval());
        if world.last_fault() >= since(Self::FELT) {
            return Ok(());
        }
        for (id, suspension) in view.suspended.iter().filter(|(_, s)| s.since == view.epoch) {
            let isolated = self.isolated.get(id).is_some_and(|&at| at >= since(Self::FELT));
            let is_healthy = |host: &crate::host::Host| {
                host.id == *id
                    && host.runs_incarnation(suspension.incarnation)
                    && !host.is_young(world.now, world.interval())
            };
            if !isolated
                && world.hosts.iter().any(is_healthy)
                && !self.was_suspected(world, id, since(Self::RECENT))
            {
                return Err(format!(
                    "S3: view {} suspends {id}, which no observer suspected",
                    view.epoch
                ));
            }
        }
        Ok(())
    }
}
