//! The advice for a recording in words: the settings, what they did, and how far to trust that.

use super::phrases::{counted, mistakes, time};
use super::settings;
use super::text::Block;
use crate::accuracy::answer::{Advice, Basis, Replayed};
use crate::accuracy::replay::Replay;
use crate::number::seconds;

/// The advised settings, or those at another position of the page's sliders. They get no confidence
/// interval, as they are fitted to the recording.
pub(super) fn settings(replay: &Replay, replayed: &Replayed) -> Vec<Block> {
    let Replayed { settings, trial, .. } = replayed;
    let mut blocks = Vec::from(settings::for_detector(settings));
    blocks.push(Block::Paragraph(format!(
        "In the {} after the warm-up, these settings detected a crash after {} on average (99 % \
         within {}), and made {}. They are fitted to this recording, so the next may differ.",
        seconds(replay.judged_length()),
        seconds(trial.detection),
        seconds(trial.detection_p99),
        counted(trial.mistakes, "false suspicion")
    )));
    blocks
}

/// What the terminal says about a budget that the user has set, if that changes the result.
pub(super) fn warning(replay: &Replay, advice: &Advice) -> Option<Block> {
    let text = match advice.basis {
        Basis::Raised => aim(replay, advice),
        Basis::Calculated if !advice.allows(advice.advised.trial.mistakes) => excess(advice),
        _ => return None,
    };
    Some(Block::Paragraph(text))
}

/// What the advised settings aim at, whether they achieve it, and what else would.
pub(super) fn budget(replay: &Replay, advice: &Advice) -> Vec<Block> {
    let mut aim = aim(replay, advice);
    if advice.allows(advice.advised.trial.mistakes) {
        if advice.allowed < 1.0 {
            aim += " This recording is too short to confirm that rate. The detector has to guess \
                    how long such rare silences are, and usually waits less once it has run \
                    longer.";
        }
        return vec![Block::Paragraph(aim)];
    }
    let mut blocks = vec![Block::Paragraph(aim), Block::Lead(excess(advice))];
    blocks.extend(ways_out(replay, advice));
    blocks
}

fn aim(replay: &Replay, advice: &Advice) -> String {
    let settings = advice.advised.settings;
    let (threshold, period) = (settings.threshold, seconds(advice.budget.period(replay)));
    match advice.basis {
        Basis::Default => format!(
            "Threshold {threshold} is the default. Its budget is one false suspicion every \
             {period}; set another with `--budget 1/hour` or `--budget 1/day`."
        ),
        Basis::Calculated => format!(
            "Threshold {threshold} is calculated from your budget of one false suspicion every \
             {period}."
        ),
        Basis::Raised => format!(
            "The threshold was raised from {} to {threshold} to keep your budget of one false \
             suspicion every {period}. Check it on a new recording.",
            advice.budget.threshold(settings.interval)
        ),
    }
}

fn excess(advice: &Advice) -> String {
    let Replayed { settings, expected, .. } = &advice.advised;
    let mut cause = if !settings.learns_limit() && !advice.allows(advice.outages) {
        format!(
            "Outages put the budget out of reach: {} outlasted the longest timeout of {}, so no \
             threshold keeps it on this recording.",
            counted(advice.outages, "silence"),
            time(settings.timeout_max)
        )
    } else {
        "The advised settings exceed the budget on this recording.".to_owned()
    };
    if expected.low <= advice.allowed {
        cause += " With so few events, that may be chance.";
    }
    cause
}

fn ways_out(replay: &Replay, advice: &Advice) -> [Block; 3] {
    let row = |Replayed { settings, trial, .. }: &Replayed| {
        [
            settings.threshold.to_string(),
            settings::longest_timeout(settings, settings::as_option),
            seconds(trial.detection),
            mistakes(trial.mistakes, replay.per_hour(trial.mistakes)),
        ]
    };
    let rows = [&advice.advised].into_iter().chain(&advice.ways_out).map(row);
    let choice = "You can accept the rate of the first row, or detect crashes later:";
    let caution = "The slower settings are fitted to this recording, so their rates are \
                   optimistic. To copy them, set the sliders of `report.html`.";
    [
        Block::Paragraph(choice.into()),
        Block::table(
            ["threshold", "longest timeout", "crash detected after", "false suspicions"],
            rows,
        ),
        Block::Paragraph(caution.into()),
    ]
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::accuracy::answer::tests::{answer, replay_losing, with_outages};

    fn said(replay: &Replay, rate: f64) -> String {
        let advice = answer(replay, rate).advice;
        format!("{:?} {:?}", settings(replay, &advice.advised), budget(replay, &advice))
    }

    #[test]
    fn no_false_suspicion_gives_no_promise() {
        let said = said(&replay_losing(300, |_| false), 1e-4);
        assert!(said.contains("made no false suspicion") && !said.contains("confidence"), "{said}");
        assert!(said.contains("too short to confirm"), "{said}");
    }

    #[test]
    fn a_longest_timeout_that_breaks_the_budget_is_named() {
        let said = said(&with_outages(), 1e-5);
        assert!(said.contains("4 silences outlasted the longest timeout of 5.00 s"), "{said}");
        assert!(said.contains("41s"), "{said}");
        assert!(!said.contains("chance"), "{said}");
    }
}
