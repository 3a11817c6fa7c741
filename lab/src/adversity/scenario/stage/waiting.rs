//! Reads the lines of the nodes while a script waits, and has the conditions that scripts wait for.

use std::collections::BTreeSet;
use std::time::{Duration, Instant};

use super::Stage;
use crate::adversity::fleet::{Heard, Printed, State, interrupt};
use crate::adversity::observe::{Action, Held, LeaseState, Line, What, parse, parse_of_peer};

/// How often a waiting script checks its condition.
const POLL_PERIOD: Duration = Duration::from_millis(20);

impl Stage {
    pub(crate) fn wait(&mut self, seconds: f64) {
        self.wait_until(seconds, |_| false);
    }

    /// Listens until the condition holds or the time is over. Returns whether it holds.
    pub(crate) fn wait_until(&mut self, seconds: f64, holds: impl Fn(&Self) -> bool) -> bool {
        let until = (Instant::now() + Duration::from_secs_f64(seconds)).min(self.deadline);
        loop {
            if holds(self) {
                return true;
            }
            let left = until.saturating_duration_since(Instant::now());
            if left.is_zero() || interrupt::happened() {
                return false;
            }
            self.contend();
            self.listen(left.min(POLL_PERIOD));
        }
    }

    /// Whether all running nodes currently know and trust each other in their current incarnations.
    /// Nodes whose lines are spooled only have to be known.
    pub(crate) fn all_well(&self) -> bool {
        let nodes = self.fleet.in_state(State::Running);
        let mut observers = nodes.iter().filter(|node| !self.fleet.is_spooled(**node));
        observers.all(|&observer| {
            self.beliefs.thinks_well_of(observer, &nodes, self.log.full_mesh, f64::INFINITY)
        })
    }

    /// Whether all running nodes except one have printed a line since this moment for which
    /// `wanted` holds.
    pub(crate) fn all_say_since(
        &self,
        since: f64,
        except: usize,
        wanted: impl Fn(&Line) -> bool,
    ) -> bool {
        let recent = self.log.entries.iter().rev().take_while(|entry| entry.at >= since);
        let said: BTreeSet<usize> = recent
            .filter_map(|entry| match &entry.what {
                What::Said { by, line, .. } if wanted(line) => Some(*by),
                _ => None,
            })
            .collect();
        self.fleet
            .in_state(State::Running)
            .iter()
            .all(|node| *node == except || said.contains(node))
    }

    /// Whether all other running nodes have reported since this moment that a node is dead.
    pub(crate) fn all_report_dead(&self, target: usize, since: f64) -> bool {
        self.all_say_since(since, target, |line| {
            matches!(
                line, Line::Verdict { target: t, verdict, .. } if *t == target && verdict == "dead"
            )
        })
    }

    /// Whether all other running nodes have reported since this moment that they consider a node
    /// alive.
    pub(crate) fn all_report_alive(&self, target: usize, since: f64) -> bool {
        self.all_say_since(since, target, |line| {
            matches!(
                line, Line::Verdict { target: t, verdict, .. } if *t == target && verdict == "alive"
            )
        })
    }

    /// Whether all other running nodes suspect a node. In a large cluster, those that do not
    /// observe it do not count.
    pub(crate) fn all_suspect(&self, target: usize) -> bool {
        let observers = self.fleet.in_state(State::Running);
        observers.iter().filter(|o| **o != target).all(|&o| match self.beliefs.now(o, target) {
            Held::Suspect => true,
            Held::Nothing | Held::Met => !self.log.full_mesh,
            _ => false,
        })
    }

    /// Takes in all lines that arrive within this time.
    pub(super) fn listen(&mut self, within: Duration) {
        let until = Instant::now() + within;
        // Lines that are already waiting are taken in even if the time is zero.
        while let Some(heard) = self.fleet.hear(until.saturating_duration_since(Instant::now())) {
            self.take(heard);
            if Instant::now() >= until && !within.is_zero() {
                break;
            }
        }
    }

    fn take(&mut self, heard: Heard) {
        let Heard { at, by, what } = heard;
        let at = at.as_secs_f64();
        let (line, raw) = match what {
            Printed::Line(raw) => {
                let parse = if self.fleet.system().is_ours() { parse } else { parse_of_peer };
                (parse(&raw, self.nodes()), raw)
            }
            Printed::Complaint(raw) => {
                let raw = self.fleet.without_paths(&raw);
                (Line::Complaint(raw.clone()), raw)
            }
            Printed::End => {
                self.beliefs.forget(at, by);
                self.ended.insert(by);
                self.did(Action::Ended(by));
                return;
            }
        };
        self.beliefs.hear(at, by, &line);
        match line {
            // This may be a later incarnation of the same process, which continues to ask for what
            // the previous incarnation asked for.
            Line::Started { .. } => _ = self.speaking.insert(by),
            Line::Lease { token, state: LeaseState::Granted, .. } => {
                self.wanting.insert(by, Some(token));
                self.contest.granted(at, by);
            }
            // This ends the current hold. The release of an earlier hold may be decided long after
            // it, and after the next request.
            Line::Lease { token, .. } if self.wanting.get(&by) == Some(&Some(token)) => {
                self.wanting.remove(&by);
                self.contest.over(by);
            }
            _ => {}
        }
        self.log.push(at, What::Said { by, line, raw });
    }
}
