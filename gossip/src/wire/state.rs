//! The messages that replicate [state](crate::state). `docs/design/state.md` describes the
//! protocol.

use super::varint::{Reader, put, put_bytes};
use crate::core::types::identity::Key;

/// The largest version or change number. It is far above any real one, so that arithmetic on them
/// cannot overflow.
pub(crate) const COUNTER_MAX: u64 = 1 << 48;

/// What a node holds, in its heartbeats. A node that has never held any state sends none.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct StateSummary {
    /// The number of the latest change to the sender's copies.
    pub latest: u64,
    /// A hash of the versions that the sender has of reachable members.
    pub digest: u64,
}

impl StateSummary {
    pub(super) const KIND: u16 = 16;

    /// Encodes without an allocation, because heartbeats make none.
    pub(super) fn encode(self, to: &mut [u8; 16]) -> &[u8] {
        to[..8].copy_from_slice(&self.digest.to_le_bytes());
        // The clamp keeps the varint within the eight bytes that remain.
        let mut rest = self.latest.min(COUNTER_MAX);
        let mut len = 8;
        while rest >= 0x80 {
            to[len] = rest as u8 | 0x80;
            rest >>= 7;
            len += 1;
        }
        to[len] = rest as u8;
        &to[..=len]
    }

    pub(super) fn decode(bytes: &[u8]) -> Option<Self> {
        let mut from = Reader(bytes);
        Some(Self { digest: u64::from_le_bytes(from.array()?), latest: from.up_to(COUNTER_MAX)? })
    }
}

/// In the heartbeats of a node that has not caught up with the cluster's state: within how many
/// links it has that of all members.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct StateRounds(pub(crate) u8);

impl StateRounds {
    pub(super) const KIND: u16 = 23;
}

/// A message about state, as the only item of a [`Head::Delta`](super::Head::Delta).
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StateMessage(pub(crate) Box<Message>);

/// One version of one member's state.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Position {
    pub(crate) owner: Key,
    /// A hash of the owner's boot id. Versions count within one run.
    pub(crate) run: u64,
    pub(crate) version: u64,
}

/// A copy that the sender can supply.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Offered {
    pub(crate) at: Position,
    /// The size of the whole copy, as limits count it.
    pub(crate) size: u32,
}

/// The sender's copies whose last change has a number in `after + 1..=until`. It may omit those
/// that the receiver has.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Offer {
    pub(crate) after: u64,
    pub(crate) until: u64,
    /// The number of the sender's latest change. It is above `until` if not all copies fitted.
    pub(crate) latest: u64,
    pub(crate) copies: Vec<Offered>,
}

/// A part of the reply to a pull.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Piece {
    pub(crate) transfer: u32,
    /// The stamp of the request that asked for this piece.
    pub(crate) stamp: u32,
    /// Identifies the reply, because a repeated pull may get a newer one.
    pub(crate) reply: u32,
    /// How many pieces the reply has. Zero if the sender has no reply, and `index` then says why.
    pub(crate) count: u32,
    pub(crate) index: u32,
    pub(crate) bytes: Vec<u8>,
}

impl Piece {
    /// The sender no longer has the reply.
    pub(crate) const GONE: u32 = 0;
    /// The sender is still preparing the reply to a pull that was repeated.
    pub(crate) const PREPARING: u32 = 1;

    pub(crate) fn without_reply(transfer: u32, stamp: u32, why: u32) -> Self {
        Self { transfer, stamp, reply: 0, count: 0, index: why, bytes: Vec::new() }
    }
}

/// Two neighbours can have one transfer in each lane at a time.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Lane {
    /// For small changes only, which then overtake large ones.
    Express,
    Main,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Message {
    /// Asks for an offer of the changes after this number.
    List {
        after: u64,
    },
    Offer(Offer),
    /// Starts a transfer of the changes after each position, and asks for its first `credit`
    /// pieces. The stamp is the sender's clock in microseconds, modulo 2³², so that each piece
    /// gives a round trip even if it was asked for twice.
    Pull {
        lane: Lane,
        transfer: u32,
        stamp: u32,
        credit: u32,
        after: Vec<Position>,
    },
    /// Asks for pieces by index. Without any, it ends the transfer.
    Fetch {
        transfer: u32,
        stamp: u32,
        pieces: Vec<u32>,
    },
    Piece(Piece),
    /// Asks the receiver to show that it receives at its address, or shows that by returning its
    /// cookie.
    Cookie {
        cookie: u64,
        is_echo: bool,
    },
    /// Versions that the sender knows of and does not get.
    Missing(Vec<Offered>),
}

impl Message {
    const LIST_KIND: u16 = 17;
    const OFFER_KIND: u16 = 18;
    const PULL_KIND: u16 = 19;
    const FETCH_KIND: u16 = 20;
    const PIECE_KIND: u16 = 21;
    const COOKIE_KIND: u16 = 22;
    const EXPRESS_PULL_KIND: u16 = 40;
    const MISSING_KIND: u16 = 41;
    /// The most copies in an offer or a pull. With this and the next two limits, every message fits
    /// in an encrypted datagram. A copy takes up to 28 bytes. With fewer, a newcomer would need
    /// more round trips to list and pull all members.
    pub(crate) const COPIES_MAX: usize = 38;
    /// The most pieces that one message asks for. It bounds the burst that one request causes. With
    /// fewer, a large window would need more requests.
    pub(crate) const FETCH_MAX: usize = 32;
    /// The length of each piece but the last. It nearly fills an encrypted datagram. Receivers
    /// reject pieces of any other length, so it is part of the wire format.
    pub(crate) const PIECE_LEN: usize = 1120;

    pub(super) fn is_kind(kind: u16) -> bool {
        matches!(
            kind,
            Self::LIST_KIND..=Self::COOKIE_KIND | Self::EXPRESS_PULL_KIND | Self::MISSING_KIND
        )
    }

    pub(crate) fn encode(&self) -> (u16, Vec<u8>) {
        let mut bytes = Vec::new();
        let to = &mut bytes;
        let kind = match self {
            Self::List { after } => {
                put(to, *after);
                Self::LIST_KIND
            }
            Self::Offer(Offer { after, until, latest, copies }) => {
                for number in [*after, *until, *latest, copies.len() as u64] {
                    put(to, number);
                }
                for copy in copies {
                    copy.encode(to);
                }
                Self::OFFER_KIND
            }
            Self::Pull { lane, transfer, stamp, credit, after } => {
                put_ids(to, [transfer, stamp]);
                put(to, (*credit).into());
                put(to, after.len() as u64);
                for position in after {
                    position.encode(to);
                }
                match lane {
                    Lane::Express => Self::EXPRESS_PULL_KIND,
                    Lane::Main => Self::PULL_KIND,
                }
            }
            Self::Fetch { transfer, stamp, pieces } => {
                put_ids(to, [transfer, stamp]);
                put(to, pieces.len() as u64);
                for &index in pieces {
                    put(to, index.into());
                }
                Self::FETCH_KIND
            }
            Self::Piece(Piece { transfer, stamp, reply, count, index, bytes }) => {
                // The other fields take at most 24 bytes, so this is the only allocation.
                to.reserve(bytes.len() + 24);
                put_ids(to, [transfer, stamp, reply]);
                put(to, (*count).into());
                put(to, (*index).into());
                put_bytes(to, bytes);
                Self::PIECE_KIND
            }
            Self::Cookie { cookie, is_echo } => {
                to.extend(cookie.to_le_bytes());
                put(to, (*is_echo).into());
                Self::COOKIE_KIND
            }
            Self::Missing(copies) => {
                put(to, copies.len() as u64);
                for copy in copies {
                    copy.encode(to);
                }
                Self::MISSING_KIND
            }
        };
        (kind, bytes)
    }

    pub(crate) fn decode(kind: u16, bytes: &[u8]) -> Option<Self> {
        let from = &mut Reader(bytes);
        Some(match kind {
            Self::LIST_KIND => Self::List { after: from.up_to(COUNTER_MAX)? },
            Self::OFFER_KIND => {
                let after = from.up_to(COUNTER_MAX)?;
                let until = from.up_to(COUNTER_MAX)?;
                let latest = from.up_to(COUNTER_MAX)?;
                if after > until || until > latest {
                    return None;
                }
                Self::Offer(Offer {
                    after,
                    until,
                    latest,
                    copies: from.list(Self::COPIES_MAX, Offered::decode)?,
                })
            }
            Self::PULL_KIND | Self::EXPRESS_PULL_KIND => Self::Pull {
                lane: if kind == Self::PULL_KIND { Lane::Main } else { Lane::Express },
                transfer: read_id(from)?,
                stamp: read_id(from)?,
                credit: from.len(Self::FETCH_MAX)? as u32,
                after: from.list(Self::COPIES_MAX, Position::decode)?,
            },
            Self::FETCH_KIND => Self::Fetch {
                transfer: read_id(from)?,
                stamp: read_id(from)?,
                pieces: from.list(Self::FETCH_MAX, Reader::u32)?,
            },
            Self::PIECE_KIND => Self::Piece(Piece {
                transfer: read_id(from)?,
                stamp: read_id(from)?,
                reply: read_id(from)?,
                count: from.u32()?,
                index: from.u32()?,
                bytes: from.bytes(Self::PIECE_LEN)?.to_vec(),
            }),
            Self::COOKIE_KIND => Self::Cookie {
                cookie: u64::from_le_bytes(from.array()?),
                is_echo: from.up_to(1)? == 1,
            },
            Self::MISSING_KIND => Self::Missing(from.list(Self::COPIES_MAX, Offered::decode)?),
            _ => return None,
        })
    }
}

/// Appends ids and stamps. They have a fixed width, because they use all 32 bits and varints would
/// be longer.
fn put_ids<const N: usize>(to: &mut Vec<u8>, ids: [&u32; N]) {
    for id in ids {
        to.extend(id.to_le_bytes());
    }
}

fn read_id(from: &mut Reader<'_>) -> Option<u32> {
    from.array().map(u32::from_le_bytes)
}

impl Offered {
    fn encode(&self, to: &mut Vec<u8>) {
        self.at.encode(to);
        put(to, self.size.into());
    }

    fn decode(from: &mut Reader<'_>) -> Option<Self> {
        Some(Self { at: Position::decode(from)?, size: from.u32()? })
    }
}

impl Position {
    fn encode(&self, to: &mut Vec<u8>) {
        to.extend(self.owner.0.to_le_bytes());
        to.extend(self.run.to_le_bytes());
        put(to, self.version);
    }

    fn decode(from: &mut Reader<'_>) -> Option<Self> {
        let owner = Key(u64::from_le_bytes(from.array()?));
        let run = u64::from_le_bytes(from.array()?);
        Some(Self { owner, run, version: from.up_to(COUNTER_MAX)? })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Config;
    use crate::codec::limits::DATAGRAM_MAX;
    use crate::wire::{Encoder, Extension, Head, InstanceId, Item, Tag, classify, decode};

    fn samples(number: u64, copies: usize, len: usize) -> [Message; 8] {
        let (at, small) = (
            Position { owner: Key(1), run: 2, version: number },
            number.min(u32::MAX.into()) as u32,
        );
        let offered = vec![Offered { at, size: small }; copies];
        let pull = |lane| Message::Pull {
            lane,
            transfer: 3,
            stamp: 6,
            credit: 4,
            after: vec![at; copies],
        };
        [
            Message::List { after: number },
            Message::Offer(Offer {
                after: number,
                until: number,
                latest: number,
                copies: offered.clone(),
            }),
            pull(Lane::Main),
            Message::Fetch {
                transfer: 3,
                stamp: 6,
                pieces: vec![small; copies.min(Message::FETCH_MAX)],
            },
            Message::Piece(Piece {
                transfer: 3,
                stamp: 6,
                reply: 5,
                count: small,
                index: small,
                bytes: vec![0xab; len],
            }),
            Message::Cookie { cookie: 7, is_echo: true },
            pull(Lane::Express),
            Message::Missing(offered),
        ]
    }

    #[test]
    fn the_encoding_never_changes() {
        let hex = |bytes: &[u8]| bytes.iter().map(|byte| format!("{byte:02x}")).collect::<String>();
        let encoded = samples(300, 1, 2)
            .map(|message| message.encode())
            .map(|(kind, bytes)| (kind, hex(&bytes)));
        let golden = [
            (17, "ac02"),
            (18, "ac02ac02ac020101000000000000000200000000000000ac02ac02"),
            (19, "0300000006000000040101000000000000000200000000000000ac02"),
            (20, "030000000600000001ac02"),
            (21, "030000000600000005000000ac02ac0202abab"),
            (22, "070000000000000001"),
            (40, "0300000006000000040101000000000000000200000000000000ac02"),
            (41, "0101000000000000000200000000000000ac02ac02"),
        ];
        assert_eq!(encoded, golden.map(|(kind, hex)| (kind, hex.to_owned())));
        let summary = StateSummary { latest: 300, digest: 7 };
        assert_eq!(hex(summary.encode(&mut [0; 16])), "0700000000000000ac02");
        assert_eq!(StateSummary::decode(summary.encode(&mut [0; 16])), Some(summary));
        let rounds = Extension::StateRounds(StateRounds(2));
        assert_eq!(hex(&crate::wire::pack(&rounds)), "170102");
        assert_eq!(crate::wire::unpack::<Extension>(&[23, 1, 2]).ok(), Some(rounds));
    }

    #[test]
    fn the_largest_messages_fit_in_an_encrypted_datagram_and_no_prefix_of_them_decodes() {
        let config = Config::builder("state").sealed(true).build().unwrap();
        for message in samples(COUNTER_MAX, Message::COPIES_MAX, Message::PIECE_LEN) {
            let (kind, bytes) = message.encode();
            assert!((0..bytes.len()).all(|len| Message::decode(kind, &bytes[..len]).is_none()));
            let (item, mut buf) = (
                Item::Extension(Extension::State(StateMessage(message.into()))),
                [0; DATAGRAM_MAX],
            );
            let mut encoder = Encoder::new(&config, &mut buf, InstanceId(1), Tag(2), &Head::Delta);
            assert!(encoder.push(&item), "{kind}");
            let (len, mut items) = (encoder.finish(), Vec::new());
            decode(&config, &buf[..len], &mut items).unwrap();
            assert_eq!(items, [item]);
            assert!(classify::is_state_message(&buf[..len]));
        }
    }
}
