//! A server of the [service](super::service), in which the holder of a lease owns the only log.

use std::time::Duration;

use gossip::Node;
use gossip::lease::Lease;
use gossip::testing::Outcome;
use tokio::sync::mpsc;
use tokio::time::sleep;

use super::service::{Job, Owner, Server, Service};

/// From how many first seeds each bug is searched and shrunk.
pub(super) const SEARCHES: u64 = 20;

pub(super) struct TestedServer;

impl Server for TestedServer {
    const STARTS_WITHOUT_FAULTS: bool = false;

    async fn run(service: Service, node: Node) -> Outcome {
        let (jobs, mut queue) = mpsc::channel(16);
        let (holder, host) = (node.watch_holder("leader").await?, service.host.clone());
        service.host.spawn(service.clone().accept(move |_| {
            let leader = holder.current()?.id().to_string();
            Some(if leader == host.name() {
                Owner::Local(jobs.clone())
            } else {
                Owner::Remote(leader)
            })
        }));
        loop {
            let lease = node.acquire("leader").await?;
            if let Err(error) = lead(&service, &lease, &mut queue).await {
                service.host.note(format_args!("steps down: {error}"));
                sleep(Duration::from_millis(100)).await;
            }
        }
    }
}

async fn lead(service: &Service, lease: &Lease, queue: &mut mpsc::Receiver<Job>) -> Outcome {
    let mut log = service.open(0, lease.token().get()).await?;
    loop {
        let job = tokio::select! {
            biased;
            expired = lease.expired() => return Err(expired.into()),
            job = queue.recv() => job.ok_or("no more jobs")?,
        };
        let token = lease.check()?.token();
        log.append(job, token.get()).await?;
    }
}
