//! An observer's opinions of the nodes that it observes.
//!
//! Only the observer writes and versions its set of opinions. The set omits trusted nodes, so a
//! healthy cluster publishes nothing, and a few dozen bytes describe all of a node's neighbours.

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
    /// The node is silent, but the evidence is weak: the observer has never heard from it, other
    /// nodes reach it, or the observer itself may be cut off.
    Unsure,
}

/// Why an observer suspects a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum SuspicionReason {
    /// The node has been silent for improbably long. Its process, its host or the network may have
    /// failed.
    Silence,
    /// Datagrams for the node are refused with ICMP "port unreachable". Most likely its process has
    /// ended and its host is up, but a firewall can do the same for a live node.
    Refused,
    /// The node's host has reported that its process has ended.
    Exited,
}

/// An opinion with its suspicion level, as returned by
/// [`Node::suspicion`](crate::core::Node::suspicion).
#[derive(Debug, Clone, PartialEq)]
pub struct Suspicion {
    /// The node that holds the opinion.
    pub observer: NodeId,
    /// The opinion itself.
    pub opinion: Opinion,
    /// The suspicion level φ. For this node's own opinion, it is the level at the time of the
    /// query. For another observer's, it is the level when that observer last changed its opinion,
    /// or 0 if it trusts the node.
    pub phi: f64,
}

/// A suspicion level φ as encoded on the wire: in steps of 0.1, up to 6,553.5.
///
/// The values from 6,144 to 6,451.1, which no detector reaches, hold a [reason](SuspicionReason)
/// and a φ of up to 102.3 instead. Nodes that do not know this forward them unchanged, and show a
/// very high level.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Level(u16);

impl Level {
    /// The first value that holds a reason. It is above any level that a detector reaches, and the
    /// saturated level lies beyond the range.
    const REASONS_FROM: u16 = 0xf000;
    /// How many reasons the range has room for. Two are in use.
    const REASONS: u16 = 3;
    /// The number of values for each reason. They reach φ = 102.3, just above the highest
    /// `threshold`.
    const PER_REASON: u16 = 0x400;

    /// Rounds φ down to a multiple of 0.1 and clamps it to the range.
    pub fn of(phi: f64) -> Self {
        // `as` saturates, and turns a NaN into zero.
        let level = Self((phi * 10.0) as u16);
        // A real level in the reserved range would be read as a reason.
        if level.split().is_some() { Self(Self::REASONS_FROM - 1) } else { level }
    }

    /// The level as φ.
    pub fn phi(self) -> f64 {
        f64::from(self.tenths()) / 10.0
    }

    /// The same level for a suspicion with this reason.
    #[must_use]
    pub fn with_reason(self, reason: SuspicionReason) -> Self {
        let index = match reason {
            SuspicionReason::Silence => return Self(self.tenths()),
            SuspicionReason::Refused => 0,
            SuspicionReason::Exited => 1,
        };
        Self(
            Self::REASONS_FROM + index * Self::PER_REASON + self.tenths().min(Self::PER_REASON - 1),
        )
    }

    /// The reason for the suspicion. One that this release does not know counts as silence.
    pub fn reason(self) -> SuspicionReason {
        match self.split() {
            Some((0, _)) => SuspicionReason::Refused,
            Some((1, _)) => SuspicionReason::Exited,
            _ => SuspicionReason::Silence,
        }
    }

    fn tenths(self) -> u16 {
        self.split().map_or(self.0, |(_, tenths)| tenths)
    }

    /// The index of the reason and φ in tenths, if the value holds a reason.
    fn split(self) -> Option<(u16, u16)> {
        let offset = self.0.checked_sub(Self::REASONS_FROM)?;
        if offset >= Self::REASONS * Self::PER_REASON {
            return None;
        }
        Some((offset / Self::PER_REASON, offset % Self::PER_REASON))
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
        self.target == other.target
            && self.incarnation == other.incarnation
            && self.opinion == other.opinion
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

/// At most [`Doubts::COUNT_MAX`] opinions of *suspect* or *unsure*, sorted by target, without
/// duplicates.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Doubts(Vec<Doubt>);

impl Doubts {
    /// The maximum number of entries, which equals the size of the largest full mesh.
    ///
    /// With fewer, a node of such a mesh could not report all its peers. A set is never split, so
    /// it must also fit in one datagram.
    pub const COUNT_MAX: usize = 48;

    /// Sorts `doubts`. Beyond the limit, it drops *unsure* opinions first, and lower levels before
    /// higher ones.
    pub fn sorted(mut doubts: Vec<Doubt>) -> Self {
        doubts.sort_unstable_by_key(|d| d.target);
        doubts.dedup_by_key(|d| d.target);
        if doubts.len() > Self::COUNT_MAX {
            // The sort is stable, so of equal opinions those with the lowest targets stay.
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
                    // Lookups use binary search, and take a missing entry for trust.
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
