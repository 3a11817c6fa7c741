//! Refuses a table in which a column without a known meaning would change the result: it tells
//! hosts apart, or marks failures.

use std::collections::BTreeMap;
use std::net::{IpAddr, SocketAddr};

use super::column::{Column, is_stamp};
use super::layout::{Kind, Layout};
use super::names::{STATUS, words};
use crate::error::{Fault, ParseError};
use crate::formats::words::{is_among, is_up, names_failure};
use crate::readable::quoted;

/// How many different names of a column are counted, and how many a refusal quotes.
const NAMES_MAX: usize = 1_024;
const NAMES_QUOTED: usize = 3;

/// What one such column says in the rows that count as replies.
pub(super) struct Unused {
    column: Column,
    /// Whether its name ends in `id`, so that its numbers are names too.
    has_ids: bool,
    replies: usize,
    /// How many replies had no higher sequence number than the one before.
    unordered: usize,
    last_seq: u64,
    /// How often each name occurs, and its first line.
    names: BTreeMap<String, (usize, u64)>,
    /// How often the name differed from the one before.
    changes: usize,
    last_name: String,
    failures: usize,
    first_failure: Option<(u64, String)>,
}

impl Unused {
    pub(super) fn new(column: Column) -> Self {
        Self {
            has_ids: words(&column.name).last().is_some_and(|word| word == "id"),
            column,
            replies: 0,
            unordered: 0,
            last_seq: 0,
            names: BTreeMap::new(),
            changes: 0,
            last_name: String::new(),
            failures: 0,
            first_failure: None,
        }
    }

    pub(super) fn read_reply(&mut self, line: u64, seq: u64, cells: &[&str]) {
        let cell = self.column.cell(cells);
        self.replies += 1;
        self.unordered += usize::from(seq <= self.last_seq);
        self.last_seq = seq;
        if is_failure(cell) {
            self.failures += 1;
            self.first_failure.get_or_insert_with(|| (line, quoted(cell)));
        }
        let is_name = cell.starts_with(char::is_alphabetic) || is_address(cell) || is_domain(cell);
        // Rows that one sequence numbers are one link, whichever worker has written them.
        let is_id = self.has_ids && 10 * self.unordered > self.replies.max(10);
        if !is_name && !is_id {
            return;
        }
        if cell != self.last_name {
            self.changes += 1;
            cell.clone_into(&mut self.last_name);
        }
        if let Some((count, _)) = self.names.get_mut(cell) {
            *count += 1;
        } else if self.names.len() < NAMES_MAX {
            self.names.insert(cell.into(), (1, line));
        }
    }

    /// For a table that is read as one link.
    pub(super) fn check_hosts(&self, layout: &Layout) -> Result<(), ParseError> {
        // Plain words, such as `LTE` and `5G`, are hosts only if the rows keep taking turns.
        let takes_turns = layout.host.is_none() && 10 * self.changes > 9 * self.replies;
        // Numbered names, such as `web1`, may do so in any order. `run1` and `run2` take no turns.
        let is_mixed = layout.host.is_none() && 4 * self.changes > self.replies;
        let is_numbered = |name: &str| name.ends_with(|c: char| c.is_ascii_digit());
        // One host that is named in another column may have several addresses.
        let is_host = |name: &str| {
            is_domain(name)
                || (is_address(name) && layout.host.is_none())
                || ((takes_turns || (is_mixed && is_numbered(name))) && !is_stamp(name))
        };
        let mut hosts = Vec::new();
        for (name, &(count, line)) in &self.names {
            if count > 1 && is_host(name) {
                hosts.push((line, format!("`{}`", quoted(name))));
            }
        }
        hosts.sort();
        let Some(&(line, _)) = hosts.get(1) else { return Ok(()) };
        let found = Vec::from_iter(hosts.into_iter().take(NAMES_QUOTED).map(|(_, name)| name));
        Err(Fault::UnusedHosts { column: self.column.name.clone(), found: found.join(", ") }
            .at(line))
    }

    pub(super) fn check_failures(&self, layout: &Layout) -> Result<(), ParseError> {
        let Some((line, found)) = self.first_failure.clone() else { return Ok(()) };
        let has_both_times = layout.kind == Kind::Arrivals && layout.time.is_some();
        // A named column that is mostly false is a flag such as `duplicate`, and so is any beside a
        // column of outcomes.
        let is_flag = is_among(&found, &["false"])
            && layout.header.is_some()
            && (2 * self.failures > self.replies || layout.outcome.is_some());
        if has_both_times || is_flag || self.failures == self.replies {
            return Ok(());
        }
        let column = self.column.name.clone();
        if is_among(&column, &STATUS) {
            return Err(
                Fault::StatusUnclear { column, found, value: layout.value.name.clone() }.at(line)
            );
        }
        Err(Fault::UnusedFailure { column, found }.at(line))
    }
}

/// Whether a cell has a whole word for a failure. `download` has none, and `0% loss` is none.
fn is_failure(cell: &str) -> bool {
    let number = cell.split([' ', '%']).next().and_then(|first| first.parse::<f64>().ok());
    let text = cell.trim_start_matches(|c: char| !c.is_alphabetic());
    if text.is_empty() || number == Some(0.0) {
        return false;
    }
    let is_known = |word: &String| is_up(word) == Some(false) || is_among(word, &["no", "loss"]);
    is_up(text) == Some(false) || (names_failure(text) && words(text).iter().any(is_known))
}

fn is_address(cell: &str) -> bool {
    cell.parse::<IpAddr>().is_ok() || cell.parse::<SocketAddr>().is_ok()
}

/// Whether a cell is like `db.example`, or is a URL. The name of a file is not.
fn is_domain(cell: &str) -> bool {
    let Some((name, ending)) = cell.rsplit_once('.') else { return false };
    let is_name = name.chars().all(|c| c.is_alphanumeric() || "-.".contains(c))
        && ending.len() > 1
        && ending.chars().all(|c| c.is_ascii_alphabetic())
        && !is_among(ending, &["csv", "tsv", "txt", "log", "json", "pcap", "gz"]);
    is_name || cell.contains("://")
}
