//! Compares fixed timeouts with `RequestTimeout` on one log of requests.

use std::ops::RangeInclusive;
use std::time::Duration;

use anyhow::ensure;
use phi_detector::RequestTimeout;
use recordings::Request;

use super::Replay;
use crate::accuracy::answer::Question;
use crate::accuracy::answer::budget::Budget;
use crate::accuracy::answer::choice::{Choice, Goal, Row, Waits};
use crate::number::grouped;

/// Each fixed timeout cancels so many of 1,000 requests.
const PER_MILLE: [u64; 5] = [100, 50, 10, 1, 0];
const THRESHOLDS: [f64; 4] = [2.0, 2.5, 3.0, 4.0];
const DEFAULT_BUDGET: Budget = Budget::PerHeartbeat(1e-2);

/// Everything that the report says about a log of requests.
#[derive(Debug)]
pub(crate) struct Answer {
    /// The fixed timeouts in rising order, and then the thresholds.
    pub(crate) rows: Vec<Row>,
    pub(crate) choice: Choice,
    /// The response times after the warm-up.
    pub(crate) waits: Waits,
    /// How many requests the warm-up has.
    pub(crate) warm_up: usize,
    /// The range of each `RequestTimeout`.
    pub(crate) range: RangeInclusive<Duration>,
    /// The requests that a timeout may have ended when the log was recorded, if they alone exceed
    /// the budget. They have failed, have no response, or took as long as the present timeout.
    pub(crate) cut_off: Option<usize>,
}

impl Answer {
    /// The `failed` requests are not among the `requests`.
    pub(crate) fn new(
        requests: Vec<Request>,
        failed: usize,
        question: &Question,
    ) -> anyhow::Result<Self> {
        let present = question.timeout_max;
        let all = requests.len() + failed;
        let ended = failed + timed_out(&requests, present);
        let replay = Replay::concurrent(requests);
        let (waits, warm_up) = (Waits::new(replay.judged_ns()), replay.warm_up());
        ensure!(
            waits.count() > 0,
            "no request after the first {}, which are the warm-up, has a response; leave out the end \
             of the log with --to",
            grouped(warm_up)
        );
        // The manual advises the present timeout as the end of the range.
        let (shortest, longest) = replay.range().into_inner();
        let longest = longest.min(present.unwrap_or(longest));
        ensure!(shortest <= longest, "--timeout-max {longest:?}: give at least {shortest:?}");
        let range = shortest..=longest;

        let mut ours = Vec::new();
        for threshold in THRESHOLDS {
            let score = replay.score(RequestTimeout::new(range.clone(), threshold)?);
            let mistakes = (score.cancelled * waits.count() as f64).round() as u64;
            ours.push(Row { threshold: Some(threshold), timeout: score.mean, mistakes });
        }
        let budget = question.budget.unwrap_or(DEFAULT_BUDGET);
        let allowed = budget.allowed_in(waits.count(), replay.judged_length());
        let goal = Goal { allowed, is_default: question.budget.is_none(), present, shortest };
        let choice = Choice::new(goal, &ours, &waits, |needed| needed + needed / 10);

        let cancelling = |share| goal.fixed_for(waits.count() as u64 * share / 1_000, &waits);
        let mut rows = Vec::from(PER_MILLE.map(cancelling));
        rows.extend(choice.present);
        rows.extend(Some(choice.advised).filter(|row| row.threshold.is_none()));
        rows.sort_by(|a, b| a.timeout.total_cmp(&b.timeout));
        rows.dedup();
        rows.extend(ours);
        let is_cut_off = ended as f64 / all as f64 > allowed / waits.count() as f64;
        Ok(Self { rows, choice, waits, warm_up, range, cut_off: is_cut_off.then_some(ended) })
    }
}

/// How many requests have no response, or took as long as the present timeout, to within 1 %. The
/// latter count only if no response took longer.
fn timed_out(requests: &[Request], present: Option<Duration>) -> usize {
    let responses = || requests.iter().filter_map(|it| it.response_ns.map(Duration::from_nanos));
    let cap = present.filter(|&it| responses().all(|response| response <= it + it / 100));
    let in_time = |response: &Duration| cap.is_none_or(|cap| *response < cap - cap / 100);
    requests.len() - responses().filter(in_time).count()
}
