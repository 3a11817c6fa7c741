//! Items that a reader skips if it does not know them.

use serde::ser::SerializeTuple as _;
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

use super::limits::Age;
use super::membership::{Caller, Reachability};
use crate::core::view::GenesisId;
use crate::wire::broadcast::Hint;

/// An addition to a datagram: its kind, its length, and its bytes.
///
/// A known kind ignores bytes after those that it knows, so that it can grow. Whoever does not know a kind gets
/// [`More::Unknown`].
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum More {
    /// With introductions: which history the sender follows.
    History(History),
    /// With heartbeats: a small message to all members.
    Hint(Hint),
    /// With surveys beyond a full mesh: the cluster's time.
    Time(Time),
    /// With heartbeats whose sender wants no promises: which ones are left out.
    Pace(Pace),
    /// With heartbeats and deltas: whether the sender can reach a member.
    Reachability(Reachability),
    /// With introductions: whom the sender expects, and whether it belongs to a cluster yet.
    Caller(Caller),
    /// Something that this release does not know. Its bytes were skipped.
    Unknown {
        /// The kind.
        kind: u16,
        /// How many bytes were skipped. Written as zeros.
        len: u16,
    },
}

/// Which history a node follows. Nodes of different histories are in different clusters, whatever these are called.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct History {
    /// The history. None if the node knows of none yet.
    pub genesis: Option<GenesisId>,
    /// "I do not know you: introduce yourself again, to this very life, and say which history you follow."
    pub unknown: bool,
}

impl History {
    const KIND: u16 = 1;
    const LEN: usize = 9;

    fn to_bytes(self) -> [u8; Self::LEN] {
        let mut bytes = [0; Self::LEN];
        bytes[..8].copy_from_slice(&self.genesis.map_or(0, |genesis| genesis.0).to_le_bytes());
        bytes[8] = self.unknown.into();
        bytes
    }

    fn of_bytes(bytes: &[u8]) -> Option<Self> {
        let (genesis, rest) = bytes.split_first_chunk()?;
        let genesis = Some(GenesisId(u64::from_le_bytes(*genesis))).filter(|genesis| genesis.0 != 0);
        Some(Self { genesis, unknown: rest.first()? & 1 == 1 })
    }
}

/// The cluster's time when a heartbeat was written, as its sender knows it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Time {
    /// It was this late, or later: microseconds since the Unix epoch.
    pub earliest: i64,
    /// It was at most this much later than `earliest`, in microseconds.
    pub width: u32,
    /// How old the newest news of the voters' clocks were.
    pub age: Age,
}

impl Time {
    const KIND: u16 = 3;
    const LEN: usize = 13;

    fn to_bytes(self) -> [u8; Self::LEN] {
        let mut bytes = [0; Self::LEN];
        bytes[..8].copy_from_slice(&self.earliest.to_le_bytes());
        bytes[8..12].copy_from_slice(&self.width.to_le_bytes());
        bytes[12] = self.age.to_byte();
        bytes
    }

    fn of_bytes(bytes: &[u8]) -> Option<Self> {
        let (earliest, rest) = bytes.split_first_chunk()?;
        let (width, rest) = rest.split_first_chunk()?;
        Some(Self {
            earliest: i64::from_le_bytes(*earliest),
            width: u32::from_le_bytes(*width),
            age: Age::of_byte(*rest.first()?),
        })
    }
}

/// Which heartbeats are left out between two neighbours. Whoever does not say this sends them all, and gets them all.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Pace {
    skips: u8,
    spares: u8,
}

impl Pace {
    const KIND: u16 = 4;
    /// The most heartbeats that are left out in a row: every fourth carries a survey.
    pub const SKIPS_MAX: u8 = 3;

    /// Both numbers are cut at [`SKIPS_MAX`](Self::SKIPS_MAX).
    pub fn new(skips: u8, spares: u8) -> Self {
        Self { skips: skips.min(Self::SKIPS_MAX), spares: spares.min(Self::SKIPS_MAX) }
    }

    /// How many heartbeats the sender leaves out after this one, at most.
    pub fn skips(self) -> u8 {
        self.skips
    }

    /// How many in a row the receiver may leave out.
    pub fn spares(self) -> u8 {
        self.spares
    }

    fn to_bytes(self) -> [u8; 1] {
        [self.spares << 4 | self.skips]
    }

    fn of_bytes(bytes: &[u8]) -> Option<Self> {
        bytes.first().map(|byte| Self::new(byte & 0x0f, byte >> 4))
    }
}

/// Written with their length first.
struct Bytes<'a>(&'a [u8]);

impl Serialize for Bytes<'_> {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.serialize_bytes(self.0)
    }
}

impl Serialize for More {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        const ZEROS: [u8; super::DATAGRAM_MAX] = [0; super::DATAGRAM_MAX];

        let (history, time, pace, reachability, caller);
        let (kind, bytes): (u16, &[u8]) = match self {
            Self::History(said) => {
                history = said.to_bytes();
                (History::KIND, &history)
            }
            Self::Hint(hint) => (Hint::KIND, hint.as_bytes()),
            Self::Time(said) => {
                time = said.to_bytes();
                (Time::KIND, &time)
            }
            Self::Pace(said) => {
                pace = said.to_bytes();
                (Pace::KIND, &pace)
            }
            Self::Reachability(said) => {
                reachability = said.to_bytes();
                (Reachability::KIND, &reachability)
            }
            Self::Caller(said) => {
                caller = said.to_bytes();
                (Caller::KIND, &caller)
            }
            Self::Unknown { kind, len } => (*kind, &ZEROS[..usize::from(*len).min(ZEROS.len())]),
        };
        let mut tuple = to.serialize_tuple(2)?;
        tuple.serialize_element(&kind)?;
        tuple.serialize_element(&Bytes(bytes))?;
        tuple.end()
    }
}

impl<'de> Deserialize<'de> for More {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        // The bytes are borrowed from the datagram, so nothing is allocated and they cannot be longer than it.
        let (kind, bytes) = <(u16, &'de [u8])>::deserialize(from)?;
        match kind {
            History::KIND => History::of_bytes(bytes)
                .map(Self::History)
                .ok_or_else(|| de::Error::custom("a history is too short")),
            Time::KIND => {
                Time::of_bytes(bytes).map(Self::Time).ok_or_else(|| de::Error::custom("a time is too short"))
            }
            Pace::KIND => {
                Pace::of_bytes(bytes).map(Self::Pace).ok_or_else(|| de::Error::custom("a pace is too short"))
            }
            Reachability::KIND => Reachability::of_bytes(bytes)
                .map(Self::Reachability)
                .ok_or_else(|| de::Error::custom("a reachability report is too short or out of range")),
            Caller::KIND => Caller::of_bytes(bytes)
                .map(Self::Caller)
                .ok_or_else(|| de::Error::custom("a caller is too short")),
            _ => {
                let len =
                    u16::try_from(bytes.len()).map_err(|_| de::Error::custom("longer than a datagram"))?;
                // A later release may have other limits. A hint is not worth the heartbeat that it came with.
                let hint = if kind == Hint::KIND { Hint::of_bytes(bytes) } else { None };
                Ok(hint.map_or(Self::Unknown { kind, len }, Self::Hint))
            }
        }
    }
}
