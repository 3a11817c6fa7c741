//! Cuts a file down to the period that the user has chosen.

use std::str::FromStr;

use crate::error::{Fault, ParseError};
use crate::number::{SECOND_NS, Style, Unit, is_unix_time};
use crate::records::{Contents, Record};
use crate::stamp::{Clock, Stamp};

/// A time on the clock of a file: a date with or without a time of day, a Unix time, or seconds.
#[derive(Debug, Clone, Copy)]
pub struct Moment(i64);

impl FromStr for Moment {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let date = |text: &str| {
            let stamp = Stamp::of_cell(text).filter(|stamp| stamp.is_certain())?;
            Clock::default().ns(stamp, text).ok()
        };
        let unit = Unit::of_time_since_1970(text, Style::PLAIN).map_or(SECOND_NS, Unit::ns);
        let ns = Style::PLAIN.scaled(text, unit);
        let ns = ns.or_else(|| date(text)).or_else(|| date(&format!("{text} 00:00")));
        let wanted = "give a date with the year first, such as 2026-03-01 or \
                      2026-03-01T12:00:00, or a number of seconds";
        ns.map(Self).ok_or_else(|| wanted.into())
    }
}

/// Keeps the records from `from` until before `to`. A loss without a timestamp is kept if it lies
/// between two others that are.
pub(crate) fn cut(
    contents: &mut Contents,
    from: Option<Moment>,
    to: Option<Moment>,
) -> Result<(), ParseError> {
    if from.or(to).is_none() {
        return Ok(());
    }
    let period = from.map_or(i64::MIN, |it| it.0)..to.map_or(i64::MAX, |it| it.0);
    let is_within = |record: &Record| record.at_ns.is_some_and(|ns| period.contains(&ns));
    let times = || contents.records().filter_map(|record| record.at_ns);
    let Some((first_ns, last_ns)) = times().min().zip(times().max()) else {
        let (option, why) = ("--from or --to".into(), "the file has no timestamps".into());
        return Err(Fault::OptionUnused { option, why }.at(1_u64));
    };
    // Any date is later than all of a file whose times do not count from 1970.
    let is_date = [from, to].into_iter().flatten().any(|it| is_unix_time(it.0));
    if (is_date && !is_unix_time(first_ns) && !is_unix_time(last_ns))
        || !contents.records().any(is_within)
    {
        let fault = match contents.clock.unclear_date() {
            Some(found) => Fault::PeriodUnclear { found: found.into() },
            None => Fault::PeriodOutside {
                first: contents.moment(first_ns),
                last: contents.moment(last_ns),
            },
        };
        let timed = contents.records().filter(|record| record.at_ns.is_some());
        return Err(fault.at(timed.map(|record| record.line).min().unwrap_or(1)));
    }
    let mut left_out = 0;
    for host in &mut contents.hosts {
        let records = &mut host.records;
        left_out += records.len();
        records.truncate(records.iter().rposition(is_within).map_or(0, |last| last + 1));
        records.drain(..records.iter().position(is_within).unwrap_or(0));
        records.retain(|record| record.at_ns.is_none() || is_within(record));
        left_out -= records.len();
        host.first_arrival.take_if(|_| records.iter().all(|record| record.delay_ns.is_none()));
    }
    contents.hosts.retain(|host| !host.records.is_empty());
    contents.notes.count("rows left out by --from or --to", left_out);
    Ok(())
}
