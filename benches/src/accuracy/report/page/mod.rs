//! Writes `report.html`: one file with its data, style and script, which needs no network.
//!
//! Everything that comes from outside, such as the name of a file, is in the JSON data. The script
//! puts it into the page as text only.

use serde_json::{Value, json};

use super::results::{self, Entry, rounded};
use super::text::Block;
use super::{Context, advice, aggregate, holdout, measurement, overview, recording, settings};
use crate::accuracy::answer::{Answer, Replayed, Trial, silences};
use crate::accuracy::baselines::fixed;
use crate::accuracy::detector::Spec;
use crate::accuracy::replay::Replay;
use crate::accuracy::study::{Origin, Outcome, Study};
use crate::accuracy::timeline;
use crate::accuracy::trace::Nature;
use crate::number::{grouped, short};

/// The detectors that the list of a link has already.
const MAIN: [&str; 3] = ["ours", "ours-recommended", "fixed"];

pub(super) fn html(study: &Study, answers: &[(usize, Answer)], context: &Context) -> String {
    let all = (answers.len() > 1).then(|| all_recordings(study, answers, context));
    let each = answers.iter().map(|(trace, answer)| recording(study, *trace, answer, context));
    let views = Vec::from_iter(all.into_iter().chain(each));
    with_views("Accuracy against timeout length", &views, &context.command, context.quick_rows)
}

/// A page with a list from which to choose one of the `views`.
pub(super) fn with_views(
    title: &'static str,
    views: &[Value],
    command: &str,
    quick_rows: Option<usize>,
) -> String {
    let mut command = format!("Written by: {command}.");
    if let Some(rows) = quick_rows {
        command +=
            &format!(" It used only the first {} heartbeats of each recording.", grouped(rows));
    }
    format!(
        include_str!("page.html"),
        title = title,
        style = include_str!("page.css"),
        script = concat!(include_str!("draw.js"), include_str!("text.js"), include_str!("page.js")),
        // Without `<`, no text in the data can end the element that holds it.
        data = json!({ "command": command, "views": views }).to_string().replace('<', "\\u003c"),
    )
}

/// Each detector with one setting for all links. Its timeouts are in intervals.
fn all_recordings(study: &Study, answers: &[(usize, Answer)], context: &Context) -> Value {
    let words = |rate| short(rate) + " per 1,000 heartbeats";
    let entry = |spec: &Spec, knob, timeout, rate| {
        let setting = format!("{} {}", short(knob), spec.knob.unit);
        // The page shows no detection time for several links.
        let cells = [setting, short(timeout) + " intervals", String::new(), words(rate)];
        Entry { detector: (spec.name, spec.label), timeout, rate, cells, ..Entry::default() }
    };
    let links = study.long(Nature::Recorded).map(|trace| &study.replays[trace]);
    let links = Vec::from_iter(links.map(|it| (it.interval(), silences::waits(it, it.gaps()))));
    let rate_of_fixed = |intervals: f64| {
        let rates = links.iter().map(|(interval, waits)| {
            1e3 * waits.mistakes_at(intervals * interval) as f64 / waits.count() as f64
        });
        rates.fold(0.0, f64::max)
    };
    let mut shown = [&MAIN[..], &context.added].concat();
    let mut entries = Vec::new();
    for outcome @ Outcome { spec, .. } in &study.outcomes {
        let gets_steps = spec.name != fixed::SPEC.name
            && shown.contains(&spec.name)
            && study.outcome(fixed::SPEC.name).is_some();
        for it in aggregate::shared(study, outcome, Nature::Recorded) {
            entries.push(entry(spec, it.knob, it.timeout, 1e3 * it.worst_rate));
            // Without a step of its own length, a setting could seem to win between two steps.
            if gets_steps {
                entries.push(entry(
                    &fixed::SPEC,
                    it.timeout,
                    it.timeout,
                    rate_of_fixed(it.timeout),
                ));
            }
        }
    }
    let start = overview::lead_timeout(study).unwrap_or(10.0);
    if MAIN.iter().all(|name| study.outcome(name).is_none()) {
        shown.extend(study.outcomes.iter().map(|outcome| outcome.spec.name));
    }
    json!({
        "name": format!("all {} recordings", answers.len()),
        "isOfAll": true,
        "lead": blocks(overview::lead(study).as_slice()),
        "recorded": format!(
            "In the chart, each detector has one setting for the {} that are long enough.",
            study.long(Nature::Recorded).count()
        ),
        "measurement": blocks(&overview::recordings(&study.replays, answers)),
        "overview": blocks(&overview::known_detectors(study, context.advice_first)),
        "chart": results::chart(&entries, &shown, start, |at| words(rate_of_fixed(at))),
    })
}

fn recording(study: &Study, trace: usize, answer: &Answer, context: &Context) -> Value {
    let (replay, advice) = (&study.replays[trace], &answer.advice);
    let mut entries = measurement::entries(replay, advice);
    for Outcome { spec, points, .. } in
        study.outcomes.iter().filter(|it| !MAIN.contains(&it.spec.name))
    {
        for point in points.iter().filter(|it| it.trace == trace && it.origin == Origin::Grid) {
            let setting = format!("{} {}", short(point.knob), spec.knob.unit);
            let trial = Trial::new(point.knob, &point.qos, replay);
            let entry = measurement::entry(replay, setting, &trial);
            entries.push(Entry { detector: (spec.name, spec.label), ..entry });
        }
    }
    let fixed = Vec::from_iter(advice.fixed.into_iter().flat_map(settings::for_fixed));
    let mut cluster = settings::for_cluster(replay, &advice.cluster);
    cluster.extend(settings::for_builder(replay, &advice.cluster));
    let waits = silences::waits(replay, replay.gaps());
    let of_fixed = super::phrases::of_fixed(&waits, replay.judged_length());
    let first_judged_ns = replay.arrivals[replay.first_gap].received_ns;
    json!({
        "name": replay.name,
        "recorded": measurement::recorded(replay),
        "measurement": blocks(&measurement::table(replay, advice)),
        "chart": results::chart(&entries, &context.added, f64::INFINITY, of_fixed),
        "cluster": blocks(&cluster),
        "bounded": answer.bounded.iter().map(|row| bounded(replay, row)).collect::<Value>(),
        "advisedAt": answer.advised_at,
        "fixed": blocks(&fixed),
        "budget": blocks(&advice::budget(replay, advice)),
        "holdout": blocks(&holdout::section(&answer.holdout)),
        "outline": blocks(&recording::outline(replay)),
        "readAs": replay.read_as,
        "length": replay.length(),
        "firstJudgedBin": timeline::bin(&replay.span_ns, first_judged_ns),
        "silences": silences::by_bin(replay).into_iter().map(rounded).collect::<Vec<_>>(),
    })
}

/// Each threshold at one longest timeout, with its settings to copy.
fn bounded(replay: &Replay, row: &[Replayed]) -> Value {
    let position = |replayed: &Replayed| {
        json!({
            "threshold": replayed.settings.threshold,
            "limit": settings::longest_timeout(&replayed.settings, super::phrases::time),
            "text": blocks(&advice::settings(replay, replayed)),
        })
    };
    row.iter().map(position).collect()
}

/// Each block as its kind and its content, for `text.js`.
pub(super) fn blocks(blocks: &[Block]) -> Value {
    let block = |block: &Block| match block {
        Block::Heading(title) => json!(["heading", title]),
        Block::Lead(words) => json!(["lead", words]),
        Block::Paragraph(words) => json!(["paragraph", words]),
        Block::List(items) => json!(["list", items]),
        Block::Rust(code) => json!(["code", code]),
        Block::Options(words, options) => json!(["paragraph", format!("{words} `{options}`")]),
        Block::Table(rows) => json!(["table", rows]),
        Block::MarkedTable(rows, marked) => json!(["table", rows, marked]),
        Block::Notes(notes) => json!(["notes", notes]),
    };
    blocks.iter().map(block).collect()
}
