//! A node whose views are decided in an external store: its requests, its seeds, and whether it is
//! fit to vote.

use std::time::Duration;

use super::auto_voters::{LEAVING, NO_STORE, SHORT_GRACE};
use super::{Node, Setup};
use crate::core::lifecycle::End;
use crate::core::quorum::{Mismatch, Situation, StoreEngine, read_period};
use crate::core::types::identity::Identity;
use crate::core::types::metadata::Metadata;
use crate::core::types::store::{StoreReply, StoreRequest, StoreStatus};
use crate::core::types::time::Now;
use crate::core::view::Epoch;
use crate::input_error::CommandError;

/// For how many intervals a node must know of no majority before it turns to the store (K3). With
/// fewer, a brief loss of heartbeats would cause a claim. More delay a takeover.
const NO_MAJORITY_INTERVALS: u32 = 10;
/// The same after its start. It is longer, because the node must first join and hear the voters.
const JOIN_INTERVALS: u32 = 20;

/// This incarnation's part in the store engine.
#[derive(Debug, Clone, Default)]
pub(super) struct StoreState {
    /// While no majority of this voter configuration is known: when this node turns to the store.
    lacks_voters_at: Option<(Option<Epoch>, Duration)>,
}

/// The store engine.
impl Node {
    /// Creates a node whose views are decided in an external [store](crate::store).
    ///
    /// After every call that takes `now`, also call [`poll_store`](Self::poll_store). The node
    /// never asks for a write to disk.
    ///
    /// **The storage id in `setup` must be random, and new for each process**, because the vote
    /// ends with the process's memory. For a later incarnation of the same process, keep the id,
    /// and pass the node that has ended as `previous`: the new one continues its vote, and expects
    /// the reply to its pending request. `setup.durable` and the initial voters are ignored.
    pub fn with_store(now: Now, mut setup: Setup, previous: Option<&Self>) -> Self {
        setup.durable = previous.map(|node| node.quorum.stored().clone()).unwrap_or_default();
        let engine = match previous.and_then(|node| node.quorum.store()) {
            Some(engine) => engine.clone(),
            None => StoreEngine::new(
                setup.config.cluster.name.clone(),
                setup.config.store_grace,
                setup.addr,
            ),
        };
        let mut node = Self::assemble(now, setup);
        node.quorum.use_store(Box::new(engine));
        node.store.lacks_voters_at =
            Some((None, now.boot + JOIN_INTERVALS * node.cx.config.interval));
        node.start();
        node.update_situation();
        node
    }

    /// The next request to the store, if any. There is no other until
    /// [`handle_store`](Self::handle_store) has its outcome, so the driver must fail a request that
    /// [takes too long](crate::ConfigBuilder::store_timeout).
    pub fn poll_store(&mut self) -> Option<StoreRequest> {
        if self.is_stopped() {
            return None;
        }
        self.quorum.store_mut()?.poll_request()
    }

    /// Completes the request that [`poll_store`](Self::poll_store) returned. Read the clocks after
    /// the reply has arrived.
    pub fn handle_store(&mut self, now: Now, reply: StoreReply) {
        self.advance(now);
        if self.is_stopped() {
            return;
        }
        let (quorum, observations) = self.quorum_and_observations();
        quorum.handle_store(observations.cx.now, &observations, reply);
        self.drain_quorum();
        let end = match self.quorum.store().and_then(StoreEngine::mismatch) {
            Some(Mismatch::Replaced(cluster_id)) => End::StoreReplaced { cluster_id },
            Some(Mismatch::WrongStore(cluster_id)) => End::WrongStore { cluster_id },
            None => return self.join_through_record(),
        };
        // The record is not this cluster's, so the node stops without asking the voters to record a
        // leave.
        self.quorum.leave(false);
        self.lifecycle.stop(&mut self.cx, end);
    }

    /// Takes a reading of the wall clock that is too imprecise for [`Now`]. It is good enough for
    /// the epoch of a takeover (K4).
    #[cfg(feature = "tokio")]
    pub(crate) fn note_wall_clock(&mut self, wall: Option<Duration>, boot: Duration) {
        if let Some(store) = self.quorum.store_mut() {
            store.note_wall_clock(wall, boot);
        }
    }

    /// Tells the engine that a process has ended, if it was an earlier one of this node (K9).
    pub(super) fn note_predecessor(&mut self, ended: &Identity) {
        let own = &self.cx.identity;
        if ended.id == own.id
            && ended.storage != own.storage
            && let Some(store) = self.quorum.store_mut()
        {
            store.note_predecessor(ended.storage, self.cx.now.into());
        }
    }

    /// What this node knows about its store. `None` if it has none.
    pub fn store_status(&self, now: Now) -> Option<StoreStatus> {
        self.quorum.store_status(now.boot)
    }

    /// Makes this node the only voter, without waiting for the [grace
    /// period](crate::ConfigBuilder::store_grace). All leases end.
    ///
    /// The node still waits for the longest lease length since the last takeover, because work
    /// under a lease can outlive the voters. [`Event::TakenOver`](crate::Event::TakenOver) follows
    /// then, unless the voters have changed or the store fails for 30 s more.
    ///
    /// **Call this only if you know that a majority of the voters has ended.** If they are merely
    /// cut off, they go on vouching for their holders, and a lease can have two.
    ///
    /// # Errors
    ///
    /// [`CommandError`] if the node has no store, hears a majority of the voters, is leaving or has
    /// stopped.
    pub fn force_takeover(&mut self, now: Now) -> Result<(), CommandError> {
        self.begin_command(now)?;
        self.quorum.store().ok_or(CommandError::NoStore)?;
        if self.knowledge().has_majority() {
            return Err(CommandError::VotersAlive);
        }
        if !self.is_willing() {
            return Err(CommandError::Unwilling);
        }
        let configuration = self.voter_configuration();
        if let Some(store) = self.quorum.store_mut() {
            store.order_takeover(configuration, self.cx.now.into());
        }
        self.run_quorum();
        Ok(())
    }

    /// Uses the addresses in the record as seeds, and sends a join request to those at which it
    /// hears no node.
    fn join_through_record(&mut self) {
        let Some(store) = self.quorum.store() else { return };
        let mut addrs = Vec::new();
        for addr in store.addrs() {
            if addr == self.record().addr || addr.ip().is_unspecified() {
                continue;
            }
            addrs.push(addr);
            // The backoff of the seeds would keep a node out for long after a firewall has been
            // fixed.
            let is_due = store.lacks_voters() || !self.seeds.has(addr);
            if is_due && !self.detection.trusted().any(|peer| peer.addr == addr) {
                self.membership.request_join(&mut self.cx, addr);
            }
        }
        self.seeds.replace_stored(addrs);
        let Some(view) = self.quorum.view() else { return };
        // The cluster id keeps other clusters out from now on.
        self.membership.stop_awaiting_seeds();
        // A sole voter may have no other node to catch up with.
        if view.electorate.voters.keys().eq([&self.cx.identity.storage]) {
            self.become_ready();
        }
    }

    /// Runs once per interval.
    pub(super) fn tick_store(&mut self) {
        if !self.has_store() {
            return;
        }
        // A forced takeover lapses once the conditions under which it was accepted no longer hold.
        if (self.knowledge().has_majority() || !self.is_willing())
            && let Some(store) = self.quorum.store_mut()
        {
            store.cancel_order();
        }
        self.update_voter_mark();
        self.update_situation();
    }

    pub(super) fn has_store(&self) -> bool {
        self.quorum.store().is_some()
    }

    /// The epoch at which the current voter configuration began.
    fn voter_configuration(&self) -> Option<Epoch> {
        Some(self.view()?.electorate.since)
    }

    /// Tells the engine whether this node is willing to vote, and whether it lacks a majority of
    /// willing voters (K3).
    pub(super) fn update_situation(&mut self) {
        let now = self.cx.now.boot;
        let interval = self.cx.config.interval;
        // However large the cluster is, the nodes that lack voters together read only a few times
        // in an interval.
        let jitter = interval / 2 * self.membership.members.len() as u32;
        let configuration = self.voter_configuration();
        self.store.lacks_voters_at = match self.store.lacks_voters_at {
            _ if self.hears_willing_majority() => None,
            // New voters get the full time to be heard. The first view does not cut short the wait
            // after the start.
            Some((of, at)) if of == configuration || (of.is_none() && now < at) => {
                Some((configuration, at))
            }
            _ => Some((
                configuration,
                now + NO_MAJORITY_INTERVALS * interval + jitter.mul_f64(self.cx.rng.unit()),
            )),
        };
        let situation = Situation {
            addr: self.record().addr,
            willing: self.is_willing(),
            lacks_voters: self.store.lacks_voters_at.is_some_and(|(_, at)| now >= at),
            jitter,
        };
        if let Some(store) = self.quorum.store_mut() {
            store.set_situation(situation);
        }
    }

    fn is_willing(&self) -> bool {
        !self.is_leaving()
            && matches!(self.record().metadata.value(Metadata::VOTER), None | Some(NO_STORE))
    }

    fn hears_willing_majority(&self) -> bool {
        let Some(view) = self.view() else { return false };
        let voters = &view.electorate.voters;
        let willing = voters.iter().enumerate().filter(|(at, (_, name))| {
            self.verdicts.in_touch.has(*at)
                && !self.detection.doubts(name.key())
                && self.voter_mark(name) != Some(NO_STORE)
        });
        2 * willing.count() > voters.len()
    }

    /// Publishes whether this node should be replaced as a voter (K6). A value that the user has
    /// set stays, except during a leave.
    pub(super) fn update_voter_mark(&mut self) {
        let unconfirmed =
            self.quorum.store().is_some_and(|store| store.is_unconfirmed(self.cx.now.boot));
        // Between two reads, such a node could give no voucher that ends within its grace period
        // (K2).
        let grace = self.cx.config.store_grace;
        let is_unfit = self.has_store()
            && self
                .view()
                .is_some_and(|view| view.vouch_for.get() + 2 * read_period(grace) > grace);
        let current = self.record().metadata.value(Metadata::VOTER);
        let wanted = match current {
            _ if self.is_leaving() && self.is_voter() => Some(LEAVING),
            None | Some(NO_STORE | SHORT_GRACE) if unconfirmed && self.is_voter() => Some(NO_STORE),
            None | Some(NO_STORE | SHORT_GRACE) => is_unfit.then_some(SHORT_GRACE),
            Some(_) => return,
        };
        if wanted == current {
            return;
        }
        if let Some(value) = wanted {
            // If the metadata is full, other voters replace this one only after it has stopped
            // vouching.
            let _ = self.write_metadata(Metadata::VOTER, value);
        } else {
            self.erase_metadata(Metadata::VOTER);
        }
    }
}
