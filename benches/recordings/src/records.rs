//! What the lines of a file say about its heartbeats, whatever its format.

use std::borrow::Cow;
use std::collections::HashMap;

use crate::error::{Fault, ParseError};
use crate::notes::Notes;
use crate::numbering::Numbering;
use crate::readable::{moment, quoted};
use crate::stamp::Clock;
use crate::trace::ARRIVALS_MIN;

/// The most heartbeats of a file, lost ones included: over a day at an interval of 10 ms.
pub(crate) const HEARTBEATS_MAX: usize = 10_000_000;
/// Enough for a whole subnet of the usual size.
pub(crate) const HOSTS_MAX: usize = 256;
/// As many as a `PeerSet` holds by default.
pub(crate) const CLIENTS_MAX: usize = 1_000_000;

/// What one line says about a heartbeat. A request is a heartbeat, and its reply is the arrival.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Record {
    pub(crate) seq: u64,
    /// Its timestamp. Differences between timestamps do not overflow.
    pub(crate) at_ns: Option<i64>,
    /// How long it took to arrive, or 0 if the file does not say. `None` if it was lost.
    pub(crate) delay_ns: Option<i64>,
    pub(crate) line: u32,
}

/// Whether a round trip may be a logger's timeout, which it measures as slightly longer than it is.
pub(crate) fn is_timeout(rtt_ns: i64, timeout_ns: i64) -> bool {
    (timeout_ns..=timeout_ns.saturating_add(timeout_ns / 100)).contains(&rtt_ns)
}

/// Which moment the timestamps of a file give.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Stamped {
    OnSending,
    OnArrival,
}

impl Record {
    /// When it was sent, if its own timestamp tells.
    pub(crate) fn sent_ns(&self, stamped: Stamped) -> Option<i64> {
        match stamped {
            Stamped::OnSending => self.at_ns,
            Stamped::OnArrival => Some(self.at_ns? - self.delay_ns?),
        }
    }
}

/// What the times of a file's records are.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Timing {
    /// Send times and delays, to be used as they are.
    #[default]
    Exact,
    /// Arrival times alone.
    Arrivals,
    /// Round trips, perhaps with timestamps, whose moment the file may not state.
    RoundTrips(Option<Stamped>),
}

/// What the numbers of a file's records are.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Numbers {
    #[default]
    Absent,
    /// As in the file, where they may wrap or begin again.
    AsWritten,
    /// Already in one series.
    Placed,
}

/// What a reader knows about all the records of a file.
#[derive(Debug, Default)]
pub(crate) struct Format {
    /// For the line that says how the file was read.
    pub(crate) name: String,
    pub(crate) timing: Timing,
    pub(crate) numbers: Numbers,
    /// Whether any lost request would show, by a line of its own or by a missing number.
    pub(crate) shows_losses: bool,
    /// Whether the sender sends nothing until a lost request has timed out.
    pub(crate) waits_after_loss: bool,
    /// The column of arrival times, if the file is a table of nothing else.
    pub(crate) arrival_column: Option<String>,
    /// Whether its meaning comes from names of columns or from the user, and so may be mistaken.
    pub(crate) is_declared: bool,
}

/// The records about one host.
#[derive(Debug, Default)]
pub(crate) struct Host {
    /// Empty if the file does not name it.
    pub(crate) name: String,
    /// In the order of the file, and with duplicates.
    pub(crate) records: Vec<Record>,
    pub(crate) numbering: Numbering,
    /// The numbers of the losses that stand for a run of ping that could not start.
    pub(crate) failed_starts: Vec<u64>,
    /// Whether the file gives send times, from which the reader has calculated the arrivals.
    pub(crate) has_send_stamps: bool,
    /// The interval of each run for which the file states it.
    pub(crate) intervals_ns: Vec<i64>,
    /// The first line with an arrival, for an error to show.
    pub(crate) first_arrival: Option<(u64, String)>,
    /// If the file has lines for losses, but none for this host: how many lines apart its records
    /// are at most when the logger has asked it in every round.
    pub(crate) round_lines: Option<u32>,
}

impl Host {
    /// Whether the rest of the file shows that nothing was sent to this host between two of its
    /// lines.
    pub(crate) fn was_not_asked(&self, lines: [u32; 2]) -> bool {
        self.round_lines.is_some_and(|round| lines[0].abs_diff(lines[1]) <= round)
    }

    /// Lets the record at `place` arrive at `at_ns`, unless it has arrived before.
    pub(crate) fn answer(&mut self, place: usize, at_ns: i64, line: u64, text: &str) {
        let record = &mut self.records[place];
        record.delay_ns = record.delay_ns.or(record.at_ns.map(|sent_ns| at_ns - sent_ns));
        self.first_arrival.get_or_insert_with(|| (line, quoted(text)));
    }
}

/// All that has been read of a file.
#[derive(Debug, Default)]
pub(crate) struct Contents {
    pub(crate) format: Format,
    pub(crate) hosts: Vec<Host>,
    pub(crate) clock: Clock,
    pub(crate) notes: Notes,
    /// How many requests have failed with each status.
    pub(crate) failures: HashMap<String, usize>,
    pub(crate) last_line: u64,
    /// Whether the senders are the clients of a server. They may be far more than hosts, and their
    /// names are compared exactly.
    pub(crate) is_of_server: bool,
    /// The place of each host, by its [`key`](Self::key).
    places: HashMap<String, usize>,
    records: usize,
}

impl Contents {
    /// Host names ignore case and a final dot.
    fn key<'a>(&self, name: &'a str) -> Cow<'a, str> {
        if self.is_of_server {
            return name.into();
        }
        let name = name.trim_end_matches('.');
        if name.bytes().any(|c| c.is_ascii_uppercase()) {
            name.to_ascii_lowercase().into()
        } else {
            name.into()
        }
    }

    /// The records about all hosts.
    pub(crate) fn records(&self) -> impl Iterator<Item = &Record> {
        self.hosts.iter().flat_map(|host| &host.records)
    }

    /// A timestamp of this file, as `--from` takes it.
    pub(crate) fn moment(&self, ns: i64) -> String {
        moment(ns, !self.clock.is_local())
    }

    /// Refuses a time that never changes, such as the start of a query. A few rows may share a
    /// coarse timestamp.
    pub(crate) fn check_times_change(&self) -> Result<(), ParseError> {
        let times = || self.records().filter_map(|record| Some((record.at_ns?, record.line)));
        match times().next() {
            Some((ns, line)) if times().all(|it| it.0 == ns) && times().count() >= ARRIVALS_MIN => {
                Err(Fault::ConstantTime { at: self.moment(ns) }.at(line))
            }
            _ => Ok(()),
        }
    }

    pub(crate) fn find_host(&self, name: &str) -> Option<usize> {
        self.places.get(&*self.key(name)).copied()
    }

    /// The place of the host that the line `text` is about, which is added if it is new. A line
    /// that gives no name is about the only host.
    pub(crate) fn host(&mut self, name: &str, text: &str) -> Result<usize, Fault> {
        if let Some(place) = self.find_host(name) {
            return Ok(place);
        }
        match &mut self.hosts[..] {
            [_] if name.is_empty() => {}
            [only] if only.name.is_empty() => only.name = name.into(),
            [_, ..] if name.is_empty() => return Err(Fault::HostUnclear { found: quoted(text) }),
            all if all.len() == CLIENTS_MAX => {
                return Err(Fault::TooMany { what: "clients", limit: CLIENTS_MAX });
            }
            all if all.len() == HOSTS_MAX && !self.is_of_server => {
                return Err(Fault::TooManyHosts { limit: HOSTS_MAX });
            }
            _ => self.hosts.push(Host { name: name.into(), ..Host::default() }),
        }
        let place = self.hosts.len() - 1;
        self.places.remove("");
        self.places.insert(self.key(&self.hosts[place].name).into_owned(), place);
        Ok(place)
    }

    /// Adds the record of the line `text` to the host at `place`.
    pub(crate) fn add(&mut self, place: usize, record: Record, text: &str) -> Result<(), Fault> {
        if self.records == HEARTBEATS_MAX {
            return Err(Fault::TooMany { what: "heartbeats", limit: HEARTBEATS_MAX });
        }
        self.records += 1;
        let host = &mut self.hosts[place];
        if record.delay_ns.is_some() {
            host.first_arrival.get_or_insert_with(|| (record.line.into(), quoted(text)));
        }
        host.records.push(record);
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use super::*;

    #[test]
    fn hosts_and_heartbeats_are_limited() {
        let mut contents = Contents { records: HEARTBEATS_MAX - 1, ..Contents::default() };
        for place in 0..HOSTS_MAX {
            assert_eq!(contents.host(&place.to_string(), ""), Ok(place));
        }
        assert_matches!(contents.host("more", ""), Err(Fault::TooManyHosts { .. }));
        let record = Record { seq: 0, at_ns: None, delay_ns: None, line: 1 };
        assert_eq!(contents.add(0, record, ""), Ok(()));
        assert_matches!(contents.add(1, record, ""), Err(Fault::TooMany { .. }));
    }
}
