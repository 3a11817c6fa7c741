//! The text below the first table: how the advised settings compare with the other rows, and
//! why they made mistakes. Each sentence is derived from the figures.

use std::time::Duration;

use super::phrases::{counted, row_name, time};
use super::settings::as_option;
use super::text::Block;
use crate::accuracy::answer::Advice;
use crate::accuracy::answer::advice::FIXED_MARGIN;
use crate::accuracy::answer::measurement::{Kind, Row, mistaken_silences};
use crate::accuracy::answer::settings::round_up;
use crate::accuracy::replay::Replay;
use crate::number::seconds;

/// Timeouts within this factor are about as long.
const ALIKE: f64 = 1.1;

pub(super) fn conclusion(replay: &Replay, advice: &Advice) -> Vec<Block> {
    let mut blocks = Vec::from_iter(cause_of_mistakes(replay, advice).map(Block::Paragraph));
    let comparison = match advice.fixed {
        Some(timeout) => for_fixed(replay, advice, timeout),
        None => against_fixed(replay, advice),
    };
    blocks.push(Block::Paragraph(better_row(advice).unwrap_or_default() + &comparison));
    blocks
}

/// The outages in which the advised settings suspect the peer, and what would tolerate them.
fn cause_of_mistakes(replay: &Replay, advice: &Advice) -> Option<String> {
    let advised = &advice.advised.settings;
    let silences = match advice.fixed {
        Some(fixed) => {
            let all = replay.gaps().map(|gap| replay.silence(gap));
            all.filter(|silence| *silence > fixed).collect()
        }
        None => mistaken_silences(replay, advised),
    };
    let (shortest, longest) = (*silences.iter().min()?, *silences.iter().max()?);
    let mut lengths = time(longest);
    if time(shortest) != lengths {
        lengths = format!("{} to {lengths}", time(shortest));
    }
    let them = if silences.len() == 1 { "it" } else { "them" };
    let count = counted(silences.len() as u64, "silence");
    let mut text = format!("The advice mistakes {count} of {lengths} for a crash.");

    let over_limit = silences.iter().filter(|silence| **silence > advised.timeout_max).count();
    if over_limit > 0 && advice.fixed.is_none() {
        let which = if over_limit == silences.len() {
            them.into()
        } else {
            format!("{over_limit} of them")
        };
        let limit = time(advised.timeout_max);
        text += &format!(" Its longest timeout, {limit}, is too short for {which}.");
    }
    text += &format!(" A fixed timeout of {} would tolerate {them}.", time(round_up(longest)));
    let mut ways_out = advice.ways_out.iter();
    if let Some(way) = ways_out.find(|way| way.settings.timeout_max > advised.timeout_max) {
        text += &format!(
            " With `--timeout-max {}`, φ {} makes {} and waits {} on average.",
            as_option(way.settings.timeout_max),
            way.settings.threshold,
            counted(way.trial.mistakes, "false suspicion"),
            seconds(way.trial.timeout)
        );
    }
    Some(text)
}

/// The most accurate of the rows that are both faster and more accurate than the advice.
fn better_row(advice: &Advice) -> Option<String> {
    let advised = advice.row().trial;
    let is_better =
        |row: &&Row| row.trial.timeout < advised.timeout && row.trial.mistakes < advised.mistakes;
    // The rows are sorted by their timeouts, so the fastest wins a tie.
    let best = advice
        .rows
        .iter()
        .filter(|row| row.in_table)
        .filter(is_better)
        .min_by_key(|row| row.trial.mistakes)?;
    let name = match best.kind {
        Kind::Fixed => format!("the fixed timeout of {}", seconds(best.trial.timeout)),
        _ => row_name(best),
    };
    Some(format!("On this recording, {name} is both faster and more accurate than the advice. "))
}

/// Qualifies the best fixed timeout if the warm-up has a longer silence.
fn period(replay: &Replay, advice: &Advice) -> &'static str {
    let is_wrong_earlier = (0..replay.first_gap).any(|gap| replay.silence(gap) > advice.best_fixed);
    if is_wrong_earlier { " after the warm-up" } else { "" }
}

fn for_fixed(replay: &Replay, advice: &Advice, timeout: Duration) -> String {
    let silence = advice.silence.max(advice.early_silence);
    let place = if silence > advice.silence { " in the warm-up" } else { "" };
    let reason = if FIXED_MARGIN * silence >= advice.advised.settings.timeout_min() {
        format!("it is about {FIXED_MARGIN} times as long, because the next one may be longer")
    } else {
        "it also tolerates a lost heartbeat".into()
    };
    format!(
        "A fixed timeout is advised, because φ waits {} on average here, and gains no accuracy by \
         that. In hindsight, {} would have been as accurate{}. The advice waits {} longer than the \
         silence of {}{place}: {reason}.",
        seconds(advice.advised.trial.timeout),
        time(advice.best_fixed),
        period(replay, advice),
        time(timeout.saturating_sub(silence)),
        time(silence)
    )
}

fn against_fixed(replay: &Replay, advice: &Advice) -> String {
    let (fixed, advised) = (advice.best_fixed.as_secs_f64(), advice.row().trial);
    let comparison = if fixed > ALIKE * advised.timeout {
        "The advice waits less on average, because its timeout follows the link.".into()
    } else if advised.timeout <= ALIKE * fixed {
        "The advice waits about as long.".into()
    } else {
        let gain = match advised.mistakes {
            0 => "which leaves room for silences that this recording does not show",
            _ => "and gains no accuracy by that here",
        };
        format!(
            "On average, the advice waits {} longer than the silence of {} that this timeout must \
             outlast, {gain}.",
            seconds(advised.timeout - advice.silence.as_secs_f64()),
            time(advice.silence)
        )
    };
    let period = period(replay, advice);
    format!(
        "In hindsight, {} is the shortest fixed timeout that is as accurate as the advice{period}. \
         {comparison}",
        seconds(fixed)
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::accuracy::answer::Question;
    use crate::accuracy::answer::tests::{advice, replay, with_outages};
    use crate::accuracy::bootstrap::Draws;

    fn said(replay: &Replay) -> String {
        format!("{:?}", conclusion(replay, &advice(replay)))
    }

    /// The same for a limit, which keeps φ from waiting much longer than a fixed timeout.
    fn said_within(replay: &Replay, timeout_max: Duration) -> String {
        let question = Question { timeout_max: Some(timeout_max), ..Question::default() };
        format!("{:?}", conclusion(replay, &Advice::new(replay, &question, &Draws::new(1))))
    }

    #[test]
    fn only_an_advice_without_mistakes_leaves_room_for_unseen_silences() {
        let calm = said_within(&replay(300, 1_000, |_| Some(0)), Duration::from_secs(4));
        assert!(!calm.contains("mistakes") && calm.contains("does not show"), "{calm}");
        let outages = said_within(&with_outages(), Duration::from_millis(400));
        assert!(!outages.contains("does not show"), "{outages}");
        assert!(outages.contains("longest timeout, 400 ms, is too short for them"), "{outages}");
    }

    #[test]
    fn a_fixed_timeout_that_is_clearly_better_is_advised_with_a_margin() {
        let replay = replay(1_500, 200, |seq| Some(if seq % 100 == 0 { 30_000_000 } else { 0 }));
        let (advice, said) = (advice(&replay), said(&replay));
        assert!(advice.advised.trial.timeout > 1.0, "{:?}", advice.advised);
        assert_eq!((advice.row().trial.timeout, advice.row().trial.mistakes), (0.69, 0));
        assert!(said.contains("A fixed timeout is advised") && said.contains("230 ms"), "{said}");
    }

    #[test]
    fn a_fixed_timeout_is_not_advised_if_the_warm_up_needs_a_long_one() {
        let replay = replay(1_500, 200, |seq| (!(100..112).contains(&seq)).then_some(0));
        assert_eq!(advice(&replay).fixed, None);
    }

    #[test]
    fn the_timeout_in_hindsight_agrees_with_the_table() {
        let is_down = |seq| (50..57).contains(&seq) || (seq > 700 && seq % 700 < 70);
        let replay = replay(3_000, 1_000, |seq| (!is_down(seq)).then_some(0));
        let advice = advice(&replay);
        for row in advice.rows.iter().filter(|row| row.kind == Kind::Fixed) {
            let is_as_accurate = row.trial.mistakes <= advice.advised.trial.mistakes;
            assert_eq!(
                is_as_accurate,
                row.trial.setting >= advice.best_fixed.as_secs_f64(),
                "{row:?}"
            );
        }
        let said = said(&replay);
        assert!(said.contains("as accurate after the warm-up"));
        assert!(
            said.contains(
                "16.0 s longer than the silence of 8.00 s in the warm-up: it is about 3 times"
            ),
            "{said}"
        );
    }

    #[test]
    fn outages_that_cause_mistakes_are_counted_and_measured() {
        let replay = with_outages();
        let said = said(&replay);
        assert_eq!(advice(&replay).advised.trial.mistakes, 4);
        for wanted in [
            "mistakes 4 silences of 20.1 s for a crash",
            "A fixed timeout of 21.0 s would tolerate them",
            "With `--timeout-max 41s`",
        ] {
            assert!(said.contains(wanted), "{wanted}: {said}");
        }
    }

    #[test]
    fn a_row_is_named_exactly_if_it_is_faster_and_more_accurate() {
        let replay = with_outages();
        let mut advice = advice(&replay);
        advice
            .rows
            .retain(|row| row.in_table && row.kind != Kind::Phi && row.kind != Kind::LearntLimit);
        assert_eq!(better_row(&advice), None);
        advice.rows[0].trial.mistakes = advice.advised.trial.mistakes - 1;
        let said = better_row(&advice).unwrap();
        assert!(said.contains("the fixed timeout of 150 ms is both faster"), "{said}");
    }
}
