//! The condition for suspending a node (D1, S3): fresh replies from a majority, each to the
//! proposer's own poll.
//!
//! One real voter polls. All three reply with their current opinion, which may change at any time.
//! Polls and replies arrive late, twice, or never. The voter may propose a suspension only if a
//! majority has suspected the node within the time for which replies count.

use std::collections::BTreeSet;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use gossip::core::Minor;
use gossip::core::Now;
use gossip::core::quorum::{
    Durable, Envelope, InitialVoters, LeaseLength, Message, Output, Quorum, Recipient, Settings,
    Start, Subject, Voters,
};
use gossip::member::StorageId;
use gossip::wire::Tag;
use gossip::{Identity, Incarnation, NodeId, Opinion};
use stateright::{Model, Property};

use super::explore::{caught, full, holds, key};
use super::stubs::{LastProposal, NOTHING, Sees};

const VOTERS: u8 = 3;
const TICK: Duration = Duration::from_secs(1);
const START: Duration = Duration::from_hours(1);

fn name(of: &str) -> NodeId {
    NodeId::new(of).unwrap()
}

/// A voter's opinion of x at one moment, or `None` where only the clock matters. The voter always
/// has a suspicion round open for x.
fn thinks(opinion: Option<Opinion>) -> Sees<'static> {
    Sees {
        opinion,
        suspect: Some(Subject { id: name("x"), incarnation: Incarnation::FIRST }),
        ..NOTHING
    }
}

fn disk(of: u8) -> StorageId {
    StorageId([of + 1; 16])
}

#[derive(Clone)]
struct State {
    ticks: u32,
    hosts: Vec<Arc<Quorum<LastProposal>>>,
    /// How many ticks ago each voter last suspected x.
    since: [Option<u32>; VOTERS as usize],
    asked: BTreeSet<u32>,
    /// Which voter answered which query, and how.
    answered: BTreeSet<(u8, u32, Opinion)>,
    proposed: bool,
    unfounded: bool,
}

impl Hash for State {
    fn hash<H: Hasher>(&self, into: &mut H) {
        (self.ticks, self.since, &self.asked, &self.answered).hash(into);
        (self.proposed, self.unfounded).hash(into);
        self.hosts.iter().for_each(|host| host.gist(into));
    }
}

impl PartialEq for State {
    fn eq(&self, other: &Self) -> bool {
        key(|into| self.hash(into)) == key(|into| other.hash(into))
    }
}

impl fmt::Debug for State {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {:?} {:?} {:?}", self.ticks, self.since, self.asked, self.answered)
    }
}

#[derive(Debug, Clone, PartialEq)]
enum Action {
    Tick,
    /// A voter receives a query, and this is its opinion at that moment.
    Ask(u8, u32, Opinion),
    Answer(u8, u32, Opinion),
}

#[derive(Debug)]
struct Opinions {
    ticks: u32,
    /// A mutant: an answer to an earlier query counts for the present one.
    remembers: bool,
    /// A mutant: an answer also counts for a voter that passes it on.
    relays: bool,
}

impl Opinions {
    /// For how many ticks an answer counts.
    const FRESH: u32 = 1;

    fn start(host: u8) -> Quorum<LastProposal> {
        let mut voters = Voters::default();
        for n in 0..VOTERS {
            assert!(voters.insert(disk(n), name(&format!("v{n}"))));
        }
        let lease_length = LeaseLength::clamped(LeaseLength::MIN);
        let initial_voters = InitialVoters { voters, lease_length };
        let settings = Settings {
            initial_voters: Vec::new(),
            lease_length,
            rho: 0.0,
            margin: Duration::ZERO,
            interval: TICK,
            ballot_timeout: Duration::ZERO,
            answer_max: Self::FRESH * TICK,
            listen_for: Duration::ZERO,
            fetch_timeout: Duration::MAX,
            deaf_after: Duration::MAX,
        };
        let (storage, incarnation) = (disk(host), Incarnation::FIRST);
        let identity = Identity {
            id: name(&format!("v{host}")),
            storage,
            incarnation,
            boot: Minor::announce([host; 11]),
        };
        let found = Durable {
            view: Some(Arc::new(initial_voters.view())),
            initial_voters: Some(initial_voters),
            ..Durable::default()
        };
        Quorum::new(
            START.into(),
            Start { identity, settings, found, register: LastProposal::default(), rng_seed: 0 },
        )
    }

    fn act(
        state: &mut State,
        host: u8,
        opinion: Option<Opinion>,
        act: impl FnOnce(&mut Quorum<LastProposal>, Now, &Sees<'_>),
    ) {
        let at = usize::from(host);
        let mut quorum = (*state.hosts[at]).clone();
        act(&mut quorum, Now::from(START + state.ticks * TICK), &thinks(opinion));
        while let Some(output) = quorum.poll_output() {
            match output {
                Output::Send { message: Message::Query { question, .. }, .. } => {
                    state.asked.insert(question);
                }
                Output::Send { message: Message::Answer { question, opinion, .. }, .. } => {
                    state.answered.insert((host, question, opinion));
                }
                _ => {}
            }
        }
        if !state.proposed && quorum.register().0.is_some() {
            state.proposed = true;
            let recent =
                state.since.iter().filter(|since| since.is_some_and(|ago| ago <= Self::FRESH));
            state.unfounded = 2 * recent.count() <= usize::from(VOTERS);
        }
        state.hosts[at] = Arc::new(quorum);
    }

    fn tell(state: &mut State, host: u8, opinion: Option<Opinion>, from: u8, message: Message) {
        let cluster_id = state.hosts[0].view().unwrap().cluster_id;
        let envelope = Envelope { cluster_id, from: disk(from), message };
        let sender = Recipient::Sender(SocketAddr::from(([127, 0, 0, 1], 1)), Tag::default());
        Self::act(state, host, opinion, |quorum, now, thinks| {
            quorum.handle_message(now, thinks, sender, &envelope);
        });
    }
}

impl Model for Opinions {
    type State = State;
    type Action = Action;

    fn init_states(&self) -> Vec<State> {
        vec![State {
            ticks: 0,
            hosts: (0..VOTERS).map(|host| Arc::new(Self::start(host))).collect(),
            since: [None; VOTERS as usize],
            asked: BTreeSet::default(),
            answered: BTreeSet::default(),
            proposed: false,
            unfounded: false,
        }]
    }

    fn actions(&self, state: &State, actions: &mut Vec<Action>) {
        if state.proposed {
            return;
        }
        if state.ticks < self.ticks {
            actions.push(Action::Tick);
        }
        for host in 0..VOTERS {
            for opinion in [Opinion::Suspect, Opinion::Trust] {
                actions.extend(
                    state.asked.iter().map(|&question| Action::Ask(host, question, opinion)),
                );
            }
        }
        for &(host, question, opinion) in &state.answered {
            let says = |by: &u8| self.relays || *by == host;
            actions
                .extend((0..VOTERS).filter(says).map(|by| Action::Answer(by, question, opinion)));
        }
    }

    fn next_state(&self, last: &State, action: Action) -> Option<State> {
        let mut state = last.clone();
        let s = &mut state;
        let subject = Subject { id: name("x"), incarnation: Incarnation::FIRST };
        match action {
            Action::Tick => {
                s.ticks += 1;
                for since in &mut s.since {
                    // An older suspicion no longer counts, and is as good as none.
                    *since = since.map(|ago| ago + 1).filter(|&ago| ago <= Self::FRESH);
                }
                Self::act(s, 0, None, |quorum, now, thinks| quorum.handle_timeout(now, thinks));
            }
            Action::Ask(host, question, opinion) => {
                if opinion == Opinion::Suspect {
                    s.since[usize::from(host)] = Some(0);
                }
                Self::tell(s, host, Some(opinion), 0, Message::Query { question, subject });
            }
            Action::Answer(from, mut question, opinion) => {
                if self.remembers {
                    question = *s.asked.last()?;
                }
                Self::tell(s, 0, None, from, Message::Answer { question, subject, opinion });
            }
        }
        (state != *last).then_some(state)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![
            Property::always(S3, |_, state: &State| !state.unfounded),
            Property::sometimes("a suspension is proposed", |_, state: &State| state.proposed),
        ]
    }
}

const S3: &str = "S3: a suspended node was suspected by a majority lately";

#[test]
fn opinions() {
    let ticks = if full() { 3 } else { 2 };
    holds("opinions", Opinions { ticks, remembers: false, relays: false }, None);
    caught("remembered answers", Opinions { ticks: 3, remembers: true, relays: false }, S3);
    caught("relayed answers", Opinions { ticks, remembers: false, relays: true }, S3);
}
