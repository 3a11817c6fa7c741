//! The state machine: what comes in, what goes out, and what its parts share.

use std::sync::Arc;
use std::time::Duration;

use super::bootstrap::Bootstrap;
use super::catchup::Catchup;
use super::deferred::DeferredMessages;
use super::eviction::{Eviction, ObserverPolls};
use super::hard_state::{Durable, Journal, StorageState};
use super::leases::{Leases, RequestQueue};
use super::message::{Envelope, Message, Recipient};
use super::observations::Witness;
use super::output::{Output, Outputs};
use super::reconfig::Reconfig;
use super::register::{Desk, Register};
use super::settings::Settings;
use super::vouchers::{StandingState, Vouched, Vouching};
use crate::core::chain::{Delta, Epoch, GenesisId, View, VouchFor};
use crate::core::clock::Now;
use crate::core::event::Event;
use crate::core::identity::{Identity, StorageId};
use crate::core::paxos::{Paxos, RegisterMessage};
use crate::core::rng::Rng;
use crate::wire::Minor;

/// In a crowd, this node acts on messages so often in an interval at most.
const ACTS_MAX: u32 = 32;

/// One node's part in the quorum.
#[derive(Debug, Clone)]
pub struct Quorum<R = Paxos> {
    pub(super) identity: Identity,
    pub(super) settings: Settings,
    pub(super) now: Now,
    pub(super) journal: Journal,
    /// Fingerprints of the stored view and of the newest one.
    pub(super) hash: u64,
    pub(super) newest_hash: u64,
    pub(super) register: R,
    pub(super) deferred: DeferredMessages,
    pub(super) outputs: Outputs,
    pub(super) vouching: Vouching,
    pub(super) vouched: Vouched,
    pub(super) stand: StandingState,
    pub(super) bootstrap: Bootstrap,
    pub(super) cases: Eviction,
    pub(super) inquiries: ObserverPolls,
    pub(super) requests: RequestQueue,
    pub(super) reconfig: Reconfig,
    pub(super) leases: Leases,
    pub(super) catchup: Catchup,
    pub(super) rng: Rng,
    pub(super) refused: u64,
    /// Whether this node exchanges heartbeats with the voters all the time, not only for a lease.
    pub(super) renews: bool,
    /// Whether this node knows that its present life is over.
    pub(super) ended: bool,
    /// The view that has this life as dead, whether it is stored yet or not.
    pub(super) ends: Option<Epoch>,
    /// Whether this life, which was never in quorum, may be at or below the floor: dead and forgotten, or begun too
    /// low.
    pub(super) below_floor: bool,
    /// Whether a majority has ever vouched for this life.
    pub(super) was_in_quorum: bool,
    /// Whether this life has stored a view whose floor is below it, so that it did not begin too low.
    pub(super) above_floor: bool,
    /// The view with which the present floor was first stored here.
    pub(super) floor_since: Epoch,
    /// When this life began.
    pub(super) begun: Duration,
    /// When this node last did what follows from its input, and when to do so for what has come since, if that can wait.
    acted: Duration,
    act_due: Option<Duration>,
    /// Whether there are views that this release cannot follow. Then this node stays at the last one that it could, and takes no part
    /// in decisions.
    pub(super) outdated: bool,
}

/// What the quorum's state machine starts from.
#[derive(Debug)]
pub struct Start<R> {
    /// The identity of this process.
    pub identity: Identity,
    /// How the node takes part.
    pub settings: Settings,
    /// What was found on its disk.
    pub found: Durable,
    /// The engine that decides views.
    pub register: R,
    /// The seed of all random choices.
    pub rng_seed: u64,
}

/// Input.
impl<R: Register> Quorum<R> {
    /// Starts at `now`. A node whose storage id is all zero has no disk, and never votes.
    pub fn new(now: Now, start: Start<R>) -> Self {
        let Start { identity, settings, found, register, rng_seed } = start;
        let disk = identity.storage != StorageId::default();
        let vouching = Vouching::new(now.into(), found.vouch_for_max.map(VouchFor::get));
        let hash = found.view.as_ref().map_or(0, |view| view.hash());
        let outdated = found.view.as_ref().is_some_and(|view| view.level() > Minor::OURS);
        let mut rng = Rng::new(rng_seed);
        let mut quorum = Self {
            now,
            hash,
            newest_hash: hash,
            journal: Journal::new(found, disk),
            register,
            deferred: DeferredMessages::default(),
            outputs: Outputs::default(),
            vouched: Vouched::default(),
            stand: StandingState::default(),
            bootstrap: Bootstrap::default(),
            cases: Eviction::new(rng.word() as u32),
            inquiries: ObserverPolls::new(rng.word() as u32),
            requests: RequestQueue::default(),
            reconfig: Reconfig::new(now.into(), vouching.last()),
            vouching,
            leases: Leases::new(rng.word() >> 16),
            catchup: Catchup::default(),
            rng,
            refused: 0,
            renews: true,
            ended: false,
            ends: None,
            below_floor: false,
            was_in_quorum: false,
            above_floor: false,
            floor_since: Epoch::GENESIS,
            begun: now.boot,
            acted: Duration::ZERO,
            act_due: None,
            outdated,
            identity,
            settings,
        };
        if let Some(view) = quorum.journal.view().cloned() {
            quorum.note_own_eviction(&view);
            quorum.apply_own_eviction(&view);
            quorum.note_floor(None, &view);
            quorum.vouched.adopt(&view);
            quorum.register.rebase(now.boot);
        }
        quorum
    }

    /// Takes a message. A message that makes no sense is at most counted.
    pub fn handle_message(
        &mut self,
        now: Now,
        witness: &dyn Witness,
        sender: Recipient,
        envelope: &Envelope,
    ) {
        self.advance(now);
        let from = envelope.from;
        if !self.belongs(envelope) {
            self.refused += 1;
            return;
        }
        self.note_other_cluster(from, envelope);
        match &envelope.message {
            Message::Founding { founders, complete } => self.on_founding(sender, from, founders, *complete),
            Message::Misfounded { names } => self.on_misfounded(from, names),
            Message::Register { base, hash, message } => {
                self.on_register(sender, from, *base, *hash, message);
            }
            Message::Ask { question, subject } => self.on_ask(witness, sender, from, *question, subject),
            Message::Answer { question, subject, opinion } => {
                self.on_answer(from, *question, subject, *opinion);
            }
            Message::Certificate { subject, since } => self.on_certificate(from, subject, *since),
            Message::Inquire { question, subject } => self.on_inquire(witness, sender, *question, subject),
            Message::Testimony { question, opinion, silent_ms } => {
                let silent = Duration::from_millis(u64::from(*silent_ms));
                self.on_observer_reply(witness, sender, *question, (*opinion, silent));
            }
            Message::Sealed { epoch, certified } => self.on_sealed(from, *epoch, *certified),
            Message::Enlist => self.on_enlist(sender),
            Message::Enlisted { name } => self.on_enlisted(from, name),
            Message::Fetch { after, snapshot } => self.on_fetch(sender, *after, *snapshot),
            Message::Decided { epoch, before, delta } => self.on_decided(sender, *epoch, *before, delta),
            Message::Snapshot { epoch, hash, len, at, part } => {
                self.on_snapshot(sender, *epoch, *hash, (*len, *at), part);
            }
            Message::Request { owner, number, wish } => {
                self.on_request(witness, sender, owner, *number, wish);
            }
            Message::Denied { number, reason } => self.on_denied(*number, *reason),
        }
        // In a crowd there are hundreds of cases to look at, and thousands of messages about them.
        let soon = self.acted + self.settings.interval / ACTS_MAX;
        if self.cases.is_mass_failure() && self.now.boot < soon {
            self.act_due = Some(soon);
        } else {
            self.act(witness);
        }
    }

    /// Lets time pass, and looks at the node's present opinions.
    ///
    /// Call this at [`poll_timeout`](Self::poll_timeout), once in every interval, and whenever an opinion has changed.
    pub fn handle_timeout(&mut self, now: Now, witness: &dyn Witness) {
        self.advance(now);
        self.vouching.forget(now.into());
        self.found(witness);
        self.report_missing_founders(witness);
        self.update_rounds(witness);
        self.advance_polls(witness);
        self.run_register(|register, desk| register.handle_timeout(desk));
        self.act(witness);
    }

    /// Takes the outcome of the write that [`poll_write`](Self::poll_write) began. `good` is false if it failed.
    pub fn handle_written(&mut self, now: Now, witness: &dyn Witness, good: bool) {
        self.advance(now);
        let before = self.journal.view().cloned();
        if !good {
            self.outputs.forget_unwritten(self.journal.written_version());
        }
        self.journal.on_written(good);
        if !good {
            self.emit(Event::StorageFailed);
        }
        self.on_stored(before.as_deref());
        self.replay_deferred();
        self.act(witness);
    }

    /// Treats the disk as failed, because others remember a later state of it (I3). This node promises nothing any
    /// more.
    pub fn distrust_disk(&mut self) {
        let before = self.journal.view().cloned();
        self.outputs.forget_unwritten(self.journal.written_version());
        self.journal.give_up();
        self.on_stored(before.as_deref());
    }

    /// Takes a reading of the clocks. This comes before any input, so that input cannot renew what has already run out.
    pub fn advance(&mut self, now: Now) {
        self.now = now;
        self.update_standing();
    }

    /// Notes that this process did not run for `length`. What it did not hear meanwhile is no silence of others (S8).
    pub fn stalled(&mut self, length: Duration) {
        self.cases.stalled(length);
    }

    /// Does what follows from the latest input.
    fn act(&mut self, witness: &dyn Witness) {
        (self.acted, self.act_due) = (self.now.boot, None);
        self.certify(witness);
        self.certify_seal();
        self.send_requests();
        self.propose(witness);
        self.update_standing();
    }
}

/// Output.
impl<R: Register> Quorum<R> {
    /// The next output that may leave.
    pub fn poll_output(&mut self) -> Option<Output> {
        self.outputs.pop(self.journal.written_version())
    }

    /// The next state to write. [`handle_written`](Self::handle_written) must follow.
    pub fn poll_write(&mut self) -> Option<&Durable> {
        self.journal.poll_write()
    }

    /// When to call [`handle_timeout`](Self::handle_timeout), if not before.
    pub fn poll_timeout(&self) -> Option<Duration> {
        // The register rests while the next view is being written.
        let register = self.deciding().and_then(|_| self.register.poll_timeout());
        let due = [
            register,
            self.cases.due(),
            self.inquiries.due(),
            self.leases.due(),
            self.stand.due(),
            self.reconfig.due(),
            self.requests.due(),
            self.act_due,
        ];
        due.into_iter().flatten().min()
    }
}

/// What the parts share.
impl<R: Register> Quorum<R> {
    /// The view that this node has stored.
    pub fn view(&self) -> Option<&Arc<View>> {
        self.journal.view()
    }

    /// How many messages were refused.
    pub fn refused(&self) -> u64 {
        self.refused
    }

    /// Whether the disk has failed, so that this node neither votes nor vouches.
    pub fn is_broken(&self) -> bool {
        self.journal.is_broken()
    }

    /// Whether this node has storage to back its promises, and whether that has failed.
    pub fn storage(&self) -> StorageState {
        self.journal.storage()
    }

    /// The stored view, if this node votes under it.
    pub(super) fn voting(&self) -> Option<&Arc<View>> {
        let may = !self.is_broken() && !self.outdated;
        self.view().filter(|view| may && view.electorate.votes(&self.identity.storage))
    }

    /// The stored view, if this node votes under it and knows of no later one.
    pub(super) fn deciding(&self) -> Option<&Arc<View>> {
        self.voting().filter(|view| self.journal.newest_epoch() == Some(view.epoch))
    }

    pub(super) fn emit(&mut self, event: Event) {
        self.outputs.push(Output::Event(event), 0);
    }

    /// Sends a message once all changes so far are durable.
    pub(super) fn send(&mut self, to: Recipient, message: Message) {
        self.outputs.push(Output::Send { to, message }, self.journal.version());
    }

    /// Sends a message to every voter, this one included.
    pub(super) fn send_voters(&mut self, view: &View, message: &Message) {
        for &voter in view.electorate.voters.keys() {
            self.send(Recipient::Voter(voter), message.clone());
        }
    }

    /// Whether a message belongs to this node's history, or is of a kind that is heard regardless.
    fn belongs(&self, envelope: &Envelope) -> bool {
        match (&envelope.message, self.view()) {
            (
                Message::Founding { .. }
                | Message::Misfounded { .. }
                | Message::Enlist
                | Message::Fetch { .. },
                _,
            ) => true,
            (Message::Inquire { .. } | Message::Snapshot { .. } | Message::Decided { .. }, None) => true,
            // An observer may have just joined and have no view yet. The question's number shows that its answer is
            // meant.
            (Message::Testimony { .. }, Some(_)) if envelope.genesis == GenesisId(0) => true,
            (_, Some(view)) => envelope.genesis == view.genesis,
            (_, None) => false,
        }
    }

    /// Puts a message into an envelope with this node's history and disk.
    pub fn envelope(&self, message: Message) -> Envelope {
        let genesis = self.view().map_or(GenesisId(0), |view| view.genesis);
        Envelope { genesis, from: self.identity.storage, message }
    }

    fn on_register(
        &mut self,
        sender: Recipient,
        from: StorageId,
        base: Epoch,
        hash: u64,
        message: &RegisterMessage,
    ) {
        let Some(view) = self.voting() else { return };
        let (stored, settled) = (view.epoch, self.deciding().is_some());
        if base < stored {
            // The sender lacks what has been decided since.
            if self.view().is_some_and(|view| view.electorate.vouches(&from)) {
                self.serve(sender, Some(base));
            }
        } else if base > stored {
            self.deferred.keep(from, base, hash, message);
            if self.journal.newest_epoch() < Some(base) {
                self.fetch(sender);
            }
        } else if settled && hash == self.hash {
            self.run_register(|register, desk| register.handle_message(desk, from, message));
        }
    }

    /// Hands the register what was said about the view that has just been stored. Whoever decided it was ready a little earlier,
    /// and would repeat its question only much later.
    fn replay_deferred(&mut self) {
        let Some(stored) = self.deciding().map(|view| view.epoch) else { return };
        for (from, hash, message) in self.deferred.take(stored) {
            if hash == self.hash {
                self.run_register(|register, desk| register.handle_message(desk, from, &message));
            }
        }
    }

    /// Lets the register work. If it decides a delta, takes that in and tells the others.
    pub(super) fn run_register(&mut self, work: impl FnOnce(&mut R, &mut Desk<'_>) -> Option<Delta>) {
        let Some(view) = self.deciding().cloned() else { return };
        let mut desk = Desk {
            now: self.now.boot,
            view: &view,
            hash: self.hash,
            own: self.identity.storage,
            incarnation: self.identity.incarnation,
            journal: &mut self.journal,
            outputs: &mut self.outputs,
            rng: &mut self.rng,
        };
        if let Some(delta) = work(&mut self.register, &mut desk) {
            self.learn(&delta, true);
        }
    }

    /// Proposes the first delta that is ripe, if there is one. Verdicts go first (D2).
    fn propose(&mut self, witness: &dyn Witness) {
        // Whoever cannot propose now need not wake for a lease that is left to somebody.
        self.requests.reserved = None;
        let Some(view) = self.voting().cloned() else { return };
        if !self.journal.is_settled() || self.register.is_busy(self.now.boot) {
            return;
        }
        let applies = |delta: &Delta| view.after(delta).is_ok();
        let delta = self.next_eviction(&view, witness).filter(applies);
        let delta = delta.or_else(|| self.next_suspension_change(&view, witness).filter(applies));
        let delta = delta.or_else(|| self.next_reconfig(&view, witness).filter(applies));
        let delta = delta.or_else(|| self.next_request(&view, witness).filter(applies));
        if let Some(delta) = delta {
            self.run_register(|register, desk| register.propose(desk, delta));
        }
    }

    /// This voter's rank: the number of voters before it that it trusts and that are not suspended (D4).
    pub(super) fn rank(&self, view: &View, witness: &dyn Witness) -> u32 {
        let before =
            view.electorate.voters.iter().take_while(|(storage, _)| **storage < self.identity.storage);
        let well =
            before.filter(|(storage, name)| !view.suspended.contains(name) && witness.trusts(storage, name));
        well.count() as u32
    }

    /// How long a node must have been deaf or isolated to count as silent: W (T4).
    pub(super) fn deaf_after(&self) -> Duration {
        let voucher = self.view().map_or(Duration::ZERO, |view| view.vouch_for.get());
        self.settings.deaf_after.max(voucher)
    }

    /// How long a voter of this rank waits for those before it to act.
    pub(super) fn rank_delay(&self, rank: u32) -> Duration {
        self.settings.ballot_timeout * rank
    }
}
