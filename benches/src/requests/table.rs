//! Compares fixed timeouts with `RequestTimeout` on one log of requests.

use std::time::Duration;

use anyhow::ensure;
use phi_detector::RequestTimeout;
use recordings::Request;

use super::{Fixed, Replay};
use crate::number::{grouped, seconds, short};

/// Each fixed timeout is long enough for so many of 1,000 responses.
const PER_MILLE: [usize; 5] = [900, 950, 990, 999, 1_000];
const THRESHOLDS: [f64; 2] = [2.0, 3.0];

/// The mean timeout and the share of cancelled requests for each method, with a note below.
pub(crate) fn table(requests: Vec<Request>) -> anyhow::Result<String> {
    let replay = Replay::concurrent(requests);
    let (judged_ns, range) = (replay.judged_ns(), replay.range());
    let warm_up = grouped(replay.warm_up());
    ensure!(
        !judged_ns.is_empty(),
        "only the first {warm_up} requests, which are the warm-up, have responses; leave out the \
         end of the log with --to"
    );
    let mut fixed = Vec::from(PER_MILLE.map(|share| {
        let response_ns = judged_ns[(judged_ns.len() * share).div_ceil(1_000) - 1];
        rounded_up(response_ns).clamp(*range.start(), *range.end())
    }));
    fixed.dedup();
    let mut rows = Vec::new();
    for timeout in fixed {
        rows.push(("fixed".to_owned(), replay.score(Fixed(timeout))));
    }
    for threshold in THRESHOLDS {
        let score = replay.score(RequestTimeout::new(range.clone(), threshold)?);
        rows.push((format!("RequestTimeout, threshold {threshold}"), score));
    }

    let line = |name: &str, mean: &str, cancelled: &str| format!("{name:30}{mean:15}{cancelled}\n");
    let mut text = format!("\n{}", line("timeout", "mean timeout", "requests cancelled"));
    for (name, score) in rows {
        text +=
            &line(&name, &seconds(score.mean), &format!("{} %", short(100.0 * score.cancelled)));
    }
    let note = format!(
        "The first {warm_up} requests, a fifth of the log, are a warm-up that is not counted. The \
         shares are of the {} later requests that got a response, and the fixed timeouts are \
         chosen from those responses. RequestTimeout stays between {} and {}. It starts at the \
         longest timeout, and returns to it while requests get no response. So a short log or an outage \
         raises its mean.",
        grouped(judged_ns.len()),
        seconds(range.start().as_secs_f64()),
        seconds(range.end().as_secs_f64()),
    );
    Ok(format!("{text}\n{}\n", textwrap::fill(&note, 100)))
}

/// Rounds up to two significant digits.
fn rounded_up(ns: u64) -> Duration {
    let step_ns = 10_u64.pow(ns.max(10).ilog10() - 1);
    Duration::from_nanos(ns.next_multiple_of(step_ns))
}
