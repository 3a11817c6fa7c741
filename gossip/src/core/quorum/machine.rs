//! The state machine, which owns the parts of the quorum and routes messages, timers and new views
//! to them.

use std::sync::Arc;
use std::time::Duration;

use super::bootstrap::Bootstrap;
use super::catchup::Catchup;
use super::context::Context;
use super::deferred::DeferredMessages;
use super::eviction::opinion::Evidence;
use super::eviction::rounds::Eviction;
use super::exits::Exits;
use super::hard_state::{Durable, HardState};
use super::leases::holder::Leases;
use super::leases::requests::{Request, RequestQueue};
use super::message::{Envelope, Message, Recipient};
use super::observations::Observations;
use super::output::{Output, Outputs};
use super::reconfig::Reconfig;
use super::register::{Register, RegisterContext};
use super::settings::Settings;
use super::store::StoreEngine;
use super::vouchers::Vouchers;
use crate::codec::Minor;
use crate::core::context::rng::Rng;
use crate::core::events::event::Event;
use crate::core::paxos::{Paxos, RegisterMessage};
use crate::core::types::exit_notice::ExitNotice;
use crate::core::types::identity::{Identity, StorageId};
use crate::core::types::time::Now;
use crate::core::view::{ClusterId, Delta, Epoch, View};

/// With a backlog, messages trigger at most this many evaluations of the rules in one interval. It
/// is a round figure: fewer would delay each step of a verdict, and more would spend the voter's
/// CPU on scanning its rounds.
const EVALUATIONS_MAX: u32 = 32;

/// One node's part in the quorum: its view, its quorum status and its leases.
///
/// A driver reads it through [`Node::quorum`](crate::core::Node::quorum). The answers are as of the
/// last call to the node that took a time.
#[derive(Debug, Clone)]
pub struct Quorum<R = Paxos> {
    pub(super) cx: Context,
    pub(super) register: R,
    /// If present, it decides the views, and the register and the bootstrap are unused.
    pub(super) store: Option<Box<StoreEngine>>,
    pub(super) deferred: DeferredMessages,
    pub(super) bootstrap: Bootstrap,
    pub(super) catchup: Catchup,
    pub(super) eviction: Eviction,
    pub(super) vouchers: Vouchers,
    pub(super) leases: Leases,
    pub(super) requests: RequestQueue,
    pub(super) reconfig: Reconfig,
    /// When the rules were last evaluated, and when a postponed evaluation is due.
    evaluated: Duration,
    evaluation_due: Option<Duration>,
}

/// The initial state of a [`Quorum`].
#[derive(Debug)]
pub struct Start<R> {
    /// The identity of this process.
    pub identity: Identity,
    /// The node's settings.
    pub settings: Settings,
    /// The state that was read from storage.
    pub found: Durable,
    /// The engine that decides views.
    pub register: R,
    /// The seed of all random choices.
    pub rng_seed: u64,
}

// The inputs and outputs, for a simulator that drives a `Quorum` without a `Node`.
#[doc(hidden)]
impl<R: Register> Quorum<R> {
    /// Starts at `now`. A node whose storage id is all zero has no storage, and never votes.
    pub fn new(now: Now, start: Start<R>) -> Self {
        let Start { identity, settings, found, mut register, rng_seed } = start;
        let hash = found.view.as_ref().map_or(0, |view| view.hash());
        let mut cx = Context {
            now,
            started: now.boot,
            hash,
            newest_hash: hash,
            outdated: found.view.as_ref().is_some_and(|view| view.cluster_version() > Minor::LEVEL),
            hard_state: HardState::new(found, identity.storage != StorageId::default()),
            outputs: Outputs::default(),
            rng: Rng::new(rng_seed),
            exits: Exits::default(),
            duplicate: false,
            has_store: false,
            round_trip: Duration::ZERO,
            refused: 0,
            identity,
            settings,
        };
        if cx.view().is_some() {
            register.rebase(now.boot);
        }
        let vouchers = Vouchers::new(&cx);
        Self {
            register,
            store: None,
            deferred: DeferredMessages::default(),
            bootstrap: Bootstrap::default(),
            catchup: Catchup::default(),
            // The numbers of queries, polls and requests start at random, so that replies to a
            // previous incarnation match nothing.
            eviction: Eviction::new(cx.rng.word() as u32, cx.rng.word() as u32),
            leases: Leases::new(cx.rng.word() >> 16),
            requests: RequestQueue::default(),
            reconfig: Reconfig::new(now.into(), vouchers.given().last()),
            vouchers,
            cx,
            evaluated: Duration::ZERO,
            evaluation_due: None,
        }
    }

    /// Handles a message. An invalid message is ignored, and may be counted as refused.
    pub fn handle_message(
        &mut self,
        now: Now,
        observations: &dyn Observations,
        sender: Recipient,
        envelope: &Envelope,
    ) {
        self.advance(now);
        if !self.accepts(envelope) {
            self.cx.refused += 1;
            return;
        }
        // This comes first, so that no message completes a list that it has itself shown to be void
        // (I1).
        self.bootstrap.note_other_cluster(&self.cx, envelope);
        self.dispatch(observations, sender, envelope);
        // A backlog means hundreds of suspicion rounds to evaluate, and thousands of messages about
        // them.
        let soon = self.evaluated + self.cx.settings.interval / EVALUATIONS_MAX;
        if self.eviction.has_backlog() && now.boot < soon {
            self.evaluation_due = Some(soon);
        } else {
            self.evaluate(observations);
        }
    }

    /// Handles timers, and reads the node's current opinions.
    ///
    /// Call this at [`poll_timeout`](Self::poll_timeout), once in every interval, and whenever an
    /// opinion has changed.
    pub fn handle_timeout(&mut self, now: Now, observations: &dyn Observations) {
        self.advance(now);
        self.vouchers.forget_expired(now.into());
        self.cx.update_round_trip(observations);
        if let Some(view) = self.cx.hard_state.view() {
            self.cx.exits.prune(view);
        }
        if self.store.is_none() {
            let before = self.cx.view().cloned();
            self.bootstrap.handle_timeout(&mut self.cx, observations);
            self.on_stored(before.as_deref());
            self.bootstrap.report_missing(&mut self.cx, observations, !self.leases.is_idle());
        }
        // Most nodes do not vote, and this runs in each of their intervals.
        if self.cx.voting().is_some() || self.eviction.sizes() != (0, 0) {
            let evidence = Evidence { observations, vouchers: &self.vouchers };
            self.eviction.update_rounds(&mut self.cx, evidence);
            self.eviction.advance_polls(&mut self.cx, evidence);
        }
        self.run_register(|register, cx| register.handle_timeout(cx));
        self.evaluate(observations);
    }

    /// Handles a report that a process has ended (X1). Update `observations` first, so that it no
    /// longer trusts that process.
    pub fn handle_exit(&mut self, now: Now, observations: &dyn Observations, notice: &ExitNotice) {
        self.advance(now);
        // This process evidently runs, whatever a notice says.
        if notice.process == self.cx.identity {
            return;
        }
        let Some(view) = self.cx.view().cloned() else { return };
        let is_new = self.cx.exits.record(notice, &view, now.boot);
        if !is_new {
            return;
        }
        if notice.frees_leases {
            self.vouchers.void(&notice.process);
            self.eviction.defer_round(&self.cx, &view, &notice.process);
        }
        self.handle_timeout(now, observations);
    }

    /// Handles the outcome of the write that [`poll_write`](Self::poll_write) began. `succeeded` is
    /// false if it failed.
    pub fn handle_written(&mut self, now: Now, observations: &dyn Observations, succeeded: bool) {
        self.advance(now);
        let before = self.cx.view().cloned();
        if !succeeded {
            // Giving up on the storage releases all waiting outputs, so the messages that rely on
            // this write must go first (P1).
            self.cx.outputs.forget_unwritten(self.cx.hard_state.written_version());
            self.cx.emit(Event::StorageFailed);
        }
        self.cx.hard_state.on_written(succeeded);
        self.on_stored(before.as_deref());
        self.replay_deferred();
        self.evaluate(observations);
    }

    /// Treats the storage as failed, because other nodes show that it was rolled back (I3). This
    /// node no longer votes or vouches.
    #[doc(alias = "distrust_disk")]
    pub fn disable_storage(&mut self) {
        let before = self.cx.view().cloned();
        self.cx.outputs.forget_unwritten(self.cx.hard_state.written_version());
        self.cx.hard_state.give_up();
        self.on_stored(before.as_deref());
    }

    /// Takes a reading of the clocks. This precedes any input, so that input cannot renew what has
    /// already expired.
    pub fn advance(&mut self, now: Now) {
        self.cx.now = now;
        self.update_status();
    }

    /// The next output that may leave.
    pub fn poll_output(&mut self) -> Option<Output> {
        let output = self.cx.outputs.pop(self.cx.hard_state.written_version());
        debug_assert!(
            match &output {
                Some(Output::Adopted { view, .. }) =>
                    self.cx.view().is_some_and(|stored| stored.epoch >= view.epoch),
                Some(Output::Send { message: Message::Founding { .. }, .. }) =>
                    self.cx.hard_state.stored().founders.is_some(),
                _ => true,
            },
            "a view or a list of initial voters leaves only after it was written (section 14)"
        );
        output
    }

    /// The next state to write. [`handle_written`](Self::handle_written) must follow.
    pub fn poll_write(&mut self) -> Option<&Durable> {
        self.cx.hard_state.poll_write()
    }

    /// The latest time at which to call [`handle_timeout`](Self::handle_timeout).
    pub fn poll_timeout(&self) -> Option<Duration> {
        // The register is paused while the next view is being written.
        let is_running = self.cx.deciding().is_some() && self.store.is_none();
        let register = if is_running { self.register.poll_timeout() } else { None };
        let timers = [
            register,
            self.eviction.due(),
            self.reconfig.due(),
            self.requests.due(),
            self.cx.exits.due(),
            self.leases.due(),
            self.vouchers.due(),
            self.evaluation_due,
        ];
        timers.into_iter().flatten().min()
    }

    /// Whether a message is from this node's cluster, or is of a kind that is accepted from any
    /// cluster.
    fn accepts(&self, envelope: &Envelope) -> bool {
        use Message::{Decided, Enlist, Fetch, Founding, Inquire, Misfounded, Snapshot, Testimony};
        match (&envelope.message, self.cx.view()) {
            // These are sent before the two nodes are known to share a cluster id.
            (Founding { .. } | Misfounded { .. } | Enlist | Fetch { .. }, _) => true,
            (Inquire { .. } | Snapshot { .. } | Decided { .. }, None) => true,
            // An observer that has just joined may have no view yet. The number of the poll
            // identifies its reply.
            (Testimony { .. }, Some(_)) if envelope.genesis == ClusterId(0) => true,
            (_, view) => view.is_some_and(|view| envelope.genesis == view.genesis),
        }
    }

    fn dispatch(
        &mut self,
        observations: &dyn Observations,
        sender: Recipient,
        envelope: &Envelope,
    ) {
        let cx = &mut self.cx;
        let from = envelope.from;
        let evidence = Evidence { observations, vouchers: &self.vouchers };
        match envelope.message {
            // With a store there is neither a bootstrap nor Paxos, so the sender is misconfigured.
            Message::Founding { .. } | Message::Register { .. } if self.store.is_some() => {
                cx.refused += 1;
            }
            Message::Decided { epoch, .. } | Message::Snapshot { epoch, .. }
                if !cx.may_follow(epoch) =>
            {
                cx.refused += 1;
            }
            // Otherwise nodes that stop and start again could pass a dead cluster's view among
            // themselves for ever (K8).
            Message::Fetch { .. }
                if self.store.as_ref().is_some_and(|store| store.lacks_own_cluster()) => {}
            Message::Founding { ref founders, complete } => {
                let before = cx.view().cloned();
                self.bootstrap.on_announcement(cx, sender, from, founders, complete);
                self.on_stored(before.as_deref());
            }
            Message::Misfounded { ref names }
                if Bootstrap::is_duplicate(cx, envelope.genesis, names) =>
            {
                cx.duplicate = true;
                cx.emit(Event::DuplicateCluster { genesis: envelope.genesis });
                self.vouchers.drop_received(cx, &mut self.leases);
            }
            Message::Misfounded { ref names } => self.bootstrap.on_conflict(cx, from, names),
            Message::Register { base, hash, ref message } => {
                self.on_register(sender, from, base, hash, message);
            }
            Message::Ask { question, ref subject } => {
                self.eviction.on_query(cx, evidence, (sender, question), from, subject);
            }
            Message::Answer { question, ref subject, opinion } => {
                self.eviction.on_answer(cx, from, question, subject, opinion);
            }
            Message::Certificate { ref subject, since } => {
                self.eviction.on_certificate(cx, from, subject, since);
            }
            Message::Inquire { question, ref subject } => {
                evidence.answer_poll(cx, sender, question, subject);
            }
            Message::Testimony { question, opinion, silent_ms } => {
                let silent = Duration::from_millis(u64::from(silent_ms));
                self.eviction.on_observer_reply(cx, evidence, sender, question, (opinion, silent));
            }
            Message::Sealed { epoch, certified } => {
                self.reconfig.on_progress(cx, from, epoch, certified);
            }
            Message::Enlist => match &mut self.store {
                Some(store) => store.on_enlist(cx, sender),
                None => Reconfig::on_enlist(cx, sender),
            },
            Message::Enlisted { ref name } => {
                if let Some(store) = &mut self.store {
                    store.on_enlisted(&from);
                }
                self.reconfig.on_enlisted(cx, from, name);
            }
            Message::Fetch { after, snapshot } => {
                self.catchup.on_fetch(cx, sender, after, snapshot);
            }
            Message::Decided { epoch, before, ref delta } => {
                let is_next = self.catchup.accepts_decision(cx, sender, (epoch, before), delta);
                if is_next {
                    self.learn(delta, false);
                } else if let Some(store) = &mut self.store
                    && cx.hard_state.newest_epoch().map(Epoch::next) == Some(epoch)
                {
                    // The decision follows another view of the same epoch, so the store was
                    // restored.
                    store.read_again();
                }
            }
            Message::Snapshot { epoch, hash, len, at, ref part } => {
                let cluster = self.bootstrap.bound_cluster(cx);
                if let Some(view) =
                    self.catchup.on_part(cx, sender, (epoch, hash, len), at, part, cluster)
                {
                    self.adopt_snapshot(view);
                }
            }
            Message::Request { ref owner, number, wish: ref kind } => {
                let request =
                    Request { owner: owner.clone(), number, kind: kind.clone(), from: sender };
                self.requests.on_request(
                    cx,
                    observations,
                    &mut self.catchup,
                    &mut self.reconfig,
                    request,
                );
            }
            Message::Denied { number, reason } => self.leases.on_denied(cx, number, reason),
        }
    }

    /// Applies the rules to the state that the latest input has left.
    pub(super) fn evaluate(&mut self, observations: &dyn Observations) {
        self.evaluated = self.cx.now.boot;
        self.evaluation_due = None;
        self.eviction.certify(&mut self.cx, Evidence { observations, vouchers: &self.vouchers });
        self.reconfig.announce_progress(&mut self.cx);
        self.leases.choose_first_voter(&self.cx, observations);
        self.leases.send_requests(&mut self.cx, self.vouchers.quorum_status());
        self.propose(observations);
        self.update_status();
    }

    pub(super) fn update_status(&mut self) {
        self.vouchers.update_status(&mut self.cx, &mut self.leases);
    }
}

/// Consensus.
impl<R: Register> Quorum<R> {
    /// Proposes the first delta that is ready, if there is one.
    fn propose(&mut self, observations: &dyn Observations) {
        // A voter that cannot propose now need not wake up when a reservation ends.
        self.requests.clear_timer();
        self.eviction.clear_timer();
        self.cx.exits.set_due(None);
        let may_decide = self.run_store(observations);
        let Some(view) = self.cx.voting().cloned() else { return };
        if !may_decide
            || !self.cx.hard_state.is_settled()
            || self.register.is_busy(self.cx.now.boot)
        {
            return;
        }
        let Some(delta) = self.next_delta(observations, &view) else { return };
        match &mut self.store {
            Some(store) => store.propose(&self.cx, delta),
            None => self.run_register(|register, cx| register.propose(cx, delta)),
        }
    }

    /// The ready delta with the highest priority. Verdicts go before changes of voters, and those
    /// before requests (D2).
    fn next_delta(&mut self, observations: &dyn Observations, view: &View) -> Option<Delta> {
        let cx = &mut self.cx;
        let evidence = Evidence { observations, vouchers: &self.vouchers };
        let applies = |delta: &Delta| {
            view.after(delta).is_ok() && self.store.iter().all(|store| store.allows(delta))
        };
        // A failover must not wait for the verdicts on the rest of a lost zone.
        if let Some(grant) = self.requests.next_failover(cx, observations, view).filter(applies) {
            return Some(grant);
        }
        // With a backlog, suspensions go before evictions, because they take members out of service
        // (M3). The view has room for only so many, so they cannot starve the evictions.
        if self.eviction.has_backlog()
            && let Some(verdict) = self.eviction.next_suspension(cx, evidence, view).filter(applies)
        {
            return Some(verdict);
        }
        if let Some(eviction) = self.eviction.next_eviction(cx, evidence, view).filter(applies) {
            return Some(eviction);
        }
        if let Some(release) = Eviction::next_release(cx, evidence, view).filter(applies) {
            return Some(release);
        }
        if let Some(verdict) = self.eviction.next_suspension(cx, evidence, view).filter(applies) {
            return Some(verdict);
        }
        if let Some(step) = self.reconfig.next_delta(cx, observations, view).filter(applies) {
            return Some(step);
        }
        let urgent =
            |cx: &Context| view.electorate.next.is_some() || self.eviction.is_pending(cx, view);
        self.requests.next_delta(cx, observations, view, urgent).filter(applies)
    }

    fn on_register(
        &mut self,
        sender: Recipient,
        from: StorageId,
        base: Epoch,
        hash: u64,
        message: &RegisterMessage,
    ) {
        let Some(view) = self.cx.voting() else { return };
        if base < view.epoch {
            // The sender lacks the decisions since then.
            if view.electorate.vouches(&from) {
                self.catchup.serve(&mut self.cx, sender, Some(base));
            }
        } else if base > view.epoch {
            // This voter may be writing that view just now. It must not reply before it has stored
            // it (P2).
            self.deferred.keep(from, base, hash, message);
            if self.cx.hard_state.newest_epoch() < Some(base) {
                self.catchup.fetch(&mut self.cx, sender);
            }
        } else if hash == self.cx.hash {
            self.run_register(|register, cx| register.handle_message(cx, from, message));
        }
    }

    /// Passes on the deferred messages about the view that has just been stored. The voter that
    /// decided the view stored it slightly earlier, and would retransmit only much later.
    fn replay_deferred(&mut self) {
        let Some(stored) = self.cx.deciding() else { return };
        for (from, hash, message) in self.deferred.take(stored.epoch) {
            if hash == self.cx.hash {
                self.run_register(|register, cx| register.handle_message(cx, from, &message));
            }
        }
    }

    /// Calls the register if this node may vote on the next view, and adopts the delta that it
    /// decides, if any.
    fn run_register(
        &mut self,
        work: impl FnOnce(&mut R, &mut RegisterContext<'_>) -> Option<Delta>,
    ) {
        if self.store.is_some() {
            return;
        }
        let Some(view) = self.cx.deciding().cloned() else { return };
        let mut cx = RegisterContext {
            now: self.cx.now.boot,
            view: &view,
            hash: self.cx.hash,
            own: self.cx.identity.storage,
            incarnation: self.cx.identity.incarnation,
            journal: &mut self.cx.hard_state,
            outputs: &mut self.cx.outputs,
            rng: &mut self.cx.rng,
        };
        if let Some(delta) = work(&mut self.register, &mut cx) {
            self.learn(&delta, true);
        }
    }
}

/// New views.
impl<R: Register> Quorum<R> {
    /// Applies a decided delta to the newest view.
    pub(super) fn learn(&mut self, delta: &Delta, decided_here: bool) {
        if let Some(view) = self.catchup.append(&mut self.cx, delta) {
            self.adopt(view, decided_here);
        }
        if let Some(next) = self.catchup.take_early(&self.cx) {
            self.learn(&next, false);
        }
    }

    /// Adopts a verified snapshot. If the low-water mark has passed this incarnation, the skipped
    /// views may have evicted it.
    pub(super) fn adopt_snapshot(&mut self, view: View) {
        let floor_before = self.cx.newest_view().and_then(|view| view.floor);
        let mut too_low = false;
        if view.floor > floor_before && view.floor >= Some(self.cx.identity.incarnation) {
            // Deltas would show whether this incarnation was evicted, and so may save it.
            let waits = self.catchup.prefers_deltas(&self.cx, &view);
            if waits {
                return;
            }
            too_low = self.vouchers.on_floor_passed_unseen(&mut self.cx, &mut self.leases);
        }
        let floor = view.floor;
        // The log must have no gaps, and its decisions do not lead to this view.
        self.catchup.clear_log();
        self.adopt(Arc::new(view), false);
        if too_low && let Some(floor) = floor {
            self.cx.push(Output::BelowFloor { floor });
        }
    }

    /// Puts a view into the hard state. It takes effect once it is persisted.
    fn adopt(&mut self, view: Arc<View>, decided_here: bool) {
        let stored = self.cx.view().cloned();
        let before = self.cx.newest_view().cloned();
        debug_assert!(
            before
                .as_ref()
                .is_none_or(|before| before.genesis == view.genesis && before.epoch <= view.epoch),
            "a node follows one cluster, and never returns to an earlier view (I1, S1)"
        );
        self.cx.newest_hash = view.hash();
        self.vouchers.on_learned(&self.cx, &view);
        self.catchup.on_learned();
        // One write stores the view, drops the ballots about its predecessor (P2) and raises the
        // longest lease length (V3).
        self.cx.hard_state.change(|durable| {
            durable.vouch_for_max =
                durable.vouch_for_max.max(Some(view.vouch_for.at(Minor::FIRST)));
            durable.ballots = Default::default();
            durable.view = Some(view.clone());
        });
        self.cx.push(Output::Adopted { view, before, decided_here });
        // Without storage the view counts as written at once.
        self.on_stored(stored.as_deref());
    }

    /// Notifies all parts if the stored view is no longer `before`.
    fn on_stored(&mut self, before: Option<&View>) {
        let Some(view) = self.cx.view() else { return };
        debug_assert!(
            Some(view.epoch) <= self.cx.hard_state.newest_epoch(),
            "the stored view is never newer than the newest (section 14)"
        );
        if before.is_some_and(|before| before.epoch == view.epoch) {
            return;
        }
        let view = view.clone();
        let cx = &mut self.cx;
        let now = cx.now.boot;
        // Hashing a view is expensive, and the stored one is usually the newest.
        cx.hash = if cx.hard_state.newest_epoch() == Some(view.epoch) {
            cx.newest_hash
        } else {
            view.hash()
        };
        self.vouchers.on_stored(cx, before, &view);
        self.register.rebase(now);
        self.eviction.on_stored(before, &view, now);
        self.requests.on_stored(before, &view, now);
        if before.is_none_or(|before| before.electorate.since != view.electorate.since) {
            self.reconfig = Reconfig::new(cx.now.into(), self.vouchers.given().last());
            self.reconfig.start(&view, now);
        }
        // The status comes first, because a grant is accepted only in quorum (T1).
        self.update_status();
        self.leases.on_stored(&mut self.cx, &view, self.vouchers.quorum_status());
    }
}
