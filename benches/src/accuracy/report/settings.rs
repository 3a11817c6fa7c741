//! The settings to copy for a recording, and what they did on it.

use std::ops::RangeInclusive;
use std::time::Duration;

use super::phrases::{MISTAKES_ENOUGH, as_few, doubts, suspicions};
use super::text::{item, paragraph};
use crate::accuracy::answer::{Advice, Basis, Winner, default_timeout_max, round_up};
use crate::accuracy::replay::{Replay, WARM_UP};
use crate::number::{grouped, seconds, short};

/// The intervals that `gossip` accepts.
pub const GOSSIP_INTERVALS: RangeInclusive<Duration> =
    Duration::from_millis(10)..=Duration::from_secs(60);

/// The section of the summary.
pub(super) fn section(replay: &Replay, advice: &Advice, budget: f64) -> String {
    let mut text = String::from("\n### Settings to copy\n");
    text += &paragraph(&purpose(replay, budget));
    text += &format!("\n```rust\n{}```\n\n", code(replay, advice));
    for note in notes(replay, advice, budget) {
        text += &item(&note);
    }
    text
}

/// What the settings are for.
pub(super) fn purpose(replay: &Replay, budget: f64) -> String {
    let between = replay.judged_length() / (budget * replay.gaps().len() as f64);
    format!(
        "These are for one false suspicion in {} heartbeats that arrive, which here is one in {}. \
         `--budget` sets another rate; the default threshold corresponds to `1e-5`.",
        grouped((1.0 / budget).round() as usize),
        seconds(between)
    )
}

/// The settings of `phi-detector`, as Rust.
pub(super) fn code(replay: &Replay, advice: &Advice) -> String {
    format!(
        "let config = phi_detector::Config::new({})\n    .timeout_max({});\nlet threshold = {:.1};\n",
        duration(replay.nominal_interval().as_secs_f64()),
        duration(advice.timeout_max),
        advice.comparison.phi.setting
    )
}

/// What the settings did, how far that can be trusted, and their form for `gossip`.
pub(super) fn notes(replay: &Replay, advice: &Advice, budget: f64) -> Vec<String> {
    let (phi, fixed) = (&advice.comparison.phi, &advice.comparison.fixed);
    let mut notes = vec![format!(
        "On this recording they wait {} on average, and make {} ({} an hour).",
        seconds(phi.timeout),
        suspicions(phi.mistakes),
        short(replay.per_hour(phi.mistakes))
    )];
    let timeout = seconds(round_up(fixed.timeout));
    let as_few = as_few(phi.mistakes);
    notes.push(match advice.comparison.winner().0 {
        Winner::Phi => format!("A fixed timeout that {as_few} is longer: {timeout}."),
        Winner::Fixed if !advice.comparison.is_skewed_by_warm_up() => format!(
            "A fixed timeout of {timeout} {as_few}, so it is the better choice as long as the link \
             stays as recorded."
        ),
        _ => format!("A fixed timeout of {timeout} {as_few}."),
    });
    notes.extend(doubts(&advice.comparison));
    if let Some(needed) = advice.timeout_max_needed {
        notes.push(format!(
            "With this longest timeout, no threshold keeps the rate. That needs `--timeout-max` of \
             at least {}.",
            seconds(needed)
        ));
    }
    match advice.basis {
        _ if advice.timeout_max_needed.is_some() => {}
        Basis::Measured => {}
        Basis::Cautious => notes.push(
            "The threshold is calculated from the rate. A lower one was enough here, but the link \
             may become less regular."
                .into(),
        ),
        Basis::TooShort => notes.push(
            "The threshold is calculated from the rate, because the recording is too short to \
             measure it."
                .into(),
        ),
    }
    if budget * (replay.gaps().len() as f64) < MISTAKES_ENOUGH as f64 {
        let heartbeats = MISTAKES_ENOUGH as f64 / budget + WARM_UP as f64;
        notes.push(format!(
            "To see {MISTAKES_ENOUGH} false suspicions at this rate, record for at least {}.",
            seconds(heartbeats * replay.interval())
        ));
    }
    let timeout_min = 2.5 * replay.nominal_interval().as_secs_f64();
    if timeout_min <= advice.timeout_max {
        notes.push(format!(
            "So that a single lost heartbeat never raises a suspicion, add `.timeout_min({})`.",
            duration(timeout_min)
        ));
    }
    notes.push(for_gossip(replay, advice));
    notes
}

fn for_gossip(replay: &Replay, advice: &Advice) -> String {
    let interval =
        Duration::from_millis((replay.nominal_interval().as_secs_f64() * 1e3).round() as u64);
    if !GOSSIP_INTERVALS.contains(&interval) {
        let (least, most) = GOSSIP_INTERVALS.into_inner();
        return format!(
            "`gossip` needs an interval of {least:?} to {most:?}: record again for it."
        );
    }
    let mut text = format!(
        "For `gossipd run`: `--interval {}ms --threshold {}`. Add 2 to the threshold where \
         processes often stall.",
        interval.as_millis(),
        advice.comparison.phi.setting
    );
    if advice.timeout_max != default_timeout_max(replay) {
        text += " In `gossip`, the longest timeout is the setting `silence_max`.";
    }
    text
}

/// A time in seconds as a `Duration` in Rust, in the largest unit that makes it a whole number.
fn duration(time: f64) -> String {
    match (time * 1e6).round() as u64 {
        micros if micros % 1_000_000 == 0 => format!("Duration::from_secs({})", micros / 1_000_000),
        micros if micros % 1_000 == 0 => format!("Duration::from_millis({})", micros / 1_000),
        micros => format!("Duration::from_micros({micros})"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::accuracy::answer::tests::{answer, replay_losing};
    use crate::accuracy::answer::{Answer, Question};
    use crate::accuracy::bootstrap::Draws;

    #[test]
    fn the_code_has_the_interval_the_bound_and_the_threshold() {
        let replay = replay_losing(300, |_| false);
        let advice = answer(&replay, 1e-4).advice;
        let wanted = "let config = phi_detector::Config::new(Duration::from_millis(100))\n    \
                      .timeout_max(Duration::from_secs(5));\nlet threshold = 4.0;\n";
        assert_eq!(code(&replay, &advice), wanted);
        let notes = notes(&replay, &advice, 1e-4).join("\n");
        assert!(
            notes.contains("too short") && notes.contains("record for at least 2.83 h"),
            "{notes}"
        );
        assert_eq!(duration(0.0167), "Duration::from_micros(16700)");
    }

    #[test]
    fn a_longest_timeout_that_breaks_the_budget_is_named() {
        let replay = replay_losing(5_000, |seq| seq % 100 < 3);
        let question = Question { budget: 1e-3, timeout_max: Some(Duration::from_millis(200)) };
        let advice = Answer::new(&replay, &question, &Draws::new(1)).advice;
        let notes = notes(&replay, &advice, 1e-3).join("\n");
        assert!(
            notes.contains("no threshold keeps the rate") && !notes.contains("timeout_min"),
            "{notes}"
        );
    }
}
