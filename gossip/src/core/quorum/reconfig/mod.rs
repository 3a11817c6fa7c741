//! Replacing voters, in two steps: seal, then change.
//!
//! While an electorate is sealed, leases need majorities of both the old and the new voters. The change follows once a
//! majority of the new voters has stored the seal, and a majority of the old ones has had it stored for so long that
//! all vouchers they gave before have run out.

mod state;

pub(crate) use self::state::*;
use crate::core::chain::{Delta, Epoch, Names, View, Voters, majority};
use crate::core::identity::{Identity, NodeId, StorageId};
use crate::core::quorum::machine::Quorum;
use crate::core::quorum::message::{Message, Recipient};
use crate::core::quorum::observations::Witness;
use crate::core::quorum::register::Register;
use crate::core::standing::Denial;
use crate::wire::Minor;

/// Asking for a change.
impl<R: Register> Quorum<R> {
    /// As a voter: begins to collect the disks of the nodes that are to become voters.
    pub(crate) fn begin_change(&mut self, view: &View, from: Recipient, number: u64, names: &Names) {
        if names.is_empty() {
            self.send(from, Message::Denied { number, reason: Denial::Voters });
            return;
        }
        let under_way = self.reconfig.enlisting.as_ref().is_some_and(|e| e.names == *names);
        if view.electorate.next.is_some() || under_way {
            return;
        }
        let until = self.now.boot + 8 * self.settings.ballot_timeout;
        let (names, found) = (names.clone(), Voters::default());
        let recipients: Vec<Recipient> = names.keys().map(|name| Recipient::Member(name.key())).collect();
        self.reconfig.enlisting = Some(Candidates { names, found, until, asker: (from, number) });
        for recipient in recipients {
            self.send(recipient, Message::Enlist);
        }
    }

    /// As a node that may become a voter: says which disk and name it has. A node without a disk cannot vote.
    pub(crate) fn on_enlist(&mut self, sender: Recipient) {
        if self.identity.storage != StorageId::default() && !self.is_broken() {
            let name = self.identity.id.clone();
            self.send(sender, Message::Enlisted { name });
        }
    }

    pub(crate) fn on_enlisted(&mut self, storage: StorageId, name: &NodeId) {
        let next = self.view().and_then(|view| view.electorate.next.as_ref());
        if next.is_some_and(|next| next.contains(&storage)) {
            self.reconfig.present.insert(storage);
        }
        if let Some(enlisting) = &mut self.reconfig.enlisting
            && enlisting.names.contains(name)
            && storage != StorageId::default()
        {
            // If two disks answer for one name, the later answer counts.
            enlisting.found.retain(|_, known| known != name);
            let _ = enlisting.found.insert(storage, name.clone());
        }
    }

    /// The next step of a change, if it is due.
    pub(crate) fn next_reconfig(&mut self, view: &View, witness: &dyn Witness) -> Option<Delta> {
        let now = self.now.boot;
        let Some(next) = &view.electorate.next else {
            self.reconfig.enlisting = self.reconfig.enlisting.take().filter(|e| now < e.until);
            let enlisting = self.reconfig.enlisting.as_mut()?;
            // An answer may be a late copy from a lost disk, or from before the level was raised. It is dropped if another disk is heard
            // under that name, or a process that cannot follow views.
            let level = view.level();
            let outdated = |storage: &StorageId, name: &NodeId| {
                let other =
                    |heard: Identity| heard.storage != *storage || Minor::announced(heard.boot) < level;
                witness.identity(name).is_some_and(other)
            };
            enlisting.found.retain(|storage, name| !outdated(storage, name));
            if enlisting.found.len() < enlisting.names.len() {
                return None;
            }
            let (found, (asker, number)) = (enlisting.found.clone(), enlisting.asker);
            if found != view.electorate.voters {
                return Some(Delta::Seal(found));
            }
            // Tell the node that asked. It would go on asking otherwise, and undo the next change that somebody else
            // wants.
            self.reconfig.enlisting = None;
            self.send(asker, Message::Denied { number, reason: Denial::Unchanged });
            return None;
        };
        let seal = view.electorate.since;
        let heard = |voter: &StorageId| self.reconfig.heard.get(voter);
        let certified = |voter: &StorageId| heard(voter).is_some_and(|(_, of)| *of == Some(seal));
        let ago = |intervals: u32| now.saturating_sub(intervals * self.settings.interval);
        // The vote must not go to nodes that have died since they stored the seal.
        let has_it = |voter: &StorageId| {
            let stored = heard(voter).is_some_and(|(epoch, _)| *epoch >= seal);
            stored && self.reconfig.has_spoken_since(voter, ago(Reconfig::COUNTS))
        };
        let ready = majority(&view.electorate.voters, certified) && majority(next, has_it);
        let lives = |voter: &StorageId| {
            let heard = next.get(voter).is_some_and(|name| witness.trusts(voter, name));
            heard
                || *voter == self.identity.storage
                || self.reconfig.has_spoken_since(voter, ago(Reconfig::LOST))
        };
        let lost = self.reconfig.sealed_at.boot <= ago(Reconfig::LOST) && !majority(next, lives);
        let tired = self.reconfig.sealed_at.plus(Reconfig::PATIENCE * view.vouch_for.get());
        let delta = match () {
            () if ready => Delta::Change,
            () if lost || tired.passed_on_both(self.now.into()) => Delta::Unseal,
            () => return None,
        };
        let since = *self.reconfig.ripe.get_or_insert(now);
        let rank_delay = self.rank_delay(self.rank(view, witness));
        let due = now >= since + rank_delay;
        (due && (delta != Delta::Change || self.are_present(next))).then_some(delta)
    }

    /// Right before the change, asks the next voters whether they are there. So the vote can go to dead nodes only if these die
    /// during the ballot itself, which nobody can tell from dying right after it.
    fn are_present(&mut self, next: &Voters) -> bool {
        let (now, own) = (self.now.boot, self.identity.storage);
        if self.reconfig.asked.is_none_or(|asked| now > asked + self.settings.ballot_timeout / 2) {
            self.reconfig.asked = Some(now);
            self.reconfig.present = next.contains(&own).then_some(own).into_iter().collect();
            for &voter in next.keys().filter(|&&voter| voter != own) {
                self.send(Recipient::Voter(voter), Message::Enlist);
            }
        }
        majority(next, |voter| self.reconfig.present.contains(voter))
    }
}

/// Waiting for old vouchers to run out.
impl<R: Register> Quorum<R> {
    /// Starts over if a newly stored view has another electorate.
    pub(crate) fn on_electorate(&mut self, before: Option<&View>, view: &View) {
        if before.map(|before| before.electorate.since) != Some(view.electorate.since) {
            self.reconfig = Reconfig::new(self.now.into(), self.vouching.last());
            self.reconfig.due = view.electorate.next.is_some().then_some(self.now.boot);
        }
    }

    /// The seal, if all vouchers that this voter gave before it stored the seal have run out.
    fn seal_certified(&self, view: &View) -> Option<Epoch> {
        let over = self.reconfig.released.passed_on_both(self.now.into());
        (over && view.electorate.votes(&self.identity.storage)).then_some(view.electorate.since)
    }

    /// Tells all voters, old and new, which view this node has stored and whether it certifies the seal.
    pub(crate) fn certify_seal(&mut self) {
        let now = self.now.boot;
        let Some(view) = self.view().cloned() else { return };
        let Some(next) = &view.electorate.next else {
            self.reconfig.due = None;
            return;
        };
        let own = self.identity.storage;
        if !view.electorate.vouches(&own) || self.is_broken() {
            self.reconfig.due = None;
            return;
        }
        if self.reconfig.due.is_some_and(|due| now < due) {
            return;
        }
        self.reconfig.due = Some(now + 2 * self.settings.interval);
        let message = Message::Sealed { epoch: view.epoch, certified: self.seal_certified(&view) };
        let mut all: Vec<StorageId> = view.electorate.voters.keys().chain(next.keys()).copied().collect();
        all.sort_unstable();
        all.dedup();
        for voter in all {
            self.send(Recipient::Voter(voter), message.clone());
        }
    }

    pub(crate) fn on_sealed(&mut self, from: StorageId, epoch: Epoch, certified: Option<Epoch>) {
        let Some(view) = self.view() else { return };
        if view.electorate.next.is_some() && view.electorate.vouches(&from) {
            // The newer of two messages counts, in whatever order they arrive.
            let known = self.reconfig.heard.entry(from).or_insert((epoch, certified));
            *known = (epoch, certified).max(*known);
            self.reconfig.heard_at.insert(from, self.now.boot);
        }
    }
}
