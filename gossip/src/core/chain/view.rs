//! The view: what a majority has decided, numbered.
//!
//! Lives here: the state itself and how one view follows from another. Flows in: a decided [`Delta`]. Flows out: the
//! next view, or why that delta cannot follow. Never here: time, messages, opinions, or who may propose what.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::delta::{Delta, LeaseName, Subject};
use super::epoch::{Epoch, GenesisId};
use super::lease_length::VouchFor;
use super::table::Table;
use super::voters::{Electorate, Voters};
use crate::core::identity::{Identity, Incarnation, NodeId};
use crate::hash;
use crate::wire::Minor;

/// The most suspensions in a view.
pub const SUSPENDED_MAX: usize = 64;
/// The most names that a view remembers as gone. Beyond it, an old one is forgotten, and its incarnation becomes the
/// floor.
pub const GONE_MAX: usize = 512;
/// The most leases in a view.
pub const LEASES_MAX: usize = 128;

/// Why a life is over.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Cause {
    /// The node was evicted.
    Dead,
    /// The node left, as it asked to.
    Left,
}

/// The end of a node: all its lives up to this incarnation are over.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Gone {
    /// The highest incarnation that is over.
    pub incarnation: Incarnation,
    /// How that incarnation ended.
    pub cause: Cause,
    /// The epoch of the view that decided it.
    pub epoch: Epoch,
}

/// The suspension of a node: voters that have stored it do not vouch for the node, up to this incarnation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Suspension {
    /// The highest incarnation that is suspended.
    pub incarnation: Incarnation,
    /// The epoch of the view that suspended it, to which certificates are bound.
    pub since: Epoch,
}

/// The grant of a lease to its holder.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Grant {
    /// The process that holds the lease.
    pub owner: Identity,
    /// The number of the request that was granted.
    pub request: u64,
    /// The epoch of the view that granted the lease. It is the fencing token.
    pub token: Epoch,
}

/// What a majority has decided so far.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct View {
    /// The number of the view.
    pub epoch: Epoch,
    /// The history that the view belongs to.
    pub genesis: GenesisId,
    /// Who decides the next view.
    pub electorate: Electorate,
    /// How long vouchers are good from now on, and the [`level`](Self::level).
    pub vouch_for: VouchFor,
    /// The nodes whose lives are over.
    pub gone: Table<NodeId, Gone, GONE_MAX>,
    /// The highest incarnation that had to be dropped from `gone`. Newcomers must be above it.
    pub floor: Option<Incarnation>,
    /// The nodes that voters do not vouch for.
    pub suspended: Table<NodeId, Suspension, SUSPENDED_MAX>,
    /// Who holds which lease.
    pub leases: Table<LeaseName, Grant, LEASES_MAX>,
}

/// Why a delta cannot follow a view.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Inapplicable {
    /// The delta is already in force, or has been overtaken.
    Moot,
    /// The subject of the delta, or the owner of the lease, is suspended or gone.
    Barred,
    /// Another node holds the lease.
    Held,
    /// An earlier life of the node that leaves still owns a lease.
    EarlierLife,
    /// A voter cannot leave before it is replaced.
    Votes,
    /// There is no room for another entry.
    Full,
    /// The level is not raised while the voters are being replaced.
    Sealed,
}

impl View {
    /// Makes the first view of a history.
    pub fn genesis(id: GenesisId, voters: Voters, vouch_for: VouchFor) -> Self {
        Self {
            epoch: Epoch::GENESIS,
            genesis: id,
            electorate: Electorate { since: Epoch::GENESIS, voters, next: None },
            vouch_for,
            gone: Table::default(),
            floor: None,
            suspended: Table::default(),
            leases: Table::default(),
        }
    }

    /// Whether something that this view has decided in an epoch is not in an earlier one.
    pub(crate) fn is_news(&self, decided: Epoch, before: Option<&Self>) -> bool {
        before.is_none_or(|before| before.genesis != self.genesis || decided > before.epoch)
    }

    /// The level: the minor version of the wire format that all voters have decided to rely on. Whoever reads less cannot follow this
    /// view. It never falls.
    ///
    /// At level 0 views are packed as they always were. What a later release adds to them belongs to a higher one.
    pub fn level(&self) -> Minor {
        self.vouch_for.level()
    }

    /// Whether this life of a node is over. If a life is over, so are all before it.
    pub fn is_gone(&self, id: &NodeId, incarnation: Incarnation) -> bool {
        self.gone.get(id).is_some_and(|gone| incarnation <= gone.incarnation)
    }

    /// The suspension of this life of a node, if it is suspended.
    pub fn suspension(&self, id: &NodeId, incarnation: Incarnation) -> Option<Suspension> {
        self.suspended.get(id).copied().filter(|s| incarnation <= s.incarnation)
    }

    /// Whether a lease may be granted to this life of a node, and whether a voter that has stored this view may vouch
    /// for it.
    pub fn is_good(&self, id: &NodeId, incarnation: Incarnation) -> bool {
        !self.is_gone(id, incarnation) && self.suspension(id, incarnation).is_none()
    }

    /// The highest life of the same name that owns a lease, if it is neither `whom` nor an earlier life.
    ///
    /// One name stands for one process. So if there is such a life, `whom` began without knowing how far its name had
    /// come (I2).
    pub fn outranks(&self, whom: &Identity) -> Option<&Identity> {
        let owners = self.leases.iter().map(|(_, grant)| &grant.owner).filter(|owner| owner.id == whom.id);
        let highest = owners.max_by_key(|owner| owner.incarnation)?;
        (highest.incarnation >= whom.incarnation && highest != whom).then_some(highest)
    }

    /// The fingerprint of everything that the view says. Each delta names the view before it by this fingerprint.
    pub fn hash(&self) -> u64 {
        hash::bytes(&crate::wire::pack(self))
    }

    /// The view that follows from this one by `delta`.
    ///
    /// # Errors
    ///
    /// [`Inapplicable`] if the delta cannot follow this view.
    pub fn after(&self, delta: &Delta) -> Result<Arc<Self>, Inapplicable> {
        let mut next = Self { epoch: self.epoch.next(), ..self.clone() };
        match delta {
            Delta::Suspend(subjects) => next.suspend(subjects.iter())?,
            Delta::Restore(subject) => next.restore(subject)?,
            Delta::Evict(subjects) => next.evict(subjects.iter())?,
            Delta::Acquire { lease, owner, request } => next.grant(lease, owner, *request)?,
            Delta::Release { lease, owner, token } => next.release(lease, owner, *token)?,
            Delta::Leave(subject) => next.leave(subject)?,
            Delta::Seal(voters) => next.seal(voters)?,
            Delta::Unseal => next.unseal(false)?,
            Delta::Change => next.unseal(true)?,
            Delta::SetVouch(length) => next.set_vouch(*length)?,
        }
        Ok(Arc::new(next))
    }

    fn suspend<'a>(
        &mut self,
        subjects: impl Iterator<Item = (&'a NodeId, &'a Incarnation)>,
    ) -> Result<(), Inapplicable> {
        for (id, &incarnation) in subjects {
            if !self.is_good(id, incarnation) {
                return Err(Inapplicable::Moot);
            }
            let suspension = Suspension { incarnation, since: self.epoch };
            if !self.suspended.insert(id.clone(), suspension) {
                return Err(Inapplicable::Full);
            }
        }
        Ok(())
    }

    fn restore(&mut self, subject: &Subject) -> Result<(), Inapplicable> {
        let in_force = self.suspended.get(&subject.id).is_some_and(|s| s.incarnation == subject.incarnation);
        if !in_force {
            return Err(Inapplicable::Moot);
        }
        self.suspended.remove(&subject.id);
        Ok(())
    }

    fn evict<'a>(
        &mut self,
        subjects: impl Iterator<Item = (&'a NodeId, &'a Incarnation)>,
    ) -> Result<(), Inapplicable> {
        for (id, &incarnation) in subjects {
            if self.suspended.get(id).is_none_or(|s| s.incarnation != incarnation) {
                return Err(Inapplicable::Moot);
            }
            self.bury(id, incarnation, Cause::Dead);
        }
        Ok(())
    }

    fn leave(&mut self, subject: &Subject) -> Result<(), Inapplicable> {
        let Subject { id, incarnation } = subject;
        if self.is_gone(id, *incarnation) {
            return Err(Inapplicable::Moot);
        }
        let votes = |voters: &Voters| voters.iter().any(|(_, name)| name == id);
        if votes(&self.electorate.voters) || self.electorate.next.as_ref().is_some_and(votes) {
            return Err(Inapplicable::Votes);
        }
        let earlier = |grant: &Grant| grant.owner.id == *id && grant.owner.incarnation < *incarnation;
        if self.leases.iter().any(|(_, grant)| earlier(grant)) {
            return Err(Inapplicable::EarlierLife);
        }
        self.bury(id, *incarnation, Cause::Left);
        Ok(())
    }

    /// Ends all lives of a name up to this one, and with them their suspension and their leases.
    fn bury(&mut self, id: &NodeId, incarnation: Incarnation, cause: Cause) {
        if self.suspended.get(id).is_some_and(|s| s.incarnation <= incarnation) {
            self.suspended.remove(id);
        }
        self.leases.retain(|_, grant| grant.owner.id != *id || grant.owner.incarnation > incarnation);
        if self.gone.is_full() && !self.gone.contains(id) {
            self.raise_floor();
        }
        let gone = Gone { incarnation, cause, epoch: self.epoch };
        let fits = self.gone.insert(id.clone(), gone);
        debug_assert!(fits, "the floor made room");
    }

    /// Makes room in the record of ended lives: drops the lowest life of the older half, and raises the floor.
    ///
    /// Newcomers must be above the floor. It rises each time, so a node that has seen it at some height knows of all
    /// lives that were dropped by then. The newer half is kept, however low its lives are: if a recent end were
    /// forgotten, members that missed it would list that life as alive again.
    fn raise_floor(&mut self) {
        let mut by_age: Vec<_> =
            self.gone.iter().map(|(id, gone)| (gone.epoch, gone.incarnation, id)).collect();
        // Only which half a life is in matters, so nothing is sorted: with many deaths this is done for each of them.
        let last = by_age.len().div_ceil(2).saturating_sub(1);
        if by_age.is_empty() {
            return;
        }
        let (older, newest, _) = by_age.select_nth_unstable(last);
        let older = older.iter().chain([&*newest]);
        let lowest = older.min_by_key(|(epoch, incarnation, id)| (*incarnation, *epoch, *id));
        let Some((incarnation, id)) = lowest.map(|&(_, incarnation, id)| (incarnation, id.clone())) else {
            return;
        };
        self.gone.remove(&id);
        self.floor = self.floor.map(Incarnation::next).max(Some(incarnation));
    }

    fn grant(&mut self, lease: &LeaseName, owner: &Identity, request: u64) -> Result<(), Inapplicable> {
        if !self.is_good(&owner.id, owner.incarnation) {
            return Err(Inapplicable::Barred);
        }
        if self.leases.contains(lease) {
            return Err(Inapplicable::Held);
        }
        let grant = Grant { owner: owner.clone(), request, token: self.epoch };
        if self.leases.insert(lease.clone(), grant) { Ok(()) } else { Err(Inapplicable::Full) }
    }

    fn release(&mut self, lease: &LeaseName, owner: &Identity, token: Epoch) -> Result<(), Inapplicable> {
        if self.leases.get(lease).is_none_or(|grant| grant.owner != *owner || grant.token != token) {
            return Err(Inapplicable::Moot);
        }
        self.leases.remove(lease);
        Ok(())
    }

    fn seal(&mut self, voters: &Voters) -> Result<(), Inapplicable> {
        if self.electorate.next.is_some() || *voters == self.electorate.voters || voters.is_empty() {
            return Err(Inapplicable::Moot);
        }
        self.electorate.since = self.epoch;
        self.electorate.next = Some(voters.clone());
        Ok(())
    }

    fn unseal(&mut self, change: bool) -> Result<(), Inapplicable> {
        let next = self.electorate.next.take().ok_or(Inapplicable::Moot)?;
        self.electorate.since = self.epoch;
        if change {
            self.electorate.voters = next;
        }
        Ok(())
    }

    /// Takes another length of vouchers, or a higher level. Never both, so that raising the level undoes no choice of a length.
    fn set_vouch(&mut self, said: VouchFor) -> Result<(), Inapplicable> {
        let level = self.level();
        self.vouch_for = match said.level() {
            higher if higher > level && self.electorate.next.is_some() => return Err(Inapplicable::Sealed),
            higher if higher > level => self.vouch_for.at(higher),
            Minor::FIRST if said != self.vouch_for => said.at(level),
            _ => return Err(Inapplicable::Moot),
        };
        Ok(())
    }
}
