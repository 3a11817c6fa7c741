//! Where this node stands: whether a majority vouches for it, by its own clocks.

use std::time::Duration;

use super::StandingState;
use crate::core::chain::{Cause, Epoch, Gone, View, VouchFor};
use crate::core::clock::Moment;
use crate::core::event::Event;
use crate::core::identity::{Identity, Incarnation, StorageId};
use crate::core::quorum::machine::Quorum;
use crate::core::quorum::register::Register;
use crate::core::quorum::settings::lease_of;
use crate::core::standing::Standing;
use crate::wire::Minor;

impl<R: Register> Quorum<R> {
    /// Sets whether this node exchanges heartbeats with the voters all the time, rather than only for a lease.
    pub fn set_renewing(&mut self, renews: bool) {
        self.renews = renews;
    }

    /// Whether the voters are meant to vouch for this node.
    pub(crate) fn relies_on_vouchers(&self) -> bool {
        self.renews || !self.leases.is_idle()
    }

    /// Forgets all vouchers, unless this node relies on them. They are not renewed, so a lease that was granted on the strength of them
    /// could run out at once.
    pub(crate) fn waive_vouchers(&mut self) {
        if let Some(view) = self.view().filter(|_| !self.relies_on_vouchers()).cloned() {
            self.vouched = Default::default();
            self.vouched.adopt(&view);
            self.update_standing();
        }
    }

    /// Notes that somebody has refused this life because it is over. A life that was never in quorum has merely begun
    /// too low.
    pub fn hear_of_own_end(&mut self) {
        self.ended |= self.was_in_quorum;
        self.update_standing();
    }

    /// Takes note if a view on its way to the disk has this life as dead. A later view may overtake it there, and no
    /// longer have this life on record.
    pub(crate) fn note_own_eviction(&mut self, view: &View) {
        let Identity { id, incarnation, .. } = &self.identity;
        let over = |gone: &Gone| gone.cause == Cause::Dead && *incarnation <= gone.incarnation;
        if view.gone.get(id).is_some_and(over) {
            self.ends.get_or_insert(view.epoch);
        }
    }

    /// Ends this life if the stored view, or one before it, has it as dead. Death is for ever, even if its record has
    /// made room since (S2).
    pub(crate) fn apply_own_eviction(&mut self, view: &View) {
        self.ended |= self.ends.is_some_and(|epoch| epoch <= view.epoch);
    }

    /// Notes that this life may have ended in a view that was skipped, and that its record may have made room since.
    ///
    /// A life that was in quorum counts itself out. Any other never counts itself in again, and another life has to
    /// begin above the floor. Returns true in that case.
    pub(crate) fn on_floor_passed_unseen(&mut self) -> bool {
        self.hear_of_own_end();
        self.below_floor |= !self.ended;
        !self.ended
    }

    /// Takes note of the floor of a newly stored view: since when it has been the same, and whether this life is above
    /// it.
    pub(crate) fn note_floor(&mut self, before: Option<&View>, view: &View) {
        if before.is_none_or(|before| before.floor != view.floor) {
            self.floor_since = view.epoch;
        }
        self.above_floor |= view.floor < Some(self.identity.incarnation);
    }

    /// Whether the life `whom`, which has shown the epoch `shown`, knows whether it is over.
    ///
    /// Once the floor has passed a life, perhaps nobody else knows: its end may have been on record, and have made room
    /// for others. The life itself knows if it has stored the view that raised the floor, or a later one. It also knows
    /// if this node knows all steps since the view that it has shown, and none of them ends it.
    pub fn has_seen_floor(&self, whom: &Identity, shown: Option<Epoch>) -> bool {
        let Some(view) = self.view().filter(|view| view.floor >= Some(whom.incarnation)) else { return true };
        shown.is_some_and(|shown| shown >= self.floor_since || self.is_spared_since(shown, whom, view.epoch))
    }

    /// Whether this life has seen the record of the dead fill up to this floor without being on it (S4).
    ///
    /// The life must have been in quorum or above a floor before. All ends are decided in views, so it would have
    /// counted itself out if one of them had been its own.
    pub fn outlives_floor(&self, floor: Incarnation) -> bool {
        let Identity { id, incarnation, .. } = &self.identity;
        let outlived = |view: &View| view.floor >= Some(floor) && !view.is_gone(id, *incarnation);
        let begun_well = self.was_in_quorum || self.above_floor;
        !self.ended && !self.below_floor && begun_well && self.view().is_some_and(|view| outlived(view))
    }

    /// Where this node stands, as of the last call that took a time.
    pub fn standing(&self) -> Standing {
        self.stand.standing
    }

    /// The moment until which this node may count itself in if it hears nothing more. In the past if it may not.
    pub fn lease_until(&self) -> Moment {
        match self.stand.standing {
            Standing::InQuorum => self.vouched.until(),
            _ => Moment::default(),
        }
    }

    /// Whether this node has been in quorum for this long.
    pub(crate) fn in_quorum_for(&self, length: Duration) -> bool {
        self.stand.standing == Standing::InQuorum
            && self.stand.since.plus(length).passed_on_both(self.now.into())
    }

    /// How long this node may rely on a voucher of this length.
    pub(crate) fn lease_length(&self, voucher: VouchFor) -> Duration {
        lease_of(voucher, self.settings.rho, self.settings.margin)
    }

    /// Counts a voucher that acknowledges a heartbeat which this life sent at `sent`.
    ///
    /// The caller has checked that the voucher is bound to this history, this life and that voter.
    pub fn handle_voucher(&mut self, voter: StorageId, electorate: Epoch, length: VouchFor, sent: Moment) {
        let lease = self.lease_length(length);
        self.vouched.count(voter, electorate, sent, lease);
        self.update_standing();
    }

    /// Vouches for the sender of a heartbeat that was received at `receipt`, and returns what to tell it. `None` if
    /// this node does not vouch for it.
    pub fn vouch(&mut self, whom: &Identity, receipt: Moment) -> Option<(Epoch, VouchFor)> {
        if self.is_broken() {
            return None;
        }
        let view = self.journal.view()?;
        let given = self.vouching.vouch(view, &self.identity.storage, whom, receipt);
        // Whoever cannot follow the view is vouched for all the same, and has to be able to read it.
        given.then_some((view.electorate.since, view.vouch_for.at(Minor::FIRST)))
    }

    /// Whether all others vouch for this node, and this voter has long not done so.
    pub(crate) fn misses_vouchers_of(&self, voter: &StorageId) -> bool {
        let Some(view) = self.view() else { return false };
        self.renews
            && self.in_quorum_for(2 * view.vouch_for.get())
            && view.is_good(&self.identity.id, self.identity.incarnation)
            && !self.vouched.counts(voter, view.electorate.since, self.now.into())
    }

    /// Counts a voter's heartbeat to itself, which is recorded like any other, and is as good.
    pub fn vouch_for_self(&mut self, sent: Moment) {
        let (own, whom) = (self.identity.storage, self.identity.clone());
        if let Some((electorate, length)) = self.vouch(&whom, sent) {
            self.handle_voucher(own, electorate, length, sent);
        }
    }

    /// Determines where this node stands now, and reports it if that has changed.
    pub(crate) fn update_standing(&mut self) {
        let now = Moment::from(self.now);
        let standing = self.standing_at(now);
        let until = self.vouched.until();
        if standing != self.stand.standing {
            self.stand = StandingState { standing, since: now, due: None, warned: false };
            let epoch = self.view().map_or(Epoch::GENESIS, |view| view.epoch);
            if standing == Standing::InQuorum {
                self.was_in_quorum = true;
                self.send_soon();
            } else {
                self.end_leases(standing);
            }
            self.emit(Event::Standing { standing, epoch });
        }
        self.stand.due = None;
        if standing == Standing::InQuorum {
            // While a longer lease is being introduced, what counts is how long the present promises are.
            let decided = self.view().map_or(Duration::ZERO, |view| self.lease_length(view.vouch_for));
            let warn_at = until.boot.saturating_sub(decided.min(self.vouched.length()) / 3);
            if now.boot < warn_at {
                if std::mem::take(&mut self.stand.warned) {
                    self.report_safe();
                }
                self.stand.due = Some(warn_at);
            } else {
                if !std::mem::replace(&mut self.stand.warned, true) {
                    self.warn_leases(until.boot.saturating_sub(now.boot));
                }
                self.stand.due = Some(until.boot);
            }
        }
    }

    /// Whether this node is in quorum, and will have warned by then that its vouchers run out, unless new ones come.
    pub(crate) fn is_endangered_by(&self, then: Duration) -> bool {
        self.stand.due.is_some_and(|due| self.stand.warned || due < then)
    }

    fn standing_at(&self, now: Moment) -> Standing {
        let Some(view) = self.view().filter(|_| !self.below_floor) else { return Standing::Unvoted };
        if self.ended {
            return Standing::Evicted;
        }
        let (id, incarnation) = (&self.identity.id, self.identity.incarnation);
        if let Some(gone) = view.gone.get(id).filter(|gone| incarnation <= gone.incarnation) {
            return if gone.cause == Cause::Dead { Standing::Evicted } else { Standing::Unvoted };
        }
        // What a suspended node was promised still holds: nobody declares it dead, and no lease of it is free, before a majority
        // has seen its promises run out (V5).
        if !self.vouched.until().passed_on_either(now) {
            return Standing::InQuorum;
        }
        match self.stand.standing {
            // Nobody is meant to vouch for this node, so it means nothing that nobody does.
            _ if !self.relies_on_vouchers() => Standing::Unvoted,
            Standing::Unvoted => Standing::Unvoted,
            _ => Standing::Isolated,
        }
    }
}
