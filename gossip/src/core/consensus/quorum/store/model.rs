//! Explores the real engine under every order of requests, replies, timeouts and clock ticks,
//! within small bounds.
//!
//! One process is the only voter, and others have lost contact with it and want to take over. Any
//! request may be served late, and even after its caller has timed out. The record may be deleted,
//! the voter may retire or be killed, and a process may use the wrong store. Clocks are exact. A
//! mutant changes what a process is told, so the code under test stays as it is.
//! `GOSSIP_MODEL=full` raises the bounds.
#![allow(clippy::expect_used, reason = "helpers of tests are tests")]

use std::collections::{HashSet, VecDeque};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::time::Duration;

use super::record::Record;
use super::{Situation, StoreEngine};
use crate::config::Config;
use crate::core::consensus::paxos::Paxos;
use crate::core::consensus::quorum::{Durable, Observation, Observations, Quorum, Start, Subject};
use crate::core::context::rng::Rng;
use crate::core::context::tests::{addr, identity};
use crate::core::types::identity::{Identity, Key, NodeId, StorageId};
use crate::core::types::store::{StoreError, StoreReply, StoreRequest, Version};
use crate::core::types::time::{Moment, Now};
use crate::core::types::view::View;

/// A tick outlasts every backoff, the time between two reads, and the use of a version.
const TICK: Duration = Duration::from_secs(7);
/// A voucher that is given one tick after the confirmation ends exactly with the grace period, and
/// the wait is over a tick later.
const GRACE: Duration = Duration::from_secs(13);
const LEASE: Duration = Duration::from_secs(6);
const VOTER: usize = 0;

#[derive(Debug, Clone, Copy, PartialEq)]
enum Mutant {
    /// The reply to a read that has timed out is given to a later read.
    CountsFromReply,
    /// The voter is not shown claims.
    ClaimConfirms,
    /// The process with the wrong store has been shown the cluster's record once.
    WrongStoreShowsCluster,
    /// The successor of a killed voter is told of its end a tick early, so that it does not wait
    /// for the vouchers.
    EndsEarly,
}

#[derive(Debug, Clone, Copy)]
struct Bounds {
    processes: usize,
    /// The number of successful swaps, and of requests that time out.
    writes: u64,
    timeouts: u8,
    deletes: bool,
    retires: bool,
    /// Whether the voter may be killed, which the last process then knows.
    kills: bool,
    /// Whether the last process has another store, which is empty, and has its view from the voter.
    wrong_store: bool,
}

#[derive(Debug, Clone, Copy)]
enum Action {
    Tick,
    Serve(usize),
    Reply(usize),
    TimeOut(usize),
    /// A request or reply that has timed out arrives after all.
    Late,
    Delete,
    Retire,
    Kill,
}

/// Where a request is, and for how many ticks it has been under way.
#[derive(Debug, Clone)]
enum Call {
    None,
    Sent(StoreRequest, u8),
    Served(StoreReply, u8),
}

#[derive(Clone)]
struct State {
    now: Duration,
    processes: Vec<(Quorum, Call)>,
    late: Call,
    record: Option<(Version, Vec<u8>)>,
    /// The process with another store, and the record there.
    misconfigured: Option<usize>,
    wrong_record: Option<(Version, Vec<u8>)>,
    is_killed: bool,
    writes: u64,
    timeouts: u8,
    /// When the last voucher of each process expires. Each gives one whenever it may.
    vouched: Vec<Duration>,
    takeovers: u8,
    is_violated: bool,
}

/// No process hears another.
struct Alone;

impl Observations for Alone {
    fn sight(&self, _: &Subject) -> Option<Observation> {
        None
    }

    fn suspects(&self) -> Vec<Subject> {
        Vec::new()
    }

    fn trusts(&self, _: &StorageId, _: &NodeId) -> bool {
        false
    }

    fn heard_since(&self, _: &StorageId, _: &NodeId) -> Option<Duration> {
        None
    }

    fn identity(&self, _: &NodeId) -> Option<Identity> {
        None
    }

    fn observers(&self, _: &Subject) -> Vec<Key> {
        Vec::new()
    }
}

impl State {
    /// The voter has started the cluster, and the others have read its record.
    fn new(bounds: Bounds, mutant: Option<Mutant>) -> Self {
        let config = Config::builder("model").lease(LEASE).build().expect("valid");
        let process = |number: u8| {
            let (settings, register) = (config.quorum_settings(), Paxos::new(LEASE));
            let start = Start {
                identity: identity(number),
                settings,
                found: Durable::default(),
                register,
                rng_seed: 0,
            };
            let mut quorum = Quorum::new(TICK.into(), start);
            let mut engine = StoreEngine::new(config.cluster.name.clone(), GRACE, addr(number));
            engine.set_situation(Situation {
                addr: addr(number),
                willing: true,
                lacks_voters: true,
                jitter: Duration::ZERO,
            });
            quorum.use_store(Box::new(engine));
            (quorum, Call::None)
        };
        let mut state = Self {
            now: TICK,
            processes: (1..=bounds.processes as u8).map(process).collect(),
            late: Call::None,
            record: Some((Version::new("0"), Record::default().encode())),
            misconfigured: None,
            wrong_record: None,
            is_killed: false,
            writes: 0,
            timeouts: 0,
            vouched: vec![Duration::ZERO; bounds.processes],
            takeovers: 0,
            is_violated: false,
        };
        let misconfigured = bounds.wrong_store.then_some(bounds.processes - 1);
        for at in [VOTER].into_iter().chain(0..bounds.processes) {
            if Some(at) == misconfigured && mutant != Some(Mutant::WrongStoreShowsCluster) {
                let view = state.processes[VOTER].0.view().expect("it has taken over").clone();
                state.processes[at].0.adopt_snapshot(View::clone(&view));
                state.misconfigured = misconfigured;
            }
            state.run(at, None);
            state.apply(Action::Serve(at), None);
            state.apply(Action::Reply(at), None);
        }
        state.misconfigured = misconfigured;
        state
    }

    fn actions(&self, bounds: Bounds, mutant: Option<Mutant>) -> Vec<Action> {
        let mut actions = vec![Action::Tick];
        for (at, (_, call)) in self.processes.iter().enumerate() {
            match call {
                Call::None => continue,
                Call::Sent(..) => actions.push(Action::Serve(at)),
                Call::Served(..) => actions.push(Action::Reply(at)),
            }
            actions.extend((self.timeouts < bounds.timeouts).then_some(Action::TimeOut(at)));
        }
        let replays = mutant == Some(Mutant::CountsFromReply)
            && matches!(
                (&self.late, &self.processes[VOTER].1),
                (Call::Served(..), Call::Sent(StoreRequest::Read, _))
            );
        actions.extend((replays || matches!(self.late, Call::Sent(..))).then_some(Action::Late));
        actions.extend((bounds.deletes && self.record.is_some()).then_some(Action::Delete));
        actions.extend(
            (bounds.retires && !self.engine(VOTER).confirmation.is_retiring())
                .then_some(Action::Retire),
        );
        actions.extend((bounds.kills && !self.is_killed).then_some(Action::Kill));
        actions
    }

    fn engine(&self, at: usize) -> &StoreEngine {
        self.processes[at].0.store().expect("it has one")
    }

    fn apply(&mut self, action: Action, mutant: Option<Mutant>) {
        match action {
            Action::Tick => {
                self.now += TICK;
                for at in 0..self.processes.len() {
                    if let Call::Sent(_, age) | Call::Served(_, age) = &mut self.processes[at].1 {
                        // An older request confirms nothing either.
                        *age = (*age + 1).min(2);
                    }
                    self.run(at, None);
                }
            }
            Action::Serve(at) => {
                if let Call::Sent(request, age) = self.processes[at].1.clone() {
                    let reply = self.in_store_of(at, |state| {
                        state.serve(request, mutant.filter(|_| at == VOTER))
                    });
                    self.processes[at].1 = Call::Served(reply, age);
                }
            }
            Action::Reply(at) => {
                if let Call::Served(reply, _) = self.processes[at].1.clone() {
                    self.run(at, Some(reply));
                }
            }
            Action::TimeOut(at) => {
                self.timeouts += 1;
                match self.processes[at].1.clone() {
                    Call::Sent(swap @ StoreRequest::Swap { .. }, _) => {
                        self.late = Call::Sent(swap, 0);
                    }
                    Call::Served(read @ StoreReply::Read(_), _) if mutant.is_some() => {
                        self.late = Call::Served(read, 0);
                    }
                    _ => {}
                }
                self.run(at, Some(StoreReply::Failed(StoreError::new("timeout"))));
            }
            Action::Late => match std::mem::replace(&mut self.late, Call::None) {
                Call::Sent(swap, _) => drop(self.serve(swap, None)),
                Call::Served(reply, _) => self.run(VOTER, Some(reply)),
                Call::None => {}
            },
            Action::Delete => self.record = None,
            Action::Retire => self.processes[VOTER].0.retire(),
            Action::Kill => {
                self.is_killed = true;
                let early = if mutant == Some(Mutant::EndsEarly) { TICK } else { Duration::ZERO };
                let (voter, ended) =
                    (self.processes[VOTER].0.cx.identity.storage, Now::from(self.now - early));
                let successor =
                    self.processes.last_mut().and_then(|(quorum, _)| quorum.store_mut());
                successor.expect("it has one").note_predecessor(voter, ended.into());
            }
        }
    }

    /// Runs `serve` while `record` is that of the store which this process uses.
    fn in_store_of(
        &mut self,
        at: usize,
        serve: impl FnOnce(&mut Self) -> StoreReply,
    ) -> StoreReply {
        if self.misconfigured != Some(at) {
            return serve(self);
        }
        std::mem::swap(&mut self.record, &mut self.wrong_record);
        let reply = serve(self);
        std::mem::swap(&mut self.record, &mut self.wrong_record);
        reply
    }

    /// The store. `of_voter` is the mutant if the voter has made the request.
    fn serve(&mut self, request: StoreRequest, of_voter: Option<Mutant>) -> StoreReply {
        let StoreRequest::Swap { expected, record } = request else {
            let hide = |(version, bytes): (Version, Vec<u8>)| match Record::decode(&bytes) {
                Ok(record) if of_voter == Some(Mutant::ClaimConfirms) => {
                    (version, Record { claim: None, ..record }.encode())
                }
                _ => (version, bytes),
            };
            return StoreReply::Read(self.record.clone().map(hide));
        };
        if expected.as_ref() != self.record.as_ref().map(|(version, _)| version) {
            return StoreReply::Swapped(None);
        }
        let decode = |bytes: &[u8]| Record::decode(bytes).expect("valid");
        let (before, after) =
            (self.record.as_ref().map(|(_, bytes)| decode(bytes).last_takeover), decode(&record));
        if after.claim.is_none() && before != Some(after.last_takeover) {
            self.takeovers += 1;
        }
        self.writes += 1;
        let version = Version::new(self.writes.to_string());
        self.record = Some((version.clone(), record));
        StoreReply::Swapped(Some(version))
    }

    /// Lets a process handle a reply or the time, vouch if it may, and make its next request.
    fn run(&mut self, at: usize, reply: Option<StoreReply>) {
        if at == VOTER && self.is_killed {
            // A request that is under way can still take effect.
            if reply.is_some() {
                self.processes[at].1 = Call::None;
            }
            return;
        }
        let (now, (quorum, call)) = (Now::from(self.now), &mut self.processes[at]);
        // A claim's number then depends on nothing but its writer and the state of the store.
        quorum.cx.rng = Rng::new(at as u64 * 1_000 + self.writes);
        let engine = quorum.store_mut().expect("it has one");
        engine.claim.end_pause();
        engine.set_situation(Situation { lacks_voters: true, ..engine.situation });
        match reply {
            Some(reply) => {
                *call = Call::None;
                quorum.handle_store(now, &Alone, reply);
            }
            None => quorum.handle_timeout(now, &Alone),
        }
        while quorum.poll_output().is_some() {}
        if let Some(request) = quorum.store_mut().and_then(StoreEngine::poll_request) {
            *call = Call::Sent(request, 0);
        }
        if quorum.vouch(&identity(9), now.into()).is_some() {
            self.is_violated |= self
                .vouched
                .iter()
                .enumerate()
                .any(|(other, until)| other != at && *until > self.now);
            self.vouched[at] = self.now + LEASE;
        }
    }

    /// A hash of all that determines the future, with times relative to now.
    fn key(&self) -> u64 {
        let (mut hasher, now) = (DefaultHasher::new(), Moment::from(Now::from(self.now)));
        let hash_call = |call: &Call, hasher: &mut DefaultHasher| match call {
            Call::None => 0.hash(hasher),
            Call::Sent(request, age) => (1, request, age).hash(hasher),
            Call::Served(reply, age) => (2, reply, age).hash(hasher),
        };
        (&self.record, &self.wrong_record, self.is_killed, self.writes, self.timeouts)
            .hash(&mut hasher);
        hash_call(&self.late, &mut hasher);
        for (at, (quorum, call)) in self.processes.iter().enumerate() {
            let engine = self.engine(at);
            hash_call(call, &mut hasher);
            (
                quorum.cx.hash,
                engine.record.encode(),
                engine.is_busy(self.now),
                self.vouched[at] > self.now,
            )
                .hash(&mut hasher);
            engine
                .current
                .as_ref()
                .map(|current| (&current.version, current.lost))
                .hash(&mut hasher);
            engine
                .confirmation
                .until(GRACE)
                .map(|until| until.boot.saturating_sub(self.now))
                .hash(&mut hasher);
            (engine.confirmation.is_retiring(), engine.confirmation.has_retired(now))
                .hash(&mut hasher);
            let waited = |since: Duration| self.now.saturating_sub(since).min(2 * TICK);
            (
                engine.cluster_check.lacking_since().map(waited),
                engine.ended.retirement(&quorum.cx, &engine.record).is_some(),
            )
                .hash(&mut hasher);
            engine.claim.status(self.now).map(|claim| claim.remaining).hash(&mut hasher);
        }
        hasher.finish()
    }
}

/// Searches breadth first. Returns the shortest way to two processes with unexpired vouchers, if
/// there is one. Each is the only voter of its view, so they could vouch for two holders.
fn explore(bounds: Bounds, mutant: Option<Mutant>) -> Option<Vec<Action>> {
    let start = State::new(bounds, mutant);
    let (limit, mut takeovers) = (start.writes + bounds.writes, 0);
    let (mut seen, mut queue) =
        (HashSet::from([start.key()]), VecDeque::from([(start, Vec::new())]));
    while let Some((state, path)) = queue.pop_front() {
        for action in state.actions(bounds, mutant) {
            let mut next = state.clone();
            next.apply(action, mutant);
            let path = || [&path[..], &[action]].concat();
            if next.is_violated {
                return Some(path());
            }
            if next.writes <= limit && seen.insert(next.key()) {
                takeovers = takeovers.max(next.takeovers);
                queue.push_back((next, path()));
            }
        }
    }
    println!("{bounds:?}: {} states", seen.len());
    assert!(takeovers > 1 || bounds.wrong_store, "the bounds must allow a takeover");
    None
}

const SMALL: Bounds = Bounds {
    processes: 2,
    writes: 3,
    timeouts: 1,
    deletes: false,
    retires: false,
    kills: false,
    wrong_store: false,
};
const BRIEF: Bounds = Bounds { writes: 2, timeouts: 0, ..SMALL };

#[test]
#[ignore = "slow: .ci/slow runs it"]
fn no_voucher_outlasts_a_takeover() {
    let mut scopes =
        vec![SMALL, Bounds { deletes: true, ..BRIEF }, Bounds { retires: true, ..BRIEF }];
    if std::env::var("GOSSIP_MODEL").is_ok_and(|form| form == "full") {
        scopes.push(Bounds { writes: 4, ..SMALL });
        scopes.push(Bounds { deletes: true, ..SMALL });
    }
    for bounds in scopes {
        let path = explore(bounds, None);
        assert!(path.is_none(), "{bounds:?}: {path:?}");
    }
}

#[test]
fn the_model_catches_mutants_of_the_takeover_rule() {
    for mutant in [Mutant::CountsFromReply, Mutant::ClaimConfirms] {
        let path =
            explore(SMALL, Some(mutant)).unwrap_or_else(|| panic!("{mutant:?} went unnoticed"));
        println!("{mutant:?}: {path:?}");
    }
}

#[test]
fn neither_a_wrong_store_nor_a_killed_voter_gives_two_holders_and_their_mutants_do() {
    for (bounds, mutant) in [
        (Bounds { wrong_store: true, ..BRIEF }, Mutant::WrongStoreShowsCluster),
        (Bounds { kills: true, ..BRIEF }, Mutant::EndsEarly),
    ] {
        let path = explore(bounds, None);
        assert!(path.is_none(), "{bounds:?}: {path:?}");
        assert!(explore(bounds, Some(mutant)).is_some(), "{mutant:?} went unnoticed");
    }
}
