//! Access to the quorum's internals for model checkers, fuzzers and tests.

use std::hash::{Hash, Hasher};

use super::hard_state::Durable;
use super::machine::Quorum;
use super::register::Register;

/// The sizes of a node's in-memory collections about views and verdicts. All of them are bounded.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Load {
    /// Outputs that wait for a write.
    pub outputs: usize,
    /// Views among these outputs.
    pub adopted: usize,
    /// Suspicion rounds, if this node votes.
    pub rounds: usize,
    /// Observer polls, if this node votes.
    pub polls: usize,
    /// Requests of other nodes that wait for this voter.
    pub requests: usize,
    /// Decisions kept for nodes that are behind.
    pub decisions: usize,
    /// The size of the snapshots being downloaded and served, in bytes.
    pub snapshots: usize,
}

impl<R: Register> Quorum<R> {
    /// The current sizes of the collections.
    pub fn load(&self) -> Load {
        let (cases, inquiries) = self.eviction.sizes();
        let (steps, snapshots) = self.catchup.sizes();
        Load {
            outputs: self.cx.outputs.len(),
            adopted: self.cx.outputs.adopted(),
            rounds: cases,
            polls: inquiries,
            requests: self.requests.len(),
            decisions: steps,
            snapshots,
        }
    }
}

impl<R: Register + Hash> Quorum<R> {
    /// Hashes all state that determines what this node does next. The hash of `register` must do
    /// the same for the engine.
    ///
    /// Two states with the same hash behave alike from now on. Times are hashed relative to now,
    /// since nothing depends on a clock's origin. Expired entries are left out, since they stay
    /// expired. Retry timers are left out too, so the caller must set all intervals to zero, or
    /// call `handle_timeout` at arbitrary times.
    pub fn gist(&self, into: &mut impl Hasher) {
        let cx = &self.cx;
        (&cx.identity, cx.hash, cx.newest_hash, &self.register, &self.deferred).hash(into);
        cx.hard_state.hash_state(into);
        cx.outputs.hash_state(cx.hard_state.written_version(), into);
        self.vouchers.hash_state(cx, into);
        cx.exits.hash_state(into);
        cx.recovery.hash_state(into);
        self.bootstrap.hash_state(into);
        self.eviction.hash_state(cx.now.boot, into);
        self.requests.hash_state(into);
        self.reconfig.hash_state(cx, into);
        self.leases.hash_state(into);
    }

    /// The engine that decides views.
    pub fn register(&self) -> &R {
        &self.register
    }

    /// The persisted state.
    pub fn stored(&self) -> &Durable {
        self.cx.hard_state.stored()
    }

    /// The state that is being written. After a crash, the storage holds either this state or the
    /// previous one.
    pub fn writing(&self) -> Option<&Durable> {
        self.cx.hard_state.writing()
    }
}
