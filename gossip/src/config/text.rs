//! Settings as text, for configuration files: the names of the builder's methods, and times with their unit.

use std::fmt;
use std::marker::PhantomData;
use std::str::FromStr;
use std::time::Duration;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

use super::{Config, ConfigBuilder};

/// Defines [`Settings`], and how they get into a builder.
macro_rules! settings {
    ($($(#[$how:meta])* $name:ident: $type:ty => $value:expr,)*) => {
        /// What a file may say. Whatever it leaves out has its default.
        #[derive(Deserialize, Serialize)]
        #[serde(deny_unknown_fields)]
        struct Settings {
            cluster: String,
            /// Profiles come before all others, which can change what they set.
            #[serde(default, skip_serializing)]
            economy: bool,
            #[serde(default, skip_serializing)]
            fast: bool,
            $(
                $(#[$how])*
                #[serde(default, deserialize_with = "present", skip_serializing_if = "Option::is_none")]
                $name: Option<$type>,
            )*
        }

        impl Settings {
            fn builder(self) -> ConfigBuilder {
                let mut builder = Config::builder(self.cluster);
                if self.economy {
                    builder = builder.economy();
                }
                if self.fast {
                    builder = builder.fast();
                }
                $(if let Some(value) = self.$name {
                    builder = builder.$name($value(value));
                })*
                builder
            }
        }
    };
}

settings! {
    interval: Time => Time::get,
    watch_interval: Time => Time::get,
    threshold: f64 => same,
    probe_threshold: f64 => same,
    silence_max: Time => Time::get,
    probe_relays: usize => same,
    full_mesh_max: usize => same,
    rings: usize => same,
    retransmit: u32 => same,
    members_max: usize => same,
    events_max: usize => same,
    pause_max: Time => Time::get,
    pause_reported: Time => Time::get,
    seed_retry_max: Time => Time::get,
    leave_timeout: Time => Time::get,
    left_kept: Time => Time::get,
    forget_after: Time => Time::get,
    #[serde(alias = "voters")]
    founders: Vec<String> => same,
    lease: Time => Time::get,
    clock_drift_max: f64 => same,
    clock_offset_max: Time => Time::get,
    lease_margin: Time => Time::get,
    ballot_timeout: Time => Time::get,
    deaf_after: Time => Time::get,
    readmit_voters: bool => same,
    raise_after: Patience => Patience::get,
    abandon_history: History => History::get,
    sealed: bool => same,
}

fn same<T>(value: T) -> T {
    value
}

/// Reads a setting that stands in the file. One without a value, as in `founders:` of a YAML file, is a mistake.
fn present<'de, D: Deserializer<'de>, T: Deserialize<'de>>(from: D) -> Result<Option<T>, D::Error> {
    T::deserialize(from).map(Some)
}

/// Reads the settings from a file or wherever they stand. Their names are those of the methods; times have their unit, as `"100ms"`,
/// `"1.5s"`, `"5min"` or `"24h"`. An unknown name is an error. [`build`](ConfigBuilder::build) checks the values.
///
/// ```
/// use gossip::ConfigBuilder;
///
/// let file = r#"{ "cluster": "orders", "interval": "200ms", "threshold": 4, "founders": ["n1", "n2", "n3"] }"#;
/// let settings: ConfigBuilder = serde_json::from_str(file)?;
/// // What the file says takes the place of all that was set before, the cluster's name too.
/// let node = gossip::Node::builder("orders", "n1").configure(|_| settings);
/// # drop(node);
/// # Ok::<(), serde_json::Error>(())
/// ```
impl<'de> Deserialize<'de> for ConfigBuilder {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let settings = Settings::deserialize(from)?;
        if settings.economy && settings.fast {
            return Err(de::Error::custom("`economy` and `fast` are both true: choose one profile"));
        }
        Ok(settings.builder())
    }
}

/// Writes every setting with the value that it has, in the form that [`ConfigBuilder`] reads.
impl Serialize for Config {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        let time = |time| Some(Time(time));
        let settings = Settings {
            cluster: self.cluster().to_owned(),
            economy: false,
            fast: false,
            interval: time(self.interval),
            watch_interval: time(self.watch_interval),
            threshold: Some(self.threshold),
            probe_threshold: Some(self.probe_threshold),
            silence_max: time(self.silence_max),
            probe_relays: Some(self.probe_relays),
            full_mesh_max: Some(self.full_mesh_max),
            rings: Some(self.rings),
            retransmit: Some(self.retransmit),
            members_max: Some(self.members_max),
            events_max: Some(self.events_max),
            pause_max: time(self.pause_max),
            pause_reported: time(self.pause_reported),
            seed_retry_max: time(self.seed_retry_max),
            leave_timeout: time(self.leave_timeout),
            left_kept: time(self.left_kept),
            forget_after: time(self.forget_after),
            founders: Some(self.founders.iter().map(ToString::to_string).collect()),
            lease: time(self.lease.get()),
            clock_drift_max: Some(self.clock_drift_max),
            clock_offset_max: time(self.clock_offset_max),
            lease_margin: time(self.lease_margin),
            ballot_timeout: time(self.ballot_timeout),
            deaf_after: time(self.deaf_after),
            readmit_voters: Some(self.readmits),
            raise_after: Some(Patience(self.raise_after)),
            abandon_history: self.abandoned.map(History),
            sealed: Some(self.datagram_max < crate::DATAGRAM_MAX),
        };
        settings.serialize(to)
    }
}

/// A time with its unit.
struct Time(Duration);

impl Time {
    fn get(self) -> Duration {
        self.0
    }
}

/// Whole units are exact; what has a decimal point is rounded to nanoseconds.
impl FromStr for Time {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let unit = text.trim_start_matches(|c: char| c.is_ascii_digit() || c == '.');
        let (number, unit) = (&text[..text.len() - unit.len()], unit.trim());
        let seconds = match unit {
            "ns" => 1e-9,
            "us" | "µs" => 1e-6,
            "ms" => 1e-3,
            "s" => 1.0,
            "m" | "min" => 60.0,
            "h" => 3600.0,
            "d" | "days" => 86_400.0,
            _ => 0.0,
        };
        let number = number.parse::<f64>().ok().filter(|_| seconds > 0.0);
        let time = number.and_then(|number| Duration::try_from_secs_f64(number * seconds).ok());
        time.map(Self).ok_or_else(|| {
            format!("{text:?} is no time: write a number and its unit, such as 100ms, 1.5s or 5min")
        })
    }
}

impl Serialize for Time {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.collect_str(&format_args!("{:?}", self.0))
    }
}

impl<'de> Deserialize<'de> for Time {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        parsed(from, "a time with its unit, such as \"100ms\"")
    }
}

/// A time, or `never`.
struct Patience(Duration);

impl Patience {
    fn get(self) -> Duration {
        self.0
    }
}

impl FromStr for Patience {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        if text == "never" { Ok(Self(Duration::MAX)) } else { text.parse::<Time>().map(|time| Self(time.0)) }
    }
}

impl Serialize for Patience {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        if self.0 == Duration::MAX { to.serialize_str("never") } else { Time(self.0).serialize(to) }
    }
}

impl<'de> Deserialize<'de> for Patience {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        parsed(from, "a time with its unit, such as \"100ms\", or \"never\"")
    }
}

/// A history by its digits, as a view shows it.
struct History(crate::GenesisId);

impl History {
    fn get(self) -> crate::GenesisId {
        self.0
    }
}

impl FromStr for History {
    type Err = crate::IdError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        text.parse().map(Self)
    }
}

impl Serialize for History {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.collect_str(&self.0)
    }
}

impl<'de> Deserialize<'de> for History {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        parsed(from, "a history, as 16 hexadecimal digits")
    }
}

/// Reads a value that stands in the file as text.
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
