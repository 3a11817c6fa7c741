//! What nodes publish beside their records, so that they join in good order. Safety depends on none
//! of it.
//!
//! A hint is three little-endian words: the cluster id, an epoch and a shard count.

use gossip::NodeId;
use gossip::state::{Snapshot, Status};
use gossip::voters::View;

#[derive(Debug, Clone, Copy)]
pub(super) struct Hint {
    /// The epoch of the view in which it was written.
    pub(super) epoch: u64,
    pub(super) count: usize,
    /// Whether the process that wrote it runs, and is heard.
    pub(super) is_live: bool,
}

pub(crate) fn encode(view: &View, count: usize) -> Vec<u8> {
    [view.cluster_id().0, view.epoch().get(), count as u64].map(u64::to_le_bytes).concat()
}

pub(crate) fn decode(bytes: &[u8]) -> Option<[u64; 3]> {
    Some(bytes.as_chunks().0.first_chunk()?.map(u64::from_le_bytes))
}

/// The hints of all nodes under a key, except those about another cluster than that of `view`.
pub(super) fn all<'a>(
    states: &'a Snapshot,
    key: String,
    view: &View,
) -> impl Iterator<Item = (&'a NodeId, Hint)> {
    states.iter().filter_map(move |(id, state)| {
        let [cluster, epoch, count] = decode(state.get(&key)?)?;
        let hint =
            Hint { epoch, count: count.try_into().ok()?, is_live: state.status() == Status::Live };
        (cluster == view.cluster_id().0).then_some((id, hint))
    })
}
