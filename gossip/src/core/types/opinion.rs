//! An observer's opinions of the nodes that it observes.
//!
//! Only the observer writes and versions its set of opinions. The set omits trusted nodes, so a healthy cluster
//! publishes nothing, and a few dozen bytes describe all of a node's neighbours.

use std::fmt;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

use super::identity::{Incarnation, Key, NodeId, Version};

/// One observer's opinion of one node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Opinion {
    /// The node's heartbeats arrive.
    Trust,
    /// The node has been silent for improbably long, and indirect probes have failed too.
    Suspect,
    /// The node is silent, but the evidence is weak: the observer has never heard from it, other nodes reach it, or the
    /// observer itself may be cut off.
    Unsure,
}

/// An opinion with its suspicion level, as returned by [`Node::suspicion`](crate::core::Node::suspicion).
#[derive(Debug, Clone, PartialEq)]
pub struct Suspicion {
    /// The node that holds the opinion.
    pub observer: NodeId,
    /// The opinion itself.
    pub opinion: Opinion,
    /// The suspicion level φ. For this node's own opinion, it is the level at the time of the query. For another
    /// observer's, it is the level when that observer last changed its opinion, or 0 if it trusts the node.
    pub phi: f64,
}

/// A suspicion level φ as encoded on the wire: in steps of 0.1, up to 6,553.5.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Level(u16);

impl Level {
    /// Rounds φ down to a multiple of 0.1 and clamps it to the range.
    pub fn of(phi: f64) -> Self {
        // `as` saturates, and turns a NaN into zero.
        Self((phi * 10.0) as u16)
    }

    /// The level as φ.
    pub fn phi(self) -> f64 {
        f64::from(self.0) / 10.0
    }
}

/// A published opinion of *suspect* or *unsure*.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Doubt {
    /// The observed node.
    pub target: Key,
    /// The incarnation of the observed node.
    pub incarnation: Incarnation,
    /// Suspect or unsure.
    pub opinion: Opinion,
    /// The suspicion level when the observer formed this opinion.
    pub level: Level,
}

impl Doubt {
    pub(crate) fn is_suspicion(&self) -> bool {
        self.opinion == Opinion::Suspect
    }

    /// Whether both have the same target, incarnation and opinion. The level may differ.
    pub(crate) fn counts_like(&self, other: &Self) -> bool {
        (self.target, self.incarnation, self.opinion) == (other.target, other.incarnation, other.opinion)
    }
}

/// The set of opinions that one observer publishes, sorted by target.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Opinions {
    /// The observer.
    pub observer: Key,
    /// The observer's incarnation.
    pub incarnation: Incarnation,
    /// Counts the observer's changes to this set.
    pub version: Version,
    /// The opinions other than *trust*.
    pub doubts: Doubts,
}

impl Opinions {
    /// The sort key for one observer's sets: a higher stamp is newer.
    pub fn stamp(&self) -> (Incarnation, Version) {
        (self.incarnation, self.version)
    }

    /// The observer's opinion of `target`, unless it is *trust*.
    pub fn of(&self, target: Key) -> Option<&Doubt> {
        let at = self.doubts.0.binary_search_by_key(&target, |d| d.target).ok()?;
        self.doubts.0.get(at)
    }
}

/// At most [`Doubts::COUNT_MAX`] opinions of *suspect* or *unsure*, sorted by target, without duplicates.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Doubts(Vec<Doubt>);

impl Doubts {
    /// The maximum number of entries, which equals the size of the largest full mesh.
    pub const COUNT_MAX: usize = 48;

    /// Sorts `doubts`. Beyond the limit, it drops *unsure* opinions first, and lower levels before higher ones.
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

    /// Iterates in the order of the targets.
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
