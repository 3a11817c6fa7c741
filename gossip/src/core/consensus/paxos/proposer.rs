//! The proposer of single-decree Paxos, with its retries and backoff.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use super::acceptor::Acceptor;
use super::ballot::{Ballot, RegisterMessage, Round};
use super::round_zero;
use crate::core::context::rng::Rng;
use crate::core::types::identity::{Incarnation, StorageId};
use crate::core::types::view::{Delta, View, majority};

/// The context of one call into the engine.
#[derive(Debug)]
pub(crate) struct PaxosContext<'a> {
    /// The time, on the clock that timers use.
    pub(crate) now: Duration,
    /// This voter's stored view, whose successor is being decided.
    pub(crate) view: &'a View,
    /// The storage id of this voter.
    pub(crate) own: StorageId,
    /// The current incarnation of this voter.
    pub(crate) incarnation: Incarnation,
    /// What this voter has promised and accepted. Owned if the engine has changed it.
    pub(crate) ballots: Cow<'a, Acceptor>,
    /// The messages to send once any change to `ballots` is durable (P1).
    pub(crate) messages: Vec<(StorageId, RegisterMessage)>,
    /// Randomness for the backoff.
    pub(crate) rng: &'a mut Rng,
}

impl PaxosContext<'_> {
    fn send_all(&mut self, message: &RegisterMessage, wanted: impl Fn(&StorageId) -> bool) {
        for voter in self.view.voter_config.voters.keys() {
            if wanted(voter) {
                self.messages.push((*voter, message.clone()));
            }
        }
    }
}

/// The Paxos engine of one voter.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Paxos {
    timeout: Duration,
    phase: Phase,
    /// The highest round seen.
    round: Round,
    /// The number of consecutive failed ballots. Each doubles the backoff.
    failed_ballots: u32,
    /// How often this phase's request was repeated within the first timeout.
    retransmits: u32,
    /// When this voter's latest ballot began, and when that got its proposal.
    began: Duration,
    proposed_at: Duration,
    /// How long the other voters took to beat a ballot of this one, or to decide the last view.
    reply_time: Duration,
    /// How long this voter's writes take.
    write_time: Duration,
    /// When this voter last granted a request of another.
    granted_at: Duration,
    /// Whether that voter does not hear this one, so that its repetitions show no slow disk.
    is_rival_deaf: bool,
    /// The end of the backoff, or of the wait for another voter's ballot. This voter starts no
    /// ballot before then.
    not_before: Duration,
    /// When to retransmit a request, or to recover an accepted value whose decision never arrived.
    due: Option<Duration>,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
enum Phase {
    Idle,
    Preparing {
        ballot: Ballot,
        /// What to propose if no promise reports an accepted value. It expires, and the ballot
        /// then waits for the next one.
        proposal: Option<Delta>,
        promises: BTreeMap<StorageId, Option<(Ballot, Delta)>>,
    },
    Accepting {
        ballot: Ballot,
        value: Delta,
        accepted: BTreeSet<StorageId>,
    },
}

impl Paxos {
    /// Creates an engine with this ballot timeout, which is the unit of its retransmissions and
    /// waits.
    pub fn new(timeout: Duration) -> Self {
        Self {
            timeout,
            phase: Phase::Idle,
            round: Round::default(),
            failed_ballots: 0,
            retransmits: 0,
            began: Duration::ZERO,
            proposed_at: Duration::ZERO,
            reply_time: Duration::ZERO,
            write_time: Duration::ZERO,
            granted_at: Duration::ZERO,
            is_rival_deaf: false,
            not_before: Duration::ZERO,
            due: None,
        }
    }

    /// How often a request is sent within the first timeout, so that a lost datagram costs only a
    /// fraction of it. More would mostly repeat requests whose replies are still on their way.
    const SENDS_PER_TIMEOUT: u32 = 3;
    /// After this many timeouts, a proposal without the promises of a majority expires, as it may
    /// not be justified any more (P5).
    const PROPOSAL_TIMEOUTS: u32 = 8;
    /// For how many timeouts a voter leaves the next step to the proposer whose request it has just
    /// granted. That allows one for each phase. With less, distant voters beat each other's
    /// ballots. More delays the recovery from a dead proposer.
    const YIELD_TIMEOUTS: u32 = 2;
    /// That wait goes on while the proposer repeats its request, for this many times the measured
    /// latency. The slowest voter of the majority may have to finish another write first.
    const YIELD_LATENCIES: u32 = 3;
    /// The limit of that wait, since a pause or a partition can pass for latency. It is enough for
    /// writes of ten seconds.
    const YIELD_MAX: Duration = Duration::from_secs(30);
    /// How often the backoff doubles at most. It must outgrow the ballots of distant voters, or
    /// duels might never end (P4).
    const BACKOFF_DOUBLINGS_MAX: u32 = 6;
    /// The shortest backoff, as a fraction of the doubled timeout. It gives the winning ballot a
    /// head start, and is small so that a single lost ballot costs less than a timeout.
    const BACKOFF_FRACTION_MIN: f64 = 0.1;
    /// The width of the random part of that fraction. If it were narrow, two proposers would retry
    /// together and collide again.
    const BACKOFF_FRACTION_SPREAD: f64 = 0.4;

    fn start_ballot(&mut self, cx: &mut PaxosContext<'_>, proposal: Option<Delta>) {
        let Some(round) = self.highest_round(cx).next() else { return };
        self.round = round;
        self.began = cx.now;
        self.proposed_at = cx.now;
        let ballot = Ballot { round: self.round, proposer: cx.own, incarnation: cx.incarnation };
        debug_assert!(
            round > Round::default(),
            "only the owner of round 0 uses it, and without a first phase (P6)"
        );
        debug_assert!(
            Some(ballot) > cx.ballots.promised,
            "a new ballot is above all that its proposer has promised (P1)"
        );
        self.enter_phase(cx, Phase::Preparing { ballot, proposal, promises: BTreeMap::new() });
    }

    fn enter_phase(&mut self, cx: &mut PaxosContext<'_>, phase: Phase) {
        self.phase = phase;
        self.retransmits = 0;
        self.send_request(cx);
    }

    /// Sends this phase's request. A phase has no deadline, so that a majority decides however
    /// slowly it answers.
    fn send_request(&mut self, cx: &mut PaxosContext<'_>) {
        // A reply that is missing after the first timeout is more likely slow than lost, so the
        // pace drops. The voters that have replied then get the request too, and keep waiting.
        let is_slow = self.retransmits >= Self::SENDS_PER_TIMEOUT;
        let retry_after =
            if is_slow { self.timeout } else { self.timeout / Self::SENDS_PER_TIMEOUT };
        self.due = Some(cx.now + retry_after);
        match &self.phase {
            Phase::Idle => {}
            Phase::Preparing { ballot, promises, .. } => {
                let request = RegisterMessage::Prepare { ballot: *ballot };
                cx.send_all(&request, |voter| is_slow || !promises.contains_key(voter));
            }
            Phase::Accepting { ballot, value, accepted } => {
                let request = RegisterMessage::Accept { ballot: *ballot, delta: value.clone() };
                cx.send_all(&request, |voter| is_slow || !accepted.contains(voter));
            }
        }
    }

    fn on_promise(
        &mut self,
        cx: &mut PaxosContext<'_>,
        from: StorageId,
        replied_to: Ballot,
        previously_accepted: Option<&(Ballot, Delta)>,
    ) {
        self.expire_proposal(cx.now);
        if let Phase::Preparing { ballot, promises, .. } = &mut self.phase
            && replied_to == *ballot
        {
            promises.insert(from, previously_accepted.cloned());
            self.finish_preparing(cx);
        }
    }

    fn expire_proposal(&mut self, now: Duration) {
        if let Phase::Preparing { proposal, .. } = &mut self.phase
            && now > self.proposed_at + Self::PROPOSAL_TIMEOUTS * self.timeout
        {
            *proposal = None;
        }
    }

    /// With the promises of a majority, proposes the accepted value with the highest ballot, or
    /// else this voter's own value (P3).
    fn finish_preparing(&mut self, cx: &mut PaxosContext<'_>) {
        let Phase::Preparing { ballot, proposal, promises } = &mut self.phase else { return };
        if !majority(&cx.view.voter_config.voters, |voter| promises.contains_key(voter)) {
            return;
        }
        let ballot = *ballot;
        // A value accepted before may have been chosen, so it is proposed unchanged (P3).
        let forced = promises.values().flatten().max_by_key(|(accepted_in, _)| *accepted_in);
        let value = if let Some((_, value)) = forced {
            value.clone()
        } else if let Some(own) = proposal.take() {
            own
        } else if let Some((_, value)) = &cx.ballots.accepted {
            value.clone()
        } else {
            // The ballot waits for the next proposal.
            self.due = None;
            return;
        };
        self.enter_phase(cx, Phase::Accepting { ballot, value, accepted: BTreeSet::new() });
    }

    fn on_accepted(
        &mut self,
        cx: &PaxosContext<'_>,
        from: StorageId,
        replied_to: Ballot,
    ) -> Option<Delta> {
        let Phase::Accepting { ballot, value, accepted } = &mut self.phase else { return None };
        if replied_to != *ballot {
            return None;
        }
        accepted.insert(from);
        let is_chosen = majority(&cx.view.voter_config.voters, |voter| accepted.contains(voter));
        if is_chosen { Some(value.clone()) } else { None }
    }

    fn on_nack(&mut self, cx: &mut PaxosContext<'_>, replied_to: Ballot) {
        // A late nack for an earlier ballot says nothing about the current one.
        if let Phase::Preparing { ballot, .. } | Phase::Accepting { ballot, .. } = self.phase
            && replied_to == ballot
        {
            self.back_off(cx);
        }
    }

    /// Abandons a failed ballot. The backoff is random and grows with each failure, so that two
    /// proposers do not duel forever.
    fn back_off(&mut self, cx: &mut PaxosContext<'_>) {
        self.reply_time = self.reply_time.max(cx.now.saturating_sub(self.began));
        self.failed_ballots = (self.failed_ballots + 1).min(Self::BACKOFF_DOUBLINGS_MAX);
        let doubled = self.timeout * (1 << self.failed_ballots);
        let fraction = Self::BACKOFF_FRACTION_MIN + Self::BACKOFF_FRACTION_SPREAD * cx.rng.unit();
        self.not_before = self.not_before.max(cx.now + doubled.mul_f64(fraction));
        if cx.ballots.promised.is_some_and(|promised| promised.proposer != cx.own) {
            self.yield_to_rival(cx.now, false);
        }
        self.abandon_ballot();
        self.schedule_recovery(cx);
    }

    fn abandon_ballot(&mut self) {
        self.phase = Phase::Idle;
        self.due = None;
    }

    /// If this voter has accepted a value, schedules a ballot to finish it in case no decision has
    /// arrived by then (P4).
    fn schedule_recovery(&mut self, cx: &mut PaxosContext<'_>) {
        if cx.ballots.accepted.is_some() && self.due.is_none() {
            let earliest = (cx.now + self.timeout).max(self.not_before);
            // All voters that accepted the value get here at about the same time, and must not all
            // start at once.
            self.due = Some(earliest + self.timeout.mul_f64(cx.rng.unit()));
        }
    }

    /// The highest round that this voter has seen or promised.
    fn highest_round(&self, cx: &PaxosContext<'_>) -> Round {
        match cx.ballots.promised {
            Some(promised) => self.round.max(promised.round),
            None => self.round,
        }
    }

    /// Lets the acceptor handle a request from `to`, and sends its reply.
    fn reply(
        &mut self,
        cx: &mut PaxosContext<'_>,
        to: StorageId,
        act: impl FnOnce(&mut Acceptor) -> RegisterMessage,
    ) {
        let before = cx.ballots.clone().into_owned();
        let message = act(cx.ballots.to_mut());
        debug_assert!(cx.ballots.promised >= before.promised, "a promise is never taken back (P1)");
        debug_assert!(
            cx.ballots.accepted == before.accepted
                || cx
                    .ballots
                    .accepted
                    .as_ref()
                    .is_some_and(|(ballot, _)| Some(*ballot) <= cx.ballots.promised),
            "a ballot that is accepted is not above the promise (P1)"
        );
        if to != cx.own && !matches!(message, RegisterMessage::Nack { .. }) {
            self.yield_to_rival(cx.now, *cx.ballots != before);
        }
        cx.messages.push((to, message));
        self.schedule_recovery(cx);
    }

    /// How long a phase may take at the measured latency.
    fn phase_time(&self) -> Duration {
        let latency = self.write_time.max(self.reply_time);
        latency.saturating_mul(Self::YIELD_LATENCIES).min(Self::YIELD_MAX)
    }

    /// Leaves the next step to the proposer whose request this voter has granted, for the first
    /// time if it `is_new`. A ballot of this voter would only beat the one in progress.
    fn yield_to_rival(&mut self, now: Duration, is_new: bool) {
        if is_new {
            self.granted_at = now;
            self.is_rival_deaf = false;
        } else if self.is_rival_deaf {
            return;
        }
        // A rival that has died stops repeating its request. One repetition may be lost.
        let until = (now + (Self::YIELD_TIMEOUTS + 1) * self.timeout)
            .min(self.granted_at + self.phase_time().max(Self::YIELD_TIMEOUTS * self.timeout));
        if is_new || until > self.not_before {
            self.not_before = self.not_before.max(until);
            // The rival has beaten a ballot that waits for a proposal. The recovery of an accepted
            // value is scheduled anew, after the wait.
            if self.phase == Phase::Idle || self.due.is_none() {
                self.abandon_ballot();
            }
        }
    }
}

/// The interface to the rest of a voter.
impl Paxos {
    /// Resets the engine after a new view has been stored.
    pub(crate) fn reset(&mut self, now: Duration) {
        let last_step = self.began.max(self.granted_at);
        let reply_time =
            if last_step.is_zero() { Duration::ZERO } else { now.saturating_sub(last_step) };
        *self = Self { not_before: now, reply_time, ..Self::new(self.timeout) };
    }

    /// The highest round seen.
    pub(crate) fn round(&self) -> Round {
        self.round
    }

    /// Continues from the round of the previous process of this incarnation, so that no ballot is
    /// used twice (P1, H1).
    pub(crate) fn take_over(&mut self, round: Round) {
        self.round = round;
    }

    /// Starts a ballot for `delta`, unless a ballot or a backoff is in progress.
    pub(crate) fn try_propose(&mut self, cx: &mut PaxosContext<'_>, delta: Delta) {
        if self.in_progress(cx.now) {
            return;
        }
        if let Phase::Preparing { ballot, .. } = self.phase {
            self.proposed_at = cx.now;
            if self.due.is_none() {
                // The wait for a proposal is no latency.
                self.began = cx.now;
            }
            // With old promises, a voter that is cut off would accept the value (P6). Repeating a
            // promise takes no write.
            let (proposal, promises) = (Some(delta), BTreeMap::new());
            return self.enter_phase(cx, Phase::Preparing { ballot, proposal, promises });
        }
        // Round 0 saves a round trip but no write, and rivals would start during that write.
        if self.write_time > self.timeout / 2
            || !round_zero::is_open(cx.view, &cx.own, &cx.ballots, &delta)
        {
            return self.start_ballot(cx, Some(delta));
        }
        self.began = cx.now;
        let ballot =
            Ballot { round: Round::default(), proposer: cx.own, incarnation: cx.incarnation };
        // The requests leave only once this is persisted, so no later incarnation uses round 0 for
        // another value.
        cx.ballots.to_mut().accept(ballot, &delta);
        debug_assert!(
            cx.ballots.accepted.as_ref().is_some_and(|(_, value)| *value == delta),
            "the owner of round 0 accepts its value before it asks the others (P6)"
        );
        self.enter_phase(cx, Phase::Accepting { ballot, value: delta, accepted: BTreeSet::new() });
    }

    /// Handles a message from any voter, including this one. Returns the decided delta, if the
    /// message completes a majority.
    pub(crate) fn on_message(
        &mut self,
        cx: &mut PaxosContext<'_>,
        from: StorageId,
        message: &RegisterMessage,
    ) -> Option<Delta> {
        // The next voters of a joint configuration vouch, but do not vote (D3).
        if !cx.view.voter_config.votes(&from) {
            return None;
        }
        match message {
            RegisterMessage::Prepare { ballot } | RegisterMessage::Accept { ballot, .. }
                if ballot.round.is_absurd_after(self.highest_round(cx)) =>
            {
                // Promise nothing, but move the round closer, so that this voter can reply later if
                // the others really are that far ahead.
                self.round = self.highest_round(cx).towards(ballot.round);
            }
            // Never accept a delta that is invalid for the view. All voters check it against the
            // same view.
            RegisterMessage::Accept { delta, .. } if cx.view.after(delta).is_err() => {}
            RegisterMessage::Prepare { ballot } => {
                self.round = self.round.max(ballot.round);
                self.reply(cx, from, |ballots| ballots.prepare(*ballot));
            }
            RegisterMessage::Accept { ballot, delta } => {
                self.round = self.round.max(ballot.round);
                self.reply(cx, from, |ballots| ballots.accept(*ballot, delta));
            }
            RegisterMessage::Promise { ballot, accepted } => {
                self.on_promise(cx, from, *ballot, accepted.as_ref());
            }
            RegisterMessage::Accepted { ballot } => return self.on_accepted(cx, from, *ballot),
            RegisterMessage::Nack { ballot, promised } => {
                // The next ballot should beat that promise, but one implausible number must not use
                // up the range (P1).
                self.round = self.round.towards(promised.round);
                self.on_nack(cx, *ballot);
            }
        }
        None
    }

    /// Handles the timer: retransmits a request, or finishes an accepted value (P4).
    pub(crate) fn on_timeout(&mut self, cx: &mut PaxosContext<'_>) {
        if self.phase == Phase::Idle {
            // The value may also have been accepted before a restart.
            self.schedule_recovery(cx);
        }
        if self.due.is_none_or(|due| due > cx.now) {
            return;
        }
        self.due = None;
        if self.phase == Phase::Idle {
            // This voter has accepted a value, and never saw it decided.
            let proposal = cx.ballots.accepted.clone().map(|(_, delta)| delta);
            return self.start_ballot(cx, proposal);
        }
        self.expire_proposal(cx.now);
        self.retransmits = (self.retransmits + 1).min(Self::SENDS_PER_TIMEOUT);
        self.send_request(cx);
    }

    /// When the timer fires next.
    pub(crate) fn next_timeout(&self) -> Option<Duration> {
        self.due
    }

    pub(crate) fn note_write_time(&mut self, length: Duration) {
        self.write_time = length;
    }

    pub(crate) fn note_deaf_rival(&mut self) {
        self.is_rival_deaf = true;
    }

    /// Whether a proposal or a backoff is in progress.
    pub(crate) fn in_progress(&self, now: Duration) -> bool {
        let is_free = matches!(self.phase, Phase::Idle | Phase::Preparing { proposal: None, .. });
        !is_free || now < self.not_before
    }
}
