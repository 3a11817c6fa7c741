//! A second event during a lasting fault, and the rules that it must not break.

use std::collections::BTreeSet;

use gossip::NodeId;

use super::{AGREE_TICKS, SETTLE_TICKS, Stage};
use crate::fault::Fault;
use crate::invariants::pool_rules::is_active;
use crate::network::Rule;
use crate::run::Failure;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SecondEvent {
    Restart,
    /// Up to eight nodes restart in turn, the voters first.
    RollingUpdate,
    /// A host goes silent, and returns after the checks.
    Crash,
    /// A process stalls four times for a moment, as under a CPU quota.
    Stall,
    /// All links fail twice for 1.5 s, as when a switch restarts.
    Outage,
    /// One more link breaks.
    BrokenLink,
}

impl SecondEvent {
    pub const ALL: [Self; 6] = [
        Self::Restart,
        Self::RollingUpdate,
        Self::Crash,
        Self::Stall,
        Self::Outage,
        Self::BrokenLink,
    ];

    /// Whether the same members and links work afterwards as before.
    fn passes(self) -> bool {
        !matches!(self, Self::Crash | Self::BrokenLink)
    }
}

impl Stage<'_, '_> {
    /// Plays the second event, which spares the `bridge`, and checks the pools after it.
    pub(super) fn play_second_event(&mut self, bridge: Option<usize>) -> Result<(), Failure> {
        let event = self.second_event;
        let mut hosts = self.active_hosts();
        hosts.retain(|&host| Some(host) != bridge);
        let Some(&host) = hosts.first() else { return Ok(()) };
        let (active, before) = (self.active_hosts(), self.rules.clone());
        let (suspended, flapping) = (self.suspended(), self.rules.flapping(&self.run.world));
        let starts: Vec<u64> = self.run.world.hosts.iter().map(|host| host.starts).collect();
        if event.passes() {
            self.rules.forbid_unreached(&self.run.world);
        }
        let mut crash = None;
        match event {
            SecondEvent::Restart => self.restart(host)?,
            SecondEvent::RollingUpdate => {
                hosts.sort_unstable();
                for &host in hosts.iter().take(8) {
                    self.restart(host)?;
                    self.pass(20)?;
                }
            }
            SecondEvent::Crash => crash = Some(self.run.begin(Fault::Crash { host, disk: true })?),
            SecondEvent::Stall => {
                for _ in 0..4 {
                    self.flap([Fault::Pause(host)], 2)?;
                    self.run.run_for(self.tick() / 5)?;
                }
            }
            SecondEvent::Outage => {
                self.flap([Fault::Net(Rule::Loss(1.0))], 15)?;
                self.pass(40)?;
                self.flap([Fault::Net(Rule::Loss(1.0))], 15)?;
            }
            SecondEvent::BrokenLink => self.cut(&[host], &hosts[hosts.len() - 1..])?,
        }
        self.await_calm()?;

        let world = &self.run.world;
        if event.passes() && active == self.active_hosts() {
            let mut exempt = flapping;
            exempt.extend(&suspended ^ &self.suspended());
            self.rules.violate("order", self.rules.differs_from(world, &before, &exempt));
        }
        if matches!(event, SecondEvent::Restart | SecondEvent::RollingUpdate) {
            let mut evicted = self.hosts.iter().filter(|host| !active.contains(host));
            let early = evicted.find(|&&host| {
                world.hosts[host].starts > starts[host] && !self.rules.reaches_voters(world, host)
            });
            self.rules.violate("return", early.map(|host| format!("n{host} has rejoined")));
        }
        let flapping = self.rules.flapping(world).pop();
        self.rules.violate("flap", flapping.map(|id| format!("{id} says that it is flapping")));
        self.rules.allow_all();
        if let Some(crash) = crash {
            self.faults.push(crash);
        }
        Ok(())
    }

    /// Lets the pools settle, and checks that none shrinks afterwards, except after a verdict or
    /// a rejoin.
    fn await_calm(&mut self) -> Result<(), Failure> {
        let (mut epoch, mut quiet_from) = (None, SETTLE_TICKS);
        for tick in 1..=SETTLE_TICKS + AGREE_TICKS {
            let before = (tick > quiet_from).then(|| self.rules.clone());
            let active = self.active_hosts();
            self.pass(1)?;
            if self.active_hosts().len() > active.len() {
                // Evicted nodes rejoin if the voters have lost their majority.
                quiet_from = tick + SETTLE_TICKS;
            }
            let newest = self.newest_epoch();
            if std::mem::replace(&mut epoch, newest) != newest {
                quiet_from = quiet_from.max(tick + AGREE_TICKS);
            } else if let Some(before) = before {
                self.rules.violate("calm", self.rules.has_shrunk(&self.run.world, &before, &[]));
            }
        }
        if quiet_from <= SETTLE_TICKS + AGREE_TICKS {
            self.rules.check_settled(&self.run.world);
        }
        Ok(())
    }

    fn active_hosts(&self) -> Vec<usize> {
        let hosts = self.hosts.iter().copied();
        hosts.filter(|&host| is_active(&self.run.world.hosts[host])).collect()
    }

    /// The members that the newest view suspends. A restart ends a suspension.
    fn suspended(&self) -> BTreeSet<NodeId> {
        let views = self.hosts.iter().filter_map(|&host| self.run.world.view(host));
        let Some(newest) = views.max_by_key(|view| view.epoch) else { return BTreeSet::new() };
        newest.suspended.iter().map(|(id, _)| id.clone()).collect()
    }

    /// Restarts a node, if it reaches a seed through which to join.
    pub(super) fn restart(&mut self, host: usize) -> Result<(), Failure> {
        let world = &self.run.world;
        let reaches_seed = (0..3).any(|seed| {
            seed != host && is_active(&world.hosts[seed]) && world.network.connects(host, seed)
        });
        if reaches_seed {
            let crash = self.run.begin(Fault::Crash { host, disk: true })?;
            self.run.end(&crash)?;
            self.rules.rebuild(&self.run.world, host);
        }
        Ok(())
    }
}
