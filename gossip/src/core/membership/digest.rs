//! The digest of a member table, which anti-entropy compares.

use std::sync::Arc;

use super::trie::place;
use crate::core::types::identity::Key;
use crate::wire::Bucket;

/// Sums of hashes over a tree of 64 × 64 key ranges. Clones share unchanged parts. An update costs
/// three additions.
#[derive(Debug, Clone)]
pub(super) struct Digest {
    leaves: Vec<Arc<[u64; 64]>>,
    buckets: [u64; 64],
    root: u64,
}

impl Default for Digest {
    fn default() -> Self {
        // All buckets share one allocation until they are written.
        let empty = Arc::new([0; 64]);
        Self { leaves: vec![empty; 64], buckets: [0; 64], root: 0 }
    }
}

impl Digest {
    pub(super) fn add(&mut self, key: Key, hash: u64) {
        let (bucket, leaf) = place(key.0);
        let leaf = &mut Arc::make_mut(&mut self.leaves[bucket])[leaf];
        for sum in [leaf, &mut self.buckets[bucket], &mut self.root] {
            *sum = sum.wrapping_add(hash);
        }
    }

    pub(super) fn remove(&mut self, key: Key, hash: u64) {
        self.add(key, hash.wrapping_neg());
    }

    pub(super) fn root(&self) -> u64 {
        self.root
    }

    /// The sum of one bucket, or of one part of a `bucket`.
    pub(super) fn sum(&self, bucket: Option<Bucket>, index: usize) -> u64 {
        match bucket {
            None => self.buckets[index],
            Some(bucket) => self.leaves[bucket.index()][index],
        }
    }
}
