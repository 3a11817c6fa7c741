//! Reads a log whose lines have a timestamp, and say "up" or "down" or stand for a heartbeat.

mod event;
mod sender;
mod strays;
mod variants;

use std::collections::{BTreeMap, BTreeSet};

use self::event::{Event, Naming, Outcome};
use self::sender::Sender;
use self::strays::Strays;
use self::variants::Variants;
use super::connections::Connections;
use super::reader::{Reader, SAMPLE_LINES, check_outcomes};
use super::skipped::Skipped;
use super::words::{HEARTBEAT, is_among};
use crate::error::{Fault, ParseError};
use crate::hints::Hints;
use crate::readable::quoted;
use crate::records::{CLIENTS_MIN, Contents, Format, Numbers, Record, Senders, Stamped, Timing};

/// A message that is rarer than one in so many lines does not stand for an arrival.
const LINES_PER_ARRIVAL_MAX: usize = 20;

/// How the lines of a log are read.
pub(crate) struct Events {
    naming: Naming,
    /// What may tell the clients apart, and its value in each record.
    clients: Option<(Sender, Connections)>,
    /// Whether they say "up" or "down".
    has_outcomes: bool,
    /// The usual message of an arrival.
    message: Vec<String>,
    /// The word in it that stands for a heartbeat.
    word: Option<&'static str>,
    /// Whether it could be about any message.
    is_any_message: bool,
    /// Whether the messages tell the hosts apart, as in `db up` and `web up`.
    names_hosts: bool,
    is_numbered: bool,
    skipped: Skipped,
    skipped_heartbeats: Option<SkippedHeartbeats>,
    strays: Strays,
    variants: Variants,
}

/// The heartbeats that were skipped in a log of outcomes.
struct SkippedHeartbeats {
    count: usize,
    first_line: u64,
    first_text: String,
}

impl Events {
    /// Finds out from the first `lines` of a log how to read it.
    pub(crate) fn find(lines: &[(u64, &str)], hints: &Hints, senders: Senders) -> Option<Self> {
        let (sample, rest) = lines.split_at(lines.len().min(SAMPLE_LINES));
        let found = Self::in_sample(sample, hints, senders);
        let is_of_heartbeats = found.as_ref().is_some_and(|log| !log.has_outcomes);
        if is_of_heartbeats || common_heartbeats(sample).is_some() {
            return found;
        }
        // When a server starts, thousands of clients may connect before any sends a heartbeat.
        let later = common_heartbeats(rest).and_then(|it| Self::in_sample(&it, hints, senders));
        later.filter(|log| log.naming != Naming::Hosts).or(found)
    }

    fn in_sample(sample: &[(u64, &str)], hints: &Hints, senders: Senders) -> Option<Self> {
        let parse =
            |naming| Vec::from_iter(sample.iter().filter_map(|it| Event::parse(it.1, naming)));
        let of_hosts = Self::with(Naming::Hosts, &parse(Naming::Hosts), sample.len());
        let are_clients = senders == Senders::Clients;
        let events = parse(Naming::Clients);
        if let Some(mut log) = Self::with(Naming::Clients, &events, sample.len()) {
            let heartbeats = Vec::from_iter(events.iter().filter(|event| log.is_record(event)));
            let sender = Sender::choose(&heartbeats);
            // `ping ok` is a check, unless it comes from the clients of a server.
            let are_checks = of_hosts.as_ref().is_some_and(|it| it.has_outcomes)
                && !sender.is_some_and(|it| are_clients || it.shows_clients(&heartbeats));
            let is_key = matches!(sender, Some(Sender::Key(_)));
            if !are_checks && (sender.is_some() || count_hosts(heartbeats) >= CLIENTS_MIN) {
                log.clients = sender.map(|it| (it, Connections::new(senders, hints, !is_key)));
                return Some(log);
            }
        }
        let names_senders = events.iter().any(|it| it.may_be_heartbeat() && it.names_sender());
        if !names_senders && (are_clients || of_hosts.is_none()) {
            let events = parse(Naming::Bare);
            let is_heartbeat =
                |it: &&Event<'_>| it.may_be_heartbeat() && it.outcome == Outcome::None;
            if count_hosts(events.iter().filter(is_heartbeat)) >= CLIENTS_MIN {
                return Self::with(Naming::Bare, &events, sample.len()).or(of_hosts);
            }
        }
        of_hosts
    }

    /// Finds the usual message among the `events` in so many `lines`.
    fn with(naming: Naming, events: &[Event<'_>], lines: usize) -> Option<Self> {
        if events.len() * 2 <= lines {
            return None;
        }
        let with_outcome = events.iter().filter(|event| event.outcome != Outcome::None).count();
        // A server also logs that its clients have connected.
        let has_outcomes = naming == Naming::Hosts && with_outcome * 2 > events.len();
        let arrivals = Vec::from_iter(events.iter().filter(|event| {
            if has_outcomes { event.outcome == Outcome::Up } else { event.may_be_heartbeat() }
        }));
        let mut counts = BTreeMap::new();
        for &event in &arrivals {
            counts.entry(&event.message).or_insert((event, 0)).1 += 1;
        }
        let counts = || counts.values().copied();
        // In a log of outcomes, each host may have a message of its own.
        let recurring: usize = counts().map(|it| it.1).filter(|it| has_outcomes && *it > 1).sum();
        let (mut usual, count) = counts().max_by_key(|(_, count)| *count)?;
        // In any log, a few lines have one of the words.
        if count * LINES_PER_ARRIVAL_MAX < lines && recurring * 2 <= lines {
            return None;
        }
        // A client's `ping` is its heartbeat, even if `message received` is more frequent.
        if !has_outcomes && usual.is_any_message() {
            let is_heartbeat = |(it, count): &(&Event<'_>, usize)| {
                let is_clear = it.heartbeat_word().is_some() && !it.is_any_message();
                is_clear && it.names_sender() && count * 100 >= lines && *count > 2
            };
            usual = counts().filter(is_heartbeat).max_by_key(|it| it.1).map_or(usual, |it| it.0);
        }
        let mut alike = arrivals.iter().filter(|event| event.message == usual.message);
        Some(Self {
            naming,
            clients: None,
            has_outcomes,
            message: usual.message.iter().map(|word| (*word).to_owned()).collect(),
            word: usual.heartbeat_word(),
            is_any_message: usual.is_any_message(),
            names_hosts: has_outcomes && count * 4 < arrivals.len() * 3,
            is_numbered: !has_outcomes && alike.any(|event| event.number.is_some()),
            skipped: Skipped::default(),
            skipped_heartbeats: None,
            strays: Strays::default(),
            variants: Variants::default(),
        })
    }

    fn is_record(&self, event: &Event<'_>) -> bool {
        if self.has_outcomes {
            return event.outcome != Outcome::None;
        }
        event.message == self.message
            && matches!(event.outcome, Outcome::None | Outcome::Up)
            && (self.naming == Naming::Hosts || event.may_be_heartbeat())
            && event.number.is_some() == self.is_numbered
    }

    /// Whether the words of a line show that it is a check, whenever it was written: it only adds
    /// words to the usual message, or leaves some out.
    fn is_plainly_check(&self, event: &Event<'_>) -> bool {
        let adds = !self.message.is_empty()
            && self.message.iter().all(|word| event.message.contains(&word.as_str()));
        let omits = event.message.iter().all(|word| self.message.iter().any(|it| it == word));
        adds || omits || event.leads_with_outcome
    }

    fn skip(&mut self, event: Option<&Event<'_>>, line: u64, text: &str, contents: &mut Contents) {
        contents.notes.skip(line, text);
        let at_ns = event.map(|event| contents.clock.clone().ns(event.stamp));
        let heartbeat = event
            .filter(|it| it.may_be_heartbeat() && (self.is_any_message || !it.is_any_message()));
        // Any line can be a check. But among heartbeats, a gap is a silence whatever else was
        // logged.
        if self.has_outcomes || heartbeat.is_some() {
            self.skipped.add(line, at_ns, text);
        }
        if self.has_outcomes && heartbeat.is_some_and(|it| it.heartbeat_word().is_some()) {
            let first =
                || SkippedHeartbeats { count: 0, first_line: line, first_text: quoted(text) };
            self.skipped_heartbeats.get_or_insert_with(first).count += 1;
        }
        if let Some((event, at_ns)) = heartbeat.zip(at_ns)
            && self.naming != Naming::Hosts
            && event.heartbeat_word() == self.word
        {
            let client = self.clients.as_ref().map(|(sender, _)| sender.name(event));
            self.variants.add(line, at_ns, [event.host, &client.unwrap_or_default()], text);
        }
    }

    /// Refuses a log that was taken for checks by its first lines, but consists mostly of heartbeats.
    fn check_start(&mut self, contents: &Contents) -> Result<(), ParseError> {
        let checks: usize = contents.hosts.iter().map(|host| host.records.len()).sum();
        match self.skipped_heartbeats.take() {
            Some(SkippedHeartbeats { count, first_line, first_text }) if count > 2 * checks => {
                Err(Fault::LateHeartbeats { found: first_text }.at(first_line))
            }
            _ => Ok(()),
        }
    }

    /// Makes a host of each client, if the log has clients. Returns whether it has.
    fn split(&mut self, contents: &mut Contents) -> Result<bool, ParseError> {
        let Some((sender, connections)) = self.clients.take() else { return Ok(false) };
        let is_split = connections.split(contents)?;
        if is_split {
            contents.notes.add(format!("{} is the client", sender.words()));
        }
        Ok(is_split)
    }
}

/// A sample of the lines that have a word for a heartbeat, unless such lines are rare.
fn common_heartbeats<'a>(lines: &[(u64, &'a str)]) -> Option<Vec<(u64, &'a str)>> {
    let has_word = |(_, text): &(u64, &str)| {
        text.split(|c: char| !c.is_alphabetic()).any(|word| is_among(word, &HEARTBEAT))
    };
    let mut heartbeats = Vec::from_iter(lines.iter().copied().filter(has_word));
    let are_common = heartbeats.len() * LINES_PER_ARRIVAL_MAX > lines.len();
    heartbeats.truncate(SAMPLE_LINES);
    are_common.then_some(heartbeats)
}

fn count_hosts<'a, 'b: 'a>(events: impl IntoIterator<Item = &'a Event<'b>>) -> usize {
    let names = events.into_iter().map(|event| event.host);
    BTreeSet::from_iter(names.filter(|name| !name.is_empty())).len()
}

/// Puts the sequence numbers of each host into one series.
fn place_numbers(contents: &mut Contents) {
    for host in &mut contents.hosts {
        for record in &mut host.records {
            record.seq = host.numbering.place(record.seq, record.at_ns, true);
        }
    }
}

impl Reader for Events {
    fn read(&mut self, line: u64, text: &str, contents: &mut Contents) -> Result<(), ParseError> {
        let event = match Event::parse(text, self.naming) {
            Some(event) if self.is_record(&event) => event,
            other => {
                self.skip(other.as_ref(), line, text, contents);
                return Ok(());
            }
        };
        if event.outcome == Outcome::Unclear {
            return Err(Fault::UpOrDown { found: quoted(text) }.at(line));
        }
        let is_named = self.names_hosts && event.host.is_empty();
        if !is_named && event.message != self.message {
            contents.notes.line("lines with other words that say up or down", line, text);
            if !self.is_plainly_check(&event) {
                self.strays.add(line, &event.message.join(" "), text);
            }
        }
        let message = if is_named { event.message.join(" ") } else { String::new() };
        let name = if is_named { message.trim_matches(['#', ' ']) } else { event.host };
        let host = contents.host(name, text).map_err(|fault| fault.at(line))?;
        let at_ns = Some(contents.clock.ns(event.stamp));
        let seq = event.number.filter(|_| self.is_numbered).unwrap_or(0);
        let delay_ns = (event.outcome != Outcome::Down).then_some(0);
        let record = Record { seq, at_ns, delay_ns, line: line as u32 };
        contents.add(host, record, text).map_err(|fault| fault.at(line))?;
        if let Some((sender, connections)) = &mut self.clients {
            connections.add(host, &sender.name(&event), line, text);
        }
        Ok(())
    }

    fn allows_clients(&self) -> bool {
        true
    }

    fn finish(&mut self, _: bool, contents: &mut Contents) -> Result<Format, ParseError> {
        self.check_start(contents)?;
        let is_split = self.split(contents)?;
        if is_split || contents.hosts.len() >= CLIENTS_MIN {
            self.variants.check(contents, is_split)?;
        }
        if self.is_numbered {
            place_numbers(contents);
        }
        for (record, text) in self.strays.remove(&mut contents.hosts) {
            let what = "of these, left out because they lie between two checks";
            contents.notes.line(what, record.line.into(), text);
            self.skipped.add(record.line.into(), record.at_ns, text);
        }
        check_outcomes(contents)?;
        let (name, timing, what) = match self.has_outcomes {
            true => ("log of up and down", Timing::RoundTrips(Some(Stamped::OnSending)), "check"),
            false => ("log with a line for each heartbeat", Timing::Arrivals, "heartbeat"),
        };
        if let Some((line, found)) = self.skipped.first_in_place_of_record(&contents.hosts) {
            return Err(Fault::InPlaceOfRecord { what, found }.at(line));
        }
        if !self.message.is_empty() && !self.names_hosts {
            contents.notes.add(format!("arrivals say `{}`", quoted(&self.message.join(" "))));
        }
        let numbers = if self.is_numbered { Numbers::Placed } else { Numbers::Absent };
        Ok(Format {
            name: name.into(),
            timing,
            numbers,
            shows_losses: self.is_numbered,
            names_clients: is_split || self.naming == Naming::Bare,
            ..Format::default()
        })
    }
}
