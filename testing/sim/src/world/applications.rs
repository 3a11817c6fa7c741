//! Lets the hosts' applications write to their key/value state.

use super::World;
use crate::fault::Scenario;
use crate::rng::Rng;
use crate::writers::{Writers, contents, own};

impl World {
    /// Makes two hosts in three write to their state now and then, until the scenario's faults are
    /// over.
    pub fn write_state(&mut self, scenario: &Scenario) {
        let (next, versions, history, last) = Default::default();
        self.writers = Some(Writers {
            rng: Rng::new(!scenario.seed),
            until: scenario.calm,
            next,
            versions,
            history,
            last,
        });
    }

    /// Tells a host's node to leave. An application that writes does so one last time, and nothing
    /// is sent in between.
    pub fn leave(&mut self, index: usize) {
        let interval = self.interval();
        let batch = self.writers.as_mut().map(|writers| writers.batch(interval));
        let mut last = 0;
        let is_leaving = self.command(index, |node, now| {
            if let Some(batch) = &batch {
                _ = node.write_state(now, batch);
            }
            let is_leaving = node.leave(now).is_ok();
            // The leave has just begun the same flush, so this only tells its version.
            if is_leaving && batch.is_some() && node.members().count() > 1 {
                last = node.flush_state(now);
            }
            is_leaving
        });
        self.hosts[index].leaving |= is_leaving;
        if let Some(writers) = &mut self.writers
            && is_leaving
        {
            writers.last.insert(index, last);
        }
    }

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
            // A node that is leaving refuses.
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
