//! Timestamps as `ping`, `ts`, `date`, PowerShell and loggers write them, anywhere in a line.

use std::str::FromStr;
use std::sync::LazyLock;

use jiff::civil;
use jiff::fmt::strtime::BrokenDownTime;
use jiff::tz::Offset;
use regex::Regex;

use crate::error::Fault;
use crate::number::{DAY_NS, SECOND_NS, Style, Unit, bounded, digits, has_digit};
use crate::readable::quoted;

/// The first letters of each month in English, German and French.
const MONTHS: [&[&str]; 12] = [
    &["jan"],
    &["feb", "fév"],
    &["mar", "mär", "mrz"],
    &["apr", "avr"],
    &["may", "mai"],
    &["jun", "juin"],
    &["jul", "juil"],
    &["aug", "août", "aout"],
    &["sep"],
    &["oct", "okt"],
    &["nov"],
    &["dec", "dez", "déc"],
];
/// The abbreviated days of the week in those languages.
const WEEKDAYS: [&str; 21] = [
    "mon", "tue", "wed", "thu", "fri", "sat", "sun", "mo", "di", "mi", "do", "fr", "sa", "so",
    "lun", "mar", "mer", "jeu", "ven", "sam", "dim",
];

/// The first timestamp in a line of a log. If that is a time of day with a date in words or in a
/// local form, it is the whole line, from which [`Stamp::of_day`] picks the parts.
pub(crate) fn first_stamp(line: &str) -> Option<&str> {
    static STAMP: LazyLock<Option<Regex>> = LazyLock::new(|| {
        let unix = r"\b[12]\d{9}(\d{3}){0,3}(\.\d+)?\b";
        let date = r"\d{4}-\d\d-\d\d[T ]|\d\d/[A-Za-z]{3}/\d{4}:";
        let zone = r"Z| ?[+-]\d\d:?\d\d\b| UTC";
        let full = format!(r"({date})\d\d:\d\d:\d\d([.,]\d+)?({zone})?");
        Regex::new(&format!(r"(?-u){unix}|{full}|\b\d?\d:\d\d:\d\d\b")).ok()
    });
    let found = STAMP.as_ref()?.find(line)?;
    Some(if found.len() > "12:00:00".len() { found.as_str() } else { line })
}

/// A timestamp, which may need those before it to be understood: see [`Clock`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Stamp {
    /// Nanoseconds since any origin.
    Absolute(i64),
    /// Nanoseconds since midnight, less the offset from UTC if that is known.
    OfDay { ns: i64, date: Option<Date>, is_utc: bool },
    /// A time of day beside what may be a date in an unknown form. Without that date, an outage of
    /// a whole day would vanish.
    Incomplete,
}

/// A date in days since 1970, in two readings. They differ for `01/02/2026`, and for a date without
/// a year, which may be a leap year.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Date {
    readings: [Option<i64>; 2],
    has_year: bool,
}

impl Stamp {
    /// The timestamp in a line of a log: seconds in brackets at its start, a time of day with or
    /// without a date, or a Unix timestamp.
    pub(crate) fn in_line(line: &str) -> Option<Self> {
        let in_brackets = || {
            let (seconds, _) = line.trim_start().strip_prefix('[')?.split_once(']')?;
            let seconds = Some(seconds.trim()).filter(|seconds| seconds.contains(['.', ',']))?;
            Style::of(seconds).scaled(seconds, SECOND_NS).map(Self::Absolute)
        };
        in_brackets().or_else(|| Some(Self::split(line)?.0))
    }

    /// The time of day or the Unix timestamp in a line, and the line's other words.
    pub(crate) fn split(line: &str) -> Option<(Self, Vec<&str>)> {
        let mut words = words(line);
        let stamp =
            Self::take_of_day(&mut words).or_else(|| words.iter_mut().find_map(Self::take_unix))?;
        words.retain(|word| !word.is_empty());
        Some((stamp, words))
    }

    /// The time of day in `text`, with the date if there is one.
    pub(crate) fn of_day(text: &str) -> Option<Self> {
        Self::take_of_day(&mut words(text))
    }

    /// Whether `text` is a date or a time of day, with nothing else than perhaps a zone.
    pub(crate) fn is_whole(text: &str) -> bool {
        let mut words = words(text);
        let is_zone = |word: &&str| word.len() <= 4 && word.ends_with('T');
        Self::take_of_day(&mut words).is_some()
            && words.iter().all(|it| it.is_empty() || is_zone(it))
    }

    /// Like [`of_day`](Self::of_day), for a cell, in which every digit belongs to the timestamp.
    pub(crate) fn of_cell(text: &str) -> Option<Self> {
        let mut words = words(text);
        let stamp = Self::take_of_day(&mut words)?;
        Some(if words.iter().any(|word| has_digit(word)) { Self::Incomplete } else { stamp })
    }

    /// Whether it has a date that can be read in just one way.
    pub(crate) fn is_certain(self) -> bool {
        matches!(self, Self::OfDay { date: Some(date), .. } if date.certain().is_some())
    }

    fn of_parts(parts: &BrokenDownTime) -> Option<Self> {
        if let Some(time) = parts.timestamp() {
            return Some(Self::Absolute(bounded(time.as_nanosecond())));
        }
        let date = match (parts.to_date(), parts.month().zip(parts.day())) {
            (Ok(date), _) => Some(Date { readings: [Some(day(date)?); 2], has_year: true }),
            (_, Some((month, of_month))) if parts.year().is_none() => {
                let in_year = |year| day(civil::Date::new(year, month, of_month).ok()?);
                Some(Date { readings: [2000, 2001].map(in_year), has_year: false })
            }
            _ if parts.year().is_none() && parts.month().or(parts.day()).is_none() => None,
            _ => return None,
        };
        let time = parts.hour().and(parts.to_time().ok())?.duration_since(civil::Time::midnight());
        let offset_s = parts.offset().map(|offset| i64::from(offset.seconds()));
        let ns = bounded(time.as_nanos()) - offset_s.unwrap_or(0) * SECOND_NS;
        Some(Self::OfDay { ns, date, is_utc: offset_s.is_some() })
    }

    /// Like all functions here that take something, it empties the words that it has used.
    fn take_unix(word: &mut &str) -> Option<Self> {
        if digits(word).0.len() < 10 {
            return None;
        }
        let style = Style::of(word);
        let ns = style.scaled(word, Unit::of_time_since_1970(word, style)?.ns())?;
        *word = "";
        Some(Self::Absolute(ns))
    }

    fn take_of_day(words: &mut [&str]) -> Option<Self> {
        let mut date = None;
        for place in 0..words.len() {
            date = Date::take_digits(&mut words[place]).or(date);
            if let Some(ns) = take_time(&mut words[place], date.is_some()) {
                let (ns, is_utc) = take_suffixes(ns, &mut words[place..]);
                let date = date
                    .or_else(|| Date::take_words(words))
                    .or_else(|| words.iter_mut().find_map(Date::take_digits));
                let is_complete =
                    date.is_some_and(|date| date.has_year) || !has_unread_date(words, place);
                return Some(match is_complete {
                    true => Self::OfDay { ns, date, is_utc },
                    false => Self::Incomplete,
                });
            }
        }
        None
    }
}

/// Whether the words that are left around the time of day at `place` may be a date, or a part of
/// one. The `I0321` of glog is a date, and an IPv4 address is not.
fn has_unread_date(words: &[&str], place: usize) -> bool {
    let parts = |word: &str| word.split(['/', '-', '.']).count();
    let begins_date = |word: &&str| {
        let is_glog = word.len() == 5 && word.starts_with(['I', 'W', 'E', 'F']);
        let word = &word[usize::from(is_glog)..];
        let has_month = word.split(['/', '-', '.']).next().and_then(month).is_some();
        parts(word) <= 3 && (!digits(word).0.is_empty() || (has_month && has_digit(word)))
    };
    let after = words[place..].iter().take(3).find(|word| !word.is_empty());
    words[place.saturating_sub(3)..place].iter().any(begins_date)
        || after.is_some_and(|word| begins_date(word) && parts(word) == 3)
}

fn words(text: &str) -> Vec<&str> {
    text.split(|c: char| c.is_whitespace() || matches!(c, '[' | ']' | '(' | ')' | '|' | ';' | '"'))
        .map(|word| word.trim_end_matches([':', ',', '-']))
        .filter(|word| !word.is_empty())
        .collect()
}

/// What the start of `word` says in `format`, and the rest.
fn prefix<'a>(format: &str, word: &'a str) -> Option<(BrokenDownTime, &'a str)> {
    let (parsed, length) = BrokenDownTime::parse_prefix(format, word).ok()?;
    Some((parsed, word.get(length..)?)).filter(|(_, rest)| digits(rest).0.is_empty())
}

/// Takes the time of day with which `word` begins. Seconds are optional.
fn take_time(word: &mut &str, follows_date: bool) -> Option<i64> {
    let format = match digits(word).1.as_bytes() {
        [b':', _, _, b':', _, b'0'..=b'9', ..] => "%H:%M:%S",
        [b':', _, b'0'..=b'9', ..] => "%H:%M",
        // Without a date, `12.30.00` could be many things.
        [b'.', _, _, b'.', ..] if follows_date => "%H.%M.%S",
        [b'-', _, _, b'-', ..] if follows_date => "%H-%M-%S",
        _ => return None,
    };
    let (parsed, rest) = prefix(format, word)?;
    let whole = parsed.to_time().ok()?.duration_since(civil::Time::midnight());
    let after = rest.strip_prefix(['.', ',']).map_or(rest, |rest| digits(rest).1);
    let fraction = &rest[..rest.len() - after.len()];
    let is_address = after
        .strip_prefix(':')
        .is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_hexdigit() || c == ':'));
    if is_address {
        return None;
    }
    *word = after;
    Some(whole.as_secs() * SECOND_NS + Style::of(fraction).scaled(fraction, SECOND_NS).unwrap_or(0))
}

/// Takes `AM`, `p.m.` and a zone that follow a time of day. Returns the time, and whether it is
/// UTC.
fn take_suffixes(mut ns: i64, words: &mut [&str]) -> (i64, bool) {
    let noon_ns = DAY_NS / 2;
    let mut is_utc = false;
    for word in words.iter_mut().take(3) {
        let (suffix, rest) = word.split_once(',').unwrap_or((word, ""));
        let letters = || suffix.bytes().filter(|c| *c != b'.').map(|c| c.to_ascii_lowercase());
        if letters().eq(*b"am") {
            ns %= noon_ns;
        } else if letters().eq(*b"pm") {
            ns = ns % noon_ns + noon_ns;
        } else if let Some(offset_s) = offset_s(suffix) {
            ns -= offset_s * SECOND_NS;
            is_utc = true;
        } else {
            continue;
        }
        *word = rest;
    }
    (ns, is_utc)
}

/// The offset of a zone from UTC. Other names than these are ambiguous, as `CST` is.
fn offset_s(zone: &str) -> Option<i64> {
    let format = match zone.as_bytes() {
        b"Z" | b"z" | b"UTC" | b"GMT" => return Some(0),
        [b'+' | b'-', _, _, _, _] => "%z",
        [b'+' | b'-', _, _] | [b'+' | b'-', _, _, b':', _, _] => "%:::z",
        _ => return None,
    };
    Some(prefix(format, zone)?.0.offset()?.seconds().into())
}

impl Date {
    /// Takes the date with which `word` begins.
    fn take_digits(word: &mut &str) -> Option<Self> {
        let (first, rest) = digits(word);
        let formats: &[&str] = match (first.len(), rest.bytes().next()?) {
            (4, b'-') => &["%Y-%m-%d"],
            (4, b'/') => &["%Y/%m/%d"],
            (4, b'.') => &["%Y.%m.%d"],
            (1 | 2, b'.') => &["%d.%m.%Y"],
            (1 | 2, b'-') => &["%m-%d-%Y", "%d-%m-%Y"],
            (2, b'/') if rest[1..].starts_with(char::is_alphabetic) => &["%d/%b/%Y"],
            (1 | 2, b'/') => &["%m/%d/%Y", "%d/%m/%Y"],
            _ => return None,
        };
        let read = |format: &&str| {
            let (parsed, rest) = prefix(format, word)?;
            Some((day(parsed.to_date().ok()?)?, rest))
        };
        let one = read(&formats[0]);
        let other = formats.get(1).map_or(one, read);
        let rest = one.or(other)?.1.trim_start_matches(['T', 't', '_', '-', ',', ':']);
        // Four numbers are no date.
        if rest.parse::<u8>().is_ok() {
            return None;
        }
        *word = rest;
        Some(Self { readings: [one, other].map(|reading| Some(reading?.0)), has_year: true })
    }

    /// Takes a date with the name of its month, as in `Sun Mar 1 12:00:00 CET 2026`.
    fn take_words(words: &mut [&str]) -> Option<Self> {
        let number = |place: usize| words.get(place)?.trim_end_matches('.').parse::<i16>().ok();
        let is_day = |place: &usize| matches!(number(*place), Some(1..=31));
        // The last, since a French Tuesday is `mar.`.
        let (month_place, day_place, month) = (0..words.len()).rev().find_map(|place| {
            let day_place = [place + 1, place.saturating_sub(1)].into_iter().find(is_day)?;
            Some((place, day_place, month(words[place])?))
        })?;
        let in_year = |year| day(civil::Date::new(year, month, number(day_place)? as i8).ok()?);
        let dated = (month_place..month_place + 6)
            .find_map(|place| Some((place, in_year(number(place)?)?)));
        let (last, readings) = match dated {
            Some((year_place, day)) => (year_place, [Some(day); 2]),
            None => (month_place.max(day_place), [2000, 2001].map(in_year)),
        };
        let mut first = month_place.min(day_place);
        if first > 0 && is_weekday(words[first - 1]) {
            first -= 1;
        }
        words[first..=last].fill("");
        Some(Self { readings, has_year: dated.is_some() })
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

fn month(word: &str) -> Option<i8> {
    let word = word.trim_end_matches('.').to_lowercase();
    let place =
        MONTHS.iter().position(|starts| starts.iter().any(|start| word.starts_with(start)))?;
    i8::try_from(place + 1).ok().filter(|_| word.chars().all(char::is_alphabetic))
}

fn is_weekday(word: &str) -> bool {
    word.ends_with("day")
        || WEEKDAYS.iter().any(|day| word.trim_end_matches('.').eq_ignore_ascii_case(day))
}

/// The days since 1970, for the years that a recording may be from.
fn day(date: civil::Date) -> Option<i64> {
    let since = date.duration_since(civil::date(1970, 1, 1));
    (1970..=2090).contains(&date.year()).then_some(since.as_hours() / 24)
}

/// The form of a file's timestamps, in the notation of `strptime`, such as `%d.%m.%y %H:%M`.
#[derive(Debug, Clone)]
pub struct TimeFormat {
    /// The format with a decimal comma, if it has `%.f`, and then as it was given.
    forms: Vec<String>,
    /// The marks that would begin a finer part of the time than the format ends with.
    finer_marks: &'static [char],
}

impl FromStr for TimeFormat {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let mut example = BrokenDownTime::from(civil::date(2026, 3, 21).at(13, 4, 5, 0));
        example.set_offset(Some(Offset::UTC));
        let written = example.to_string(text);
        let read = written.and_then(|written| BrokenDownTime::parse(text, written));
        if Stamp::of_parts(&read.map_err(|error| error.to_string())?).is_none() {
            return Err("give a time of day, with or without a date, as in %d.%m.%y %T%.f".into());
        }
        let mut forms = vec![text.replace("%.f", ",%f"), text.into()];
        forms.dedup();
        let ends_with = |ends: &[&str]| ends.iter().any(|end| text.ends_with(end));
        let finer_marks: &[char] = if ends_with(&["%M", "%R"]) {
            &[':', '.']
        } else if ends_with(&["%S", "%T", "%s", "f"]) {
            &['.', ',']
        } else {
            &[]
        };
        Ok(Self { forms, finer_marks })
    }
}

impl TimeFormat {
    /// The timestamp that is the whole of `text`.
    pub(crate) fn parse(&self, text: &str) -> Option<Stamp> {
        Stamp::of_parts(&self.forms.iter().find_map(|form| BrokenDownTime::parse(form, text).ok())?)
    }

    /// The first timestamp in a line. It includes any seconds or fraction that the format lacks, so
    /// that [`parse`](Self::parse) fails instead of dropping them.
    pub(crate) fn find<'a>(&self, line: &'a str) -> Option<&'a str> {
        let after_words = line.match_indices(|c: char| !c.is_alphanumeric());
        let starts = after_words.map(|(place, mark)| place + mark.len());
        [0].into_iter().chain(starts).find_map(|start| {
            let (_, rest) = self.forms.iter().find_map(|form| prefix(form, &line[start..]))?;
            let finer = rest.strip_prefix(self.finer_marks).map(digits);
            let rest = finer.filter(|(number, _)| !number.is_empty()).map_or(rest, |it| it.1);
            Some(&line[start..line.len() - rest.len()])
        })
    }
}

/// Turns the timestamps of a file, in their order, into nanoseconds. These count from 1970 if the
/// first has a date that is certain, and otherwise from the first midnight.
#[derive(Debug, Default, Clone)]
pub(crate) struct Clock {
    day: i64,
    last: Option<(i64, Option<Date>)>,
    is_local: bool,
    unclear_date: Option<String>,
}

impl Clock {
    /// Whether `stamp` has a date, if the last one had.
    pub(crate) fn is_like_last(&self, stamp: Stamp) -> bool {
        !matches!((self.last, stamp), (Some((_, Some(_))), Stamp::OfDay { date: None, .. }))
    }

    /// Whether a timestamp had no known offset from UTC.
    pub(crate) fn is_local(&self) -> bool {
        self.is_local
    }

    /// The text of the first timestamp, if its day and month could be swapped.
    pub(crate) fn unclear_date(&self) -> Option<&str> {
        self.unclear_date.as_deref()
    }

    /// The time of `stamp`, which was found in `text`.
    pub(crate) fn ns(&mut self, stamp: Stamp, text: &str) -> Result<i64, Fault> {
        let (ns, date) = match stamp {
            Stamp::Absolute(ns) => return Ok(bounded(ns.into())),
            Stamp::Incomplete => return Err(Fault::DateUnclear { found: quoted(text) }),
            Stamp::OfDay { ns, date, is_utc } => {
                self.is_local |= !is_utc;
                (ns, date)
            }
        };
        if self.last.is_none() && date.is_some_and(|it| it.has_year && it.certain().is_none()) {
            self.unclear_date = Some(quoted(text));
        }
        self.day += match self.last {
            None => date.and_then(Date::certain).unwrap_or(0),
            Some((last_ns, last_date)) => {
                let past_midnight = i64::from(ns < last_ns - DAY_NS / 2);
                let days = date.zip(last_date).and_then(|(date, last)| date.since(last));
                days.unwrap_or(past_midnight)
            }
        };
        self.last = Some((ns, date));
        Ok(bounded(i128::from(self.day) * i128::from(DAY_NS) + i128::from(ns)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ms(lines: &[&str]) -> Vec<i64> {
        let mut clock = Clock::default();
        let ns = |line: &&str| clock.ns(Stamp::in_line(line).expect(line), line).expect(line);
        lines.iter().map(ns).map(|ns| ns / 1_000_000).collect()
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
            "10.0.0.7 - - [14/Mar/2026:15:00:00 +0100] GET",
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
    fn dates_are_times_since_1970() {
        for (text, wanted_ms) in [
            ("1970-01-01T00:00:00Z", Some(0)),
            ("2024-02-29 12:00:00.25", Some(1_709_208_000_250)),
            ("2024-03-01T00:00:00,5+01:00", Some(1_709_247_600_500)),
            ("2024-03-01T00:00:00-0530", Some(1_709_271_000_000)),
            ("2024-13-01T00:00:00", None),
            ("2024/03/01 00:00:00", Some(1_709_251_200_000)),
            ("1.3.2024 00:00:00", Some(1_709_251_200_000)),
            ("01/02/2024 00:00:00", None),
            ("2024-03-01-05 00:00:00", None),
            ("2024-03-01", None),
            ("2023-02-29 00:00:00", None),
        ] {
            let stamp = Stamp::of_day(text).filter(|stamp| stamp.is_certain());
            assert_eq!(
                stamp.map(|stamp| Clock::default().ns(stamp, text).unwrap() / 1_000_000),
                wanted_ms,
                "{text}"
            );
        }
    }

    #[test]
    fn a_date_in_an_unknown_form_is_never_dropped() {
        for (line, format) in [
            ("11/05/20 13:00:00 up", "%m/%d/%y %T"),
            ("05.11.20 13:00:00 up", "%d.%m.%y %T"),
            ("05-Nov-20 13:00:00 up", "%d-%b-%y %T"),
            ("Nov-05-20 13:00:00 up", "%b-%d-%y %T"),
            ("05 Nov 20 13:00:00 up", "%d %b %y %T"),
            ("[20201105 13:00:00] up", "%Y%m%d %T"),
            ("up at 13:00:00 05.11.20", "%T %d.%m.%y"),
            ("2020年11月5日 13:00:00 up", "%Y年%m月%d日 %T"),
        ] {
            assert_eq!(Stamp::in_line(line), Some(Stamp::Incomplete), "{line}");
            let format: TimeFormat = format.parse().unwrap();
            let stamp = format.find(line).and_then(|found| format.parse(found)).expect(line);
            assert_eq!(Clock::default().ns(stamp, line), Ok(1_604_581_200 * SECOND_NS), "{line}");
        }
        assert_eq!(Stamp::in_line("I1105 13:00:00.5 7 main.cc] up"), Some(Stamp::Incomplete));
        assert_eq!(Stamp::of_cell("13:00:00 11/05"), Some(Stamp::Incomplete));
        assert_eq!(ms(&["10.0.0.7 13:00:00 up", "web1 | 13:00:01 64 bytes"])[1], 46_801_000);
    }

    #[test]
    fn a_format_needs_a_time_of_day_and_no_half_of_a_date() {
        for format in ["%d.%m.%y", "%d %H:%M", "%T %Z", "%", "hh:mm"] {
            assert!(format.parse::<TimeFormat>().is_err(), "{format}");
        }
    }

    #[test]
    fn addresses_are_no_timestamps() {
        for line in ["64 bytes from 10:20:30::1: seq=1", "Reply from 10.20.30.40: bytes=32"] {
            assert_eq!(Stamp::in_line(line), None, "{line}");
        }
    }
}
