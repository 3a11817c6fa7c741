//! Shows what is in a file that needs options, and suggests them. Only these messages guess.

use std::collections::BTreeMap;

use super::grid::Grid;
use crate::error::{Fault, ParseError};
use crate::number::{Style, Unit};
use crate::readable::{grouped, quoted};
use crate::roles::{ROLES, Role, plain_name};
use crate::stamp::{Stamp, first_stamp};
use crate::text::without_colours;

const COLUMNS_SHOWN: usize = 40;
const MESSAGES_SHOWN: usize = 5;
const VALUES_SHOWN: usize = 4;
/// How many lines of each message are shown.
const EXAMPLES_SHOWN: usize = 2;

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
pub(super) fn of_table(problem: &str, grid: &Grid) -> Fault {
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
    text += &format!(
        "\nName the columns to read. A role is {ROLES}. Other columns are ignored, so name the one \
         that tells senders apart, and the one that marks failures"
    );
    let guesses =
        String::from_iter(guesses.iter().map(|(role, name)| format!("{}={name},", role.word())));
    Fault::OptionsNeeded { problem: text, options: format!("--columns {guesses}ROLE=COLUMN") }
}

/// Lists the commonest messages, and asks for a pattern.
pub(super) fn of_log(problem: &str, lines: &[(u64, &str)]) -> ParseError {
    let mut messages: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for (_, line) in lines {
        let line = without_colours(line);
        let words = line.split(|c: char| c.is_whitespace() || c == ',');
        let wording =
            String::from_iter(words.filter(|it| !it.contains(|c: char| c.is_ascii_digit())));
        messages.entry(wording).or_default().push(line.into_owned());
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
    text += &format!(
        "\nGive a regular expression that matches the heartbeats. Name its groups {ROLES}. The \
         group `.+` takes the rest of the line, so add any text that follows the sender's name"
    );
    let example = messages.first().map_or("", |examples| &examples[0]);
    let time = if first_stamp(example).is_some() { "" } else { r"(?<time>\S+) " };
    let before = example.split_once(" from ").and_then(|(before, _)| before.rsplit(' ').next());
    let options = match before.filter(|word| word.chars().all(char::is_alphabetic)) {
        Some(word) => format!(r"--pattern '{time}{word} from (?<client>.+)'"),
        None => format!(r"--pattern '{time}TEXT BEFORE THE SENDER (?<client>.+)'"),
    };
    Fault::OptionsNeeded { problem: text, options }.at(lines.first().map_or(1, |(line, _)| *line))
}
