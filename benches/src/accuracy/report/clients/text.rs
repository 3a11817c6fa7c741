//! What the report says about a server's log. Each sentence is derived from the figures.

use crate::accuracy::answer::Basis;
use crate::accuracy::clients::answer::{Answer, Row};
use crate::accuracy::report::conclusion::ALIKE;
use crate::accuracy::report::phrases::{counted, time};
use crate::accuracy::report::settings::in_rust;
use crate::accuracy::report::text::Block;
use crate::number::{grouped, seconds, short};

pub(super) fn recorded(answer: &Answer) -> String {
    format!(
        "{} heartbeats from {} clients in {}, one every {} from each.",
        grouped(answer.heartbeats),
        grouped(answer.clients),
        time(answer.length),
        time(answer.settings.interval)
    )
}

pub(super) fn table(answer: &Answer) -> Vec<Block> {
    let is_advised = |row: &Row| row.threshold == Some(answer.settings.threshold);
    let cells = |row: &Row| {
        let name = match row.threshold {
            Some(threshold) if is_advised(row) => format!("PeerSet, φ {threshold} (advised)"),
            Some(threshold) => format!("PeerSet, φ {threshold}"),
            None => "fixed timeout".into(),
        };
        let mistakes = match row.score.mistakes {
            0 => "none".into(),
            count => {
                format!("{} ({} an hour)", grouped(count as usize), per_hour(answer, count as f64))
            }
        };
        vec![name, seconds(row.score.timeout), seconds(answer.detection(&row.score)), mistakes]
    };
    let names = ["detector", "mean timeout", "crash detected after", "false suspicions"];
    let mut rows = vec![names.map(String::from).to_vec()];
    rows.extend(answer.rows.iter().map(cells));
    let advised = answer.rows.iter().take_while(|row| !is_advised(row)).count();
    vec![Block::MarkedTable(rows, 1 + advised), Block::Notes(notes(answer))]
}

fn per_hour(answer: &Answer, count: f64) -> String {
    let rate = count * 3_600.0 / answer.judged_length();
    if rate < 1_000.0 { short(rate) } else { grouped(rate.round() as usize) }
}

fn notes(answer: &Answer) -> Vec<String> {
    let mut notes = vec![
        format!(
            "Measured for the whole server after a warm-up of {}. No timeout is longer than {} \
             (--timeout-max).",
            time(answer.warm_up),
            time(answer.settings.timeout_max)
        ),
        format!(
            "Longer silences, which may be reconnections and are not counted above: {}.",
            grouped(answer.reconnections)
        ),
    ];
    if answer.outages > 0 {
        notes.push(format!(
            "Silences that most clients had in common, as in a pause or an outage of the server, \
             are not counted either: {}.",
            grouped(answer.outages)
        ));
    }
    notes
}

pub(super) fn advice(answer: &Answer) -> Vec<Block> {
    let mut blocks = vec![Block::Lead(comparison(answer)), Block::Paragraph(basis(answer))];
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
    blocks.push(Block::Paragraph("Settings to copy:".into()));
    blocks.push(Block::Rust(code(answer)));
    if !answer.disconnects {
        blocks.push(Block::Paragraph(
            "If your server closes the connections of its suspects, as it does with a \
             `ConnectionSet`, run this again with `--disconnects`."
                .into(),
        ));
    }
    blocks
}

fn comparison(answer: &Answer) -> String {
    let (set, fixed) = (&answer.advised, &answer.best_fixed);
    let (set_after, fixed_after) =
        (seconds(answer.detection(set)), seconds(answer.detection(fixed)));
    let (threshold, timeout) = (answer.settings.threshold, seconds(fixed.timeout));
    if fixed.timeout > ALIKE * set.timeout {
        return format!(
            "On this log, a `PeerSet` is better than a fixed timeout. With a threshold of \
             {threshold}, it detects a crash after {set_after}. A fixed timeout has to be {timeout} \
             to be as accurate, and then takes {fixed_after}."
        );
    }
    let verdict = if set.timeout > ALIKE * fixed.timeout { "better than" } else { "as well as" };
    format!(
        "On this log, a fixed timeout does {verdict} a `PeerSet`. A timeout of {timeout} is as \
         accurate as a threshold of {threshold}, and detects a crash after {fixed_after}, where the \
         set takes {set_after}. That timeout is chosen in hindsight, so leave a margin."
    )
}

fn basis(answer: &Answer) -> String {
    let Some(allowed) = answer.allowed else {
        return "This is the usual threshold. To choose one for the false suspicions that you accept \
                on the whole server, add an option such as `--budget 10/hour`."
            .into();
    };
    let budget = format!("your budget of {} an hour", per_hour(answer, allowed));
    let mut text = match answer.basis {
        Basis::Raised => format!("The threshold was raised until the set stayed within {budget}."),
        _ => format!("The threshold is calculated from {budget}."),
    };
    if answer.advised.mistakes as f64 > allowed.round() {
        text += &format!(
            " The set exceeds it on this log, even with a higher threshold: it makes {}, and the \
             budget allows {}.",
            counted(answer.advised.mistakes, "false suspicion"),
            grouped(allowed.round() as usize)
        );
    } else if allowed < 1.0 {
        text += " The log is too short to confirm a rate as low as that.";
    }
    text
}

fn code(answer: &Answer) -> String {
    let settings = &answer.settings;
    let mut code =
        format!("let config = phi_detector::Config::recommended({})", in_rust(settings.interval));
    if settings.timeout_min() == settings.timeout_max {
        code += &format!("\n    .timeout_min({})", in_rust(settings.timeout_min()));
    }
    code += &format!("\n    .timeout_max({});\n", in_rust(settings.timeout_max));
    let set = if answer.disconnects { "ConnectionSet" } else { "PeerSet" };
    code + &format!("let clients = phi_detector::{set}::new(config, {:?})?;", settings.threshold)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::accuracy::clients::tests::{answer, log, stalls};

    #[test]
    fn the_set_wins_on_mixed_clients_and_a_fixed_timeout_on_equal_ones() {
        let mixed = comparison(&answer(log(stalls)));
        assert!(mixed.contains("a `PeerSet` is better than a fixed timeout"), "{mixed}");
        let equal = comparison(&answer(log(|_, _, random| if random < 0.01 { 2.0 } else { 1.0 })));
        assert!(equal.contains("a fixed timeout does better than a `PeerSet`"), "{equal}");
    }
}
