//! What a participant publishes in its key/value state.
//!
//! | bytes | field |
//! | --- | --- |
//! | 1 | the format, which is 1 |
//! | 1 | 1 if it drains, and otherwise 0 |
//! | 8 + 8 | `lease` and `seen`, little-endian |
//! | one bit for each shard, twice | `running` and `prepared`, the lowest bit first |
//! | 1 or none | 1 if its handler is failing. Release 0.5.0 never writes it |
//!
//! A later release may append fields, which this one ignores.

use crate::shard_set::ShardSet;

const FORMAT: u8 = 1;

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Record {
    /// The token of the lease that the record is about. A node may have had an earlier one.
    pub(crate) lease: u64,
    /// The highest token of the group's leases that the participant has seen.
    pub(crate) seen: u64,
    pub(crate) is_draining: bool,
    /// Whether its handler fails for most of its shards.
    pub(crate) is_failing: bool,
    /// The shards whose handles may be valid.
    pub(crate) running: ShardSet,
    /// The shards that it is ready to take over.
    pub(crate) prepared: ShardSet,
}

impl Record {
    pub(crate) fn encode(&self) -> Vec<u8> {
        let (lease, seen) = (self.lease.to_le_bytes(), self.seen.to_le_bytes());
        let head = [FORMAT, u8::from(self.is_draining)];
        let failing: &[u8] = if self.is_failing { &[1] } else { &[] };
        [&head[..], &lease, &seen, self.running.as_bytes(), self.prepared.as_bytes(), failing]
            .concat()
    }

    /// `None` unless the bytes are a record of a group with `count` shards.
    pub(crate) fn decode(bytes: &[u8], count: usize) -> Option<Self> {
        let ([FORMAT, drains @ (0 | 1)], rest) = bytes.split_first_chunk()? else { return None };
        let (lease, rest) = rest.split_first_chunk()?;
        let (seen, rest) = rest.split_first_chunk()?;
        let (running, rest) = rest.split_at_checked(ShardSet::encoded_len(count))?;
        Some(Self {
            lease: u64::from_le_bytes(*lease),
            seen: u64::from_le_bytes(*seen),
            is_draining: *drains == 1,
            is_failing: rest.get(running.len()) == Some(&1),
            running: ShardSet::from_bytes(running),
            prepared: ShardSet::from_bytes(rest.get(..running.len())?),
        })
    }
}
