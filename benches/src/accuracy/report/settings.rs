//! The advice as settings of `gossip`: what to set for each link, and whether the recording is long
//! enough to support that.

use std::fmt::Write as _;
use std::time::Duration;

use super::advice::tuned;
use crate::accuracy::replay::{Replay, WARM_UP};
use crate::accuracy::study::{Outcome, Study};
use crate::number::{grouped, rate, seconds};

/// The number of mistakes at the target rate from which a measured threshold is statistically
/// meaningful.
const MISTAKES_ENOUGH: f64 = 10.0;

/// The intervals that `gossip` accepts.
const GOSSIP_INTERVALS: std::ops::RangeInclusive<Duration> =
    Duration::from_millis(10)..=Duration::from_secs(60);

/// Writes the section of the summary.
pub(super) fn section(study: &Study, text: &mut String) {
    let budget = study.effort.budget;
    let _ = writeln!(
        text,
        "\n## Settings for `gossip`\n\n| link | set | recorded | needed for {} |\n| --- | --- | \
         --- | --- |",
        rate(budget)
    );
    let ours = study.outcomes.iter().find(|outcome| outcome.spec.name == "ours");
    for (trace, replay) in study.replays.iter().enumerate() {
        let (set, needed) = (settings(ours, trace, replay, budget), needed(replay, budget));
        let recorded = length(replay, replay.arrivals.len());
        let _ = writeln!(text, "| {} | {set} | {recorded} | {needed} |", replay.name);
    }
    text.push_str(
        "\nThese are options of `gossipd run`; in Rust, `.configure(|c| c.interval(…).threshold(…))`. \
         The default threshold is 5. Add 2 to the advice where processes often stall. You may round \
         the interval, but record again for a much shorter or longer one. φ is the same for the \
         detector alone: `deadline(threshold)`.\n",
    );
}

/// The interval of the link, and the threshold measured on the recording. If the recording is too
/// short, or more regular than the link is likely to stay, this is the nominal threshold for the
/// target rate instead.
fn settings(ours: Option<&Outcome>, trace: usize, replay: &Replay, budget: f64) -> String {
    let recorded = ours.filter(|_| replay.gaps().len() as f64 * budget >= 1.0);
    let promised = -budget.log10();
    let measured = recorded.and_then(|ours| tuned(ours, trace, budget)).map(|point| point.knob);
    let measured = measured.filter(|threshold| *threshold > promised - 0.05);
    let threshold = (measured.unwrap_or(promised).max(1.0) * 10.0).round() / 10.0;
    let interval = Duration::from_millis((replay.link.interval_ns / 1e6).round() as u64);
    let origin = match (recorded, measured) {
        (_, Some(_)) => "",
        (Some(_), None) => ", calculated from the rate, as the link may become less regular",
        (None, None) => ", calculated from the rate and not measured",
    };
    if GOSSIP_INTERVALS.contains(&interval) {
        format!("`--interval {}ms --threshold {threshold}`{origin}", interval.as_millis())
    } else {
        format!("`threshold` {threshold}{origin}; `gossip` does not allow this interval")
    }
}

fn needed(replay: &Replay, budget: f64) -> String {
    let heartbeats = |mistakes: f64| WARM_UP + (mistakes / budget).ceil() as usize;
    format!(
        "at least {}; better {}",
        length(replay, heartbeats(1.0)),
        length(replay, heartbeats(MISTAKES_ENOUGH))
    )
}

/// A number of heartbeats, and how long they take on this link.
fn length(replay: &Replay, heartbeats: usize) -> String {
    format!(
        "{} ({})",
        grouped(heartbeats),
        seconds(heartbeats as f64 * replay.link.interval_ns / 1e9)
    )
}
