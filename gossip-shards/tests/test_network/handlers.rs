//! Handlers suffer the faults of their host, and a search sees their panics.

use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use gossip::testing::{Network, Outcome, search};
use gossip_shards::{Builder, Handler, Shard, ShardId, Shards};
use tokio::time::sleep;

const SECOND: Duration = Duration::from_secs(1);

/// Counts its steps, and ignores the end of its shard.
#[derive(Clone, Default)]
struct Stepper {
    steps: Arc<AtomicU32>,
    panics_once: bool,
}

impl Stepper {
    /// Participates on the host `n1`, and waits for a few steps.
    async fn start(&self, network: &Network, builder: Builder) -> Outcome {
        let nodes = network.start_cluster(1).await?;
        let participant = builder.start(&nodes[0]).await?.participate(self.clone());
        network.host("n1").spawn(async { Ok(participant.await?) });
        while self.steps_in(SECOND).await < 2 {}
        Ok(())
    }

    async fn steps_in(&self, length: Duration) -> u32 {
        let before = self.steps.load(Ordering::Relaxed);
        sleep(length).await;
        self.steps.load(Ordering::Relaxed) - before
    }
}

impl Handler for Stepper {
    type Prepared = ();

    async fn prepare(&self, _: ShardId) {}

    async fn serve(&self, _: Shard, _: Option<()>) {
        loop {
            let step = self.steps.fetch_add(1, Ordering::Relaxed);
            assert!(step > 0 || !self.panics_once, "a planned panic");
            sleep(SECOND / 100).await;
        }
    }
}

async fn panic_once(network: &Network, has_own_spawner: bool) -> Outcome {
    let (host, mut builder) = (network.host("n1"), Shards::builder("orders", 1));
    if has_own_spawner {
        builder = builder.spawn_with(move |task| {
            host.spawn(async {
                task.await;
                Ok(())
            });
        });
    }
    Stepper { panics_once: true, ..Stepper::default() }.start(network, builder).await
}

#[tokio::test(start_paused = true)]
async fn a_handler_is_paused_and_crashed_with_its_host() -> Outcome {
    let (network, stepper) = (Network::new(1), Stepper::default());
    stepper.start(&network, Shards::builder("orders", 1)).await?;
    network.host("n1").pause();
    assert_eq!(stepper.steps_in(SECOND / 5).await, 0);
    network.host("n1").resume();
    assert!(stepper.steps_in(SECOND).await > 0);
    network.host("n1").crash();
    assert_eq!(Arc::strong_count(&stepper.steps), 1, "the handler has outlived the crash");
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_panic_in_a_handler_fails_a_search() {
    for has_own_spawner in [false, true] {
        let found = search([1], async |network| panic_once(network, has_own_spawner).await).await;
        assert_eq!(found.expect_err("it fails").reason, "n1: a planned panic");
    }
}

#[tokio::test(start_paused = true)]
async fn outside_a_search_a_handler_that_panics_is_called_again() -> Outcome {
    for has_own_spawner in [false, true] {
        panic_once(&Network::new(1), has_own_spawner).await?;
    }
    Ok(())
}
