//! Clock offsets between real nodes on this host. They all read the same clock, so the true offset
//! is known: zero, unless a fault changes it.
#![cfg(feature = "faults")]

use std::time::{Duration, SystemTime, UNIX_EPOCH};

use gossip::clock::{MemberClock, OnWrongClock, Order};
use gossip::faults::LinkFaults;
use gossip::lease::LeaseName;
use gossip::{Event, Events, Node};
use tempfile::TempDir;
use tokio::time::{sleep, timeout};

const NAMES: [&str; 3] = ["n1", "n2", "n3"];

struct Trio {
    nodes: Vec<Node>,
    /// The faults of the last node.
    faults: LinkFaults,
    _disks: Vec<TempDir>,
}

async fn soon<T>(what: &str, wait: impl Future<Output = T>) -> T {
    timeout(Duration::from_secs(60), wait)
        .await
        .unwrap_or_else(|_| panic!("waited for {what} in vain"))
}

/// Starts three voters, and waits until each has bounds on the cluster time and on the other
/// clocks.
async fn start() -> Trio {
    let (faults, mut nodes, mut disks) = (LinkFaults::new(1), Vec::<Node>::new(), Vec::new());
    for name in NAMES {
        let disk = tempfile::tempdir().expect("a directory");
        let seeds: Vec<String> = nodes.iter().map(|node| node.addr().to_string()).collect();
        let mut builder =
            Node::builder("clocks", name).seeds(seeds).voters(NAMES).data_dir(disk.path());
        if name == NAMES[2] {
            builder = builder.faults(faults.clone()).on_wrong_clock(OnWrongClock::StepDown);
        }
        nodes.push(builder.start_on_thread().await.expect("starts"));
        disks.push(disk);
    }
    for node in &nodes {
        soon("the time", async {
            let all = NAMES.len() - 1;
            while node.clock().now().is_none()
                || node.clock().members().await.expect("runs").len() < all
            {
                sleep(Duration::from_millis(5)).await;
            }
        })
        .await;
    }
    Trio { nodes, faults, _disks: disks }
}

fn wall() -> Duration {
    SystemTime::now().duration_since(UNIX_EPOCH).expect("after 1970")
}

#[tokio::test]
async fn all_nodes_know_the_time_and_none_is_wrong_about_a_clock() {
    let Trio { nodes, .. } = start().await;
    let (mut clocks, mut more): (Vec<MemberClock>, Vec<Duration>) = Default::default();
    for _ in 0..40 {
        for node in &nodes {
            let before = wall();
            let time = node.clock().now().expect("all are heard");
            // A wall clock has a finer resolution than microseconds.
            let after = wall() + Duration::from_micros(1);
            assert!(
                time.earliest <= after && time.latest >= before,
                "{before:?} {time:?} {after:?}"
            );
            for clock in node.clock().members().await.expect("runs") {
                let link =
                    node.member(&clock.id).await.expect("runs").and_then(|member| member.link);
                let rtt = link.and_then(|link| link.rtt).unwrap_or_default();
                more.push(clock.ahead.width().saturating_sub(rtt));
                clocks.push(clock);
            }
        }
        sleep(Duration::from_millis(17)).await;
    }
    for clock in &clocks {
        assert!(clock.ahead.at_least <= 0 && clock.ahead.at_most >= 0, "{clock:?}");
    }
    more.sort_unstable();
    let at = |share: f64| more[(more.len() as f64 * share) as usize];
    let (half, most) = (at(0.5), at(0.99));
    println!(
        "{} bounds; beyond the round trip, half leave {half:?} open at most, 99 % {most:?}",
        more.len()
    );
    assert!(half <= Duration::from_micros(500));
}

#[tokio::test]
async fn a_node_that_waits_until_a_moment_is_over_is_after_it_on_any_node() {
    let Trio { nodes, .. } = start().await;
    let (one, other) = (nodes[0].clock(), nodes[1].clock());
    for _ in 0..20 {
        let first = one.now().expect("all are heard");
        soon("the end of a moment", other.wait_past(first)).await.expect("runs");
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
    soon("a complaint", async {
        loop {
            if let Event::ClockOff { id, ahead } = events.next().await.expect("runs") {
                assert_eq!(id.as_str(), NAMES[2]);
                return ahead.at_least;
            }
        }
    })
    .await
}

#[tokio::test]
async fn a_wrong_clock_is_reported_by_all_and_its_node_steps_down() {
    let Trio { nodes, faults, _disks } = start().await;
    let lease = soon("a grant", nodes[2].acquire("db")).await.expect("granted");
    let mut events: Vec<Events> = nodes.iter().map(Node::events).collect();
    faults.set_clock(1_000_000);
    for events in &mut events {
        let ahead = off(events).await;
        assert!((900_000..=1_000_100).contains(&ahead), "{ahead}");
    }
    soon("the end of the lease", lease.expired()).await;
    let ahead = nodes[2].clock().ahead().expect("all are heard");
    assert!(ahead.at_least > 900_000 && ahead.at_most < 1_100_000, "{ahead}");
    let ahead = nodes[0].clock().ahead().expect("all are heard");
    assert!(ahead.is_within(Duration::from_millis(100)), "the median is right: {ahead}");
    // Another node can acquire the lease, and this node makes no requests.
    let db = LeaseName::new("db").expect("a name");
    let (waits, moved) =
        (nodes[2].clone(), soon("a grant", nodes[0].acquire("db")).await.expect("granted"));
    let waiting = tokio::spawn(async move { waits.acquire("other").await });
    sleep(Duration::from_millis(500)).await;
    assert!(!waiting.is_finished());
    let view = nodes[0].view().await.expect("runs").expect("founded");
    assert_eq!(view.leases.keys().collect::<Vec<_>>(), [&db]);
    faults.set_clock(0);
    let granted = soon("a grant once the clock is good", waiting).await.expect("no panic");
    assert!(granted.expect("granted").token() > moved.token());
}
