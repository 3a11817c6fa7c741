//! Who waits for a lease, and since when, as far as this voter has been asked.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::core::chain::{LeaseName, View};
use crate::core::identity::NodeId;

/// Nodes that have asked for a lease and not got it since.
///
/// A node asks only when the lease is free. Then all ask at about the same time, and the nearest would always be first.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct Waiters {
    /// When each node asked first, and when it asked last.
    asked: BTreeMap<(LeaseName, NodeId), (Duration, Duration)>,
    /// When these leases became free.
    freed: BTreeMap<LeaseName, Duration>,
}

impl Waiters {
    /// The most that are remembered of either. Beyond that, the oldest is forgotten.
    const MAX: usize = 256;

    /// Notes that a node asks for a lease.
    pub(crate) fn ask(&mut self, lease: &LeaseName, owner: &NodeId, now: Duration) {
        self.asked.entry((lease.clone(), owner.clone())).or_insert((now, now)).1 = now;
        if self.asked.len() > Self::MAX {
            let oldest = self.asked.iter().min_by_key(|(_, (_, last))| *last).map(|(who, _)| who.clone());
            oldest.map(|who| self.asked.remove(&who));
        }
    }

    /// Takes note of the leases that a new view grants or frees.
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

    /// Until when to leave a free lease to others that have waited for longer than `since`, and have yet to ask for it again. Each
    /// gets this long, `patience`, to learn that the lease is free.
    pub(crate) fn reserved(
        &mut self,
        lease: &LeaseName,
        since: Duration,
        now: Duration,
        patience: Duration,
    ) -> Option<Duration> {
        let freed = *self.freed.get(lease)?;
        let until = freed + patience;
        let to_come = |(of, _): &(LeaseName, NodeId), first: Duration, last: Duration| {
            of == lease && first < since && last <= freed
        };
        if now >= until {
            // They no longer want it.
            self.asked.retain(|who, (first, last)| !to_come(who, *first, *last));
            self.freed.remove(lease);
            return None;
        }
        self.asked.iter().any(|(who, (first, last))| to_come(who, *first, *last)).then_some(until)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::core::chain::{Delta, Founders, Voters, VouchFor};
    use crate::core::identity::{BootId, Identity, Incarnation, StorageId};

    /// A program may use a lease once and never again, for each of its jobs.
    #[test]
    fn leases_that_nobody_wants_again_are_forgotten() {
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
