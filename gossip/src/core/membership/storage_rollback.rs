//! Detects disks that have gone back in time: rule I3 of `docs/protocol.md`, as far as other nodes can see it.
//!
//! A disk counts each start before it begins. So if another process introduces itself in no higher incarnation than the
//! same disk has been seen in, it runs from an old state of that disk: a backup, a snapshot or a copy. That state lacks
//! whatever the disk has promised since. This remains true however high the process's incarnation rises later, so the
//! process is remembered by its boot id.

use crate::core::types::identity::{BootId, Identity, Incarnation, InstanceId, StorageId};
use crate::core::view::VOTERS_MAX;

/// What is remembered about a few disks: those of voters whose lives are over and whose records are gone, and those
/// that were seen to have gone back.
#[derive(Debug, Clone, Default)]
pub(crate) struct Rollbacks(Vec<Disk>);

#[derive(Debug, Clone)]
pub(super) struct Disk {
    /// The last life that is known to have run from this disk.
    pub(super) last: Identity,
    /// The process that runs from an old state of this disk, and the life in which it last introduced itself.
    pub(super) rewound: Option<(BootId, InstanceId)>,
}

impl Rollbacks {
    /// Enough for all voters before and after a change of voters.
    const MAX: usize = 2 * VOTERS_MAX;

    /// Remembers the disk of a life that is over. If there are too many disks, the one noted longest ago is forgotten.
    pub(super) fn note(&mut self, over: &Identity) {
        self.keep(Disk { last: over.clone(), rewound: None });
    }

    pub(super) fn keep(&mut self, mut disk: Disk) {
        if let Some(index) = self.0.iter().position(|known| known.last.storage == disk.last.storage) {
            let known = self.0.remove(index);
            disk.rewound = disk.rewound.or(known.rewound);
            if known.last.incarnation > disk.last.incarnation {
                disk.last = known.last;
            }
        }
        self.0.push(disk);
        if self.0.len() > Self::MAX {
            self.0.remove(0);
        }
    }

    /// The highest incarnation known of the disk that `claimed` runs from, if that disk has gone back.
    pub(crate) fn rewound(&self, claimed: &Identity) -> Option<Incarnation> {
        let disk = self.0.iter().find(|known| known.last.storage == claimed.storage)?;
        let again = disk.rewound.is_some_and(|(boot, _)| boot == claimed.boot);
        rewound(&disk.last, claimed).or(again.then(|| disk.last.incarnation.max(claimed.incarnation)))
    }

    /// Whether this life was refused because its disk has gone back.
    pub(crate) fn refuses(&self, instance: InstanceId) -> bool {
        self.0.iter().any(|disk| disk.rewound.is_some_and(|(_, refused)| refused == instance))
    }
}

/// The incarnation of `known`, if the process that introduces itself as `claimed` must run from an older state of the
/// same disk.
pub(crate) fn rewound(known: &Identity, claimed: &Identity) -> Option<Incarnation> {
    let same = known.storage == claimed.storage && known.storage != StorageId::default();
    // One process may have several lives, and a message from an earlier one may arrive late.
    let other = known.boot != claimed.boot;
    (same && other && known.incarnation >= claimed.incarnation).then_some(known.incarnation)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::core::types::identity::{BootId, NodeId};

    fn instance(disk: u8, incarnation: u64, boot: u8) -> Identity {
        Identity {
            id: NodeId::new("n1").expect("a name"),
            storage: StorageId([disk; 16]),
            incarnation: Incarnation::new(incarnation).expect("in range"),
            boot: BootId([boot; 16]),
        }
    }

    #[test]
    fn a_disk_that_counts_on_has_not_gone_back() {
        let seen = |known: &Identity, claimed: &Identity| rewound(known, claimed).map(Incarnation::get);
        assert_eq!(seen(&instance(1, 5, 1), &instance(1, 4, 2)), Some(5), "an earlier state");
        assert_eq!(seen(&instance(1, 5, 1), &instance(1, 5, 2)), Some(5), "the same state, used twice");
        assert_eq!(
            seen(&instance(1, 5, 1), &instance(1, 4, 1)),
            None,
            "the same process, in an earlier life"
        );
        assert_eq!(seen(&instance(1, 5, 1), &instance(1, 6, 2)), None, "the next start");
        assert_eq!(seen(&instance(1, 5, 1), &instance(2, 4, 2)), None, "another disk");
        assert_eq!(seen(&instance(0, 5, 1), &instance(0, 4, 2)), None, "no disk at all");
    }

    #[test]
    fn the_newest_life_of_each_of_a_few_disks_is_remembered() {
        let mut disks = Rollbacks::default();
        disks.note(&instance(1, 7, 1));
        disks.note(&instance(1, 3, 2));
        assert_eq!(disks.rewound(&instance(1, 6, 3)).map(Incarnation::get), Some(7));
        for disk in 2..=Rollbacks::MAX as u8 {
            disks.note(&instance(disk, 1, 1));
        }
        assert!(disks.rewound(&instance(1, 6, 3)).is_some() && disks.0.len() == Rollbacks::MAX);
        disks.note(&instance(99, 1, 1));
        assert!(disks.rewound(&instance(1, 6, 3)).is_none() && disks.0.len() == Rollbacks::MAX);
    }

    /// The process may have risen above the known incarnation, because a node that did not know why it was too low told
    /// it to.
    #[test]
    fn a_process_that_runs_from_an_old_state_does_whatever_it_calls_itself() {
        let mut disks = Rollbacks::default();
        disks.note(&instance(1, 7, 1));
        let refused = instance(1, 4, 2);
        disks.keep(Disk { last: refused.clone(), rewound: Some((refused.boot, refused.instance_id())) });
        assert_eq!(disks.rewound(&instance(1, 9, 2)).map(Incarnation::get), Some(9));
        assert!(disks.refuses(refused.instance_id()) && !disks.refuses(instance(1, 7, 1).instance_id()));
        assert_eq!(disks.rewound(&instance(1, 8, 3)), None, "the disk that goes on counting is another one");
    }
}
