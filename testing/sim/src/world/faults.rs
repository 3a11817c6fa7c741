//! Begins and ends the faults of a schedule.

use super::World;
use crate::Nanos;
use crate::bugs::Kept;
use crate::cpu::{Costs, Cpu};
use crate::fault::{Fault, Scheduled};
use gossip::Metadata;
use gossip::core::quorum::Durable;
use gossip::member::StorageId;
use std::collections::BTreeMap;
use std::net::SocketAddr;

/// The state of the faults that belong to no single host or link.
#[derive(Debug, Clone, Default)]
pub struct Faults {
    /// How many scheduled faults are active.
    pub active: usize,
    /// How many hosts wait for their power to return.
    pub hosts_without_power: usize,
    /// When a host or the network was last disturbed.
    pub last_disturbance: Nanos,
    /// Whether the seeds' name gives each host only a part of the cluster.
    pub name_lags: bool,
    /// Whether the hosts of scheduled crashes stay up, and so refuse datagrams.
    pub crashes_refuse: bool,
    /// The hosts that send from a floating address, and whether it leads back to them.
    pub floating: BTreeMap<usize, (SocketAddr, bool)>,
}

impl World {
    /// Begins a fault, and returns the hosts that it touched.
    pub fn begin(&mut self, number: usize, scheduled: &Scheduled) -> Vec<usize> {
        self.log(|| format!("fault {number} begins: {:?}", scheduled.fault));
        self.faults.active += usize::from(!scheduled.fault.is_request());
        let now = self.now;
        match &scheduled.fault {
            Fault::Net(rule) => self.network.rules.push((number, rule.clone())),
            Fault::LaggingName => self.faults.name_lags = true,
            &Fault::Pause(host) => self.pause(host),
            &Fault::Crash { host, .. } | &Fault::Kill(host) => self.end_process(host),
            &Fault::Backup(host) => self.back_up(host),
            &Fault::Restore(host) => self.crash(host),
            Fault::Repair => return self.empty_diverged_disks(),
            &Fault::Exit { host, commands, .. } => self.exit(number, host, commands),
            &Fault::Replace { host, .. } => {
                self.end_process(host);
                // No other fault starts it again.
                self.hosts[host].leaving = true;
            }
            &Fault::Forget { host, member } => {
                let id = self.hosts[member].id.clone();
                self.command(host, |node, now| node.forget(now, &id).is_ok());
                return vec![host];
            }
            &Fault::Drain(host) => {
                self.command(host, |node, now| {
                    node.set_metadata(now, Metadata::READY, "false").is_ok()
                });
                return vec![host];
            }
            &Fault::Leave(host) => {
                self.leave(host);
                return vec![host];
            }
            &Fault::Drift(host, ppm) => self.hosts[host].clock.set_rate(now, f64::from(ppm)),
            &Fault::WallJump(host, seconds) => {
                self.hosts[host].set_wall(now, i64::from(seconds) * 1_000_000_000);
            }
            &Fault::WallSet(host, micros) => {
                self.hosts[host].set_wall(now, 1_000 * i64::from(micros));
            }
            &Fault::WallDrift(host, ppm) => self.hosts[host].drift_wall(now, ppm),
            &Fault::Starve(host, lateness) => self.hosts[host].starved = lateness,
            &Fault::SharedCpu(cost) => {
                let costs = Costs::MEASURED.times(cost as f64 / Costs::MEASURED.datagram as f64);
                self.cpu = Some(Cpu::new(self.hosts.len(), self.hosts.len(), 1, costs));
            }
            &Fault::Lease(host, lease) => {
                let name = lease_name(lease);
                self.command(host, |node, now| node.acquire(now, &name).is_ok());
                return vec![host];
            }
            &Fault::DiskFails(host) => self.hosts[host].disk_fails = true,
            &Fault::DiskFull(host) => self.hosts[host].disk_full = true,
            &Fault::SlowDisk(host, longer) => _ = self.disks.slow.insert(host, longer),
            &Fault::PowerFails { host, after } => self.hosts[host].power_fails = Some(after),
            &Fault::Slew(host, ppm) => self.hosts[host].slew(now, f64::from(ppm)),
            Fault::Voters(voters) => {
                let names: Vec<_> =
                    voters.iter().map(|&host| self.hosts[host].id.clone()).collect();
                let Some(by) = (0..self.hosts.len()).find(|&host| self.hosts[host].is_up()) else {
                    return Vec::new();
                };
                self.command(by, |node, now| node.change_voters(now, &names).is_ok());
                return vec![by];
            }
            &Fault::Raise(host) => {
                self.command(host, |node, now| node.raise_cluster_version(now).is_ok());
                return vec![host];
            }
            &Fault::Metadata(host) => {
                self.command(host, |node, at| {
                    node.set_metadata(at, "at", &now.to_string()).is_ok()
                });
                return vec![host];
            }
            &Fault::Announced(host) => {
                let length = std::time::Duration::from_nanos(scheduled.until - scheduled.from);
                self.command(host, |node, now| node.announce_pause(now, length).is_ok());
                self.pause(host);
                return vec![host];
            }
            &Fault::FloatingSource { host, routed } => self.float(host, routed),
            &Fault::Move(host) => {
                let SocketAddr::V4(addr) = self.hosts[host].addr else { return Vec::new() };
                let [_, b, c, d] = addr.ip().octets();
                let addr = SocketAddr::from(([11 + (number % 100) as u8, b, c, d], 7000));
                self.relocate(host, addr);
                return vec![host];
            }
        }
        Vec::new()
    }

    /// Ends a fault, and returns the hosts that it touched, with their events.
    pub fn end(
        &mut self,
        number: usize,
        scheduled: &Scheduled,
    ) -> Vec<(usize, Vec<gossip::Event>)> {
        self.log(|| format!("fault {number} ends: {:?}", scheduled.fault));
        if !scheduled.fault.is_request() {
            self.faults.active -= 1;
            self.faults.last_disturbance = self.now;
        }
        self.network.rules.retain(|(of, _)| *of != number);
        match scheduled.fault {
            Fault::Pause(host) | Fault::Announced(host) => return vec![(host, self.unpause(host))],
            Fault::Crash { host, disk }
                if self.hosts[host].node.is_none() && !self.hosts[host].leaving =>
            {
                let incarnation = if disk { self.hosts[host].stored + 1 } else { self.wipe(host) };
                self.start(host, incarnation);
                return vec![(host, self.drain(host))];
            }
            Fault::Restore(host) => {
                self.start_from_backup(host);
                return vec![(host, self.drain(host))];
            }
            Fault::Repair => {
                let names = self.config.voters().to_vec();
                self.command(0, |node, now| node.change_voters(now, &names).is_ok());
            }
            Fault::Exit { host, restart, .. } => {
                if restart && self.hosts[host].node.is_none() && !self.hosts[host].leaving {
                    self.start(host, self.hosts[host].stored + 1);
                }
                self.send_notice(number, host);
                return vec![(host, self.drain(host))];
            }
            Fault::Replace { host, spare, same_addr } => {
                if same_addr {
                    self.displace(spare, self.hosts[host].addr);
                }
                self.start(spare, 1);
                return vec![(spare, self.drain(spare))];
            }
            Fault::Drain(host) => {
                self.command(host, |node, now| {
                    node.set_metadata(now, Metadata::READY, "true").is_ok()
                });
            }
            Fault::Lease(host, lease) => {
                let name = lease_name(lease);
                self.command(host, |node, now| node.release(now, &name).is_ok());
            }
            Fault::Drift(host, _) | Fault::Slew(host, _) => {
                let now = self.now;
                self.hosts[host].clock.set_rate(now, 0.0);
            }
            Fault::WallDrift(host, _) => self.hosts[host].drift_wall(self.now, 0),
            Fault::DiskFull(host) => self.hosts[host].disk_full = false,
            Fault::SlowDisk(host, _) => _ = self.disks.slow.remove(&host),
            Fault::FloatingSource { host, .. } => _ = self.faults.floating.remove(&host),
            Fault::LaggingName => self.faults.name_lags = false,
            // The run queue stays, as processes may be waiting in it.
            Fault::SharedCpu(_) => {
                self.cpu.iter_mut().for_each(|cpu| cpu.costs = cpu.costs.times(0.0));
            }
            Fault::Starve(host, _) => self.hosts[host].starved = 0,
            Fault::PowerFails { host, .. } => self.hosts[host].power_fails = None,
            _ => {}
        }
        Vec::new()
    }

    /// Makes a host send from a floating address, at which it also receives if that is `routed`.
    pub fn float(&mut self, host: usize, routed: bool) {
        let addr = SocketAddr::from(([198, 18, (host >> 8) as u8, host as u8], 7000));
        self.addrs.insert(addr, host);
        self.faults.floating.insert(host, (addr, routed));
    }

    fn end_process(&mut self, index: usize) {
        if self.faults.crashes_refuse { self.kill(index) } else { self.crash(index) }
    }

    /// Wipes a host's disk, if it has one, and returns the incarnation in which the host starts
    /// again.
    fn wipe(&mut self, index: usize) -> u64 {
        let host = &mut self.hosts[index];
        match self.mutants.wiping_keeps {
            // Without a disk, the driver derives the incarnation from the clock, so a later one is
            // always higher.
            _ if host.disk == StorageId::default() => return host.stored + 1,
            Kept::Nothing => self.replace_disk(index),
            Kept::Id | Kept::IdAndCount => {
                (host.durable, host.disk_replaced) = (Durable::default(), true);
            }
        }
        match self.mutants.wiping_keeps {
            Kept::IdAndCount => self.hosts[index].stored + 1,
            Kept::Nothing if !self.disks.backups.is_empty() => self.incarnation_from_clock(index),
            // The other schedules cover a host whose clock has not been set.
            _ => 1,
        }
    }

    /// Restarts the nodes that have reported another history with empty disks, and returns them.
    fn empty_diverged_disks(&mut self) -> Vec<usize> {
        let diverged =
            Vec::from_iter((0..self.hosts.len()).filter(|&it| self.hosts[it].is_diverged));
        diverged.iter().for_each(|&host| self.crash(host));
        for &host in &diverged {
            self.replace_disk(host);
            self.start(host, self.incarnation_from_clock(host));
            let events = self.drain(host);
            self.observers.command_events.push((host, events));
        }
        diverged
    }

    /// Gives a command to a process. Returns whether the process is running and has accepted it.
    pub fn command(
        &mut self,
        host: usize,
        command: impl FnOnce(&mut gossip::core::Node, gossip::core::Now) -> bool,
    ) -> bool {
        let now = self.hosts[host].now(self.now);
        if self.hosts[host].paused {
            return false;
        }
        self.read_inbox(host, self.now);
        let taken = self.hosts[host].node.as_mut().is_some_and(|node| command(node, now));
        let events = self.drain(host);
        self.observers.command_events.push((host, events));
        taken
    }
}

fn lease_name(lease: u8) -> gossip::lease::LeaseName {
    gossip::lease::LeaseName::new(format!("lease-{lease}")).expect("a short name")
}
