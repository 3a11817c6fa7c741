//! Pools, readiness and lease holders of running nodes.

use std::assert_matches;
use std::time::Duration;

use gossip::error::{NodeError, StopReason};
use gossip::lease::LeaseWait;
use gossip::pool::{Change, Changes};
use gossip::{Node, Pool};
use tokio::time::Instant;

use super::{builder, start};
use crate::common::{id, network};

/// Longer than any test, so that no suspicion removes a member.
const LONG: Duration = Duration::from_hours(1);

async fn pool(node: &Node) -> Pool {
    node.pool().hold(LONG).build().await.expect("runs")
}

async fn sized(pool: &Pool, len: usize) {
    pool.wait_for(|members| members.len() == len).await.expect("runs");
}

async fn next(changes: &mut Changes) -> String {
    match changes.next().await {
        Some(Change::Added(peer)) => format!("added {}", peer.id()),
        Some(Change::Updated { after, .. }) => format!("updated {}", after.id()),
        Some(Change::Removed(peer)) => format!("removed {}", peer.id()),
        None => "end".into(),
    }
}

#[tokio::test(start_paused = true)]
async fn a_pool_follows_readiness_metadata_draining_and_leaving() {
    let network = network();
    let one = start(&network, "one", &[]).await;
    let mut changes = pool(&one).await.changes();
    assert_eq!(next(&mut changes).await, "added one");

    let two = builder(&network, "two", &[one.addr()])
        .ready(false)
        .zone("b")
        .weight(3)
        .start()
        .await
        .expect("starts");
    two.ready().await.expect("runs");
    let own = pool(&two).await;
    let all = one.pool().include_unready().in_zone("b").hold(LONG).build().await.expect("runs");
    sized(&all, 1).await;
    assert_eq!(all.snapshot().get(two.id()).map(|peer| peer.metadata().weight()), Some(3));
    assert_eq!((own.snapshot().rank(), pool(&one).await.snapshot().len()), (None, 1));

    assert!(two.set_ready(true).await.expect("runs"));
    assert!(own.snapshot().rank().is_some(), "the node's own pool shows the change at once");
    assert_eq!(next(&mut changes).await, "added two");
    two.set_weight(1).await.expect("runs");
    assert_eq!(next(&mut changes).await, "updated two");

    two.set_draining(true).await.expect("fits");
    assert!(!two.set_ready(true).await.expect("runs"));
    assert_eq!(own.snapshot().rank(), None, "readiness does not undo draining");
    assert_eq!(next(&mut changes).await, "removed two");
    two.set_draining(false).await.expect("runs");
    assert_eq!(next(&mut changes).await, "added two");

    two.leave().await.expect("leaves");
    assert_eq!(next(&mut changes).await, "removed two");
}

#[tokio::test(start_paused = true)]
async fn a_readiness_with_a_time_limit_ends_unless_it_is_renewed_or_replaced() {
    const SHORT: Duration = Duration::from_millis(50);
    let network = network();
    let one = builder(&network, "one", &[]).ready(false).start().await.expect("starts");
    let two = start(&network, "two", &[one.addr()]).await;
    let (own, theirs) = (pool(&one).await, pool(&two).await);
    assert!(one.set_ready_for(Duration::MAX).await.expect("fits"));
    assert!(own.snapshot().rank().is_some());
    sized(&theirs, 2).await;
    sized(&own, 2).await;

    // The expiry needs no room.
    for key in 0.. {
        if one.set_metadata(format!("k{key}"), "").await.is_err() {
            break;
        }
    }
    assert!(!one.set_ready_for(SHORT).await.expect("runs"), "a renewal changes nothing");
    let renewed = Instant::now();
    sized(&own, 1).await;
    assert!((SHORT..SHORT + SHORT / 10).contains(&renewed.elapsed()), "{:?}", renewed.elapsed());
    sized(&theirs, 1).await;

    // The other node's later expiry shows that the short time has passed.
    for is_cancelled in [false, true] {
        two.set_ready(true).await.expect("runs");
        one.set_ready_for(SHORT).await.expect("fits");
        let replaced =
            if is_cancelled { one.set_ready(true).await } else { one.set_ready_for(LONG).await };
        replaced.expect("runs");
        two.set_ready_for(2 * SHORT).await.expect("fits");
        theirs.wait_for(|members| members.rank().is_none()).await.expect("runs");
        assert!(own.snapshot().rank().is_some(), "{is_cancelled}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_crashed_member_is_removed_when_its_hold_time_ends() {
    let network = network();
    let one = start(&network, "one", &[]).await;
    let two = start(&network, "two", &[one.addr()]).await;
    let (patient, usual) = (pool(&one).await, one.pool().build().await.expect("runs"));
    sized(&patient, 2).await;
    sized(&usual, 2).await;
    two.shutdown().await;
    sized(&usual, 1).await;
    assert_eq!(patient.snapshot().len(), 2);
}

#[tokio::test(start_paused = true)]
async fn the_pool_of_a_stopped_node_is_empty_and_its_changes_end() {
    let network = network();
    let one = start(&network, "one", &[]).await;
    let pool = pool(&one).await;
    let mut changes = pool.changes();
    assert_eq!(next(&mut changes).await, "added one");
    one.shutdown().await;
    assert!(pool.snapshot().is_empty());
    for expected in ["removed one", "end", "end"] {
        assert_eq!(next(&mut changes).await, expected);
    }
    assert_eq!(next(&mut pool.changes()).await, "end");
    let stopped = pool.wait_for(|members| !members.is_empty()).await.expect_err("stopped");
    assert_matches!(stopped.0, StopReason::Shutdown);
    assert_matches!(one.pool().build().await, Err(NodeError::Stopped(_)));
}

#[tokio::test(start_paused = true)]
async fn a_node_with_full_metadata_is_in_the_pool_until_it_drains() {
    let network = network();
    let with = |len| {
        builder(&network, "one", &[])
            .metadata("zone", "x".repeat(252))
            .metadata("ready", "x".repeat(len))
    };
    let refused = with(180).start().await.expect_err("it leaves no room for a drain");
    assert!(format!("{refused:?}").contains("free for its status"), "{refused:?}");
    let full = with(179);
    let one = full.ready(false).ready(true).weight(1).start().await.expect("starts");
    let pool = pool(&one).await;
    assert!(!one.set_ready(true).await.expect("needs no room"));
    assert!(pool.snapshot().owns("key"));
    assert!(one.set_draining(true).await.expect("there is room"));
    assert!(pool.snapshot().is_empty());
    assert_matches!(one.pool().with_key("").build().await, Err(NodeError::Metadata(_)));
}

#[tokio::test(start_paused = true)]
async fn reading_a_snapshot_and_placing_a_key_allocate_nothing() {
    let network = network();
    let one = start(&network, "one", &[]).await;
    let mut others = Vec::new();
    for name in ["two", "three", "four"] {
        others.push(start(&network, name, &[one.addr()]).await);
    }
    let pool = pool(&one).await;
    sized(&pool, 4).await;
    let allocated = allocation_counter::measure(|| {
        let members = pool.snapshot();
        assert!(members.owner("key").is_some() && members.get(one.id()).is_some());
        assert_eq!(members.replicas("key").take(3).count(), 3);
    });
    assert_eq!(allocated.count_total, 0);
}

#[tokio::test(start_paused = true)]
async fn the_holder_of_a_lease_is_known_to_others_and_explains_their_wait() {
    let network = network();
    let voter = builder(&network, "one", &[])
        .voters(["one"])
        .lease(Duration::from_mins(1))
        .data_dir("data");
    let one = voter.start().await.expect("starts");
    let two = start(&network, "two", &[one.addr()]).await;
    let mut leader = two.watch_holder("leader").await.expect("runs");
    assert_eq!(leader.next().await.expect("runs"), None);

    let lease = one.acquire("leader").await.expect("granted");
    one.set_metadata("url", "here").await.expect("fits");
    let holder = loop {
        let holder = leader.next().await.expect("runs").expect("held");
        if holder.peer.as_ref().is_some_and(|peer| peer.value("url") == Some("here")) {
            break holder;
        }
    };
    assert_eq!((holder.id(), holder.token), (&id("one"), lease.token()));
    assert_eq!(two.holder("leader").await.expect("runs").as_ref(), Some(&holder));
    assert_eq!(one.why_waiting("leader").await.expect("runs"), None);

    // Once a node has been granted a lease, it is in quorum.
    let _other = two.acquire("other").await.expect("granted");
    assert_eq!(two.why_waiting("leader").await.expect("runs"), Some(LeaseWait::Held(holder)));
    lease.release().await;
    assert_eq!(leader.next().await.expect("runs"), None);

    let mut other = two.watch_holder("other").await.expect("runs");
    assert!(other.current().is_some());
    two.shutdown().await;
    assert_eq!((other.current(), other.next().await.expect("the last change")), (None, None));
    assert!(other.next().await.is_err());
}

#[tokio::test(start_paused = true)]
async fn a_node_without_a_view_or_a_majority_says_why_a_lease_waits() {
    let network = network();
    let why = async |node: &Node| node.why_waiting("leader").await.expect("runs");
    assert_eq!(why(&start(&network, "one", &[]).await).await, Some(LeaseWait::NoVoters));
    let silent = (network.host("silent").ip(), gossip::testing::PORT).into();
    assert_eq!(why(&start(&network, "two", &[silent]).await).await, Some(LeaseWait::Joining));

    let voter =
        |name, seeds: &[_]| builder(&network, name, seeds).voters(["a", "b"]).data_dir("data");
    let a = voter("a", &[]).start().await.expect("starts");
    assert_eq!(
        why(&a).await,
        Some(LeaseWait::Bootstrapping { initial_voters: vec![id("a"), id("b")] })
    );
    let b = voter("b", &[a.addr()]).start().await.expect("starts");
    let lease = a.acquire("leader").await.expect("granted");
    b.shutdown().await;
    lease.expired().await;
    assert_eq!(why(&a).await, Some(LeaseWait::NoQuorum));
}

#[tokio::test(start_paused = true)]
async fn a_pool_keeps_its_members_when_its_node_is_declared_dead_and_rejoins() {
    let network = network();
    let one = builder(&network, "one", &[])
        .voters(["one"])
        .data_dir("data")
        .start()
        .await
        .expect("starts");
    let two = start(&network, "two", &[one.addr()]).await;
    let (theirs, own) = (pool(&one).await, pool(&two).await);
    two.cluster_id().await.expect("runs");
    sized(&theirs, 2).await;
    sized(&own, 2).await;
    let before = two.identity().await.expect("runs").incarnation;

    network.partition(&["two"]);
    sized(&theirs, 1).await;
    network.heal();
    let rejoined = own.wait_for(|members| {
        assert!(members.get(one.id()).is_some(), "{members:?}");
        members.get(two.id()).is_some_and(|own| own.identity().incarnation > before)
    });
    rejoined.await.expect("runs");
    one.set_draining(true).await.expect("fits");
    sized(&own, 1).await;
}

#[tokio::test(start_paused = true)]
async fn routing_follows_crashes_and_joins_while_the_majority_is_lost() {
    let network = network();
    let voter =
        |name, seeds: &[_]| builder(&network, name, seeds).voters(["a", "b", "c"]).data_dir("data");
    let a = voter("a", &[]).start().await.expect("starts");
    let b = voter("b", &[a.addr()]).start().await.expect("starts");
    let c = voter("c", &[a.addr()]).start().await.expect("starts");
    let router = start(&network, "router", &[a.addr()]).await;
    let pool = router.pool().build().await.expect("runs");
    let routes_to = async |others: &[&str]| {
        sized(&pool, others.len() + 1).await;
        let members = pool.snapshot();
        assert!(others.iter().all(|name| members.get(&id(name)).is_some()), "{members:?}");
        let workers = router.workers().await.expect("runs");
        let mut names = Vec::from_iter(workers.iter().map(|it| it.record.identity.id.as_str()));
        names.sort_unstable();
        assert_eq!(names, others);
    };
    let lease = a.acquire("leader").await.expect("granted");
    routes_to(&["a", "b", "c"]).await;

    b.shutdown().await;
    c.shutdown().await;
    lease.expired().await;
    routes_to(&["a"]).await;
    let _worker = start(&network, "worker", &[a.addr()]).await;
    routes_to(&["a", "worker"]).await;
    assert_eq!(a.why_waiting("leader").await.expect("runs"), Some(LeaseWait::NoQuorum));

    let _b = voter("b", &[a.addr()]).start().await.expect("starts");
    let next = a.acquire("leader").await.expect("granted");
    assert!(next.token() > lease.token());
    routes_to(&["a", "b", "worker"]).await;
}

#[cfg(feature = "tower")]
#[tokio::test(start_paused = true)]
async fn a_balancer_sends_requests_to_the_pool_and_fails_once_the_node_has_stopped() {
    use tower::balance::p2c::Balance;
    use tower::load::Constant;
    use tower::{BoxError, Service as _, ServiceExt as _, service_fn};

    let network = network();
    let client = start(&network, "client", &[]).await;
    let server = async |name| {
        builder(&network, name, &[client.addr()])
            .metadata("url", name)
            .start()
            .await
            .expect("starts")
    };
    let pool = client.pool().with_key("url").hold(LONG).build().await.expect("runs");
    let services = pool.discover(|peer| {
        let url = peer.value("url").expect("filtered").to_owned();
        service_fn(move |()| std::future::ready(Ok::<_, BoxError>(url.clone())))
    });
    let mut balancer = Balance::new(Constant::new(services, 0));
    let mut request = async || balancer.ready().await?.call(()).await;

    let a = server("a").await;
    assert_eq!(request().await.expect("served"), "a");
    let b = server("b").await;
    b.set_metadata("url", "moved").await.expect("fits");
    a.set_draining(true).await.expect("fits");
    let only_b =
        pool.wait_for(|members| members.iter().map(|peer| peer.value("url")).eq([Some("moved")]));
    only_b.await.expect("runs");
    for _ in 0..10 {
        assert_eq!(request().await.expect("served"), "moved");
    }
    client.shutdown().await;
    for _ in 0..3 {
        assert!(request().await.is_err());
    }
}

/// A service that fails to become ready while `up` is false.
#[cfg(feature = "tower")]
struct Connection {
    up: std::sync::Arc<std::sync::atomic::AtomicBool>,
}

#[cfg(feature = "tower")]
impl tower::Service<()> for Connection {
    type Response = ();
    type Error = tower::BoxError;
    type Future = std::future::Ready<Result<(), Self::Error>>;

    fn poll_ready(
        &mut self,
        _: &mut std::task::Context<'_>,
    ) -> std::task::Poll<Result<(), Self::Error>> {
        let is_up = self.up.load(std::sync::atomic::Ordering::Relaxed);
        std::task::Poll::Ready(if is_up { Ok(()) } else { Err("refused".into()) })
    }

    fn call(&mut self, (): ()) -> Self::Future {
        std::future::ready(Ok(()))
    }
}

#[cfg(feature = "tower")]
#[tokio::test(start_paused = true)]
async fn a_balancer_gets_a_failed_service_again_ever_more_rarely_while_its_member_is_in_the_pool() {
    use std::cell::RefCell;
    use std::sync::Arc;
    use std::sync::atomic::{AtomicBool, Ordering};

    use tokio::time::{sleep, timeout};
    use tower::ServiceExt as _;
    use tower::balance::p2c::Balance;
    use tower::load::Constant;

    const MINUTE: Duration = Duration::from_mins(1);
    let network = network();
    network.set_time_limit(5 * MINUTE);
    let node = start(&network, "one", &[]).await;
    let (up, connected) = (Arc::new(AtomicBool::new(false)), RefCell::new(Vec::new()));
    let services = pool(&node).await.discover(|_| {
        connected.borrow_mut().push(Instant::now());
        Connection { up: up.clone() }
    });
    let mut balancer = Balance::new(Constant::new(services, 0));
    // In tenths of a second, since the last call.
    let pauses = || -> Vec<u128> {
        connected.take().array_windows().map(|&[a, b]| (b - a).as_millis() / 100).collect()
    };

    assert!(timeout(Duration::from_secs(20), balancer.ready()).await.is_err());
    assert_eq!(pauses(), [1, 2, 4, 8, 16, 32, 50, 50]);
    up.store(true, Ordering::Relaxed);
    timeout(MINUTE, balancer.ready()).await.expect("offered again").expect("ready");

    // A service that works is not replaced, and the backoff starts anew after it.
    sleep(MINUTE).await;
    balancer.ready().await.expect("ready");
    assert_eq!(connected.take().len(), 1);
    up.store(false, Ordering::Relaxed);
    assert!(timeout(Duration::from_secs(1), balancer.ready()).await.is_err());
    assert_eq!(pauses(), [2, 4]);

    // A member that has left the pool during the pause is not offered.
    node.set_draining(true).await.expect("fits");
    assert!(timeout(MINUTE, balancer.ready()).await.is_err());
    assert!(connected.take().is_empty());

    node.shutdown().await;
    for _ in 0..3 {
        assert!(balancer.ready().await.is_err());
    }
}

#[tokio::test(start_paused = true)]
async fn a_suspect_is_marked_without_a_change_and_keeps_its_keys() {
    let network = network();
    let nodes = network.start_cluster_without_voters(3).await.expect("starts");
    let pool = pool(&nodes[0]).await;
    let (before, mut changes) = (pool.snapshot(), pool.changes());
    for _ in 0..3 {
        changes.next().await;
    }
    let suspects = |members: &gossip::pool::Snapshot| {
        Vec::from_iter(members.iter().filter(|it| it.is_suspected()).map(|it| it.id().clone()))
    };
    network.host("n3").pause();
    let during = pool.wait_for(|members| suspects(members) == [id("n3")]).await.expect("runs");
    assert_eq!(before.as_slice(), during.as_slice());
    network.host("n3").resume();
    pool.wait_for(|members| suspects(members).is_empty()).await.expect("runs");
    assert!(tokio::time::timeout(Duration::from_secs(1), changes.next()).await.is_err());
}

#[cfg(feature = "tower")]
#[tokio::test(start_paused = true)]
async fn a_balancer_avoids_suspects_and_keeps_their_services_unless_most_are_suspected() {
    use std::cell::Cell;
    use std::collections::BTreeSet;
    use tokio::time::sleep;
    use tower::balance::p2c::Balance;
    use tower::load::Constant;
    use tower::{BoxError, Service as _, ServiceExt as _, service_fn};

    let network = network();
    let nodes = network.start_cluster_without_voters(5).await.expect("starts");
    nodes[0].set_ready(false).await.expect("fits");
    sleep(Duration::from_secs(10)).await;
    let connections = Cell::new(0);
    let services = pool(&nodes[0]).await.discover(|peer| {
        connections.set(connections.get() + 1);
        let name = peer.id().to_string();
        service_fn(move |()| std::future::ready(Ok::<_, BoxError>(name.clone())))
    });
    let mut balancer = Balance::new(Constant::new(services, 0));
    let mut servers_after = async |wait_ms| {
        sleep(Duration::from_millis(wait_ms)).await;
        let mut servers = BTreeSet::new();
        for _ in 0..200 {
            servers.insert(balancer.ready().await.expect("runs").call(()).await.expect("served"));
        }
        Vec::from_iter(servers).join(" ")
    };
    assert_eq!(servers_after(0).await, "n2 n3 n4 n5");
    network.host("n5").pause();
    assert_eq!(servers_after(450).await, "n2 n3 n4");
    network.host("n5").resume();
    assert_eq!(servers_after(300).await, "n2 n3 n4 n5");
    for name in ["n2", "n3", "n4"] {
        network.host(name).crash();
    }
    assert_eq!(servers_after(3_000).await, "n2 n3 n4 n5");
    assert_eq!(connections.get(), 4);
}

#[cfg(feature = "tower")]
#[tokio::test(start_paused = true)]
async fn the_service_of_a_member_that_has_restarted_or_moved_is_removed_first() {
    use futures::StreamExt as _;
    use tower::discover::Change::{Insert, Remove};

    let network = network();
    let client = start(&network, "client", &[]).await;
    let server = || builder(&network, "server", &[client.addr()]).metadata("url", "a").start();
    let pool = client.pool().with_key("url").hold(LONG).build().await.expect("runs");
    let mut services = pool.discover(|_| ());
    let mut next = async || match services.next().await.expect("endless").expect("runs") {
        Insert(..) => "insert",
        Remove(_) => "remove",
    };
    let first = server().await.expect("starts");
    assert_eq!(next().await, "insert");
    first.set_metadata("load", "7").await.expect("fits");
    assert_eq!(next().await, "insert");
    first.set_metadata("url", "b").await.expect("fits");
    assert_eq!([next().await, next().await], ["remove", "insert"]);
    first.shutdown().await;
    let _second = server().await.expect("starts");
    assert_eq!([next().await, next().await], ["remove", "insert"]);
}
