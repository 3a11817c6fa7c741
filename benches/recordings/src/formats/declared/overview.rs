//! Shows what is in a file that needs options, and suggests them. Only these messages guess.

use std::collections::BTreeMap;

use super::grid::Grid;
use crate::error::{Fault, ParseError};
use crate::hints::Hints;
use crate::number::{Style, Unit};
use crate::readable::{grouped, quoted};
use crate::roles::{ROLES, Role, plain_name};
use crate::stamp::{Stamp, first_stamp};

const COLUMNS_SHOWN: usize = 40;
const MESSAGES_SHOWN: usize = 5;
const VALUES_SHOWN: usize = 4;
/// How many lines of each message are shown.
const EXAMPLES_SHOWN: usize = 2;
/// Names mislead in a log of requests: JMeter's `timeStamp` is the start of a request, and its
/// `Latency` the time to the first byte. So the messages explain the roles, and propose none.
const ROLES_OF_REQUESTS: &str = "Give two of these three roles:
  sent: when the request started
  time: when its response was complete
  rtt: the time between those two, with its unit, as in rtt_ms or rtt_s
Add `status` for the value that shows whether a request succeeded, and list the successes with --ok.
benches/RECORDINGS.md has recipes for hey, JMeter, oha, vegeta, k6, HAProxy and nginx";

/// The first different values, each in backticks.
pub(super) fn some_values<'a>(values: impl Iterator<Item = &'a str>) -> String {
    let mut different = Vec::new();
    for value in values {
        if different.len() <= VALUES_SHOWN && !different.contains(&value) {
            different.push(value);
        }
    }
    let shown = different.iter().take(VALUES_SHOWN).map(|value| format!("`{}`", quoted(value)));
    let more = if different.len() > VALUES_SHOWN { ", …" } else { "" };
    Vec::from_iter(shown).join(", ") + more
}

/// Lists the columns, and asks for their roles.
pub(super) fn of_table(problem: &str, grid: &Grid, is_of_requests: bool) -> Fault {
    let mut text = format!("{problem}. The columns are:");
    let mut guesses: Vec<(Role, String)> = Vec::new();
    if grid.place_of("date").and(grid.place_of("time")).is_some() {
        guesses.push((Role::Time, "date+time".into()));
    }
    for place in 0..grid.names.len().min(COLUMNS_SHOWN) {
        let name = quoted(&grid.names[place]);
        text += &format!("\n  {:>2} {name}: {}", place + 1, some_values(grid.values(place)));
        let is_time = grid.values(place).next().is_some_and(|value| {
            Stamp::is_whole(value) || Unit::of_time_since_1970(value, Style::of(value)).is_some()
        });
        let role = Role::of_column(&name).or(is_time.then_some(Role::Time));
        let role = role
            .filter(|role| !matches!(role, Role::Time | Role::Sent) || !grid.is_constant(place));
        // With a status, only roles that exclude each other fail the check.
        let fits = |role: &Role| {
            let mut roles = Vec::from_iter(guesses.iter().map(|(role, _)| *role).chain([*role]));
            roles.extend((!roles.contains(&Role::Status)).then_some(Role::Status));
            Role::check(&roles).is_ok()
        };
        if let Some(role) = role.filter(fits) {
            let name = Some(plain_name(&name)).filter(|name| grid.place_of(name) == Some(place));
            let name = name.filter(|name| !name.is_empty());
            guesses.push((role, name.unwrap_or_else(|| (place + 1).to_string())));
        }
    }
    if is_of_requests {
        let problem = format!("{text}\nName the columns to read. {ROLES_OF_REQUESTS}");
        return Fault::OptionsNeeded {
            problem,
            options: "--columns ROLE=COLUMN,ROLE=COLUMN".into(),
        };
    }
    text += &format!(
        "\nName the columns to read. A role is {ROLES}. Other columns are ignored, so name the one \
         that tells senders apart, and the one that marks failures"
    );
    let guesses =
        String::from_iter(guesses.iter().map(|(role, name)| format!("{}={name},", role.word())));
    Fault::OptionsNeeded { problem: text, options: format!("--columns {guesses}ROLE=COLUMN") }
}

/// Lists the commonest messages, and asks for a pattern.
pub(super) fn of_log(problem: &str, lines: &[(u64, &str)], hints: &Hints) -> ParseError {
    let mut messages: BTreeMap<String, Vec<&str>> = BTreeMap::new();
    for (_, line) in lines {
        let words = line.split(|c: char| c.is_whitespace() || c == ',');
        let wording =
            String::from_iter(words.filter(|it| !it.contains(|c: char| c.is_ascii_digit())));
        messages.entry(wording).or_default().push(line);
    }
    let mut messages = Vec::from_iter(messages.into_values());
    messages.sort_by_key(|examples| std::cmp::Reverse(examples.len()));
    let mut text = format!(
        "{problem}. The commonest messages in the first {} lines are:",
        grouped(lines.len())
    );
    for examples in messages.iter().take(MESSAGES_SHOWN) {
        text += &format!("\n  {} like", grouped(examples.len()));
        for example in examples.iter().take(EXAMPLES_SHOWN) {
            // The end of a long line is more likely to name the sender than its start.
            let chars = Vec::from_iter(example.chars());
            let parts = chars.chunks(100).take(3).map(|part| quoted(&String::from_iter(part)));
            text += &format!("\n    {}", String::from_iter(parts));
        }
    }
    let line = lines.first().map_or(1, |(line, _)| *line);
    if hints.requests {
        let problem = format!(
            "{text}\nGive a regular expression that matches the requests, and name its groups. The \
             first timestamp\nof a line counts as `time` if that is needed. {ROLES_OF_REQUESTS}"
        );
        let options = r"--pattern 'TEXT (?<status>\d+) TEXT (?<rtt_UNIT>[\d.]+)'".into();
        return Fault::OptionsNeeded { problem, options }.at(line);
    }
    text += &format!(
        "\nGive a regular expression that matches the heartbeats. Name its groups {ROLES}. The \
         group `.+` takes the rest of the line, so add any text that follows the sender's name"
    );
    let example = messages.first().map_or("", |examples| examples[0]);
    let time = if first_stamp(example).is_some() { "" } else { r"(?<time>\S+) " };
    let before = example.split_once(" from ").and_then(|(before, _)| before.rsplit(' ').next());
    let options = match before.filter(|word| word.chars().all(char::is_alphabetic)) {
        Some(word) => format!(r"--pattern '{time}{word} from (?<client>.+)'"),
        None => format!(r"--pattern '{time}TEXT BEFORE THE SENDER (?<client>.+)'"),
    };
    Fault::OptionsNeeded { problem: text, options }.at(line)
}
