//! Refuses a table in which a column without a known meaning tells several links apart. Their rows
//! would be merged, and the replies on one link would hide the outages of another.

use std::collections::BTreeMap;
use std::net::{IpAddr, SocketAddr};

use super::column::{Column, is_stamp};
use super::layout::Layout;
use super::names::{HOST, SOURCE, words};
use crate::error::{Fault, ParseError};
use crate::formats::words::{is_among, is_lost};
use crate::readable::quoted;
use crate::records::Record;

/// How many different names of a column are counted, and how many a refusal quotes.
const NAMES_MAX: usize = 1_024;
const NAMES_QUOTED: usize = 3;

/// The names in one unused column, counted separately for each host of the table.
pub(super) struct Links {
    column: Column,
    /// Whether the column is named for an end of a link, as `source` and `src_ip` are.
    is_an_end: bool,
    /// Whether its name ends in `id`, so that its numbers are names too.
    has_ids: bool,
    by_host: BTreeMap<usize, Names>,
}

#[derive(Default)]
struct Names {
    rows: usize,
    /// How many rows had no higher sequence number than the one before.
    unordered: usize,
    last_seq: u64,
    /// How often each name occurs, and its first line.
    counts: BTreeMap<String, (usize, u64)>,
    /// How often the name differed from the one before.
    changes: usize,
    last: String,
}

impl Links {
    pub(super) fn new(column: Column) -> Self {
        let words = words(&column.name);
        let fits = |word: &String| {
            is_among(word, &SOURCE) || is_among(word, &HOST) || is_among(word, &["name", "addr"])
        };
        Self {
            is_an_end: words.iter().any(|word| is_among(word, &SOURCE)) && words.iter().all(fits),
            has_ids: words.last().is_some_and(|word| word == "id"),
            column,
            by_host: BTreeMap::new(),
        }
    }

    pub(super) fn read(&mut self, host: usize, record: &Record, cells: &[&str]) {
        let cell = self.column.cell(cells);
        // In the row of a loss, other columns may hold an error or the router that reported it.
        if is_lost(cell) || (record.delay_ns.is_none() && !self.is_an_end && !self.has_ids) {
            return;
        }
        let names = self.by_host.entry(host).or_default();
        names.rows += 1;
        names.unordered += usize::from(record.seq <= names.last_seq);
        names.last_seq = record.seq;
        let is_name = cell.starts_with(char::is_alphabetic) || is_address(cell) || is_domain(cell);
        // Rows that one sequence numbers are one link, whichever worker has written them.
        let is_id = self.has_ids && 10 * names.unordered > names.rows.max(10);
        if is_name || is_id || self.is_an_end {
            names.count(cell, record.line.into());
        }
    }

    pub(super) fn check(&self, layout: &Layout) -> Result<(), ParseError> {
        for names in self.by_host.values() {
            let links = names.links(self.is_an_end);
            let Some(&(line, _)) = links.get(1) else { continue };
            let listed = links.iter().take(NAMES_QUOTED).map(|(_, it)| format!("`{}`", quoted(it)));
            let (column, found) = (self.column.name.clone(), Vec::from_iter(listed).join(", "));
            let fault = match &layout.host {
                Some(host) => Fault::SeveralLinks { column, host: host.name.clone(), found },
                None => Fault::UnusedHosts { column, found },
            };
            return Err(fault.at(line));
        }
        Ok(())
    }
}

impl Names {
    fn count(&mut self, name: &str, line: u64) {
        if name != self.last {
            self.changes += 1;
            name.clone_into(&mut self.last);
        }
        if let Some((count, _)) = self.counts.get_mut(name) {
            *count += 1;
        } else if self.counts.len() < NAMES_MAX {
            self.counts.insert(name.into(), (1, line));
        }
    }

    /// The recurring names that stand for links, in the order of their first lines.
    fn links(&self, is_an_end: bool) -> Vec<(u64, &str)> {
        // Plain words, such as `LTE` and `5G`, are links only if the rows keep taking turns.
        let takes_turns = 10 * self.changes > 9 * self.rows;
        // Numbered names, such as `web1`, may do so in any order. `run1` and `run2` take no turns.
        let is_mixed = 4 * self.changes > self.rows;
        let is_numbered = |name: &str| name.ends_with(|c: char| c.is_ascii_digit());
        let is_link = |name: &str| {
            is_an_end
                || is_domain(name)
                || is_address(name)
                || ((takes_turns || (is_mixed && is_numbered(name))) && !is_stamp(name))
        };
        let mut links = Vec::new();
        for (name, &(count, line)) in &self.counts {
            if count > 1 && is_link(name) {
                links.push((line, name.as_str()));
            }
        }
        links.sort_unstable();
        links
    }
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
