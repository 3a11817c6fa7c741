//! Plain datagrams to sealed ones and back. What the bytes are is drawn in the [module](super).

use super::entry::Entry;
use super::key::Key;
use crate::DATAGRAM_MAX;
use crate::config::Cluster;
use crate::core::identity::Life;
use crate::wire::frame::{NAMES, SEALED, TRAILER_LEN, checksum};
use crate::wire::{Minor, Reject, SEAL_LEN, Tag};

/// The bytes before the encrypted ones.
pub(super) const HEADER_LEN: usize = 22;
pub(super) const TAG_LEN: usize = 16;
const NAME_LEN: usize = 4;
/// The bytes before the receiver's tag in a plain datagram.
const PLAIN_HEADER_LEN: usize = 16;
/// The shortest message: a receiver's tag and a byte.
const BODY_MIN: usize = 5;

/// The shortest plain datagram.
pub(super) const PLAIN_MIN: usize = PLAIN_HEADER_LEN + BODY_MIN + TRAILER_LEN;

const _: () = assert!(HEADER_LEN + NAME_LEN + TAG_LEN == PLAIN_HEADER_LEN + TRAILER_LEN + SEAL_LEN);

/// Counts do not get higher: it would take centuries.
pub(super) const COUNT_MAX: u64 = (1 << 48) - 3;

/// What everybody can read in a datagram.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Outside {
    pub(super) sealed: bool,
    pub(super) names: bool,
    pub(super) reads: Minor,
    pub(super) key: [u8; 4],
    pub(super) from: Life,
    /// Only sealed datagrams have one.
    pub(super) count: u64,
}

impl Outside {
    pub(super) fn of(bytes: &[u8]) -> Result<Self, Reject> {
        if !(PLAIN_MIN..=DATAGRAM_MAX).contains(&bytes.len()) {
            return Err(Reject::Size);
        }
        let reads = crate::wire::frame::preamble(bytes)?;
        let flags = bytes[3];
        let (sealed, names) = (flags & SEALED != 0, flags & NAMES != 0);
        if flags & !(SEALED | NAMES) != 0 || (sealed && reads < Minor::MORE) {
            return Err(Reject::Flags);
        }
        let name_len = if names { NAME_LEN } else { 0 };
        if sealed && bytes.len() < HEADER_LEN + BODY_MIN + name_len + TAG_LEN {
            return Err(Reject::Size);
        }
        let count = if sealed { word(&bytes[16..HEADER_LEN]) } else { 0 };
        let key = four(&bytes[4..8]);
        Ok(Self { sealed, names, reads, key, from: Life(word(&bytes[8..16])), count })
    }
}

/// The life that a plain datagram is meant for.
pub(super) fn receiver(plain: &[u8]) -> Tag {
    Tag(u32::from_le_bytes(four(&plain[PLAIN_HEADER_LEN..PLAIN_HEADER_LEN + 4])))
}

/// Whether a plain datagram calls whoever is at its address.
pub(super) fn is_call(plain: &[u8]) -> bool {
    const HELLO: u8 = 1;
    receiver(plain) == Tag::default() && plain[PLAIN_HEADER_LEN + 4] == HELLO
}

/// Which entry a plain datagram names, if any.
pub(super) fn named(outside: &Outside, plain: &[u8]) -> Option<Entry> {
    let end = plain.len() - TRAILER_LEN;
    outside.names.then(|| Entry::named(four(&plain[end - NAME_LEN..end])))
}

/// Seals a plain datagram into `out`. Returns its length, or nothing if it was longer than a node with keys writes any.
pub(super) fn seal(
    key: &Key,
    plain: &[u8],
    count: u64,
    names: Option<Entry>,
    out: &mut [u8; DATAGRAM_MAX],
) -> Option<usize> {
    let body = plain.get(PLAIN_HEADER_LEN..plain.len().checked_sub(TRAILER_LEN)?)?;
    let body_end = HEADER_LEN + body.len();
    let end = body_end + names.map_or(0, |_| NAME_LEN);
    if end + TAG_LEN > out.len() {
        return None;
    }
    out[..PLAIN_HEADER_LEN].copy_from_slice(&plain[..PLAIN_HEADER_LEN]);
    out[3] = SEALED | if names.is_some() { NAMES } else { 0 };
    out[4..8].copy_from_slice(&key.tag);
    out[PLAIN_HEADER_LEN..HEADER_LEN].copy_from_slice(&count.to_le_bytes()[..6]);
    out[HEADER_LEN..body_end].copy_from_slice(body);
    if let Some(entry) = names {
        out[body_end..end].copy_from_slice(&entry.name());
    }
    let (header, rest) = out.split_at_mut(HEADER_LEN);
    let (body, rest) = rest.split_at_mut(end - HEADER_LEN);
    rest[..TAG_LEN].copy_from_slice(&key.encrypt(nonce(header), header, body)?);
    Some(end + TAG_LEN)
}

/// Opens a sealed datagram in place. Returns the length of the plain one that is there afterwards, without the name of an entry, and
/// that entry. If this is refused, the bytes stay as they are.
pub(super) fn open(
    cluster: &Cluster,
    key: &Key,
    outside: &Outside,
    bytes: &mut [u8],
) -> Result<(usize, Option<Entry>), Reject> {
    let (header, rest) = bytes.split_at_mut(HEADER_LEN);
    let (body, tag) = rest.split_last_chunk_mut::<TAG_LEN>().ok_or(Reject::Size)?;
    if !key.decrypt(nonce(header), header, body, *tag) {
        return Err(Reject::Checksum);
    }
    let said = body.len() - if outside.names { NAME_LEN } else { 0 };
    let names = outside.names.then(|| Entry::named(four(&body[said..])));
    bytes[3] = 0;
    bytes[4..8].copy_from_slice(&cluster.tag.to_le_bytes());
    bytes.copy_within(HEADER_LEN..HEADER_LEN + said, PLAIN_HEADER_LEN);
    let end = PLAIN_HEADER_LEN + said;
    let sum = checksum(cluster, &bytes[..end]);
    bytes[end..end + TRAILER_LEN].copy_from_slice(&sum.to_le_bytes());
    Ok((end + TRAILER_LEN, names))
}

/// Writes a plain datagram that names an entry into `out`. Returns its length, or nothing if it was too long.
pub(super) fn name(
    cluster: &Cluster,
    plain: &[u8],
    entry: Entry,
    out: &mut [u8; DATAGRAM_MAX],
) -> Option<usize> {
    let end = plain.len().checked_sub(TRAILER_LEN)?;
    let len = end + NAME_LEN + TRAILER_LEN;
    if len > out.len() {
        return None;
    }
    out[..end].copy_from_slice(&plain[..end]);
    out[3] = NAMES;
    out[end..end + NAME_LEN].copy_from_slice(&entry.name());
    let sum = checksum(cluster, &out[..end + NAME_LEN]);
    out[end + NAME_LEN..len].copy_from_slice(&sum.to_le_bytes());
    Some(len)
}

/// The count, then the first six bytes of the life.
fn nonce(header: &[u8]) -> [u8; 12] {
    let mut nonce = [0; 12];
    nonce[..6].copy_from_slice(&header[16..22]);
    nonce[6..].copy_from_slice(&header[8..14]);
    nonce
}

fn four(bytes: &[u8]) -> [u8; 4] {
    let mut four = [0; 4];
    four.copy_from_slice(bytes);
    four
}

/// Up to eight bytes as a little-endian number.
fn word(bytes: &[u8]) -> u64 {
    let mut word = [0; 8];
    word[..bytes.len()].copy_from_slice(bytes);
    u64::from_le_bytes(word)
}
