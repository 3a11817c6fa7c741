//! The key/value pairs that a node publishes in its record, and their limits.

use std::collections::BTreeSet;
use std::fmt;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

use crate::input_error::MetadataError;

/// Key/value pairs, sorted by key, small enough that a record always fits in one datagram.
///
/// ```
/// use gossip::Metadata;
///
/// let mut metadata = Metadata::default();
/// metadata.set("role", "db")?;
/// assert_eq!(metadata.value("role"), Some("db"));
/// assert!(metadata.set("", "x").is_err());
/// # Ok::<(), gossip::error::MetadataError>(())
/// ```
#[derive(Clone, PartialEq, Eq, Default)]
pub struct Metadata {
    entries: Vec<(Box<str>, Box<str>)>,
}

impl Metadata {
    /// The maximum number of pairs.
    ///
    /// Each pair costs two lengths in a datagram and two allocations on every node, which the total
    /// length does not count.
    pub const COUNT_MAX: usize = 16;
    /// The longest key, in bytes.
    ///
    /// It leaves room for a name and its prefix, such as `gossip.draining`.
    pub const KEY_LEN_MAX: usize = 32;
    /// The longest value, in bytes.
    ///
    /// It has room for any DNS name, and leaves nearly half of the total to the other pairs.
    pub const VALUE_LEN_MAX: usize = 256;
    /// The maximum total length of all keys and values, in bytes.
    ///
    /// A record is never split, so it must fit in one datagram beside a heartbeat. Nodes reject
    /// records beyond any of these limits.
    pub const TOTAL_LEN_MAX: usize = 512;

    /// The value of `key`.
    pub fn value(&self, key: &str) -> Option<&str> {
        self.position(key).ok().map(|at| &*self.entries[at].1)
    }

    /// All pairs, sorted by key.
    pub fn iter(&self) -> impl ExactSizeIterator<Item = (&str, &str)> {
        self.entries.iter().map(|(k, v)| (&**k, &**v))
    }

    /// Sets `key` to `value`. Returns true if that changed anything.
    ///
    /// # Errors
    ///
    /// [`MetadataError`] if that would exceed a limit. The metadata is then unchanged.
    pub fn set(&mut self, key: &str, value: &str) -> Result<bool, MetadataError> {
        check_pair(key, value)?;
        let at = self.position(key);
        let freed = at.map_or(0, |at| key.len() + self.entries[at].1.len());
        let total = self.total() - freed + key.len() + value.len();
        if total > Self::TOTAL_LEN_MAX {
            return Err(MetadataError::Total { len: total });
        }
        match at {
            Ok(at) if &*self.entries[at].1 == value => return Ok(false),
            Ok(at) => self.entries[at].1 = value.into(),
            Err(_) if self.entries.len() == Self::COUNT_MAX => return Err(MetadataError::Count),
            Err(at) => self.entries.insert(at, (key.into(), value.into())),
        }
        debug_assert_eq!(self.total(), total, "the length that was checked is that of the pairs");
        Ok(true)
    }

    /// Removes `key`. Returns true if it existed.
    pub fn remove(&mut self, key: &str) -> bool {
        let Ok(at) = self.position(key) else { return false };
        self.entries.remove(at);
        true
    }

    /// The differences between this metadata and `after`, sorted by key.
    ///
    /// ```
    /// use gossip::Metadata;
    ///
    /// let (mut before, mut after) = (Metadata::default(), Metadata::default());
    /// before.set("role", "web")?;
    /// after.set("role", "db")?;
    /// assert_eq!(before.changes_to(&after)[0].to_string(), r#"role="db" (was "web")"#);
    /// # Ok::<(), gossip::error::MetadataError>(())
    /// ```
    pub fn changes_to(&self, after: &Self) -> Vec<MetadataChange> {
        let keys: BTreeSet<&str> = self.iter().chain(after.iter()).map(|(key, _)| key).collect();
        let mut changes = Vec::new();
        for key in keys {
            let old = self.value(key);
            let new = after.value(key);
            if old != new {
                changes.push(MetadataChange {
                    key: key.into(),
                    before: old.map(Into::into),
                    after: new.map(Into::into),
                });
            }
        }
        changes
    }

    fn position(&self, key: &str) -> Result<usize, usize> {
        self.entries.binary_search_by(|(k, _)| (**k).cmp(key))
    }

    fn total(&self) -> usize {
        self.entries.iter().map(|(k, v)| k.len() + v.len()).sum()
    }
}

/// One entry of a node's metadata that was added, changed or removed.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct MetadataChange {
    /// The key.
    pub key: Box<str>,
    /// The previous value, or `None` if the key was added.
    pub before: Option<Box<str>>,
    /// The new value, or `None` if the key was removed.
    pub after: Option<Box<str>>,
}

fn check_pair(key: &str, value: &str) -> Result<(), MetadataError> {
    if key.is_empty() || key.len() > Metadata::KEY_LEN_MAX {
        return Err(MetadataError::Key { len: key.len() });
    }
    if value.len() > Metadata::VALUE_LEN_MAX {
        return Err(MetadataError::Value { len: value.len() });
    }
    Ok(())
}

impl fmt::Debug for Metadata {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(self.iter()).finish()
    }
}

impl Serialize for Metadata {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.collect_seq(&self.entries)
    }
}

impl<'de> Deserialize<'de> for Metadata {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        struct Pairs;
        impl<'de> de::Visitor<'de> for Pairs {
            type Value = Metadata;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("sorted key/value pairs within their limits")
            }

            fn visit_seq<A: de::SeqAccess<'de>>(self, mut pairs: A) -> Result<Metadata, A::Error> {
                if pairs.size_hint().is_some_and(|n| n > Metadata::COUNT_MAX) {
                    return Err(de::Error::custom(MetadataError::Count));
                }
                let mut metadata = Metadata::default();
                // The pairs are borrowed from the datagram, and copied only after the limit checks.
                while let Some((key, value)) = pairs.next_element::<(&str, &str)>()? {
                    // Requiring the order gives equal metadata a single encoding, and rules out
                    // duplicate keys.
                    if metadata.entries.last().is_some_and(|(last, _)| **last >= *key) {
                        return Err(de::Error::custom(MetadataError::Order));
                    }
                    metadata.set(key, value).map_err(de::Error::custom)?;
                }
                Ok(metadata)
            }
        }
        from.deserialize_seq(Pairs)
    }
}
