//! Encodes values outside datagrams: views in snapshots and state files, and values that are
//! hashed.

use bincode::config;
use bincode::serde::{borrow_decode_from_slice, encode_to_vec};
use serde::{Deserialize, Serialize};

/// The longest encoded value, in bytes. The largest possible view takes less than a third of it.
/// The limit keeps a corrupt length in a file or a snapshot from causing a huge allocation.
const LEN_MAX: usize = 1 << 18;

const CODEC: config::Configuration<config::LittleEndian, config::Varint, config::Limit<LEN_MAX>> =
    config::standard().with_limit::<LEN_MAX>();

/// Bytes that were not written by [`pack`], or not for this type.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("the bytes do not decode to their end")]
pub struct UnpackError;

/// Encodes a value. Equal values give equal bytes.
pub fn pack(value: &impl Serialize) -> Vec<u8> {
    // This cannot fail: all of this crate's types can be encoded, and the buffer grows as needed.
    encode_to_vec(value, CODEC).unwrap_or_default()
}

/// Decodes a value, with the same checks as for a datagram.
///
/// # Errors
///
/// [`UnpackError`] if the bytes are not exactly one valid `T`.
pub fn unpack<'a, T: Deserialize<'a>>(bytes: &'a [u8]) -> Result<T, UnpackError> {
    match borrow_decode_from_slice(bytes, CODEC) {
        Ok((value, used)) if used == bytes.len() => Ok(value),
        _ => Err(UnpackError),
    }
}
