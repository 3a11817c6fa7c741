//! Records what nodes cost and send, and their pools.

use std::time::Instant;

use anyhow::Context as _;

use super::Stage;
use crate::adversity::fleet::{State, Throttling, Trouble, interrupt};
use crate::adversity::network::Meter;
use crate::adversity::observe::{
    Action, BareLoops, COUNTING_BEGINS, COUNTING_ENDS, Log, POOLS_WATCHED, Pools, What,
};

/// How long bare loops need until they run steadily.
const BARE_LOOPS_SETTLE_S: f64 = 3.0;
/// How often a waiting script reads the whole log.
const LOG_POLL_PERIOD_S: f64 = 0.2;
/// How often traffic is read while it is watched.
const TRAFFIC_PERIOD_S: f64 = 0.1;

impl Stage {
    /// Makes the log have the pool of each node. Call it before any node starts.
    pub(crate) fn watch_pools(&mut self) {
        self.did(Action::Mark(POOLS_WATCHED));
        self.fleet.launch_mut().pools = true;
    }

    /// Waits until the pool of each running node has exactly the running nodes, or the time is
    /// over. Returns whether they do.
    pub(crate) fn wait_for_pools(&mut self, seconds: f64) -> bool {
        let running = self.fleet.in_state(State::Running);
        self.poll_log(seconds, |log| Pools::of(log).are_exactly(&running))
    }

    /// Waits until the log meets a condition that is too costly to check after each line.
    pub(crate) fn poll_log(&mut self, seconds: f64, holds: impl Fn(&Log) -> bool) -> bool {
        let until = self.now() + seconds;
        while !holds(&self.log) {
            if self.now() >= until || Instant::now() >= self.deadline || interrupt::happened() {
                return false;
            }
            self.wait(LOG_POLL_PERIOD_S);
        }
        true
    }

    /// Counts the figures about pools while a part of the script runs.
    pub(crate) fn counting(
        &mut self,
        script: impl FnOnce(&mut Self) -> anyhow::Result<()>,
    ) -> anyhow::Result<()> {
        self.did(Action::Mark(COUNTING_BEGINS));
        script(self)?;
        self.did(Action::Mark(COUNTING_ENDS));
        Ok(())
    }

    /// Records the mean traffic of these nodes now, ten times a second, and when the time is over.
    pub(crate) fn watch_traffic(
        &mut self,
        meter: &mut Meter,
        nodes: &[usize],
        seconds: f64,
    ) -> anyhow::Result<()> {
        let until = self.now() + seconds;
        loop {
            let (before, sent) = (self.now(), meter.read(nodes)?);
            self.log.push(f64::midpoint(before, self.now()), What::Traffic(sent));
            if before >= until || Instant::now() >= self.deadline || interrupt::happened() {
                return Ok(());
            }
            self.wait(TRAFFIC_PERIOD_S);
        }
    }

    /// Records how often a node was held back, and what limited it.
    pub(crate) fn throttled(
        &mut self,
        node: usize,
        means: String,
        Throttling { periods, throttled }: Throttling,
    ) {
        self.log.push(self.fleet.elapsed(), What::Throttled { node, means, periods, throttled });
    }

    /// Records how many datagrams the system has dropped since it had dropped `before`, because the
    /// node's buffer was full. Returns the new total, or `None` if the node has ended.
    pub(crate) fn dropped_since(&mut self, node: usize, before: Option<u64>) -> Option<u64> {
        let now = self.fleet.dropped(node)?;
        let datagrams = now.saturating_sub(before?);
        self.log.push(self.fleet.elapsed(), What::Dropped { node, datagrams });
        Some(now)
    }

    /// Records what all running nodes have cost so far.
    pub(crate) fn measure(&mut self, mark: &'static str) {
        self.did(Action::Mark(mark));
        for node in self.fleet.in_state(State::Running) {
            if let Some(sample) = self.fleet.sample(node) {
                self.log.push(self.fleet.elapsed(), What::Sampled { node, sample });
            }
        }
        self.ask_for_counters();
    }

    /// Asks all running nodes of ours for their counters, and waits for the answers. Other systems
    /// get the same time.
    pub(super) fn ask_for_counters(&mut self) {
        if self.fleet.system().is_ours() {
            for node in self.fleet.in_state(State::Running) {
                self.fleet.tell(node, "counters");
            }
        }
        self.wait(0.5);
    }

    /// Measures the CPU time of `count` bare loops and of the nodes at the same time.
    pub(crate) fn measure_bare_loops(&mut self, count: usize, seconds: f64) -> anyhow::Result<()> {
        self.note("measuring bare loops");
        let loops = self.fleet.bare_loops(count, BARE_LOOPS_SETTLE_S + 2.0 * seconds)?;
        self.wait(BARE_LOOPS_SETTLE_S);
        let of_loops = || {
            loops.iter().map(Trouble::cpu_s).sum::<Option<f64>>().context("a bare loop has ended")
        };
        let (begun, loops_before, nodes_before) = (self.now(), of_loops()?, self.cpu_s_of_nodes()?);
        self.wait(seconds);
        let (loops_after, nodes_after) = (of_loops()?, self.cpu_s_of_nodes()?);
        let percent = |taken: f64, of: usize| 100.0 * taken / (self.now() - begun) / of as f64;
        let measured = BareLoops {
            count,
            loop_percent: percent(loops_after - loops_before, count),
            node_percent: percent(
                nodes_after - nodes_before,
                self.fleet.in_state(State::Running).len(),
            ),
        };
        self.log.push(self.fleet.elapsed(), What::BareLoops(measured));
        Ok(())
    }

    /// The CPU time of all running nodes since their start.
    fn cpu_s_of_nodes(&self) -> anyhow::Result<f64> {
        let nodes = self.fleet.in_state(State::Running).into_iter();
        nodes
            .map(|node| Some(self.fleet.sample(node)?.cpu_s))
            .sum::<Option<f64>>()
            .context("a node has ended")
    }
}
