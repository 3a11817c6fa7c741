//! The start of the report on a recording: what was recorded, and what each timeout costs.

use super::text::Block;
use crate::accuracy::answer::Advice;
use crate::accuracy::answer::measurement::{Kind, Row};
use crate::accuracy::replay::Replay;
use crate::number::{grouped, seconds, short};

/// If none of some independent events is seen, fewer than this many are expected, at 95 %.
const RULE_OF_THREE: u64 = 3;
/// Timeouts within this factor are about as long.
const ALIKE: f64 = 1.1;
/// A silence at the end of a recording is mentioned from this many intervals on.
const END_INTERVALS: f64 = 10.0;

pub(super) fn recorded(replay: &Replay) -> String {
    let mut text = format!(
        "{} heartbeats in {}, one every {}, {} lost. The longest silence was {}.",
        grouped(replay.rows),
        seconds(replay.length()),
        seconds(replay.interval()),
        if replay.lost == 0 { "none".into() } else { grouped(replay.lost) },
        seconds(replay.longest_silence().as_secs_f64())
    );
    let last_ns = replay.arrivals[replay.gaps().end].received_ns;
    let end = (replay.span_ns.end - last_ns) as f64 / 1e9;
    if end > END_INTERVALS * replay.interval() {
        text += &format!(" Nothing arrived in the last {}, which do not count.", seconds(end));
    }
    text
}

pub(super) fn table(replay: &Replay, advice: &Advice) -> Vec<Block> {
    let cells = |row: &Row| {
        let mark = if row.is_unlearnt(replay) { " †" } else { "" };
        let name = match row.kind {
            Kind::Fixed => "fixed timeout".to_owned(),
            Kind::Phi => format!("φ {}{mark}", row.trial.setting),
            Kind::LearntLimit => format!("φ {} (learnt limit){mark}", row.trial.setting),
            Kind::Advised => format!("φ {} (advised){mark}", row.trial.setting),
        };
        [name, seconds(row.trial.timeout), seconds(row.trial.detection), mistakes(replay, row)]
    };
    let warm_up_ns = replay.arrivals[replay.first_gap].received_ns - replay.span_ns.start;
    let mut note = format!(
        "Measured after a warm-up of {}. Plain φ has no bounds on its timeout.",
        seconds(warm_up_ns as f64 / 1e9)
    );
    if advice.rows.iter().any(has_confidence) {
        note += &format!(
            " * Under {} an hour (95 % confidence), if not in bursts.",
            short(replay.per_hour(RULE_OF_THREE))
        );
    }
    if advice.rows.iter().any(|row| row.is_unlearnt(replay)) {
        note += " † The recording is too short to learn this threshold.";
    }
    let names = ["detector", "mean timeout", "crash detected after", "false suspicions"];
    vec![
        Block::table(names, advice.rows.iter().map(cells)),
        Block::Paragraph(note),
        Block::Paragraph(conclusion(advice)),
    ]
}

/// How the advised settings compare with the best fixed timeout.
fn conclusion(advice: &Advice) -> String {
    let (fixed, advised) = (advice.best_fixed.as_secs_f64(), advice.advised.trial.timeout);
    let comparison = if advised > ALIKE * fixed {
        "The advice waits longer to allow for silences that this recording does not show, as a \
         longer fixed timeout would too."
    } else if fixed > ALIKE * advised {
        "The advice waits less on average, because its timeout follows the link."
    } else {
        "The advice waits about as long."
    };
    format!(
        "In hindsight, {} is the shortest fixed timeout that is as accurate as the advice. \
         {comparison}",
        seconds(fixed)
    )
}

fn has_confidence(row: &Row) -> bool {
    row.kind != Kind::Advised && row.trial.mistakes == 0 && row.early_mistakes == 0
}

fn mistakes(replay: &Replay, row: &Row) -> String {
    let rate = |count| short(replay.per_hour(count));
    let judged = match row.trial.mistakes {
        0 if has_confidence(row) => "none *".to_owned(),
        0 => "none".to_owned(),
        count => format!("{} ({} an hour)", grouped(count as usize), rate(count)),
    };
    if row.early_mistakes > row.trial.mistakes {
        return format!("{judged}, but {} in the warm-up", grouped(row.early_mistakes as usize));
    }
    judged
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::accuracy::answer::tests::{advice, replay};

    fn row(replay: &Replay, name: &str) -> Vec<String> {
        let Block::Table(rows) = table(replay, &advice(replay)).remove(0) else { panic!() };
        rows.into_iter().find(|row| row[0] == name).expect(name)
    }

    #[test]
    fn only_rows_that_are_not_fitted_claim_confidence() {
        let replay = replay(300, 1_000, |_| Some(0));
        assert_eq!(row(&replay, "fixed timeout")[3], "none *");
        assert!(format!("{:?}", table(&replay, &advice(&replay))).contains("* Under 45.0 an hour"));
        assert_eq!(row(&replay, "φ 5 (advised) †")[3], "none");
        assert_ne!(row(&replay, "φ 2")[1], row(&replay, "φ 3 †")[1]);
    }

    #[test]
    fn the_table_reaches_the_advised_timeout_and_ends_with_the_best_fixed_one() {
        let replay = replay(15_000, 10, |seq| (seq % 1_000 < 920).then_some(0));
        let advice = advice(&replay);
        let mut fixed = advice.rows.iter().filter(|row| row.kind == Kind::Fixed);
        assert!(fixed.any(|row| row.trial.timeout >= advice.advised.trial.timeout));
        let said = conclusion(&advice);
        assert!(said.contains("810 ms is the shortest") && said.contains("waits longer"), "{said}");
    }

    #[test]
    fn an_outage_in_the_warm_up_is_shown() {
        let replay = replay(3_600, 1_000, |seq| (!(100..220).contains(&seq)).then_some(0));
        for name in ["fixed timeout", "φ 5 (advised) †"] {
            assert_eq!(row(&replay, name)[3], "none, but 1 in the warm-up");
        }
    }
}
