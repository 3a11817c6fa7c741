//! Starts, ends and pauses nodes, and changes their disks and clocks.

use std::time::Duration;

use super::Stage;
use crate::adversity::observe::Action;

impl Stage {
    pub(crate) fn start(&mut self, node: usize) -> anyhow::Result<()> {
        // Noted first: the process may speak before this thread runs again, and what it said before
        // its start would be forgotten.
        self.did(Action::Started(node));
        self.fleet.start(node)?;
        self.wanting.remove(&node);
        self.speaking.remove(&node);
        self.beliefs.forget(self.fleet.elapsed(), node);
        // A new process does not know the faults of its links.
        if self.links.sent_by(node).next().is_some() {
            for command in self.fleet.network().commands(&self.links, node) {
                self.fleet.tell(node, &command);
            }
        }
        Ok(())
    }

    pub(crate) fn kill(&mut self, node: usize) -> anyhow::Result<()> {
        self.listen(Duration::ZERO);
        // From here on, the node's output does not count, although it may live for a moment longer.
        self.did(Action::Killed(node));
        self.fleet.kill(node)?;
        self.beliefs.forget(self.fleet.elapsed(), node);
        self.note(&format!("n{} killed", node + 1));
        Ok(())
    }

    /// Kills many nodes at once.
    pub(crate) fn kill_at_once(&mut self, nodes: &[usize]) -> anyhow::Result<()> {
        for &node in nodes {
            self.did(Action::Killed(node));
        }
        self.fleet.kill_all(nodes)?;
        for &node in nodes {
            self.beliefs.forget(self.fleet.elapsed(), node);
        }
        Ok(())
    }

    /// Deletes the data directory of a node that is down.
    pub(crate) fn wipe(&mut self, node: usize) -> anyhow::Result<()> {
        self.fleet.wipe(node)?;
        self.did(Action::Wiped(node));
        self.note(&format!("n{} wiped", node + 1));
        Ok(())
    }

    /// Asks a node to leave, and waits until it has ended.
    pub(crate) fn dismiss(&mut self, node: usize) -> anyhow::Result<()> {
        self.fleet.tell(node, "leave");
        self.did(Action::Dismissed(node));
        self.fleet.await_end(node, Duration::from_secs(10))?;
        self.beliefs.forget(self.fleet.elapsed(), node);
        Ok(())
    }

    pub(crate) fn stop(&mut self, node: usize) -> anyhow::Result<()> {
        self.fleet.stop(node)?;
        self.did(Action::Stopped(node));
        self.note(&format!("n{} stopped", node + 1));
        Ok(())
    }

    pub(crate) fn go_on(&mut self, node: usize) -> anyhow::Result<()> {
        // Record the action first, so that the node's lines on waking come after it.
        self.did(Action::Continued(node));
        self.fleet.go_on(node)
    }

    /// Sets the wall clock of a node that has its own to this many seconds ahead of the true time.
    pub(crate) fn step_clock(&mut self, node: usize, ahead_s: i64) -> anyhow::Result<()> {
        // Record the action first, so that everything that shows the new time comes after it.
        self.did(Action::ClockStepped { node, ahead_s });
        self.fleet.step_clock(node, ahead_s)?;
        self.note(&format!("clock of n{} {ahead_s:+} s", node + 1));
        Ok(())
    }

    pub(crate) fn tell(&mut self, node: usize, command: &str) {
        self.fleet.tell(node, command);
    }
}
