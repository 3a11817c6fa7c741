//! Timestamps as `ping`, `ts`, `date`, PowerShell and loggers write them, anywhere in a line.

use super::number::{Style, Unit, days_since_1970};

const SECOND_NS: i64 = 1_000_000_000;
const DAY_NS: i64 = 86_400 * SECOND_NS;
/// The first letters of the months in English, German and French.
const MONTHS: [(&str, i64); 24] = [
    ("jan", 1),
    ("feb", 2),
    ("fév", 2),
    ("mar", 3),
    ("mär", 3),
    ("mrz", 3),
    ("apr", 4),
    ("avr", 4),
    ("may", 5),
    ("mai", 5),
    ("jun", 6),
    ("juin", 6),
    ("jul", 7),
    ("juil", 7),
    ("aug", 8),
    ("août", 8),
    ("aout", 8),
    ("sep", 9),
    ("oct", 10),
    ("okt", 10),
    ("nov", 11),
    ("dec", 12),
    ("dez", 12),
    ("déc", 12),
];

/// A timestamp, which may need those before it to be understood: see [`Clock`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Stamp {
    /// Nanoseconds since any origin.
    Absolute(i64),
    /// Nanoseconds since midnight, less the offset from UTC.
    OfDay(i64, Option<Date>),
}

/// A date in days since 1970, in two readings. They differ for `01/02/2026`, and for a date without
/// a year, which may be a leap year.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Date {
    readings: [Option<i64>; 2],
    has_year: bool,
}

impl Stamp {
    /// The timestamp in a line of a log: seconds in brackets at its start, a time of day with or
    /// without a date, or a Unix timestamp.
    pub(super) fn in_line(line: &str) -> Option<Self> {
        let style = |text: &str| if text.contains(',') { Style::COMMA } else { Style::PLAIN };
        let in_brackets = || {
            let (seconds, _) = line.trim_start().strip_prefix('[')?.split_once(']')?;
            let seconds = Some(seconds.trim()).filter(|seconds| seconds.contains(['.', ',']))?;
            style(seconds).scaled(seconds, SECOND_NS).map(Self::Absolute)
        };
        let unix = |word: &str| {
            let unit = Unit::of_time_since_1970(word, style(word))?;
            style(word).scaled(word, unit.ns()).map(Self::Absolute)
        };
        in_brackets()
            .or_else(|| Self::of_day(line))
            .or_else(|| words(line).filter(|word| word.len() >= 10).find_map(unix))
    }

    /// The time of day in `text`, with the date if there is one.
    pub(super) fn of_day(text: &str) -> Option<Self> {
        let words: Vec<&str> = words(text).collect();
        let mut date = None;
        for (place, word) in words.iter().enumerate() {
            let mut word = *word;
            if let Some((found, rest)) = Date::in_digits(word) {
                date = Some(found);
                word = rest.trim_start_matches(['T', 't', '_', '-', ',', ':']);
            }
            // Without a date, `12.30.00` could be many things.
            let marks: &[char] = if date.is_some() { &[':', '.', '-'] } else { &[':'] };
            if let Some((ns, rest)) = time_of_day(word, marks) {
                let after = words[place + 1..].iter().copied().take(2);
                let ns = [rest].into_iter().chain(after).fold(ns, adjusted);
                let date = date
                    .or_else(|| Date::in_words(&words))
                    .or_else(|| words.iter().find_map(|word| Some(Date::in_digits(word)?.0)));
                return Some(Self::OfDay(ns, date));
            }
        }
        None
    }
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| c.is_whitespace() || "[]()|;\"".contains(c))
        .map(|word| word.trim_end_matches([':', ',', '-']))
        .filter(|word| !word.is_empty())
}

/// The digits with which `text` begins, and the rest.
fn digits(text: &str) -> (&str, &str) {
    text.split_at(text.bytes().take_while(u8::is_ascii_digit).count())
}

/// The time of day with which `word` begins, and the rest. Seconds are optional.
fn time_of_day<'a>(word: &'a str, marks: &[char]) -> Option<(i64, &'a str)> {
    let (hours, rest) = digits(word);
    let mark = rest.chars().next().filter(|mark| marks.contains(mark))?;
    let (minutes, rest) = digits(&rest[1..]);
    let (seconds, rest) = match rest.strip_prefix(mark) {
        Some(rest) => digits(rest),
        None if mark == ':' => ("00", rest),
        None => return None,
    };
    let (fraction, rest) = rest.strip_prefix(['.', ',']).map_or(("", rest), digits);
    let is_address = rest
        .strip_prefix(':')
        .is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_hexdigit() || c == ':'));
    if is_address || hours.len() > 2 || minutes.len() != 2 || seconds.len() != 2 {
        return None;
    }
    let up_to = |most: i64, text: &str| text.parse::<i64>().ok().filter(|number| *number <= most);
    let whole = up_to(23, hours)? * 3_600 + up_to(59, minutes)? * 60 + up_to(60, seconds)?;
    let fraction_ns: i64 = format!("{fraction:0<9.9}").parse().ok()?;
    Some((whole * SECOND_NS + fraction_ns, rest))
}

/// Applies a word that follows a time of day: `AM`, `PM`, or an offset from UTC.
fn adjusted(ns: i64, word: &str) -> i64 {
    let noon_ns = DAY_NS / 2;
    let first = word.split(',').next().unwrap_or(word);
    if first.eq_ignore_ascii_case("am") {
        return ns % noon_ns;
    }
    if first.eq_ignore_ascii_case("pm") {
        return ns % noon_ns + noon_ns;
    }
    let Some(offset) = first.strip_prefix(['+', '-']) else { return ns };
    let offset = offset.replace(':', "");
    let hhmm = match (offset.len(), offset.parse::<u16>()) {
        (2, Ok(hours)) => i64::from(hours) * 100,
        (4, Ok(hhmm)) => i64::from(hhmm),
        _ => return ns,
    };
    let offset_ns = (hhmm / 100 * 3_600 + hhmm % 100 * 60) * SECOND_NS;
    if first.starts_with('-') { ns + offset_ns } else { ns - offset_ns }
}

impl Date {
    /// The date with which `word` begins, and the rest.
    fn in_digits(word: &str) -> Option<(Self, &str)> {
        let (first, rest) = digits(word);
        let mark = rest.chars().next().filter(|mark| ['-', '/', '.'].contains(mark))?;
        let (second, rest) = digits(&rest[1..]);
        let (third, rest) = digits(rest.strip_prefix(mark)?);
        let (a, b, c) = (first.parse().ok()?, second.parse().ok()?, third.parse().ok()?);
        let readings = match mark {
            _ if first.len() == 4 => [day(a, b, c); 2],
            '.' => [day(c, b, a); 2],
            _ => [day(c, a, b), day(c, b, a)],
        };
        (readings != [None; 2]).then_some((Self { readings, has_year: true }, rest))
    }

    /// A date with the name of its month, as in `Sun Mar 1 12:00:00 UTC 2026`.
    fn in_words(words: &[&str]) -> Option<Self> {
        let month = |word: &str| {
            let word = word.to_lowercase();
            let is_name = word.trim_end_matches('.').chars().all(char::is_alphabetic);
            let known = MONTHS.iter().find(|(start, _)| is_name && word.starts_with(start));
            known.map(|(_, month)| *month)
        };
        // The last, since a French Tuesday is `mar.`.
        let (place, month) =
            words.iter().enumerate().rev().find_map(|(place, word)| Some((place, month(word)?)))?;
        let number = |place: usize| words.get(place)?.trim_end_matches('.').parse::<i64>().ok();
        let of_month = |place: usize| number(place).filter(|day| (1..=31).contains(day));
        let of_month = of_month(place + 1).or_else(|| of_month(place.checked_sub(1)?))?;
        let dated = (place..place + 5).find_map(|place| day(number(place)?, month, of_month));
        Some(match dated {
            Some(day) => Self { readings: [Some(day); 2], has_year: true },
            None => Self {
                readings: [2000, 2001].map(|year| day(year, month, of_month)),
                has_year: false,
            },
        })
    }

    /// The day, if there is no doubt about it.
    fn certain(self) -> Option<i64> {
        let [one, other] = self.readings;
        let agree = one == other || one.is_none() || other.is_none();
        one.or(other).filter(|_| agree && self.has_year)
    }

    /// The days since `earlier`, in the reading in which they are fewest. `None` at the turn of a
    /// year that is not written.
    fn since(self, earlier: Self) -> Option<i64> {
        let pairs = self.readings.into_iter().zip(earlier.readings);
        let days = pairs.filter_map(|(now, then)| Some(now? - then?)).min_by_key(|days| days.abs());
        days.filter(|days| self.has_year || days.abs() < 300)
    }
}

fn day(year: i64, month: i64, day: i64) -> Option<i64> {
    let is_valid =
        (1970..=2090).contains(&year) && (1..=12).contains(&month) && (1..=31).contains(&day);
    is_valid.then(|| days_since_1970(year, month, day))
}

/// Turns the timestamps of a file, in their order, into nanoseconds. These count from 1970 if the
/// first has a date that is certain, and otherwise from the first midnight.
#[derive(Debug, Default)]
pub(super) struct Clock {
    day: i64,
    last: Option<(i64, Option<Date>)>,
}

impl Clock {
    pub(super) fn ns(&mut self, stamp: Stamp) -> i64 {
        let (ns, date) = match stamp {
            Stamp::Absolute(ns) => return ns,
            Stamp::OfDay(ns, date) => (ns, date),
        };
        self.day += match self.last {
            None => date.and_then(Date::certain).unwrap_or(0),
            Some((last_ns, last_date)) => {
                let past_midnight = i64::from(ns < last_ns - DAY_NS / 2);
                let days = date.zip(last_date).and_then(|(date, last)| date.since(last));
                days.unwrap_or(past_midnight)
            }
        };
        self.last = Some((ns, date));
        self.day.saturating_mul(DAY_NS).saturating_add(ns)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ms(lines: &[&str]) -> Vec<i64> {
        let mut clock = Clock::default();
        lines.iter().map(|line| clock.ns(Stamp::in_line(line).expect(line)) / 1_000_000).collect()
    }

    #[test]
    fn one_moment_in_many_forms() {
        for line in [
            "[1773496800.000000] 64 bytes",
            "1773496800000: 64 bytes",
            "2026-03-14T15:00:00+01:00 64 bytes",
            "[2026-03-14 14:00:00,000] 64 bytes",
            "2026-03-14 14.00.00 - Reply",
            "2026-03-14_14:00:00,Reply",
            "14.03.2026 14:00:00 - Antwort",
            "14/03/2026 14:00",
            "3/14/2026 2:00:00 PM - Reply",
            "Sat Mar 14 14:00:00 UTC 2026: 64 bytes",
            "Sat, 14 Mar 2026 09:00:00 -0500 64 bytes",
            "Saturday, March 14, 2026 2:00:00 PM",
            "Sa 14. Mär 14:00:00 UTC 2026",
            "sam. 14 mars 2026 14:00:00 UTC",
        ] {
            assert_eq!(ms(&[line]), [1_773_496_800_000], "{line}");
        }
    }

    #[test]
    fn midnight_passes_without_a_certain_date() {
        for lines in [
            ["23:59:59.5", " 0:00:00.50"],
            ["Dec 31 23:59:59", "Jan 01 00:00:00"],
            ["Feb 28 23:59:59", "Mar 01 00:00:00"],
            ["01/02/2026 23:59:59", "02/02/2026 00:00:00"],
            ["1/12/2026 11:59:59 PM", "1/13/2026 12:00:00 AM"],
        ] {
            let found = ms(&lines);
            assert!(found[0] < 86_400_000 && found[1] - found[0] == 1_000, "{lines:?}: {found:?}");
        }
    }

    #[test]
    fn addresses_are_no_timestamps() {
        for line in ["64 bytes from 10:20:30::1: seq=1", "Reply from 10.20.30.40: bytes=32"] {
            assert_eq!(Stamp::in_line(line), None, "{line}");
        }
    }
}
