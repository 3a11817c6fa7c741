//! Best-effort broadcasts: each member receives a message at most once, and few members miss one.
//!
//! `SIM_HINTS=1000 cargo test -p gossip-sim --test simulation hints -- --nocapture` sends that many
//! in each cluster, and prints how many members missed one.

use std::collections::BTreeMap;
use std::time::Duration;

use gossip::{Event, NodeId};
use gossip_sim::network::Rule;
use gossip_sim::run::env;
use gossip_sim::world::{Step, World, config};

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

/// The number of missed deliveries and of expected ones, in a cluster of this many hosts whose
/// network loses this share of all datagrams.
fn missed(hosts: usize, loss: f64, messages: u64) -> (u64, u64) {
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
    assert!(received.values().all(|&times| times == 1), "a message came twice");
    let all = messages * (hosts as u64 - 1);
    (all - received.len() as u64, all)
}

#[test]
fn hints_come_at_most_once_and_nearly_always() {
    let messages = env("SIM_HINTS", 0);
    let clusters = [(2, 0.0), (2, 0.3), (5, 0.3), (20, 0.3), (100, 0.3)];
    // The largest takes most of the time.
    let some = if messages == 0 { 4 } else { clusters.len() };
    for (hosts, loss) in clusters.into_iter().take(some) {
        let (missed, all) = missed(hosts, loss, messages.max(50));
        println!("{hosts} nodes, {:.0} % loss: {missed} of {all} missed", 100.0 * loss);
        let most = if loss == 0.0 { 0 } else { all / 100 };
        assert!(missed <= most, "{hosts} nodes at a loss of {loss}: {missed} of {all}");
    }
}
