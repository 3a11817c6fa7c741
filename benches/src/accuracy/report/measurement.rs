//! The start of the report on a recording: what was recorded, and what each timeout costs.

use super::conclusion::conclusion;
use super::phrases::{mistakes, row_name, time};
use super::results::{self, Entry};
use super::text::Block;
use crate::accuracy::answer::measurement::{Kind, Row};
use crate::accuracy::answer::{Advice, Trial};
use crate::accuracy::baselines::fixed;
use crate::accuracy::ours;
use crate::accuracy::replay::Replay;
use crate::number::{grouped, losses, seconds, short};

/// If none of some independent events is seen, fewer than this many are expected, at 95 %.
const RULE_OF_THREE: u64 = 3;
/// A silence at the end of a recording is mentioned from this many intervals on.
const END_INTERVALS: f64 = 10.0;

pub(super) fn recorded(replay: &Replay) -> String {
    let mut text = format!(
        "{} heartbeats in {}, one every {}, {}. The longest silence was {}.",
        grouped(replay.rows),
        seconds(replay.length()),
        seconds(replay.interval()),
        losses(replay.lost, replay.shows_losses),
        seconds(replay.longest_silence().as_secs_f64())
    );
    let last_ns = replay.arrivals[replay.gaps().end].received_ns;
    let end = (replay.span_ns.end - last_ns) as f64 / 1e9;
    if end > END_INTERVALS * replay.interval() {
        text += &format!(" Nothing arrived in the last {}, which do not count.", seconds(end));
    }
    text
}

pub(super) fn entries(replay: &Replay, advice: &Advice) -> Vec<Entry> {
    let advised = advice.row();
    let entry = |row: &Row| {
        let name = row_name(row) + if row.is_unlearnt(replay) { " †" } else { "" };
        let mut entry = entry(replay, name, &row.trial);
        entry.cells[3] += if has_confidence(row) { " *" } else { "" };
        // The warm-up is mentioned where the row would seem better than it is.
        let seems_as_good = row.trial.mistakes <= advised.trial.mistakes;
        if row.early_mistakes > row.trial.mistakes
            || (seems_as_good && row.early_mistakes > advised.early_mistakes)
        {
            entry.cells[3] +=
                &format!(", but {} in the warm-up", grouped(row.early_mistakes as usize));
        }
        let detector = match row.kind {
            Kind::Fixed => (fixed::SPEC.name, fixed::SPEC.label),
            Kind::Phi => (ours::SPEC.name, ours::SPEC.label),
            Kind::LearntLimit => (ours::RECOMMENDED.name, ours::RECOMMENDED.label),
            Kind::Bounded => ("ours-bounded", "ours, bounded"),
        };
        Entry { detector, in_table: row.in_table, is_advised: row.is_advised, ..entry }
    };
    advice.rows.iter().map(entry).collect()
}

pub(super) fn entry(replay: &Replay, name: String, trial: &Trial) -> Entry {
    let Trial { timeout, detection, mistakes: count, marks, .. } = *trial;
    let rate = replay.per_hour(count);
    let cells = [name, seconds(timeout), seconds(detection), mistakes(count, rate)];
    Entry { timeout, rate, cells, marks, ..Entry::default() }
}

pub(super) fn table(replay: &Replay, advice: &Advice) -> Vec<Block> {
    let mut blocks =
        vec![results::table(&entries(replay, advice)), Block::Notes(notes(replay, advice))];
    blocks.extend(conclusion(replay, advice));
    blocks
}

fn notes(replay: &Replay, advice: &Advice) -> Vec<String> {
    let warm_up_ns = replay.arrivals[replay.first_gap].received_ns - replay.span_ns.start;
    let mut notes = vec![format!(
        "Measured after a warm-up of {}. A plain φ has no bounds; the others wait at least {}.",
        seconds(warm_up_ns as f64 / 1e9),
        time(advice.advised.settings.timeout_min())
    )];
    if advice.rows.iter().any(has_confidence) {
        notes.push(format!(
            "* Under {} an hour with 95 % confidence, unless false suspicions come in bursts.",
            short(replay.per_hour(RULE_OF_THREE))
        ));
    }
    if advice.rows.iter().any(|row| row.in_table && row.is_unlearnt(replay)) {
        notes.push("† The recording is too short to learn this threshold.".into());
    }
    notes
}

fn has_confidence(row: &Row) -> bool {
    row.is_unfitted && row.trial.mistakes == 0 && row.early_mistakes == 0
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::accuracy::answer::tests::{advice, replay, with_outages};
    use crate::accuracy::report::text::plain;

    fn row(replay: &Replay, name: &str) -> Vec<String> {
        let Block::MarkedTable(rows, _) = table(replay, &advice(replay)).remove(0) else {
            panic!()
        };
        rows.into_iter().find(|row| row[0] == name).expect(name)
    }

    #[test]
    fn only_rows_that_are_not_fitted_claim_confidence() {
        let replay = replay(300, 1_000, |_| Some(0));
        assert_eq!(row(&replay, "fixed timeout")[3], "none *");
        assert!(format!("{:?}", table(&replay, &advice(&replay))).contains("* Under 45.0 an hour"));
        assert_eq!(row(&replay, "φ 5, bounded †")[3], "none");
        assert_eq!(row(&replay, "fixed timeout (advised)")[3], "none");
        assert_ne!(row(&replay, "φ 2")[1], row(&replay, "φ 3 †")[1]);
    }

    #[test]
    fn the_table_reaches_the_advised_timeout_and_ends_with_the_best_fixed_one() {
        let replay = replay(15_000, 10, |seq| (seq % 1_000 < 920).then_some(0));
        let advice = advice(&replay);
        let mut fixed = advice.rows.iter().filter(|row| row.in_table && row.kind == Kind::Fixed);
        assert!(fixed.any(|row| row.trial.timeout >= advice.advised.trial.timeout));
        let said = format!("{:?}", conclusion(&replay, &advice));
        assert!(
            said.contains("810 ms is the shortest")
                && said.contains("longer than the silence of 810 ms"),
            "{said}"
        );
    }

    #[test]
    fn the_advice_is_marked_and_the_default_threshold_has_two_rows() {
        for replay in [with_outages(), replay(300, 1_000, |_| Some(0))] {
            let text = plain(&table(&replay, &advice(&replay)));
            let starting = |start| text.lines().filter(|line| line.starts_with(start)).count();
            let starts =
                ["→ fixed timeout (advised)", "→", "  φ 5, bounded", "  φ 5, learnt", "† "];
            assert_eq!(starts.map(starting), [1; 5], "{text}");
        }
    }

    #[test]
    fn an_outage_in_the_warm_up_is_shown() {
        let replay = replay(3_600, 1_000, |seq| (!(100..220).contains(&seq)).then_some(0));
        for name in ["fixed timeout", "φ 5, learnt limit † (advised)"] {
            assert_eq!(row(&replay, name)[3], "none, but 1 in the warm-up");
        }
    }
}
