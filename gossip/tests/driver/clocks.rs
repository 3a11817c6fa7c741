//! Cluster time and wrong clocks. The true offset between hosts is zero, unless a test changes it.

use std::time::Duration;

use gossip::clock::{OnWrongClock, Order};
use gossip::lease::LeaseName;
use gossip::testing::Network;
use gossip::{Event, Events, Node};
use tokio::time::sleep;

use crate::common::{NAMES, event, network, until};

async fn start_voters(network: &Network) -> Vec<Node> {
    let nodes = network.start_cluster_with(NAMES.len(), |host, voter| match host.name() {
        "n3" => voter.on_wrong_clock(OnWrongClock::StepDown),
        _ => voter,
    });
    let nodes = nodes.await.expect("they start");
    all_know_the_time(&nodes).await;
    nodes
}

/// Waits until each node has bounds on the cluster time and on the other clocks.
pub(crate) async fn all_know_the_time(nodes: &[Node]) {
    for clock in nodes.iter().map(Node::clock) {
        until("the time", async || {
            clock.now().is_some() && clock.members().await.expect("runs").len() == nodes.len() - 1
        })
        .await;
    }
}

#[tokio::test(start_paused = true)]
async fn a_node_that_waits_until_a_moment_is_over_is_after_it_on_any_node() {
    let network = network();
    let nodes = start_voters(&network).await;
    let (one, other) = (nodes[0].clock(), nodes[1].clock());
    for _ in 0..20 {
        let first = one.now().expect("all are heard");
        other.wait_past(first).await.expect("runs");
        for clock in [&one, &other] {
            let second = clock.now().expect("all are heard");
            assert!(second.latest > first.latest);
            assert_ne!(first.order(second), Order::After);
        }
    }
}

/// Waits until a node reports the last node's clock as wrong, and returns the minimum offset in
/// microseconds.
async fn off(events: &mut Events) -> i64 {
    event(events, "a complaint", |event| match event {
        Event::ClockOff { id, ahead } => {
            assert_eq!(id.as_str(), NAMES[2]);
            Some(ahead.at_least)
        }
        _ => None,
    })
    .await
}

#[tokio::test(start_paused = true)]
async fn a_wrong_clock_is_reported_by_all_and_its_node_steps_down() {
    let network = network();
    let nodes = start_voters(&network).await;
    let lease = nodes[2].acquire("db").await.expect("granted");
    let mut events: Vec<Events> = nodes.iter().map(Node::events).collect();
    let (right, wrong) = (network.host("n1"), network.host("n3"));
    wrong.set_wall_clock(right.wall_clock() + Duration::from_secs(1));
    for events in &mut events {
        let ahead = off(events).await;
        assert!((995_000..=1_000_000).contains(&ahead), "{ahead}");
    }
    lease.expired().await;
    let ahead = nodes[2].clock().ahead().expect("all are heard");
    assert!(ahead.at_least > 995_000 && ahead.at_most < 1_005_000, "{ahead}");
    let ahead = nodes[0].clock().ahead().expect("all are heard");
    assert!(ahead.is_within(Duration::from_millis(5)), "the median is right: {ahead}");
    // Another node can acquire the lease, and this node makes no requests.
    let db = LeaseName::new("db").expect("a name");
    let (waits, moved) = (nodes[2].clone(), nodes[0].acquire("db").await.expect("granted"));
    let waiting = tokio::spawn(async move { waits.acquire("other").await });
    sleep(Duration::from_secs(5)).await;
    assert!(!waiting.is_finished());
    let view = nodes[0].view().await.expect("runs").expect("founded");
    assert_eq!(view.leases.keys().collect::<Vec<_>>(), [&db]);
    wrong.set_wall_clock(right.wall_clock());
    let granted = waiting.await.expect("no panic");
    assert!(granted.expect("granted").token() > moved.token());
}
