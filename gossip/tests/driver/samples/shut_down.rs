use std::future::Future;
use std::time::Duration;

/// `stop_server` stops accepting requests, and completes when those in progress have finished.
async fn shut_down(
    node: &gossip::Node,
    stop_server: impl Future<Output = ()>,
) -> Result<(), gossip::error::NodeError> {
    // 1. Ask all nodes to remove this one from their pools.
    node.set_draining(true).await?;

    // 2. Keep serving while that change spreads.
    tokio::time::sleep(Duration::from_secs(2)).await;

    // 3. Finish the requests that are in progress, but do not wait forever.
    _ = tokio::time::timeout(Duration::from_secs(10), stop_server).await;

    // 4. Tell the cluster that this is not a crash, and stop the node.
    node.leave().await?;
    Ok(())
}
