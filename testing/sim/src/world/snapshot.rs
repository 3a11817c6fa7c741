//! Machines that are set back to a snapshot while they run, as virtual ones can be.

use gossip::Event;

use super::{Next, World};
use crate::host::Host;
use crate::{MS, Nanos};

/// All that a host had in memory and on its disk.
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

    /// The host goes on from its snapshot, and knows nothing of what was since. Only its wall clock is right again.
    pub fn set_back(&mut self, snapshot: Snapshot) -> Vec<Event> {
        let Snapshot { index, at, mut host } = snapshot;
        host.clock.stand_still(at, self.now);
        host.raw.stand_still(at, self.now);
        host.inbox.clear();
        // What was being written then is written again.
        if host.writing.is_some() {
            self.schedule(self.now + MS, Next::Written(index, self.hosts[index].life + 1));
        }
        (host.wake, host.look, host.looked) = (Nanos::MAX, Nanos::MAX, self.now);
        host.life = self.hosts[index].life + 1;
        host.addr = self.hosts[index].addr;
        self.hosts[index] = host;
        self.disturbed = self.now;
        self.say(|| format!("n{index} is set back to a snapshot"));
        self.drain(index)
    }
}
