//! Which lives are over: whose name has lived on, whose end is on record, whose disk has gone back in time.
//!
//! The owner of a lease counts as a known life of its name (rule I2 of `docs/protocol.md`). Another process of that
//! name, in the owner's incarnation or a lower one, is outranked, also where members do not remember former lives.

use std::sync::Arc;

use super::Membership;
use super::storage_rollback::{self, Disk};
use crate::core::types::identity::{Identity, Incarnation, StorageId};
use crate::core::types::record::Record;
use crate::core::view::View;

impl Membership {
    /// The incarnation that the next life of a node must exceed, if this life is over. That is so if its end is on
    /// record, or if another life of its name, and no earlier one, owns a lease.
    pub(crate) fn gone_up_to(&self, view: Option<&View>, record: &Record) -> Option<Incarnation> {
        let view = view?;
        let Identity { id, incarnation, .. } = &record.identity;
        let gone = view.gone.get(id).map(|gone| gone.incarnation).filter(|gone| incarnation <= gone);
        gone.max(self.outranked_by(view, &record.identity))
    }

    /// The incarnation of the lease owner that outranks the life `whom`, if there is one. None if the owner, or `whom`
    /// itself, is a member here: then the ordinary checks apply.
    fn outranked_by(&self, view: &View, whom: &Identity) -> Option<Incarnation> {
        let known = self.members.listed(whom.id.key()).map(|slot| &slot.record.identity);
        if known == Some(whom) {
            return None;
        }
        view.outranks(whom).filter(|&owner| known != Some(owner)).map(|owner| owner.incarnation)
    }

    /// The members that the owner of a lease outranks, with their owners. They were taken in before this view was known.
    pub(crate) fn outranked<'a>(&self, view: &'a View) -> Vec<(Identity, &'a Identity)> {
        let outranked = view.leases.iter().filter_map(|(_, grant)| {
            let key = grant.owner.id.key();
            let known = &self.members.listed(key)?.record.identity;
            (key != self.own && view.outranks(known).is_some()).then(|| (known.clone(), &grant.owner))
        });
        outranked.collect()
    }

    /// The incarnation that a newcomer must exceed, if its name is unknown here and it is not above the floor. Its end
    /// may have been recorded, and dropped from the record since.
    pub(crate) fn below_floor(&self, view: Option<&View>, record: &Record) -> Option<Incarnation> {
        let view = view?;
        let known = self.members.listed(record.identity.id.key()).is_some()
            || view.gone.contains(&record.identity.id);
        view.floor.filter(|&floor| !known && record.identity.incarnation <= floor)
    }

    /// The member of this name that is another process (I2). Two processes are two nodes, and one of them has the wrong
    /// name, unless the known one has ended. A process from the same disk does not count: the disk is locked while the known
    /// one lives.
    pub(crate) fn namesake(&self, record: &Record) -> Option<&Arc<Record>> {
        let Identity { id, storage, boot, .. } = &record.identity;
        let known = self.members.listed(id.key()).map(|slot| &slot.record)?;
        let same_disk = *storage != StorageId::default() && known.identity.storage == *storage;
        let other = known.identity.id == *id && known.identity.boot != *boot;
        (other && !same_disk).then_some(known)
    }

    /// The highest incarnation known of the disk that `claimed` runs from, if that disk has gone back since. The
    /// evidence is remembered. An old copy of an introduction looks the same: unless this one is `fresh`, it takes no room from what
    /// is known of voters' disks.
    pub(crate) fn rewound(
        &mut self,
        view: Option<&View>,
        claimed: &Identity,
        fresh: bool,
    ) -> Option<Incarnation> {
        let member = self.members.record(claimed.id.key()).map(|known| &known.identity);
        let owner = view.and_then(|view| view.outranks(claimed));
        let known = member
            .into_iter()
            .chain(owner)
            .filter(|known| storage_rollback::rewound(known, claimed).is_some())
            .cloned();
        let known = Vec::from_iter(known);
        if !fresh && !view.is_some_and(|view| view.electorate.vouches(&claimed.storage)) {
            let highest = known.iter().map(|known| known.incarnation).max();
            return highest.max(self.rollbacks.rewound(claimed));
        }
        for last in known {
            self.rollbacks.note(&last);
        }
        let highest = self.rollbacks.rewound(claimed)?;
        let rewound = Some((claimed.boot, claimed.instance_id()));
        self.rollbacks.keep(Disk { last: claimed.clone(), rewound });
        Some(highest)
    }

    /// Remembers the disk of a life that is over, if it is a voter's disk.
    pub(super) fn note_disk(&mut self, view: Option<&View>, over: &Identity) {
        if view.is_some_and(|view| view.electorate.vouches(&over.storage)) {
            self.rollbacks.note(over);
        }
    }
}
