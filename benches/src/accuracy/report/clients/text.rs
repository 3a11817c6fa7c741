//! What the report says about a server's log. Each sentence is derived from the figures.

use crate::accuracy::answer::choice::Row;
use crate::accuracy::baselines::fixed;
use crate::accuracy::clients::answer::Answer;
use crate::accuracy::report::choice::{Terms, first_sentence, mark_of_present, reasons};
use crate::accuracy::report::phrases::{counted, mistakes, time};
use crate::accuracy::report::results::{self, Entry};
use crate::accuracy::report::settings::in_rust;
use crate::accuracy::report::text::Block;
use crate::number::{grouped, seconds, short};

const TERMS: Terms = Terms {
    ours: "PeerSet",
    mistake: "false suspicion",
    wait: "silence",
    default_budget: "one in 10,000 heartbeats",
};

pub(super) fn recorded(answer: &Answer) -> String {
    format!(
        "{} heartbeats from {} clients in {}, one every {} from each.",
        grouped(answer.heartbeats),
        grouped(answer.clients),
        time(answer.length),
        time(answer.interval)
    )
}

pub(super) fn entries(answer: &Answer) -> Vec<Entry> {
    let entry = |&(row, in_table): &(Row, bool)| {
        let (detector, name) = match row.threshold {
            Some(threshold) => (("peer-set", "PeerSet"), format!("PeerSet, φ {threshold}")),
            None => ((fixed::SPEC.name, fixed::SPEC.label), fixed::SPEC.label.into()),
        };
        let name = name + mark_of_present(&answer.choice, &row);
        let (timeout, rate) = (row.timeout, row.mistakes as f64 * 3_600.0 / answer.judged_length());
        let detection = seconds(answer.detection(&row));
        let cells = [name, seconds(timeout), detection, mistakes(row.mistakes, rate)];
        let is_advised = row == answer.choice.advised;
        Entry { detector, timeout, rate, cells, in_table, is_advised, ..Entry::default() }
    };
    answer.rows.iter().map(entry).collect()
}

pub(super) fn table(answer: &Answer) -> Vec<Block> {
    vec![results::table(&entries(answer)), Block::Notes(notes(answer))]
}

fn notes(answer: &Answer) -> Vec<String> {
    let limit = time(answer.limit);
    let mut notes = vec![format!(
        "Measured for the whole server after a warm-up of {}. A set waits for at most {limit}.",
        time(answer.warm_up),
    )];
    if answer.absences > 0 {
        notes.push(format!(
            "The log also has {} of more than {limit}, which neither the rows nor the budget \
             include. If those clients were alive, give a longer --timeout-max.",
            counted(answer.absences as u64, "absence")
        ));
    }
    if answer.outages > 0 {
        notes.push(format!(
            "Silences that most clients had in common, as in a pause or an outage of the server, \
             are not counted: {}.",
            grouped(answer.outages)
        ));
    }
    notes
}

/// The first sentence, the code to copy, and the reasons and warnings.
pub(super) fn advice(answer: &Answer) -> Vec<Block> {
    let mut lead = first_sentence(&answer.choice, &TERMS);
    if answer.absences as f64 > answer.choice.goal.allowed {
        lead = format!(
            "Apart from {} of more than {}, after which the clients returned: {lead}",
            counted(answer.absences as u64, "absence"),
            time(answer.limit)
        );
    }
    if let Some(length) = answer.cut_off {
        lead = format!(
            "Timeouts longer than {} cannot be judged on this log, so the advice is uncertain: \
             {lead}",
            time(length)
        );
    }
    let mut blocks = vec![
        Block::Lead(lead),
        Block::Rust(code(answer)),
        Block::Paragraph(reasons(&answer.choice, &TERMS)),
    ];
    if let Some(length) = answer.cut_off {
        blocks.push(Block::Paragraph(format!(
            "The log seems to be cut off at {}: many silences are nearly that long, and hardly any is \
             longer. If the server disconnects clients after that time, the log lacks its present \
             false suspicions, and longer timeouts look more accurate than they are.",
            time(length)
        )));
    }
    if let Some(others) = answer.other_intervals {
        blocks.push(Block::Paragraph(format!(
            "The clients use different intervals: {} % of them send at another one, such as {}. A \
             `PeerSet` is meant for one interval, so split the log, and use a set for each.",
            short(100.0 * others.share),
            time(others.typical)
        )));
    }
    if !answer.disconnects {
        blocks.push(Block::Paragraph(
            "If your server closes the connections of its suspects, as it does with a \
             `ConnectionSet`, run this again with `--disconnects`."
                .into(),
        ));
    }
    blocks
}

fn code(answer: &Answer) -> String {
    let Some(threshold) = answer.choice.advised.threshold else {
        return format!("let timeout = {};", in_rust(answer.choice.fixed));
    };
    let mut code =
        format!("let config = phi_detector::Config::recommended({})", in_rust(answer.interval));
    if let Some(min) = answer.timeout_min {
        code += &format!("\n    .timeout_min({})", in_rust(min));
    }
    code += &format!("\n    .timeout_max({});\n", in_rust(answer.limit));
    let set = if answer.disconnects { "ConnectionSet" } else { "PeerSet" };
    code + &format!("let clients = phi_detector::{set}::new(config, {threshold:?})?;")
}
