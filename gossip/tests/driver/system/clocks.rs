//! Clock offsets between nodes that read the same wall clock, so that the true offset is zero.

use std::time::{Duration, SystemTime, UNIX_EPOCH};

use gossip::Builder;
use gossip::clock::MemberClock;
use tokio::time::sleep;

use crate::clocks::all_know_the_time;
use crate::common::start_loopback_voters;

fn wall() -> Duration {
    SystemTime::now().duration_since(UNIX_EPOCH).expect("after 1970")
}

#[tokio::test]
async fn all_nodes_know_the_time_and_none_is_wrong_about_a_clock() {
    let dir = tempfile::tempdir().expect("a directory");
    let nodes = start_loopback_voters(dir.path(), Builder::start_on_thread).await;
    all_know_the_time(&nodes).await;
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
