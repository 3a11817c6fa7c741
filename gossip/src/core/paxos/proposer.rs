//! The proposer's half of single-decree Paxos, and its timing.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use super::acceptor::Ballots;
use super::ballot::{Ballot, RegisterMessage, Round};
use crate::core::chain::{Delta, View, majority};
use crate::core::identity::{Incarnation, StorageId};
use crate::core::rng::Rng;

/// What the engine may use during a call.
#[derive(Debug)]
pub(crate) struct Turn<'a> {
    /// The time, on the clock that timers use.
    pub(crate) now: Duration,
    /// The view that this voter has stored. The next one is to follow it.
    pub(crate) view: &'a View,
    /// The disk of this voter.
    pub(crate) own: StorageId,
    /// The incarnation of this voter's present life.
    pub(crate) incarnation: Incarnation,
    /// What this voter has promised and accepted. Owned if the engine has changed it.
    pub(crate) ballots: Cow<'a, Ballots>,
    /// The messages to send, once changed ballots are on the disk (P1).
    pub(crate) messages: Vec<(StorageId, RegisterMessage)>,
    /// Randomness for the back-off.
    pub(crate) rng: &'a mut Rng,
}

impl Turn<'_> {
    fn send_all(&mut self, message: &RegisterMessage, wanted: impl Fn(&StorageId) -> bool) {
        let voters = self.view.electorate.voters.keys().filter(|&voter| wanted(voter));
        self.messages.extend(voters.map(|&voter| (voter, message.clone())));
    }
}

/// The engine of one voter.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Paxos {
    timeout: Duration,
    phase: Phase,
    /// The highest round seen.
    pub(in crate::core) round: Round,
    /// How many ballots were lost in a row. Each doubles the back-off.
    lost: u32,
    /// How many of them were not answered in time. Each doubles the time that a phase gets.
    slow: u32,
    /// How often this phase's question may still be repeated.
    repeats: u32,
    /// This voter begins no ballot of its own before this time.
    not_before: Duration,
    /// When to act next: a question has to be repeated, or an accepted value was never seen decided.
    due: Option<Duration>,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
enum Phase {
    Idle,
    Preparing {
        ballot: Ballot,
        /// What to propose if no promise reports an accepted value.
        wish: Option<Delta>,
        promises: BTreeMap<StorageId, Option<(Ballot, Delta)>>,
    },
    Accepting {
        ballot: Ballot,
        value: Delta,
        accepted: BTreeSet<StorageId>,
    },
}

impl Paxos {
    /// Creates an engine that gives each phase of a ballot this long, and up to eight times as long if that is too short.
    pub fn new(timeout: Duration) -> Self {
        Self {
            timeout,
            phase: Phase::Idle,
            round: Round::default(),
            lost: 0,
            slow: 0,
            repeats: 0,
            not_before: Duration::ZERO,
            due: None,
        }
    }

    /// How often a question is asked within the first timeout. So a lost datagram costs only a part of it.
    const TRIES: u32 = 3;
    /// The most that the length of a phase is doubled. Voters answer after a write, and slow disks take long for that.
    const SLOW_MAX: u32 = 3;

    fn begin(&mut self, turn: &mut Turn<'_>, wish: Option<Delta>) {
        let Some(round) = self.highest(turn).next() else { return };
        self.round = round;
        let ballot = Ballot { round: self.round, proposer: turn.own, incarnation: turn.incarnation };
        self.enter(turn, Phase::Preparing { ballot, wish, promises: BTreeMap::new() });
    }

    fn enter(&mut self, turn: &mut Turn<'_>, phase: Phase) {
        self.phase = phase;
        self.repeats = Self::TRIES - 1 + self.overtime();
        self.ask(turn);
    }

    /// How many timeouts a phase lasts beyond the first. The question is asked once in each.
    fn overtime(&self) -> u32 {
        (1 << self.slow) - 1
    }

    /// Asks this phase's question of the voters that have not answered it.
    fn ask(&mut self, turn: &mut Turn<'_>) {
        let pause = if self.repeats < self.overtime() { self.timeout } else { self.timeout / Self::TRIES };
        self.due = Some(turn.now + pause);
        match &self.phase {
            Phase::Idle => {}
            Phase::Preparing { ballot, promises, .. } => {
                let question = RegisterMessage::Prepare { ballot: *ballot };
                turn.send_all(&question, |voter| !promises.contains_key(voter));
            }
            Phase::Accepting { ballot, value, accepted } => {
                let question = RegisterMessage::Accept { ballot: *ballot, delta: value.clone() };
                turn.send_all(&question, |voter| !accepted.contains(voter));
            }
        }
    }

    /// Counts a promise. Once a majority has promised, proposes a value: one that may have been chosen before, or this
    /// voter's own wish (P3).
    fn on_promise(
        &mut self,
        turn: &mut Turn<'_>,
        from: StorageId,
        of: Ballot,
        before: Option<&(Ballot, Delta)>,
    ) {
        let Phase::Preparing { ballot, wish, promises } = &mut self.phase else { return };
        if of != *ballot {
            return;
        }
        promises.insert(from, before.cloned());
        if !majority(&turn.view.electorate.voters, |voter| promises.contains_key(voter)) {
            return;
        }
        let ballot = *ballot;
        // A value accepted before may have been chosen, so it is proposed unchanged (P3).
        let forced = promises.values().flatten().max_by_key(|(accepted_in, _)| *accepted_in);
        let Some(value) = forced.map(|(_, value)| value.clone()).or_else(|| wish.take()) else {
            self.give_up();
            return;
        };
        self.enter(turn, Phase::Accepting { ballot, value, accepted: BTreeSet::new() });
    }

    fn on_accepted(&mut self, turn: &Turn<'_>, from: StorageId, of: Ballot) -> Option<Delta> {
        let Phase::Accepting { ballot, value, accepted } = &mut self.phase else { return None };
        if of != *ballot {
            return None;
        }
        accepted.insert(from);
        majority(&turn.view.electorate.voters, |voter| accepted.contains(voter)).then(|| value.clone())
    }

    fn on_beaten(&mut self, turn: &mut Turn<'_>, of: Ballot) {
        let own = match &self.phase {
            Phase::Preparing { ballot, .. } | Phase::Accepting { ballot, .. } => *ballot,
            Phase::Idle => return,
        };
        if of == own {
            self.back_off(turn);
        }
    }

    /// Gives up a failed ballot and waits before the next. The wait is random and grows with each failure, so that two
    /// voters do not compete for ever.
    fn back_off(&mut self, turn: &mut Turn<'_>) {
        self.lost = (self.lost + 1).min(6);
        let longest = self.timeout * (1 << self.lost);
        self.not_before = turn.now + longest.mul_f64(0.1 + 0.4 * turn.rng.unit());
        self.give_up();
        self.watch_accepted(turn);
    }

    fn give_up(&mut self) {
        self.phase = Phase::Idle;
        self.due = None;
    }

    /// If this voter has accepted a value, sets a time at which it runs a ballot itself, unless the decision is known
    /// by then (P4).
    fn watch_accepted(&mut self, turn: &mut Turn<'_>) {
        if turn.ballots.accepted.is_some() && self.due.is_none() {
            let patience = self.timeout.mul_f64(1.0 + turn.rng.unit());
            self.due = Some((turn.now + patience).max(self.not_before));
        }
    }

    /// The highest round that this voter has seen or promised.
    fn highest(&self, turn: &Turn<'_>) -> Round {
        let promised = turn.ballots.promised.map(|promised| promised.round);
        self.round.max(promised.unwrap_or_default())
    }

    fn answer(
        &mut self,
        turn: &mut Turn<'_>,
        to: StorageId,
        act: impl FnOnce(&mut Ballots) -> RegisterMessage,
    ) {
        let answer = act(turn.ballots.to_mut());
        turn.messages.push((to, answer));
        self.watch_accepted(turn);
    }
}

/// What the rest of a voter uses.
impl Paxos {
    /// Starts anew, because another view has been stored.
    pub(crate) fn start_over(&mut self, now: Duration) {
        *self = Self { not_before: now, ..Self::new(self.timeout) };
    }

    /// Begins a ballot to make `delta` follow the stored view, unless another ballot is under way.
    pub(crate) fn try_for(&mut self, turn: &mut Turn<'_>, delta: Delta) {
        if !self.is_trying(turn.now) {
            self.begin(turn, Some(delta));
        }
    }

    /// Takes a message of another voter or of this one. Returns the delta that follows the view, if that is known now.
    pub(crate) fn hear(
        &mut self,
        turn: &mut Turn<'_>,
        from: StorageId,
        message: &RegisterMessage,
    ) -> Option<Delta> {
        if !turn.view.electorate.votes(&from) {
            return None;
        }
        match message {
            RegisterMessage::Prepare { ballot } | RegisterMessage::Accept { ballot, .. }
                if ballot.round.is_absurd_after(self.highest(turn)) =>
            {
                // Nothing is promised. But this voter's own round moves closer, so if others really are that far, it
                // will answer a later ballot.
                self.round = self.highest(turn).towards(ballot.round);
            }
            // A delta that cannot follow the view is never accepted. All voters judge it by the same view.
            RegisterMessage::Accept { delta, .. } if turn.view.after(delta).is_err() => {}
            RegisterMessage::Prepare { ballot } => {
                self.round = self.round.max(ballot.round);
                self.answer(turn, from, |ballots| ballots.prepare(*ballot));
            }
            RegisterMessage::Accept { ballot, delta } => {
                self.round = self.round.max(ballot.round);
                self.answer(turn, from, |ballots| ballots.accept(*ballot, delta));
            }
            RegisterMessage::Promise { ballot, accepted } => {
                self.on_promise(turn, from, *ballot, accepted.as_ref());
            }
            RegisterMessage::Accepted { ballot } => return self.on_accepted(turn, from, *ballot),
            RegisterMessage::Beaten { ballot, promised } => {
                self.round = self.round.towards(promised.round);
                self.on_beaten(turn, *ballot);
            }
        }
        None
    }

    /// Does what is due: repeats a question, gives up a ballot, or finishes what was accepted (P4).
    pub(crate) fn wake(&mut self, turn: &mut Turn<'_>) {
        if self.phase == Phase::Idle {
            // A former life may have accepted a value, too.
            self.watch_accepted(turn);
        }
        if self.due.is_none_or(|due| due > turn.now) {
            return;
        }
        self.due = None;
        match self.phase {
            // This voter has accepted a value, and never saw it decided.
            Phase::Idle => {
                let wish = turn.ballots.accepted.clone().map(|(_, delta)| delta);
                self.begin(turn, wish);
            }
            _ if self.repeats > 0 => {
                self.repeats -= 1;
                self.ask(turn);
            }
            _ => {
                self.slow = (self.slow + 1).min(Self::SLOW_MAX);
                self.back_off(turn);
            }
        }
    }

    /// When there is something to do next.
    pub(crate) fn due(&self) -> Option<Duration> {
        self.due
    }

    /// Whether a ballot is under way, or has to wait.
    pub(crate) fn is_trying(&self, now: Duration) -> bool {
        self.phase != Phase::Idle || now < self.not_before
    }
}
