//! Encodes a datagram with a valid checksum, as another implementation of the protocol would.

use gossip::Config;
use gossip::core::DATAGRAM_MAX;
use gossip::wire::{Encoder, Frame, Item, Minor};

/// Encodes a frame, and those of its items that fit.
pub fn encoded(config: &Config, frame: &Frame, items: &[Item]) -> Vec<u8> {
    let mut buf = [0; DATAGRAM_MAX];
    let encoder = Encoder::new(config, &mut buf, frame.from, frame.to, &frame.head);
    let mut encoder = encoder.to_reader(Minor::OURS);
    for item in items {
        encoder.push(item);
    }
    let len = encoder.finish();
    buf[..len].to_vec()
}
