//! Which shard a key is in, and which slots a shard prefers. **Neither may ever change**: nodes of
//! two releases must agree on them.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::{Arc, Mutex, PoisonError, Weak};

/// The number of slots, which is that of a cluster's leases.
pub(crate) const SLOTS: usize = 128;

/// A participant's place in its group, below [`SLOTS`].
pub(crate) type Slot = u8;

/// The number of a shard, from 0.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ShardId(u16);

impl ShardId {
    /// The number, which is below the group's shard count.
    pub fn index(self) -> usize {
        self.0.into()
    }

    /// `index` must be below the most shards that a group can have.
    pub(crate) fn new(index: usize) -> Self {
        Self(index as u16)
    }

    pub(crate) fn of_key(key: &[u8], count: usize) -> Self {
        let fnv = key.iter().fold(0xcbf2_9ce4_8422_2325_u64, |hash, &byte| {
            (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3)
        });
        Self::new(scale(mix(fnv), count))
    }
}

impl fmt::Display for ShardId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// For each shard, an order of all slots. It depends only on the number of shards.
///
/// A shard belongs to the first of its slots that is occupied. So when a participant comes or goes,
/// only its own shards move. If the lowest slots are occupied, their shares differ by one at most.
pub(crate) struct Ranking(Vec<[Slot; SLOTS]>);

impl Ranking {
    /// The ranking takes half a megabyte, so the groups of a process share it.
    pub(crate) fn shared(count: usize) -> Arc<Self> {
        static BUILT: Mutex<BTreeMap<usize, Weak<Ranking>>> = Mutex::new(BTreeMap::new());
        let mut built = BUILT.lock().unwrap_or_else(PoisonError::into_inner);
        built.retain(|_, ranking| ranking.strong_count() > 0);
        built.get(&count).and_then(Weak::upgrade).unwrap_or_else(|| {
            let ranking = Arc::new(Self::new(count));
            built.insert(count, Arc::downgrade(&ranking));
            ranking
        })
    }

    /// Adds one slot after the other. Each comes first for its share of the shards, which it takes
    /// from the fullest slots, and gets a pseudorandom later place for the rest.
    fn new(count: usize) -> Self {
        let mut draws = 0_u64;
        let mut below = |bound: usize| {
            draws += 1;
            scale(mix(draws.wrapping_mul(0x9e37_79b9_7f4a_7c15)), bound)
        };
        let mut orders = vec![[0; SLOTS]; count];
        // The shards for which each slot comes first so far.
        let mut shares: Vec<Vec<usize>> = vec![(0..count).collect()];
        for slot in 1..SLOTS {
            let (mut taken, mut is_taken) = (Vec::new(), vec![false; count]);
            for _ in 0..count / (slot + 1) {
                let Some(fullest) = shares.iter_mut().max_by_key(|share| share.len()) else {
                    break;
                };
                let shard = fullest.swap_remove(below(fullest.len()));
                is_taken[shard] = true;
                taken.push(shard);
            }
            shares.push(taken);
            for (order, is_taken) in orders.iter_mut().zip(is_taken) {
                let place = if is_taken { 0 } else { 1 + below(slot) };
                order.copy_within(place..slot, place + 1);
                order[place] = slot as Slot;
            }
        }
        Self(orders)
    }

    /// The slots, best first. None for a shard of a larger group.
    pub(crate) fn of(&self, shard: ShardId) -> &[Slot] {
        self.0.get(shard.index()).map_or(&[], |order| order)
    }
}

impl fmt::Debug for Ranking {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Ranking of {} shards", self.0.len())
    }
}

/// The finalizer of SplitMix64.
fn mix(mut word: u64) -> u64 {
    word = (word ^ (word >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    word = (word ^ (word >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    word ^ (word >> 31)
}

/// Maps a word to a number below `bound`.
fn scale(word: u64, bound: usize) -> usize {
    ((u128::from(word) * bound as u128) >> 64) as usize
}
