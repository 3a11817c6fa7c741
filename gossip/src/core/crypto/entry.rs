//! Identifies an entry of a key list: a key, or plaintext.

use std::fmt;

/// An entry of a key list, without the key material: the key that a datagram is encrypted with, or
/// plaintext.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Entry {
    /// Plaintext, which anyone on the network can read and forge.
    Plain,
    /// The key with this tag. The tag reveals nothing about the key, and is in every datagram
    /// encrypted with it.
    Key([u8; 4]),
}

impl Entry {
    /// The entry that this key tag in a datagram identifies.
    pub(super) fn from_tag(tag: [u8; 4]) -> Self {
        if tag == [0; 4] { Self::Plain } else { Self::Key(tag) }
    }

    /// The key tag that identifies this entry in a datagram.
    pub(super) fn tag(self) -> [u8; 4] {
        match self {
            Self::Plain => [0; 4],
            Self::Key(tag) => tag,
        }
    }
}

/// Prints `plain`, or the key tag in hexadecimal.
impl fmt::Display for Entry {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Plain => f.pad("plain"),
            Self::Key(tag) => f.pad(&format!("{:08x}", u32::from_be_bytes(*tag))),
        }
    }
}

impl fmt::Debug for Entry {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}
