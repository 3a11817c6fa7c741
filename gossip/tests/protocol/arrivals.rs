//! A node's opinion of others depends on when their heartbeats arrived, not on when the node read
//! them.

use crate::quiet;

use std::net::SocketAddr;
use std::time::Duration;

use crate::quiet::{NODES, addr};
use gossip::core::{DATAGRAM_MAX, Node, Now, read_delay_max};
use gossip::{Config, Event, NodeId};

const INTERVAL: Duration = Duration::from_millis(100);
/// Until then, every node reads datagrams at once in all runs.
const ACQUAINTED: Duration = Duration::from_secs(10);
const END: Duration = Duration::from_secs(40);

/// When a datagram is read, and whether the node is then told when it arrived.
#[derive(Clone, Copy, PartialEq)]
enum Reading {
    AtOnce,
    Late,
    LateAndNotTold,
}

struct Flying {
    from: SocketAddr,
    to: usize,
    arrived: Duration,
    read: Duration,
    bytes: Vec<u8>,
}

struct Network {
    nodes: Vec<Node>,
    flying: Vec<Flying>,
    reading: Reading,
    sent: u64,
}

impl Network {
    fn new(reading: Reading) -> Self {
        Self::with_interval(reading, INTERVAL)
    }

    fn with_interval(reading: Reading, interval: Duration) -> Self {
        Self::with(reading, Config::builder("quiet").interval(interval))
    }

    fn with(reading: Reading, config: gossip::ConfigBuilder) -> Self {
        let config = config.build().expect("valid");
        let nodes = (0..NODES).map(|index| quiet::node(index, config.clone())).collect();
        Self { nodes, flying: Vec::new(), reading, sent: 0 }
    }

    /// A delay of some milliseconds, never the same twice in a row.
    fn delay(&mut self) -> Duration {
        self.sent += 1;
        Duration::from_micros(200 + self.sent.wrapping_mul(0x9e37_79b9_7f4a_7c15) % 9_000)
    }

    /// When a datagram is read. A late reader reads a few times in each interval.
    fn read(&self, arrived: Duration) -> Duration {
        if self.reading == Reading::AtOnce || arrived < ACQUAINTED {
            return arrived;
        }
        let look = read_delay_max(INTERVAL);
        look * (arrived.as_nanos().div_ceil(look.as_nanos()) as u32)
    }

    /// Delivers the datagrams that are read by now. A node whose timer is due reads everything that
    /// has arrived.
    fn hand_in(&mut self, now: Duration) {
        let due: Vec<bool> =
            self.nodes.iter().map(|node| node.poll_timeout().is_some_and(|at| at <= now)).collect();
        let read = |f: &Flying| f.read <= now || (due[f.to] && f.arrived <= now);
        let (mut read, later): (Vec<_>, Vec<_>) =
            std::mem::take(&mut self.flying).into_iter().partition(read);
        self.flying = later;
        read.sort_by_key(|f| f.arrived);
        for Flying { from, to, arrived, bytes, .. } in read {
            let arrived = if self.reading == Reading::LateAndNotTold { now } else { arrived };
            self.nodes[to].handle_arrived(Now::from(now), arrived, from, &bytes);
        }
    }

    fn send(&mut self, now: Duration) {
        let mut buf = [0; DATAGRAM_MAX];
        for at in 0..self.nodes.len() {
            while let Some(sent) = self.nodes[at].poll_transmit(&mut buf) {
                let to = (0..NODES).find(|&index| addr(index) == sent.to).expect("one of us");
                let arrived = now + self.delay();
                let (from, read) = (addr(at as u8), self.read(arrived));
                let bytes = buf[..sent.len].to_vec();
                self.flying.push(Flying { from, to: usize::from(to), arrived, read, bytes });
            }
        }
    }

    fn run(&mut self) {
        loop {
            let timers = self.nodes.iter().filter_map(Node::poll_timeout);
            let now =
                timers.chain(self.flying.iter().map(|f| f.read)).min().expect("no node stops");
            if now > END {
                return;
            }
            self.hand_in(now);
            for node in &mut self.nodes {
                if node.poll_timeout().is_some_and(|at| at <= now) {
                    node.handle_timeout(Now::from(now));
                }
            }
            self.send(now);
        }
    }
}

/// No node delays reading while a peer may be waiting for a reply.
#[test]
fn reading_can_wait_while_there_are_only_heartbeats() {
    let mut network = Network::new(Reading::AtOnce);
    network.run();
    let waits = |network: &Network| network.nodes.iter().filter(|node| node.can_wait(END)).count();
    // One node has just contacted its seed, as all do periodically, so those two cannot wait.
    assert!(waits(&network) >= usize::from(NODES) - 2, "{}", waits(&network));
    network.nodes[3].leave(Now::from(END)).expect("it runs");
    network.send(END);
    network.hand_in(END + INTERVAL / 2);
    assert_eq!(waits(&network), 0);
}

#[test]
fn looking_is_no_good_where_there_would_be_more_looks_than_heartbeats() {
    let mut network = Network::with_interval(Reading::AtOnce, 10 * INTERVAL);
    network.run();
    assert!(network.nodes.iter().all(|node| !node.can_wait(END)));
}

/// For each node and each other node: how suspicious it is after the next heartbeat is due, and the
/// round trip time.
fn opinions(reading: Reading) -> Vec<(f64, Option<Duration>)> {
    let mut network = Network::new(reading);
    network.run();
    let id = |index: u8| NodeId::new(format!("n{index}")).expect("a name");
    let mut opinions = Vec::new();
    for (observer, node) in (0..NODES).zip(&network.nodes) {
        for other in (0..NODES).filter(|&other| other != observer) {
            let said = node.suspicion(&id(other), END + INTERVAL);
            let own =
                said.iter().find(|said| said.observer == id(observer)).expect("it observes all");
            opinions.push((own.phi, node.member(&id(other)).and_then(|member| member.link?.rtt)));
        }
    }
    assert!(opinions.iter().all(|(_, rtt)| rtt.is_some()));
    opinions
}

#[test]
fn a_late_reader_thinks_what_a_prompt_one_does() {
    let at_once = opinions(Reading::AtOnce);
    assert_eq!(opinions(Reading::Late), at_once);
    assert!(at_once.iter().any(|(phi, _)| *phi > 0.1), "{at_once:?}");
    let not_told = opinions(Reading::LateAndNotTold);
    let further =
        at_once.iter().zip(&not_told).filter(|((_, at_once), (_, late))| late > at_once).count();
    assert!(
        further > at_once.len() / 2,
        "without the times of arrival all nodes seem further away: {further}"
    );
}

/// A datagram that arrives during a local pause counts as arriving when the process resumes, since
/// the pause is subtracted from all silences.
#[test]
fn a_time_of_arrival_within_a_pause_is_not_believed() {
    let mut network =
        Network::with(Reading::AtOnce, Config::builder("quiet").watch_interval(INTERVAL));
    network.run();
    let slept = Duration::from_secs(5);
    let woken = END + slept;
    // All nodes send another heartbeat, and then none of them runs.
    for node in &mut network.nodes {
        node.handle_timeout(Now::from(END + INTERVAL));
    }
    network.send(END + INTERVAL);
    for Flying { from, to, arrived, bytes, .. } in std::mem::take(&mut network.flying) {
        network.nodes[to].handle_arrived(Now::from(woken), arrived, from, &bytes);
    }
    for (index, node) in network.nodes.iter_mut().enumerate() {
        node.handle_timeout(Now::from(woken));
        for other in (0..NODES).filter(|&other| usize::from(other) != index) {
            let id = NodeId::new(format!("n{other}")).expect("a name");
            let said = node.suspicion(&id, woken + INTERVAL);
            assert!(said.iter().all(|said| said.phi < 3.0), "n{index} of n{other}: {said:?}");
        }
    }
}

/// All other nodes fall silent, and the first one is always scheduled `late`. Returns how long it
/// takes to withdraw its trust from a node, and for how much of that time it did not run.
fn doubts_with(late: Duration) -> (Duration, Duration) {
    let mut network = Network::new(Reading::AtOnce);
    network.run();
    let node = &mut network.nodes[0];
    let (mut buf, mut not_run) = ([0; DATAGRAM_MAX], Duration::ZERO);
    while node.poll_event().is_some() {}
    loop {
        let woken = node.poll_timeout().expect("it goes on") + late;
        not_run += late;
        assert!(woken < 2 * END, "it never suspects a peer");
        node.handle_timeout(Now::from(woken));
        while node.poll_transmit(&mut buf).is_some() {}
        while let Some(event) = node.poll_event() {
            if matches!(event, Event::Opinion { .. }) {
                assert_eq!(u128::from(node.counters().paused_us), not_run.as_micros());
                return (woken - END, not_run);
            }
        }
    }
}

/// Pauses that are too short to be reported add up. A busy host shows in the counters, and in later
/// suspicions.
#[test]
fn a_process_that_is_always_late_suspects_others_as_much_later() {
    let (prompt, _) = doubts_with(Duration::ZERO);
    let (late, not_run) = doubts_with(4 * INTERVAL / 5);
    assert!(
        late >= prompt + not_run && late <= prompt + 2 * not_run,
        "{prompt:?}, {late:?}, not run for {not_run:?}"
    );
}
