//! The one job that runs under a lease: it gives each job to a worker, and to another one when that
//! worker's incarnation ends.

use std::time::Duration;

use anyhow::Context as _;
use gossip::error::Stopped;
use gossip::lease::Lease;
use gossip::member::Ending;
use gossip::pool::Snapshot;
use gossip::{Node, Pool};
use tokio::task::JoinSet;

use crate::ledger::{Assignee, LEASE, Ledger};

/// Jobs that must always run somewhere, such as the consumers of message queues.
pub(crate) const JOBS: [&str; 6] = ["emails", "exports", "invoices", "orders", "search", "uploads"];

const RETRY_DELAY: Duration = Duration::from_millis(500);
/// If this program hangs for this long, the node releases the lease.
const WATCHDOG: Duration = Duration::from_secs(10);

/// Competes for the lease, and schedules while this node holds it.
pub(crate) async fn run(workers: &Pool, ledger: Ledger) -> anyhow::Result<()> {
    loop {
        let lease = workers.node().acquire(LEASE).await?;
        println!("leads with token {}", lease.token());
        tokio::select! {
            () = watch(&lease) => println!("no longer leads: the lease has expired"),
            Err(error) = schedule(&lease, workers, ledger) => println!("no longer leads: {error:#}"),
        }
        // After an error, let another node try, which may be able to reach the ledger.
        lease.release().await;
        tokio::time::sleep(RETRY_DELAY).await;
    }
}

/// Waits until the lease has ended. A scheduler can be idle for long, so this keeps the watchdog
/// quiet by checking the lease regularly.
async fn watch(lease: &Lease) {
    lease.end_unless_checked(WATCHDOG);
    while lease.check().is_ok() {
        _ = tokio::time::timeout(WATCHDOG / 10, lease.expired()).await;
    }
}

async fn schedule(lease: &Lease, workers: &Pool, ledger: Ledger) -> anyhow::Result<()> {
    // This read carries the token, so no former leader can change the table after it.
    let mut table = ledger.take_over(&lease.check()?).await?;
    let mut vacancies = JoinSet::new();
    for job in JOBS {
        vacancies.spawn(vacancy(workers.node().clone(), job, table.remove(job)));
    }
    while let Some(vacant) = vacancies.join_next().await {
        let (job, former) = vacant??;
        let is_former = |next: &Assignee| former.as_ref().is_some_and(|(it, _)| it == next);
        // The pool can list an incarnation for a moment after its end.
        let choose = |members: &Snapshot| {
            members.replicas(job).map(Assignee::from).find(|next| !is_former(next))
        };
        let members = workers.wait_for(|members| choose(members).is_some()).await?;
        let next = choose(&members).context("there is no worker")?;
        ledger.assign(&lease.check()?, job, &next).await?;
        if let Some((former, ending)) = &former {
            println!("has reassigned {job} from {}: {ending:?}", former.worker);
        }
        vacancies.spawn(vacancy(workers.node().clone(), job, Some(next)));
    }
    Ok(())
}

/// Waits until a job needs a worker. That is at once if its worker ended before this node led.
async fn vacancy(
    node: Node,
    job: &str,
    assignee: Option<Assignee>,
) -> Result<(&str, Option<(Assignee, Ending)>), Stopped> {
    let Some(assignee) = assignee else { return Ok((job, None)) };
    let ending = node.wait_for_end(&assignee.worker, assignee.incarnation).await?;
    Ok((job, Some((assignee, ending))))
}
