//! The answer for a recording in words: which did better, the figures behind that, and the longest
//! silences.

use std::time::Duration;

use super::phrases::{MISTAKES_ENOUGH, as_few, decided_by_one_silence, doubts, suspicions};
use super::settings;
use super::text::{escaped, item, listed, paragraph, table};
use crate::accuracy::answer::silences::{Needed, Place, Silence};
use crate::accuracy::answer::{Answer, Comparison, Winner, round_up};
use crate::accuracy::ours::THRESHOLD;
use crate::accuracy::replay::Replay;
use crate::number::{grouped, seconds, short};

/// Why the default threshold waits long on a [short](is_short) recording.
const SHORT: &str = "The default threshold aims at one false suspicion in 100,000 heartbeats. With \
                     fewer to learn from, it has to guess how long such rare silences are.";

/// The words of the report.
pub(super) const TERMS: &str = "A peer is suspected when the suspicion level φ reaches a threshold, \
                                or when a fixed timeout ends. The suspicion is false if another \
                                heartbeat arrives.";

fn is_short(replay: &Replay) -> bool {
    (replay.gaps().len() as f64) < 10f64.powf(THRESHOLD)
}

/// A table with a row for each recording.
pub(super) fn overview(answers: &[(&Replay, &Answer)]) -> String {
    let row = |(replay, answer): &(&Replay, &Answer)| {
        let cost = |of: &Comparison| format!("{} ({})", seconds(of.phi.timeout), of.phi.mistakes);
        [
            escaped(&replay.name),
            seconds(replay.length()),
            cost(&answer.default),
            cost(&answer.default_bounded),
            needed(&answer.default.fixed),
            shorter(&answer.default),
        ]
    };
    let rows: Vec<_> = answers.iter().map(row).collect();
    let names = ["recording", "length", "φ", "φ, bounded", "fixed timeout", "shorter"];
    let mut text = format!("\n## The default threshold, φ {THRESHOLD}, on each recording\n");
    text += &table(names, &rows);
    text += &paragraph(
        "The times are mean timeouts, with the number of false suspicions in brackets. *Bounded* \
         is with a longest timeout. The fixed timeout is the shortest that makes no more false \
         suspicions than φ. It is chosen for each recording in hindsight, and † marks one that a \
         single silence decides.",
    );
    if answers.iter().any(|(replay, _)| is_short(replay)) {
        text += &paragraph(SHORT);
    }
    text
}

/// The whole section on one recording.
pub(super) fn section(replay: &Replay, answer: &Answer, budget: f64) -> String {
    let mut text = format!("\n## {}\n", escaped(&replay.name));
    text += &paragraph(&format!("**{}** {}", headline(answer), qualifications(answer)));
    text += &paragraph(&format!("{TERMS} {}", outline(replay)));
    if let Some(how) = &replay.read_as {
        text += &paragraph(&format!("The file was read as a {}.", escaped(&how.replace('`', "'"))));
    }
    text += &default_threshold(replay, answer);
    text += &thresholds(replay, answer);
    text += &silences(replay, &answer.silences);
    text += &settings::section(replay, &answer.advice, budget);
    text
}

/// Which did better at the default threshold.
pub(super) fn headline(answer: &Answer) -> String {
    let Comparison { phi, fixed, .. } = &answer.default;
    let verdict = match answer.default.winner() {
        (Winner::Phi, _) => "φ did better than a fixed timeout",
        (Winner::Fixed, _) => "a fixed timeout did better than φ",
        (Winner::Neither, _) => "φ and a fixed timeout did equally well",
    };
    format!(
        "At the default threshold of {THRESHOLD}, {verdict}: φ waited {} on average and made {}, \
         and a fixed timeout of {} {}.",
        seconds(phi.timeout),
        suspicions(phi.mistakes),
        seconds(round_up(fixed.timeout)),
        as_few(phi.mistakes),
    )
}

/// How far the headline holds, and which did better at the other thresholds of the table.
pub(super) fn qualifications(answer: &Answer) -> String {
    let outcomes = [
        (Winner::Phi, "φ did better"),
        (Winner::Fixed, "a fixed timeout did better"),
        (Winner::Neither, "there was a tie"),
    ];
    let mut parts = Vec::new();
    for (winner, words) in outcomes {
        let won = answer.table.iter().filter(|row| row.winner().0 == winner);
        let thresholds = won.map(|row| row.phi.setting).filter(|threshold| *threshold != THRESHOLD);
        let thresholds: Vec<String> = thresholds.map(|threshold| threshold.to_string()).collect();
        if !thresholds.is_empty() {
            parts.push(format!("{words} at {}", listed(&thresholds)));
        }
    }
    let doubts: String = doubts(&answer.default).map(|doubt| doubt + " ").collect();
    format!(
        "{doubts}Of the other thresholds, {}. The fixed timeout is chosen in hindsight, and φ knows only the past.",
        parts.join("; ")
    )
}

/// What was recorded, and how much of it was judged.
pub(super) fn outline(replay: &Replay) -> String {
    let text = format!(
        "The recording has {} heartbeats in {}, one every {}, of which {} were lost. The detectors \
         learn from the first {} arrivals, and are judged on the following {}.",
        grouped(replay.rows),
        seconds(replay.length()),
        seconds(replay.interval()),
        grouped(replay.lost),
        grouped(replay.first_gap + 1),
        seconds(replay.judged_length()),
    );
    if is_short(replay) { format!("{text} {SHORT}") } else { text }
}

fn default_threshold(replay: &Replay, answer: &Answer) -> String {
    let row = |timeout_max: String, Comparison { phi, .. }: &Comparison| {
        [
            timeout_max,
            seconds(phi.timeout),
            format!("{} / {}", seconds(phi.detection), seconds(phi.detection_p99)),
            per_hour(replay, phi.mistakes),
        ]
    };
    let rows = [
        row("none".into(), &answer.default),
        row(seconds(answer.timeout_max), &answer.default_bounded),
    ];
    let names = [
        "longest timeout",
        "mean timeout",
        "detection time, mean / p99",
        "false suspicions per hour (count)",
    ];
    let mut text = format!("\n### What the default threshold costs\n{}", table(names, &rows));
    text += &paragraph(
        "The timeout runs from the last heartbeat, and the detection time from a crash at a random \
         moment; p99 is its 99th percentile. In an outage, the peer may be suspected \
         already, so that a crash is detected at once.",
    );
    text
}

fn thresholds(replay: &Replay, answer: &Answer) -> String {
    let row = |row: &Comparison| {
        [
            seconds(row.phi.timeout),
            row.phi.setting.to_string(),
            per_hour(replay, row.phi.mistakes),
            per_hour(replay, row.fixed_mistakes),
            needed(&row.fixed),
            shorter(row),
        ]
    };
    let rows: Vec<_> = answer.table.iter().map(row).collect();
    let names = ["timeout", "φ", "rate with φ", "rate with fixed", "fixed at φ's rate", "shorter"];
    let mut text =
        format!("\n### Timeout against false suspicions per hour\n{}", table(names, &rows));
    text += "\n";
    text += &item(
        "Each row is a threshold φ with its mean timeout, and a fixed timeout of the same length. \
         Then follow the shortest fixed timeout that makes as few false suspicions as φ, and which \
         of the two timeouts is shorter.",
    );
    text += &item(&format!(
        "In brackets is the number of false suspicions that a rate rests on. A rate from fewer \
         than {MISTAKES_ENOUGH} is uncertain by a factor of two or more."
    ));
    let mut warnings: Vec<String> =
        answer.table.iter().filter_map(|row| decided_by_one_silence(&row.fixed)).collect();
    warnings.dedup();
    for warning in warnings {
        text += &item(&format!("† {warning}"));
    }
    text
}

fn silences(replay: &Replay, silences: &[Silence]) -> String {
    let row = |silence: &Silence| {
        let note = match silence.place {
            Place::WarmUp => "not judged: the detectors were learning",
            Place::Judged => "",
            Place::End => "not judged: it lasts to the end",
        };
        [seconds(round_up(silence.length)), began(replay, silence.from_ns), note.to_owned()]
    };
    let rows: Vec<_> = silences.iter().map(row).collect();
    format!("\n### The longest silences\n{}", table(["length", "began", "note"], &rows))
}

/// The time since the start of the recording, and the date if the file had dates.
fn began(replay: &Replay, at_ns: u64) -> String {
    let since = at_ns.saturating_sub(replay.span_ns.start) / 1_000_000_000;
    let since = format!("{}:{:02}:{:02}", since / 3_600, since / 60 % 60, since % 60);
    match replay.time_zero.and_then(|zero| zero.checked_add(Duration::from_nanos(at_ns))) {
        Some(date) => format!("{since} ({})", humantime::format_rfc3339_seconds(date)),
        None => since,
    }
}

/// A rate of false suspicions, and in brackets their number.
fn per_hour(replay: &Replay, mistakes: u64) -> String {
    format!("{} ({})", short(replay.per_hour(mistakes)), grouped(mistakes as usize))
}

fn needed(fixed: &Needed) -> String {
    let mark = if fixed.uncertain.is_some() { " †" } else { "" };
    format!("{}{mark}", seconds(round_up(fixed.timeout)))
}

fn shorter(comparison: &Comparison) -> String {
    let (winner, factor) = comparison.winner();
    let decimals = usize::from(factor < 9.95);
    match winner {
        Winner::Phi => format!("φ, {factor:.decimals$} ×"),
        Winner::Fixed => format!("fixed, {factor:.decimals$} ×"),
        Winner::Neither => "equal".into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::accuracy::answer::tests::{answer, replay_losing, with_outages};

    #[test]
    fn the_first_sentence_names_the_fixed_timeout_where_it_wins() {
        let said = headline(&answer(&with_outages(), 1e-3));
        assert!(said.contains("a fixed timeout did better than φ"), "{said}");
    }

    #[test]
    fn a_timeout_that_one_silence_decides_has_a_warning() {
        let replay = replay_losing(5_000, |seq| (3_000..3_100).contains(&seq));
        let text = thresholds(&replay, &answer(&replay, 1e-3)).replace("\n  ", " ");
        assert!(text.contains("one silence decides it") && text.contains("to 10.1 s"), "{text}");
    }

    #[test]
    fn the_headline_is_qualified_by_an_outage_in_the_warm_up() {
        let replay = replay_losing(5_000, |seq| (300..400).contains(&seq));
        let said = qualifications(&answer(&replay, 1e-3));
        assert!(said.contains("also have made 1 false suspicion at the start"), "{said}");
    }

    #[test]
    fn silences_have_their_time_and_date() {
        let mut replay = with_outages();
        assert_eq!(began(&replay, 3_725_000_000_000), "1:02:05");
        replay.time_zero = Some(std::time::UNIX_EPOCH + Duration::from_secs(1_760_000_000));
        assert_eq!(began(&replay, 5_000_000_000), "0:00:05 (2025-10-09T08:53:25Z)");
    }
}
