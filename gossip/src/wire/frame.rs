//! The frame: what is checked before anything is believed.

use bincode::config;
use bincode::error::DecodeError;
use bincode::serde::{borrow_decode_from_slice, encode_into_slice};
use serde::Deserialize;

use super::DATAGRAM_MAX;
use super::limits::Tag;
use super::message::{Head, Item};
use super::minor::Minor;
use crate::config::{Cluster, Config};
use crate::core::types::identity::InstanceId;

/// "φ" in UTF-8.
pub(crate) const MAGIC: [u8; 2] = [0xcf, 0x86];
/// The major version in the upper half: datagrams of another one are refused. In the lower half, the minor version that the
/// sender can read: a newer one may contain what this one does not know.
const VERSION: u8 = 0x10 | Minor::OURS.get();
/// The flag of a body that is encrypted and authenticated.
pub(crate) const SEALED: u8 = 1 << 0;
/// The flag of a body that ends with the name of a key.
pub(crate) const NAMES: u8 = 1 << 1;
const NAME_LEN: usize = 4;
const HEADER_LEN: usize = 8;
pub(crate) const TRAILER_LEN: usize = 4;

/// Little-endian varints. No value may claim more bytes than a datagram has.
const CODEC: config::Configuration<config::LittleEndian, config::Varint, config::Limit<DATAGRAM_MAX>> =
    config::standard().with_limit::<DATAGRAM_MAX>();

/// A decoded datagram, without its items.
#[derive(Debug, Clone, PartialEq)]
pub struct Frame {
    /// The life that sent it.
    pub from: InstanceId,
    /// The life that it is meant for: half of the receiver's life as the sender knows it, or zero.
    pub to: Tag,
    /// What the sender can read.
    pub reads: Minor,
    /// The message.
    pub head: Head,
}

/// Why a datagram was refused. A refused datagram changes nothing but a count.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum Reject {
    /// Shorter than a frame or longer than a datagram may be.
    Size,
    /// Not this protocol.
    Magic,
    /// Another major version of this protocol.
    Version,
    /// A newer minor version, with something in it that this version does not know.
    Newer,
    /// A flag that this version does not define, or a sealed datagram where none was opened.
    Flags,
    /// From another cluster.
    Cluster,
    /// Damaged on the way, or forged.
    Checksum,
    /// The body does not decode to its last byte.
    Malformed,
    /// A value is outside its range, or the kind of a message or item is unknown.
    Range,
    /// An item that may not follow its head.
    Misplaced,
    /// Sealed with a key that this node does not have, or in plain text where only sealed datagrams are heard.
    Key,
    /// Sealed, and seen before.
    Replay,
}

impl Reject {
    /// How many reasons there are.
    pub(crate) const COUNT: usize = Self::Replay as usize + 1;

    /// All reasons for which [`decode`] refuses a datagram, in the order in which they are checked. The others are those of
    /// the module `seal`.
    pub const ALL: [Self; 10] = [
        Self::Size,
        Self::Magic,
        Self::Version,
        Self::Newer,
        Self::Flags,
        Self::Cluster,
        Self::Checksum,
        Self::Malformed,
        Self::Range,
        Self::Misplaced,
    ];
}

/// Decodes a datagram. Its items go to `items`, which is emptied first, so that its memory can be reused.
///
/// # Errors
///
/// [`Reject`] if anything at all is wrong with the datagram. `items` is empty then.
pub fn decode(config: &Config, bytes: &[u8], items: &mut Vec<Item>) -> Result<Frame, Reject> {
    items.clear();
    let body = open(&config.cluster, bytes)?;
    decode_body(Minor::of_version(bytes[2]), body, items).map_err(|reject| {
        items.clear();
        let newer = bytes[2] > VERSION && matches!(reject, Reject::Malformed | Reject::Range);
        if newer { Reject::Newer } else { reject }
    })
}

/// Checks everything around the body of a plain datagram. Returns the body, without the name of a key.
pub(crate) fn open<'a>(cluster: &Cluster, bytes: &'a [u8]) -> Result<&'a [u8], Reject> {
    if bytes.len() < HEADER_LEN + TRAILER_LEN || bytes.len() > DATAGRAM_MAX {
        return Err(Reject::Size);
    }
    preamble(bytes)?;
    let (framed, trailer) = bytes.split_at(bytes.len() - TRAILER_LEN);
    let name_len = match framed[3] {
        0 => 0,
        NAMES => NAME_LEN,
        _ => return Err(Reject::Flags),
    };
    if framed[4..HEADER_LEN] != cluster.tag.to_le_bytes() {
        return Err(Reject::Cluster);
    }
    if trailer != checksum(cluster, framed).to_le_bytes() {
        return Err(Reject::Checksum);
    }
    let end = framed.len() - name_len;
    framed.get(HEADER_LEN..end).ok_or(Reject::Size)
}

/// Checks that a datagram is one of this protocol. Returns what its sender can read.
pub(crate) fn preamble(bytes: &[u8]) -> Result<Minor, Reject> {
    match *bytes {
        [a, b, ..] if [a, b] != MAGIC => Err(Reject::Magic),
        [_, _, version, ..] if version >> 4 == VERSION >> 4 => Ok(Minor::of_version(version)),
        [_, _, _, ..] => Err(Reject::Version),
        _ => Err(Reject::Size),
    }
}

/// Who sent a datagram that looks like one of this protocol, whichever cluster it is from.
pub(crate) fn sender(bytes: &[u8]) -> InstanceId {
    let mut instance = [0; 8];
    bytes.iter().skip(HEADER_LEN).zip(&mut instance).for_each(|(from, to)| *to = *from);
    InstanceId(u64::from_le_bytes(instance))
}

fn decode_body(reads: Minor, body: &[u8], items: &mut Vec<Item>) -> Result<Frame, Reject> {
    let mut rest = body;
    let (from, to, head): (InstanceId, Tag, Head) = take(&mut rest)?;
    while !rest.is_empty() {
        let item: Item = take(&mut rest)?;
        if !head.takes(&item) {
            return Err(Reject::Misplaced);
        }
        items.push(item);
    }
    Ok(Frame { from, to, reads, head })
}

/// Decodes one value from the front of `rest`. Every value has at least one byte, so this ends.
fn take<'a, T: Deserialize<'a>>(rest: &mut &'a [u8]) -> Result<T, Reject> {
    let (value, used) = borrow_decode_from_slice(rest, CODEC).map_err(|error| match error {
        // Our own types report a value outside its range like this.
        DecodeError::OtherString(_) => Reject::Range,
        _ => Reject::Malformed,
    })?;
    *rest = rest.get(used..).ok_or(Reject::Malformed)?;
    Ok(value)
}

/// CRC-32C (Castagnoli, RFC 3720 appendix B.4) over the cluster's name, which is not sent, and the frame.
pub(crate) fn checksum(cluster: &Cluster, framed: &[u8]) -> u32 {
    crc32c::crc32c_append(cluster.checksum, framed)
}

/// Gives a datagram that was changed on purpose a valid checksum, so that a fuzzer or a simulator gets past the check.
/// Does nothing to a datagram that is too short to have one.
pub fn reseal(config: &Config, bytes: &mut [u8]) {
    if let Some(at) = bytes.len().checked_sub(TRAILER_LEN) {
        let (framed, trailer) = bytes.split_at_mut(at);
        trailer.copy_from_slice(&checksum(&config.cluster, framed).to_le_bytes());
    }
}

/// Writes one datagram: a head, then as many items as fit.
#[derive(Debug)]
pub struct Encoder<'a> {
    config: &'a Config,
    buf: &'a mut [u8; DATAGRAM_MAX],
    len: usize,
    /// The last position at which the trailer may begin.
    end: usize,
    /// What the receiver can read.
    reader: Minor,
}

impl<'a> Encoder<'a> {
    /// Begins a datagram.
    ///
    /// Every head fits: the longest, a part of a snapshot, makes a datagram of 1,105 bytes.
    pub fn new(
        config: &'a Config,
        buf: &'a mut [u8; DATAGRAM_MAX],
        from: InstanceId,
        to: Tag,
        head: &Head,
    ) -> Self {
        buf[..2].copy_from_slice(&MAGIC);
        buf[2] = VERSION;
        buf[3] = 0;
        buf[4..HEADER_LEN].copy_from_slice(&config.cluster.tag.to_le_bytes());
        let end = config.datagram_max - TRAILER_LEN;
        let mut encoder = Self { config, buf, len: HEADER_LEN, end, reader: Minor::FIRST };
        let fits = encoder.put(&(from, to, head));
        debug_assert!(fits, "a head fits in an empty datagram");
        encoder
    }

    /// Limits the datagram to `len` bytes, or to what its head needs if that is more.
    #[must_use]
    pub fn within(mut self, len: usize) -> Self {
        self.end = self.end.min(len.saturating_sub(TRAILER_LEN)).max(self.len);
        self
    }

    /// Writes for a receiver that can read this minor version. Otherwise it is taken for one of the first.
    #[must_use]
    pub fn to_reader(mut self, reads: Minor) -> Self {
        self.reader = reads;
        self
    }

    /// Adds an item if it fits. Otherwise returns false and changes nothing. An item that the receiver could not read is
    /// left out, which counts as success.
    pub fn push(&mut self, item: &Item) -> bool {
        item.since() > self.reader || self.put(item)
    }

    /// How many bytes are left for items.
    pub fn room(&self) -> usize {
        self.end - self.len
    }

    /// Adds the checksum, and returns the length of the datagram.
    pub fn finish(self) -> usize {
        let sum = checksum(&self.config.cluster, &self.buf[..self.len]);
        self.buf[self.len..self.len + TRAILER_LEN].copy_from_slice(&sum.to_le_bytes());
        self.len + TRAILER_LEN
    }

    fn put(&mut self, value: &impl serde::Serialize) -> bool {
        let free = &mut self.buf[self.len..self.end];
        match encode_into_slice(value, free, CODEC) {
            Ok(used) => {
                self.len += used;
                true
            }
            // Encoding fails only if the buffer is full: all our types can be encoded.
            Err(_) => false,
        }
    }
}
