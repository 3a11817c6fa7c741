//! A node that stops on purpose: what becomes of its leases, and how long it waits.

use std::assert_matches;
use std::time::Duration;

use gossip::clock::OnWrongClock;
use gossip::lease::Lease;
use gossip::testing::{Network, Outcome};
use gossip::{Event, Node, Verdict};
use tokio::task::JoinHandle;
use tokio::time::{Instant, sleep, timeout};

use crate::common::{event, with_three_voters};

const SECOND: Duration = Duration::from_secs(1);
/// Enough for a few round trips and writes, and far less than a lease length.
const SOON: Duration = Duration::from_millis(100);

/// Waits for the lease in the background, and returns when it was granted.
async fn standby(node: &Node) -> JoinHandle<Instant> {
    let node = node.clone();
    let standby = tokio::spawn(async move {
        let _lease = node.acquire("leader").await.expect("is granted");
        Instant::now()
    });
    sleep(SECOND).await;
    standby
}

/// When a permit that is issued now ends.
fn permit_end(lease: &Lease) -> Instant {
    Instant::now() + lease.check().expect("held").good_for()
}

fn leave(node: &Node) -> JoinHandle<()> {
    let node = node.clone();
    tokio::spawn(async move { _ = node.leave().await.expect("leaves") })
}

#[tokio::test(start_paused = true)]
async fn a_leave_fails_the_checks_at_once_and_frees_the_lease_when_the_permit_ends() -> Outcome {
    for holder in [0, 4] {
        let network = Network::new(1);
        let nodes = with_three_voters(&network, 5).await;
        let lease = nodes[holder].acquire("leader").await?;
        let standby = standby(&nodes[3]).await;
        let permit_end = permit_end(&lease);
        let leave = leave(&nodes[holder]);
        timeout(SOON, lease.expired()).await?;
        assert!(timeout(SOON, nodes[holder].acquire("other")).await?.is_err());
        let granted = standby.await?;
        assert!(permit_end <= granted && granted < permit_end + 5 * SOON);
        leave.await?;
    }
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_leave_frees_the_lease_as_soon_as_its_owner_has_finished() -> Outcome {
    for by_name in [false, true] {
        let network = Network::new(1);
        let nodes = with_three_voters(&network, 5).await;
        let lease = nodes[4].acquire("leader").await?;
        let standby = standby(&nodes[3]).await;
        permit_end(&lease);
        let leave = leave(&nodes[4]);
        sleep(2 * SOON).await;
        assert!(!standby.is_finished());
        if by_name {
            assert!(nodes[4].release("leader").await?);
        } else {
            drop(lease);
        }
        timeout(SOON, standby).await??;
        // The node counts the acknowledgements of its leave once in an interval.
        timeout(2 * SOON, leave).await??;
        assert_matches!(nodes[0].verdict(nodes[4].id()).await?, Verdict::Left { .. });
    }
    Ok(())
}

/// Three voters and two other members, whose permits last for almost `length`.
async fn with_lease_length(network: &Network, length: Duration) -> Vec<Node> {
    let nodes = with_three_voters(network, 5).await;
    nodes[1].change_lease_length(length).await.expect("is decided");
    sleep(SECOND).await;
    nodes
}

#[tokio::test(start_paused = true)]
async fn a_leave_waits_for_a_permit_that_ends_within_ten_seconds() -> Outcome {
    for (holder, length) in [(0, 5), (4, 5), (4, 10)] {
        let network = Network::new(1);
        let nodes = with_lease_length(&network, length * SECOND).await;
        let lease = nodes[holder].acquire("leader").await?;
        let standby = standby(&nodes[3]).await;
        let permit_end = permit_end(&lease);
        nodes[holder].leave().await?;
        let granted = standby.await?;
        assert!(permit_end <= granted && granted < permit_end + 5 * SOON);
        if holder == 4 {
            assert_matches!(nodes[0].verdict(nodes[4].id()).await?, Verdict::Left { .. });
        }
    }
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_later_watchdog_does_not_shorten_the_wait_of_a_leave() -> Outcome {
    for is_set_first in [false, true] {
        let network = Network::new(1);
        let nodes = with_lease_length(&network, 5 * SECOND).await;
        let lease = nodes[4].acquire("leader").await?;
        let standby = standby(&nodes[3]).await;
        let permit_end = permit_end(&lease);
        if is_set_first {
            lease.end_unless_checked(SECOND);
        }
        let leave = leave(&nodes[4]);
        lease.expired().await;
        if !is_set_first {
            lease.end_unless_checked(Duration::ZERO);
        }
        let granted = standby.await?;
        assert!(permit_end <= granted && granted < permit_end + 5 * SOON);
        leave.await?;
    }
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_leave_does_not_wait_for_a_lease_that_its_watchdog_has_ended() -> Outcome {
    let network = Network::new(1);
    let nodes = with_lease_length(&network, 5 * SECOND).await;
    let lease = nodes[4].acquire("leader").await?;
    let standby = standby(&nodes[3]).await;
    permit_end(&lease);
    lease.end_unless_checked(Duration::ZERO);
    timeout(5 * SOON, nodes[4].leave()).await??;
    timeout(SOON, standby).await??;
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_leave_waits_for_a_short_permit_beside_a_long_one() -> Outcome {
    let network = Network::new(1);
    let nodes = with_lease_length(&network, 11 * SECOND).await;
    let (short, long) = (nodes[4].acquire("leader").await?, nodes[4].acquire("other").await?);
    let standby = standby(&nodes[3]).await;
    short.end_unless_checked(5 * SECOND);
    let (short_end, long_end) = (permit_end(&short), permit_end(&long));
    timeout(5 * SECOND + 5 * SOON, nodes[4].leave()).await??;
    let granted = standby.await?;
    assert!(short_end <= granted && granted < short_end + 5 * SOON);
    let _other = nodes[3].acquire("other").await?;
    assert!(long_end <= Instant::now());
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_lease_with_a_longer_permit_is_left_to_expire_after_the_leave_timeout() -> Outcome {
    for holder in [0, 4] {
        let network = Network::new(1);
        let nodes = with_lease_length(&network, 11 * SECOND).await;
        let lease = nodes[holder].acquire("leader").await?;
        let standby = standby(&nodes[3]).await;
        let permit_end = permit_end(&lease);
        timeout(2 * SECOND + 2 * SOON, nodes[holder].leave()).await??;
        let granted = standby.await?;
        assert!(permit_end <= granted && granted < permit_end + 4 * SECOND);
    }
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_node_with_a_wrong_clock_frees_its_lease_only_when_the_permit_ends() -> Outcome {
    let network = Network::new(1);
    let voters = network.start_cluster(3).await?;
    let host = network.host("holder");
    let holder = host.builder().on_wrong_clock(OnWrongClock::StepDown).start().await?;
    let lease = holder.acquire("leader").await?;
    let standby = standby(&voters[1]).await;
    host.set_wall_clock(host.wall_clock() + 60 * SECOND);
    let mut last_permit_end = permit_end(&lease);
    while let Some(permit) = lease.peek() {
        last_permit_end = Instant::now() + permit.good_for();
        sleep(SOON / 10).await;
    }
    // The old handle does not get in the way of the next call.
    let again = holder.acquire("leader");
    tokio::pin!(again);
    assert!(timeout(5 * SECOND, &mut again).await.is_err());
    let granted = standby.await?;
    assert!(last_permit_end <= granted && granted < last_permit_end + SOON);
    host.set_wall_clock(host.wall_clock() - 60 * SECOND);
    assert!(again.await?.token() > lease.token());
    Ok(())
}

/// One of the voters gets all requests, including its own.
#[tokio::test(start_paused = true)]
async fn a_program_may_exit_as_soon_as_it_has_released_its_lease() -> Outcome {
    // A voter must await its release, because it may have to decide it.
    for (holder, how) in (0..4).flat_map(|holder| [(holder, 0), (holder, 1)]).chain([(3, 2)]) {
        let network = Network::new(1);
        let nodes = with_three_voters(&network, 5).await;
        let lease = nodes[holder].acquire("leader").await?;
        let standby = standby(&nodes[4]).await;
        match how {
            0 => lease.release().await,
            1 => _ = nodes[holder].release("leader").await?,
            _ => {
                drop(lease);
                nodes[holder].shutdown().await;
            }
        }
        network.host(nodes[holder].id().as_str()).crash();
        timeout(7 * SOON, standby).await.map_err(|_| format!("holder {holder}, way {how}"))??;
    }
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_broadcast_just_before_a_leave_arrives() -> Outcome {
    let network = Network::new(1);
    let nodes = network.start_cluster_without_voters(3).await?;
    sleep(SECOND).await;
    let mut events = nodes[0].events();
    nodes[2].broadcast("news", b"goodbye").await?;
    nodes[2].leave().await?;
    let is_told = |event: &Event| matches!(event, Event::Told { .. }).then_some(());
    event(&mut events, "the broadcast", is_told).await;
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn no_leave_waits_for_nodes_that_have_left() -> Outcome {
    for (seed, together) in (1..6).flat_map(|seed| [(seed, false), (seed, true)]) {
        let network = Network::new(seed);
        let nodes = with_three_voters(&network, 5).await;
        let _lease = nodes[4].acquire("leader").await?;
        for node in &nodes {
            node.state().set("key", "value").await?;
        }
        sleep(2 * SECOND).await;
        let since = Instant::now();
        let mut leaves = Vec::new();
        for node in &nodes {
            leaves.push(leave(node));
            if !together {
                node.stopped().await;
            }
        }
        for leave in leaves {
            leave.await?;
        }
        assert!(since.elapsed() < SECOND, "seed {seed}, {together}: {:?}", since.elapsed());
    }
    Ok(())
}
