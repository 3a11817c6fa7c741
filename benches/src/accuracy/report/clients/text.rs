//! What the report says about a server's log. Each sentence is derived from the figures.

use crate::accuracy::answer::Basis;
use crate::accuracy::baselines::fixed;
use crate::accuracy::clients::answer::{Answer, Row};
use crate::accuracy::clients::replay::Score;
use crate::accuracy::clients::verdict::{Choice, Verdict};
use crate::accuracy::report::phrases::{counted, hourly, mistakes, time};
use crate::accuracy::report::results::{self, Entry};
use crate::accuracy::report::settings::{as_option, in_rust};
use crate::accuracy::report::text::Block;
use crate::number::{grouped, seconds, short};

/// A log confirms a budget only if that allows so many false suspicions in it. If it then has none,
/// the confidence is 95 %.
const ALLOWED_MIN: f64 = 3.0;

pub(super) fn recorded(answer: &Answer) -> String {
    format!(
        "{} heartbeats from {} clients in {}, one every {} from each.",
        grouped(answer.heartbeats),
        grouped(answer.clients),
        time(answer.length),
        time(answer.settings.interval)
    )
}

pub(super) fn entries(answer: &Answer) -> Vec<Entry> {
    let advised = answer.advised();
    let entry = |row: &Row| {
        let (detector, name) = match row.threshold {
            Some(threshold) => (("peer-set", "PeerSet"), format!("PeerSet, φ {threshold}")),
            None => ((fixed::SPEC.name, fixed::SPEC.label), fixed::SPEC.label.into()),
        };
        let Score { timeout, mistakes: count } = row.score;
        let rate = count as f64 * 3_600.0 / answer.judged_length();
        let cells =
            [name, seconds(timeout), seconds(answer.detection(&row.score)), mistakes(count, rate)];
        let (in_table, is_advised) = (row.in_table, Some(row) == advised);
        Entry { detector, timeout, rate, cells, in_table, is_advised, ..Entry::default() }
    };
    answer.rows.iter().map(entry).collect()
}

pub(super) fn table(answer: &Answer) -> Vec<Block> {
    vec![results::table(&entries(answer)), Block::Notes(notes(answer))]
}

fn per_hour(answer: &Answer, count: f64) -> String {
    hourly(count * 3_600.0 / answer.judged_length())
}

fn notes(answer: &Answer) -> Vec<String> {
    let limit = time(answer.settings.timeout_max);
    let mut notes = vec![format!(
        "Measured for the whole server after a warm-up of {}. No timeout is longer than {limit} \
         (--timeout-max).",
        time(answer.warm_up),
    )];
    if answer.reconnections > 0 {
        notes.push(format!(
            "Each row includes {} of more than {limit}. Such a silence is a false suspicion, unless \
             the client really was gone and has reconnected.",
            counted(answer.reconnections as u64, "silence")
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

pub(super) fn advice(answer: &Answer) -> Vec<Block> {
    let mut blocks = Vec::from_iter(too_short(answer).map(Block::Lead));
    if answer.longer_limit.is_none() {
        let basis = margin(answer) + &origin_of_threshold(answer);
        blocks.extend([Block::Lead(comparison(answer)), Block::Paragraph(basis)]);
    }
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
    if let Some(option) = longer_limit(answer) {
        blocks.extend(too_many_longer(answer, &option));
        return blocks;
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

/// The option with which to run the program again, if the log allows no advice without it.
pub fn longer_limit(answer: &Answer) -> Option<String> {
    answer.longer_limit.map(|limit| format!("--timeout-max {}", as_option(limit)))
}

fn too_many_longer(answer: &Answer, option: &str) -> [Block; 2] {
    let limit = time(answer.settings.timeout_max);
    let budget = match answer.allowed {
        Some(_) => "your budget",
        None => "the default budget of one in 10,000 heartbeats",
    };
    let lead = format!(
        "Do not shorten your timeout: the log has {} of more than {limit}, or {} an hour, and \
         {budget} allows {}. They may be lost heartbeats of live clients.",
        counted(answer.reconnections as u64, "silence"),
        per_hour(answer, answer.reconnections as f64),
        grouped(answer.reconnections_max)
    );
    let next = format!(
        "If you know that they are reconnections, subtract them from each row, and choose from the \
         table. Otherwise run this again with `{option}`."
    );
    [Block::Lead(lead), Block::Paragraph(next)]
}

fn too_short(answer: &Answer) -> Option<String> {
    let allowed = answer.allowed.filter(|allowed| *allowed < ALLOWED_MIN)?;
    Some(format!(
        "The log is too short to confirm your budget of {} false suspicions an hour. That takes \
         about {} after the warm-up, and the log has {}.",
        per_hour(answer, allowed),
        seconds(answer.judged_length() * ALLOWED_MIN / allowed),
        seconds(answer.judged_length())
    ))
}

fn comparison(answer: &Answer) -> String {
    let Verdict { threshold, fixed, choice, .. } = answer.verdict;
    let (best_set, best_fixed) = (&answer.set(threshold).score, &answer.fixed(fixed).score);
    let conclusion = match choice {
        Choice::Set if answer.set(answer.settings.threshold).score.timeout > best_fixed.timeout => {
            "a `PeerSet` can be faster than a fixed timeout, but it is slower with the advised \
             threshold"
        }
        Choice::Set => "a `PeerSet` is better than a fixed timeout",
        Choice::Fixed(_) => {
            "a `PeerSet` is not clearly better, so use a fixed timeout, which is simpler"
        }
    };
    let accuracy = match answer.set(answer.settings.threshold).score.mistakes {
        0 => "Without a false suspicion".into(),
        count => format!("With at most {}", counted(count, "false suspicion")),
    };
    format!(
        "On this log, {conclusion}. {accuracy}, a set with a threshold of {threshold} detects a crash \
         after {}. The shortest fixed timeout that is as accurate is {}, and takes {}.",
        seconds(answer.detection(best_set)),
        seconds(best_fixed.timeout),
        seconds(answer.detection(best_fixed))
    )
}

/// Why the advice is slower than a row that is as accurate.
fn margin(answer: &Answer) -> String {
    let Verdict { threshold, fixed, silence, choice } = answer.verdict;
    let advised = answer.settings.threshold;
    match choice {
        Choice::Fixed(timeout) if timeout > fixed => format!(
            "That timeout is chosen in hindsight, so the advised one of {} waits {} longer than the \
             silence of {} that it must outlast. ",
            time(timeout),
            time(timeout.saturating_sub(silence)),
            time(silence)
        ),
        Choice::Set if threshold != advised => format!(
            "A threshold of {threshold} is as accurate only in hindsight, so {advised} is advised, \
             which waits {} longer on average. ",
            seconds(answer.set(advised).score.timeout - answer.set(threshold).score.timeout)
        ),
        _ => String::new(),
    }
}

fn origin_of_threshold(answer: &Answer) -> String {
    let threshold = answer.settings.threshold;
    let Some(allowed) = answer.allowed else {
        return format!(
            "The usual threshold is {threshold}. To choose one for the false suspicions that you \
             accept on the whole server, add an option such as `--budget 10/hour`."
        );
    };
    let budget = format!("your budget of {} an hour", per_hour(answer, allowed));
    let mut text = match answer.basis {
        Basis::Raised => format!(
            "The threshold was raised to {threshold}, so that the set stayed within {budget}."
        ),
        _ => format!("The threshold of {threshold} is calculated from {budget}."),
    };
    let mistakes = answer.set(threshold).score.mistakes;
    if mistakes as f64 > allowed.round() {
        text += &format!(
            " The set exceeds it on this log, even with a higher threshold: it makes {}, and the \
             budget allows {}.",
            counted(mistakes, "false suspicion"),
            grouped(allowed.round() as usize)
        );
    }
    text
}

fn code(answer: &Answer) -> String {
    if let Choice::Fixed(timeout) = answer.verdict.choice {
        return format!("let timeout = {};", in_rust(timeout));
    }
    let settings = &answer.settings;
    let mut code =
        format!("let config = phi_detector::Config::recommended({})", in_rust(settings.interval));
    if let Some(min) = answer.timeout_min {
        code += &format!("\n    .timeout_min({})", in_rust(min));
    }
    code += &format!("\n    .timeout_max({});\n", in_rust(settings.timeout_max));
    let set = if answer.disconnects { "ConnectionSet" } else { "PeerSet" };
    code + &format!("let clients = phi_detector::{set}::new(config, {:?})?;", settings.threshold)
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::accuracy::answer::Question;
    use crate::accuracy::answer::budget::Budget;
    use crate::accuracy::clients::tests::{answer, log, stalls};
    use crate::accuracy::report::text::plain;

    #[test]
    fn the_set_wins_on_mixed_clients_and_a_fixed_timeout_on_equal_ones() {
        let mixed = comparison(&answer(log(stalls)));
        assert!(mixed.contains("a `PeerSet` is better than a fixed timeout"), "{mixed}");
        let equal = comparison(&answer(log(|_, _, random| if random < 0.01 { 2.0 } else { 1.0 })));
        assert!(equal.contains("so use a fixed timeout"), "{equal}");
    }

    #[test]
    fn a_set_is_not_called_better_if_the_advised_one_is_slower() {
        let mut answer = answer(log(stalls));
        let (threshold, fixed) = (answer.settings.threshold, answer.verdict.fixed);
        let advised = answer.rows.iter_mut().find(|row| row.threshold == Some(threshold));
        advised.unwrap().score.timeout = fixed.as_secs_f64() + 1.0;
        assert!(comparison(&answer).contains("it is slower with the advised threshold"));
    }

    #[test]
    fn a_fixed_timeout_that_wins_is_advised_and_printed() {
        let answer = answer(log(|_, _, random| if random < 0.01 { 2.0 } else { 1.0 }));
        let said = plain(&table(&answer)) + &plain(&advice(&answer));
        assert!(
            said.contains("→ fixed timeout (advised)") && said.contains("let timeout = Dur"),
            "{said}"
        );
    }

    #[test]
    fn many_longer_silences_are_shown_and_allow_no_advice() {
        let lossy = || log(|_, _, random| if random < 0.01 { 2.0 } else { 1.0 + random / 100.0 });
        let with_limit = |limit| {
            let question = Question { timeout_max: Some(limit), ..Question::default() };
            Answer::new(lossy(), &question, true).unwrap()
        };
        let answer = with_limit(Duration::from_millis(1_500));
        let said = plain(&table(&answer)) + &plain(&advice(&answer));
        assert!(
            said.contains(&format!("Each row includes {} silences", grouped(answer.reconnections))),
            "{said}"
        );
        assert!(["none", "advised", "let "].iter().all(|it| !said.contains(it)), "{said}");
        assert_eq!(longer_limit(&answer).unwrap(), "--timeout-max 4s");
        let answer = with_limit(Duration::from_secs(4));
        assert!(answer.advised().unwrap().score.timeout > 2.0);
    }

    #[test]
    fn a_strict_budget_does_not_make_the_set_lose_to_a_slower_timeout() {
        let question =
            Question { budget: Some(Budget::PerSecond(1.0 / 3_600.0)), ..Question::default() };
        let answer = Answer::new(log(stalls), &question, false).unwrap();
        let said = plain(&advice(&answer));
        assert!(said.trim_start().starts_with("The log is too short"), "{said}");
        let advised = answer.advised().unwrap().score;
        let as_accurate = answer.rows.iter().find(|row| row.score.mistakes <= advised.mistakes);
        assert!(
            as_accurate.unwrap().threshold.is_some() && answer.verdict.choice == Choice::Set,
            "{said}"
        );
    }
}
