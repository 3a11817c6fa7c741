//! The applications that write to the nodes' key/value state during a run.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::time::Duration;

use gossip::NodeId;
use gossip::state::{Batch, MemberState};

use crate::Nanos;
use crate::host::Host;
use crate::rng::Rng;

/// The application on each host, and all that it has written.
#[derive(Debug, Clone)]
pub struct Writers {
    pub(crate) rng: Rng,
    pub(crate) until: Nanos,
    pub(crate) next: BTreeMap<usize, Nanos>,
    /// The version that each host's own state had last, with the run of its node.
    pub(crate) versions: BTreeMap<usize, (u64, u64)>,
    /// Every state that a member has had: its version, and a hash of its contents.
    pub(crate) history: BTreeSet<(NodeId, u64, u64)>,
    /// The version that each leaving host has to hand over.
    pub(crate) last: BTreeMap<usize, u64>,
}

pub(crate) fn contents(state: &MemberState) -> u64 {
    let mut hasher = DefaultHasher::new();
    state.iter().for_each(|entry| entry.hash(&mut hasher));
    hasher.finish()
}

pub(crate) fn own(host: &Host) -> Option<&MemberState> {
    host.node.as_ref()?.state()?.of(&host.id)
}

impl Writers {
    /// Sets, removes and lets expire a few of forty keys. Some values need several datagrams.
    pub(crate) fn batch(&mut self, interval: Nanos) -> Batch {
        let rng = &mut self.rng;
        (0..rng.between(1, 12)).fold(Batch::new(), |batch, _| {
            let key = format!("key/{}", rng.index(40));
            let words = if rng.chance(0.02) { 400 } else { 1 };
            let value: Vec<u8> = (0..words).flat_map(|_| rng.word().to_le_bytes()).collect();
            match rng.index(4) {
                0 => batch.remove(key),
                1 => batch.set_with_ttl(
                    key,
                    value,
                    Duration::from_nanos(rng.between(0, 30 * interval)),
                ),
                _ => batch.set(key, value),
            }
        })
    }
}
