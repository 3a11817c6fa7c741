//! Gists: the part of a state that decides what happens next, for programs that explore states.
//!
//! Two states with the same gist behave alike from now on. Times are counted from now, since nothing depends on when a
//! clock began. What has run out is left out, since it stays so. Schedules (when to ask, to repeat, to look again) are
//! left out too: a program that relies on gists sets all intervals to zero, or wakes the machine whenever it likes.

use std::hash::{Hash, Hasher};
use std::time::Duration;

use super::hard_state::Durable;
use super::machine::Quorum;
use super::register::Register;
use crate::core::clock::Moment;

impl Moment {
    /// How far away this moment is on each clock. `None` if it has passed.
    pub(super) fn left(self, now: Self) -> (Option<Duration>, Option<Duration>) {
        (self.boot.checked_sub(now.boot), self.raw.checked_sub(now.raw))
    }
}

impl<R: Register + Hash> Quorum<R> {
    /// Hashes everything that decides what this node does next. The hash of `register` must do the same for the engine.
    pub fn gist(&self, into: &mut impl Hasher) {
        let now = Moment::from(self.now);
        (&self.identity, self.hash, self.newest_hash).hash(into);
        self.journal.gist(into);
        self.outputs.gist(self.journal.written_version(), into);
        self.register.hash(into);
        self.deferred.gist(into);
        self.vouching.gist(now, into);
        self.vouched.gist(now, into);
        (self.stand.standing, self.ended, self.ends, self.below_floor, self.above_floor, self.was_in_quorum)
            .hash(into);
        // Without a floor, it does not matter since when the floor has been the same.
        self.view().and_then(|view| view.floor).map(|_| self.floor_since).hash(into);
        self.bootstrap.gist(into);
        self.cases.gist(self.now.boot, into);
        self.requests.gist(into);
        // Without a seal, it does not matter how old the electorate is.
        let sealed = self.view().is_some_and(|view| view.electorate.next.is_some());
        self.reconfig.gist(now, sealed, into);
        self.leases.gist(into);
    }

    /// The engine that decides views.
    pub fn register(&self) -> &R {
        &self.register
    }

    /// The state on the disk.
    pub fn stored(&self) -> &Durable {
        self.journal.stored()
    }

    /// The state that is being written. After a crash, the disk has either this one or the one before.
    pub fn writing(&self) -> Option<&Durable> {
        self.journal.writing()
    }
}
