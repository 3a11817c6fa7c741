//! The stage of a scenario: everything that its script does goes through here and is recorded in
//! the log.

mod cluster;
mod faults;
mod leases;
mod measuring;
mod processes;
mod waiting;

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

use indicatif::ProgressBar;
use rand::rngs::SmallRng;
use rand::seq::IndexedRandom as _;

use super::contest::Contest;
use crate::adversity::fleet::{Fleet, State};
use crate::adversity::network::{Backend, Links};
use crate::adversity::observe::{Action, Beliefs, Log, What};

/// How long to wait for a competing node's turn to hold the lease.
const TURN_MAX_S: f64 = 20.0;

/// The settings of a run that do not depend on the scenario.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Setting {
    pub(crate) nodes: usize,
    /// Whether scenarios are shortened, for checks of every change.
    pub(crate) quick: bool,
    /// Whether the nodes of the cluster start and end one after the other.
    pub(crate) stagger: bool,
    /// Whether three nodes compete for the lease all the time.
    pub(crate) contested: bool,
    /// The time limit of the scenario.
    pub(crate) longest: Duration,
}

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
    /// Nodes that have asked for the lease or hold it, with their token if they have reported one.
    /// A node that asks twice is refused.
    wanting: BTreeMap<usize, Option<u64>>,
    contest: Contest,
    /// Nodes that have reported their start, and so can receive commands.
    speaking: BTreeSet<usize>,
    /// Nodes that have ended by themselves, as an evicted node may.
    ended: BTreeSet<usize>,
    /// After this moment every wait returns immediately, so that no loop runs longer.
    deadline: Instant,
}

impl Stage {
    pub(crate) fn new(
        setting: Setting,
        fleet: Fleet,
        rng: SmallRng,
        progress: ProgressBar,
    ) -> Self {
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
            deadline,
        }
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

    /// How long after a start the detectors have heard too little to be judged.
    pub(crate) fn young_s(&self) -> f64 {
        self.fleet.system().young_s()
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
}
