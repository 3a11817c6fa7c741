//! The invariants of decoding any single datagram.

use allocation_counter::measure;
use gossip::core::DATAGRAM_MAX;
use gossip::wire::{Encoder, Frame, Item, Minor, decode, reseal};

use super::fixture::config;

/// The peak memory of decoding: bytes per byte of the datagram, and a fixed part. Short items need
/// the most, because each becomes an enum of a few dozen bytes in a vector that doubles.
const ALLOCATED_MAX: (u64, u64) = (64, 4096);

/// Checks a datagram unchanged, which nearly always fails the checksum, and again with a corrected
/// checksum, so that the decoder reaches the contents.
pub fn check(bytes: &[u8]) {
    check_decode(bytes);
    let mut corrected = bytes.to_vec();
    reseal(&config(), &mut corrected);
    if let Some((frame, items)) = check_decode(&corrected) {
        check_round_trip(&frame, &items);
    }
}

/// Decodes a datagram, and checks that this takes little memory and that a rejected datagram yields
/// no items.
fn check_decode(bytes: &[u8]) -> Option<(Frame, Vec<Item>)> {
    let config = config();
    let mut items = Vec::new();
    let mut frame = None;
    let allocated = measure(|| frame = decode(&config, bytes, &mut items).ok()).bytes_max;
    let (each, fixed) = ALLOCATED_MAX;
    assert!(allocated <= fixed + each * bytes.len() as u64, "{allocated} B for {} B", bytes.len());
    assert!(items.len() < bytes.len().max(1), "{} items in {} bytes", items.len(), bytes.len());
    if frame.is_none() {
        assert!(items.is_empty(), "a rejected datagram yields no items");
    }
    Some((frame?, items))
}

/// Checks that the decoded contents fit into a datagram again, and decode to the same value.
fn check_round_trip(frame: &Frame, items: &[Item]) {
    let config = config();
    let mut buf = [0; DATAGRAM_MAX];
    let mut encoder = Encoder::new(&config, &mut buf, frame.from, frame.to, &frame.head);
    assert!(items.iter().all(|item| encoder.push(item)));
    let len = encoder.finish();
    let mut again = Vec::new();
    let reread = decode(&config, &buf[..len], &mut again);
    let frame = Frame { reads: Minor::OURS, ..frame.clone() };
    assert_eq!((reread, &*again), (Ok(frame), items));
}
