//! Best-effort broadcasts on a network that loses and duplicates datagrams.

use std::collections::BTreeMap;
use std::fmt;
use std::time::Duration;

use gossip::{Event, NodeId};

use crate::network::Rule;
use crate::world::{Step, World, config};

use super::require;

#[derive(Debug)]
pub struct Deliveries {
    hosts: usize,
    loss: f64,
    expected: u64,
    missed: u64,
    repeated: usize,
}

/// How often a member received a message: by receiver, sender and payload.
type Received = BTreeMap<(usize, NodeId, Box<[u8]>), u32>;

fn listen(world: &mut World, length: Duration, received: &mut Received) {
    let until = world.now + length.as_nanos() as u64;
    while let Some(step) = world.step(until) {
        let Step::Host(by, events) = step else { continue };
        for event in events {
            if let Event::Told { from, topic, body } = event {
                assert_eq!(&*topic, "hint");
                *received.entry((by, from, (*body).into())).or_default() += 1;
            }
        }
    }
}

/// Sends broadcasts in a cluster whose network loses this share of all datagrams.
pub fn broadcast(hosts: usize, loss: f64, messages: u64) -> Deliveries {
    let mut world = World::new(config(100).build().expect("valid"), hosts, 7);
    world.start_all();
    let mut received = Received::new();
    listen(&mut world, Duration::from_secs(20), &mut received);
    world.network.rules.extend([(0, Rule::Loss(loss)), (1, Rule::Duplicate(0.1))]);
    listen(&mut world, Duration::from_secs(20), &mut received);
    for number in 0..messages {
        let sender = world.rng.index(hosts);
        let now = world.hosts[sender].now(world.now);
        let node = world.hosts[sender].node.as_mut().expect("it is up");
        let mut body = number.to_le_bytes().to_vec();
        body.resize(100, 7);
        node.broadcast(now, "hint", &body).expect("within the limits");
        listen(&mut world, Duration::from_millis(130), &mut received);
    }
    listen(&mut world, Duration::from_secs(20), &mut received);
    let expected = messages * (hosts as u64 - 1);
    let repeated = received.values().filter(|&&times| times > 1).count();
    Deliveries { hosts, loss, expected, missed: expected - received.len() as u64, repeated }
}

impl Deliveries {
    pub fn check(&self) -> Result<(), String> {
        let missed_max = if self.loss == 0.0 { 0 } else { self.expected / 100 };
        require(self.repeated == 0, "a message came twice", self)?;
        require(self.missed <= missed_max, "too many messages were missed", self)
    }
}

impl fmt::Display for Deliveries {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { hosts, loss, expected, missed, .. } = self;
        write!(f, "{hosts} nodes, {:.0} % loss: {missed} of {expected} missed", 100.0 * loss)
    }
}
