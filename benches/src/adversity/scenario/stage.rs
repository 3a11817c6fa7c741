//! The stage of a scenario: everything that its script does goes through here and is recorded in the log.

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

use anyhow::Context as _;
use indicatif::ProgressBar;
use rand::rngs::SmallRng;
use rand::seq::IndexedRandom as _;

use super::contest::Contest;
use crate::adversity::fleet::{Fleet, Heard, Printed, State, Throttling, Trouble, interrupt};
use crate::adversity::network::{Backend, Links, Meter};
use crate::adversity::observe::{
    Action, BareLoops, Beliefs, Fault, LINKS_ARE_SET, LINKS_CHANGE, LeaseState, Line, Log, OFFERS_WATCHED,
    What, parse, parse_of_peer,
};

/// The settings of a run that do not depend on the scenario.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Setting {
    pub(crate) nodes: usize,
    /// Whether scenarios are shortened, for checks of every change.
    pub(crate) quick: bool,
    /// Whether three nodes compete for the lease all the time.
    pub(crate) contested: bool,
    /// The time limit of the scenario.
    pub(crate) longest: Duration,
}

/// How long a scenario waits until all nodes of its new cluster trust each other.
const READY_MAX_S: f64 = 60.0;
/// How long a scenario waits for recovery. The claims are stricter.
const SETTLE_MAX_S: f64 = 45.0;
/// How long to wait for a competing node's turn to hold the lease.
const TURN_MAX_S: f64 = 20.0;
/// How long a new holder may write before the end.
const WRITES_S: f64 = 0.3;
/// How often nodes that have ended by themselves are started again before a scenario goes on without them.
const REVIVALS_MAX: usize = 3;
/// How long bare loops need until they run steadily.
const BARE_LOOPS_SETTLE_S: f64 = 3.0;
/// How often a waiting script checks its condition.
const POLL_PERIOD: Duration = Duration::from_millis(20);
/// How often our nodes are asked for their workers, while offers are watched.
const ASK_WORKERS_S: f64 = 0.05;
/// How often traffic is read while it is watched.
const TRAFFIC_PERIOD_S: f64 = 0.1;

/// The processes, their network and the log of one scenario.
pub(crate) struct Stage {
    pub(crate) setting: Setting,
    pub(crate) rng: SmallRng,
    fleet: Fleet,
    links: Links,
    log: Log,
    /// The beliefs according to the log so far, for scripts that wait for them.
    beliefs: Beliefs,
    progress: ProgressBar,
    /// Nodes that have asked for the lease or hold it, with their token if they have reported one. A node that asks twice is
    /// refused.
    wanting: BTreeMap<usize, Option<u64>>,
    contest: Contest,
    /// Nodes that have reported their start, and so can receive commands.
    speaking: BTreeSet<usize>,
    /// Nodes that have ended by themselves, as an evicted node may.
    ended: BTreeSet<usize>,
    /// When our nodes are next asked for their workers.
    ask_workers_at: f64,
    /// The last list of members from each node. Only a different one is logged.
    listed: BTreeMap<usize, Vec<usize>>,
    /// After this moment every wait returns immediately, so that no loop runs longer.
    deadline: Instant,
}

impl Stage {
    pub(crate) fn new(setting: Setting, fleet: Fleet, rng: SmallRng, progress: ProgressBar) -> Self {
        let deadline = Instant::now() + setting.longest;
        let log = Log::new(setting.nodes, fleet.system().full_mesh_max());
        let beliefs = Beliefs::of(&log);
        let links = Links::fine(setting.nodes);
        Self {
            setting,
            rng,
            fleet,
            links,
            log,
            beliefs,
            progress,
            wanting: BTreeMap::new(),
            contest: Contest::default(),
            speaking: BTreeSet::new(),
            ended: BTreeSet::new(),
            ask_workers_at: f64::INFINITY,
            listed: BTreeMap::new(),
            deadline,
        }
    }

    /// Ends the scenario and returns its log. The processes end with the stage.
    ///
    /// # Errors
    ///
    /// The script took longer than its time limit. What it did after that was not waited for, but would be judged all the same.
    pub(crate) fn close(mut self) -> anyhow::Result<Log> {
        if self.setting.contested {
            self.note("waiting for another holder");
            self.contest.let_nobody_keep();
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
        Ok(self.log)
    }

    pub(crate) fn backend(&self) -> Backend {
        self.fleet.network().backend()
    }

    pub(crate) fn nodes(&self) -> usize {
        self.setting.nodes
    }

    pub(crate) fn fleet(&mut self) -> &mut Fleet {
        &mut self.fleet
    }

    /// Seconds since the beginning.
    pub(crate) fn now(&self) -> f64 {
        self.fleet.elapsed()
    }

    pub(crate) fn log(&self) -> &Log {
        &self.log
    }

    pub(crate) fn has_verdicts(&self) -> bool {
        self.fleet.system().has_verdicts()
    }

    /// Chooses between the length for a full run and for a quick one.
    pub(crate) fn length(&self, full: f64, quick: f64) -> f64 {
        if self.setting.quick { quick } else { full }
    }

    /// Returns a random running node.
    pub(crate) fn any(&mut self) -> anyhow::Result<usize> {
        let running = self.fleet.in_state(State::Running);
        running.choose(&mut self.rng).copied().ok_or_else(|| anyhow::anyhow!("no node is running"))
    }

    /// Starts all nodes, waits until they trust each other, and lets them run for a while.
    pub(crate) fn form_cluster(&mut self) -> anyhow::Result<()> {
        self.progress.set_message("gathering");
        for node in 0..self.nodes() {
            self.start(node)?;
        }
        let begun = self.fleet.elapsed();
        let ready = self.wait_until(READY_MAX_S, Self::all_well);
        anyhow::ensure!(
            ready,
            "the cluster of {} has not come together within {READY_MAX_S} s: is the machine very busy?",
            self.nodes()
        );
        self.note(&format!("together after {:.1} s", self.fleet.elapsed() - begun));
        self.contest();
        // Leave the nodes alone, so that their detectors learn what is usual.
        self.wait(self.length(self.young_s(), self.young_s().min(3.0)));
        // Wait until the lease has passed on once. Otherwise it might not pass on after the fault either.
        if self.setting.contested {
            self.wait_until(TURN_MAX_S, |stage| stage.contest.has_moved());
        }
        Ok(())
    }

    /// Begins the contest of three nodes for the lease, if this scenario has one.
    pub(crate) fn contest(&mut self) {
        if self.setting.contested {
            self.contest.begin(self.nodes());
        }
    }

    /// From now on the log has the members that each node offers for work. Peers report them unasked.
    pub(crate) fn watch_offers(&mut self) {
        self.did(Action::Mark(OFFERS_WATCHED));
        if self.fleet.system().is_ours() {
            self.ask_workers_at = self.now();
        }
    }

    fn ask_for_workers(&mut self) {
        if self.now() >= self.ask_workers_at {
            self.ask_workers_at = self.now() + ASK_WORKERS_S;
            for node in self.fleet.in_state(State::Running) {
                self.fleet.tell(node, "workers");
            }
        }
    }

    /// How long after a start the detectors have heard too little to be judged.
    pub(crate) fn young_s(&self) -> f64 {
        self.fleet.system().young_s()
    }

    pub(crate) fn start(&mut self, node: usize) -> anyhow::Result<()> {
        // Noted first: the process may speak before this thread runs again, and what it said before its start would be forgotten.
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

    /// Breaks links. A node that cannot hear another at all is excused for suspecting it.
    pub(crate) fn fault(&mut self, text: &str, links: Links) -> anyhow::Result<()> {
        let excused = links.silent_pairs().collect();
        self.fault_excusing(text, links, excused)
    }

    /// Breaks the links of a node so that it can still be reached, but is of little use.
    pub(crate) fn fault_of(&mut self, text: &str, links: Links, sick: usize) -> anyhow::Result<()> {
        self.note(text);
        let fault = Fault { text: text.to_owned(), sick: [sick].into(), ..Fault::default() };
        self.did(Action::FaultBegins(fault));
        self.set_links(links)
    }

    /// Breaks links. Suspicions between these pairs of observer and target are excused.
    pub(crate) fn fault_excusing(
        &mut self,
        text: &str,
        links: Links,
        excused: BTreeSet<(usize, usize)>,
    ) -> anyhow::Result<()> {
        self.note(text);
        self.did(Action::FaultBegins(Fault { text: text.to_owned(), excused, ..Fault::default() }));
        self.set_links(links)
    }

    /// Restores all links.
    pub(crate) fn heal(&mut self, text: &str) -> anyhow::Result<()> {
        self.set_links(Links::fine(self.nodes()))?;
        self.did(Action::FaultEnds(text.to_owned()));
        self.note("mended");
        Ok(())
    }

    /// Records that a fault that does not concern links begins or ends.
    pub(crate) fn trouble(&mut self, text: &str, begins: bool) {
        self.note(text);
        self.did(match begins {
            true => Action::FaultBegins(Fault { text: text.to_owned(), ..Fault::default() }),
            false => Action::FaultEnds(text.to_owned()),
        });
    }

    /// Records that a node has a fault that does not concern its links. End it with [`trouble`](Self::trouble) and the same text.
    pub(crate) fn trouble_of(&mut self, text: &str, sick: usize) {
        self.note(text);
        let fault = Fault { text: text.to_owned(), sick: [sick].into(), ..Fault::default() };
        self.did(Action::FaultBegins(fault));
    }

    /// Records that these nodes get too little CPU time, until the fault with this text ends.
    pub(crate) fn starve(&mut self, text: &str, nodes: &[usize]) {
        self.note(text);
        let sick = nodes.iter().copied().collect();
        self.did(Action::FaultBegins(Fault { text: text.to_owned(), sick, slow: true, ..Fault::default() }));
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

    /// Records how many datagrams the system has dropped since it had dropped `before`, because the node's buffer was full.
    /// Returns the new total, or `None` if the node has ended.
    pub(crate) fn dropped_since(&mut self, node: usize, before: Option<u64>) -> Option<u64> {
        let now = self.fleet.dropped(node)?;
        let datagrams = now.saturating_sub(before?);
        self.log.push(self.fleet.elapsed(), What::Dropped { node, datagrams });
        Some(now)
    }

    /// Makes a node ask for the lease, unless it already does. There is only one lease.
    pub(crate) fn want_lease(&mut self, node: usize) {
        let can = self.speaking.contains(&node) && self.fleet.in_state(State::Running).contains(&node);
        if can && !self.wanting.contains_key(&node) {
            self.wanting.insert(node, None);
            self.fleet.tell(node, "acquire lock");
        }
    }

    /// Makes a node release the lease that it holds.
    pub(crate) fn give_back_lease(&mut self, node: usize) {
        self.log.push(self.fleet.elapsed(), What::GivesBack { node, lease: "lock".into() });
        self.fleet.tell(node, "release lock");
    }

    /// Waits until this competing node is granted the lease, and lets it keep the lease from then on.
    pub(crate) fn let_keep_lease(&mut self, node: usize) {
        self.contest.let_keep(node);
        self.wait_until(TURN_MAX_S, |stage| stage.contest.is_kept());
    }

    /// Makes competing nodes ask for the lease again, and a holder release it if it has had it for long enough.
    fn contend(&mut self) {
        for node in self.contest.by(self.fleet.elapsed()) {
            self.want_lease(node);
        }
        let running = self.fleet.in_state(State::Running);
        if let Some(holder) = self.contest.due(self.fleet.elapsed(), &running) {
            self.give_back_lease(holder);
        }
    }

    /// Changes the links during a fault that has already begun.
    pub(crate) fn set_links(&mut self, links: Links) -> anyhow::Result<()> {
        self.links = links;
        self.did(Action::Mark(LINKS_CHANGE));
        let commands = self.fleet.network().apply_all(&self.links, self.nodes())?;
        for (node, commands) in commands.iter().enumerate() {
            for command in commands {
                self.fleet.tell(node, command);
            }
        }
        self.did(Action::Mark(LINKS_ARE_SET));
        Ok(())
    }

    pub(crate) fn tell(&mut self, node: usize, command: &str) {
        self.fleet.tell(node, command);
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

    /// Asks all running nodes of ours for their counters, and waits for the answers. Other systems get the same time.
    fn ask_for_counters(&mut self) {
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
        let of_loops =
            || loops.iter().map(Trouble::cpu_s).sum::<Option<f64>>().context("a bare loop has ended");
        let (begun, loops_before, nodes_before) = (self.now(), of_loops()?, self.cpu_s_of_nodes()?);
        self.wait(seconds);
        let (loops_after, nodes_after) = (of_loops()?, self.cpu_s_of_nodes()?);
        let percent = |taken: f64, of: usize| 100.0 * taken / (self.now() - begun) / of as f64;
        let measured = BareLoops {
            count,
            loop_percent: percent(loops_after - loops_before, count),
            node_percent: percent(nodes_after - nodes_before, self.fleet.in_state(State::Running).len()),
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

    pub(crate) fn wait(&mut self, seconds: f64) {
        self.wait_until(seconds, |_| false);
    }

    /// Restarts nodes that have ended by themselves. Then waits until all running nodes trust each other, or long enough to
    /// conclude that they do not.
    pub(crate) fn settle(&mut self) -> anyhow::Result<()> {
        self.note("waiting for trust");
        // A node that learns only now that it is evicted ends, and is restarted as a process supervisor would do.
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
            self.ask_for_workers();
            self.listen(left.min(POLL_PERIOD));
        }
    }

    /// Whether all running nodes currently know and trust each other in their current incarnations. Nodes whose lines are
    /// spooled only have to be known.
    pub(crate) fn all_well(&self) -> bool {
        let nodes = self.fleet.in_state(State::Running);
        let mut observers = nodes.iter().filter(|node| !self.fleet.is_spooled(**node));
        observers
            .all(|&observer| self.beliefs.thinks_well_of(observer, &nodes, self.log.full_mesh, f64::INFINITY))
    }

    /// Whether all running nodes except one have printed a line since this moment for which `wanted` holds.
    pub(crate) fn all_say_since(&self, since: f64, except: usize, wanted: impl Fn(&Line) -> bool) -> bool {
        let recent = self.log.entries.iter().rev().take_while(|entry| entry.at >= since);
        let said: BTreeSet<usize> = recent
            .filter_map(|entry| match &entry.what {
                What::Said { by, line, .. } if wanted(line) => Some(*by),
                _ => None,
            })
            .collect();
        self.fleet.in_state(State::Running).iter().all(|node| *node == except || said.contains(node))
    }

    /// Whether all other running nodes have reported since this moment that a node is dead.
    pub(crate) fn all_report_dead(&self, target: usize, since: f64) -> bool {
        self.all_say_since(since, target, |line| {
            matches!(line, Line::Verdict { target: t, verdict, .. } if *t == target && verdict == "dead")
        })
    }

    /// Whether all other running nodes have reported since this moment that they consider a node alive.
    pub(crate) fn all_report_alive(&self, target: usize, since: f64) -> bool {
        self.all_say_since(since, target, |line| {
            matches!(line, Line::Verdict { target: t, verdict, .. } if *t == target && verdict == "alive")
        })
    }

    /// Whether all other running nodes suspect a node. In a large cluster, those that do not observe it do not count.
    pub(crate) fn all_suspect(&self, target: usize) -> bool {
        use crate::adversity::observe::Held;
        let observers = self.fleet.in_state(State::Running);
        observers.iter().filter(|o| **o != target).all(|&o| match self.beliefs.now(o, target) {
            Held::Suspect => true,
            Held::Nothing | Held::Met => !self.log.full_mesh,
            _ => false,
        })
    }

    fn did(&mut self, action: Action) {
        let at = self.fleet.elapsed();
        self.contest.see(at, &action);
        self.log.push(at, What::Did(action));
    }

    fn note(&mut self, text: &str) {
        self.progress.set_message(text.to_owned());
        self.progress.tick();
    }

    /// Takes in all lines that arrive within this time.
    fn listen(&mut self, within: Duration) {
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
        if let Line::Members(members) = &line
            && self.listed.insert(by, members.clone()).as_ref() == Some(members)
        {
            return;
        }
        self.beliefs.hear(at, by, &line);
        match line {
            // This may be a later incarnation of the same process, which continues to ask for what the previous incarnation asked for.
            Line::Started { .. } => _ = self.speaking.insert(by),
            Line::Lease { token, state: LeaseState::Granted, .. } => {
                self.wanting.insert(by, Some(token));
                self.contest.granted(at, by);
            }
            // This ends the current hold. The release of an earlier hold may be decided long after it, and after the next
            // request.
            Line::Lease { token, .. } if self.wanting.get(&by) == Some(&Some(token)) => {
                self.wanting.remove(&by);
                self.contest.over(by);
            }
            _ => {}
        }
        self.log.push(at, What::Said { by, line, raw });
    }
}
