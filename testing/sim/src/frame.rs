//! Encodes a datagram with a valid checksum, as another implementation of the protocol would.

use gossip::Config;
use gossip::core::DATAGRAM_MAX;
use gossip::wire::{Encoder, Frame, Item};

/// Encodes a frame, and those of its items that fit.
pub fn encoded(config: &Config, frame: &Frame, items: &[Item]) -> Vec<u8> {
    let mut buf = [0; DATAGRAM_MAX];
    let mut encoder = Encoder::new(config, &mut buf, frame.from, frame.to, &frame.head);
    for item in items {
        encoder.push(item);
    }
    let len = encoder.finish();
    buf[..len].to_vec()
}
