//! A fault can end just after the shards of its host have moved.

use std::time::Duration;

use gossip::testing::{Fault, Network, Outcome};
use gossip_shards::{Handler, Shard, ShardId, Shards};
use tokio::sync::mpsc;
use tokio::time::{Instant, sleep};

const SECOND: Duration = Duration::from_secs(1);

/// Tells when each shard starts.
struct Starts(mpsc::UnboundedSender<Instant>);

impl Handler for Starts {
    type Prepared = ();

    async fn prepare(&self, _: ShardId) {}

    async fn serve(&self, shard: Shard, _: Option<()>) {
        _ = self.0.send(Instant::now());
        shard.stopped().await;
    }
}

/// Plays a pause of `n1`, and checks how long that lasts beyond the first move of a shard.
async fn check_pause(pause: Fault, is_expected: fn(Duration) -> bool) -> Outcome {
    let (network, (sender, mut starts)) = (Network::new(1), mpsc::unbounded_channel());
    for node in network.start_cluster(3).await? {
        let shards = Shards::new(&node, "orders", 16).await?;
        let participant = shards.participate(Starts(sender.clone()));
        network.host(node.id().as_str()).spawn(async { Ok(participant.await?) });
    }
    sleep(4 * SECOND).await;
    while starts.try_recv().is_ok() {}

    let first_after_pause = network.host("n1").spawn(async { Ok(()) });
    tokio::select! {
        biased;
        () = network.play(10 * SECOND, [pause.for_ms(5000)]) => {}
        _ = first_after_pause.finished() => {}
    }
    let since_move = starts.try_recv()?.elapsed();
    assert!(is_expected(since_move), "it has ended {since_move:?} after the move");
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_pause_until_the_takeover_ends_just_after_the_shards_have_moved() -> Outcome {
    check_pause(Fault::pause("n1").until_takeover_ms(10), |it| it <= SECOND / 100).await
}

#[tokio::test(start_paused = true)]
async fn a_pause_until_a_grant_goes_on() -> Outcome {
    check_pause(Fault::pause("n1").until_grant_ms(10), |it| it > 2 * SECOND).await
}
