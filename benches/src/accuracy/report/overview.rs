//! What several recordings show together.

use super::text::Block;
use crate::accuracy::answer::Answer;
use crate::accuracy::baselines::tuned;
use crate::accuracy::qos::geometric_mean;
use crate::accuracy::registry::{KNOWN, shipped_name};
use crate::accuracy::replay::Replay;
use crate::accuracy::study::{BUDGETS, OneForAll, Origin, Outcome, Study};
use crate::accuracy::trace::Nature;
use crate::number::{grouped, seconds, short};

/// The rate of false suspicions at which [`lead`] compares.
const LEAD_BUDGET: f64 = BUDGETS[1];

/// φ against a fixed timeout, if both were run on enough heartbeats.
pub(super) fn lead(study: &Study) -> Option<Block> {
    let [phi, fixed] = ["ours", "fixed"].map(|name| timeout(study.outcome(name)?, LEAD_BUDGET));
    let (phi, fixed) = phi.zip(fixed).filter(|_| study.supports(Nature::Recorded, LEAD_BUDGET))?;
    Some(Block::Lead(format!(
        "To keep false suspicions to {} heartbeats on each of {} recordings with one setting, φ \
         waits {} heartbeat intervals on average, and a fixed timeout waits {}.",
        one_in(LEAD_BUDGET),
        study.long(Nature::Recorded).count(),
        short(phi),
        short(fixed)
    )))
}

/// The mean timeout of φ in that sentence.
pub(super) fn lead_timeout(study: &Study) -> Option<f64> {
    timeout(study.outcome("ours")?, LEAD_BUDGET)
}

/// One setting for all links, for the detectors that most readers know. Empty if none was run.
pub(super) fn known_detectors(study: &Study, has_own_traces: bool) -> Vec<Block> {
    let (budgets, unsupported) = supported(study, Nature::Recorded, &BUDGETS);
    let mut rows = Vec::new();
    for (name, label) in KNOWN {
        let Some(shipped) = study.outcome(name) else { continue };
        let tuned = study.outcome(&format!("{name}{}", tuned::SUFFIX));
        let cells = budgets.iter().map(|&budget| match tuned {
            Some(tuned) => {
                // The tuned settings were chosen on the whole built-in recordings, not on these.
                let [one, other] =
                    [tuned, shipped].map(|it| timeout(it, budget).unwrap_or(f64::MAX));
                let better = if one <= other { tuned } else { shipped };
                format!("{} ({})", cell(better, budget), cell(shipped, budget))
            }
            None => cell(shipped, budget),
        });
        rows.push([label.to_owned()].into_iter().chain(cells).collect());
    }
    if rows.is_empty() || budgets.is_empty() {
        return Vec::new();
    }
    let mut blocks = vec![
        Block::Heading("One setting for all links".into()),
        Block::Paragraph(format!(
            "A detector that waits longer for a heartbeat suspects a live peer less often, but \
             notices a crash later. Here each detector gets one setting for all recordings ({}): \
             the fastest at which none has more false suspicions than allowed. The table shows how \
             long it then waits, in heartbeat intervals. Lower is better.",
            study.long(Nature::Recorded).count()
        )),
    ];
    let names = budgets.iter().map(|budget| one_in(*budget));
    rows.insert(0, ["false suspicions allowed".to_owned()].into_iter().chain(names).collect());
    blocks.push(Block::Table(rows));
    let notes = [
        "A rival's first figure is the better of its tuned and its shipped settings. In brackets it \
         is as shipped, with only its threshold changed, \
         and — means that no threshold is enough.",
        "The figures are geometric means over the recordings. All settings are chosen in \
         hindsight. The built-in recordings were used to tune both the rivals and phi-detector, so \
         a small lead may not hold elsewhere.",
    ];
    let hint = "For settings that suit your own network, pass a log of ping with `--trace`.";
    let notes = notes.into_iter().chain((!has_own_traces).then_some(hint));
    blocks.push(Block::List(unsupported.into_iter().chain(notes.map(String::from)).collect()));
    blocks
}

/// The budgets for which the traces have enough events, and a sentence about the others.
pub(super) fn supported(
    study: &Study,
    nature: Nature,
    budgets: &[f64],
) -> (Vec<f64>, Option<String>) {
    let (kept, left_out): (Vec<f64>, Vec<f64>) =
        budgets.iter().partition(|budget| study.supports(nature, **budget));
    let sentence = left_out.first().map(|&budget| {
        format!(
            "There are too few heartbeats to rank detectors at a rate of {} or less. That takes {}.",
            one_in(budget),
            grouped(Study::gaps_needed(budget))
        )
    });
    (kept, sentence)
}

fn one_in(budget: f64) -> String {
    format!("1 in {}", grouped(budget.recip().round() as usize))
}

fn result(outcome: &Outcome, budget: f64) -> Option<&OneForAll> {
    outcome.one_for_all.iter().find(|one| one.nature == Nature::Recorded && one.budget == budget)
}

fn timeout(outcome: &Outcome, budget: f64) -> Option<f64> {
    result(outcome, budget).filter(|one| one.knob.is_some()).map(|one| one.timeout)
}

fn cell(outcome: &Outcome, budget: f64) -> String {
    match result(outcome, budget) {
        None => "too short".into(),
        Some(OneForAll { knob: None, .. }) => "—".into(),
        Some(one) => short(one.timeout),
    }
}

/// Each detector as shipped, at the default of its knob.
pub(super) fn defaults(study: &Study) -> Vec<Block> {
    let long: Vec<usize> = study.long(Nature::Recorded).collect();
    let row = |Outcome { spec, points, .. }: &Outcome| {
        let points =
            points.iter().filter(|p| p.origin == Origin::Default && long.contains(&p.trace));
        [
            spec.label.to_owned(),
            format!("{} {}", spec.knob.default, spec.knob.unit),
            short(geometric_mean(points.clone().map(|point| point.qos.timeout))),
            grouped(points.map(|point| point.qos.mistakes as usize).sum()),
        ]
    };
    let shipped = study.outcomes.iter().filter(|one| one.spec.name == shipped_name(&one.spec));
    vec![
        Block::Heading("Each detector at its default".into()),
        Block::Paragraph(format!(
            "No setting is fitted here, and there is no longest timeout. The timeout is in \
             intervals, as a geometric mean over the recordings, which have {} judged heartbeats.",
            grouped(long.iter().map(|trace| study.replays[*trace].gaps().len()).sum())
        )),
        Block::table(["detector", "setting", "mean timeout", "false suspicions"], shipped.map(row)),
    ]
}

/// A row for the advice on each recording.
pub(super) fn recordings(replays: &[Replay], answers: &[(usize, Answer)]) -> Vec<Block> {
    let row = |(trace, answer): &(usize, Answer)| {
        let (replay, advice) = (&replays[*trace], &answer.advice);
        let trial = advice.row().trial;
        [
            replay.name.clone(),
            seconds(replay.judged_length()),
            grouped(replay.lost),
            if advice.fixed.is_some() { "fixed".into() } else { format!("φ {}", trial.setting) },
            seconds(trial.timeout),
            grouped(trial.mistakes as usize),
        ]
    };
    let names = ["recording", "judged", "lost", "advice", "mean timeout", "false suspicions"];
    vec![
        Block::Heading("The advised settings on each recording".into()),
        Block::table(names, answers.iter().map(row)),
    ]
}
