use phi_detector::FailureDetector;
use tokio::sync::mpsc::Receiver;
use tokio::time::{Instant, timeout_at};

/// Reports when the peer is suspected and when it is back, until the channel is closed.
async fn watchdog(mut heartbeats: Receiver<()>, mut report: impl FnMut(&str)) -> Option<()> {
    let mut peer = FailureDetector::default();
    peer.start_watching_at(Instant::now().into_std());
    loop {
        if let Ok(heartbeat) = timeout_at(peer.deadline()?.into(), heartbeats.recv()).await {
            heartbeat?;
        } else {
            report("suspected");
            heartbeats.recv().await?;
            report("available");
        }
        peer.heartbeat_at(Instant::now().into_std());
    }
}
