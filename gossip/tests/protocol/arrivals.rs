//! A node's opinion of others depends on when their heartbeats arrived, not on when the node read
//! them.

use std::time::Duration;

use crate::cluster::{Cluster, Datagram, Network};
use crate::quiet::{self, NODES};
use gossip::core::{DATAGRAM_MAX, Now, read_delay_max};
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

struct Delays {
    reading: Reading,
    sent: u64,
}

impl Network for Delays {
    fn carry(&mut self, _: usize, mut datagram: Datagram) -> Option<Datagram> {
        // A delay of some milliseconds, never the same twice in a row.
        self.sent += 1;
        datagram.arrives +=
            Duration::from_micros(200 + self.sent.wrapping_mul(0x9e37_79b9_7f4a_7c15) % 9_000);
        if self.reading != Reading::AtOnce && datagram.arrives >= ACQUAINTED {
            // A late reader reads a few times in each interval.
            let period = read_delay_max(INTERVAL);
            let read = period * (datagram.arrives.as_nanos().div_ceil(period.as_nanos()) as u32);
            datagram.unread_for = read - datagram.arrives;
        }
        datagram.has_timestamp = self.reading != Reading::LateAndNotTold;
        Some(datagram)
    }
}

/// A cluster that has run until `END`.
fn settled(reading: Reading) -> Cluster<Delays> {
    settled_with(reading, Config::builder("quiet").interval(INTERVAL))
}

fn settled_with(reading: Reading, config: gossip::ConfigBuilder) -> Cluster<Delays> {
    let config = config.build().expect("valid");
    let nodes = (0..NODES).map(|index| quiet::node(index, config.clone()));
    let mut cluster = Cluster::new(Delays { reading, sent: 0 }, nodes);
    cluster.run(END);
    cluster
}

/// No node delays reading while a peer may be waiting for a reply.
#[test]
fn reading_can_wait_while_there_are_only_heartbeats() {
    let mut cluster = settled(Reading::AtOnce);
    let waits =
        |cluster: &Cluster<Delays>| cluster.nodes().filter(|node| node.can_wait(END)).count();
    // One node has just contacted its seed, as all do periodically, so those two cannot wait.
    assert!(waits(&cluster) >= usize::from(NODES) - 2, "{}", waits(&cluster));
    cluster[3].leave(Now::from(END)).expect("it runs");
    cluster.drain(3);
    cluster.now += INTERVAL / 2;
    for datagram in std::mem::take(&mut cluster.in_flight).values() {
        cluster.deliver(datagram);
    }
    assert_eq!(waits(&cluster), 0);
}

#[test]
fn looking_is_no_good_where_there_would_be_more_looks_than_heartbeats() {
    let cluster = settled_with(Reading::AtOnce, Config::builder("quiet").interval(10 * INTERVAL));
    assert!(cluster.nodes().all(|node| !node.can_wait(END)));
}

/// For each node and each other node: how suspicious it is after the next heartbeat is due, and the
/// round trip time.
fn opinions(reading: Reading) -> Vec<(f64, Option<Duration>)> {
    let cluster = settled(reading);
    let id = |index: u8| NodeId::new(format!("n{index}")).expect("a name");
    let mut opinions = Vec::new();
    for (observer, node) in (0..NODES).zip(cluster.nodes()) {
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
    let mut cluster =
        settled_with(Reading::AtOnce, Config::builder("quiet").watch_interval(INTERVAL));
    let slept = Duration::from_secs(5);
    let woken = END + slept;
    // All nodes send another heartbeat, and then none of them runs.
    cluster.now += INTERVAL;
    for at in 0..cluster.hosts.len() {
        cluster[at].handle_timeout(Now::from(END + INTERVAL));
        cluster.drain(at);
    }
    cluster.now = woken;
    for datagram in std::mem::take(&mut cluster.in_flight).values() {
        cluster.deliver(datagram);
    }
    for (index, node) in cluster.hosts.iter_mut().map(|host| &mut host.node).enumerate() {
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
    let mut cluster = settled(Reading::AtOnce);
    let node = &mut cluster[0];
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
