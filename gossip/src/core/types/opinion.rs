//! What an observer thinks of the nodes that it observes.
//!
//! Opinions are owned like records: only the observer writes its set and counts its changes. The set lists only what is
//! not trust. So a healthy cluster publishes nothing, and one set of a few dozen bytes carries all that a node has to
//! say about its neighbours.

use std::fmt;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

use super::identity::{Incarnation, Key, NodeId, Version};

/// One observer's opinion of one node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Opinion {
    /// The node's heartbeats arrive.
    Trust,
    /// The node has been silent for longer than a live one would be, and no other node that was asked could reach it
    /// either.
    Suspect,
    /// The node is not heard, but that says little: it has never been heard yet, others reach it, or the observer may
    /// be cut off itself.
    Unsure,
}

/// An opinion together with the suspicion level behind it, as [`Node::suspicion`](crate::core::Node::suspicion) lists them.
#[derive(Debug, Clone, PartialEq)]
pub struct Suspicion {
    /// The node that holds the opinion.
    pub observer: NodeId,
    /// The opinion itself.
    pub opinion: Opinion,
    /// The suspicion level, in decades of improbability. For this node's own opinion, it is the level at the time of
    /// the query. For another observer's, it is the level when that observer last changed its opinion, or 0 if it
    /// trusts the node.
    pub phi: f64,
}

/// A suspicion level on the wire, in tenths of a decade, at most 6,553.5.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Level(u16);

impl Level {
    /// Rounds a level down to tenths, and cuts it to the range.
    pub fn of(phi: f64) -> Self {
        // `as` saturates, and turns a NaN into zero.
        Self((phi * 10.0) as u16)
    }

    /// The level in decades.
    pub fn phi(self) -> f64 {
        f64::from(self.0) / 10.0
    }
}

/// What an observer publishes about a node that it does not trust.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Doubt {
    /// The node that the doubt is about.
    pub target: Key,
    /// The life of that node.
    pub incarnation: Incarnation,
    /// Suspect or unsure.
    pub opinion: Opinion,
    /// The suspicion level when the observer formed this opinion.
    pub level: Level,
}

impl Doubt {
    /// Whether the observer suspects the node, and is not merely unsure.
    pub(crate) fn is_suspicion(&self) -> bool {
        self.opinion == Opinion::Suspect
    }

    /// Whether both say the same of the same life, at whatever level.
    pub(crate) fn counts_like(&self, other: &Self) -> bool {
        (self.target, self.incarnation, self.opinion) == (other.target, other.incarnation, other.opinion)
    }
}

/// All that one observer publishes, sorted by target.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Opinions {
    /// The observer.
    pub observer: Key,
    /// The life in which the observer publishes them.
    pub incarnation: Incarnation,
    /// Counts the observer's changes to this set.
    pub version: Version,
    /// The opinions that are not trust.
    pub doubts: Doubts,
}

impl Opinions {
    /// Orders the opinions of one observer by age.
    pub fn stamp(&self) -> (Incarnation, Version) {
        (self.incarnation, self.version)
    }

    /// What the observer says about a node, if it does not trust it.
    pub fn of(&self, target: Key) -> Option<&Doubt> {
        let at = self.doubts.0.binary_search_by_key(&target, |d| d.target).ok()?;
        self.doubts.0.get(at)
    }
}

/// At most [`Doubts::COUNT_MAX`] doubts, sorted by target, none twice.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Doubts(Vec<Doubt>);

impl Doubts {
    /// As many as the largest full mesh has members.
    pub const COUNT_MAX: usize = 48;

    /// Takes doubts in any order. Beyond the limit, those are dropped that say least: who is merely unsure, and at the lowest level.
    pub fn sorted(mut doubts: Vec<Doubt>) -> Self {
        doubts.sort_unstable_by_key(|d| d.target);
        doubts.dedup_by_key(|d| d.target);
        if doubts.len() > Self::COUNT_MAX {
            doubts.sort_by_key(|d| (!d.is_suspicion(), std::cmp::Reverse(d.level)));
            doubts.truncate(Self::COUNT_MAX);
            doubts.sort_unstable_by_key(|d| d.target);
        }
        Self(doubts)
    }

    /// The doubts, in the order of their targets.
    pub fn iter(&self) -> std::slice::Iter<'_, Doubt> {
        self.0.iter()
    }
}

impl Serialize for Doubts {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.collect_seq(&self.0)
    }
}

impl<'de> Deserialize<'de> for Doubts {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        struct Sorted;
        impl<'de> de::Visitor<'de> for Sorted {
            type Value = Doubts;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                write!(f, "at most {} sorted doubts", Doubts::COUNT_MAX)
            }

            fn visit_seq<A: de::SeqAccess<'de>>(self, mut seq: A) -> Result<Doubts, A::Error> {
                let count = seq.size_hint().unwrap_or(0);
                if count > Doubts::COUNT_MAX {
                    return Err(de::Error::custom("too many doubts"));
                }
                let mut doubts: Vec<Doubt> = Vec::with_capacity(count);
                while let Some(doubt) = seq.next_element::<Doubt>()? {
                    if doubt.opinion == Opinion::Trust
                        || doubts.last().is_some_and(|d| d.target >= doubt.target)
                    {
                        return Err(de::Error::custom("doubts out of order, or trust among them"));
                    }
                    doubts.push(doubt);
                }
                Ok(Doubts(doubts))
            }
        }
        from.deserialize_seq(Sorted)
    }
}
