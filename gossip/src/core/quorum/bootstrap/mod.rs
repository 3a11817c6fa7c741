//! Founding a history: the same list must be on the disk of every founder before anybody votes (I1).

mod state;

pub(crate) use self::state::*;
use crate::core::chain::{Founders, GenesisId, Names, Voters, VouchFor};
use crate::core::event::Event;
use crate::core::identity::{NodeId, StorageId};
use crate::core::quorum::machine::Quorum;
use crate::core::quorum::message::{Envelope, Message, Recipient};
use crate::core::quorum::observations::Witness;
use crate::core::quorum::output::Output;
use crate::core::quorum::register::Register;

impl<R: Register> Quorum<R> {
    /// Sets whether this node waits for its seeds before it founds anything, since they may know of a history.
    pub fn set_waiting(&mut self, waits: bool) {
        self.bootstrap.waits = waits;
    }

    /// While there is no history: puts the list of founders on the disk, and announces it to the others.
    pub(crate) fn found(&mut self, witness: &dyn Witness) {
        let now = self.now.boot;
        let over = self.journal.newest().view.is_some() || self.is_broken() || self.bootstrap.void.is_some();
        if over || self.settings.founders.is_empty() || now < self.bootstrap.next {
            return;
        }
        self.bootstrap.next = now + 2 * self.settings.interval;
        if self.journal.newest().founders.is_none() {
            let gathered =
                if self.bootstrap.begun || self.bootstrap.waits { None } else { self.gather(witness) };
            let Some(founders) = gathered else { return };
            self.agree(founders);
        }
        self.announce(None);
        self.try_create_view();
    }

    /// Tells the user which founders are missing, once they have been missing at two checks in a row, and again when
    /// the names change.
    pub(crate) fn report_missing_founders(&mut self, witness: &dyn Witness) {
        if self.now.boot < self.bootstrap.missing.next {
            return;
        }
        let missing = self.missing_founders(witness);
        let awaits = self.bootstrap.begun && self.journal.newest().view.is_none() && !self.outdated;
        let looks = &mut self.bootstrap.missing;
        looks.next = self.now.boot + Diagnostics::PATIENCE;
        looks.awaited = if awaits { looks.awaited.saturating_add(1) } else { 0 };
        if looks.awaited == 2 {
            self.emit(Event::HistoryAwaited);
            return;
        }
        let before = std::mem::replace(&mut looks.before, missing.clone());
        let (Some(before), Some(missing)) = (before, missing) else { return };
        let nobody_told = before.is_empty() && missing.is_empty();
        let mut names: Vec<NodeId> = missing.into_iter().filter(|name| before.contains(name)).collect();
        names.sort_unstable();
        if (nobody_told || !names.is_empty()) && looks.told.as_ref() != Some(&names) {
            looks.told = Some(names.clone());
            self.emit(Event::FoundersMissing { names });
        }
    }

    /// The founders that are missing for a history to begin. `None` if there is a history, if something else prevents
    /// one, or if this node does not need one.
    fn missing_founders(&self, witness: &dyn Witness) -> Option<Vec<NodeId>> {
        let (told, own) = (&self.settings.founders, &self.identity);
        let newest = self.journal.newest();
        if newest.view.is_some() || self.bootstrap.begun || self.bootstrap.void.is_some() || self.is_broken()
        {
            return None;
        }
        if let Some(list) = &newest.founders {
            let silent = list.voters.iter().filter(|(disk, _)| !self.bootstrap.agreed.contains(disk));
            let others = silent.filter(|(disk, _)| **disk != own.storage);
            return Some(others.map(|(_, name)| name.clone()).collect())
                .filter(|names: &Vec<_>| !names.is_empty());
        }
        if !told.contains(&own.id) {
            // A node that is no founder needs a history only if it wants something from the voters. It cannot tell
            // which of the founders are missing.
            return (!self.owes_nothing()).then(|| told.clone());
        }
        let heard =
            |name: &NodeId| witness.identity(name).is_some_and(|who| who.storage != StorageId::default());
        let names: Vec<NodeId> = told.iter().filter(|name| !heard(name)).cloned().collect();
        (!names.is_empty()).then_some(names)
    }

    /// The list of founders, once this node has heard each of them directly and so knows their disks.
    fn gather(&self, witness: &dyn Witness) -> Option<Founders> {
        let own = &self.identity;
        if own.storage == StorageId::default() || !self.settings.founders.contains(&own.id) {
            return None;
        }
        let mut voters = Voters::default();
        for name in &self.settings.founders {
            let storage = if *name == own.id { own.storage } else { witness.identity(name)?.storage };
            if storage == StorageId::default() || !voters.insert(storage, name.clone()) {
                return None;
            }
        }
        let complete = voters.len() == self.settings.founders.len();
        complete.then_some(Founders { voters, vouch_for: self.settings.vouch_for })
    }

    /// Puts the list on the disk, which will never agree to another.
    fn agree(&mut self, founders: Founders) {
        self.journal.change(|durable| durable.founders = Some(founders));
        self.bootstrap.agreed.clear();
    }

    /// Announces the list on this disk: to everybody on it, or only to `to`.
    fn announce(&mut self, to: Option<Recipient>) {
        let Some(founders) = self.journal.newest().founders.clone() else { return };
        let genesis = self.journal.newest().view.as_ref().map(|view| view.genesis);
        if genesis.is_some_and(|genesis| genesis != founders.id()) {
            // This node follows another history, so its list was void. There is nothing to say about it any more.
            return;
        }
        let complete = genesis.is_some();
        let others: Vec<Recipient> = match to {
            Some(to) => vec![to],
            None => founders
                .voters
                .iter()
                .filter(|(storage, _)| **storage != self.identity.storage)
                .map(|(_, name)| Recipient::Member(name.key()))
                .collect(),
        };
        for to in others {
            self.send(to, Message::Founding { founders: founders.clone(), complete });
        }
    }

    /// Takes note if a disk on this node's list is bound to another list or history. The list is void then (I1).
    ///
    /// No disk ever agrees to a second list, so this one can never become complete. Nor was it complete before: a disk
    /// that follows a history without having agreed to its list has agreed to none, or to a void one.
    pub(crate) fn note_other_cluster(&mut self, from: StorageId, envelope: &Envelope) {
        let Some(ours) = &self.journal.newest().founders else { return };
        let bound_to = match &envelope.message {
            Message::Founding { founders, .. } => founders.id(),
            _ => envelope.genesis,
        };
        if ours.has(&from) && bound_to != ours.id() && bound_to != GenesisId(0) {
            self.bootstrap.void = Some(bound_to);
        }
    }

    /// The history that this node is bound to, if it has agreed to a list: that of the list or, if the list is void,
    /// the one that made it void.
    pub(crate) fn promised(&self) -> Option<GenesisId> {
        let founders = self.journal.newest().founders.as_ref()?;
        Some(self.bootstrap.void.unwrap_or_else(|| founders.id()))
    }

    pub(crate) fn on_founding(
        &mut self,
        sender: Recipient,
        from: StorageId,
        founders: &Founders,
        complete: bool,
    ) {
        if !founders.has(&from) {
            self.refused += 1;
            return;
        }
        // A view that is still being written counts too.
        if let Some(view) = self.journal.newest().view.clone() {
            // A history has begun. Its founders are told so. A node with another list is told that the lists differ.
            if founders.id() != view.genesis {
                self.disagree(sender, from, founders);
            } else if !complete {
                self.announce(Some(sender));
            }
            return;
        }
        let known = self.journal.newest().founders.clone();
        let stranger = known.is_none() && (self.is_broken() || !self.is_meant(founders));
        if stranger || known.as_ref().is_some_and(|known| known != founders) {
            self.disagree(sender, from, founders);
            return;
        }
        if known.is_none() {
            if self.bootstrap.begun {
                // The sender does not know of the history that has been shown here. This node follows that history
                // instead.
                return;
            }
            self.agree(founders.clone());
            self.announce(Some(sender));
        }
        self.bootstrap.agreed.insert(from);
        if complete {
            // The sender has heard this from everybody on the list.
            self.bootstrap.agreed.extend(founders.voters.keys().copied());
        }
        self.try_create_view();
    }

    /// Whether a list is the one that this node was told, with its own disk on it.
    fn is_meant(&self, founders: &Founders) -> bool {
        let mut told = self.settings.founders.clone();
        let mut names = founders.names();
        told.sort_unstable();
        names.sort_unstable();
        told == names
            && founders.voters.get(&self.identity.storage) == Some(&self.identity.id)
            && founders.vouch_for == self.settings.vouch_for
    }

    /// Begins the history if everybody on the list has agreed to it.
    fn try_create_view(&mut self) {
        let Some(founders) = self.journal.newest().founders.clone() else { return };
        if self.journal.newest().view.is_some() || self.journal.is_broken() || self.bootstrap.void.is_some() {
            return;
        }
        // This node's own agreement counts once it is on the disk.
        let stored = self.journal.stored().founders.as_ref() == Some(&founders);
        let own = self.identity.storage;
        let agreed = |voter: &StorageId| *voter == own && stored || self.bootstrap.agreed.contains(voter);
        if !founders.voters.keys().all(agreed) {
            return;
        }
        let view = std::sync::Arc::new(founders.view());
        self.newest_hash = view.hash();
        let before = self.journal.view().cloned();
        self.journal.change(|durable| {
            durable.vouch_for_max = durable.vouch_for_max.max(Some(view.vouch_for));
            durable.view = Some(view.clone());
        });
        self.outputs
            .push(Output::Adopted { view, before: None, decided_here: false }, self.journal.version());
        self.announce(None);
        self.on_stored(before.as_deref());
    }

    /// Tells a node with another list that the lists differ, and reports that to the user.
    fn disagree(&mut self, sender: Recipient, from: StorageId, theirs: &Founders) {
        let mut names = Names::default();
        for name in self.own_list().0 {
            let _ = names.insert(name, ());
        }
        self.send(sender, Message::Misfounded { names });
        self.report_list(from, theirs.names(), Some(theirs.vouch_for));
    }

    /// The names and the length of vouchers that this node is bound to or, if it has agreed to no list, was told.
    fn own_list(&self) -> (Vec<NodeId>, VouchFor) {
        match &self.journal.newest().founders {
            Some(agreed) => (agreed.names(), agreed.vouch_for),
            None => (self.settings.founders.clone(), self.settings.vouch_for),
        }
    }

    pub(crate) fn on_misfounded(&mut self, from: StorageId, names: &Names) {
        if self.view().is_none() {
            self.report_list(from, names.keys().cloned().collect(), None);
        }
    }

    fn report_list(&mut self, from: StorageId, mut theirs: Vec<NodeId>, their_lease: Option<VouchFor>) {
        let (mut ours, our_lease) = self.own_list();
        theirs.sort_unstable();
        ours.sort_unstable();
        // The number of reports is limited, or a conflict could be reported for ever. A report of names alone says
        // nothing if the names agree, so another follows when the rest of the list is known.
        let due = match self.bootstrap.reported.get(&from) {
            None => self.bootstrap.reported.len() < 16,
            Some(whole) => !whole && their_lease.is_some() && theirs == ours,
        };
        if due {
            self.bootstrap.reported.insert(from, their_lease.is_some());
            let (their_lease, our_lease) = (their_lease.map(VouchFor::get), our_lease.get());
            self.emit(Event::FoundersDiffer { by: from, theirs, ours, their_lease, our_lease });
        }
    }
}
