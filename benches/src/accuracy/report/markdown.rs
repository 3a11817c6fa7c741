//! Writes `summary.md`, the short version of the report.

use std::fmt::Write as _;

use super::text::{Block, escaped, markdown, paragraph};
use super::{Context, advice, aggregate, holdout, measurement, overview, recording, settings};
use crate::accuracy::answer::{Advice, Answer};
use crate::accuracy::calibration::Level;
use crate::accuracy::replay::{ROWS_FOR_TABLE_MIN, Replay, WARM_UP};
use crate::accuracy::study::{OneForAll, Outcome, Study};
use crate::accuracy::trace::Nature;
use crate::number::{rate, seconds, short};

/// The title of the summary.
pub fn title(context: &Context) -> String {
    let mut text = String::from("# Accuracy of failure detectors against timeout length\n");
    if let Some(rows) = context.quick_rows {
        text += &paragraph(&format!(
            "**Quick run**: only the first {rows} heartbeats of each trace were used; rare \
             mistakes are beyond it, and the numbers differ from those of a full run."
        ));
    }
    text + &super::text::verbatim(&context.read)
}

/// The start of the section on a recording.
pub fn advised(replay: &Replay, advice: &Advice) -> String {
    let mut blocks = vec![Block::Paragraph(measurement::recorded(replay))];
    blocks.extend(measurement::table(replay, advice));
    blocks.push(Block::Heading("Settings to copy".into()));
    blocks.extend(advice.fixed.into_iter().flat_map(settings::for_fixed));
    blocks.extend(advice::settings(replay, &advice.advised));
    blocks.extend(advice::budget(replay, advice));
    blocks.extend(settings::for_cluster(replay, &advice.cluster));
    blocks.extend(settings::for_builder(replay, &advice.cluster));
    format!("\n## {}\n{}", escaped(&replay.name), markdown(&blocks, 3))
}

/// The rest of that section.
pub fn details(replay: &Replay, answer: &Answer) -> String {
    let mut blocks = holdout::section(&answer.holdout);
    blocks.extend(recording::silences(replay, &answer.silences));
    blocks.extend(recording::outline(replay));
    let mut text = markdown(&blocks, 3);
    if let Some(how) = &replay.read_as {
        text += &paragraph(&format!("The file was read as a {}.", escaped(&how.replace('`', "'"))));
    }
    text
}

/// One setting for all recorded links, for the detectors that most readers know.
pub fn known_detectors(study: &Study) -> String {
    markdown(overview::lead(study).as_slice(), 2)
        + &markdown(&overview::known_detectors(study, false), 2)
}

/// A table of the advice on each recording. Empty unless there are several.
pub fn recordings(replays: &[Replay], answers: &[(usize, Answer)]) -> String {
    if answers.len() > 1 {
        markdown(&overview::recordings(replays, answers), 2)
    } else {
        String::new()
    }
}

/// The table of all detectors on the recorded links.
pub fn comparison(study: &Study) -> String {
    let mut text = String::new();
    headline(study, Nature::Recorded, &mut text);
    text
}

pub(super) fn summary(study: &Study, all: &[(usize, Answer)], context: &Context) -> String {
    let mut answers = recordings(&study.replays, all);
    for (trace, answer) in all {
        answers += &advised(&study.replays[*trace], &answer.advice);
        answers += &details(&study.replays[*trace], answer);
    }
    let mut tables = comparison(study) + &markdown(&overview::defaults(study), 2);
    if study.long(Nature::Synthetic).next().is_some() {
        headline(study, Nature::Synthetic, &mut tables);
    }
    let mut text = if context.advice_first {
        [title(context), answers, tables].concat()
    } else {
        [title(context), known_detectors(study), tables, answers].concat()
    };
    calibration(study, &mut text);
    halves(study, &mut text);
    caveats(study, &mut text);
    traces(study, &mut text);
    detectors(study, &mut text);
    let _ = writeln!(text, "\nRun: `{}`, seed {}.", context.command, context.seed);
    text
}

fn headline(study: &Study, nature: Nature, text: &mut String) {
    let title = match study.long(nature).count() {
        1 => "All detectors".to_owned(),
        count => format!("One setting for all {count} {} links", nature.word()),
    };
    let (budgets, unsupported) = overview::supported(study, nature, &study.budgets());
    let unsupported = unsupported.as_deref().map(paragraph).unwrap_or_default();
    if budgets.is_empty() {
        let _ = write!(text, "\n## {title}\n{unsupported}");
        return;
    }
    let _ = writeln!(
        text,
        "\n## {title}\n\nEach column allows a rate of false suspicions per heartbeat. A detector \
         gets the one setting with which the *worst* link stays within that rate. Each cell has \
         the mean timeout, the mean detection time, and in brackets that setting. Times are in \
         heartbeat intervals, as geometric means over the links. Smaller is better, and the best \
         of each column is bold.\n"
    );
    text.push_str("| detector |");
    for budget in &budgets {
        let _ = write!(text, " {} |", rate(*budget));
    }
    let _ = writeln!(text, "\n| --- |{}", " --- |".repeat(budgets.len()));
    for outcome in &study.outcomes {
        let _ = write!(text, "| {} |", outcome.spec.label);
        for budget in &budgets {
            let cell =
                one_for_all(outcome, nature, *budget).map(|one| one_cell(study, outcome, one));
            let _ = write!(text, " {} |", cell.as_deref().unwrap_or("too short"));
        }
        text.push('\n');
    }
    text.push_str(
        "\nEvery setting is chosen in hindsight. For a *tuned* detector, so are its other \
         settings, on the built-in recordings. — means that this setting alone cannot keep the \
         worst link within the rate.\n",
    );
    text.push_str(&unsupported);
    let short: Vec<String> = budgets
        .iter()
        .filter_map(|budget| {
            let gaps = |trace: &usize| study.replays[*trace].gaps().len() as f64;
            let out: Vec<String> = study
                .long(nature)
                .filter(|trace| gaps(trace) * budget < 1.0)
                .map(|trace| escaped(&study.replays[trace].name))
                .collect();
            (!out.is_empty()).then(|| format!("at {}: {}", rate(*budget), out.join(", ")))
        })
        .collect();
    if !short.is_empty() {
        let _ = writeln!(
            text,
            "\nA link is ignored if it is too short for a rate to allow it one false suspicion \
             ({}).",
            short.join("; ")
        );
    }
}

fn one_for_all(outcome: &Outcome, nature: Nature, budget: f64) -> Option<&OneForAll> {
    outcome.one_for_all.iter().find(|one| one.nature == nature && one.budget == budget)
}

fn one_cell(study: &Study, outcome: &Outcome, one: &OneForAll) -> String {
    let Some(knob) = one.knob else { return "—".into() };
    let best = study
        .outcomes
        .iter()
        .filter_map(|other| one_for_all(other, one.nature, one.budget))
        .map(|other| other.timeout)
        .fold(f64::INFINITY, f64::min);
    let timeout = short(one.timeout);
    let timeout = if one.timeout <= best { format!("**{timeout}**") } else { timeout };
    format!("{timeout} / {} ({} {})", short(one.detection), short(knob), outcome.spec.knob.unit)
}

fn calibration(study: &Study, text: &mut String) {
    text.push_str(
        "\n## Calibration\n\nφ promises at most 10^-φ mistakes per gap. Observed over promised, \
         for φ = 0.5, 1.0, … as far as 20 events are promised (above 1 is overconfident; 95 % \
         block-bootstrap interval in brackets).\n\n| detector | worst pooled over recorded links \
         | worst link |\n| --- | --- | --- |\n",
    );
    for outcome in &study.outcomes {
        let Some(calibration) = &outcome.calibration else { continue };
        let pooled = worst(calibration.pooled.iter().map(|level| (0, level)));
        let recorded = calibration
            .traces
            .iter()
            .enumerate()
            .filter(|(trace, _)| study.replays[*trace].nature == Nature::Recorded)
            .flat_map(|(trace, levels)| levels.iter().map(move |level| (trace, level)));
        let link = worst(recorded).map(|(trace, level)| {
            format!("{}, {}", ratio(level), escaped(&study.replays[trace].name))
        });
        let _ = writeln!(
            text,
            "| {} | {} | {} |",
            outcome.spec.label,
            pooled.map_or("—".into(), |(_, level)| ratio(level)),
            link.unwrap_or("—".into())
        );
    }
}

fn worst<'a>(levels: impl Iterator<Item = (usize, &'a Level)>) -> Option<(usize, &'a Level)> {
    levels.max_by(|(_, a), (_, b)| a.ratio().total_cmp(&b.ratio()))
}

fn ratio(level: &Level) -> String {
    let scale = level.ratio() / level.frequency.max(f64::MIN_POSITIVE);
    let (low, high) = (level.interval.low * scale, level.interval.high * scale);
    format!("{} × [{}–{}] at φ = {}", short(level.ratio()), short(low), short(high), level.phi)
}

fn halves(study: &Study, text: &mut String) {
    text.push_str(
        "\n## Tuned on the first half, judged on the second\n\nEach recorded link gets the setting \
         that kept its first half within the budget. Mistakes per gap on the second half (mean \
         over links; worst link in brackets) / mean detection time in intervals. —: most links \
         are too short to be tuned for it, or no value of the setting meets it on one of \
         them.\n\n",
    );
    let budgets = [1e-2, 1e-3, 1e-4];
    text.push_str("| detector |");
    for budget in budgets {
        let _ = write!(text, " asked: {} |", rate(budget));
    }
    text.push_str("\n| --- | --- | --- | --- |\n");
    for outcome in &study.outcomes {
        let judged = aggregate::judged(study, outcome);
        let _ = write!(text, "| {} |", outcome.spec.label);
        for budget in budgets {
            let _ = match judged.iter().find(|judged| judged.budget == budget) {
                Some(j) => {
                    write!(
                        text,
                        " {} ({}) / {} |",
                        rate(j.mean_rate),
                        rate(j.worst_rate),
                        short(j.detection)
                    )
                }
                None => write!(text, " — |"),
            };
        }
        text.push('\n');
    }
}

fn caveats(study: &Study, text: &mut String) {
    text.push_str("\n## Caveats\n\n");
    let _ = writeln!(
        text,
        "- Recorded means read from a file. Some such files hold recorded pauses, or a recorded \
         link, under a modelled sender: the README beside the traces says which.\n- The first \
         {WARM_UP} heartbeats of each trace teach the detectors and are not judged; with \
         `--trace`, at most a fifth of them.\n- Synthetic \
         links are drawn from a random generator. They show one property each and prove nothing \
         about networks; they are never mixed with recorded ones in a number.\n- On one \
         stationary link a fixed timeout tuned with the recording at hand ties with everything; \
         chart 1 shows it. The differences are in chart 2, where one setting serves all \
         links, and in chart 3.\n- Lengths of time in the detectors' published defaults are \
         scaled to each link's interval, so that fast links can be compared at all.\n- A detector \
         that presumes a strict sending schedule (Chen, Bertier, 2W-FD) is at a disadvantage on \
         senders that wait for answers or pause. That is what it presumes, not an error.\n- \
         Normal tail and Cantelli bound set the same deadlines at different settings, so their \
         lines coincide; they differ in what their φ promises.\n- The Weibull detector fits a very long \
         tail where heartbeats arrive in bursts. Its figures depend on two limits that we chose, \
         the least gap and the greatest shape, so read its tuned row."
    );
    let in_tables =
        |trace: usize| study.long(study.replays[trace].nature).any(|long| long == trace);
    let short = (0..study.replays.len()).filter(|trace| !in_tables(*trace));
    let short: Vec<String> = short.map(|trace| escaped(&study.replays[trace].name)).collect();
    if !short.is_empty() {
        let _ = writeln!(
            text,
            "- Fewer than {ROWS_FOR_TABLE_MIN} heartbeats, so judged for calibration and by \
             themselves only: {}.",
            short.join(", ")
        );
    }
}

fn traces(study: &Study, text: &mut String) {
    text.push_str(
        "\n## Links\n\n| link | | heartbeats | lost | interval |\n| --- | --- | --- | --- | --- \
         |\n",
    );
    for replay in &study.replays {
        let lost = 100.0 * replay.lost as f64 / replay.rows as f64;
        let interval = seconds(replay.link.interval_ns * 1e-9);
        let (name, nature, rows) = (escaped(&replay.name), replay.nature.word(), replay.rows);
        let _ = writeln!(text, "| {name} | {nature} | {rows} | {lost:.2} % | {interval} |");
    }
}

fn detectors(study: &Study, text: &mut String) {
    text.push_str(
        "\n## Detectors\n\n| detector | name for `--detectors` | source, or tuned settings |\n| \
         --- | --- | --- |\n",
    );
    for outcome in &study.outcomes {
        let _ = writeln!(
            text,
            "| {} | `{}` | {} |",
            outcome.spec.label, outcome.spec.name, outcome.spec.source
        );
    }
}
