//! A voter that is restored from a backup (R1, R2): one real voter, which is its own majority, and
//! one real member that has kept running and knows later views.
//!
//! The voter is asked for a lease at once. Messages between the two may be delayed, repeated or
//! lost. The model assumes what the rules assume: the member's first heartbeat arrives before the
//! listening ends, and the voter gives up no fetch.

use std::collections::BTreeMap;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::sync::Arc;
use std::time::Duration;

use gossip::core::Minor;
use gossip::core::mutant::Mutant;
use gossip::core::quorum::{
    Delta, Durable, Envelope, InitialVoters, LeaseLength, Message, Output, Quorum, Recipient,
    RequestKind, Settings, Start, View, Voters,
};
use gossip::core::register::Paxos;
use gossip::member::StorageId;
use gossip::wire::Tag;
use gossip::{Identity, Incarnation, NodeId};
use stateright::{Model, Property};

use super::explore::{caught, holds, key};
use super::stubs::{NOTHING, Sees};

const NOW: Duration = Duration::from_hours(1);
const VOTER: usize = 0;
const MEMBER: usize = 1;
const ASKER: usize = 2;
const HEARS_ASKER: Sees<'static> = Sees { heard: &|_| Some(identity(ASKER)), ..NOTHING };

fn name(of: &str) -> NodeId {
    NodeId::new(of).unwrap()
}

fn identity(host: usize) -> Identity {
    let byte = host as u8 + 1;
    Identity {
        id: name(&format!("n{host}")),
        storage: StorageId([byte; 16]),
        incarnation: Incarnation::FIRST,
        boot: Minor::announce([byte; 11]),
    }
}

fn sender(host: usize) -> Recipient {
    Recipient::Sender(([10, 0, 0, host as u8], 7946).into(), Tag::default())
}

fn start(host: usize, view: &Arc<View>) -> Arc<Quorum<Paxos>> {
    let settings = Settings {
        initial_voters: Vec::new(),
        lease_length: view.lease_length,
        rho: 0.0,
        margin: Duration::ZERO,
        interval: Duration::ZERO,
        ballot_timeout: NOW,
        answer_max: Duration::ZERO,
        listen_for: NOW,
        fetch_timeout: NOW,
        deaf_after: Duration::MAX,
    };
    let found = Durable { view: Some(view.clone()), ..Durable::default() };
    let register = Paxos::new(Duration::ZERO);
    let start = Start { identity: identity(host), settings, found, register, rng_seed: 0 };
    Arc::new(Quorum::new(NOW.into(), start))
}

#[derive(Clone)]
struct State {
    hosts: [Arc<Quorum<Paxos>>; 2],
    /// Every message that was ever sent, with its recipient, by its hash.
    sent: BTreeMap<u64, (usize, Envelope)>,
    has_heard_member: bool,
}

impl Hash for State {
    fn hash<H: Hasher>(&self, into: &mut H) {
        self.hosts.iter().for_each(|host| host.gist(into));
        self.sent.keys().for_each(|message| message.hash(into));
        self.has_heard_member.hash(into);
    }
}

impl PartialEq for State {
    fn eq(&self, other: &Self) -> bool {
        key(|into| self.hash(into)) == key(|into| other.hash(into))
    }
}

impl fmt::Debug for State {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?}", self.hosts[VOTER].view())
    }
}

#[derive(Debug, Clone, PartialEq)]
enum Action {
    /// The voter is asked for the lease that the member holds, or for a free one.
    Request(&'static str),
    Heartbeat,
    StopListening,
    Deliver(u64),
    Timeout,
    /// The voter's write is complete.
    Write,
}

struct Restore {
    /// The views that were decided before the restore. The member has the last.
    history: Vec<Arc<View>>,
    mutant: Option<Mutant>,
}

impl Restore {
    fn new(forgotten: u64, mutant: Option<Mutant>) -> Self {
        let mut voters = Voters::default();
        assert!(voters.insert(identity(VOTER).storage, identity(VOTER).id));
        let lease_length = LeaseLength::clamped(LeaseLength::MIN);
        let mut history = vec![Arc::new(InitialVoters { voters, lease_length }.view())];
        for request in 1..=forgotten {
            let lease = name(&format!("held{request}"));
            let grant = Delta::Acquire { lease, owner: identity(MEMBER), request };
            history.push(history.last().unwrap().after(&grant).unwrap());
        }
        Self { history, mutant }
    }

    fn with_mutant<T>(&self, run: impl FnOnce() -> T) -> T {
        match self.mutant {
            Some(mutant) => mutant.during(run),
            None => run(),
        }
    }

    fn act(&self, state: &mut State, host: usize, act: impl FnOnce(&mut Quorum<Paxos>)) {
        let quorum = Arc::make_mut(&mut state.hosts[host]);
        self.with_mutant(|| act(quorum));
        while let Some(output) = quorum.poll_output() {
            let Output::Send { to, message } = output else { continue };
            let envelope = quorum.envelope(message);
            if host == VOTER && matches!(to, Recipient::Voter(_)) {
                self.with_mutant(|| quorum.handle_message(NOW.into(), &HEARS_ASKER, to, &envelope));
            } else {
                let hash = key(|into| format!("{envelope:?}").hash(into));
                state.sent.insert(hash, (1 - host, envelope));
            }
        }
    }

    /// Whether the voter has the view that was decided before, if its epoch was.
    fn follows_history(&self, state: &State) -> bool {
        let view = state.hosts[VOTER].view().unwrap();
        self.history.get(view.epoch.get() as usize).is_none_or(|decided| decided == view)
    }
}

impl Model for Restore {
    type State = State;
    type Action = Action;

    /// The backup may have been made at any view.
    fn init_states(&self) -> Vec<State> {
        let member = start(MEMBER, self.history.last().unwrap());
        let restored_to = |backup| State {
            hosts: [self.with_mutant(|| start(VOTER, backup)), member.clone()],
            sent: BTreeMap::new(),
            has_heard_member: false,
        };
        self.history.iter().map(restored_to).collect()
    }

    fn actions(&self, state: &State, actions: &mut Vec<Action>) {
        actions.extend([Action::Request("held1"), Action::Request("free")]);
        actions.extend([Action::Heartbeat, Action::Timeout, Action::Write]);
        actions.extend(state.has_heard_member.then_some(Action::StopListening));
        actions.extend(state.sent.keys().copied().map(Action::Deliver));
    }

    fn next_state(&self, last: &State, action: Action) -> Option<State> {
        let mut state = last.clone();
        match action {
            Action::Request(lease) => self.act(&mut state, VOTER, |voter| {
                let kind = RequestKind::Acquire { lease: name(lease) };
                let request =
                    voter.envelope(Message::Request { owner: identity(ASKER), number: 1, kind });
                voter.handle_message(NOW.into(), &HEARS_ASKER, sender(ASKER), &request);
            }),
            Action::Heartbeat => {
                let epoch = last.hosts[MEMBER].view().map(|view| view.epoch);
                self.act(&mut state, VOTER, |voter| voter.handle_epoch(sender(MEMBER), epoch));
                state.has_heard_member = true;
            }
            Action::StopListening => self.act(&mut state, VOTER, Quorum::stop_listening),
            Action::Deliver(message) => {
                let (to, envelope) = &last.sent[&message];
                self.act(&mut state, *to, |host| {
                    host.handle_message(NOW.into(), &HEARS_ASKER, sender(1 - to), envelope);
                });
            }
            Action::Timeout => {
                self.act(&mut state, VOTER, |voter| voter.handle_timeout(NOW.into(), &HEARS_ASKER));
            }
            Action::Write => self.act(&mut state, VOTER, |voter| {
                voter.poll_write();
                if voter.writing().is_some() {
                    voter.handle_written(NOW.into(), &HEARS_ASKER, true);
                }
            }),
        }
        (state != *last).then_some(state)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![
            Property::always(S1, Self::follows_history),
            Property::sometimes("the voter decides again", |model: &Self, state: &State| {
                state.hosts[VOTER]
                    .view()
                    .is_some_and(|view| view.epoch > model.history.last().unwrap().epoch)
            }),
        ]
    }
}

const S1: &str = "S1: a restored voter decides no epoch a second time";

#[test]
fn a_restored_voter() {
    holds("a restored voter, three forgotten views", Restore::new(3, None), None);
    for mutant in [Mutant::SkipsListening, Mutant::IgnoresLaterViews] {
        caught(&format!("{mutant:?}"), Restore::new(3, Some(mutant)), S1);
    }
}
