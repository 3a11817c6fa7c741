//! The phases that scenarios share: forming the cluster, letting it recover, and the end.

use std::time::{Duration, Instant};

use super::{Stage, TURN_MAX_S};
use crate::adversity::fleet::State;
use crate::adversity::observe::{Action, Log, What, parse};

/// The time between two staggered starts. It is no round number, so that the nodes' timers spread
/// over their periods.
const STAGGER_S: f64 = 0.057;
/// How long a scenario waits until all nodes of its new cluster trust each other.
const READY_MAX_S: f64 = 60.0;
/// How long a scenario waits for recovery. The claims are stricter.
const SETTLE_MAX_S: f64 = 45.0;
/// How long a new holder may write before the end.
const WRITES_S: f64 = 0.3;
/// How often nodes that have ended by themselves are started again before a scenario goes on
/// without them.
const REVIVALS_MAX: usize = 3;

impl Stage {
    /// Starts all nodes, waits until they trust each other, and lets them run for a while.
    pub(crate) fn form_cluster(&mut self) -> anyhow::Result<()> {
        self.progress.set_message("gathering");
        for node in 0..self.nodes() {
            self.start(node)?;
            if self.setting.stagger {
                self.wait(STAGGER_S);
            }
        }
        let begun = self.fleet.elapsed();
        let ready = self.wait_until(READY_MAX_S, Self::all_well);
        anyhow::ensure!(
            ready,
            "the cluster of {} has not come together within {READY_MAX_S} s: is the machine very \
             busy?",
            self.nodes()
        );
        self.note(&format!("together after {:.1} s", self.fleet.elapsed() - begun));
        self.contest();
        // Leave the nodes alone, so that their detectors learn what is usual.
        self.wait(self.length(self.young_s(), self.young_s().min(3.0)));
        // Wait until the lease has passed on once. Otherwise it might not pass on after the fault
        // either.
        if self.setting.contested {
            self.wait_until(TURN_MAX_S, |stage| stage.contest.has_moved());
        }
        Ok(())
    }

    /// Restarts nodes that have ended by themselves. Then waits until all running nodes trust each
    /// other, or long enough to conclude that they do not.
    pub(crate) fn settle(&mut self) -> anyhow::Result<()> {
        self.note("waiting for trust");
        // A node that learns only now that it is evicted ends, and is restarted as a process
        // supervisor would do.
        for _ in 0..REVIVALS_MAX {
            self.listen(Duration::ZERO);
            for node in std::mem::take(&mut self.ended) {
                self.start(node)?;
            }
            self.wait_until(SETTLE_MAX_S, |stage| !stage.ended.is_empty() || stage.all_well());
            if self.ended.is_empty() {
                break;
            }
        }
        // Wait long enough to separate this from what is done next.
        self.wait(1.5);
        Ok(())
    }

    /// Ends the scenario and returns its log. The processes end with the stage.
    ///
    /// # Errors
    ///
    /// The script took longer than its time limit. What it did after that was not waited for, but
    /// would be judged all the same.
    pub(crate) fn close(mut self) -> anyhow::Result<Log> {
        if self.setting.contested {
            self.note("waiting for another holder");
            self.contest.stop_keeping();
            self.wait_until(TURN_MAX_S, |stage| stage.contest.has_moved_since());
            self.wait(WRITES_S);
        }
        anyhow::ensure!(
            Instant::now() < self.deadline || !self.fleet.system().is_claimed(),
            "the script took longer than {} s",
            self.setting.longest.as_secs()
        );
        self.ask_for_counters();
        // Mark the end: the current state has lasted until now.
        self.did(Action::Mark("end"));
        let end = self.now();
        for (by, at, raw) in self.fleet.read_spools()?.into_iter().filter(|(_, at, _)| *at <= end) {
            self.log.push(at, What::Said { by, line: parse(&raw, self.nodes()), raw });
        }
        self.log.sort();
        for (by, line, at, raw) in self.fleet.written()? {
            self.log.push(at, What::Said { by, line, raw });
        }
        for write in self.fleet.slow_writes() {
            self.log.push(write.at, What::DiskTook { seconds: write.seconds });
        }
        if self.setting.stagger {
            for node in self.fleet.in_state(State::Running) {
                self.fleet.kill(node)?;
            }
        }
        Ok(self.log)
    }
}
