//! Bootstrap: three hosts that are configured with each other's names, and whose disks may be lost
//! before and after it (I1).
//!
//! The real [`Quorum`] gathers the list of initial voters, agrees to it, and creates view 0. Under
//! each name, a host may have heard any process that ever ran. Messages stay in flight for ever,
//! and reach whichever process has the name. Disks may be lost at any moment, but only two in all:
//! if all three were lost, nothing of the first cluster would be left to contradict a second one.

use std::fmt;
use std::hash::{Hash, Hasher};
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use gossip::core::Minor;
use gossip::core::Now;
use gossip::core::quorum::{
    ClusterId, Durable, Envelope, InitialVoters, LeaseLength, Message, Output, Quorum, Recipient,
    Settings, Start, View,
};
use gossip::core::register::Paxos;
use gossip::member::StorageId;
use gossip::wire::Tag;
use gossip::{Identity, Incarnation, NodeId};
use stateright::{Model, Property};

use super::explore::{caught, full, holds, key};
use super::stubs::{NOTHING, Sees};

#[derive(Debug, Clone)]
struct Scope {
    /// How many disks may be lost.
    wipes: u8,
    restarts: bool,
    /// Whether views are shown to others.
    shown: bool,
    /// A mutant: a majority of the names is enough.
    by_majority: bool,
}

const NAMES: u8 = 3;
const NOW: Duration = Duration::from_hours(1);

fn name(of: u8) -> NodeId {
    NodeId::new(format!("n{of}")).unwrap()
}

fn addr(of: u8) -> SocketAddr {
    SocketAddr::from(([127, 0, 0, 1], u16::from(of) + 1))
}

fn identity(host: u8, disk: u8) -> Identity {
    let storage = StorageId([16 * (host + 1) + disk; 16]);
    Identity {
        id: name(host),
        storage,
        incarnation: Incarnation::FIRST,
        boot: Minor::announce([disk; 11]),
    }
}

/// The process of a name that a host has heard. `disks` says which process of each name that is.
fn heard(of: &NodeId, disks: [u8; NAMES as usize]) -> Option<Identity> {
    (0..NAMES).find(|&n| name(n) == *of).map(|n| identity(n, disks[usize::from(n)]))
}

/// Has heard the first process of each name.
const NO_SUSPICIONS: Sees<'static> =
    Sees { heard: &|of| heard(of, [0; NAMES as usize]), ..NOTHING };

#[derive(Clone)]
struct Host {
    quorum: Arc<Quorum<Paxos>>,
    disk: u8,
    key: u64,
}

impl Host {
    fn of(quorum: Quorum<Paxos>, disk: u8) -> Self {
        let key = key(|into| quorum.gist(into));
        Self { quorum: Arc::new(quorum), disk, key }
    }
}

#[derive(Debug, Clone, PartialEq)]
struct Packet {
    from: u8,
    envelope: Envelope,
    key: u64,
}

#[derive(Clone)]
struct State {
    hosts: Vec<Host>,
    net: Vec<Arc<Packet>>,
    wipes: u8,
    /// The ids of all clusters that have been bootstrapped on any host.
    begun: Vec<ClusterId>,
}

impl State {
    fn send(&mut self, host: u8, envelope: Envelope) {
        let key = key(|into| (host, &envelope).hash(into));
        if let Err(at) = self.net.binary_search_by_key(&key, |packet| packet.key) {
            self.net.insert(at, Arc::new(Packet { from: host, envelope, key }));
        }
    }
}

impl Hash for State {
    fn hash<H: Hasher>(&self, into: &mut H) {
        for host in &self.hosts {
            host.key.hash(into);
        }
        for packet in &self.net {
            packet.key.hash(into);
        }
        (self.wipes, &self.begun).hash(into);
    }
}

impl PartialEq for State {
    fn eq(&self, other: &Self) -> bool {
        key(|into| self.hash(into)) == key(|into| other.hash(into))
    }
}

impl fmt::Debug for State {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?} {:?}", self.begun, self.net)
    }
}

#[derive(Clone, PartialEq)]
enum Action {
    Deliver(u8, Arc<Packet>),
    /// A host that has heard these processes tries to bootstrap a cluster.
    Found(u8, [u8; NAMES as usize]),
    Written(u8),
    Restart(u8, bool),
    Wipe(u8),
}

impl fmt::Debug for Action {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Deliver(to, packet) => {
                write!(f, "{} > {to}: {:?}", packet.from, packet.envelope.message)
            }
            Self::Found(host, heard) => write!(f, "{host} has heard the disks {heard:?}"),
            Self::Written(host) => write!(f, "{host} has written"),
            Self::Restart(host, newest) => write!(f, "{host} starts again, newest: {newest}"),
            Self::Wipe(host) => write!(f, "{host} loses its disk"),
        }
    }
}

#[derive(Debug)]
struct Genesis(Scope);

impl Genesis {
    fn start(host: u8, disk: u8, found: Durable) -> Quorum<Paxos> {
        let settings = Settings {
            initial_voters: (0..NAMES).map(name).collect(),
            lease_length: LeaseLength::clamped(LeaseLength::MIN),
            rho: 0.0,
            margin: Duration::ZERO,
            interval: Duration::ZERO,
            ballot_timeout: Duration::ZERO,
            answer_max: Duration::ZERO,
            listen_for: Duration::ZERO,
            fetch_timeout: Duration::MAX,
            deaf_after: Duration::MAX,
        };
        let identity = identity(host, disk);
        let register = Paxos::new(Duration::ZERO);
        Quorum::new(NOW.into(), Start { identity, settings, found, register, rng_seed: 0 })
    }

    fn act(&self, state: &mut State, host: u8, act: impl FnOnce(&mut Quorum<Paxos>)) {
        let shown = self.0.shown;
        let at = usize::from(host);
        let mut quorum = (*state.hosts[at].quorum).clone();
        act(&mut quorum);
        while let Some(output) = quorum.poll_output() {
            match output {
                // An offer binds nobody, so the model assumes the worst: that every offer matches.
                Output::Send {
                    message: Message::BootstrapOffer { initial_voters, .. }, ..
                } => {
                    accept_offer(&mut quorum, &initial_voters);
                }
                // Whether the message is for one node or for all, any host may receive it.
                Output::Send { message: message @ Message::Bootstrap { .. }, .. } => {
                    state.send(host, quorum.envelope(message));
                }
                Output::Adopted { view, .. } => {
                    if shown {
                        // Any host may fetch the view, too.
                        let whole = gossip::wire::pack(&*view);
                        let (epoch, hash, len) =
                            (view.epoch, View::hash(&view), whole.len() as u32);
                        let part = gossip::wire::Bytes::of(&whole);
                        state.send(
                            host,
                            quorum.envelope(Message::Snapshot { epoch, hash, len, at: 0, part }),
                        );
                    }
                    if let Err(at) = state.begun.binary_search(&view.cluster_id) {
                        state.begun.insert(at, view.cluster_id);
                    }
                }
                _ => {}
            }
        }
        quorum.poll_write();
        state.hosts[at] = Host::of(quorum, state.hosts[at].disk);
    }
}

/// Lets all nodes on the list reply to an offer.
fn accept_offer(quorum: &mut Quorum<Paxos>, list: &InitialVoters) {
    for &from in list.voters.keys() {
        let message = Message::BootstrapOffer { initial_voters: list.clone(), is_reply: true };
        let reply = Envelope { cluster_id: ClusterId(0), from, message };
        quorum.handle_message(NOW.into(), &NO_SUSPICIONS, Recipient::Voter(from), &reply);
    }
}

impl Model for Genesis {
    type State = State;
    type Action = Action;

    fn init_states(&self) -> Vec<State> {
        let hosts =
            (0..NAMES).map(|n| Host::of(Self::start(n, 0, Durable::default()), 0)).collect();
        vec![State { hosts, net: Vec::new(), wipes: 0, begun: Vec::new() }]
    }

    fn actions(&self, state: &State, actions: &mut Vec<Action>) {
        let [a, b, c] = [0, 1, 2].map(|n: usize| state.hosts[n].disk);
        for (host, it) in (0_u8..).zip(&state.hosts) {
            let others = state.net.iter().filter(|packet| packet.from != host);
            actions.extend(others.map(|packet| Action::Deliver(host, packet.clone())));
            for a in 0..=a {
                for b in 0..=b {
                    actions.extend((0..=c).map(|c| Action::Found(host, [a, b, c])));
                }
            }
            let writing = it.quorum.writing().is_some();
            if writing {
                actions.push(Action::Written(host));
            }
            if self.0.restarts {
                actions.push(Action::Restart(host, false));
                if writing {
                    actions.push(Action::Restart(host, true));
                }
            }
            if state.wipes < self.0.wipes {
                actions.push(Action::Wipe(host));
            }
        }
    }

    fn next_state(&self, last: &State, action: Action) -> Option<State> {
        let mut state = last.clone();
        let s = &mut state;
        let now = Now::from(NOW);
        match action {
            Action::Deliver(to, packet) => {
                let from = Recipient::Sender(addr(packet.from), Tag::default());
                let mut envelope = packet.envelope.clone();
                if self.0.by_majority
                    && let Message::Bootstrap { complete, .. } = &mut envelope.message
                {
                    // The sender and the receiver are two of three.
                    *complete = true;
                }
                self.act(s, to, |quorum| {
                    quorum.handle_message(now, &NO_SUSPICIONS, from, &envelope);
                });
            }
            Action::Found(host, disks) => {
                let sees = Sees { heard: &|of| heard(of, disks), ..NOTHING };
                self.act(s, host, |quorum| quorum.handle_timeout(now, &sees));
            }
            Action::Written(host) => {
                self.act(s, host, |quorum| quorum.handle_written(now, &NO_SUSPICIONS, true));
            }
            Action::Restart(host, newest) => {
                let old = &s.hosts[usize::from(host)];
                let found = if newest {
                    old.quorum.writing()?.clone()
                } else {
                    old.quorum.stored().clone()
                };
                let disk = old.disk;
                s.hosts[usize::from(host)] = Host::of(Self::start(host, disk, found), disk);
            }
            Action::Wipe(host) => {
                let disk = s.hosts[usize::from(host)].disk + 1;
                s.hosts[usize::from(host)] =
                    Host::of(Self::start(host, disk, Durable::default()), disk);
                s.wipes += 1;
            }
        }
        (state != *last).then_some(state)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        // An initial voter gives up its list only if a disk was lost and it is shown another
        // cluster id.
        let gives_up =
            Property::sometimes("a founder gives up its list", |model: &Self, state: &State| {
                !model.0.shown || state.hosts.iter().any(has_given_up)
            });
        vec![
            gives_up,
            Property::always(ONE, |_, state: &State| state.begun.len() <= 1),
            Property::sometimes("all nodes have bootstrapped", |_, state: &State| {
                state.hosts.iter().all(|host| host.quorum.view().is_some())
            }),
        ]
    }
}

const ONE: &str = "I1: one cluster is bootstrapped";

/// Whether an initial voter agreed to a list that became void, and now follows the others' cluster.
fn has_given_up(host: &Host) -> bool {
    let bound_to = host.quorum.stored().initial_voters.as_ref().map(InitialVoters::id);
    host.quorum
        .view()
        .is_some_and(|view| bound_to.is_some_and(|bound_to| bound_to != view.cluster_id))
}

#[test]
#[ignore = "slow: .ci/slow runs it"]
fn cluster_id() {
    let scope = Scope { wipes: 0, restarts: true, shown: false, by_majority: false };
    holds("genesis, restarts", Genesis(scope.clone()), None);
    holds("genesis, one disk lost, restarts", Genesis(Scope { wipes: 1, ..scope }), None);
    let shown = Scope { wipes: 1, restarts: false, shown: true, ..scope };
    holds("genesis, one disk lost, views shown", Genesis(shown.clone()), None);
    if full() {
        holds(
            "genesis, one disk lost, views shown, restarts",
            Genesis(Scope { restarts: true, ..shown }),
            None,
        );
        holds(
            "genesis, two disks lost",
            Genesis(Scope { wipes: 2, restarts: false, ..scope }),
            None,
        );
        holds("genesis, two disks lost, restarts", Genesis(Scope { wipes: 2, ..scope }), None);
    }
}

#[test]
fn bootstrap_by_majority() {
    caught(
        "by majority of names",
        Genesis(Scope { wipes: 1, restarts: false, shown: false, by_majority: true }),
        ONE,
    );
}
