//! The comparison of φ with a fixed timeout in words.

use super::text::Block;
use crate::accuracy::answer::holdout::{Finding, Holdout, MARGIN, Score, Split, Standing};
use crate::number::{seconds, short};

pub(super) fn section(holdout: &Holdout) -> Vec<Block> {
    let row = |split: &Split| {
        [
            format!("first {} %", split.percent),
            short(split.allowed),
            cell(&split.phi),
            cell(&split.fixed),
        ]
    };
    let phi = format!("threshold {}", holdout.threshold);
    vec![
        Block::Heading("Would a fixed timeout do?".into()),
        Block::Lead(conclusion(holdout)),
        Block::table(
            ["chosen on", "budget allows", &phi, "fixed timeout"],
            holdout.splits.iter().map(row),
        ),
        Block::Paragraph(format!(
            "Each cell has the mean timeout and, in brackets, the false suspicions on the rest of \
             the recording. The fixed timeout is the shortest that kept the budget on the first \
             part. If that part is too short to tell, it is {MARGIN} times its longest silence. \
             The same longest timeout, which is not fitted, limits both. \"On target\" is at most \
             twice the budget, and \"too many\" is more, each with 95 % confidence."
        )),
    ]
}

fn conclusion(holdout: &Holdout) -> String {
    let cannot_tell = |reason: &str| {
        format!(
            "This recording cannot tell: {reason}. Record for at least {}.",
            seconds(holdout.length_needed)
        )
    };
    match holdout.finding() {
        Finding::Phi => "No, φ did better: it was on target at every split, and the fixed timeout \
                         was longer or made too many false suspicions."
            .into(),
        Finding::Fixed => {
            "Yes, a fixed timeout did better: it was on target at every split, and φ \
                           waited longer or made too many false suspicions."
                .into()
        }
        Finding::Tie => "Yes, as well as φ: both were on target, with timeouts within 10 %.".into(),
        Finding::Neither => "Both it and φ made too many false suspicions for the budget.".into(),
        Finding::FixedFails => "No: it made too many false suspicions at every split. Whether φ \
                                keeps the budget is not certain."
            .into(),
        Finding::PhiFails => "Perhaps: φ made too many false suspicions at every split. Whether \
                              the fixed timeout keeps the budget is not certain."
            .into(),
        Finding::TooFewEvents => cannot_tell("it has too few independent events"),
        Finding::DependsOnSplit => cannot_tell("the result depends on where it is split"),
    }
}

fn cell(score: &Score) -> String {
    let standing = match score.standing {
        Standing::OnTarget => ", on target",
        Standing::TooMany => ", too many",
        Standing::Unknown => "",
    };
    format!("{} ({}{standing})", seconds(score.timeout), score.mistakes)
}
