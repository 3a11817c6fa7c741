//! The extension items of a mass failure. Each is a list, which fills the item's bytes without a
//! count.

use bincode::config;
use bincode::serde::borrow_decode_from_slice;
use serde::{Deserialize, Serialize};

use crate::codec::bounded::Tag;
use crate::codec::limits::CLAIM_MAX;
use crate::codec::pack::pack;
use crate::core::exports::Message;
use crate::core::types::opinion::Level;

/// What one node has found out about a member during a mass failure. Both are named by the upper
/// half of their instance ids.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct FailureReport {
    /// The member.
    pub subject: Tag,
    /// The observer that suspects it, and at which level. `None` if some node has heard the member
    /// since it was reported.
    pub suspicion: Option<(Tag, Level)>,
}

impl FailureReport {
    pub(super) const KIND: u16 = 10;
    /// This many fit in one datagram, however high their levels are. A report takes up to 12 bytes,
    /// and the rest of the datagram is needed for the frame and for encryption.
    pub(crate) const PER_DATAGRAM: usize = 92;
}

/// Queries, answers, certificates and decisions that share the datagram and the envelope of another
/// such message.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
#[non_exhaustive]
pub struct Batch {
    /// The messages, in order.
    pub messages: Vec<Message>,
}

impl Batch {
    pub(super) const KIND: u16 = 11;
    /// The most bytes of messages in one datagram, including the one in its head. The rest is
    /// needed for the frame, the envelope and encryption. With less, a burst would need more
    /// datagrams.
    pub(crate) const BYTES_MAX: usize = 1_080;

    /// Whether a message may be part of a batch.
    pub(crate) fn takes(message: &Message) -> bool {
        matches!(
            message,
            Message::Query { .. }
                | Message::Answer { .. }
                | Message::Certificate { .. }
                | Message::Decided { .. }
        )
    }

    pub(super) fn of_bytes(bytes: &[u8]) -> Option<Self> {
        let messages = decode_list(bytes)?;
        messages.iter().all(Self::takes).then_some(Self { messages })
    }
}

pub(super) fn encode_list<T: Serialize>(list: &[T]) -> Vec<u8> {
    list.iter().flat_map(pack).collect()
}

/// Each entry takes at least one byte, so the datagram bounds the list.
pub(super) fn decode_list<'a, T: Deserialize<'a>>(mut bytes: &'a [u8]) -> Option<Vec<T>> {
    let mut list = Vec::new();
    while !bytes.is_empty() {
        let (entry, used) =
            borrow_decode_from_slice(bytes, config::standard().with_limit::<CLAIM_MAX>()).ok()?;
        bytes = bytes.get(used..)?;
        list.push(entry);
    }
    Some(list)
}
