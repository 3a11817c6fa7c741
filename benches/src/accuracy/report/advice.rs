//! The advice for a recording in words: the settings, what they did, and how far to trust that.

use super::phrases::{DETECTION, PER_HOUR, counted, detection, per_hour, time};
use super::settings;
use super::text::Block;
use crate::accuracy::answer::{Advice, Basis, Replayed};
use crate::accuracy::replay::Replay;
use crate::number::{seconds, short};

/// The advised settings, or those at another position of the page's sliders.
pub(super) fn settings(replay: &Replay, advice: &Advice, replayed: &Replayed) -> Vec<Block> {
    let Replayed { settings, trial, .. } = replayed;
    let lease = settings.lease(advice.disruption);
    // A confidence interval does not hold for settings that were fitted to the same recording.
    let is_fitted = advice.ways_out.iter().any(|way| way.settings == *settings)
        || (advice.basis == Basis::Raised && advice.advised.settings == *settings);
    let caution = if is_fitted {
        " That is optimistic, as the settings are fitted to this recording."
    } else {
        ""
    };
    let mut blocks = vec![
        Block::Lead(format!(
            "With threshold {}, a crash is detected after {} on average (99 % within {}). \
             {}{caution}",
            settings.threshold,
            seconds(trial.detection),
            seconds(trial.detection_p99),
            how_often(replay, replayed)
        )),
        Block::Heading("Settings to copy".into()),
    ];
    blocks.extend(settings::to_copy(settings, lease));
    let mut text = format!(
        "On this recording they wait {} on average, and make {} ({} an hour). The figures are for \
         the detector alone, and hold while the link behaves as recorded.",
        seconds(trial.timeout),
        counted(trial.mistakes, "false suspicion"),
        short(replay.per_hour(trial.mistakes))
    );
    if settings.suit_gossip() {
        let outcome = if lease >= 2 * advice.disruption { "at least" } else { "less than" };
        text += &format!(
            " A cluster declares a silent node dead no sooner than the lease length. That is \
             {outcome} twice the longest silence or delay here ({}).",
            time(advice.disruption)
        );
    }
    blocks.push(Block::Paragraph(text));
    blocks
}

fn how_often(replay: &Replay, Replayed { trial, expected, .. }: &Replayed) -> String {
    let every = |count: f64| seconds(replay.judged_length() / count);
    if trial.mistakes == 0 {
        return format!(
            "The live peer was never suspected in {}, so expect at most one false suspicion every \
             {} (95 % confidence).",
            seconds(replay.judged_length()),
            every(expected.high)
        );
    }
    format!(
        "A live peer is falsely suspected about once every {} (95 % confidence: every {} to {}).",
        every(trial.mistakes as f64),
        every(expected.high),
        every(expected.low)
    )
}

/// What the advised settings aim at, whether they achieve it, and what else would.
pub(super) fn budget(replay: &Replay, advice: &Advice) -> Vec<Block> {
    let Replayed { settings, trial, expected } = &advice.advised;
    let (threshold, period) = (settings.threshold, seconds(advice.budget.period(replay)));
    let mut aim = match advice.basis {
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
    };
    if trial.mistakes as f64 <= advice.allowed {
        if advice.allowed < 1.0 {
            aim += " This recording is too short to confirm that rate. The detector has to guess \
                    how long such rare silences are, and usually waits less once it has run \
                    longer.";
        }
        return vec![Block::Paragraph(aim)];
    }
    let mut cause = if advice.outages as f64 > advice.allowed {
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
    let mut blocks = vec![Block::Paragraph(aim), Block::Lead(cause)];
    blocks.extend(ways_out(replay, advice));
    blocks
}

fn ways_out(replay: &Replay, advice: &Advice) -> [Block; 3] {
    let row = |Replayed { settings, trial, .. }: &Replayed| {
        [
            settings.threshold.to_string(),
            settings::as_option(settings.timeout_max),
            detection(trial),
            per_hour(replay, trial.mistakes),
        ]
    };
    let rows = [&advice.advised].into_iter().chain(&advice.ways_out).map(row);
    let choice = "You can accept the rate of the first row, or detect crashes later:";
    let caution = "The slower settings are fitted to this recording, so their rates are \
                   optimistic. To copy them, set the sliders of `report.html`.";
    [
        Block::Paragraph(choice.into()),
        Block::table(["threshold", "longest timeout", DETECTION, PER_HOUR], rows),
        Block::Paragraph(caution.into()),
    ]
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::accuracy::answer::tests::{answer, replay_losing, with_outages};

    fn said(replay: &Replay, rate: f64) -> String {
        let advice = answer(replay, rate).advice;
        format!("{:?} {:?}", settings(replay, &advice, &advice.advised), budget(replay, &advice))
    }

    #[test]
    fn no_false_suspicion_gives_a_bound_and_no_promise() {
        let said = said(&replay_losing(300, |_| false), 1e-4);
        assert!(
            said.contains("in 24.0 s, so expect at most one false suspicion every 6.54 s"),
            "{said}"
        );
        assert!(said.contains("too short to confirm"), "{said}");
    }

    #[test]
    fn a_longest_timeout_that_breaks_the_budget_is_named() {
        let said = said(&with_outages(), 1e-5);
        assert!(said.contains("4 silences outlasted the longest timeout of 5.00 s"), "{said}");
        assert!(said.contains("41s") && said.contains("less than twice the longest"), "{said}");
        assert!(!said.contains("chance"), "{said}");
    }
}
