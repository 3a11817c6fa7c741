//! Whether a `PeerSet` is better than a fixed timeout on a server's log, and with which threshold.

use std::time::Duration;

use anyhow::ensure;
use phi_detector::Config;
use rayon::prelude::*;
use recordings::ClientLog;

use super::doubts::{self, OtherIntervals};
use super::replay::{End, Server};
use crate::accuracy::answer::Question;
use crate::accuracy::answer::budget::Budget;
use crate::accuracy::answer::choice::{Choice, Goal, Row, Waits};
use crate::accuracy::answer::measurement::steps;
use crate::accuracy::answer::settings::round_up;
use crate::accuracy::ours;
use crate::number::seconds;

const THRESHOLDS: [f64; 5] = [2.0, 3.0, 4.0, 5.0, 6.0];
const DEFAULT_BUDGET: Budget = Budget::PerHeartbeat(1e-4);
/// About how many intervals the fixed timeouts last.
const TIMEOUT_INTERVALS: [f64; 6] = [1.5, 2.5, 3.5, 5.0, 10.0, 20.0];
/// One part in so many of the heartbeats is the warm-up.
const WARM_UP_ONE_IN: usize = 5;
/// Without a present timeout, silences are replayed up to 50 intervals, but within this range.
const USUAL_LIMIT_MIN: Duration = Duration::from_secs(5);
const USUAL_LIMIT_MAX: Duration = Duration::from_mins(2);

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
    /// The heartbeat interval.
    pub interval: Duration,
    /// The shortest timeout, if the user has given one.
    pub timeout_min: Option<Duration>,
    /// The longest timeout of each set. A longer silence is an absence, and not a mistake.
    pub limit: Duration,
    /// All measured results, sorted by their mean timeouts, and whether the table shows each.
    pub rows: Vec<(Row, bool)>,
    /// The advice. All its rows are in the table.
    pub choice: Choice,
    /// The silences that count.
    pub waits: Waits,
    /// How many absences there are after the warm-up.
    pub absences: usize,
    /// How many silences were set aside, because most clients were silent together.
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
    /// The log is too short, or a given timeout is not above its interval.
    pub fn new(log: ClientLog, question: &Question, disconnects: bool) -> anyhow::Result<Self> {
        let ClientLog { name, how, arrivals, intervals_ns } = log;
        let found = nearest_round(intervals_ns[intervals_ns.len() / 2]);
        let interval = question.interval.unwrap_or(found).max(ours::INTERVAL_MIN);
        let (timeout_min, present) = (question.timeout_min, question.timeout_max);
        for (option, timeout) in [("--timeout-min", timeout_min), ("--timeout-max", present)] {
            ensure!(
                timeout.is_none_or(|timeout| timeout > interval),
                "{option} {:?}: the clients of {name} send only every {interval:?}; give a \
                 longer time",
                timeout.unwrap_or_default()
            );
        }
        let limit = limit(interval, question);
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
        server.set_reconnections_aside(limit);
        // If the server disconnects its suspects, even its own outage costs them their connections.
        if !disconnects {
            server.set_outages_aside(interval)?;
        }

        let config = Config::recommended(interval).timeout_max(limit);
        let config = timeout_min.map_or(config, |min| config.timeout_min(min));
        let replay = |threshold| server.score_set(config, threshold, disconnects);
        let sets = THRESHOLDS.into_par_iter().map(replay).collect::<anyhow::Result<Vec<Row>>>()?;

        let budget = question.budget.unwrap_or(DEFAULT_BUDGET);
        let allowed = budget.allowed_in(server.judged().len(), length - warm_up);
        let shortest = timeout_min.unwrap_or(interval);
        let goal = Goal { allowed, is_default: question.budget.is_none(), present, shortest };
        let waits = server.waits();
        // The margin stops short of the next lost heartbeat.
        let choice = Choice::new(goal, &sets, &waits, |needed| needed.max(interval) + interval / 2);
        let count = |end| server.judged().iter().filter(|beat| beat.end == end).count();
        let cut_off = |limit| doubts::cut_off(&server, interval, limit);
        Ok(Self {
            name,
            how,
            clients: server.clients(),
            heartbeats: server.beats().len(),
            length,
            warm_up,
            disconnects,
            interval,
            timeout_min,
            limit,
            rows: rows(&sets, &choice, &waits, interval, limit),
            choice,
            waits,
            absences: count(End::Reconnection),
            outages: count(End::Outage),
            cut_off: present.and_then(cut_off).or_else(|| cut_off(limit)),
            other_intervals: doubts::other_intervals(&intervals_ns, interval),
        })
    }

    /// The length of the judged time in seconds.
    pub fn judged_length(&self) -> f64 {
        (self.length - self.warm_up).as_secs_f64()
    }

    /// The mean time from a crash to the suspicion. A client crashes half an interval after its
    /// last heartbeat on average.
    pub fn detection(&self, row: &Row) -> f64 {
        row.timeout - self.interval.as_secs_f64() / 2.0
    }
}

/// The longest silence that is replayed. It lies well above the present timeout, which may be too
/// short.
fn limit(interval: Duration, question: &Question) -> Duration {
    let usual = (50 * interval).clamp(USUAL_LIMIT_MIN, USUAL_LIMIT_MAX);
    let limit = question.timeout_max.map_or(usual, |present| 2 * present);
    let least = (10 * interval).max(2 * question.timeout_min.unwrap_or_default());
    limit.max(least).min(ours::TIMEOUT_LIMIT)
}

/// The rows of the table, and the other steps of the chart.
fn rows(
    sets: &[Row],
    choice: &Choice,
    waits: &Waits,
    interval: Duration,
    limit: Duration,
) -> Vec<(Row, bool)> {
    let shortest = choice.goal.shortest;
    let usual = TIMEOUT_INTERVALS.map(|count| round_up(interval.mul_f64(count)));
    let usual = usual.into_iter().filter(|timeout| (shortest..=limit).contains(timeout));
    let mut listed = Vec::from_iter(usual.map(|timeout| waits.fixed(timeout)));
    listed.extend(sets.iter().chain([&choice.advised]).chain(&choice.other).chain(&choice.present));
    let steps = steps(shortest, limit, sets.iter().map(|row| row.timeout));
    let mut all = Vec::from_iter(steps.into_iter().map(|timeout| waits.fixed(timeout)));
    all.extend(&listed);
    all.sort_by(|a, b| {
        let threshold = |row: &Row| row.threshold.unwrap_or(0.0);
        a.timeout.total_cmp(&b.timeout).then(threshold(a).total_cmp(&threshold(b)))
    });
    all.dedup();
    all.into_iter().map(|row| (row, listed.contains(&row))).collect()
}

/// Rounds a time to two significant digits.
fn nearest_round(ns: u64) -> Duration {
    let unit = 10_u64.pow(ns.max(1).ilog10().saturating_sub(1));
    Duration::from_nanos((ns + unit / 2) / unit * unit)
}
