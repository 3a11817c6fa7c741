//! What has happened lately in a run, and the report of a failure.

use std::collections::VecDeque;
use std::fmt;
use std::time::Duration;

/// About a screenful.
const LINES_MAX: usize = 30;

/// The environment variable that makes [`check_seeds`](super::check_seeds) run one seed.
pub(super) const SEED_VARIABLE: &str = "GOSSIP_SEED";

#[derive(Default)]
pub(super) struct Timeline(VecDeque<String>);

impl Timeline {
    pub(super) fn push(&mut self, at: Duration, what: &str) {
        if self.0.len() == LINES_MAX {
            self.0.pop_front();
        }
        self.0.push_back(format!("{:>8.3} s  {what}", at.as_secs_f64()));
    }

    pub(super) fn failure(&self, seed: u64, reason: String) -> Failure {
        Failure { seed, reason, timeline: self.0.iter().cloned().collect() }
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
    /// The last thirty faults, starts, changes of leases, unreachable members and [notes](super::Host::note).
    pub timeline: Vec<String>,
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { seed, reason, timeline } = self;
        writeln!(f, "seed {seed} failed: {reason}")?;
        for line in timeline {
            writeln!(f, "{line}")?;
        }
        write!(
            f,
            "to repeat it, set {SEED_VARIABLE}={seed} for `check_seeds`, or use `Network::new({seed})`"
        )
    }
}

impl std::error::Error for Failure {}

crate::input_error::shown_as_messages!(Failure);
