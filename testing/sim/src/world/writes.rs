//! Lets the hosts' applications write to their key/value state.

use super::World;
use crate::writers::{contents, own};

impl World {
    /// Lets a host's application write if that is due, and records the host's own state.
    pub(crate) fn run_writer(&mut self, index: usize) {
        let (now, interval) = (self.now, self.interval());
        let (Some(writers), host) = (&mut self.writers, &mut self.hosts[index]) else { return };
        if index % 3 != 2
            && now < writers.until
            && writers.next.get(&index).is_none_or(|&at| at <= now)
        {
            writers.next.insert(index, now + writers.rng.between(0, 80 * interval));
            let (now, batch) = (host.now(now), writers.batch(interval));
            // A node that is leaving refuses, as does one of an earlier release.
            _ = host
                .node
                .as_mut()
                .filter(|_| !host.paused)
                .map(|node| node.write_state(now, &batch));
        }
        if let Some(state) = own(host)
            && writers.versions.insert(index, (host.starts, state.version()))
                != Some((host.starts, state.version()))
        {
            writers.history.insert((host.id.clone(), state.version(), contents(state)));
        }
    }
}
