//! The encoding of a broadcast.

use std::fmt;
use std::sync::Arc;

use crate::core::types::identity::InstanceId;
use crate::input_error::BroadcastError;

/// A broadcast: a small application message to all members, which nodes forward unchanged.
///
/// ```text
///  0          8            12          13         14      n ≤ 270
///  ├──────────┼────────────┼───────────┼──────────┼───────┼──────┤
///  │  sender  │   number   │ len topic │ len body │ topic │ body │
/// ```
#[derive(Clone, PartialEq, Eq)]
pub struct Broadcast(Arc<[u8]>);

impl Broadcast {
    /// The longest topic, in bytes.
    ///
    /// It has room for a name, and leaves most of the message to the body.
    pub const TOPIC_LEN_MAX: usize = 32;
    /// The maximum length of topic and body together, in bytes.
    ///
    /// The length of the body must fit in one byte, and a heartbeat must keep room for updates
    /// beside a broadcast.
    pub const LEN_MAX: usize = 256;

    pub(super) const KIND: u16 = 2;
    /// The sender, the number and the two lengths.
    const HEAD_LEN: usize = 14;

    /// Creates the message with sequence number `number` from the sender `instance`.
    ///
    /// # Errors
    ///
    /// [`BroadcastError`] if the topic or the whole message is too long, or the topic is empty or
    /// has control characters.
    pub fn new(
        instance: InstanceId,
        number: u32,
        topic: &str,
        body: &[u8],
    ) -> Result<Self, BroadcastError> {
        let topic_len = topic.len();
        let len = topic_len + body.len();
        if !Self::is_valid_topic(topic) {
            return Err(BroadcastError::Topic { len: topic_len });
        }
        if len > Self::LEN_MAX {
            return Err(BroadcastError::Length { len });
        }
        let mut bytes = Vec::with_capacity(Self::HEAD_LEN + len);
        bytes.extend(instance.0.to_le_bytes());
        bytes.extend(number.to_le_bytes());
        // A topic has at least one byte, so a body has at most 255.
        bytes.extend([topic_len as u8, body.len() as u8]);
        bytes.extend(topic.as_bytes());
        bytes.extend(body);
        Ok(Self(bytes.into()))
    }

    /// Decodes a message and ignores trailing bytes. All checks precede the allocation.
    pub(super) fn of_bytes(bytes: &[u8]) -> Option<Self> {
        let lens = bytes.get(12..Self::HEAD_LEN)?;
        let topic_len = usize::from(lens[0]);
        let body_len = usize::from(lens[1]);
        let topic =
            std::str::from_utf8(bytes.get(Self::HEAD_LEN..Self::HEAD_LEN + topic_len)?).ok()?;
        let whole = bytes.get(..Self::HEAD_LEN + topic_len + body_len)?;
        if !Self::is_valid_topic(topic) || topic_len + body_len > Self::LEN_MAX {
            return None;
        }
        Some(Self(whole.into()))
    }

    fn is_valid_topic(topic: &str) -> bool {
        (1..=Self::TOPIC_LEN_MAX).contains(&topic.len()) && !topic.chars().any(char::is_control)
    }

    pub(super) fn as_bytes(&self) -> &[u8] {
        &self.0
    }

    /// The instance id of the original sender.
    pub fn instance_id(&self) -> InstanceId {
        InstanceId(self.0.first_chunk().map_or(0, |bytes| u64::from_le_bytes(*bytes)))
    }

    /// The sequence number among that sender's broadcasts.
    pub fn number(&self) -> u32 {
        self.0[8..].first_chunk().map_or(0, |bytes| u32::from_le_bytes(*bytes))
    }

    /// The topic.
    pub fn topic(&self) -> &str {
        // `new` and `of_bytes` have validated the UTF-8.
        std::str::from_utf8(&self.0[Self::HEAD_LEN..self.body_at()]).unwrap_or_default()
    }

    /// The payload.
    pub fn body(&self) -> &[u8] {
        &self.0[self.body_at()..]
    }

    fn body_at(&self) -> usize {
        Self::HEAD_LEN + usize::from(self.0[12])
    }
}

impl fmt::Debug for Broadcast {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut shown = f.debug_struct("Broadcast");
        shown.field("instance_id", &self.instance_id()).field("number", &self.number());
        shown.field("topic", &self.topic()).field("body", &self.body()).finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_round_trips_and_trailing_bytes_are_ignored() {
        for (topic, body) in [
            ("t", &[][..]),
            ("cache", b"drop 7"),
            (&"t".repeat(32), &[0xff; 224]),
            ("t", &[1; 255]),
        ] {
            let message = Broadcast::new(InstanceId(7), 9, topic, body).expect("short enough");
            let fields = (message.instance_id(), message.number(), message.topic(), message.body());
            assert_eq!(fields, (InstanceId(7), 9, topic, body));
            let mut bytes = message.as_bytes().to_vec();
            for len in 0..bytes.len() {
                assert_eq!(Broadcast::of_bytes(&bytes[..len]), None);
            }
            bytes.extend(b"future field");
            assert_eq!(Broadcast::of_bytes(&bytes), Some(message));
        }
    }

    #[test]
    fn limits_apply_to_encoding_and_decoding() {
        let new = |topic: &str, body: &[u8]| Broadcast::new(InstanceId(7), 9, topic, body);
        assert_eq!(new("", b""), Err(BroadcastError::Topic { len: 0 }));
        assert_eq!(new(&"t".repeat(33), b""), Err(BroadcastError::Topic { len: 33 }));
        assert_eq!(new("a\nb", b""), Err(BroadcastError::Topic { len: 3 }));
        assert_eq!(new("t", &[0; 256]), Err(BroadcastError::Length { len: 257 }));
        let mut bytes = new("topic", &[7; 251]).expect("short enough").as_bytes().to_vec();
        bytes.extend([0; 300]);
        for (at, wrong) in [(12, 0), (12, 6), (12, 33), (13, 252), (14, 0xff), (14, b'\n')] {
            let mut bytes = bytes.clone();
            bytes[at] = wrong;
            assert_eq!(Broadcast::of_bytes(&bytes), None, "byte {at} is {wrong}");
        }
    }
}
