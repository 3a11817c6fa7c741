//! Leases from their owners' side (S5, T1–T3): two real holders, neither of which is evicted before
//! it is out of quorum.
//!
//! `lease/` shows that last rule. Here it is assumed, and the register and the voters are assumed
//! to work. A request that was ever sent may be decided at any time, again and again. Holders learn
//! of views late. A majority vouches for a node that is not suspended, or does not. A holder may be
//! paused for any time between the check of its handle and the use of the resource. The resource
//! has a real gate.
//!
//! A request that a caller has cancelled and the next continues is one request here, and so is a
//! release that waits for a permit: both only make `Release` come later.

use std::collections::BTreeSet;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::sync::Arc;
use std::time::Duration;

use fencing_gate::{FencingGate, Token};
use gossip::core::Minor;
use gossip::core::Now;
use gossip::core::quorum::{
    Delta, Durable, Envelope, Epoch, InitialVoters, LeaseLength, Message, Moment, Output, Quorum,
    QuorumStatus, Recipient, RequestKind, Settings, Start, Subjects, View, Voters, Wanted,
};
use gossip::core::register::Paxos;
use gossip::member::StorageId;
use gossip::wire::Key;
use gossip::{Identity, Incarnation, NodeId};
use stateright::{Model, Property};

use super::explore::{caught, full, holds, key};
use super::stubs::NOTHING;

const LEASE: &str = "lease";
const HOLDERS: u8 = 2;
const TICK: Duration = Duration::from_millis(50);

fn name(of: &str) -> NodeId {
    NodeId::new(of).unwrap()
}

fn voter() -> StorageId {
    StorageId([1; 16])
}

fn identity(host: u8) -> Identity {
    let (storage, incarnation) = (StorageId::default(), Incarnation::FIRST);
    Identity {
        id: name(&format!("h{host}")),
        storage,
        incarnation,
        boot: Minor::announce([host; 11]),
    }
}

#[derive(Clone)]
struct Host {
    quorum: Arc<Quorum<Paxos>>,
    now: Now,
    /// The token that it has checked and is about to use.
    pending: Option<Epoch>,
    /// How often it has asked for the lease.
    asked: u8,
    key: u64,
}

#[derive(Clone)]
struct State {
    chain: Vec<(Arc<View>, u64, Option<Delta>)>,
    hosts: Vec<Host>,
    requests: BTreeSet<(u8, u64, Key, Option<Epoch>)>,
    gate: FencingGate,
    /// The highest token with which the resource was used, and whether a lower one was used after
    /// it.
    used: Option<Epoch>,
    overtaken: bool,
}

impl State {
    fn tip(&self) -> &View {
        &self.chain[self.chain.len() - 1].0
    }
}

impl Hash for State {
    fn hash<H: Hasher>(&self, into: &mut H) {
        for (_, hash, _) in &self.chain {
            hash.hash(into);
        }
        for host in &self.hosts {
            (host.key, host.pending, host.asked).hash(into);
        }
        self.requests.hash(into);
        (self.used, self.overtaken).hash(into);
    }
}

impl PartialEq for State {
    fn eq(&self, other: &Self) -> bool {
        key(|into| self.hash(into)) == key(|into| other.hash(into))
    }
}

impl fmt::Debug for State {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let held: Vec<_> = self.hosts.iter().map(|host| host.quorum.holds(&name(LEASE))).collect();
        write!(f, "{:?} {held:?} {:?}", self.tip(), self.used)
    }
}

#[derive(Debug, Clone, PartialEq)]
enum Action {
    Tick,
    Acquire(u8),
    Release(u8),
    /// The holder leaves, but lets its lease expire.
    Abandon(u8),
    /// A majority vouches for this holder.
    Vouch(u8),
    /// A request is decided, given by its owner and number, and for a release by the token.
    Decide(u8, u64, Option<Epoch>),
    Suspend(u8),
    Evict(u8),
    Learn(u8),
    /// The holder checks its handle.
    Check(u8),
    /// The holder uses the resource with the token that it checked.
    Use(u8),
}

#[derive(Debug, Clone, Copy, PartialEq)]
enum Mutant {
    /// The resource admits every token.
    NoGate,
    /// An expired handle revives with the next voucher.
    Revives,
    /// A new call continues with a grant that is being released.
    AdoptsReleased,
}

#[derive(Debug)]
struct Holders {
    epochs: u64,
    /// How often each holder may ask for the lease.
    asks: u8,
    mutant: Option<Mutant>,
}

impl Holders {
    fn initial_voters() -> InitialVoters {
        let mut voters = Voters::default();
        assert!(voters.insert(voter(), name("v")));
        InitialVoters { voters, lease_length: LeaseLength::clamped(LeaseLength::MIN) }
    }

    fn act(state: &mut State, host: u8, act: impl FnOnce(&mut Quorum<Paxos>, Now)) {
        let it = &mut state.hosts[usize::from(host)];
        let mut quorum = (*it.quorum).clone();
        act(&mut quorum, it.now);
        while let Some(output) = quorum.poll_output() {
            if let Output::Send { message: Message::Request { number, kind, .. }, .. } = output {
                let token = match kind {
                    RequestKind::Release { token, .. } => Some(token),
                    _ => None,
                };
                state.requests.insert((host, number, name(LEASE).key(), token));
            }
        }
        it.key = key(|into| quorum.gist(into));
        it.quorum = Arc::new(quorum);
    }

    fn decide(&self, state: &mut State, delta: Delta) -> Option<()> {
        if state.tip().epoch.get() >= self.epochs {
            return None;
        }
        let view = state.tip().after(&delta).ok()?;
        let hash = View::hash(&view);
        state.chain.push((view, hash, Some(delta)));
        Some(())
    }

    /// The token of a live handle, as its owner sees it.
    fn held(&self, host: &Host) -> Option<Epoch> {
        if self.mutant == Some(Mutant::Revives) {
            let (_, wanted) = host.quorum.leases().next()?;
            return match wanted {
                Wanted::Held { token } | Wanted::Return { token, .. }
                    if host.quorum.quorum_status() == QuorumStatus::InQuorum =>
                {
                    Some(token)
                }
                _ => None,
            };
        }
        if self.mutant == Some(Mutant::AdoptsReleased)
            && let (_, Wanted::Return { token, again: true }) = host.quorum.leases().next()?
        {
            return Some(token);
        }
        host.quorum.holds(&name(LEASE))
    }
}

impl Model for Holders {
    type State = State;
    type Action = Action;

    fn init_states(&self) -> Vec<State> {
        let view = Arc::new(Self::initial_voters().view());
        let now = Now::from(Duration::from_hours(1));
        let hosts = (0..HOLDERS).map(|host| {
            let settings = Settings {
                initial_voters: Vec::new(),
                lease_length: LeaseLength::clamped(LeaseLength::MIN),
                rho: 0.0,
                margin: Duration::from_micros(1),
                interval: Duration::ZERO,
                ballot_timeout: Duration::ZERO,
                answer_max: Duration::ZERO,
                listen_for: Duration::ZERO,
                fetch_timeout: Duration::MAX,
                deaf_after: Duration::MAX,
            };
            let found = Durable { view: Some(view.clone()), ..Durable::default() };
            let register = Paxos::new(Duration::ZERO);
            let start = Start { identity: identity(host), settings, found, register, rng_seed: 0 };
            let quorum = Quorum::new(now, start);
            let key = key(|into| quorum.gist(into));
            Host { quorum: Arc::new(quorum), now, pending: None, asked: 0, key }
        });
        vec![State {
            hosts: hosts.collect(),
            requests: BTreeSet::new(),
            gate: FencingGate::new(view.cluster_id.0, LEASE).unwrap(),
            used: None,
            overtaken: false,
            chain: vec![(view.clone(), View::hash(&view), None)],
        }]
    }

    fn actions(&self, state: &State, actions: &mut Vec<Action>) {
        actions.push(Action::Tick);
        actions.extend(
            state
                .requests
                .iter()
                .map(|&(host, number, _, token)| Action::Decide(host, number, token)),
        );
        for (host, it) in (0_u8..).zip(&state.hosts) {
            actions.extend([Action::Release(host), Action::Abandon(host), Action::Learn(host)]);
            if it.asked < self.asks {
                actions.push(Action::Acquire(host));
            }
            let own = identity(host);
            if state.tip().is_good(&own.id, own.incarnation) {
                actions.extend([Action::Vouch(host), Action::Suspend(host)]);
            } else if it.quorum.quorum_status() != QuorumStatus::InQuorum {
                actions.push(Action::Evict(host));
            }
            actions.extend([Action::Check(host), Action::Use(host)]);
        }
    }

    fn next_state(&self, last: &State, action: Action) -> Option<State> {
        let mut state = last.clone();
        let s = &mut state;
        let lease = name(LEASE);
        match action {
            Action::Tick => {
                for host in 0..HOLDERS {
                    let it = &mut s.hosts[usize::from(host)];
                    it.now = Now::from(it.now.boot + TICK);
                    Self::act(s, host, |quorum, now| quorum.handle_timeout(now, &NOTHING));
                }
            }
            Action::Acquire(host) => {
                Self::act(s, host, |quorum, _| {
                    quorum.acquire(&lease);
                });
                s.hosts[usize::from(host)].asked += 1;
            }
            Action::Release(host) => Self::act(s, host, |quorum, _| {
                quorum.release(&lease);
            }),
            Action::Abandon(host) => {
                s.hosts[usize::from(host)].quorum.holds(&lease)?;
                Self::act(s, host, |quorum, _| {
                    quorum.abandon(&lease);
                    quorum.leave(true);
                });
            }
            Action::Vouch(host) => {
                let length = LeaseLength::clamped(LeaseLength::MIN);
                Self::act(s, host, |quorum, now| {
                    quorum.handle_voucher(voter(), Epoch::FIRST, length, Moment::from(now));
                });
            }
            Action::Decide(host, request, token) => {
                let owner = identity(host);
                let delta = match token {
                    Some(token) => Delta::Release { lease, owner, token },
                    None => Delta::Acquire { lease, owner, request },
                };
                self.decide(s, delta)?;
            }
            Action::Suspend(host) | Action::Evict(host) => {
                let own = identity(host);
                let mut subjects = Subjects::default();
                assert!(subjects.insert(own.id, own.incarnation));
                let evict = matches!(action, Action::Evict(_));
                self.decide(
                    s,
                    if evict { Delta::Evict(subjects) } else { Delta::Suspend(subjects) },
                )?;
            }
            Action::Learn(host) => {
                let at = s.hosts[usize::from(host)].quorum.view()?.epoch.get() as usize + 1;
                let (view, _, delta) = s.chain.get(at)?.clone();
                let message = Message::Decided {
                    epoch: view.epoch,
                    before: s.chain[at - 1].1,
                    delta: delta?,
                };
                let envelope = Envelope { cluster_id: view.cluster_id, from: voter(), message };
                Self::act(s, host, |quorum, now| {
                    quorum.handle_message(now, &NOTHING, Recipient::Voter(voter()), &envelope);
                });
            }
            Action::Check(host) => {
                let held = self.held(&s.hosts[usize::from(host)])?;
                s.hosts[usize::from(host)].pending = Some(held);
            }
            Action::Use(host) => {
                let token = s.hosts[usize::from(host)].pending.take()?;
                let cluster_id = s.tip().cluster_id.0;
                let admitted = s.gate.admit(cluster_id, LEASE, Token::from(token.get())).is_ok();
                if admitted || self.mutant == Some(Mutant::NoGate) {
                    s.overtaken |= s.used > Some(token);
                    s.used = s.used.max(Some(token));
                }
            }
        }
        (state != *last).then_some(state)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![
            Property::always(S5, |model: &Self, state: &State| {
                state.hosts.iter().filter(|host| model.held(host).is_some()).count() <= 1
            }),
            Property::always(
                "S5: tokens are those of grants, each given once",
                |_, state: &State| {
                    let held =
                        state.hosts.iter().filter_map(|host| host.quorum.holds(&name(LEASE)));
                    let mut granted = held.map(|token| state.chain.get(token.get() as usize));
                    granted.all(|link| {
                        link.is_some_and(|(_, _, delta)| {
                            matches!(delta, Some(Delta::Acquire { .. }))
                        })
                    })
                },
            ),
            Property::always(T1, |model: &Self, state: &State| {
                let is_released = |token| state.requests.iter().any(|it| it.3 == Some(token));
                // The search ends at the first violation, and this mutant has to show that of S5.
                model.mutant == Some(Mutant::Revives)
                    || !state.hosts.iter().filter_map(|host| model.held(host)).any(is_released)
            }),
            Property::always("T1: an abandoned lease is never released", |_, state: &State| {
                (0_u8..).zip(&state.hosts).all(|(host, it)| {
                    let Some((_, Wanted::Abandoned { token })) = it.quorum.leases().next() else {
                        return true;
                    };
                    let release = (host, 0, name(LEASE).key(), Some(token));
                    !state.requests.contains(&release) && it.quorum.is_idle()
                })
            }),
            Property::always(T3, |_, state: &State| !state.overtaken),
            Property::sometimes("the resource is used by a second", |_, state: &State| {
                let later =
                    state.chain.iter().filter(|(_, _, d)| matches!(d, Some(Delta::Acquire { .. })));
                later.count() >= 2 && state.used == later_token(state)
            }),
        ]
    }
}

fn later_token(state: &State) -> Option<Epoch> {
    let mut grants =
        state.chain.iter().filter(|(_, _, d)| matches!(d, Some(Delta::Acquire { .. })));
    grants.next_back().map(|(view, _, _)| view.epoch)
}

const S5: &str = "S5: no two hold a lease at once";
const T1: &str = "T1: no handle is valid once its release has been sent";
const T3: &str = "T3: no holder uses the resource after a later holder";

#[test]
#[ignore = "slow: .ci/slow runs it"]
fn holders() {
    let short = |mutant| Holders { epochs: 3, asks: 1, mutant };
    holds("holders, three views", short(None), None);
    caught("NoGate", short(Some(Mutant::NoGate)), T3);
    caught("Revives", short(Some(Mutant::Revives)), S5);
    caught("AdoptsReleased", Holders { asks: 2, ..short(Some(Mutant::AdoptsReleased)) }, T1);
    if full() {
        holds("holders, four views", Holders { epochs: 4, asks: 1, mutant: None }, None);
        holds(
            "holders, five views, asked twice",
            Holders { epochs: 5, asks: 2, mutant: None },
            Some(2_000_000),
        );
    }
}
