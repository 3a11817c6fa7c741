//! What must hold for any single datagram.

use allocation_counter::measure;
use gossip::DATAGRAM_MAX;
use gossip::wire::{Encoder, Frame, Item, Minor, decode, reseal};

use super::fixture::config;

/// How much memory decoding may hold at a time: bytes for each byte of the datagram, and bytes for an empty one. Short
/// items need the most: each becomes an enum of some dozen bytes, in a vector that doubles.
const ALLOCATED_MAX: (u64, u64) = (64, 4096);

/// Checks a datagram as it is, which is nearly always refused, and again with its checksum corrected, so that the rest is
/// looked at.
pub fn check(bytes: &[u8]) {
    decoded(bytes);
    let mut sealed = bytes.to_vec();
    reseal(&config(), &mut sealed);
    if let Some((frame, items)) = decoded(&sealed) {
        can_be_said_again(&frame, &items);
    }
}

/// Decodes a datagram. It must take little memory, and leave nothing behind if the datagram is refused.
fn decoded(bytes: &[u8]) -> Option<(Frame, Vec<Item>)> {
    let config = config();
    let mut items = Vec::new();
    let mut frame = None;
    let allocated = measure(|| frame = decode(&config, bytes, &mut items).ok()).bytes_max;
    let (each, fixed) = ALLOCATED_MAX;
    assert!(allocated <= fixed + each * bytes.len() as u64, "{allocated} B for {} B", bytes.len());
    assert!(items.len() < bytes.len().max(1), "{} items in {} bytes", items.len(), bytes.len());
    if frame.is_none() {
        assert!(items.is_empty(), "a refused datagram leaves nothing behind");
    }
    Some((frame?, items))
}

/// Checks that what was decoded fits into a datagram again, and is decoded in the same way.
fn can_be_said_again(frame: &Frame, items: &[Item]) {
    let config = config();
    let mut buf = [0; DATAGRAM_MAX];
    let mut encoder =
        Encoder::new(&config, &mut buf, frame.from, frame.to, &frame.head).to_reader(Minor::OURS);
    assert!(items.iter().all(|item| encoder.push(item)));
    let len = encoder.finish();
    let mut again = Vec::new();
    let reread = decode(&config, &buf[..len], &mut again);
    let frame = Frame { reads: Minor::OURS, ..frame.clone() };
    assert_eq!((reread, &*again), (Ok(frame), items));
}
