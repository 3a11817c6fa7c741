//! Detects other nodes' rolled-back storage (rule I3 of `docs/design/protocol.md`).
//!
//! A node persists its incarnation before it starts. So a new process whose incarnation is not
//! above one seen with the same storage id runs from a backup, snapshot or copy, which lacks later
//! promises. Raising the incarnation does not repair that, so the process is remembered by its boot
//! id.

use crate::core::types::identity::{BootId, Identity, Incarnation, InstanceId, StorageId};
use crate::core::types::view::VOTERS_MAX;

/// The storage ids of voters whose records are gone, and those with a detected rollback.
#[derive(Debug, Clone, Default)]
pub(crate) struct Rollbacks(Vec<KnownStorage>);

#[derive(Debug, Clone)]
pub(super) struct KnownStorage {
    /// The last known incarnation with this storage id.
    pub(super) last: Identity,
    /// The process that runs on the rolled-back storage, and the instance id of its last join
    /// request.
    pub(super) rolled_back: Option<(BootId, InstanceId)>,
}

impl Rollbacks {
    /// Enough for all voters before and after a reconfiguration.
    const CAPACITY: usize = 2 * VOTERS_MAX;

    /// Remembers the storage id of an incarnation that has ended. Beyond the capacity, the oldest
    /// entry is dropped.
    pub(super) fn note(&mut self, ended: &Identity) {
        self.keep(KnownStorage { last: ended.clone(), rolled_back: None });
    }

    pub(super) fn keep(&mut self, mut entry: KnownStorage) {
        // The merged entry moves to the end, so that the storage id seen least recently is dropped
        // first.
        if let Some(index) =
            self.0.iter().position(|known| known.last.storage == entry.last.storage)
        {
            let known = self.0.remove(index);
            entry.rolled_back = entry.rolled_back.or(known.rolled_back);
            if known.last.incarnation > entry.last.incarnation {
                entry.last = known.last;
            }
        }
        self.0.push(entry);
        if self.0.len() > Self::CAPACITY {
            self.0.remove(0);
        }
    }

    /// The highest known incarnation with `claimed`'s storage id, if that storage was rolled back.
    pub(crate) fn rolled_back_from(&self, claimed: &Identity) -> Option<Incarnation> {
        let entry = self.0.iter().find(|known| known.last.storage == claimed.storage)?;
        // A process that was refused once stays refused, whatever incarnation it claims now.
        if let Some((boot, _)) = entry.rolled_back
            && boot == claimed.boot
        {
            return Some(entry.last.incarnation.max(claimed.incarnation));
        }
        rolled_back_from(&entry.last, claimed)
    }

    /// Whether this instance was refused for rolled-back storage.
    pub(crate) fn refuses(&self, instance: InstanceId) -> bool {
        self.0.iter().any(|entry| entry.rolled_back.is_some_and(|(_, refused)| refused == instance))
    }
}

/// The incarnation of `known`, if `claimed` must be running on an older state of the same storage.
pub(crate) fn rolled_back_from(known: &Identity, claimed: &Identity) -> Option<Incarnation> {
    let same = known.storage == claimed.storage && known.storage != StorageId::default();
    // One process may have several incarnations, and a message from an earlier one may arrive late.
    let other = known.boot != claimed.boot;
    (same && other && known.incarnation >= claimed.incarnation).then_some(known.incarnation)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::core::types::identity::NodeId;
    use crate::wire::Minor;

    fn identity(storage: u8, incarnation: u64, boot: u8) -> Identity {
        Identity {
            id: NodeId::new("n1").expect("a name"),
            storage: StorageId([storage; 16]),
            incarnation: Incarnation::new(incarnation).expect("in range"),
            boot: Minor::announce([boot; 11]),
        }
    }

    #[test]
    fn only_a_repeated_incarnation_on_the_same_storage_is_a_rollback() {
        let seen = |known: &Identity, claimed: &Identity| {
            rolled_back_from(known, claimed).map(Incarnation::get)
        };
        assert_eq!(seen(&identity(1, 5, 1), &identity(1, 4, 2)), Some(5), "an earlier state");
        assert_eq!(
            seen(&identity(1, 5, 1), &identity(1, 5, 2)),
            Some(5),
            "the same state, used twice"
        );
        assert_eq!(seen(&identity(1, 5, 1), &identity(1, 4, 1)), None, "the same process");
        assert_eq!(seen(&identity(1, 5, 1), &identity(1, 6, 2)), None, "the next start");
        assert_eq!(seen(&identity(1, 5, 1), &identity(2, 4, 2)), None, "other storage");
        assert_eq!(seen(&identity(0, 5, 1), &identity(0, 4, 2)), None, "no storage");
    }

    #[test]
    fn the_newest_incarnation_of_each_recent_storage_id_is_remembered() {
        let mut table = Rollbacks::default();
        table.note(&identity(1, 7, 1));
        table.note(&identity(1, 3, 2));
        assert_eq!(table.rolled_back_from(&identity(1, 6, 3)).map(Incarnation::get), Some(7));
        for storage in 2..=Rollbacks::CAPACITY as u8 {
            table.note(&identity(storage, 1, 1));
        }
        assert!(
            table.rolled_back_from(&identity(1, 6, 3)).is_some()
                && table.0.len() == Rollbacks::CAPACITY
        );
        table.note(&identity(99, 1, 1));
        assert!(
            table.rolled_back_from(&identity(1, 6, 3)).is_none()
                && table.0.len() == Rollbacks::CAPACITY
        );
    }

    /// A node that is unaware of the rollback may have told the process to raise its incarnation.
    #[test]
    fn a_rolled_back_process_stays_refused_in_higher_incarnations() {
        let mut table = Rollbacks::default();
        table.note(&identity(1, 7, 1));
        let refused = identity(1, 4, 2);
        let rolled_back = Some((refused.boot, refused.instance_id()));
        table.keep(KnownStorage { last: refused.clone(), rolled_back });
        assert_eq!(table.rolled_back_from(&identity(1, 9, 2)).map(Incarnation::get), Some(9));
        assert!(
            table.refuses(refused.instance_id()) && !table.refuses(identity(1, 7, 1).instance_id())
        );
        assert_eq!(table.rolled_back_from(&identity(1, 8, 3)), None, "the original storage");
    }
}
