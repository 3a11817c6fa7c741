//! Remembers the members that a view has removed or that a rejoin has unlisted, so that their last
//! writes are still taken by a node that has none of their state yet, and so that their
//! probes are relayed.

use std::collections::BTreeMap;

use crate::core::types::identity::{Identity, InstanceId, Key};

/// How many members are remembered. Their state follows within a few heartbeats, so this only has
/// to cover those that go together. It takes a few dozen kilobytes.
const MEMBERS_MAX: usize = 256;

#[derive(Debug, Clone, Default)]
pub(crate) struct Departures {
    /// Each member with the number of its departure.
    members: BTreeMap<Key, (u64, Identity)>,
    count: u64,
}

impl Departures {
    pub(crate) fn insert(&mut self, identity: &Identity) {
        self.count += 1;
        self.members.insert(identity.id.key(), (self.count, identity.clone()));
        if self.members.len() > MEMBERS_MAX
            && let Some((&first, _)) = self.members.iter().min_by_key(|(_, (order, _))| *order)
        {
            self.members.remove(&first);
        }
    }

    pub(crate) fn has(&self, instance: InstanceId) -> bool {
        self.members.values().any(|(_, identity)| identity.instance_id() == instance)
    }

    pub(crate) fn get(&self, key: Key) -> Option<&Identity> {
        self.members.get(&key).map(|(_, identity)| identity)
    }
}
