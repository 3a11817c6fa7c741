//! Reads the settings from binary formats, which may or may not have field names.

use super::Written;
use core::fmt;
use serde::de::value::{MapAccessDeserializer, SeqAccessDeserializer};
use serde::de::{Error, MapAccess, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer};

/// A format without field names reads as many values as are listed here.
const FIELDS: &[&str] = &[
    "interval_ms",
    "first_interval_ms",
    "timeout_min_ms",
    "timeout_max_ms",
    "fast_memory",
    "slow_memory",
];

pub(super) fn read<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Written, D::Error> {
    deserializer.deserialize_struct("Written", FIELDS, Binary)
}

struct Binary;

impl<'de> Visitor<'de> for Binary {
    type Value = Written;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("the settings of a failure detector")
    }

    fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<Written, A::Error> {
        let named = Written::<Number>::deserialize(MapAccessDeserializer::new(map))?;
        let float = |number: Option<Number>| number.map(|Number(ms)| ms);
        Ok(Written {
            interval_ms: float(named.interval_ms),
            first_interval_ms: float(named.first_interval_ms),
            timeout_min_ms: float(named.timeout_min_ms),
            timeout_max_ms: float(named.timeout_max_ms),
            fast_memory: named.fast_memory,
            slow_memory: named.slow_memory,
            recommended: named.recommended,
        })
    }

    fn visit_seq<A: SeqAccess<'de>>(self, seq: A) -> Result<Written, A::Error> {
        Positional::deserialize(SeqAccessDeserializer::new(seq))
    }
}

/// Reads [`Written`] from a format without field names, such as bincode. That cannot tell whether a
/// seventh field follows, and releases have stored six.
#[derive(Deserialize)]
#[serde(remote = "Written", rename = "Written")]
#[serde(deny_unknown_fields, expecting = "the settings of a failure detector")]
struct Positional {
    interval_ms: Option<f64>,
    first_interval_ms: Option<f64>,
    timeout_min_ms: Option<f64>,
    timeout_max_ms: Option<f64>,
    fast_memory: Option<u32>,
    slow_memory: Option<u32>,
    #[serde(skip)]
    recommended: bool,
}

/// A float that may also be stored as an integer. CBOR does not convert between the two.
struct Number(f64);

impl<'de> Deserialize<'de> for Number {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(AnyNumber).map(Self)
    }
}

struct AnyNumber;

impl Visitor<'_> for AnyNumber {
    type Value = f64;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a number of milliseconds")
    }

    fn visit_f64<E: Error>(self, value: f64) -> Result<f64, E> {
        Ok(value)
    }

    fn visit_i64<E: Error>(self, value: i64) -> Result<f64, E> {
        Ok(value as f64)
    }

    fn visit_u64<E: Error>(self, value: u64) -> Result<f64, E> {
        Ok(value as f64)
    }
}
