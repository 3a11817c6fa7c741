//! The hosts' disks: writes that take time or fail, and power failures at any of them.

use super::{Next, Step, World};
use crate::MS;

impl World {
    /// Replaces a host's disk by an empty one.
    pub fn replace_disk(&mut self, index: usize) {
        let host = &mut self.hosts[index];
        self.old_disks.insert(host.disk, std::mem::take(&mut host.durable));
        host.disk_replaced = true;
        host.new_disk(&mut self.rng);
    }

    /// Gives every host an empty disk of its own.
    pub fn give_disks(&mut self) {
        for host in &mut self.hosts {
            host.new_disk(&mut self.rng);
        }
    }

    /// A write has reached the disk. A paused process learns of it later; a process that has died
    /// never does.
    pub(super) fn written(&mut self, index: usize, starts: u64) -> Step {
        let host = &mut self.hosts[index];
        if host.starts != starts || host.node.is_none() {
            return Step::Nothing;
        }
        if host.paused {
            self.schedule(self.now + MS, Next::Written(index, starts));
            return Step::Nothing;
        }
        let Some(durable) = host.writing.take() else { return Step::Nothing };
        let good = !host.disk_fails;
        if good {
            host.durable = durable;
        }
        if std::mem::take(&mut host.crash_after_write) {
            return self.crash_at_write(index);
        }
        self.read_inbox(index, self.now);
        let host = &mut self.hosts[index];
        let now = host.now(self.now);
        if let Some(node) = &mut host.node {
            node.handle_written(now, good);
        }
        Step::Host(index, self.drain(index))
    }

    /// The power fails at a write, and returns a little later.
    fn crash_at_write(&mut self, index: usize) -> Step {
        self.crash(index);
        let again = self.now + 20 * self.interval();
        self.schedule(again, Next::Restart(index));
        self.powerless += 1;
        Step::Host(index, Vec::new())
    }

    pub(super) fn restart(&mut self, index: usize) -> Step {
        self.powerless -= 1;
        if self.hosts[index].node.is_some() || self.hosts[index].leaving {
            return Step::Nothing;
        }
        let incarnation = self.hosts[index].stored + 1;
        self.start(index, incarnation);
        Step::Host(index, self.drain(index))
    }

    /// Begins the write that the core requests, if any.
    pub(super) fn begin_write(&mut self, index: usize) {
        let host = &mut self.hosts[index];
        let Some(durable) = host.node.as_mut().and_then(|node| node.poll_write().cloned()) else {
            return;
        };
        if let Some(fingerprint) = &mut self.fingerprint {
            fingerprint.current.wrote(self.now, index, &durable);
        }
        host.writing = Some(durable);
        let starts = host.starts;
        let chosen = self.crash_at.filter(|&(at, _)| at == self.writes).map(|(_, after)| after);
        self.writes += 1;
        if let Some(after) = host.power_fails.take().or(chosen) {
            host.crash_after_write = after;
            if !after {
                host.writing = None;
                self.crash_at_write(index);
                return;
            }
        }
        let host = &mut self.hosts[index];
        if self.early_write_acks {
            let now = host.now(self.now);
            if let Some(node) = &mut host.node {
                node.handle_written(now, true);
            }
            // Changes that the node makes meanwhile are written with the next write.
            self.schedule(self.now + 5_000 * MS, Next::Written(index, starts));
            return;
        }
        let takes = self.rng.between(self.write_latency.0, self.write_latency.1);
        self.schedule(self.now + takes, Next::Written(index, starts));
    }
}
