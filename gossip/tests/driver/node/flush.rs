//! What a flush and a leave report when a node has no peer to copy its state to.

use std::assert_matches;
use std::net::SocketAddr;
use std::time::Duration;

use gossip::error::FlushError;
use gossip::state::FlushOutcome;
use gossip::testing::{Network, PORT};
use gossip::{Builder, Event, Node};
use tokio::time::{sleep, timeout};

use super::{builder, start};
use crate::common::{event, network, with_short_lease};

const SECOND: Duration = Duration::from_secs(1);
const FORGET_AFTER: Duration = Duration::from_secs(5);

/// The nodes `one` and `two`, of which only `two` has a seed.
async fn pair(network: &Network, adjust: impl Fn(Builder) -> Builder) -> [Node; 2] {
    let one = adjust(builder(network, "one", &[])).start().await.expect("starts");
    let two = adjust(builder(network, "two", &[one.addr()])).start().await.expect("starts");
    sleep(5 * SECOND).await;
    assert_eq!(write_and_flush(&one, SECOND).await, Some(FlushOutcome::Copied));
    [one, two]
}

fn forgetful(builder: Builder) -> Builder {
    builder.configure(|config| config.forget_after(FORGET_AFTER))
}

fn with_voters(builder: Builder, voters: &[&str]) -> Builder {
    with_short_lease(builder).voters(voters.iter().copied()).data_dir("data")
}

/// `None` if the flush still waits after `limit`.
async fn write_and_flush(node: &Node, limit: Duration) -> Option<FlushOutcome> {
    let version = node.state().of(node.id()).map_or(0, |own| own.version());
    node.state().set("key", version.to_string()).await.expect("fits");
    Some(timeout(limit, node.state().flush_with_outcome()).await.ok()?.expect("runs"))
}

/// Leaves, and returns whether the node has reported that its state was not handed over.
async fn leave_reports_loss(node: &Node) -> bool {
    let mut events = node.events();
    node.leave().await.expect("leaves");
    event(&mut events, "the end of the leave", |event| match event {
        Event::StateNotHandedOver { .. } => Some(true),
        Event::LeaveDone { .. } => Some(false),
        _ => None,
    })
    .await
}

#[tokio::test(start_paused = true)]
async fn the_only_member_succeeds_without_a_copy_even_as_its_own_seed() {
    let network = network();
    let own = SocketAddr::new(network.host("one").ip(), PORT);
    let one = start(&network, "one", &[own]).await;
    assert_eq!(write_and_flush(&one, SECOND).await, Some(FlushOutcome::OnlyMember));
    one.state().flush().await.expect("succeeds");
    assert!(!leave_reports_loss(&one).await);
}

#[tokio::test(start_paused = true)]
async fn a_node_whose_last_peer_has_left_is_the_only_member() {
    for voters in [&[][..], &["one"]] {
        let network = network();
        let [one, two] = pair(&network, |builder| with_voters(builder, voters)).await;
        two.leave().await.expect("leaves");
        assert_eq!(write_and_flush(&one, SECOND).await, Some(FlushOutcome::OnlyMember));
        assert!(!leave_reports_loss(&one).await);
    }
}

#[tokio::test(start_paused = true)]
async fn a_node_waits_for_its_seeds_even_if_it_got_them_after_its_start() {
    let network = network();
    let seed = SocketAddr::new(network.host("seed").ip(), PORT);
    let (early, late) =
        (start(&network, "early", &[seed]).await, start(&network, "late", &[]).await);
    late.set_seeds([seed.to_string()]).await.expect("valid");
    assert_eq!(write_and_flush(&early, 2 * SECOND).await, None);
    assert_eq!(write_and_flush(&late, 2 * SECOND).await, None);
    assert!(leave_reports_loss(&early).await);
    let _seed = start(&network, "seed", &[]).await;
    assert_eq!(write_and_flush(&late, 15 * SECOND).await, Some(FlushOutcome::Copied));
}

#[tokio::test(start_paused = true)]
async fn a_sole_voter_that_has_evicted_its_peer_fails_and_keeps_running() {
    let network = network();
    let [one, _two] = pair(&network, |builder| with_voters(builder, &["one"])).await;
    network.partition(&["one"]);
    assert_eq!(write_and_flush(&one, 20 * SECOND).await, Some(FlushOutcome::PeersLost));
    let error = one.state().flush().await.expect_err("there is no copy");
    assert_matches!(error, FlushError::PeersLost);
    assert!(error.to_string().starts_with("this node's last peers were lost"));
    assert_eq!(one.members().await.expect("runs").len(), 1);
    assert!(leave_reports_loss(&one).await);
    assert_matches!(one.state().flush().await, Err(FlushError::Stopped(_)));
}

#[tokio::test(start_paused = true)]
async fn a_flush_waits_for_listed_peers_fails_once_they_are_forgotten_and_works_after_the_cut() {
    let network = network();
    let [one, two] = pair(&network, forgetful).await;
    network.partition(&["one"]);
    assert_eq!(write_and_flush(&one, FORGET_AFTER).await, None);
    for node in [&one, &two] {
        assert_eq!(write_and_flush(node, FORGET_AFTER).await, Some(FlushOutcome::PeersLost));
    }
    network.heal();
    while one.members().await.expect("runs").len() < 2 {
        sleep(SECOND).await;
    }
    assert_eq!(write_and_flush(&one, 2 * SECOND).await, Some(FlushOutcome::Copied));
}

#[tokio::test(start_paused = true)]
async fn a_survivor_that_cannot_evict_its_peers_does_not_wait_for_ever() {
    let network = network();
    let [one, _two] = pair(&network, |builder| with_voters(forgetful(builder), &["two"])).await;
    network.host("two").crash();
    assert_eq!(write_and_flush(&one, FORGET_AFTER).await, None);
    assert_eq!(write_and_flush(&one, FORGET_AFTER).await, Some(FlushOutcome::PeersLost));
    assert_eq!(one.members().await.expect("runs").len(), 2);
}

#[tokio::test(start_paused = true)]
async fn a_node_without_seeds_does_not_take_itself_for_the_only_member_when_it_rejoins() {
    let network = network();
    let [one, _two] = pair(&network, |builder| with_voters(builder, &["two"])).await;
    let mut events = one.events();
    super::started(&mut events).await;
    network.partition(&["one"]);
    sleep(10 * SECOND).await;
    network.heal();
    super::started(&mut events).await;
    network.partition(&["one"]);
    assert_eq!(write_and_flush(&one, SECOND).await, Some(FlushOutcome::PeersLost));
}
