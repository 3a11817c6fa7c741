//! The driver that the documentation of `gossip::core` shows, on virtual time.

include!("../../src/core/example_driver.rs");

use std::assert_matches;
use std::collections::VecDeque;

use gossip::core::{Minor, Setup};
use gossip::state::Batch;
use gossip::voters::QuorumStatus;
use gossip::wire::{self, Head};
use gossip::{Config, Identity, Incarnation, NodeId, Verdict};

/// The node that does not vote.
const VICTIM: usize = 3;

struct Host {
    now: Duration,
    inbox: VecDeque<(SocketAddr, Vec<u8>)>,
    outbox: Vec<(SocketAddr, Vec<u8>)>,
    disk: RejoinSetup,
    /// When each incarnation started.
    starts: Vec<Duration>,
}

impl Runtime for Host {
    fn now(&self) -> Now {
        self.now.into()
    }

    fn receive(&mut self) -> Option<(SocketAddr, Vec<u8>)> {
        self.inbox.pop_front()
    }

    fn send(&mut self, to: SocketAddr, datagram: &[u8]) {
        self.outbox.push((to, datagram.to_vec()));
    }

    fn resolve_seeds(&mut self) -> Vec<SocketAddr> {
        vec![addr(0)]
    }

    fn save(&mut self, state: &RejoinSetup) -> io::Result<()> {
        self.disk = state.clone();
        Ok(())
    }

    fn saved(&self) -> Durable {
        self.disk.durable.clone()
    }

    fn random(&mut self) -> [u8; 16] {
        [0xff; 16]
    }

    fn publish(&mut self, event: Event) {
        if matches!(event, Event::Started { .. }) {
            self.starts.push(self.now);
        }
    }
}

fn addr(index: usize) -> SocketAddr {
    SocketAddr::from(([10, 0, 0, 1], 7000 + index as u16))
}

fn name(index: usize) -> NodeId {
    NodeId::new(format!("n{index}")).expect("a name")
}

fn start(index: usize) -> (Node, Host) {
    let byte = index as u8 + 1;
    let (incarnation, storage) = (Incarnation::FIRST, StorageId([byte; 16]));
    let boot = Minor::announce([byte; 11]);
    let setup = Setup {
        config: Config::builder("example").voters(["n0", "n1", "n2"]).build().expect("valid"),
        identity: Identity { id: name(index), storage, incarnation, boot },
        addr: addr(index),
        seeds: if index == 0 { Vec::new() } else { vec![addr(0)] },
        metadata: Default::default(),
        durable: Durable::default(),
        rng_seed: index as u64,
    };
    let host = Host {
        now: Duration::ZERO,
        inbox: VecDeque::new(),
        outbox: Vec::new(),
        disk: RejoinSetup { incarnation, storage, durable: Durable::default() },
        starts: Vec::new(),
    };
    (Node::new(host.now(), setup), host)
}

/// Runs all nodes for some seconds, in steps of 5 ms. `passes` says which datagrams arrive.
fn run(cluster: &mut [(Node, Host)], seconds: u32, passes: impl Fn(usize, usize, &[u8]) -> bool) {
    for _ in 0..200 * seconds {
        for from in 0..cluster.len() {
            let (node, host) = &mut cluster[from];
            host.now += Duration::from_millis(5);
            run_round(node, host).expect("the disk works").expect("the node runs");
            for (to, datagram) in std::mem::take(&mut host.outbox) {
                let to = usize::from(to.port() - 7000);
                if passes(from, to, &datagram) {
                    cluster[to].1.inbox.push_back((addr(from), datagram));
                }
            }
        }
    }
}

fn cluster() -> Vec<(Node, Host)> {
    let mut cluster: Vec<_> = (0..=VICTIM).map(start).collect();
    run(&mut cluster, 3, |_, _, _| true);
    assert_eq!(cluster[VICTIM].0.quorum().quorum_status(), QuorumStatus::InQuorum);
    cluster
}

#[test]
fn an_evicted_node_rejoins_with_its_metadata_state_and_counters() {
    let mut cluster = cluster();
    let (node, host) = &mut cluster[VICTIM];
    node.set_metadata(host.now(), "role", "cache").expect("it fits");
    node.write_state(host.now(), &Batch::new().set("load", "7")).expect("it fits");
    run(&mut cluster, 4, |from, to, _| from != VICTIM && to != VICTIM);
    assert_matches!(cluster[0].0.verdict(&name(VICTIM)), Verdict::Dead { .. });
    let sent = cluster[VICTIM].0.counters().sent;

    run(&mut cluster, 3, |_, _, _| true);
    let (node, host) = &cluster[VICTIM];
    let second = Incarnation::FIRST.next();
    assert_eq!((node.identity().incarnation, host.disk.incarnation), (second, second));
    assert!(node.is_well());
    assert!(node.counters().sent > sent);
    let record = cluster[0].0.member(&name(VICTIM)).expect("a member").record;
    assert_eq!(record.identity.incarnation, second);
    assert_eq!(record.metadata.value("role"), Some("cache"));
    let state = cluster[0].0.state().expect("a member has state");
    assert_eq!(state.of(&name(VICTIM)).and_then(|state| state.get_str("load")), Some("7"));
}

#[test]
fn a_node_that_only_one_voter_hears_stays_out_until_the_repair() {
    let mut cluster = cluster();
    run(&mut cluster, 30, |from, to, _| from != VICTIM || to == 0);
    assert!(cluster[VICTIM].0.must_rejoin().is_some());
    assert_eq!(cluster[VICTIM].0.identity().incarnation, Incarnation::FIRST);
    run(&mut cluster, 2, |_, _, _| true);
    assert!(cluster[VICTIM].0.is_well());
}

/// The only voter that the node reaches relays no probe for it.
#[test]
fn without_proof_that_the_voters_run_it_backs_off() {
    let mut cluster = cluster();
    let config = cluster[0].0.config().clone();
    let asks_relay = |datagram: &[u8]| {
        let frame = wire::decode(&config, datagram, &mut Vec::new()).expect("valid");
        matches!(frame.head, Head::Probe { .. })
    };
    run(&mut cluster, 50, |from, to, datagram| {
        from != VICTIM || (to == 0 && !asks_relay(datagram))
    });
    let starts = &cluster[VICTIM].1.starts;
    let gaps: Vec<Duration> = starts.array_windows().map(|&[a, b]| b - a).collect();
    // The first incarnation was healthy, and the second is the first failure. It only looks for
    // proof, which takes 4 s.
    let [_, after_4_s, after_5_s, after_10_s, ..] = gaps[..] else { panic!("{starts:?}") };
    // Each of these incarnations takes about as long to be evicted.
    let wait = |gap: Duration| (gap - after_4_s).as_secs_f64().round() + 4.0;
    assert_eq!([wait(after_5_s), wait(after_10_s)], [5.0, 10.0], "{gaps:?}");
}
