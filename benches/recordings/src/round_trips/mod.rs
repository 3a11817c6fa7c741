//! Reads a table with a row for each probe: its round-trip time, and perhaps a timestamp, a number
//! and an outcome.

mod cell;
mod layout;

use std::collections::BTreeMap;

use self::cell::{Cell, names_failure};
pub(super) use self::layout::Layout;
use self::layout::Outcome;
use super::columns::{Column, unit};
use super::notes::Notes;
use super::number::{Style, Unit};
use super::probes::{Numbering, Probe, Probes, RTT_MAX_NS, Stamped, number_by_time};
use super::series::{bounded, median};
use super::shape::{SAMPLE_ROWS, Separator};
use super::stamp::{Clock, Stamp};
use super::table::{check_digits, style_of, wrong};
use super::text::Lines;
use super::{Fault, Hints, ParseError, quoted};
use crate::readable::{grouped, seconds};

const MILLISECOND_NS: i64 = 1_000_000;
/// How many different outcomes of replies a remark lists.
const OUTCOMES_LISTED: usize = 5;

/// The probes of a table, and how its columns were read.
pub(super) fn read(
    lines: &mut Lines,
    mut layout: Layout,
    hints: &Hints,
    notes: &mut Notes,
) -> Result<(Probes, String), ParseError> {
    if let Some((line, _)) = layout.header {
        lines.skip_header(line, notes)?;
        if lines.ahead(1)?.first().is_some_and(|(_, text)| take_units(&mut layout, text)) {
            lines.next()?;
        }
    }
    let mut table = Table::new(layout, &lines.ahead(SAMPLE_ROWS)?, hints)?;
    let mut list: Vec<Probe> = Vec::new();
    let mut example = None;
    while let Some((line, text)) = lines.next()? {
        match table.probe(line, text) {
            Ok(Some(probe)) => {
                example.get_or_insert_with(|| (line, text.to_owned()));
                list.push(probe);
            }
            Ok(None) => notes.skip(line, text),
            Err(fault) => {
                let text = text.to_owned();
                if !lines.may_be_cut() || list.is_empty() {
                    return Err(ParseError::Malformed(line, fault));
                }
                notes.skip(line, &text);
            }
        }
    }
    let Some(example) = example.filter(|_| list.iter().any(|probe| probe.rtt_ns.is_some())) else {
        return Err(ParseError::Malformed(lines.number(), Fault::NoArrivals));
    };
    find_marked_losses(&mut list, notes);
    table.remark_on_columns(notes);
    if table.layout.width == 1 {
        let between = list.windows(2).map(|pair| pair[1].line.saturating_sub(pair[0].line + 1));
        let what = "lines without a value, which are not losses (write `timeout` for one)";
        notes.count(what, between.sum::<u32>() as usize);
    }
    if is_newest_first(&list) {
        list.reverse();
    }
    let stamped = table.layout.stamped.unwrap_or_else(|| more_even(&list));
    let mut numbering = Numbering::default();
    match (&table.layout.seq, &table.layout.time) {
        (Some(_), _) => {
            for probe in &mut list {
                probe.seq = numbering.place(probe.seq, probe.sent_ns(stamped), true);
            }
        }
        (None, Some(_)) => number_by_time(&mut list, stamped, hints.interval_ns(), notes)?,
        (None, None) => (0..).zip(&mut list).for_each(|(seq, probe)| probe.seq = seq),
    }
    let run_starts = numbering.run_starts();
    Ok((Probes { list, stamped, run_starts, interval_ns: None, example }, table.how(stamped)))
}

fn is_newest_first(list: &[Probe]) -> bool {
    let order = |pair: &[Probe]| (pair[0].at_ns, pair[0].seq).cmp(&(pair[1].at_ns, pair[1].seq));
    list.windows(2).map(|pair| order(pair) as i64).sum::<i64>() > 0
}

/// Applies a row of units below the header. Returns whether `text` is such a row.
fn take_units(layout: &mut Layout, text: &str) -> bool {
    let cells: Vec<&str> = layout.separator.cells(text).collect();
    let unit_of =
        |column: &Column| unit(cells.get(column.place)?.trim_matches(['(', ')', '[', ']']));
    let is_row = unit_of(&layout.rtt).is_some();
    if is_row {
        for column in layout.time.iter_mut().chain([&mut layout.rtt]) {
            column.unit = column.unit.or(unit_of(column));
        }
    }
    is_row
}

/// A table, and the format of its cells.
struct Table {
    layout: Layout,
    rtt_style: Style,
    rtt_unit: Unit,
    /// The format of times that are numbers.
    time_format: Option<(Style, Unit)>,
    clock: Clock,
    host: Option<String>,
    /// How many replies have each of the first few outcomes.
    reply_outcomes: BTreeMap<String, usize>,
}

impl Table {
    fn new(layout: Layout, rows: &[(u64, &str)], hints: &Hints) -> Result<Self, ParseError> {
        let separator = layout.separator;
        let cells_of = |column: &Column| -> Vec<(u64, &str)> {
            let rows = rows.iter().filter(|(_, text)| !text.starts_with('#'));
            let cells = rows
                .filter_map(|&(line, text)| Some((line, separator.cells(text).nth(column.place)?)));
            cells.filter(|(_, cell)| Cell::parse(cell) != Cell::Lost).collect()
        };
        let value =
            |style: Style, cell: &str| style.scaled(cell, 1_000).or_else(|| style.scaled(cell, 1));
        let rtts = cells_of(&layout.rtt);
        let rtt_value = |style, cell: &str| value(style, Cell::parse(cell).number()?);
        let rtt_style = style_of(separator, &[], &rtts, rtt_value);
        let in_cells = rtts.iter().find_map(|(_, cell)| match Cell::parse(cell) {
            Cell::Value { unit, .. } => unit,
            Cell::Lost => None,
        });
        let stated = layout.rtt.unit.or(in_cells);
        let rtt_unit = match (stated.or(hints.unit), rtts.first()) {
            (Some(unit), _) => unit,
            // Nothing has arrived, so far.
            (None, None) if rows.len() < SAMPLE_ROWS => Unit::Ms,
            (None, first) => {
                let (line, found) = first.or(rows.first()).copied().unwrap_or((1, ""));
                let fault = Fault::RttUnitNeeded { column: layout.rtt.name, found: quoted(found) };
                return Err(ParseError::Malformed(line, fault));
            }
        };
        let mut time_format = None;
        if let Some(column) = &layout.time
            && let times = cells_of(column)
            && let Some(&(line, first)) = times.first()
            && Stamp::of_day(first).is_none()
        {
            check_digits(column, &times, times.iter())?;
            let style = style_of(separator, &times, &[], value);
            let unit = column
                .unit
                .or_else(|| Unit::of_time_since_1970(first, style))
                .or_else(|| unit_by_interval(&times, style, hints.interval_ns()?))
                .or(hints.unit.filter(|_| stated.is_some()));
            let fault =
                || Fault::TimeUnitNeeded { column: column.name.clone(), found: quoted(first) };
            time_format = Some((style, unit.ok_or_else(|| ParseError::Malformed(line, fault()))?));
        }
        Ok(Self {
            layout,
            rtt_style,
            rtt_unit,
            time_format,
            clock: Clock::default(),
            host: None,
            reply_outcomes: BTreeMap::new(),
        })
    }

    /// The probe of a row, with the number that the file gives it. `None` for a comment, an empty
    /// row or a repeated header.
    fn probe(&mut self, line: u64, text: &str) -> Result<Option<Probe>, Fault> {
        let layout = &self.layout;
        let cells: Vec<&str> = layout.separator.cells(text).collect();
        let used = cells.iter().rposition(|cell| !cell.is_empty()).map_or(0, |place| place + 1);
        let is_header = layout.header.as_ref().is_some_and(|(_, header)| header == text);
        let is_rule = text.contains("---") && text.chars().all(|c| "-|:+ ".contains(c));
        if used == 0 && layout.width > 1
            || text.starts_with('#') && text != "#N/A"
            || is_header
            || is_rule
        {
            return Ok(None);
        }
        // The row of a lost probe may end before the round trip, or spell its failure in words.
        let lacks_rtt = cells.len() == layout.rtt.place && cells.len() + 1 == layout.width;
        let has_words = layout.separator == Separator::Space
            && names_failure(cells[layout.rtt.place.min(cells.len())..].join(" ").as_str());
        if (used > layout.width || cells.len() < layout.width) && !lacks_rtt && !has_words {
            return Err(Fault::Columns {
                found: cells.len(),
                needed: layout.width,
                row: quoted(text),
            });
        }
        let cell = |column: &Column| cells.get(column.place).copied().unwrap_or("");
        let has_failed = layout
            .outcome
            .as_ref()
            .is_some_and(|(column, outcome)| has_failed(cell(column), *outcome));
        let rtt_ns = if has_failed || has_words { None } else { self.rtt_ns(cell(&layout.rtt))? };
        if let Some((column, _)) = layout.outcome.as_ref().filter(|_| rtt_ns.is_some()) {
            let has_room = self.reply_outcomes.len() < OUTCOMES_LISTED;
            match self.reply_outcomes.get_mut(cell(column)) {
                Some(count) => *count += 1,
                None if has_room => _ = self.reply_outcomes.insert(cell(column).into(), 1),
                None => {}
            }
        }
        if let Some(host) = layout.host.as_ref().map(cell).filter(|_| rtt_ns.is_some()) {
            let first = self.host.get_or_insert_with(|| host.into());
            if first != host {
                return Err(Fault::OtherHost { first: quoted(first), found: quoted(host) });
            }
        }
        let seq = match &layout.seq {
            Some(column) => Style::ALL
                .iter()
                .find_map(|style| style.whole(cell(column)))
                .ok_or_else(|| wrong(column, cell(column), "a whole number"))?,
            None => 0,
        };
        let at_ns =
            match (&layout.time, self.time_format) {
                (None, _) => None,
                // A lost probe has no time of arrival.
                (Some(column), _)
                    if layout.seq.is_some() && Cell::parse(cell(column)) == Cell::Lost =>
                {
                    None
                }
                (Some(column), Some((style, unit))) => {
                    let ns = style.scaled(cell(column), unit.ns());
                    Some(ns.ok_or_else(|| {
                        wrong(column, cell(column), "a number, as in the other rows")
                    })?)
                }
                (Some(column), None) => {
                    let date = layout.date.as_ref().map_or("", cell);
                    let stamp = Stamp::of_day(&format!("{date} {}", cell(column)));
                    let wanted = "a time such as 2026-03-01T12:00:00.25Z";
                    Some(self.clock.ns(stamp.ok_or_else(|| wrong(column, cell(column), wanted))?))
                }
            };
        Ok(Some(Probe {
            seq,
            at_ns: at_ns.map(|ns| bounded(ns.into())),
            rtt_ns,
            line: line as u32,
        }))
    }

    /// The round trip in a cell. A negative one marks a loss.
    fn rtt_ns(&self, cell: &str) -> Result<Option<i64>, Fault> {
        let Cell::Value { number, unit, is_bound } = Cell::parse(cell) else { return Ok(None) };
        let ns = self.rtt_style.scaled(number, unit.unwrap_or(self.rtt_unit).ns());
        let wanted = "a round-trip time of less than a day, or `timeout` for a loss";
        let ns = ns
            .filter(|ns| *ns <= RTT_MAX_NS)
            .ok_or_else(|| wrong(&self.layout.rtt, cell, wanted))?;
        Ok((ns >= 0).then_some(if is_bound { ns / 2 } else { ns }))
    }

    /// Names what the table may say about losses and round trips beyond what was read. A code such
    /// as 0 or 1 means success in one file and failure in the next, so it is not interpreted.
    fn remark_on_columns(&self, notes: &mut Notes) {
        let Layout { separator, header, rtt, time, date, seq, outcome, host, .. } = &self.layout;
        if self.reply_outcomes.len() > 1 {
            let counts = self.reply_outcomes.iter();
            let counts = counts.map(|(code, count)| format!("`{}` ({count})", quoted(code)));
            notes.add(format!(
                "outcomes that are all read as replies: {} (empty the round trips of failures)",
                counts.collect::<Vec<_>>().join(", ")
            ));
        }
        let Some((_, header)) = header.as_ref().filter(|_| *separator != Separator::Space) else {
            return;
        };
        let others = [time, date, seq, host].into_iter().flatten();
        let used = others.chain([rtt]).chain(outcome.iter().map(|(column, _)| column));
        let used: Vec<usize> = used.map(|column| column.place).collect();
        let names = separator.cells(header).enumerate();
        let unused = names.filter(|(place, name)| !used.contains(place) && !name.is_empty());
        let unused: Vec<&str> = unused.map(|(_, name)| name).collect();
        if !unused.is_empty() {
            notes.add(format!("columns not used: {}", quoted(&unused.join(", "))));
        }
    }

    fn how(&self, stamped: Stamped) -> String {
        let Layout { separator, rtt, time, seq, outcome, .. } = &self.layout;
        let mut columns = vec![format!("`{}` in {}", rtt.name, self.rtt_unit.symbol())];
        if let Some(time) = time {
            let unit = self.time_format.map(|(_, unit)| format!(" in {}", unit.symbol()));
            let moment = if stamped == Stamped::OnSending { "sending" } else { "arrival" };
            columns.push(format!(
                "`{}`{} as the time of {moment}",
                time.name,
                unit.unwrap_or_default()
            ));
        }
        columns.extend(seq.iter().map(|seq| format!("`{}` as the number", seq.name)));
        columns
            .extend(outcome.iter().map(|(column, _)| format!("`{}` as the outcome", column.name)));
        let commas = if self.rtt_style.decimal == ',' { ", decimal commas" } else { "" };
        format!("table of round trips ({}{commas}): {}", separator.words(), columns.join(", "))
    }
}

fn has_failed(cell: &str, outcome: Outcome) -> bool {
    let is = |words: &[&str]| words.iter().any(|word| cell.eq_ignore_ascii_case(word));
    match outcome {
        Outcome::Word => names_failure(cell) || is(&["false"]),
        Outcome::Success => is(&["false", "no", "0"]),
        Outcome::Loss => is(&["true", "yes", "1"]),
    }
}

/// The unit in which these times are about `interval_ns` apart.
fn unit_by_interval(times: &[(u64, &str)], style: Style, interval_ns: i64) -> Option<Unit> {
    Unit::ALL.into_iter().find(|unit| {
        let ns = |place: usize| Some(style.scaled(times[place].1, unit.ns())? as f64);
        let span_ns =
            ns(0).zip(ns(times.len() - 1)).map_or(0.0, |(first, last)| (last - first).abs());
        (0.1..30.0).contains(&(span_ns / (times.len() - 1) as f64 / interval_ns as f64))
    })
}

/// Loggers write 0 or their timeout for a lost probe. A zero is a loss unless the other values show
/// that it was rounded down. A timeout cannot be told from a slow reply, so it is only reported.
fn find_marked_losses(list: &mut [Probe], notes: &mut Notes) {
    let positive = || list.iter().filter_map(|probe| probe.rtt_ns).filter(|ns| *ns > 0);
    let are_whole = positive().all(|ns| ns % MILLISECOND_NS == 0);
    let is_rounded = positive().min().is_none_or(|least| are_whole && least <= 2 * MILLISECOND_NS);
    let most_ns = positive().max().unwrap_or(0);
    let at_most = positive().filter(|ns| *ns == most_ns).count();
    if at_most > 1 && most_ns >= 500 * MILLISECOND_NS && at_most * 2 < list.len() {
        notes.add(format!(
            "round trips of exactly {}: {}, read as replies (empty the cells of timeouts)",
            seconds(most_ns as f64 / 1e9),
            grouped(at_most)
        ));
    }
    let mut zeros = 0;
    for probe in list.iter_mut().filter(|probe| probe.rtt_ns == Some(0)) {
        zeros += 1;
        if !is_rounded {
            probe.rtt_ns = None;
        }
    }
    let reading = if is_rounded { "replies within 1 ms" } else { "losses" };
    notes.count(&format!("round trips of 0, read as {reading}"), zeros);
}

/// Which reading of the timestamps has the sender send more evenly. Without a clear difference,
/// they are send times.
fn more_even(list: &[Probe]) -> Stamped {
    let unevenness = |stamped: Stamped| -> f64 {
        let gap_ns = |pair: &[Probe]| {
            pair[0].rtt_ns.and(pair[1].rtt_ns)?;
            Some(pair[1].sent_ns(stamped)? - pair[0].sent_ns(stamped)?)
        };
        let gaps_ns: Vec<i64> = list.windows(2).filter_map(gap_ns).collect();
        let usual_ns = median(gaps_ns.clone()).unwrap_or(0);
        // Gaps with losses in them say nothing about it.
        gaps_ns.iter().map(|ns| ns.abs_diff(usual_ns).min(usual_ns.unsigned_abs() / 2) as f64).sum()
    };
    match unevenness(Stamped::OnArrival) < 0.95 * unevenness(Stamped::OnSending) {
        true => Stamped::OnArrival,
        false => Stamped::OnSending,
    }
}
