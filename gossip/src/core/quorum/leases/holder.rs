//! This node's own leases: asking for them, holding them, losing them, giving them back.
//!
//! A lease has two parts (T1). The entry in the view is removed only by a release, a death or a farewell. The handle in
//! this process ends at the first moment when no majority vouches for the node, and never revives.

use std::time::Duration;

use super::{PendingRequest, Wanted};
use crate::core::chain::{Epoch, Grant, LEASES_MAX, LeaseName, Names, View, VouchFor};
use crate::core::event::Event;
use crate::core::quorum::machine::Quorum;
use crate::core::quorum::message::{Message, Recipient, Wish};
use crate::core::quorum::register::Register;
use crate::core::standing::{Denial, LeaseState, Standing};
use crate::error::ConfigError;
use crate::wire::Minor;

/// Commands.
impl<R: Register> Quorum<R> {
    /// Asks for a lease until it is granted, or until [`release`](Self::release) is called.
    ///
    /// If the lease is being given back, the node asks for it anew after that. Returns false if the node already holds
    /// the lease or asks for it, or if it has too many leases.
    pub fn acquire(&mut self, lease: &LeaseName) -> bool {
        let full = self.leases.wanted.len() >= LEASES_MAX;
        match self.leases.wanted.get_mut(lease) {
            Some(Wanted::Return { again, .. }) => !std::mem::replace(again, true),
            Some(Wanted::Grant { .. } | Wanted::Held { .. }) => false,
            None if full => false,
            None => {
                self.want(lease.clone());
                self.send_now();
                true
            }
        }
    }

    fn want(&mut self, lease: LeaseName) {
        let request = self.leases.number();
        self.leases.wanted.insert(lease, Wanted::Grant { request });
    }

    /// Gives a lease back, or stops asking for it. Returns false if there was nothing to give back.
    ///
    /// The handle is dead before anybody is told.
    pub fn release(&mut self, lease: &LeaseName) -> bool {
        match self.leases.wanted.get_mut(lease) {
            Some(Wanted::Grant { .. }) => {
                // If the lease is granted after all, that matches no pending request, and the lease is given back at
                // once.
                self.leases.wanted.remove(lease);
                true
            }
            Some(Wanted::Held { token }) => {
                let token = *token;
                self.leases.wanted.insert(lease.clone(), Wanted::Return { token, again: false });
                self.send_now();
                true
            }
            Some(Wanted::Return { again, .. }) => std::mem::take(again),
            None => false,
        }
    }

    /// Gives back all leases and, if `on_record`, asks the voters to record that this node has left.
    ///
    /// All handles are dead before anybody is told.
    pub fn leave(&mut self, on_record: bool) {
        for lease in self.leases.wanted.keys().cloned().collect::<Vec<_>>() {
            self.release(&lease);
        }
        // The node does not wait for anything else that it has asked for.
        self.leases.pending_requests.clear();
        if on_record {
            self.submit(Wish::Leave);
        }
    }

    /// Asks for these nodes to become the voters.
    pub fn change_voters(&mut self, voters: Names) {
        self.submit(Wish::Change { voters, since: Epoch::GENESIS });
    }

    /// Asks for vouchers to be good for `length` from now on.
    ///
    /// A voter proposes this only if its own settings allow that length. No node asks for it by itself.
    ///
    /// # Errors
    ///
    /// [`ConfigError`] if this node's own settings do not allow that length. Nothing is asked for then.
    pub fn set_vouch(&mut self, length: Duration) -> Result<(), ConfigError> {
        self.settings.check_vouch(length)?;
        let length = VouchFor::clamped(length);
        // A wish for the present length would never be done, since no view follows from it. It would stay open, and
        // undo what somebody else wants later.
        if self.view().is_some_and(|view| view.vouch_for == length) {
            let is_length = |wish: &Wish| matches!(wish, Wish::SetVouch { .. }) && wish.raises_to().is_none();
            self.leases.pending_requests.retain(|pending| !is_length(&pending.wish));
            self.emit(Event::RequestDenied { reason: Denial::Unchanged });
        } else {
            self.submit(Wish::SetVouch { length });
        }
        Ok(())
    }

    /// Asks for views of this level ([`View::level`]). A voter proposes that only if it hears all voters, and all can follow.
    pub fn raise_level(&mut self, level: Minor) {
        if let Some(length) = self.view().map(|view| view.vouch_for.at(level)) {
            self.submit(Wish::SetVouch { length });
        }
    }

    /// Asks the voters to take back a seal before they would do so by themselves. No node asks for it by itself.
    pub fn unseal(&mut self) {
        self.submit(Wish::Unseal { since: Epoch::GENESIS });
    }

    fn submit(&mut self, wish: Wish) {
        let voters = self.view().map(|view| view.electorate.voters.clone());
        let number = self.leases.number();
        self.leases.take_up(PendingRequest { number, wish, voters, since: self.now.boot });
        self.send_now();
    }

    /// The token of a lease whose handle is alive now. It is good until [`lease_until`](Self::lease_until).
    pub fn holds(&self, lease: &LeaseName) -> Option<Epoch> {
        match self.leases.wanted.get(lease) {
            Some(Wanted::Held { token }) if self.standing() == Standing::InQuorum => Some(*token),
            _ => None,
        }
    }

    /// All leases that this node holds, asks for, or is giving back.
    pub fn leases(&self) -> impl Iterator<Item = (&LeaseName, Wanted)> {
        self.leases.wanted.iter().map(|(lease, wanted)| (lease, *wanted))
    }

    /// Whether nothing is left to ask of the voters: no lease is held, asked for or being given back, and no other
    /// request is open.
    pub fn owes_nothing(&self) -> bool {
        self.leases.wanted.is_empty() && self.leases.pending_requests.is_empty()
    }

    /// Makes the node ask for what it wants at the next opportunity.
    pub(crate) fn send_soon(&mut self) {
        self.leases.due = Some(self.now.boot);
    }

    /// Whether this node needs to be vouched for.
    pub fn wants_vouchers(&self) -> bool {
        !self.leases.wanted.is_empty()
    }

    fn send_now(&mut self) {
        self.send_soon();
        self.send_requests();
    }
}

/// What views and time do to leases.
impl<R: Register> Quorum<R> {
    fn lease_event(&mut self, lease: &LeaseName, token: Option<Epoch>, state: LeaseState) {
        self.emit(Event::Lease { lease: lease.clone(), token, state });
    }

    /// Ends all handles for ever, because no majority vouches for this node any more: by its clocks, or because this life is on
    /// record as dead.
    pub(crate) fn end_leases(&mut self, standing: Standing) {
        let how = if standing == Standing::Evicted { LeaseState::Lost } else { LeaseState::Expired };
        let held: Vec<(LeaseName, Epoch)> = self.held().collect();
        for (lease, token) in held {
            self.leases.wanted.insert(lease.clone(), Wanted::Return { token, again: false });
            self.lease_event(&lease, Some(token), how);
        }
        self.leases.due = Some(self.now.boot);
    }

    pub(crate) fn warn_leases(&mut self, remaining: Duration) {
        let held: Vec<(LeaseName, Epoch)> = self.held().collect();
        for (lease, token) in held {
            self.lease_event(&lease, Some(token), LeaseState::Endangered { remaining });
        }
    }

    /// Takes a warning back, since a majority is heard again.
    pub(crate) fn report_safe(&mut self) {
        let held: Vec<(LeaseName, Epoch)> = self.held().collect();
        for (lease, token) in held {
            self.emit(Event::LeaseSafe { lease, token });
        }
    }

    fn held(&self) -> impl Iterator<Item = (LeaseName, Epoch)> {
        self.leases.wanted.iter().filter_map(|(lease, wanted)| match wanted {
            Wanted::Held { token } => Some((lease.clone(), *token)),
            _ => None,
        })
    }

    /// Does what a newly stored view means for this node's leases: some are granted, lost or given back.
    pub(crate) fn settle_leases(&mut self, view: &View) {
        let own = self.identity.clone();
        let owned = |grant: &&Grant| grant.owner == own;
        let granted: Vec<(LeaseName, Grant)> = view
            .leases
            .iter()
            .filter(|(_, grant)| grant.owner == own)
            .map(|(lease, grant)| (lease.clone(), grant.clone()))
            .collect();
        for (lease, grant) in granted {
            self.settle_grant(lease, &grant);
        }
        let token_in = |lease: &LeaseName| view.leases.get(lease).filter(owned).map(|grant| grant.token);
        let over: Vec<(LeaseName, Wanted)> = self
            .leases
            .wanted
            .iter()
            .filter(|(lease, wanted)| match wanted {
                Wanted::Grant { .. } => false,
                Wanted::Held { token } | Wanted::Return { token, .. } => token_in(lease) != Some(*token),
            })
            .map(|(lease, wanted)| (lease.clone(), *wanted))
            .collect();
        for (lease, wanted) in over {
            self.leases.wanted.remove(&lease);
            match wanted {
                Wanted::Held { token } => self.lease_event(&lease, Some(token), LeaseState::Lost),
                Wanted::Return { token, again } => {
                    self.lease_event(&lease, Some(token), LeaseState::Released);
                    if again {
                        self.want(lease);
                    }
                }
                Wanted::Grant { .. } => {}
            }
        }
        let pending_requests = std::mem::take(&mut self.leases.pending_requests);
        self.leases.pending_requests =
            pending_requests.into_iter().filter(|pending| !self.is_done(pending, view)).collect();
        self.drop_overtaken(view);
        if self.owes_nothing() {
            self.leases.first_voter_again();
        } else {
            // What was in the way may be gone, so ask again. But the turn of the present voter goes on: otherwise each
            // decision of others would return the turn to the first voter, even if that is out of reach (L3).
            self.send_soon();
        }
    }

    /// Takes a lease that the view grants to this process: either the one asked for, or one to be given back at once.
    fn settle_grant(&mut self, lease: LeaseName, grant: &Grant) {
        match self.leases.wanted.get(&lease) {
            Some(Wanted::Grant { request }) if *request == grant.request => {
                if self.standing() == Standing::InQuorum {
                    self.leases.wanted.insert(lease.clone(), Wanted::Held { token: grant.token });
                    self.lease_event(&lease, Some(grant.token), LeaseState::Granted);
                } else {
                    // The grant came too late to be used, and the lease is still wanted.
                    self.leases.wanted.insert(lease, Wanted::Return { token: grant.token, again: true });
                }
            }
            Some(Wanted::Held { token } | Wanted::Return { token, .. }) if *token == grant.token => {}
            before => {
                // This is the grant of an earlier request. It is given back, and asked for again if the lease is still
                // wanted.
                let again = matches!(before, Some(Wanted::Grant { .. } | Wanted::Return { again: true, .. }));
                let unwanted = Wanted::Return { token: grant.token, again };
                self.leases.wanted.insert(lease, unwanted);
            }
        }
    }

    fn is_done(&self, pending: &PendingRequest, view: &View) -> bool {
        match &pending.wish {
            Wish::Leave => view.is_gone(&self.identity.id, self.identity.incarnation),
            Wish::SetVouch { length } => match pending.wish.raises_to() {
                Some(level) => view.level() >= level,
                None => view.vouch_for == *length,
            },
            Wish::Unseal { .. } => view.electorate.next.is_none(),
            Wish::Change { voters, .. } => {
                let names: Vec<_> = view.electorate.voters.iter().map(|(_, name)| name).collect();
                // The same names may stand for new disks, so the disks must have changed. Taking a seal back changes
                // neither.
                pending.voters.as_ref() != Some(&view.electorate.voters)
                    && view.electorate.next.is_none()
                    && names.len() == voters.len()
                    && names.iter().all(|name| voters.contains(name))
            }
            Wish::Acquire { .. } | Wish::Release { .. } => false,
        }
    }

    /// The voters that this node has asked for and not got yet, and since when.
    pub(crate) fn asked_for(&self) -> Option<(&Names, Duration)> {
        self.leases.pending_requests.iter().find_map(|pending| match &pending.wish {
            Wish::Change { voters, .. } => Some((voters, pending.since)),
            _ => None,
        })
    }

    /// The open wish for other voters.
    fn wanted_voters(&mut self) -> Option<&mut PendingRequest> {
        self.leases.pending_requests.iter_mut().find(|pending| matches!(pending.wish, Wish::Change { .. }))
    }

    /// Gives up the wish for other voters, and says why.
    fn give_up_change(&mut self, reason: Denial) {
        self.leases.pending_requests.retain(|pending| !matches!(pending.wish, Wish::Change { .. }));
        self.emit(Event::RequestDenied { reason });
    }

    /// Gives up a wish for other voters once the voters have changed in another way since: the newest decision stands,
    /// however long ago somebody asked for something else.
    fn drop_overtaken(&mut self, view: &View) {
        let Some(pending) = self.wanted_voters() else { return };
        let voters = pending.voters.get_or_insert_with(|| view.electorate.voters.clone());
        if view.electorate.next.is_none() && *voters != view.electorate.voters {
            self.give_up_change(Denial::Overtaken);
        }
    }

    /// Gives up a wish for other voters that could not be met for too long, unless the change is under way; and one for a higher
    /// level.
    fn drop_expired(&mut self) {
        let (now, sealed) = (self.now.boot, self.view().is_some_and(|view| view.electorate.next.is_some()));
        if !sealed
            && self.wanted_voters().is_some_and(|pending| now >= pending.since + PendingRequest::TIMEOUT)
        {
            self.give_up_change(Denial::Lapsed);
        }
        let lapsed = |pending: &PendingRequest| {
            pending.wish.raises_to().is_some() && now >= pending.since + PendingRequest::TIMEOUT
        };
        let open = self.leases.pending_requests.len();
        self.leases.pending_requests.retain(|pending| !lapsed(pending));
        if self.leases.pending_requests.len() < open {
            self.emit(Event::RequestDenied { reason: Denial::Lapsed });
        }
    }

    /// If it is time, asks a voter for everything that is wanted and can be had.
    pub(crate) fn send_requests(&mut self) {
        let now = self.now.boot;
        if self.leases.due.is_none_or(|due| due > now) {
            return;
        }
        self.leases.due = None;
        self.drop_expired();
        let Some(view) = self.view().cloned() else {
            if !self.owes_nothing() {
                self.leases.due = Some(now + 2 * self.settings.ballot_timeout);
            }
            return;
        };
        let pending_requests = self.pending_requests(&view);
        if pending_requests.is_empty() {
            self.leases.first_voter_again();
            return;
        }
        if self.standing() == Standing::Evicted {
            return;
        }
        let turn = 2 * self.settings.ballot_timeout;
        self.leases.due = Some(now + turn);
        let tries = self.leases.tries_at(now, turn);
        let voters = &view.electorate.voters;
        let Some((&voter, _)) = voters.iter().nth(tries % voters.len().max(1)) else { return };
        for PendingRequest { number, wish, .. } in pending_requests {
            let message = Message::Request { owner: self.identity.clone(), number, wish };
            self.send(Recipient::Voter(voter), message);
        }
    }

    fn pending_requests(&self, view: &View) -> Vec<PendingRequest> {
        let in_quorum = self.standing() == Standing::InQuorum;
        let mut pending_requests: Vec<PendingRequest> = Vec::new();
        for (lease, wanted) in &self.leases.wanted {
            match *wanted {
                // Ask only for a lease that is free, and only in quorum: a grant that comes while no majority vouches
                // is lost.
                Wanted::Grant { request } if in_quorum && !view.leases.contains(lease) => {
                    let wish = Wish::Acquire { lease: lease.clone() };
                    pending_requests.push(PendingRequest {
                        number: request,
                        wish,
                        voters: None,
                        since: self.now.boot,
                    });
                }
                Wanted::Return { token, .. } => {
                    let wish = Wish::Release { lease: lease.clone(), token };
                    pending_requests.push(PendingRequest {
                        number: 0,
                        wish,
                        voters: None,
                        since: self.now.boot,
                    });
                }
                Wanted::Grant { .. } | Wanted::Held { .. } => {}
            }
        }
        // Name the present electorate each time, since a wish may outlive the electorate that it was first about.
        let dated = |pending: PendingRequest| PendingRequest {
            wish: pending.wish.dated(view.electorate.since),
            ..pending
        };
        pending_requests.extend(self.leases.pending_requests.iter().cloned().map(dated));
        pending_requests
    }

    pub(crate) fn on_denied(&mut self, number: u64, reason: Denial) {
        let refused = |wanted: &Wanted| matches!(wanted, Wanted::Grant { request } if *request == number);
        let lease = self.leases.wanted.iter().find(|(_, w)| refused(w)).map(|(lease, _)| lease.clone());
        if let Some(lease) = lease {
            self.leases.wanted.remove(&lease);
            self.lease_event(&lease, None, LeaseState::Denied(reason));
        }
        let open = self.leases.pending_requests.len();
        self.leases.pending_requests.retain(|pending| pending.number != number);
        if self.leases.pending_requests.len() < open {
            self.emit(Event::RequestDenied { reason });
        }
    }
}
