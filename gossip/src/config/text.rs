//! The text form of values in configuration files: times with their unit, and cluster ids.

use std::fmt;
use std::marker::PhantomData;
use std::str::FromStr;
use std::time::Duration;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

/// Reads a key that is in the file. A key without a value, such as `lease:` in YAML, is an error.
pub(super) fn present<'de, D: Deserializer<'de>, T: Deserialize<'de>>(
    from: D,
) -> Result<Option<T>, D::Error> {
    T::deserialize(from).map(Some)
}

/// A time with its unit.
pub(super) struct Time(Duration);

impl From<Duration> for Time {
    fn from(time: Duration) -> Self {
        Self(time)
    }
}

impl From<Time> for Duration {
    fn from(time: Time) -> Self {
        time.0
    }
}

/// Whole units are exact; a number with a decimal point is rounded to nanoseconds.
impl FromStr for Time {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let unit = text.trim_start_matches(|c: char| c.is_ascii_digit() || c == '.');
        let number = &text[..text.len() - unit.len()];
        let seconds = match unit.trim() {
            "ns" => 1e-9,
            "us" | "µs" => 1e-6,
            "ms" => 1e-3,
            "s" => 1.0,
            "m" | "min" => 60.0,
            "h" => 3600.0,
            "d" | "days" => 86_400.0,
            _ => return Err(no_time(text)),
        };
        if let Ok(number) = number.parse::<f64>()
            && let Ok(time) = Duration::try_from_secs_f64(number * seconds)
        {
            return Ok(Self(time));
        }
        Err(no_time(text))
    }
}

fn no_time(text: &str) -> String {
    format!("{text:?} is not a duration: write a number and its unit, such as 100ms, 1.5s or 5min")
}

impl Serialize for Time {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        // The `Debug` form of a duration is a number with one of the units that `from_str` reads.
        to.collect_str(&format_args!("{:?}", self.0))
    }
}

impl<'de> Deserialize<'de> for Time {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        parsed(from, "a time with its unit, such as \"100ms\"")
    }
}

/// A time, or `never`.
pub(super) struct TimeOrNever(Duration);

impl From<Duration> for TimeOrNever {
    fn from(time: Duration) -> Self {
        Self(time)
    }
}

impl From<TimeOrNever> for Duration {
    fn from(time: TimeOrNever) -> Self {
        time.0
    }
}

impl FromStr for TimeOrNever {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        if text == "never" {
            Ok(Self(Duration::MAX))
        } else {
            text.parse::<Time>().map(|time| Self(time.0))
        }
    }
}

impl Serialize for TimeOrNever {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        if self.0 == Duration::MAX { to.serialize_str("never") } else { Time(self.0).serialize(to) }
    }
}

impl<'de> Deserialize<'de> for TimeOrNever {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        parsed(from, "a time with its unit, such as \"100ms\", or \"never\"")
    }
}

/// A cluster id in hexadecimal digits, as a view shows it.
pub(super) struct ClusterIdText(pub(super) crate::core::types::view::ClusterId);

impl FromStr for ClusterIdText {
    type Err = crate::input_error::IdError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        text.parse().map(Self)
    }
}

impl Serialize for ClusterIdText {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.collect_str(&self.0)
    }
}

impl<'de> Deserialize<'de> for ClusterIdText {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        parsed(from, "a cluster id, as 16 hexadecimal digits")
    }
}

/// Reads a value that the file gives as a string.
fn parsed<'de, D: Deserializer<'de>, T>(from: D, expected: &'static str) -> Result<T, D::Error>
where
    T: FromStr<Err: fmt::Display>,
{
    struct Text<T>(&'static str, PhantomData<T>);

    impl<T: FromStr<Err: fmt::Display>> de::Visitor<'_> for Text<T> {
        type Value = T;

        fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            f.write_str(self.0)
        }

        fn visit_str<E: de::Error>(self, text: &str) -> Result<T, E> {
            text.parse().map_err(E::custom)
        }
    }

    from.deserialize_str(Text(expected, PhantomData))
}
