//! Starting, pausing, crashing and moving the process of a host.

use std::net::SocketAddr;
use std::time::Duration;

use gossip::Event;

use super::World;
use crate::Nanos;

impl World {
    pub fn start(&mut self, index: usize, incarnation: u64) {
        let seeds = self.lagging_seeds(index).unwrap_or_else(|| self.seeds());
        let config = self.own_configs.get(&index).unwrap_or(&self.config);
        self.hosts[index].start(self.now, config, seeds, incarnation, &mut self.rng);
        self.give_key(index);
        self.faults.last_disturbance = self.now;
        self.log(|| format!("n{index} starts in incarnation {incarnation}"));
    }

    pub fn pause(&mut self, index: usize) {
        let host = &mut self.hosts[index];
        if host.is_up() && !host.paused {
            host.paused = true;
            self.observers.pauses[index].push((self.now, Nanos::MAX));
            self.log(|| format!("n{index} is paused"));
        }
    }

    pub fn unpause(&mut self, index: usize) -> Vec<Event> {
        let host = &mut self.hosts[index];
        if !std::mem::take(&mut host.paused) {
            return Vec::new();
        }
        if let Some(last) = self.observers.pauses[index].last_mut() {
            last.1 = self.now;
        }
        let waiting = host.inbox.len();
        self.log(|| format!("n{index} goes on, {waiting} datagrams waiting"));
        let naive = self.mutants.replays_timers;
        if naive {
            self.catch_up(index);
        }
        let last = self.observers.pauses[index].last().map_or(self.now, |pause| pause.0);
        let read = if self.mutants.early_clock_reads { last } else { self.now };
        self.read_inbox(index, read);
        self.time_out(index);
        self.drain(index)
    }

    /// Runs for `length` while one process has a small share of a CPU: after each turn, it waits for
    /// `cost` per datagram that it has sent, and at least once that.
    pub fn run_throttled(&mut self, index: usize, cost: Duration, length: Duration) {
        let end = self.now + length.as_nanos() as Nanos;
        while self.now < end {
            let before = self.network.stats.datagrams;
            self.unpause(index);
            let datagrams = (self.network.stats.datagrams - before).max(1);
            self.pause(index);
            self.run_for(datagrams as u32 * cost);
        }
        self.unpause(index);
    }

    /// What a driver must not do: handle each missed timer as if it had not been paused.
    fn catch_up(&mut self, index: usize) {
        let host = &mut self.hosts[index];
        let now = host.now(self.now);
        while let Some(node) = &mut host.node
            && let Some(due) = node.poll_timeout().filter(|&due| due < now.boot)
        {
            node.handle_timeout(gossip::core::Now { boot: due, raw: due, wall: None });
        }
    }

    /// Ends a process together with its host, which is silent from then on. See also
    /// [`kill`](Self::kill).
    pub fn crash(&mut self, index: usize) {
        self.hosts[index].refuses = false;
        // A write in progress may or may not have reached the disk.
        if let Some(durable) = self.hosts[index].writing.take()
            && self.rng.chance(0.5)
        {
            self.hosts[index].durable = durable;
        }
        self.hosts[index].crash_after_write = false;
        self.hosts[index].node = None;
        if std::mem::take(&mut self.hosts[index].paused)
            && let Some(last) = self.observers.pauses[index].last_mut()
        {
            last.1 = self.now;
        }
        self.hosts[index].inbox.clear();
        self.faults.last_disturbance = self.now;
        self.log(|| format!("n{index} crashes"));
    }

    /// The time of the last fault: now, if a fault is active or a host is without power.
    pub fn last_fault(&self) -> Nanos {
        if self.faults.active + self.faults.hosts_without_power > 0 {
            self.now
        } else {
            self.faults.last_disturbance
        }
    }

    /// Gives a host another address, and tells its node.
    pub fn relocate(&mut self, index: usize, addr: SocketAddr) -> Vec<Event> {
        self.addrs.insert(addr, index);
        let host = &mut self.hosts[index];
        host.addr = addr;
        let now = host.now(self.now);
        if let Some(node) = &mut host.node {
            let _ = node.set_addr(now, addr);
        }
        self.log(|| format!("n{index} moves to {addr}"));
        self.drain(index)
    }

    /// Gives a host another address, which its node has to find out.
    pub fn displace(&mut self, index: usize, addr: SocketAddr) {
        self.addrs.insert(addr, index);
        self.hosts[index].addr = addr;
        self.log(|| format!("n{index} is moved to {addr}"));
    }
}
