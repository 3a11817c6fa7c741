//! Turns the values of rows into records.

use super::notation::{Notation, check_digits, is_among, is_date, is_missing, style_of, with_unit};
use super::overview::some_values;
use crate::error::{Fault, ParseError};
use crate::formats::reader::SAMPLE_LINES;
use crate::hints::Hints;
use crate::number::{DAY_NS, SECOND_NS, Style, Unit, bounded};
use crate::readable::quoted;
use crate::records::{Contents, Format, Numbers, Record, Stamped, Timing, is_timeout};
use crate::roles::Role;
use crate::stamp::{Clock, Stamp};

/// The values of `status` that need no option.
const UP: [&str; 7] = ["up", "yes", "ok", "online", "alive", "success", "true"];
const DOWN: [&str; 11] = [
    "down", "no", "timedout", "fail", "failed", "offline", "dead", "error", "lost", "timeout",
    "false",
];
/// So many different statuses of failed requests are counted one by one.
const STATUSES_MAX: usize = 1_000;

/// The values of a row, in the order of [`Role::ALL`]. Those of absent roles are empty.
pub(super) type Values<'a> = [&'a str; Role::ALL.len()];

/// A column or a group, with its role.
pub(super) struct Field {
    pub(super) role: Role,
    pub(super) name: String,
    /// The unit that its name or its role states.
    pub(super) unit: Option<Unit>,
}

/// A row that waits until the notations are known.
struct Waiting {
    line: u64,
    text: String,
    values: [String; Role::ALL.len()],
}

/// The rows of a file.
pub(super) struct Rows {
    format: String,
    fields: [Option<Field>; Role::ALL.len()],
    hints: Hints,
    commas_separate: bool,
    /// The first rows. `None` once they have shown the notations.
    waiting: Option<Vec<Waiting>>,
    notations: [Notation; Role::ALL.len()],
    seq_style: Style,
    /// The round trips that the user has called losses.
    lost_ns: Vec<i64>,
}

impl Rows {
    pub(super) fn new(
        format: String,
        given: impl Iterator<Item = Field>,
        commas_separate: bool,
        hints: &Hints,
    ) -> Self {
        let mut fields: [Option<Field>; Role::ALL.len()] = Default::default();
        for field in given {
            let place = field.role as usize;
            fields[place] = Some(field);
        }
        Self {
            format,
            fields,
            hints: hints.clone(),
            commas_separate,
            waiting: Some(Vec::new()),
            notations: [Notation::Numbers(Style::PLAIN, None); Role::ALL.len()],
            seq_style: Style::PLAIN,
            lost_ns: Vec::new(),
        }
    }

    pub(super) fn add(
        &mut self,
        line: u64,
        text: &str,
        values: &Values<'_>,
        contents: &mut Contents,
    ) -> Result<(), ParseError> {
        match &mut self.waiting {
            Some(waiting) if waiting.len() < SAMPLE_LINES => {
                waiting.push(Waiting {
                    line,
                    text: quoted(text),
                    values: values.map(str::to_owned),
                });
                return Ok(());
            }
            Some(_) => self.add_waiting(None, contents)?,
            None => {}
        }
        self.add_row(line, text, values, contents).map_err(|fault| fault.at(line))
    }

    pub(super) fn finish(
        &mut self,
        may_be_cut: bool,
        contents: &mut Contents,
    ) -> Result<Format, ParseError> {
        let cut_line = may_be_cut.then_some(contents.last_line);
        self.add_waiting(cut_line, contents)?;
        for host in &mut contents.hosts {
            if ends_with_cut_time(&host.records, cut_line) {
                host.records.pop();
                contents.notes.count("incomplete last rows left out", 1);
            }
        }
        let describe = |field: &Field| {
            let notation = match field.role {
                Role::Time | Role::Sent | Role::Rtt => {
                    self.notations[field.role as usize].in_words()
                }
                _ => String::new(),
            };
            match field.role.word() {
                role if role == field.name => format!("`{role}`{notation}"),
                role => format!("{role} from `{}`{notation}", field.name),
            }
        };
        let fields = Vec::from_iter(self.fields.iter().flatten().map(describe)).join(", ");
        let timing = self.timing();
        Ok(Format {
            name: format!("{}: {fields}", self.format),
            timing,
            numbers: if self.has(Role::Seq) { Numbers::AsWritten } else { Numbers::Absent },
            shows_losses: self.has(Role::Seq),
            waits_after_loss: false,
            arrival_column: (timing == Timing::Arrivals).then(|| self.name(Role::Time)),
            is_declared: true,
        })
    }

    fn has(&self, role: Role) -> bool {
        self.fields[role as usize].is_some()
    }

    fn name(&self, role: Role) -> String {
        self.fields[role as usize].as_ref().map(|field| field.name.clone()).unwrap_or_default()
    }

    fn is_of_server(&self) -> bool {
        self.has(Role::Client) || self.hints.clients
    }

    fn timing(&self) -> Timing {
        match (self.has(Role::Time), self.has(Role::Sent), self.has(Role::Rtt)) {
            (true, true, _) => Timing::Exact,
            (true, false, true) => Timing::RoundTrips(None),
            (true, false, false) if !self.has(Role::Status) => Timing::Arrivals,
            _ => Timing::RoundTrips(Some(Stamped::OnSending)),
        }
    }

    fn is_lost(&self, value: &str) -> bool {
        is_missing(value) || is_among(value, &self.hints.lost)
    }

    /// Finds the notations, and adds the first rows. The one on `cut_line` may be incomplete.
    fn add_waiting(
        &mut self,
        cut_line: Option<u64>,
        contents: &mut Contents,
    ) -> Result<(), ParseError> {
        let Some(waiting) = self.waiting.take() else { return Ok(()) };
        let Some(first) = waiting.first() else { return Ok(()) };
        contents.is_of_server = self.is_of_server();
        self.find_notations(&waiting).map_err(|fault| fault.at(first.line))?;
        for Waiting { line, text, values } in &waiting {
            match self.add_row(*line, text, &values.each_ref().map(String::as_str), contents) {
                Err(_) if Some(*line) == cut_line && *line > first.line => {
                    contents.notes.skip(*line, text);
                }
                Err(Fault::OptionsNeeded { .. }) if self.has(Role::Status) => {
                    let others =
                        waiting.iter().map(|row| row.values[Role::Status as usize].as_str());
                    let values = [values[Role::Status as usize].as_str()].into_iter().chain(others);
                    return Err(self.unknown_status(values).at(*line));
                }
                result => result.map_err(|fault| fault.at(*line))?,
            }
        }
        Ok(())
    }

    fn find_notations(&mut self, rows: &[Waiting]) -> Result<(), Fault> {
        let needs = |option: &str, role: Role| Fault::OptionUnused {
            option: option.into(),
            why: format!("nothing has the role `{}`", role.word()),
        };
        if !self.hints.ok.is_empty() && !self.has(Role::Status) {
            return Err(needs("--ok", Role::Status));
        }
        let numbers =
            Vec::from_iter(rows.iter().map(|row| row.values[Role::Seq as usize].as_str()));
        self.seq_style = style_of(&numbers, true, self.commas_separate);
        let is_exact = self.timing() == Timing::Exact;
        // The fields that take their unit from --unit, and the unit of the others.
        let (mut without_unit, mut stated) = (Vec::new(), Vec::new());
        for field in [Role::Rtt, Role::Sent, Role::Time]
            .map(|role| &self.fields[role as usize])
            .into_iter()
            .flatten()
        {
            let values = rows.iter().map(|row| row.values[field.role as usize].as_str());
            let values = Vec::from_iter(values.filter(|value| !self.is_lost(value)));
            let (first, is_time) = (values.first().copied(), field.role != Role::Rtt);
            let has_format = self.hints.time_format.is_some();
            if is_time && (has_format || first.map_or(Ok(false), |it| is_date(it, is_exact))?) {
                self.notations[field.role as usize] = Notation::Dates;
                continue;
            }
            let numbers = Vec::from_iter(values.iter().map(|value| with_unit(value).0));
            let style = style_of(&numbers, is_time, self.commas_separate);
            if is_time {
                check_digits(&field.name, &numbers)?;
            }
            let of_value = |value| match is_time {
                // Beside a round trip without a unit, --unit is for that.
                true if self.hints.unit.is_none() || self.has(Role::Rtt) => {
                    Unit::of_time_since_1970(value, style)
                }
                _ => with_unit(value).1,
            };
            let unit = field.unit.or_else(|| first.and_then(of_value));
            match unit {
                Some(unit) => stated.push(unit),
                None => without_unit.push(field.role),
            }
            self.notations[field.role as usize] =
                Notation::Numbers(style, unit.or(self.hints.unit));
        }
        if let [Role::Rtt, time, ..] = without_unit[..] {
            return Err(Fault::UnitsNeeded { time: self.name(time), rtt: self.name(Role::Rtt) });
        }
        if self.hints.unit.is_some_and(|given| without_unit.is_empty() && !stated.contains(&given))
        {
            return Err(Fault::OptionUnused {
                option: "--unit".into(),
                why: "the file states other units".into(),
            });
        }
        // If the first heartbeats are all lost, their arrivals are written like their send times.
        if is_exact
            && rows.iter().all(|row| self.is_lost(&row.values[Role::Time as usize]))
            && without_unit.contains(&Role::Time)
        {
            self.notations[Role::Time as usize] = self.notations[Role::Sent as usize];
        }
        self.lost_ns =
            self.hints.lost.iter().filter_map(|it| self.number_ns(Role::Rtt, it).ok()?).collect();
        Ok(())
    }

    fn add_row(
        &self,
        line: u64,
        text: &str,
        values: &Values<'_>,
        contents: &mut Contents,
    ) -> Result<(), Fault> {
        let value = |role: Role| values[role as usize];
        let counts = !self.has(Role::Status) || self.counts(value(Role::Status))?;
        if self.hints.requests && !counts {
            let has_room = contents.failures.len() < STATUSES_MAX;
            let status = Some(quoted(value(Role::Status)));
            let status = status.filter(|it| has_room || contents.failures.contains_key(it));
            *contents.failures.entry(status.unwrap_or_else(|| "…".into())).or_default() += 1;
            return Ok(());
        }
        let sender = if self.has(Role::Client) { Role::Client } else { Role::Host };
        let mut name = value(sender);
        if self.is_of_server() && (!counts || (self.has(sender) && matches!(name, "" | "-"))) {
            contents.notes.skip(line, text);
            return Ok(());
        }
        let mut record = self.record(values, counts, &mut contents.clock)?;
        record.line = line as u32;
        if record.delay_ns.is_none() && matches!(name, "-" | "*") {
            name = "";
        }
        // Two such names could become one.
        if !name.is_ascii() && name.contains(char::REPLACEMENT_CHARACTER) {
            return Err(self.wrong(sender, name, "the file in UTF-8 or UTF-16"));
        }
        let host = contents.host(name, text)?;
        contents.add(host, record, text)
    }

    /// Whether a row with this status is a heartbeat that has arrived.
    fn counts(&self, status: &str) -> Result<bool, Fault> {
        if !self.hints.ok.is_empty() {
            Ok(is_among(status, &self.hints.ok))
        } else if is_among(status, &UP) || is_among(status, &DOWN) {
            Ok(is_among(status, &UP))
        } else {
            Err(self.unknown_status([status].into_iter()))
        }
    }

    fn unknown_status<'a>(&self, values: impl Iterator<Item = &'a str>) -> Fault {
        let (name, values) = (self.name(Role::Status), some_values(values));
        let problem =
            format!("`{name}` has values such as {values}. Name those that count as a success");
        Fault::OptionsNeeded { problem, options: "--ok VALUE,VALUE".into() }
    }

    fn record(
        &self,
        values: &Values<'_>,
        counts: bool,
        clock: &mut Clock,
    ) -> Result<Record, Fault> {
        let value = |role: Role| values[role as usize];
        let mut record = Record { seq: 0, at_ns: None, delay_ns: None, line: 0 };
        if self.has(Role::Seq) {
            let seq = self.seq_style.whole(value(Role::Seq));
            record.seq = seq.ok_or_else(|| {
                self.wrong(Role::Seq, value(Role::Seq), "a whole number of heartbeats")
            })?;
        }
        let arrival = Some(value(Role::Time)).filter(|time| counts && !self.is_lost(time));
        match self.timing() {
            Timing::Arrivals => {
                record.at_ns =
                    arrival.map(|time| self.time_ns(Role::Time, time, clock)).transpose()?;
                record.delay_ns = record.at_ns.map(|_| 0);
            }
            Timing::Exact => {
                let sent_ns = self.time_ns(Role::Sent, value(Role::Sent), clock)?;
                let received_ns =
                    arrival.map(|time| self.time_ns(Role::Time, time, clock)).transpose()?;
                if received_ns == Some(0) && sent_ns > 0 {
                    return Err(self.wrong(
                        Role::Time,
                        value(Role::Time),
                        "a time of arrival, or give --lost 0",
                    ));
                }
                (record.at_ns, record.delay_ns) =
                    (Some(sent_ns), received_ns.map(|ns| ns - sent_ns));
            }
            Timing::RoundTrips(_) => {
                let role = if self.has(Role::Sent) { Role::Sent } else { Role::Time };
                // A lost request may have no time, if its number places it.
                let is_placed = self.has(Role::Seq) && is_missing(value(role));
                if self.has(role) && !is_placed {
                    // The time needs room for its sum with the round trip.
                    record.at_ns = Some(bounded(self.time_ns(role, value(role), clock)?.into()));
                }
                if counts {
                    record.delay_ns =
                        if self.has(Role::Rtt) { self.rtt_ns(value(Role::Rtt))? } else { Some(0) };
                }
            }
        }
        Ok(record)
    }

    fn time_ns(&self, role: Role, value: &str, clock: &mut Clock) -> Result<i64, Fault> {
        let ns = match self.notations[role as usize] {
            Notation::Dates => {
                let stamp = self.stamp(value).filter(|stamp| clock.is_like_last(*stamp));
                stamp.map(|stamp| clock.ns(stamp, value)).transpose()?
            }
            Notation::Numbers(..) => self.number_ns(role, value)?,
        };
        ns.ok_or_else(|| match self.hints.time_format {
            Some(_) => Fault::FormatUnfit { found: quoted(value) },
            None => self.wrong(role, value, "a time as in the other rows, or delete this row"),
        })
    }

    fn stamp(&self, value: &str) -> Option<Stamp> {
        match (&self.hints.time_format, &self.hints.pattern) {
            (Some(format), _) => format.parse(value),
            (None, Some(pattern)) if pattern.uses_line_time() => Stamp::of_day(value),
            (None, _) => Stamp::of_cell(value),
        }
    }

    /// The round trip, unless it stands for a loss. `<1ms` counts as half of that.
    fn rtt_ns(&self, value: &str) -> Result<Option<i64>, Fault> {
        if self.is_lost(value) {
            return Ok(None);
        }
        let number = value.strip_prefix('<').unwrap_or(value);
        let wanted = "a round trip of less than a day, or name this value with --lost if it stands for a loss";
        let ns = self.number_ns(Role::Rtt, number)?.filter(|ns| *ns <= DAY_NS);
        let ns = ns.ok_or_else(|| self.wrong(Role::Rtt, value, wanted))?;
        let is_reply = ns >= 0 && !self.lost_ns.iter().any(|lost_ns| is_timeout(ns, *lost_ns));
        Ok(is_reply.then_some(if number.len() < value.len() { ns / 2 } else { ns }))
    }

    /// `None` if the value is no number.
    fn number_ns(&self, role: Role, value: &str) -> Result<Option<i64>, Fault> {
        let Notation::Numbers(style, usual) = self.notations[role as usize] else {
            return Ok(None);
        };
        let (number, unit) = with_unit(value);
        match unit.or(usual) {
            Some(unit) => Ok(style.scaled(number, unit.ns())),
            None if style.magnitude(number).is_none() => Ok(None),
            None => Err(Fault::UnitNeeded { column: self.name(role), found: quoted(value) }),
        }
    }

    fn wrong(&self, role: Role, found: &str, wanted: &'static str) -> Fault {
        Fault::NotANumber { column: self.name(role), found: quoted(found), wanted }
    }
}

/// Whether the last time of arrival has lost digits, so that it seems to be long before the
/// sending.
fn ends_with_cut_time(records: &[Record], cut_line: Option<u64>) -> bool {
    let Some((last, others)) = records.split_last() else { return false };
    let before_ns = others.iter().rev().find_map(|record| record.delay_ns);
    let is_early = |(last_ns, before_ns): (i64, i64)| {
        last_ns < 0 && (before_ns >= 0 || last_ns < before_ns.saturating_sub(60 * SECOND_NS))
    };
    Some(last.line.into()) == cut_line && last.delay_ns.zip(before_ns).is_some_and(is_early)
}
