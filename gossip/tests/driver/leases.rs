//! Leases, views and verdicts.

use std::assert_matches;
use std::convert::identity;
use std::time::Duration;

use gossip::error::{NodeError, StartError, StopReason};
use gossip::lease::LeaseState;
use gossip::testing::Network;
use gossip::voters::{OnEviction, QuorumStatus, StorageState};
use gossip::{Builder, Event, Node, Verdict};
use tokio::time::{Instant, sleep, timeout};

use crate::common::{
    INTERVAL, LEASE, NAMES, event, id, in_quorum, network, reported, until, with_short_lease,
};

fn voter(network: &Network, index: usize) -> Builder {
    let host = &network.hosts(NAMES.len())[index];
    with_short_lease(host.builder()).voters(NAMES).data_dir("data")
}

/// Starts the three voters, and does not wait for them to form a cluster.
async fn start_voters(network: &Network, adjust: impl Fn(Builder) -> Builder) -> Vec<Node> {
    let mut nodes = Vec::new();
    for index in 0..NAMES.len() {
        nodes.push(adjust(voter(network, index)).start().await.expect("starts"));
    }
    nodes
}

#[tokio::test(start_paused = true)]
async fn three_nodes_bootstrap_and_grant_leases_with_growing_tokens() {
    let network = network();
    let nodes = start_voters(&network, identity).await;
    let genesis = nodes[1].cluster_id().await.expect("runs");
    let first = nodes[0].acquire("db").await.expect("granted");
    assert_eq!(first.cluster_id(), genesis);
    let permit = first.check().expect("held");
    let view = nodes[0].view().await.expect("runs").expect("founded");
    assert_eq!(
        (permit.token(), permit.cluster_id(), permit.lease().as_str()),
        (first.token(), view.cluster_id, "db")
    );
    assert!(permit.good_for() > Duration::ZERO && permit.good_for() < Duration::from_secs(1));
    assert_eq!(view.leases.get(first.name()).map(|grant| grant.token), Some(first.token()));

    // The lease is held, so no other node gets it, and this node has only one handle.
    assert_matches!(nodes[0].acquire("db").await, Err(NodeError::Held { .. }));
    assert_matches!(nodes[0].acquire("").await, Err(NodeError::Name(_)));
    let other = timeout(Duration::from_millis(500), nodes[1].acquire("db")).await;
    assert!(other.is_err(), "it is taken: {other:?}");
    assert!(first.check().is_ok(), "and still held");

    let token = first.token();
    first.release().await;
    let second = nodes[1].acquire("db").await.expect("granted");
    assert!(second.token() > token);
    // A dropped handle is released in the background, and the lease can be acquired again at once.
    let token = second.token();
    drop(second);
    let third = nodes[1].acquire("db").await.expect("granted");
    assert!(third.token() > token);
}

#[tokio::test(start_paused = true)]
async fn a_node_that_loses_the_majority_loses_the_lease_by_its_own_clock() {
    let network = network();
    let mut nodes = start_voters(&network, identity).await;
    let lease = nodes[2].acquire("db").await.expect("granted");
    let (one, two) = (nodes.remove(0), nodes.remove(0));
    let third = nodes.remove(0);
    let mut events = third.events();
    let begun = Instant::now();
    tokio::join!(one.shutdown(), two.shutdown());
    assert!(
        lease.check().is_ok_and(|permit| !permit.good_for().is_zero()),
        "vouchers are good for a while"
    );
    let over = lease.expired().await;
    assert_eq!(over.token, lease.token());
    // The handle lasts for about a second from the last heartbeat that was vouched for, and there
    // are twenty heartbeats in that time.
    let lasted = begun.elapsed();
    assert!(lasted > LEASE - 3 * INTERVAL && lasted <= LEASE, "{lasted:?}");
    assert_eq!(lease.check().expect_err("over"), over);
    assert_eq!(third.quorum_status(), QuorumStatus::Isolated);
    // Subscribers get a warning first, and then the expiry.
    let mut told = Vec::new();
    while told.last() != Some(&LeaseState::Expired) {
        if let Event::Lease { state, token, .. } = events.next().await.expect("runs") {
            assert_eq!(token, Some(over.token));
            told.push(state);
        }
    }
    let expected = |state: &LeaseState| match state {
        LeaseState::Granted => 0,
        LeaseState::Endangered { .. } => 1,
        _ => 2,
    };
    assert!(told.is_sorted_by_key(expected), "{told:?}");
    assert_matches!(told[..], [.., LeaseState::Endangered { .. }, _]);

    // The majority is back, but the handle stays expired.
    let token = lease.token();
    let _one = voter(&network, 0).start().await.expect("starts again");
    let _two = voter(&network, 1).start().await.expect("starts again");
    in_quorum(&third).await;
    assert!(lease.check().is_err(), "it never revives");
    drop(lease);
    let again = third.acquire("db").await.expect("granted");
    assert!(again.token() > token);
}

/// I1: initial voters that restart with the same names continue the cluster that is on their disks.
#[tokio::test(start_paused = true)]
async fn a_restart_never_bootstraps_again() {
    let network = network();
    let nodes = start_voters(&network, identity).await;
    let lease = nodes[0].acquire("db").await.expect("granted");
    let (genesis, token) = (lease.cluster_id(), lease.token());
    drop(lease);
    for node in &nodes {
        node.shutdown().await;
    }
    let nodes = start_voters(&network, identity).await;
    let again = nodes[1].acquire("db").await.expect("granted");
    assert_eq!(again.cluster_id(), genesis);
    assert!(again.token() > token, "numbers go on where they were");
    for node in &nodes {
        assert_eq!(
            node.view().await.expect("runs").expect("it is on the disk").cluster_id,
            genesis
        );
    }
}

#[tokio::test(start_paused = true)]
async fn giving_up_an_acquisition_leaves_nothing_behind() {
    let network = network();
    let nodes = start_voters(&network, identity).await;
    let held = nodes[0].acquire("db").await.expect("granted");
    let token = held.token();
    // One node gives up by dropping the future, the other by releasing the lease by name.
    let waiting = timeout(Duration::from_millis(200), nodes[1].acquire("db")).await;
    assert!(waiting.is_err());
    let by_name = tokio::join!(nodes[2].acquire("db"), async {
        while !nodes[2].release("db").await.expect("runs") {
            sleep(Duration::from_millis(1)).await;
        }
    });
    assert_matches!(by_name.0, Err(NodeError::Released { .. }));
    drop(held);
    // A voter may still have the request of a node that has given up. If that node is granted the
    // lease, it releases it at once.
    let mut events = nodes[0].events();
    let since = event(&mut events, "no lease", |event| match event {
        Event::View { view } => {
            (view.leases.is_empty() && view.epoch > token).then_some(view.epoch)
        }
        _ => None,
    })
    .await;
    let next = nodes[0].acquire("db").await.expect("granted");
    assert!(next.token() > since);
}

#[tokio::test(start_paused = true)]
async fn releasing_by_name_kills_the_handle_first() {
    let network = network();
    let nodes = start_voters(&network, identity).await;
    let lease = nodes[0].acquire("db").await.expect("granted");
    assert!(nodes[0].release("db").await.expect("runs"));
    assert!(lease.check().is_err());
    assert!(!nodes[0].release("db").await.expect("runs"), "once");
    nodes[0].shutdown().await;
    assert_matches!(nodes[0].acquire("db").await, Err(NodeError::Stopped(_)));
    let alone =
        network.host("n4").attach(Node::builder("test", "n4")).start().await.expect("starts");
    let (waited, _) = tokio::join!(alone.cluster_id(), alone.shutdown());
    assert!(waited.is_err(), "there is no cluster, and never will be");
}

#[tokio::test(start_paused = true)]
async fn a_stopped_node_holds_nothing() {
    let network = network();
    let nodes = start_voters(&network, identity).await;
    let lease = nodes[0].acquire("db").await.expect("granted");
    nodes[0].shutdown().await;
    assert!(lease.check().is_err());
    assert_ne!(nodes[0].quorum_status(), QuorumStatus::InQuorum);
    lease.expired().await;
}

#[tokio::test(start_paused = true)]
async fn a_killed_holder_is_declared_dead_and_its_lease_goes_to_another() {
    let network = network();
    let nodes = start_voters(&network, identity).await;
    let lease = nodes[2].acquire("db").await.expect("granted");
    let incarnation = nodes[2].identity().await.expect("runs").incarnation;
    let (token, id) = (lease.token(), nodes[2].id().clone());
    nodes[2].shutdown().await;
    let moved = nodes[0].acquire("db").await.expect("granted");
    assert!(moved.token() > token);
    for node in &nodes[..2] {
        let verdict = async || node.verdict(&id).await.expect("runs");
        until("a verdict", async || matches!(verdict().await, Verdict::Dead { .. })).await;
        assert_matches!(
            verdict().await,
            Verdict::Dead { epoch } if epoch < moved.token(),
            "it was dead before its lease was another's"
        );
    }
    // The holder restarts from its disk, with an incarnation above the evicted one.
    let back = voter(&network, 2).start().await.expect("starts again");
    in_quorum(&back).await;
    assert!(back.identity().await.expect("runs").incarnation > incarnation);
}

#[tokio::test(start_paused = true)]
async fn voters_are_replaced() {
    let network = network();
    let nodes = start_voters(&network, identity).await;
    let fourth = with_short_lease(network.host("n4").builder())
        .data_dir("data")
        .start()
        .await
        .expect("starts");
    in_quorum(&fourth).await;
    assert_matches!(nodes[0].change_voters([""; 0]).await, Err(NodeError::Command(_)));
    nodes[0].change_voters(["n1", "n2", "n4"]).await.expect("runs");
    let n4 = id("n4");
    reported(&nodes[1], "a change", |e| match e {
        Event::View { view } => {
            view.voter_config.next.is_none()
                && view.voter_config.voters.iter().any(|(_, name)| *name == n4)
        }
        _ => false,
    })
    .await;
}

/// The lease length was chosen for another interval. A node that restarts with a longer interval
/// reports the mismatch, and can change the length for the whole cluster.
#[tokio::test(start_paused = true)]
async fn leases_are_lengthened_for_a_longer_interval() {
    let network = network();
    let mut nodes = start_voters(&network, identity).await;
    in_quorum(&nodes[2]).await;
    nodes.remove(2).shutdown().await;
    let (interval, length) = (Duration::from_millis(250), Duration::from_millis(1500));
    let slow = voter(&network, 2).configure(|c| c.interval(interval)).lease(length);
    let slow = slow.start().await.expect("starts");
    reported(&slow, "a complaint", |e| match e {
        Event::LeaseLengthUnfit { length, problem } => {
            assert_eq!(problem.to_string(), "lease = 1s is outside 1.25s..=600s");
            *length == Duration::from_secs(1)
        }
        _ => false,
    })
    .await;
    let short = slow.change_lease_length(Duration::from_secs(1)).await;
    assert_matches!(short, Err(NodeError::Config(_)));
    slow.change_lease_length(length).await.expect("it suits this node, and the others");
    for node in [&slow, &nodes[0]] {
        until("a change", async || {
            node.view().await.expect("runs").expect("founded").lease_length.get() == length
        })
        .await;
    }
}

#[tokio::test(start_paused = true)]
async fn a_follower_leaves_for_good_and_that_is_decided() {
    let network = network();
    let nodes = start_voters(&network, identity).await;
    let fourth = network
        .host("n4")
        .builder()
        .configure(|c| c.interval(INTERVAL))
        .start()
        .await
        .expect("starts");
    let lease = fourth.acquire("db").await.expect("granted");
    let id = fourth.id().clone();
    fourth.leave().await.expect("leaves, and does not begin another incarnation");
    assert!(lease.check().is_err());
    for node in &nodes {
        until("a verdict", async || {
            matches!(node.verdict(&id).await.expect("runs"), Verdict::Left { .. })
        })
        .await;
    }
    nodes[0].acquire("db").await.expect("free again").release().await;
}

#[tokio::test(start_paused = true)]
async fn a_voter_without_a_disk_is_told_what_to_do() {
    let network = network();
    let error =
        network.host("n1").builder().voters(["n1", "n2"]).start().await.expect_err("refused");
    assert_matches!(error, StartError::Voter { .. });
    assert!(
        error.to_string().contains("give it one with `data_dir`, or leave it out of `voters`"),
        "{error}"
    );
    let twice =
        network.host("n3").builder().voters(["n1", "n1"]).start().await.expect_err("refused");
    assert_matches!(twice, StartError::Config(_));
    // A node that only follows needs no disk.
    let follower = network.host("n3").builder().voters(["n1"]).start().await.expect("starts");
    assert_eq!(follower.storage(), StorageState::None);
}

/// I1: a disk stays bound to the list of initial voters that it agreed to, whatever its node is
/// configured with later, until the bootstrap is aborted on all disks.
#[tokio::test(start_paused = true)]
async fn initial_voters_start_over_if_their_settings_change_in_the_middle_of_the_bootstrap() {
    let (short, long) = (Duration::from_secs(1), Duration::from_secs(2));
    // Runs the three nodes for a time, and returns their view.
    let run = async |network: &Network, lease, abandon, time| {
        let mut nodes = Vec::new();
        for index in 0..3 {
            let builder = voter(network, index).lease(lease).abandon_founding(abandon);
            nodes.push(builder.start().await.expect("starts"));
        }
        sleep(time).await;
        let view = nodes[0].view().await.expect("runs");
        for node in &nodes {
            node.shutdown().await;
        }
        view
    };
    // The first run ends later and later, until only some nodes have stored their list.
    for millis in (0..2000).step_by(10) {
        let network = network();
        network.set_delay(Duration::from_millis(20)..=Duration::from_millis(20));
        assert_eq!(run(&network, long, false, Duration::from_millis(millis)).await, None);
        if run(&network, short, false, long).await.is_none() {
            let view = run(&network, short, true, long).await.expect("bootstrapped");
            return assert_eq!(view.lease_length(), short);
        }
    }
    panic!("the bootstrap was never interrupted");
}

#[tokio::test(start_paused = true)]
async fn a_minority_steps_down_before_the_majority_takes_over_and_returns_by_itself() {
    let network = network();
    let nodes = start_voters(&network, |voter| voter.on_eviction(OnEviction::Return)).await;
    let lease = nodes[2].acquire("db").await.expect("granted");
    let before = nodes[2].identity().await.expect("runs").incarnation;
    let mut events = nodes[2].events();
    network.partition(&["n3"]);
    let cut = Instant::now();
    let counted = nodes[2].counters().await.expect("runs");
    let over = async {
        lease.expired().await;
        Instant::now()
    };
    let taken = async {
        let moved = nodes[0].acquire("db").await.expect("granted");
        (Instant::now(), moved)
    };
    let (over, (taken, moved)) = tokio::join!(over, taken);
    assert!(over < taken, "never two at once");
    assert!(over - cut <= LEASE && taken - cut < 2 * LEASE, "{:?}", (over - cut, taken - cut));
    assert!(moved.token() > lease.token());
    // The call to `acquire` waits through the eviction.
    let (waiter, _) = tokio::join!(nodes[2].acquire("mine"), async {
        let mut later = nodes[2].events();
        network.heal();
        let is_start = |event: &Event| matches!(event, Event::Started { .. }).then_some(());
        event(&mut later, "the rejoin", is_start).await;
        let now = nodes[2].counters().await.expect("runs");
        assert!(
            now.heartbeats >= counted.heartbeats && now.sent > counted.sent,
            "{counted:?}, then {now:?}"
        );
    });
    assert!(waiter.expect("granted in the new incarnation").token() > moved.token());
    assert!(lease.check().is_err());
    no_view_is_forgotten(&mut events, before).await;
}

/// Reads events up to the first view of the incarnation after `before`, which starts with the
/// stored view.
async fn no_view_is_forgotten(events: &mut gossip::Events, before: gossip::Incarnation) {
    let (mut started, mut newest) = (None, gossip::lease::Epoch::FIRST);
    while started <= Some(before) {
        match events.next().await.expect("runs") {
            Event::Started { incarnation } => {
                assert!(Some(incarnation) > started);
                started = Some(incarnation);
            }
            Event::View { view } => {
                assert!(view.epoch >= newest, "{:?} after {newest:?}", view.epoch);
                newest = view.epoch;
            }
            _ => {}
        }
    }
    let Some(Event::View { view }) = events.next().await else {
        panic!("an incarnation begins with the view on the disk");
    };
    assert!(view.epoch >= newest, "{:?} after {newest:?}", view.epoch);
}

#[tokio::test(start_paused = true)]
async fn one_that_is_told_to_stop_stops() {
    let network = network();
    let nodes = start_voters(&network, |voter| voter.on_eviction(OnEviction::Stop)).await;
    in_quorum(&nodes[2]).await;
    network.partition(&["n3"]);
    let id = nodes[2].id().clone();
    until("a verdict", async || {
        matches!(nodes[0].verdict(&id).await.expect("runs"), Verdict::Dead { .. })
    })
    .await;
    network.heal();
    assert_matches!(nodes[2].stopped().await, StopReason::Evicted { .. });
    let identity = nodes[2].identity().await;
    assert!(identity.is_err());
}

#[tokio::test(start_paused = true)]
async fn the_error_of_a_lease_says_why_it_has_ended() -> gossip::testing::Outcome {
    use gossip::lease::EndCause;

    let network = Network::new(1);
    let nodes = network.start_cluster(3).await?;
    let released = nodes[0].acquire("released").await?;
    nodes[0].release("released").await?;
    let neglected = nodes[0].acquire("neglected").await?;
    neglected.end_unless_checked(Duration::from_millis(100));
    assert_eq!(released.expired().await.cause, EndCause::Released);
    assert_eq!(neglected.expired().await.cause, EndCause::NotChecked);

    let (cut_off, stopped) = (nodes[0].acquire("cut off").await?, nodes[1].acquire("stop").await?);
    network.partition(&["n1"]);
    let error = cut_off.expired().await;
    assert!(error.to_string().contains("has expired, because no majority"), "{error}");
    nodes[1].shutdown().await;
    assert_eq!(stopped.expired().await.cause, EndCause::NodeStopped);
    Ok(())
}
