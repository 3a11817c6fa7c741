#![allow(clippy::expect_used, reason = "helpers of tests are tests")]

mod data;
mod freshness;
mod net;
mod replication;

use std::collections::BTreeMap;

use super::Batch;
use super::sorted_map::Table;
use crate::core::context::rng::Rng;

/// The reference: a plain map.
type Model = BTreeMap<String, Vec<u8>>;

fn model_of(table: &Table) -> Model {
    table.rows_from("").map(|row| (row.key.to_owned(), row.value.to_vec())).collect()
}

fn random_bytes(rng: &mut Rng, len: usize) -> Vec<u8> {
    (0..len.div_ceil(8)).flat_map(|_| rng.word().to_le_bytes()).take(len).collect()
}

/// A batch over `keys` keys that share prefixes, some within a character. It is also applied to
/// `model`.
fn random_batch(rng: &mut Rng, keys: usize, model: &mut Model) -> Batch {
    let (count, removals) = ([1, 3, keys][rng.below(3)], [1, 3, 9][rng.below(3)]);
    (0..=rng.below(count)).fold(Batch::new(), |batch, _| {
        let number = rng.below(keys);
        let key = format!("{}/{number}", ["shard", "é", "è", &"long".repeat(60)][number % 4]);
        if rng.below(10) < removals {
            model.remove(&key);
            return batch.remove(key);
        }
        let len = [0, 1, 8, 8, 100, 100, 1024, 1025][rng.below(8)];
        let value = random_bytes(rng, len);
        model.insert(key.clone(), value.clone());
        batch.set(key, value)
    })
}
