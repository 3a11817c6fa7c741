//! Compresses a reply in independent blocks, so that no step takes long and no block can expand
//! without bound.
//!
//! A block is its plain length as a varint, then its bytes after their length. They are raw DEFLATE
//! (RFC 1951) if they are fewer.

use miniz_oxide::{deflate, inflate};

use crate::wire::varint::{Reader, put, put_bytes};

/// The most plain bytes in a block. Compressing them takes about a millisecond. Shorter blocks
/// compress worse, and longer ones delay heartbeats. Receivers reject longer ones, so this is part
/// of the wire format.
pub(super) const BLOCK_LEN: usize = 1 << 16;
/// The most bytes that a block adds to its plain bytes: two lengths, each a varint of up to three
/// bytes.
const BLOCK_OVERHEAD: usize = 6;
/// Below this length, setting up the compressor costs more than the saved bytes.
const COMPRESSED_MIN: usize = 256;
/// The fastest level of DEFLATE, because compression shares a thread with heartbeats.
const DEFLATE_LEVEL: u8 = 1;

/// The most bytes that the blocks of `plain` bytes have.
pub(super) fn packed_max(plain: usize) -> usize {
    plain + BLOCK_OVERHEAD * plain.div_ceil(BLOCK_LEN)
}

/// Appends one block of at most [`BLOCK_LEN`] bytes.
pub(super) fn pack(plain: &[u8], to: &mut Vec<u8>) {
    debug_assert!(plain.len() <= BLOCK_LEN, "a receiver would reject a longer block");
    put(to, plain.len() as u64);
    if plain.len() >= COMPRESSED_MIN {
        let compressed = deflate::compress_to_vec(plain, DEFLATE_LEVEL);
        // Equal lengths would tell the receiver that the block is not compressed.
        if compressed.len() < plain.len() {
            return put_bytes(to, &compressed);
        }
    }
    put_bytes(to, plain);
}

/// The plain length and the bytes of the next block. `None` if it is incomplete or invalid.
fn read_block<'a>(from: &mut Reader<'a>) -> Option<(usize, &'a [u8])> {
    let len = from.len(BLOCK_LEN)?;
    Some((len, from.bytes(len)?))
}

/// Decompresses blocks as their bytes arrive.
#[derive(Debug, Clone, Default)]
pub(super) struct Unpacker {
    /// The start of the next block.
    partial: Vec<u8>,
    plain: Vec<u8>,
}

impl Unpacker {
    /// Takes the next bytes. Returns `None` if they are invalid, or if all blocks together exceed
    /// `max` plain bytes.
    pub(super) fn push(&mut self, bytes: &[u8], max: usize) -> Option<()> {
        self.partial.extend_from_slice(bytes);
        loop {
            let mut from = Reader(&self.partial);
            let Some((len, block)) = read_block(&mut from) else {
                // An invalid block looks like an incomplete one until more bytes have arrived than
                // any block has.
                return (self.partial.len() < BLOCK_LEN + BLOCK_OVERHEAD).then_some(());
            };
            let start = self.plain.len();
            // The limit is checked before any memory is reserved for the block.
            if start + len > max {
                return None;
            }
            if block.len() == len {
                self.plain.extend_from_slice(block);
            } else {
                self.plain.resize(start + len, 0);
                // The output has exactly the claimed length, so a block that expands further fails.
                let to = &mut self.plain[start..];
                let written = inflate::decompress_slice_iter_to_slice(
                    to,
                    std::iter::once(block),
                    false,
                    true,
                );
                if written != Ok(len) {
                    return None;
                }
            }
            let used = self.partial.len() - from.0.len();
            self.partial.drain(..used);
        }
    }

    /// All plain bytes. `None` if the last block is incomplete.
    pub(super) fn finish(self) -> Option<Vec<u8>> {
        self.partial.is_empty().then_some(self.plain)
    }
}
