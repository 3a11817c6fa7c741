//! Membership, metadata and events.

mod defaults;
mod detector;
mod flush;
mod pool;
mod restarts;
mod state;
mod store;

use std::assert_matches;
use std::net::SocketAddr;

use gossip::error::{NodeError, StartError, StopReason};
use gossip::testing::{Network, PORT};
use gossip::{Builder, Event, Events, Incarnation, LeaveOutcome, Node, Opinion};
use tokio::time::Instant;

use crate::common::{self, INTERVAL, event, id, joined, network, suspected, until};

/// A node on the host of its name, with only these seeds.
fn builder(network: &Network, name: &str, seeds: &[SocketAddr]) -> Builder {
    network.host(name).attach(common::builder(name, seeds))
}

async fn start(network: &Network, name: &str, seeds: &[SocketAddr]) -> Node {
    builder(network, name, seeds).start().await.expect("starts")
}

async fn started(events: &mut Events) -> Incarnation {
    event(events, "an incarnation", |e| match e {
        Event::Started { incarnation } => Some(*incarnation),
        _ => None,
    })
    .await
}

#[tokio::test(start_paused = true)]
async fn nodes_join_share_metadata_and_leave_without_suspicion() {
    let network = network();
    let one = start(&network, "one", &[]).await;
    let mut events = one.events();
    let two = builder(&network, "two", &[one.addr()])
        .metadata("role", "db")
        .start()
        .await
        .expect("starts");
    joined(&mut events, "two").await;
    two.ready().await.expect("runs");

    assert!(two.set_metadata("zone", "b").await.expect("fits"));
    assert!(!two.set_metadata("zone", "b").await.expect("fits"), "nothing new");
    assert_matches!(two.set_metadata("", "b").await, Err(NodeError::Metadata(_)));
    let mut watch = one.watch();
    loop {
        let members = watch.next().await.expect("runs");
        let two = members.iter().find(|m| m.record.identity.id.as_str() == "two");
        if two.is_some_and(|m| m.record.metadata.iter().eq([("role", "db"), ("zone", "b")])) {
            break;
        }
    }

    assert_eq!(two.leave().await.expect("leaves"), LeaveOutcome { acknowledged: 1, notified: 1 });
    assert_matches!(two.members().await.expect_err("gone").0, StopReason::Left { .. });
    assert_eq!(two.leave().await.expect("left"), LeaveOutcome { acknowledged: 1, notified: 1 });
    let gone = event(&mut events, "a leave notice", |e| match e {
        Event::Left { id, .. } => Some(id.clone()),
        Event::Opinion { opinion: Opinion::Suspect, .. } => panic!("suspected: {e:?}"),
        _ => None,
    });
    assert_eq!(gone.await, id("two"));
}

#[tokio::test(start_paused = true)]
async fn a_crash_is_suspected_by_all_and_a_restart_from_the_same_disk_is_trusted() {
    let network = network();
    let one = start(&network, "one", &[]).await;
    let two = start(&network, "two", &[one.addr()]).await;
    let three = || builder(&network, "three", &[one.addr()]).data_dir("data");
    let first = three().start().await.expect("starts");
    let (mut at_one, mut at_two) = (one.events(), two.events());
    let incarnation = first.identity().await.expect("runs").incarnation;
    assert_eq!(joined(&mut at_one, "three").await, incarnation);
    assert_eq!(joined(&mut at_two, "three").await, incarnation);
    let other_port = || three().bind((first.addr().ip(), PORT + 1).into());
    let twice = other_port().start().await;
    assert_matches!(twice, Err(StartError::Storage(_)), "locked while it runs");

    // A silence counts only once the node has been heard for a while.
    until("heartbeats", async || first.counters().await.expect("runs").heartbeats >= 40).await;
    assert_matches!(first.shutdown().await, StopReason::Shutdown);
    let stopped = Instant::now();
    assert!(suspected(&mut at_one, "one", "three").await >= 5.0);
    assert!(suspected(&mut at_two, "two", "three").await >= 5.0);
    assert!(stopped.elapsed() < 10 * INTERVAL, "{:?}", stopped.elapsed());

    let second = other_port().start().await.expect("starts again");
    assert_eq!(second.identity().await.expect("runs").incarnation, incarnation.next());
    assert_eq!(joined(&mut at_one, "three").await, incarnation.next());
    assert_eq!(joined(&mut at_two, "three").await, incarnation.next());
}

#[tokio::test(start_paused = true)]
async fn a_node_whose_clock_is_behind_rises_above_what_others_remember() {
    let network = network();
    let one = start(&network, "one", &[]).await;
    let mut events = one.events();
    let two = start(&network, "two", &[one.addr()]).await;
    let high = joined(&mut events, "two").await;
    two.leave().await.expect("leaves");

    let host = network.host("two");
    host.set_wall_clock(host.wall_clock() - std::time::Duration::from_hours(1));
    let back =
        builder(&network, "two", &[one.addr()]).data_dir("data").start().await.expect("starts");
    let mut own = back.events();
    assert!(started(&mut own).await < high, "a new disk");
    event(&mut own, "a refusal", |e| matches!(e, Event::Refused { .. }).then_some(())).await;
    assert!(
        started(&mut own).await > high,
        "the next incarnation begins after all that the former one had to say"
    );
    assert!(joined(&mut events, "two").await > high);
    assert!(back.identity().await.expect("runs").incarnation > high);
    back.shutdown().await;
    let again =
        builder(&network, "two", &[one.addr()]).data_dir("data").start().await.expect("starts");
    assert!(
        again.identity().await.expect("runs").incarnation.get() > high.get() + 1,
        "it was written down"
    );
}

#[tokio::test(start_paused = true)]
async fn a_slow_subscriber_learns_what_it_lost_and_blocks_nothing() {
    let network = network();
    let node = builder(&network, "one", &[]).event_buffer(2).start().await.expect("starts");
    let mut events = node.events();
    let mut others = Vec::new();
    for i in 0..6 {
        others.push(start(&network, &format!("other-{i}"), &[node.addr()]).await);
    }
    let mut watch = node.watch();
    while watch.next().await.expect("runs").len() < 7 {}
    let Some(Event::Lagged { lost }) = events.next().await else { panic!("nothing was lost") };
    assert!(lost >= 5, "{lost}");
    assert_eq!(node.members().await.expect("runs").len(), 7);
}

/// This happens behind port forwarding, where all nodes are given one list of the addresses that
/// others see.
#[tokio::test(start_paused = true)]
async fn the_first_node_is_ready_although_its_advertised_address_is_a_seed() {
    let network = network();
    let forwarded = "192.0.2.1:7001".parse().expect("an address");
    let node =
        builder(&network, "one", &[forwarded]).advertise(forwarded).start().await.expect("starts");
    node.ready().await.expect("runs");
}
