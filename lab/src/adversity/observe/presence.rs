//! Tells which process ran when, according to what the harness did to it.

use super::{Action, Log};

/// The state that the harness has put a process into.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum State {
    Down,
    Running,
    Stopped,
}

/// All changes of each node's state, oldest first.
#[derive(Debug)]
pub(crate) struct Presence {
    changes: Vec<Vec<(f64, State)>>,
}

impl Presence {
    pub(crate) fn of(log: &Log) -> Self {
        let mut changes = vec![Vec::new(); log.nodes];
        for (at, action) in log.actions() {
            let (node, state) = match *action {
                Action::Started(node) | Action::Continued(node) => (node, State::Running),
                Action::Killed(node) | Action::Dismissed(node) | Action::Ended(node) => {
                    (node, State::Down)
                }
                Action::Stopped(node) => (node, State::Stopped),
                _ => continue,
            };
            changes[node].push((at, state));
        }
        Self { changes }
    }

    fn last(&self, node: usize, at: f64) -> (f64, State) {
        let earlier = self.changes[node].partition_point(|(t, _)| *t <= at);
        earlier.checked_sub(1).map_or((f64::NEG_INFINITY, State::Down), |i| self.changes[node][i])
    }

    pub(crate) fn runs(&self, node: usize, at: f64) -> bool {
        self.last(node, at).1 == State::Running
    }

    pub(crate) fn is_stopped(&self, node: usize, at: f64) -> bool {
        self.last(node, at).1 == State::Stopped
    }

    /// How long the node has been running without a break, if it is running.
    pub(crate) fn running_for(&self, node: usize, at: f64) -> Option<f64> {
        let (since, state) = self.last(node, at);
        (state == State::Running).then_some(at - since)
    }

    /// Whether the node ran all the time between two moments.
    pub(crate) fn runs_throughout(&self, node: usize, from: f64, to: f64) -> bool {
        self.runs(node, from)
            && !self.changes[node].iter().any(|(t, _)| (from..=to).contains(t) && *t > from)
    }

    /// When the node next stops running.
    pub(crate) fn next_break(&self, node: usize, from: f64) -> Option<f64> {
        self.changes[node]
            .iter()
            .find(|(at, state)| *at > from && *state != State::Running)
            .map(|(at, _)| *at)
    }

    pub(crate) fn running(&self, at: f64) -> Vec<usize> {
        (0..self.changes.len()).filter(|&node| self.runs(node, at)).collect()
    }

    /// The periods in which the node did not run, and whether it was only stopped.
    pub(crate) fn breaks(&self, node: usize, end: f64) -> Vec<(f64, f64, bool)> {
        let mut breaks = Vec::new();
        let mut since = Some((0.0, false));
        for &(at, state) in &self.changes[node] {
            if let Some((from, stopped)) = since.take()
                && at > from
            {
                breaks.push((from, at, stopped));
            }
            since = (state != State::Running).then_some((at, state == State::Stopped));
        }
        if let Some((from, stopped)) = since {
            breaks.push((from, end, stopped));
        }
        breaks
    }
}
