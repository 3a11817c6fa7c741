//! Reading the detector of one link.

use std::time::Duration;

use gossip::testing::{Network, Outcome};
use gossip::{NodeId, Opinion};
use tokio::time::sleep;

const MS: Duration = Duration::from_millis(1);

/// Crashes a node on a network with delays of up to `jitter`. Returns the timeout that its observer
/// showed before, and the silence after which that suspected it.
async fn timeout_and_detection(seed: u64, jitter: Duration) -> (Duration, Duration) {
    let network = Network::new(seed);
    let nodes = network.start_cluster(3).await.expect("starts");
    let read = async || nodes[0].detector(nodes[1].id()).await.expect("runs").expect("observed");
    network.set_delay(Duration::ZERO..=jitter);
    sleep(20_000 * MS).await;
    network.host("n2").crash();
    // Datagrams may still be under way.
    sleep(jitter + MS).await;
    let before = read().await;
    assert!(before.opinion == Opinion::Trust && before.phi < before.threshold, "{before:?}");

    let mut last = before;
    while last.opinion == Opinion::Trust {
        sleep(MS).await;
        let next = read().await;
        assert!(next.phi >= last.phi && next.silence > last.silence, "{last:?}, then {next:?}");
        last = next;
    }
    assert!(last.phi >= last.threshold && last.silence >= last.timeout, "{last:?}");
    (before.timeout, last.silence)
}

#[tokio::test(start_paused = true)]
async fn the_timeout_grows_with_jitter_and_forecasts_the_suspicion() {
    for seed in 0..3 {
        let calm = timeout_and_detection(seed, MS).await;
        // Delays beyond an interval would reorder heartbeats. That counts as loss, for which the
        // observer waits for further relays.
        let jittery = timeout_and_detection(seed, 90 * MS).await;
        assert!(jittery.0 > calm.0 + 100 * MS, "seed {seed}: {calm:?}, {jittery:?}");
        for (timeout, detection) in [calm, jittery] {
            // The relay may need an interval longer.
            let forecast = timeout..timeout + 100 * MS;
            assert!(forecast.contains(&detection), "seed {seed}: {timeout:?}, {detection:?}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn a_node_has_no_detector_for_itself_or_a_stranger() -> Outcome {
    let network = Network::new(1);
    let nodes = network.start_cluster(2).await?;
    assert_eq!(nodes[0].detector(nodes[0].id()).await?, None);
    assert_eq!(nodes[0].detector(&NodeId::new("stranger")?).await?, None);
    Ok(())
}
