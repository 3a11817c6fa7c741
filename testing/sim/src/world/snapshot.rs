//! Hosts that are rolled back to a snapshot while they run, as virtual machines can be.

use gossip::Event;

use super::{Next, World};
use crate::host::Host;
use crate::{MS, Nanos};

/// A host's memory and disk at one moment.
#[derive(Debug, Clone)]
pub struct Snapshot {
    index: usize,
    at: Nanos,
    host: Host,
}

impl World {
    pub fn snapshot(&self, index: usize) -> Snapshot {
        Snapshot { index, at: self.now, host: self.hosts[index].clone() }
    }

    /// Resumes the host from its snapshot. It loses all later state; only its wall clock is
    /// current.
    pub fn restore_snapshot(&mut self, snapshot: Snapshot) -> Vec<Event> {
        let Snapshot { index, at, mut host } = snapshot;
        host.clock.stand_still(at, self.now);
        host.raw.stand_still(at, self.now);
        host.inbox.clear();
        // The write that was in progress at the snapshot is repeated.
        if host.writing.is_some() {
            self.schedule(self.now + MS, Next::Written(index, self.hosts[index].starts + 1));
        }
        (host.wake, host.next_read, host.last_read) = (Nanos::MAX, Nanos::MAX, self.now);
        host.starts = self.hosts[index].starts + 1;
        host.addr = self.hosts[index].addr;
        self.hosts[index] = host;
        self.faults.last_disturbance = self.now;
        self.log(|| format!("n{index} is set back to a snapshot"));
        self.drain(index)
    }
}
