//! Rejoining after an incarnation has ended: when, and what the next incarnation inherits.

use std::time::Duration;

use super::{Node, Setup};
use crate::core::consensus::quorum::Durable;
use crate::core::failure_detection::reachability::Prospect;
use crate::core::lifecycle::{Rejoin, RejoinReason};
use crate::core::types::identity::{Identity, Incarnation, StorageId};
use crate::core::types::time::Now;

/// What a node needs from its storage to [rejoin](Node::rejoin). If there is a storage, the driver
/// must have persisted all of this.
#[derive(Debug, Clone)]
pub struct RejoinSetup {
    /// The next incarnation. It must exceed [`Rejoin::highest`], or the members refuse it too.
    pub incarnation: Incarnation,
    /// The storage id. It must be a new random one if the storage [was rolled
    /// back](Node::is_rolled_back), and otherwise stays the same.
    pub storage: StorageId,
    /// The state that was written last. Of a storage that was rolled back, keep only the view. A
    /// node [with a store](Node::with_store) ignores this.
    pub durable: Durable,
}

/// Rejoining.
impl Node {
    /// Whether it is time to call [`rejoin`](Self::rejoin). `now` is a reading of the `boot` clock.
    ///
    /// Call this after draining the output, and before [`poll_timeout`](Self::poll_timeout). Call
    /// it while the node is healthy too, because that determines the backoff.
    ///
    /// A node that was declared dead, or refused for its incarnation, first waits as follows.
    /// Keep driving the node meanwhile: it probes the members, and may be a voter.
    ///
    /// - An evicted node waits until most voters have answered, which takes a round
    ///   trip. If they do not, it waits for 40 intervals, and then for as long as relays show that
    ///   the voters are running.
    /// - There is a backoff if several incarnations were evicted without ever being
    ///   healthy.
    pub fn poll_rejoin(&mut self, now: Duration) -> Option<Rejoin> {
        let healthy = self.is_well();
        self.lifecycle.rejoin.note_health(now, healthy);
        let rejoin = self.must_rejoin()?;
        let is_repeated = self.lifecycle.rejoin.is_repeated(&self.cx, now);
        let prospect = match self.is_evicted() {
            true => self.reachability.prospect(&self.cx, self.known_cluster(), is_repeated),
            false => Prospect::Connected,
        };
        self.lifecycle.rejoin.is_due(&mut self.cx, now, rejoin.why, prospect).then_some(rejoin)
    }

    pub(super) fn is_evicted(&self) -> bool {
        self.must_rejoin().is_some_and(|rejoin| matches!(rejoin.why, RejoinReason::Evicted { .. }))
    }

    pub(super) fn start_link_test(&mut self) {
        if self.is_evicted() {
            let known = self.voting.known_cluster(&self.cx, &self.membership, &self.detection);
            self.reachability.start_test(&mut self.cx, known);
        }
    }

    /// When the backoff ends, on the `boot` clock, if [`poll_rejoin`](Self::poll_rejoin) has
    /// started one. [`poll_timeout`](Self::poll_timeout) includes it.
    pub fn rejoin_due(&self) -> Option<Duration> {
        self.lifecycle.rejoin.due().filter(|_| !self.is_leaving())
    }

    /// Starts the next incarnation of this process. Finish the write that is under way first, if
    /// there is one.
    ///
    /// The node keeps its settings, seeds, address, metadata, key/value state, counters and rejoin
    /// backoff, what it has learnt about its links, its raised suspicion levels, and its vote if it
    /// has a store. Without a storage it keeps its view too, and starts in a higher incarnation if
    /// that view [demands it](Durable::begins_at). It learns the members anew. It holds and wants no leases, so
    /// [acquire](Self::acquire) them again. Output that was not drained is dropped.
    pub fn rejoin(&mut self, now: Now, setup: RejoinSetup) {
        self.health
            .handle_local_pause(now.boot.saturating_sub(self.cx.now.boot), self.cx.config.interval);
        self.flaps.note_rejoin(&self.cx);
        self.publish_flapping();
        let RejoinSetup { mut incarnation, storage, mut durable } = setup;
        // A process does not go back to an earlier view (E6), unless its own is of another history.
        let has_storage = storage != StorageId::default();
        if !has_storage && !self.quorum().is_diverged() && !mutant!(DropsViewAtRejoin) {
            durable.view = self.quorum().view().cloned();
            incarnation = durable.begins_at(incarnation);
        }
        let setup = Setup {
            config: self.cx.config.clone(),
            // The boot id stays, because it identifies the process.
            identity: Identity { incarnation, storage, ..self.cx.identity.clone() },
            addr: self.record().addr,
            seeds: self.seeds.configured().to_vec(),
            metadata: self.record().metadata.clone(),
            durable,
            rng_seed: self.cx.rng.word(),
        };
        let next = match self.voting.has_store() {
            true => Self::with_store(now, setup, Some(self)),
            false => Self::new(now, setup),
        };
        let mut previous = std::mem::replace(self, next);
        self.voting.inherit_start(&previous.voting);
        self.membership.inherit_displaced(&previous.membership);
        self.inherit_state(&mut previous);
        self.inherit_counters(previous.counters());
        self.lifecycle.rejoin.inherit(&previous.lifecycle.rejoin);
        let ended = previous.lifecycle.rejoin.ended_at().unwrap_or(now.boot);
        self.detection.inherit(previous.detection, ended);
        self.health.inherit(previous.health, now.boot);
        self.start_health();
        let (voting, mut env) = self.voting_and_surroundings();
        voting.inherit_verdicts(&mut env, previous.voting, &mut previous.membership);
        self.clocks.inherit(&previous.clocks);
        self.flaps = previous.flaps;
        self.cx.budget = previous.cx.budget;
        // This includes who observed a learnt address, so that a peer on the same host does not
        // replace one that other hosts use.
        self.own_address = previous.own_address;
    }
}
