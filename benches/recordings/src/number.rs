//! Numbers and times as programs, people and spreadsheets write them, exact to the nanosecond.

use std::str::FromStr;

/// The unit of a column of times.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Unit {
    /// Nanoseconds.
    Ns,
    /// Microseconds.
    Us,
    /// Milliseconds.
    Ms,
    /// Seconds.
    S,
}

impl Unit {
    pub(super) const ALL: [Unit; 4] = [Unit::Ns, Unit::Us, Unit::Ms, Unit::S];

    /// The unit's symbol.
    pub fn symbol(self) -> &'static str {
        match self {
            Unit::Ns => "ns",
            Unit::Us => "µs",
            Unit::Ms => "ms",
            Unit::S => "s",
        }
    }

    pub(super) fn ns(self) -> i64 {
        match self {
            Unit::Ns => 1,
            Unit::Us => 1_000,
            Unit::Ms => 1_000_000,
            Unit::S => 1_000_000_000,
        }
    }

    /// The unit in which `cell` is a plausible Unix timestamp.
    pub(super) fn of_time_since_1970(cell: &str, style: Style) -> Option<Self> {
        let is_now = |unit: &Self| style.scaled(cell, unit.ns()).is_some_and(is_unix_time);
        Self::ALL.into_iter().find(is_now)
    }
}

/// Whether so many nanoseconds since 1970 are in the years 2005 to 2040. Only then is a number
/// taken for a Unix timestamp.
pub(super) fn is_unix_time(ns: i64) -> bool {
    (1_104_000_000..2_209_000_000).contains(&(ns / Unit::S.ns()))
}

impl FromStr for Unit {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        Ok(match text {
            "ns" | "nsec" | "nsecs" | "nano" | "nanos" | "nanosecond" | "nanoseconds" => Unit::Ns,
            "us" | "usec" | "usecs" | "µs" | "μs" | "micro" | "micros" | "microsecond"
            | "microseconds" => Unit::Us,
            "ms" | "msec" | "msecs" | "milli" | "millis" | "millisecond" | "milliseconds" => {
                Unit::Ms
            }
            "s" | "sec" | "secs" | "second" | "seconds" => Unit::S,
            _ => return Err("give ns, us, ms or s".into()),
        })
    }
}

/// The greatest value, so that the difference of two never overflows. As nanoseconds since 1970, it
/// is the year 2116.
const VALUE_MAX: i64 = i64::MAX / 2;

/// A number format: the decimal separator and the thousands separator.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Style {
    pub(super) decimal: char,
    pub(super) group: Option<char>,
}

impl Style {
    pub(super) const PLAIN: Self = Self { decimal: '.', group: None };
    pub(super) const COMMA: Self = Self { decimal: ',', group: None };
    pub(super) const GROUPED: Self = Self { decimal: '.', group: Some(',') };
    pub(super) const COMMA_GROUPED: Self = Self { decimal: ',', group: Some('.') };
    pub(super) const ALL: [Self; 4] =
        [Self::PLAIN, Self::COMMA, Self::GROUPED, Self::COMMA_GROUPED];

    /// `cell` times `scale`, truncated to an integer. `None` if it is not a number in this style,
    /// or is beyond [`VALUE_MAX`].
    pub(super) fn scaled(self, cell: &str, scale: i64) -> Option<i64> {
        let is_small = |value: &i64| (-VALUE_MAX..=VALUE_MAX).contains(value);
        if let Ok(value) = cell.parse::<i64>() {
            return value.checked_mul(scale).filter(is_small);
        }
        let number = Decimal::parse(cell, self)?;
        let value = i128::from(number.digits).checked_mul(scale.into())?;
        let value = match 10_i128.checked_pow(number.exponent.unsigned_abs()) {
            Some(power) if number.exponent >= 0 => value.checked_mul(power)?,
            Some(power) => value / power,
            None if number.exponent < 0 || value == 0 => 0,
            None => return None,
        };
        i64::try_from(if number.negative { -value } else { value }).ok().filter(is_small)
    }

    /// A whole number.
    pub(super) fn whole(self, cell: &str) -> Option<u64> {
        if let Ok(number) = cell.parse() {
            return Some(number);
        }
        let value = self.scaled(cell, 1)?;
        let tenths = self.scaled(cell, 1_000);
        u64::try_from(value)
            .ok()
            .filter(|_| tenths.is_none_or(|tenths| tenths == value.saturating_mul(1_000)))
    }
}

/// For a number with an exponent: how many digits it has, and whether it may have been rounded, as
/// in `1.79E+18`. `None` for other cells.
pub(super) fn exponent(cell: &str) -> Option<(u32, bool)> {
    let style = if cell.contains(',') { Style::COMMA } else { Style::PLAIN };
    let number = Decimal::parse(cell, style).filter(|number| number.with_exponent)?;
    Some((number.digits.checked_ilog10().unwrap_or(0) + 1, number.exponent > 0))
}

/// `digits` · 10^`exponent`.
struct Decimal {
    negative: bool,
    digits: u64,
    exponent: i32,
    with_exponent: bool,
}

impl Decimal {
    fn parse(cell: &str, style: Style) -> Option<Self> {
        let (negative, rest) = match cell.strip_prefix(['-', '−']) {
            Some(rest) => (true, rest),
            None => (false, cell.strip_prefix('+').unwrap_or(cell)),
        };
        let (rest, exponent) = match rest.split_once(['e', 'E']) {
            Some((rest, exponent)) => {
                (rest, Some(exponent.parse::<i32>().ok().filter(|e| e.abs() <= 40)?))
            }
            None => (rest, None),
        };
        let (whole, part) = rest.split_once(style.decimal).unwrap_or((rest, ""));
        if whole.is_empty() && part.is_empty() {
            return None;
        }
        let mut number = Self {
            negative,
            digits: 0,
            exponent: exponent.unwrap_or(0),
            with_exponent: exponent.is_some(),
        };
        let is_mark = |c: char| {
            Some(c) == style.group || matches!(c, ' ' | '\u{a0}' | '\u{202f}' | '\'' | '’')
        };
        for (place, group) in whole.split(is_mark).enumerate() {
            let grouped = whole.len() > group.len();
            let right = if place == 0 {
                (1..=3).contains(&group.len()) && !group.starts_with('0')
            } else {
                group.len() == 3
            };
            if grouped && !right {
                return None;
            }
            group.chars().try_for_each(|c| number.push(c, 0))?;
        }
        part.chars().try_for_each(|c| number.push(c, -1))?;
        Some(number)
    }

    /// Appends a digit. Digits beyond what a `u64` holds are far below a nanosecond, unless there
    /// are too many before the point.
    fn push(&mut self, c: char, exponent: i32) -> Option<()> {
        let digit = u64::from(c.to_digit(10)?);
        match self.digits.checked_mul(10).and_then(|digits| digits.checked_add(digit)) {
            Some(digits) => {
                self.digits = digits;
                self.exponent += exponent;
                Some(())
            }
            None => (exponent < 0).then_some(()),
        }
    }
}

/// The Unix time in nanoseconds of a date and time such as `2026-03-01T12:00:00.25Z`, with or
/// without a zone. In a date with points, the day comes first. `01/03/2026` could be in March or in
/// January, so it gives `None`.
pub(super) fn date_and_time(text: &str) -> Option<i64> {
    let (date, time) = text.split_once(['T', 't', ' '])?;
    let mut parts = date.split(['-', '/', '.']).map(|part| part.parse::<i64>().ok());
    let parts = [parts.next()??, parts.next()??, parts.next()??, parts.next().map_or(0, |_| -1)];
    let (year, month, day) = match parts {
        [year @ 1970..=2200, month, day, 0] => (year, month, day),
        [day, month, year @ 1970..=2200, 0] if date.contains('.') => (year, month, day),
        _ => return None,
    };
    if !(1..=12).contains(&month) || !(1..=31).contains(&day) {
        return None;
    }
    let (time, zone_s) = zone(time.trim())?;
    let second = Unit::S.ns();
    (days_since_1970(year, month, day) * 86_400 - zone_s)
        .checked_mul(second)?
        .checked_add(time_of_day(time)?)
}

/// Nanoseconds since midnight of a time such as `12:00:00.25`.
pub(super) fn time_of_day(text: &str) -> Option<i64> {
    let mut parts = text.splitn(3, ':');
    let (hours, minutes, seconds) = (parts.next()?, parts.next()?, parts.next()?);
    let two = |text: &str, most: i64| {
        text.parse::<i64>().ok().filter(|n| text.len() == 2 && (0..=most).contains(n))
    };
    let style = if seconds.contains(',') { Style::COMMA } else { Style::PLAIN };
    let seconds_ns =
        style.scaled(seconds, Unit::S.ns()).filter(|ns| (0..61 * Unit::S.ns()).contains(ns))?;
    Some((two(hours, 23)? * 3_600 + two(minutes, 59)? * 60) * Unit::S.ns() + seconds_ns)
}

/// Splits a time into the part without its zone, and the zone's offset from UTC in seconds.
fn zone(time: &str) -> Option<(&str, i64)> {
    if let Some(time) = time.strip_suffix(['Z', 'z']).or(time.strip_suffix(" UTC")) {
        return Some((time, 0));
    }
    let Some(place) = time.find(['+', '-']) else { return Some((time, 0)) };
    let (time, zone) = time.split_at(place);
    let digits: String = zone[1..].chars().filter(|c| *c != ':').collect();
    let number = digits.parse::<i64>().ok().filter(|_| digits.len() == 4)?;
    let seconds = number / 100 * 3_600 + number % 100 * 60;
    Some((time.trim_end(), if zone.starts_with('-') { -seconds } else { seconds }))
}

/// After Howard Hinnant, *chrono-compatible low-level date algorithms*, `days_from_civil`: years
/// begin in March, so that the leap day is the last.
pub(super) fn days_since_1970(year: i64, month: i64, day: i64) -> i64 {
    let year = if month <= 2 { year - 1 } else { year };
    let (era, of_era) = (year / 400, year % 400);
    let of_year = (153 * ((month + 9) % 12) + 2) / 5 + day - 1;
    era * 146_097 + of_era * 365 + of_era / 4 - of_era / 100 + of_year - 719_468
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_exact_in_every_style() {
        let s = Unit::S.ns();
        for (style, cell, wanted) in [
            (Style::PLAIN, "1700000000.123456789", Some(1_700_000_000_123_456_789)),
            (Style::PLAIN, "0.1", Some(100_000_000)),
            (Style::PLAIN, "-2.5e-3", Some(-2_500_000)),
            (Style::PLAIN, "1.5E+2", Some(150_000_000_000)),
            (Style::PLAIN, "1 234", Some(1_234 * s)),
            (Style::PLAIN, "1,5", None),
            (Style::COMMA, "1,5", Some(1_500_000_000)),
            (Style::GROUPED, "1,234.5", Some(1_234_500_000_000)),
            (Style::GROUPED, "12,34", None),
            (Style::GROUPED, "0,123", None),
            (Style::COMMA_GROUPED, "1.234,5", Some(1_234_500_000_000)),
            (Style::PLAIN, "1e30", None),
            (Style::PLAIN, "", None),
            (Style::PLAIN, ".", None),
            (Style::PLAIN, "nan", None),
            (Style::PLAIN, "９", None),
        ] {
            assert_eq!(style.scaled(cell, s), wanted, "{cell}");
        }
        assert_eq!(
            [Style::PLAIN.whole("12.0"), Style::PLAIN.whole("12.5"), Style::PLAIN.whole("-1")],
            [Some(12), None, None]
        );
    }

    #[test]
    fn numbers_rounded_by_a_spreadsheet_are_detected() {
        for (cell, wanted) in [
            ("1.79E+18", Some((3, true))),
            ("1,79E+18", Some((3, true))),
            ("1.00004135E+08", Some((9, false))),
            ("8.805E+03", Some((4, false))),
            ("0E+00", Some((1, false))),
            ("1790000000000000000", None),
        ] {
            assert_eq!(exponent(cell), wanted, "{cell}");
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
        ] {
            assert_eq!(date_and_time(text).map(|ns| ns / 1_000_000), wanted_ms, "{text}");
        }
    }

    #[test]
    fn only_times_of_these_years_are_recognised_by_their_size() {
        let unit = |cell| Unit::of_time_since_1970(cell, Style::PLAIN);
        assert_eq!(unit("1700000000.5"), Some(Unit::S));
        assert_eq!(unit("1700000000500"), Some(Unit::Ms));
        assert_eq!(unit("1700000000500000"), Some(Unit::Us));
        assert_eq!(unit("1700000000500000000"), Some(Unit::Ns));
        assert_eq!([unit("100"), unit("0"), unit("900000000000")], [None; 3]);
    }
}
