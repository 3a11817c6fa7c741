//! A voter's side of requests: what other nodes have asked it to have decided.

use super::{Request, RequestQueue};
use crate::core::chain::{Delta, Inapplicable, View};
use crate::core::identity::{Identity, NodeId, StorageId};
use crate::core::quorum::machine::Quorum;
use crate::core::quorum::message::{Message, Recipient, Wish};
use crate::core::quorum::observations::Witness;
use crate::core::quorum::register::Register;
use crate::core::standing::Denial;
use crate::wire::Minor;

impl<R: Register> Quorum<R> {
    pub(crate) fn on_request(
        &mut self,
        witness: &dyn Witness,
        from: Recipient,
        owner: &Identity,
        number: u64,
        wish: &Wish,
    ) {
        let Some(view) = self.voting().cloned() else { return };
        if matches!(wish, Wish::Acquire { .. }) && !can_follow(owner, &view) {
            return;
        }
        // Once the floor has passed a life, its end may no longer be on record. It gets a lease only if this voter
        // hears it.
        let passed = matches!(wish, Wish::Acquire { .. }) && view.floor >= Some(owner.incarnation);
        let forgotten = passed && witness.identity(&owner.id).as_ref() != Some(owner);
        if forgotten || view.is_gone(&owner.id, owner.incarnation) || view.outranks(owner).is_some() {
            // The owner does not know yet that it has to begin another life. The newest view tells it.
            if Minor::announced(owner.boot).can_be_sent(view.level()) {
                self.serve(from, None);
            }
            return;
        }
        // This voter does not propose a length that its own settings forbid. It does not deny the request either, since
        // another voter's settings may allow it. Once proposed, every voter accepts it: a value that some accept and
        // others refuse would block everything that follows (P3).
        let refused = match (wish.raises_to(), wish) {
            // A voter that could not follow would be lost.
            (Some(level), _) => !self.voters_read(&view, witness, level),
            (None, Wish::SetVouch { length }) => self.settings.check_vouch(length.get()).is_err(),
            _ => false,
        };
        if refused || wish.is_void(view.electorate.since) {
            return;
        }
        if let Wish::Change { voters, .. } = wish {
            self.begin_change(&view, from, number, voters);
            return;
        }
        if let Wish::Acquire { lease } = wish {
            self.requests.waiters.ask(lease, &owner.id, self.now.boot);
        }
        let request = Request {
            owner: owner.clone(),
            number,
            wish: wish.clone(),
            from,
            until: self.now.boot + 8 * self.settings.ballot_timeout,
        };
        let same = |r: &Request| r.owner == *owner && r.number == number && r.wish == *wish;
        match self.requests.waiting.iter_mut().find(|r| same(r)) {
            Some(known) => *known = request,
            None => {
                self.requests.make_room();
                self.requests.waiting.push_back(request);
            }
        }
    }

    /// Whether this voter hears all others from their disks, and all can follow views of this level.
    fn voters_read(&self, view: &View, witness: &dyn Witness, level: Minor) -> bool {
        let reads = |(disk, name): (&StorageId, &NodeId)| {
            let heard = witness.identity(name).filter(|heard| heard.storage == *disk);
            let able = || heard.is_some_and(|heard| Minor::announced(heard.boot) >= level);
            *disk == self.identity.storage || (witness.trusts(disk, name) && able())
        };
        level <= Minor::OURS && view.electorate.voters.iter().all(reads)
    }

    /// The next request that can be granted, unless it has to wait. Drops those before it, which cannot.
    pub(crate) fn next_request(&mut self, view: &View, witness: &dyn Witness) -> Option<Delta> {
        let now = self.now.boot;
        self.requests.waiting.retain(|request| request.until > now);
        self.requests.reserved = None;
        loop {
            self.prefer_the_longest_wait();
            let request = self.requests.waiting.front()?;
            // Another process of the same name may own a lease. A request of this one must not end that (I2).
            let heeded = can_follow(&request.owner, view) || !matches!(request.wish, Wish::Acquire { .. });
            // A voter may have gone since, and come back with an earlier release.
            let able = request.wish.raises_to().is_none_or(|level| self.voters_read(view, witness, level));
            let valid = heeded
                && able
                && !request.wish.is_void(view.electorate.since)
                && view.outranks(&request.owner).is_none();
            let outcome = request.delta().filter(|_| valid).map(|delta| view.after(&delta).map(|_| delta));
            if let Some(Ok(ripe)) = outcome {
                return (!self.is_reserved(&ripe) && self.may_grant(&ripe)).then_some(ripe);
            }
            let (to, number) = (request.from, request.number);
            self.requests.waiting.pop_front();
            if let Some(reason) = outcome.and_then(Result::err).and_then(denial) {
                self.send(to, Message::Denied { number, reason });
            }
        }
    }

    /// If the first request is for a lease, puts the one of whoever has waited for it longest in its place.
    fn prefer_the_longest_wait(&mut self) {
        let RequestQueue { waiting, waiters, .. } = &mut self.requests;
        let Some(Wish::Acquire { lease }) = waiting.front().map(|request| &request.wish) else { return };
        let same =
            |request: &Request| matches!(&request.wish, Wish::Acquire { lease: other } if other == lease);
        let wanted = waiting.iter().enumerate().filter(|(_, request)| same(request));
        let first = wanted.min_by_key(|(_, request)| waiters.since(lease, &request.owner.id));
        if let Some(at) = first.map(|(at, _)| at) {
            waiting.swap(0, at);
        }
    }

    /// Whether a lease is left for a moment to somebody who has waited for longer.
    fn is_reserved(&mut self, delta: &Delta) -> bool {
        let Delta::Acquire { lease, owner, .. } = delta else { return false };
        let (now, patience) = (self.now.boot, self.settings.ballot_timeout / 4);
        let since = self.requests.waiters.since(lease, &owner.id);
        self.requests.reserved = self.requests.waiters.reserved(lease, since, now, patience);
        self.requests.reserved.is_some()
    }

    /// Whether this delta may be proposed now. A grant waits one ballot timeout for a pending verdict or change of
    /// voters (D2).
    fn may_grant(&mut self, delta: &Delta) -> bool {
        if !matches!(delta, Delta::Acquire { .. }) || !self.verdict_is_pending() {
            self.requests.held_back = None;
            return true;
        }
        let since = *self.requests.held_back.get_or_insert(self.now.boot);
        let over = self.now.boot >= since + self.settings.ballot_timeout;
        if over {
            self.requests.held_back = None;
        }
        over
    }
}

/// Whether a process can follow the views after this one. Otherwise it would never learn that it owns a lease, and the lease would be
/// nobody's for as long as it lives.
fn can_follow(process: &Identity, view: &View) -> bool {
    Minor::announced(process.boot) >= view.level()
}

/// What to tell the node that asked. `None` if asking again may help, or if the next view says it all.
fn denial(reason: Inapplicable) -> Option<Denial> {
    match reason {
        Inapplicable::Full => Some(Denial::Full),
        Inapplicable::EarlierLife => Some(Denial::EarlierLife),
        Inapplicable::Votes
        | Inapplicable::Moot
        | Inapplicable::Barred
        | Inapplicable::Held
        | Inapplicable::Sealed => None,
    }
}
