//! How often a write crosses between zones, and how long it takes, in whole nodes on virtual time.
//! Each run is compared with the same cluster in which no node knows its zone.

use std::time::Duration;

use super::cluster::{Cluster, Datagram, Network};
use crate::core::context::rng::Rng;
use crate::core::context::tests::{addr, identity};
use crate::core::node::Node;
use crate::core::state::Batch;
use crate::wire::Minor;
use crate::{Config, Identity, Metadata};

const MS: Duration = Duration::from_millis(1);
/// The headers of IPv4 and UDP.
const HEADERS_LEN: usize = 28;
const VALUE_LEN: usize = 50_000;

/// Node `n` is in zone `n % zones`. A datagram takes 0.25 ms within a zone, and 1 ms between zones.
#[derive(Clone)]
struct Zones {
    nodes: usize,
    zones: usize,
    bytes_across: usize,
    fault: Fault,
}

impl Network for Zones {
    fn carry(&mut self, from: usize, mut datagram: Datagram) -> Option<Datagram> {
        let to = (0..self.nodes).find(|&to| addr(to as u8) == datagram.to).expect("a node");
        if [Fault::Dead(from), Fault::Dead(to)].contains(&self.fault) {
            return None;
        }
        if from % self.zones == to % self.zones {
            datagram.arrives += MS / 4;
        } else {
            datagram.arrives += MS;
            self.bytes_across += datagram.bytes.len() + HEADERS_LEN;
        }
        if self.fault == Fault::Slow(from) {
            datagram.arrives += 100 * MS;
        }
        Some(datagram)
    }
}

#[derive(Debug, Clone, Copy, PartialEq)]
enum Fault {
    None,
    /// This node crashes at the moment of the write.
    Dead(usize),
    /// This node's datagrams take 100 ms longer.
    Slow(usize),
}

struct Spread {
    copies: f64,
    time: Duration,
}

impl Cluster<Zones> {
    /// A settled cluster, in which the first `labelled` nodes know their zones.
    fn settled(count: usize, zones: usize, labelled: usize) -> Self {
        let node = |at: usize| {
            let identity = Identity { boot: Minor::announce([at as u8; 11]), ..identity(at as u8) };
            let mut setup = super::setup(Config::builder("zones"), identity, at as u8, None);
            setup.seeds.extend((at > 0).then(|| addr(0)));
            setup.rng_seed = at as u64;
            if at < labelled {
                setup.metadata.set(Metadata::ZONE, &format!("z{}", at % zones)).expect("fits");
            }
            Node::new(Duration::ZERO.into(), setup)
        };
        let network = Zones { nodes: count, zones, bytes_across: 0, fault: Fault::None };
        let mut cluster = Self::new(network, (0..count).map(node));
        cluster.run(2000 * MS);
        cluster.write(0, 8);
        cluster.run(6000 * MS);
        assert!(cluster.nodes().all(|node| node.members().count() == count));
        cluster
    }

    /// Writes a value that does not compress, and returns the version.
    fn write(&mut self, writer: usize, len: usize) -> u64 {
        let mut rng = Rng::new(1);
        let value: Vec<u8> = (0..len / 8).flat_map(|_| rng.word().to_le_bytes()).collect();
        let batch = Batch::new().set("ring", value);
        let version = self.hosts[writer].node.write_state(self.now.into(), &batch).expect("fits");
        self.drain(writer);
        version
    }

    /// Plays a write in a clone, until all healthy nodes have it. The copies include the offers and
    /// heartbeats of that time.
    fn spread(&self, writer: usize, fault: Fault) -> Spread {
        let mut cluster = self.clone();
        cluster.network = Zones { fault, bytes_across: 0, ..cluster.network };
        let version = cluster.write(writer, VALUE_LEN);
        let id = identity(writer as u8).id;
        let is_served = |(at, node): (usize, &Node)| {
            let copy = node.state().and_then(|all| all.of(&id));
            [Fault::Dead(at), Fault::Slow(at)].contains(&fault)
                || copy.is_some_and(|copy| copy.version() == version)
        };
        while !cluster.nodes().enumerate().all(is_served) {
            assert!(cluster.now < self.now + 60_000 * MS, "the write does not arrive");
            cluster.run(5 * MS);
        }
        Spread {
            copies: cluster.network.bytes_across as f64 / VALUE_LEN as f64,
            time: cluster.now - self.now,
        }
    }

    /// The bytes that a node sends to other zones in a second without writes.
    fn idle_rate(mut self) -> usize {
        self.network.bytes_across = 0;
        self.run(2000 * MS);
        self.network.bytes_across / 2 / self.hosts.len()
    }
}

/// Plays each writer and fault with and without zones, and prints the figures. Returns the most
/// copies and the longest extra time.
fn compare(name: &str, [blind, aware]: [&Cluster<Zones>; 2], runs: &[(usize, Fault)]) -> Spread {
    let (mut before, mut after) = (Vec::new(), Vec::new());
    for &(writer, fault) in runs {
        before.push(blind.spread(writer, fault));
        after.push(aware.spread(writer, fault));
    }
    let extra = before.iter().zip(&after).map(|(old, new)| new.time.saturating_sub(old.time));
    let time = extra.max().unwrap_or_default();
    println!("{name}: {} -> {}; at most {time:?} later", summary(&before), summary(&after));
    Spread { copies: after.iter().map(|run| run.copies).fold(0.0, f64::max), time }
}

fn summary(runs: &[Spread]) -> String {
    let mean = |of: fn(&Spread) -> f64| runs.iter().map(of).sum::<f64>() / runs.len() as f64;
    let max = |of: fn(&Spread) -> f64| runs.iter().map(of).fold(0.0, f64::max);
    let (copies, seconds) = (|run: &Spread| run.copies, |run: &Spread| run.time.as_secs_f64());
    format!(
        "{:.1} copies (max {:.1}) in {:.2} s (max {:.2})",
        mean(copies),
        max(copies),
        mean(seconds),
        max(seconds)
    )
}

#[test]
#[ignore = "slow: .ci/slow runs it"]
fn a_write_crosses_three_zones_a_few_times_and_arrives_little_later() {
    let (blind, aware) = (Cluster::settled(24, 3, 0), Cluster::settled(24, 3, 24));
    let writers = [0, 1, 2].map(|writer| (writer, Fault::None));
    let healthy = compare("healthy", [&blind, &aware], &writers);
    assert!(healthy.copies <= 6.0 && healthy.time <= 300 * MS);

    // The nodes of one zone take turns, so that its importers are among the faulty ones.
    let zone = [1, 4, 7, 10, 13, 16, 19, 22];
    let dead = zone.map(|node| (0, Fault::Dead(node)));
    assert!(compare("one dead", [&blind, &aware], &dead).time <= 300 * MS);
    let slow = zone.map(|node| (0, Fault::Slow(node)));
    assert!(compare("one slow", [&blind, &aware], &slow).time <= 300 * MS);

    let mixed = Cluster::settled(24, 3, 12);
    assert!(compare("half without a zone", [&blind, &mixed], &writers).time <= 300 * MS);

    let [before, after] = [blind, aware].map(Cluster::idle_rate);
    println!("idle: {before} -> {after} bytes a second between zones, for each node");
    assert!(after <= before + before / 20);
}
