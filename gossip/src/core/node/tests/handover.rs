//! A holder's process is replaced while a rival waits for its lease, on virtual time, with late and
//! lost datagrams.

use std::collections::{BTreeMap, BTreeSet};
use std::net::SocketAddr;
use std::time::Duration;

use crate::config::Config;
use crate::core::context::rng::Rng;
use crate::core::quorum::{Durable, Epoch, LeaseName, Message};
use crate::core::register::{Ballot, RegisterMessage};
use crate::core::types::identity::{BootId, Identity, Incarnation, NodeId, StorageId};
use crate::core::types::metadata::Metadata;
use crate::core::types::time::Now;
use crate::core::{Handover, Node, Setup};
use crate::wire::{self, DATAGRAM_MAX, Head, Minor};

const STEP: Duration = Duration::from_millis(10);
const LEASE: Duration = Duration::from_secs(3);
const RIVAL: usize = 1;
/// The voter that proposes first, and a node without storage.
const HOLDERS: [usize; 2] = [0, 3];

struct Cluster {
    now: Duration,
    nodes: Vec<Option<Node>>,
    disks: Vec<Durable>,
    in_flight: Vec<(Duration, usize, usize, Vec<u8>)>,
    rng: Rng,
    /// The highest heartbeat number from each node to each other.
    heartbeats: BTreeMap<(usize, usize), u64>,
    ballots: BTreeSet<Ballot>,
    /// The highest token that a node has held.
    token: Option<Epoch>,
}

fn addr(index: usize) -> SocketAddr {
    SocketAddr::from(([10, 0, 0, 1], 7000 + index as u16))
}

fn config() -> Config {
    Config::builder("handover").voters(["n0", "n1", "n2"]).lease(LEASE).build().expect("valid")
}

fn lease() -> LeaseName {
    LeaseName::new("db").expect("a name")
}

impl Cluster {
    /// `holder` holds the lease, and the rival waits for it.
    fn new(holder: usize, seed: u64) -> Self {
        let mut cluster = Self {
            now: Duration::ZERO,
            nodes: Vec::new(),
            disks: vec![Durable::default(); 4],
            in_flight: Vec::new(),
            rng: Rng::new(seed),
            heartbeats: BTreeMap::new(),
            ballots: BTreeSet::new(),
            token: None,
        };
        cluster.nodes = (0..4)
            .map(|index| Some(Node::new(Duration::ZERO.into(), cluster.setup(index))))
            .collect();
        cluster.acquire(holder);
        cluster.run_until_held(holder);
        cluster.acquire(RIVAL);
        cluster.run(LEASE / 3);
        cluster
    }

    fn setup(&mut self, index: usize) -> Setup {
        let identity = Identity {
            id: NodeId::new(format!("n{index}")).expect("a name"),
            storage: if index < 3 {
                StorageId([index as u8 + 1; 16])
            } else {
                StorageId::default()
            },
            incarnation: Incarnation::FIRST,
            boot: Minor::announce([index as u8; 11]),
        };
        let (seeds, durable) =
            ((0..3).filter(|&seed| seed != index).map(addr).collect(), self.disks[index].clone());
        let (metadata, rng_seed) = (Metadata::default(), self.rng.word());
        Setup { config: config(), identity, addr: addr(index), seeds, metadata, durable, rng_seed }
    }

    fn acquire(&mut self, index: usize) {
        self.nodes[index]
            .as_mut()
            .expect("it runs")
            .acquire(self.now.into(), &lease())
            .expect("it may");
    }

    fn holds(&self, index: usize) -> Option<Epoch> {
        let quorum = self.nodes[index].as_ref()?.quorum();
        quorum.holds(&lease()).filter(|_| self.now < quorum.lease_until().boot)
    }

    fn run_until_held(&mut self, index: usize) {
        let deadline = self.now + 10 * LEASE;
        while self.holds(index).is_none() {
            assert!(self.now < deadline, "n{index} is never granted the lease");
            self.run(STEP);
        }
    }

    /// Stops a node. Returns its state, and until when it has relied on the lease.
    fn hand_over(&mut self, index: usize) -> (Handover, Duration) {
        let node = self.nodes[index].as_mut().expect("it runs");
        node.announce_pause(self.now.into(), LEASE / 3).expect("it may");
        self.drain(index);
        let mut node = self.nodes[index].take().expect("it runs");
        let bytes = wire::pack(&node.handover(self.now.into()).expect("it holds a lease"));
        (wire::unpack(&bytes).expect("readable"), node.quorum().lease_until().boot)
    }

    fn take_over(&mut self, index: usize, handover: Handover) -> &Node {
        let node = Node::take_over(self.now.into(), self.setup(index), handover).expect("it fits");
        self.nodes[index].insert(node)
    }

    fn run(&mut self, length: Duration) {
        let end = self.now + length;
        while self.now < end {
            self.now += STEP;
            let now = Now::from(self.now);
            for (_, from, to, bytes) in self.in_flight.extract_if(.., |sent| sent.0 <= now.boot) {
                self.nodes[to]
                    .iter_mut()
                    .for_each(|node| node.handle_datagram(now, addr(from), &bytes));
            }
            for index in 0..4 {
                self.nodes[index].iter_mut().for_each(|node| node.handle_timeout(now));
                self.drain(index);
            }
            for token in
                (0..4).map(|index| self.holds(index)).collect::<Vec<_>>().into_iter().flatten()
            {
                assert!(Some(token) >= self.token, "token {token} is used after a later grant");
                self.token = Some(token);
            }
        }
    }

    fn drain(&mut self, from: usize) {
        let Some(node) = &mut self.nodes[from] else { return };
        while let Some(durable) = node.poll_write().cloned() {
            self.disks[from] = durable;
            node.handle_written(self.now.into(), true);
        }
        let (mut buf, config) = ([0; DATAGRAM_MAX], config());
        while let Some(sent) = node.poll_transmit(&mut buf) {
            let (to, bytes) = (usize::from(sent.to.port() - 7000), buf[..sent.len].to_vec());
            match wire::decode(&config, &bytes, &mut Vec::new()).expect("valid").head {
                Head::Heartbeat(beat) => {
                    let before = self.heartbeats.insert((from, to), beat.seq.get());
                    assert!(before <= Some(beat.seq.get()), "n{from} numbers its heartbeats anew");
                }
                Head::Quorum(envelope) => {
                    if let Message::Register {
                        message: RegisterMessage::Prepare { ballot }, ..
                    } = envelope.message
                    {
                        self.ballots.insert(ballot);
                    }
                }
                _ => {}
            }
            if !self.rng.word().is_multiple_of(20) {
                self.in_flight.push((
                    self.now + STEP * (self.rng.word() % 4) as u32,
                    from,
                    to,
                    bytes,
                ));
            }
        }
        while node.poll_event().is_some() {}
    }
}

#[test]
fn a_lease_survives_handovers_that_take_a_third_of_its_length() {
    for (holder, seed) in
        HOLDERS.into_iter().flat_map(|holder| (0..2).map(move |seed| (holder, seed)))
    {
        let mut cluster = Cluster::new(holder, seed);
        let token = cluster.holds(holder);
        for away in [Duration::ZERO, LEASE / 3] {
            let (handover, until) = cluster.hand_over(holder);
            cluster.run(away);
            let successor = cluster.take_over(holder, handover);
            assert_eq!(successor.quorum().lease_until().boot, until, "not extended");
            cluster.run(LEASE + LEASE / 3);
            assert_eq!(cluster.holds(holder), token, "n{holder}, seed {seed}, away for {away:?}");
        }
    }
}

#[test]
fn a_late_successor_holds_nothing_and_the_rival_waits_for_the_vouchers_to_run_out() {
    for (holder, away) in
        HOLDERS.into_iter().flat_map(|holder| [LEASE, 3 * LEASE].map(|away| (holder, away)))
    {
        let mut cluster = Cluster::new(holder, 1);
        let (handover, until) = cluster.hand_over(holder);
        cluster.run(until - cluster.now);
        assert_eq!(cluster.holds(RIVAL), None);
        cluster.run(away - LEASE + STEP);
        cluster.take_over(holder, handover);
        assert_eq!(cluster.holds(holder), None);
        cluster.run_until_held(RIVAL);
    }
}

#[test]
fn a_successor_uses_no_ballot_again_even_if_its_storage_has_none() {
    let mut cluster = Cluster::new(0, 1);
    let propose = |cluster: &mut Cluster| {
        let now = cluster.now;
        cluster.ballots.clear();
        // This request takes both phases. A ballot of round 0 is always on the storage before it is
        // sent (P6).
        let node = cluster.nodes[0].as_mut().expect("it runs");
        node.change_lease_length(now.into(), LEASE + Duration::from_millis(100)).expect("it may");
        while cluster.ballots.is_empty() {
            assert!(cluster.now < now + LEASE, "nothing is proposed");
            cluster.run(STEP);
        }
        cluster.ballots.pop_first()
    };
    let first = propose(&mut cluster);
    let (handover, _) = cluster.hand_over(0);
    cluster.in_flight.clear();
    cluster.disks[0].ballots = Default::default();
    cluster.take_over(0, handover);
    assert!(propose(&mut cluster) > first);
}

#[test]
fn another_identity_or_older_storage_cannot_take_over() {
    let changes: [fn(&mut Setup); 2] =
        [|setup| setup.identity.boot = BootId([9; 16]), |setup| setup.durable = Durable::default()];
    for change in changes {
        let mut cluster = Cluster::new(0, 1);
        let ((handover, _), mut setup) = (cluster.hand_over(0), cluster.setup(0));
        change(&mut setup);
        assert!(Node::take_over(cluster.now.into(), setup, handover).is_none());
    }
}
