//! The order in which nodes have asked this voter for each lease.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::core::chain::{LeaseName, View};
use crate::core::identity::NodeId;

/// Nodes that have requested a lease and have not been granted it since.
///
/// A node sends its request only when the lease is free. All waiters then send at about the same time, so without this
/// record the nearest one would always win.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct Waiters {
    /// When each node asked first, and when it asked last.
    asked: BTreeMap<(LeaseName, NodeId), (Duration, Duration)>,
    /// When these leases became free.
    freed: BTreeMap<LeaseName, Duration>,
}

impl Waiters {
    /// The maximum size of each map. Beyond that, the oldest entry is dropped.
    const MAX: usize = 256;

    /// Records a request for a lease.
    pub(crate) fn ask(&mut self, lease: &LeaseName, owner: &NodeId, now: Duration) {
        self.asked.entry((lease.clone(), owner.clone())).or_insert((now, now)).1 = now;
        if self.asked.len() > Self::MAX {
            let oldest = self.asked.iter().min_by_key(|(_, (_, last))| *last).map(|(key, _)| key.clone());
            oldest.map(|key| self.asked.remove(&key));
        }
    }

    /// Records the leases that a new view grants or frees.
    pub(crate) fn adopt(&mut self, before: Option<&View>, view: &View, now: Duration) {
        for (lease, grant) in view.leases.iter() {
            self.asked.remove(&(lease.clone(), grant.owner.id.clone()));
            self.freed.remove(lease);
        }
        let held = before.into_iter().flat_map(|before| before.leases.keys());
        for lease in held.filter(|lease| !view.leases.contains(lease)) {
            self.freed.insert(lease.clone(), now);
            if self.freed.len() > Self::MAX {
                let oldest = self.freed.iter().min_by_key(|(_, at)| **at).map(|(lease, _)| lease.clone());
                oldest.map(|lease| self.freed.remove(&lease));
            }
        }
    }

    /// Since when a node has waited for a lease.
    pub(crate) fn since(&self, lease: &LeaseName, owner: &NodeId) -> Duration {
        self.asked.get(&(lease.clone(), owner.clone())).map_or(Duration::MAX, |(first, _)| *first)
    }

    /// Until when a free lease is reserved for nodes that have waited since before `since` and have not repeated their
    /// request yet. They have `grace` to learn that the lease is free.
    pub(crate) fn reserved(
        &mut self,
        lease: &LeaseName,
        since: Duration,
        now: Duration,
        grace: Duration,
    ) -> Option<Duration> {
        let freed = *self.freed.get(lease)?;
        let until = freed + grace;
        let expected = |(of, _): &(LeaseName, NodeId), first: Duration, last: Duration| {
            of == lease && first < since && last <= freed
        };
        if now >= until {
            // Those nodes no longer want the lease.
            self.asked.retain(|key, (first, last)| !expected(key, *first, *last));
            self.freed.remove(lease);
            return None;
        }
        self.asked.iter().any(|(key, (first, last))| expected(key, *first, *last)).then_some(until)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::core::chain::{Delta, Founders, Voters, VouchFor};
    use crate::core::identity::{BootId, Identity, Incarnation, StorageId};

    /// A program may use a lease once and never again, for each of its jobs.
    #[test]
    fn leases_that_are_not_requested_again_are_forgotten() {
        let mut voters = Voters::default();
        assert!(voters.insert(StorageId([1; 16]), NodeId::new("n1").expect("a name")));
        let owner = Identity {
            id: NodeId::new("n1").expect("a name"),
            incarnation: Incarnation::new(1).expect("a number"),
            boot: BootId([1; 16]),
            storage: StorageId([1; 16]),
        };
        let free = Founders { voters, vouch_for: VouchFor::clamped(Duration::from_secs(1)) }.view();
        let mut waiters = Waiters::default();
        for job in 0..1_000_u64 {
            let lease = NodeId::new(format!("job-{job}")).expect("a name");
            let delta = Delta::Acquire { lease: lease.clone(), owner: owner.clone(), request: job };
            let held = free.after(&delta).expect("free");
            waiters.adopt(Some(&held), &free, Duration::from_secs(job));
            assert!(waiters.freed.contains_key(&lease) && waiters.freed.len() <= Waiters::MAX);
        }
    }
}
