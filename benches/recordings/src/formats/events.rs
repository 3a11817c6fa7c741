//! Reads a log whose lines have a timestamp, and say "up" or "down" or stand for a heartbeat.

use std::collections::BTreeMap;
use std::net::Ipv4Addr;

use super::reader::{Reader, check_outcomes};
use super::words::{BEFORE_HOST, is_among, is_up, names_failure};
use crate::error::ParseError;
use crate::number::{is_number, leading};
use crate::readable::quoted;
use crate::records::{Contents, Format, Numbers, Record, Stamped, Timing};
use crate::stamp::Stamp;

/// A message with one of these words may stand for a heartbeat.
const HEARTBEAT: [&str; 8] =
    ["heartbeat", "beat", "hb", "keepalive", "ping", "pong", "tick", "received"];
/// These reverse the meaning of a line.
const NEGATIONS: [&str; 4] = ["no", "not", "missed", "missing"];
/// The levels of a logger. They say nothing about the peer.
const LEVELS: [&str; 6] = ["trace", "debug", "info", "warn", "warning", "error"];

/// What a line says.
struct Event<'a> {
    stamp: Stamp,
    host: &'a str,
    number: Option<u64>,
    is_up: Option<bool>,
    /// Its other words, with `#` for each value.
    message: Vec<&'a str>,
}

impl<'a> Event<'a> {
    fn parse(text: &'a str) -> Option<Self> {
        let (stamp, words) = Stamp::split(text)?;
        let mut event = Self { stamp, host: "", number: None, is_up: None, message: Vec::new() };
        let words = words
            .into_iter()
            .flat_map(|word| word.split([',', '=']))
            .map(|word| word.trim_matches(|c: char| !c.is_alphanumeric()))
            .filter(|word| !word.is_empty());
        let mut key = "";
        let mut is_negated = false;
        for word in words {
            if is_among(word, &LEVELS) {
                continue;
            }
            if let Some(is_up) = is_up(word) {
                event.is_up = Some(is_up && event.is_up != Some(false));
            } else if is_among(word, &NEGATIONS) {
                is_negated = true;
            } else if is_among(key, &BEFORE_HOST)
                && !is_among(word, &["is", "host", "peer", "node"])
            {
                // A sender's port may change.
                event.host = word
                    .split_once(':')
                    .filter(|(_, port)| is_number(port))
                    .map_or(word, |(host, _)| host);
            } else if is_among(key, &["seq", "sequence", "seqno"]) {
                event.number = leading(word);
            } else {
                event.message.push(if is_value(word) { "#" } else { word });
            }
            key = word;
        }
        if is_negated {
            // `not up` and `no reply` are failures, but `no timeout` is none.
            event.is_up = (event.is_up != Some(false)).then_some(false);
        }
        Some(event)
    }

    fn has(&self, words: &[&str]) -> bool {
        self.message.iter().any(|word| is_among(word, words))
    }

    fn may_be_heartbeat(&self) -> bool {
        let has_failed =
            self.is_up == Some(false) || self.message.iter().any(|word| names_failure(word));
        (self.message.is_empty() || self.has(&HEARTBEAT))
            && !has_failed
            && !self.has(&["send", "sent", "sending"])
    }
}

/// Whether a word is like `20ms` or `0.3/1.2/2.5`. An address can look like a number with thousands
/// separators.
fn is_value(word: &str) -> bool {
    word.trim_end_matches(char::is_alphabetic).split('/').all(is_number)
        && word.parse::<Ipv4Addr>().is_err()
}

/// How the lines of a log are read.
pub(crate) struct Events {
    /// Whether they say "up" or "down".
    has_outcomes: bool,
    /// The usual message of an arrival.
    message: String,
    /// Whether the messages tell the hosts apart, as in `db up` and `web up`.
    names_hosts: bool,
    is_numbered: bool,
}

impl Events {
    pub(crate) fn find(sample: &[(u64, &str)]) -> Option<Self> {
        let mut events: Vec<_> = sample.iter().filter_map(|(_, text)| Event::parse(text)).collect();
        if events.len() * 2 <= sample.len() {
            return None;
        }
        let has_outcomes =
            events.iter().filter(|event| event.is_up.is_some()).count() * 2 > events.len();
        events.retain(|event| {
            if has_outcomes { event.is_up == Some(true) } else { event.may_be_heartbeat() }
        });
        let mut counts = BTreeMap::new();
        for event in &events {
            *counts.entry(&event.message).or_insert(0) += 1;
        }
        // In a log of outcomes, each host may have a message of its own.
        let recurring: usize = counts.values().filter(|count| has_outcomes && **count > 1).sum();
        let (message, count) = counts.into_iter().max_by_key(|(_, count)| *count)?;
        let mut usual = events.iter().filter(|event| event.message == *message);
        // In any log, a few lines have one of the words.
        (count * 20 >= sample.len() || recurring * 2 > sample.len()).then(|| Self {
            has_outcomes,
            message: message.join(" "),
            names_hosts: has_outcomes && count * 4 < events.len() * 3,
            is_numbered: !has_outcomes && usual.any(|event| event.number.is_some()),
        })
    }

    fn is_record(&self, event: &Event<'_>) -> bool {
        if self.has_outcomes {
            return event.is_up.is_some();
        }
        event.message.join(" ") == self.message
            && event.is_up != Some(false)
            && event.number.is_some() == self.is_numbered
    }
}

impl Reader for Events {
    fn read(&mut self, line: u64, text: &str, contents: &mut Contents) -> Result<(), ParseError> {
        let Some(event) = Event::parse(text).filter(|event| self.is_record(event)) else {
            contents.notes.skip(line, text);
            return Ok(());
        };
        let message = event.message.join(" ");
        let is_named = self.names_hosts && event.host.is_empty();
        if !is_named && message != self.message {
            contents.notes.line("lines with other words, read by their up or down", line, text);
        }
        let name = if is_named { message.trim_matches(['#', ' ']) } else { event.host };
        let host = contents.host(name, text).map_err(|fault| fault.at(line))?;
        let at_ns = Some(contents.clock.ns(event.stamp));
        let seq = match event.number {
            Some(number) if self.is_numbered => {
                contents.hosts[host].numbering.place(number, at_ns, true)
            }
            _ => 0,
        };
        let delay_ns = (event.is_up != Some(false)).then_some(0);
        let record = Record { seq, at_ns, delay_ns, line: line as u32 };
        contents.add(host, record, text).map_err(|fault| fault.at(line))
    }

    fn finish(&mut self, _: bool, contents: &mut Contents) -> Result<Format, ParseError> {
        check_outcomes(contents)?;
        let (name, timing) = match self.has_outcomes {
            true => ("log of up and down", Timing::RoundTrips(Some(Stamped::OnSending))),
            false => ("log with a line for each heartbeat", Timing::Arrivals),
        };
        if !self.message.is_empty() && !self.names_hosts {
            contents.notes.add(format!("arrivals say `{}`", quoted(&self.message)));
        }
        let numbers = if self.is_numbered { Numbers::Placed } else { Numbers::Absent };
        Ok(Format {
            name: name.into(),
            timing,
            numbers,
            shows_losses: self.is_numbered,
            waits_after_loss: false,
        })
    }
}
