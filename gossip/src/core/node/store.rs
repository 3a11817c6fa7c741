//! A node whose views are decided in an external store: its requests, its seeds, and whether it is fit to vote.

use std::time::Duration;

use super::auto_voters::{LEAVING, NO_STORE, SHORT_GRACE};
use super::{Node, Setup};
use crate::core::lifecycle::End;
use crate::core::quorum::{Mismatch, Situation, StoreEngine, View, read_period};
use crate::core::types::identity::Identity;
use crate::core::types::metadata::Metadata;
use crate::core::types::store::{StoreReply, StoreRequest, StoreStatus};
use crate::core::types::time::Now;
use crate::core::view::Epoch;
use crate::input_error::CommandError;

/// For how many intervals a node must know of no majority before it turns to the store, and for how many after its start.
const NO_MAJORITY_INTERVALS: u32 = 10;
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
    /// After every call that takes `now`, also call [`poll_store`](Self::poll_store). The node never asks for a write to disk.
    ///
    /// **The storage id in `setup` must be random, and new for each process**, because the vote ends with the process's memory.
    /// For a later incarnation of the same process, keep the id, and pass the node that has ended as `previous`: the new one
    /// continues its vote, and expects the reply to its pending request. `setup.durable` and the initial voters are ignored.
    pub fn with_store(now: Now, mut setup: Setup, previous: Option<&Self>) -> Self {
        setup.durable = previous.map(|node| node.quorum.stored().clone()).unwrap_or_default();
        let engine = previous.and_then(|node| node.quorum.store().cloned()).unwrap_or_else(|| {
            StoreEngine::new(setup.config.cluster.name.clone(), setup.config.store_grace, setup.addr)
        });
        let mut node = Self::assemble(now, setup);
        node.quorum.use_store(Box::new(engine));
        node.store.lacks_voters_at = Some((None, now.boot + JOIN_INTERVALS * node.cx.config.interval));
        node.start();
        node.update_situation();
        node
    }

    /// The next request to the store, if any. There is no other until [`handle_store`](Self::handle_store) has its outcome, so
    /// the driver must fail a request that [takes too long](crate::ConfigBuilder::store_timeout).
    pub fn poll_store(&mut self) -> Option<StoreRequest> {
        let stopped = self.is_stopped();
        self.quorum.store_mut().filter(|_| !stopped)?.poll_request()
    }

    /// Completes the request that [`poll_store`](Self::poll_store) returned. Read the clocks after the reply has arrived.
    pub fn handle_store(&mut self, now: Now, reply: StoreReply) {
        self.advance(now);
        if self.is_stopped() {
            return;
        }
        let now = self.cx.now;
        let (quorum, observations) = self.quorum_and_observations();
        quorum.handle_store(now, &observations, reply);
        self.drain_quorum();
        let end = match self.quorum.store().and_then(StoreEngine::mismatch) {
            Some(Mismatch::Replaced(cluster_id)) => End::StoreReplaced { cluster_id },
            Some(Mismatch::WrongStore(cluster_id)) => End::WrongStore { cluster_id },
            None => return self.join_through_record(),
        };
        self.quorum.leave(false);
        self.lifecycle.stop(&mut self.cx, end);
    }

    /// Takes a reading of the wall clock that is too imprecise for [`Now`]. It is good enough for the epoch of a takeover (K4).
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

    /// Makes this node the only voter, without waiting for the [grace period](crate::ConfigBuilder::store_grace). All leases end.
    ///
    /// The node still waits for the longest lease length since the last takeover, because work under a lease can outlive the voters.
    /// [`Event::TakenOver`](crate::Event::TakenOver) follows then, unless the voters have changed or the store fails for 30 s more.
    ///
    /// **Call this only if you know that a majority of the voters has ended.** If they are merely cut off, they go on vouching for
    /// their holders, and a lease can have two.
    ///
    /// # Errors
    ///
    /// [`CommandError`] if the node has no store, hears a majority of the voters, is leaving or has stopped.
    pub fn force_takeover(&mut self, now: Now) -> Result<(), CommandError> {
        self.advance(now);
        self.check_running()?;
        self.quorum.store().ok_or(CommandError::NoStore)?;
        if self.knowledge().has_majority() {
            return Err(CommandError::VotersAlive);
        }
        if !self.is_willing() {
            return Err(CommandError::Unwilling);
        }
        let (configuration, now) = (self.quorum.view().map(|view| view.electorate.since), self.cx.now.into());
        self.quorum.store_mut().into_iter().for_each(|store| store.order_takeover(configuration, now));
        self.run_quorum();
        Ok(())
    }

    /// Uses the addresses in the record as seeds, and sends a join request to those at which it hears no node.
    fn join_through_record(&mut self) {
        let (Some(store), own) = (self.quorum.store(), self.record().addr) else { return };
        let addrs: Vec<_> =
            store.addrs().filter(|addr| *addr != own && !addr.ip().is_unspecified()).collect();
        // The backoff of the seeds would keep a node out for long after a firewall has been fixed.
        let is_due = |addr| store.lacks_voters() || !self.seeds.has(addr);
        let is_heard = |addr| self.detection.trusted().any(|peer| peer.addr == addr);
        let new: Vec<_> = addrs.iter().copied().filter(|&addr| is_due(addr) && !is_heard(addr)).collect();
        self.seeds.replace_stored(addrs);
        new.into_iter().for_each(|addr| self.membership.request_join(&mut self.cx, addr));
        let Some(view) = self.quorum.view() else { return };
        // The cluster id keeps other clusters out from now on.
        self.membership.seeds_awaited_until = Duration::ZERO;
        if view.electorate.voters.keys().eq([&self.cx.identity.storage]) {
            self.become_ready();
        }
    }

    /// Runs once per interval.
    pub(super) fn tick_store(&mut self) {
        if self.quorum.store().is_some() {
            if self.knowledge().has_majority() || !self.is_willing() {
                self.quorum.store_mut().into_iter().for_each(StoreEngine::cancel_order);
            }
            self.update_voter_mark();
            self.update_situation();
        }
    }

    /// Tells the engine whether this node is willing to vote, and whether it lacks a majority of willing voters (K3).
    pub(super) fn update_situation(&mut self) {
        let (now, interval) = (self.cx.now.boot, self.cx.config.interval);
        // However large the cluster is, the nodes that lack voters together read only a few times in an interval.
        let jitter = interval / 2 * self.membership.members.len() as u32;
        let view = self.quorum.view();
        let configuration = view.map(|view| view.electorate.since);
        let lacks = !view.is_some_and(|view| self.hears_willing_majority(view));
        let earlier = self.store.lacks_voters_at.filter(|_| lacks);
        self.store.lacks_voters_at = match earlier {
            Some((of, at)) if of == configuration || (of.is_none() && now < at) => Some((configuration, at)),
            _ => lacks.then(|| {
                (configuration, now + NO_MAJORITY_INTERVALS * interval + jitter.mul_f64(self.cx.rng.unit()))
            }),
        };
        let situation = Situation {
            addr: self.record().addr,
            willing: self.is_willing(),
            lacks_voters: self.store.lacks_voters_at.is_some_and(|(_, at)| now >= at),
            jitter,
        };
        self.quorum.store_mut().into_iter().for_each(|store| store.set_situation(situation));
    }

    fn is_willing(&self) -> bool {
        !self.is_leaving() && matches!(self.record().metadata.value(Metadata::VOTER), None | Some(NO_STORE))
    }

    fn hears_willing_majority(&self, view: &View) -> bool {
        let voters = &view.electorate.voters;
        let willing = voters.iter().enumerate().filter(|(at, (_, name))| {
            self.verdicts.in_touch.has(*at)
                && !self.detection.doubts(name.key())
                && self.voter_mark(name) != Some(NO_STORE)
        });
        2 * willing.count() > voters.len()
    }

    /// Publishes whether this node should be replaced as a voter (K6). A value that the user has set stays, except during a leave.
    pub(super) fn update_voter_mark(&mut self) {
        let unconfirmed = self.quorum.store().is_some_and(|store| store.is_unconfirmed(self.cx.now.boot));
        // Between two reads, such a node could give no voucher that ends within its grace period (K2).
        let grace = self.cx.config.store_grace;
        let is_too_short = |view: &View| view.vouch_for.get() + 2 * read_period(grace) > grace;
        let is_unfit =
            self.quorum.store().is_some() && self.quorum.view().is_some_and(|view| is_too_short(view));
        let current = self.record().metadata.value(Metadata::VOTER);
        let wanted = match current {
            _ if self.is_leaving() && self.is_voter() => Some(LEAVING),
            None | Some(NO_STORE | SHORT_GRACE) if unconfirmed && self.is_voter() => Some(NO_STORE),
            None | Some(NO_STORE | SHORT_GRACE) => is_unfit.then_some(SHORT_GRACE),
            Some(_) => return,
        };
        if wanted != current {
            let mut metadata = self.record().metadata.clone();
            // If the metadata is full, other voters replace this one only after it has stopped vouching.
            let changed = match wanted {
                Some(value) => metadata.set(Metadata::VOTER, value).is_ok(),
                None => metadata.remove(Metadata::VOTER),
            };
            if changed {
                self.membership.rewrite(&mut self.cx, |record| record.metadata = metadata);
            }
        }
    }
}
