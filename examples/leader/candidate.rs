//! A candidate: waits until it is the leader, works as long as it leads, and steps down when its
//! lease expires.

use std::time::{Duration, SystemTime, UNIX_EPOCH};

use examples::stage::Member;
use gossip::error::NodeError;
use gossip::lease::Lease;

/// The time between two pieces of work.
const WORK_INTERVAL: Duration = Duration::from_millis(50);
/// If the work hangs for this long, the node releases the lease.
const WATCHDOG: Duration = Duration::from_secs(10);

pub(crate) async fn run(member: &Member) -> anyhow::Result<()> {
    let node = member.start("leader-example").await?;
    println!("has started");
    loop {
        let lease = match node.acquire("leader").await {
            Ok(lease) => lease,
            Err(NodeError::Stopped(stopped)) => return Err(stopped.into()),
            Err(error) => {
                eprintln!("{error}");
                tokio::time::sleep(Duration::from_secs(1)).await;
                continue;
            }
        };
        println!("leads with token {}", lease.token());
        lead(&lease).await;
        println!("stepped down, token {}", lease.token());
    }
}

/// Works as long as this process leads. Checks the lease before every piece of work, and never
/// caches the result.
async fn lead(lease: &Lease) {
    lease.end_unless_checked(WATCHDOG);
    while let Ok(permit) = lease.check() {
        // All processes run on one host and share its clock, so the tour can put their work in
        // order. Nothing else depends on this clock.
        let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
        println!("works {} {}", permit.token(), now.as_micros());
        tokio::select! {
            () = tokio::time::sleep(WORK_INTERVAL) => {}
            _ = lease.expired() => {}
        }
    }
}
