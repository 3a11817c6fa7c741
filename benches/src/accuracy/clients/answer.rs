//! Whether a `PeerSet` is better than a fixed timeout on a server's log, and with which threshold.

use std::time::Duration;

use anyhow::ensure;
use phi_detector::Config;
use rayon::prelude::*;
use recordings::ClientLog;

use super::doubts::{self, OtherIntervals};
use super::replay::{End, Score, Server};
use super::verdict::{Choice, Verdict};
use crate::accuracy::answer::budget::Budget;
use crate::accuracy::answer::measurement::steps;
use crate::accuracy::answer::settings::{Settings, round_up};
use crate::accuracy::answer::{Basis, Question};
use crate::accuracy::ours;
use crate::number::seconds;

const THRESHOLDS: [f64; 5] = [2.0, 3.0, 4.0, 5.0, 6.0];
/// The threshold of the guides, for a user who has given no budget.
const USUAL_THRESHOLD: f64 = 4.0;
/// About how many intervals the fixed timeouts last.
const TIMEOUT_INTERVALS: [f64; 6] = [1.5, 2.5, 3.5, 5.0, 10.0, 20.0];
/// One part in so many of the heartbeats is the warm-up.
const WARM_UP_ONE_IN: usize = 5;
/// The default longest timeout is no longer than this, unless that is less than five intervals.
const TIMEOUT_MAX_USUAL: Duration = Duration::from_mins(2);

/// What a detector did with one setting.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Row {
    /// The threshold of a `PeerSet`, or `None` for a fixed timeout.
    pub threshold: Option<f64>,
    /// Its results after the warm-up. The mistakes include the silences that outlast every timeout.
    pub score: Score,
    /// Whether the table shows it.
    pub in_table: bool,
}

/// Everything that the report says about a server's log.
#[derive(Debug, Clone)]
pub struct Answer {
    /// The name of the file.
    pub name: String,
    /// How the file was read.
    pub how: String,
    /// The number of clients.
    pub clients: usize,
    /// The number of heartbeats.
    pub heartbeats: usize,
    /// The time from the first heartbeat to the last.
    pub length: Duration,
    /// The start of that time, which is not judged.
    pub warm_up: Duration,
    /// Whether the server disconnects its suspects.
    pub disconnects: bool,
    /// The advised settings. All thresholds have their interval and their longest timeout.
    pub settings: Settings,
    /// Their shortest timeout, if the user has given one.
    pub timeout_min: Option<Duration>,
    /// Where their threshold comes from.
    pub basis: Basis,
    /// How many false suspicions the user's budget allows after the warm-up.
    pub allowed: Option<f64>,
    /// All measured results, sorted by their mean timeouts. The table, the chart, the readout and
    /// the advice select from them.
    pub rows: Vec<Row>,
    /// Whether the set or a fixed timeout is faster. Both have their rows.
    pub verdict: Verdict,
    /// How many silences after the warm-up are longer than every timeout.
    pub reconnections: usize,
    /// How many the user's budget allows, or else the usual threshold.
    pub reconnections_max: usize,
    /// If there are more, nothing is advised, and this is the longest timeout to try next.
    pub longer_limit: Option<Duration>,
    /// How many others were set aside, because most clients were silent together.
    pub outages: usize,
    /// The length at which the log seems to be cut off.
    pub cut_off: Option<Duration>,
    /// The clients that have another interval, if there are many.
    pub other_intervals: Option<OtherIntervals>,
}

impl Answer {
    /// Replays the log with each setting.
    ///
    /// # Errors
    ///
    /// The log is too short, or the longest timeout is not above its interval.
    pub fn new(log: ClientLog, question: &Question, disconnects: bool) -> anyhow::Result<Self> {
        let ClientLog { name, how, arrivals, intervals_ns } = log;
        let found = nearest_round(intervals_ns[intervals_ns.len() / 2]);
        let interval = question.interval.unwrap_or(found).max(ours::INTERVAL_MIN);
        let timeout_min = question.timeout_min;
        let mut settings = Settings::new(interval, USUAL_THRESHOLD);
        let usual_max = settings.timeout_max.min(TIMEOUT_MAX_USUAL.max(5 * interval));
        settings.timeout_max =
            question.timeout_max.unwrap_or(usual_max.max(2 * timeout_min.unwrap_or_default()));
        ensure!(
            timeout_min.is_none_or(|min| interval < min && min <= settings.timeout_max),
            "--timeout-min {:?}: give a time above the interval of {interval:?}, and up to --timeout-max",
            timeout_min.unwrap_or_default()
        );
        ensure!(
            settings.timeout_max > interval,
            "--timeout-max {:?}: the clients of {name} send only every {interval:?}; give a longer time",
            settings.timeout_max
        );
        let at = |place: usize| Duration::from_nanos(arrivals[place].at_ns);
        let (warm_up, length) = (at(arrivals.len() / WARM_UP_ONE_IN), at(arrivals.len() - 1));
        ensure!(
            length - warm_up >= 3 * interval,
            "{name}: the log covers only {}, with a heartbeat every {}; record for longer",
            seconds(length.as_secs_f64()),
            seconds(interval.as_secs_f64())
        );
        let mut server = Server::new(&arrivals, warm_up);
        drop(arrivals);
        server.set_reconnections_aside(settings.timeout_max);
        // If the server disconnects its suspects, even its own outage costs them their connections.
        if !disconnects {
            server.set_outages_aside(interval)?;
        }

        let judged = server.judged().len() as f64;
        let allowed = question.budget.map(|budget| match budget {
            Budget::PerHeartbeat(rate) => rate * judged,
            Budget::PerSecond(rate) => rate * (length - warm_up).as_secs_f64(),
        });
        let mut basis = Basis::Default;
        if let Some(allowed) = allowed {
            settings.threshold = Budget::PerHeartbeat(allowed / judged).threshold(interval);
            basis = Basis::Calculated;
        }
        let sets = replay_sets(&server, &settings, timeout_min, disconnects)?;
        let calculated = sets.partition_point(|(threshold, _)| *threshold < settings.threshold);
        let count = |end| server.judged().iter().filter(|beat| beat.end == end).count();
        let reconnections = count(End::Reconnection);
        let total = |score: &Score| score.mistakes + reconnections as u64;
        let keeps_budget = |(_, score): &&(f64, Score)| {
            allowed.is_none_or(|allowed| total(score) as f64 <= allowed.round())
        };
        let &(threshold, advised) =
            sets[calculated..].iter().find(keeps_budget).unwrap_or(&sets[calculated]);
        if threshold > settings.threshold {
            (settings.threshold, basis) = (threshold, Basis::Raised);
        }

        let shortest = timeout_min.unwrap_or(interval);
        let verdict = Verdict::new(&server, &sets, &settings, advised, shortest);
        let mut rows = fixed_rows(&server, &settings, &verdict, shortest, &sets);
        rows.extend(sets.iter().map(|&(it, score)| Row {
            threshold: Some(it),
            score,
            in_table: true,
        }));
        rows.iter_mut().for_each(|row| row.score.mistakes = total(&row.score));
        rows.sort_by(|a, b| a.score.timeout.total_cmp(&b.score.timeout));
        let budget = allowed.unwrap_or(judged * 10f64.powf(-USUAL_THRESHOLD)).round() as usize;
        Ok(Self {
            name,
            how,
            clients: server.clients(),
            heartbeats: server.beats().len(),
            length,
            warm_up,
            disconnects,
            settings,
            timeout_min,
            basis,
            allowed,
            rows,
            verdict,
            reconnections,
            reconnections_max: budget,
            longer_limit: longer_limit(&server, settings.timeout_max, budget),
            outages: count(End::Outage),
            cut_off: doubts::cut_off(&server, interval),
            other_intervals: doubts::other_intervals(&intervals_ns, interval),
        })
    }

    /// The advised row, if there is one.
    pub fn advised(&self) -> Option<&Row> {
        self.longer_limit.is_none().then(|| match self.verdict.choice {
            Choice::Fixed(timeout) => self.fixed(timeout),
            Choice::Set => self.set(self.settings.threshold),
        })
    }

    /// The row of a threshold of the settings or of the verdict.
    pub(crate) fn set(&self, threshold: f64) -> &Row {
        self.row(|row| row.threshold == Some(threshold))
    }

    /// The row of a fixed timeout of the verdict.
    pub(crate) fn fixed(&self, timeout: Duration) -> &Row {
        self.row(|row| row.threshold.is_none() && row.score.timeout == timeout.as_secs_f64())
    }

    fn row(&self, is_wanted: impl Fn(&Row) -> bool) -> &Row {
        &self.rows[self.rows.iter().position(is_wanted).unwrap_or_default()]
    }

    /// The length of the judged time in seconds.
    pub fn judged_length(&self) -> f64 {
        (self.length - self.warm_up).as_secs_f64()
    }

    /// The mean time from a crash to the suspicion. A client crashes half an interval after its
    /// last heartbeat on average.
    pub fn detection(&self, score: &Score) -> f64 {
        score.timeout - self.settings.interval.as_secs_f64() / 2.0
    }
}

/// The score of each usual threshold and of the one in `settings`, in rising order.
fn replay_sets(
    server: &Server,
    settings: &Settings,
    timeout_min: Option<Duration>,
    disconnects: bool,
) -> anyhow::Result<Vec<(f64, Score)>> {
    let config = Config::recommended(settings.interval).timeout_max(settings.timeout_max);
    let config = timeout_min.map_or(config, |min| config.timeout_min(min));
    let mut thresholds = [&THRESHOLDS[..], &[settings.threshold]].concat();
    thresholds.sort_by(f64::total_cmp);
    thresholds.dedup();
    let replay = |threshold| Ok((threshold, server.score_set(config, threshold, disconnects)?));
    thresholds.into_par_iter().map(replay).collect()
}

/// A limit that leaves room above all but the `allowed` number of the silences that outlast
/// `limit`. `None` if there are no more than that.
fn longer_limit(server: &Server, limit: Duration, allowed: usize) -> Option<Duration> {
    let longer = server.judged().iter().filter(|beat| beat.end == End::Reconnection);
    let mut silences_ns = Vec::from_iter(longer.map(|beat| beat.silence_ns));
    silences_ns.sort_unstable_by(|a, b| b.cmp(a));
    let needed = Duration::from_nanos(*silences_ns.get(allowed)?);
    Some(round_up(2 * needed).min(10 * limit))
}

fn fixed_rows(
    server: &Server,
    settings: &Settings,
    verdict: &Verdict,
    shortest: Duration,
    sets: &[(f64, Score)],
) -> Vec<Row> {
    let usual = TIMEOUT_INTERVALS.map(|count| round_up(settings.interval.mul_f64(count)));
    let mut listed = [&usual[..], &[verdict.fixed, settings.timeout_max]].concat();
    if let Choice::Fixed(advised) = verdict.choice {
        listed.push(advised);
    }
    let means = sets.iter().map(|(_, score)| score.timeout);
    let mut timeouts = [&listed[..], &steps(shortest, settings.timeout_max, means)].concat();
    timeouts.retain(|timeout| (shortest..=settings.timeout_max).contains(timeout));
    timeouts.sort();
    timeouts.dedup();
    let row =
        |it| Row { threshold: None, score: server.score_fixed(it), in_table: listed.contains(&it) };
    timeouts.into_iter().map(row).collect()
}

/// Rounds a time to two significant digits.
fn nearest_round(ns: u64) -> Duration {
    let unit = 10_u64.pow(ns.max(1).ilog10().saturating_sub(1));
    Duration::from_nanos((ns + unit / 2) / unit * unit)
}
