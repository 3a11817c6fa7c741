//! The settings to copy for a recording, and the list of results that has them among others. They take few
//! replays, so they are printed first.

use std::time::Duration;

use super::budget::Budget;
use super::cluster::ClusterAdvice;
use super::measurement::{self, Row};
use super::settings::{GOSSIP_INTERVALS, Settings, round_up};
use super::silences;
use super::trial::Replayed;
use crate::accuracy::bootstrap::Draws;
use crate::accuracy::replay::Replay;
use crate::accuracy::{ours, sweep};

/// The highest threshold that `gossip` accepts.
const THRESHOLD_MAX: f64 = 100.0;
/// The learnt limit is not fitted to the recording, so it is advised even if it is this much
/// slower.
const SLOWER_MAX: f64 = 1.1;
/// An advised fixed timeout is so many times the one that was enough in hindsight.
pub const FIXED_MARGIN: u32 = 3;
/// It is advised only if φ waits this much longer still.
const CLEARLY_SLOWER: f64 = 1.5;

/// What the user asks for.
#[derive(Debug, Clone, Copy, Default)]
pub struct Question {
    /// The accepted rate of false suspicions.
    pub budget: Option<Budget>,
    /// The shortest timeout, for the clients of a server.
    pub timeout_min: Option<Duration>,
    /// The longest timeout, which must be above the [interval](Self::interval_for). For a server or
    /// for requests, it is the present timeout.
    pub timeout_max: Option<Duration>,
    /// The intended heartbeat interval.
    pub interval: Option<Duration>,
}

impl Question {
    /// The interval to advise: the intended one, if that of the recording is close to it.
    pub fn interval_for(&self, replay: &Replay) -> Duration {
        let found = Duration::from_secs_f64(replay.interval());
        let intended = self.interval.filter(|given| is_close(*given, found));
        let nominal = replay.nominal_interval();
        // `gossip` needs whole milliseconds.
        let whole = Duration::from_millis((nominal.as_secs_f64() * 1e3).round() as u64);
        let rounded = if GOSSIP_INTERVALS.contains(&whole) { whole } else { nominal };
        intended.unwrap_or(rounded).max(ours::INTERVAL_MIN)
    }
}

/// Whether a sender that is set to the `given` interval can have produced the one that was `found`.
pub fn is_close(given: Duration, found: Duration) -> bool {
    given.abs_diff(found) <= found / 4
}

/// Where an advised threshold comes from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Basis {
    /// It is the default.
    Default,
    /// It is calculated from the user's budget.
    Calculated,
    /// It was raised until the recording kept the user's budget, so its results are optimistic.
    Raised,
}

/// The settings for the user's budget.
#[derive(Debug, Clone)]
pub struct Advice {
    /// The budget.
    pub budget: Budget,
    /// How many false suspicions it allows in the judged time.
    pub allowed: f64,
    /// The settings of φ, and what they did.
    pub advised: Replayed,
    /// The fixed timeout that is advised instead, if it is clearly better.
    pub fixed: Option<Duration>,
    /// Where their threshold comes from.
    pub basis: Basis,
    /// The longest timeout that the user has set, or that is fitted to the recording. The advised
    /// settings have it unless they learn their limit.
    pub timeout_max: Duration,
    /// How many judged silences outlast it.
    pub outages: u64,
    /// If they exceed the budget, slower settings that make fewer false suspicions.
    pub ways_out: Vec<Replayed>,
    /// The longest timeout that a user would have set without the recording.
    pub unfitted_max: Duration,
    /// All measured results, of which one is advised.
    pub rows: Vec<Row>,
    /// The shortest fixed timeout that makes no more false suspicions than the advised settings
    /// after the warm-up.
    pub best_fixed: Duration,
    /// The longest silence that such a timeout must outlast.
    pub silence: Duration,
    /// The same in the warm-up.
    pub early_silence: Duration,
    /// The settings for a cluster.
    pub cluster: ClusterAdvice,
}

impl Advice {
    /// Chooses settings, and replays them.
    pub fn new(replay: &Replay, question: &Question, draws: &Draws) -> Self {
        let budget = question.budget.unwrap_or(Budget::DEFAULT);
        let allowed = budget.allowed(replay, replay.gaps());
        let interval = question.interval_for(replay);
        let mut settings = Settings::new(interval, budget.threshold(interval));
        settings.timeout_max =
            question.timeout_max.unwrap_or(settings.timeout_max).min(ours::TIMEOUT_LIMIT);
        let unfitted_max = settings.timeout_max;
        if question.timeout_max.is_none() {
            settings = settings.fitted_to(replay.longest_silence());
        }

        let waits = silences::waits(replay, replay.gaps());
        let outages = waits.fixed(settings.timeout_max).mistakes;
        let mut advised = Replayed::new(settings, replay, draws);
        let mut ways_out = ways_out(&advised, outages, allowed.round() as u64, replay, draws);
        let mut basis = if question.budget.is_some() { Basis::Calculated } else { Basis::Default };
        // Whether an outage counts as a failure is for the user to decide, so only the threshold is
        // ever raised for a budget.
        if let [raised] = ways_out[..]
            && basis == Basis::Calculated
            && raised.settings.timeout_max == settings.timeout_max
        {
            (advised, basis) = (raised, Basis::Raised);
            ways_out.clear();
        }
        let learning = Settings { timeout_max: Settings::LEARNT, ..advised.settings };
        let learning = Replayed::new(learning, replay, draws);
        if question.timeout_max.is_none()
            && learning.trial.mistakes <= advised.trial.mistakes
            && learning.trial.timeout <= SLOWER_MAX * advised.trial.timeout
        {
            advised = learning;
            ways_out.retain(|way| way.trial.mistakes < advised.trial.mistakes);
        }
        let silence = waits.needed(advised.trial.mistakes);
        let early_mistakes = measurement::early_mistakes_of(&advised.settings, replay);
        let early_silence = silences::waits(replay, 0..replay.first_gap).needed(early_mistakes);
        // Only φ can aim at a rate that is too low for the recording to show.
        let is_confirmable = question.budget.is_none() || allowed >= 1.0;
        let fixed = better_fixed(&advised, silence.max(early_silence)).filter(|_| is_confirmable);
        let best_fixed = round_up(silence);
        let rows = measurement::rows(replay, [&advised, &learning], fixed, best_fixed, draws);
        let cluster = ClusterAdvice::new(replay, question.budget, question.timeout_max);
        Self {
            budget,
            allowed,
            advised,
            fixed,
            basis,
            timeout_max: settings.timeout_max,
            outages,
            ways_out,
            unfitted_max,
            rows,
            best_fixed,
            silence,
            early_silence,
            cluster,
        }
    }

    /// The advised row, whichever detector it has.
    pub fn row(&self) -> &Row {
        &self.rows[self.rows.iter().position(|row| row.is_advised).unwrap_or_default()]
    }

    /// Whether so many false suspicions keep the budget, to the nearest whole one.
    pub fn allows(&self, mistakes: u64) -> bool {
        mistakes as f64 <= self.allowed.round()
    }
}

/// A fixed timeout with a margin over the `silence`, if it is much faster than `phi` all the same.
fn better_fixed(phi: &Replayed, silence: Duration) -> Option<Duration> {
    let timeout = round_up((FIXED_MARGIN * silence).max(phi.settings.timeout_min()));
    (phi.trial.timeout >= CLEARLY_SLOWER * timeout.as_secs_f64()).then_some(timeout)
}

/// Lengthens the longest timeout if that is needed, and then raises the threshold if that is.
fn ways_out(
    from: &Replayed,
    outages: u64,
    allowed: u64,
    replay: &Replay,
    draws: &Draws,
) -> Vec<Replayed> {
    let mut ways = Vec::new();
    let mut last = *from;
    if outages > allowed {
        // Twice what was needed, because the next outage may be longer.
        let timeout_max = round_up(2 * silences::waits(replay, replay.gaps()).needed(allowed));
        last = Replayed::new(Settings { timeout_max, ..last.settings }, replay, draws);
        if last.trial.mistakes < from.trial.mistakes {
            ways.push(last);
        }
    }
    if last.trial.mistakes > allowed {
        let threshold = threshold_for(&last.settings, allowed as usize, replay);
        ways.push(Replayed::new(Settings { threshold, ..last.settings }, replay, draws));
    }
    ways
}

/// The lowest tenth that at most `allowed` heartbeats reach. There must be more gaps than that.
fn threshold_for(settings: &Settings, allowed: usize, replay: &Replay) -> f64 {
    // A heartbeat that arrives exactly at the longest timeout is in time.
    let timeout_max = settings.timeout_max + Duration::from_nanos(1);
    let mut levels =
        sweep::scores_of(&mut *Settings { timeout_max, ..*settings }.detector(), replay);
    let level = *levels.select_nth_unstable_by(allowed, |a, b| b.total_cmp(a)).1;
    (((10.0 * level).floor() + 1.0) / 10.0).clamp(settings.threshold, THRESHOLD_MAX)
}
