//! A set of shards, as a bitmap.

use crate::placement::ShardId;

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct ShardSet(Vec<u8>);

impl ShardSet {
    /// The shards of a group that has `count` of them.
    pub(crate) fn of(count: usize, shards: impl IntoIterator<Item = ShardId>) -> Self {
        let mut bytes = vec![0; Self::encoded_len(count)];
        for shard in shards {
            if let Some(byte) = bytes.get_mut(shard.index() / 8) {
                *byte |= 1 << (shard.index() % 8);
            }
        }
        Self(bytes)
    }

    pub(crate) fn contains(&self, shard: ShardId) -> bool {
        self.0.get(shard.index() / 8).is_some_and(|byte| byte >> (shard.index() % 8) & 1 == 1)
    }

    pub(crate) fn encoded_len(count: usize) -> usize {
        count.div_ceil(8)
    }

    pub(crate) fn from_bytes(bytes: &[u8]) -> Self {
        Self(bytes.to_vec())
    }

    pub(crate) fn as_bytes(&self) -> &[u8] {
        &self.0
    }
}
