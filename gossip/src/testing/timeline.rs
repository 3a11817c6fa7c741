//! What has happened lately in a run, and the report of a failure.

use std::collections::VecDeque;
use std::fmt;
use std::time::Duration;

use super::fault::Fault;

/// Of the lines that are no faults, about a screenful is kept.
const NOTES_MAX: usize = 30;
/// The faults of more than a simulated day.
const FAULTS_MAX: usize = 100_000;

/// The environment variable that makes [`check_seeds`](super::check_seeds) run one seed.
pub(super) const SEED_VARIABLE: &str = "GOSSIP_SEED";

/// Lines, each with its number.
#[derive(Default)]
pub(super) struct Timeline {
    faults: VecDeque<(u64, String)>,
    notes: VecDeque<(u64, String)>,
    count: u64,
}

impl Timeline {
    pub(super) fn push(&mut self, at: Duration, what: &str, is_fault: bool) {
        let (lines, max) = match is_fault {
            true => (&mut self.faults, FAULTS_MAX),
            false => (&mut self.notes, NOTES_MAX),
        };
        if lines.len() == max {
            lines.pop_front();
        }
        self.count += 1;
        lines.push_back((self.count, format!("{:>8.3} s  {what}", at.as_secs_f64())));
    }

    pub(super) fn failure(&self, seed: u64, reason: String) -> Failure {
        let mut lines: Vec<_> = self.faults.iter().chain(&self.notes).cloned().collect();
        lines.sort_unstable();
        let timeline = lines.into_iter().map(|(_, line)| line).collect();
        Failure { seed, reason, timeline, faults: Vec::new(), replay: None, is_of_search: false }
    }
}

/// A run that has failed. It prints as a report, also with `{:?}`, so a test can return it.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Failure {
    /// The seed that repeats the run.
    pub seed: u64,
    /// The error, or the message of the panic.
    pub reason: String,
    /// All faults, and the last thirty starts, changes of leases, unreachable members and
    /// [notes](super::Host::note).
    pub timeline: Vec<String>,
    /// The fewest faults with which a [`search`](super::search()) has seen the test fail.
    pub faults: Vec<Fault>,
    /// The calls that play them, as Rust code. `None` unless a search has chosen faults.
    pub replay: Option<String>,
    /// A search has its own order of tasks, which `Network::new` does not repeat.
    pub(super) is_of_search: bool,
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { seed, reason, timeline, replay, .. } = self;
        writeln!(f, "seed {seed} failed: {reason}")?;
        for line in timeline {
            writeln!(f, "{line}")?;
        }
        match replay {
            Some(code) => write!(
                f,
                "to repeat it, use `search([{seed}], …)`, and in the place of `explore`:\n{}",
                code.trim_end()
            ),
            None if self.is_of_search => write!(f, "to repeat it, use `search([{seed}], …)`"),
            None => write!(
                f,
                "to repeat it, set {SEED_VARIABLE}={seed} for `check_seeds`, or use \
                 `Network::new({seed})`"
            ),
        }
    }
}

impl std::error::Error for Failure {}

crate::input_error::shown_as_messages!(Failure);
