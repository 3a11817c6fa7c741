//! `gossipd store`

use std::time::Duration;

use axum::http::Method;
use gossip::store::{INITIAL_RECORD, Store as _};
use tokio::time::{Instant, sleep};

use super::Shell;
use crate::answer::{self, Changed};
use crate::args::StoreOptions;
use crate::failure::Failure;
use crate::print::{self, Table, plain};

/// A member drops the order to take over 30 s after it has waited for the leases.
const TAKEOVER_TIMEOUT: Duration = Duration::from_secs(35);
const POLL_INTERVAL: Duration = Duration::from_millis(100);

#[derive(Debug, clap::Subcommand)]
pub(crate) enum Store {
    /// Write the initial record to the external store unless one exists, so that the first start
    /// need not wait for the grace period. It needs no agent
    ///
    /// Run this once, not at every start. If the record has been deleted, this command lets a new
    /// member take over while old members still hold leases.
    Init {
        /// Name of the cluster, for --store kubernetes
        #[arg(long)]
        cluster: Option<String>,
        /// Allow etcd's password to be sent to other hosts without TLS
        #[arg(long)]
        insecure: bool,
        #[command(flatten)]
        options: Box<StoreOptions>,
    },
    /// Make this member the only voter, after a majority of the voters was lost. All leases end
    ///
    /// This waits for the longest lease length that may be in force, because a command under a
    /// lease can outlive its agent for that long. It does not wait for the grace period.
    TakeOver {
        /// Confirm that the processes of the lost voters have ended. If they are only cut off, a
        /// lease can get two holders
        #[arg(long, required = true)]
        voters_have_ended: bool,
    },
}

pub(crate) async fn run(command: Option<Store>, shell: &Shell) -> Result<(), Failure> {
    match command {
        None => {
            shell.print(&shell.agent().await?.get("/v1/store").await?, |status| describe(&status))
        }
        Some(Store::Init { cluster, insecure, options }) => {
            init(shell, &options, cluster.as_deref(), insecure).await
        }
        Some(Store::TakeOver { .. }) => take_over(shell).await,
    }
}

fn describe(status: &answer::Store) -> String {
    let state = match (&status.error, status.last_success) {
        (Some(error), _) => error.clone(),
        (None, Some(age)) => format!("succeeded {age:.0} s ago"),
        (None, None) => "none has ended yet".to_owned(),
    };
    let vote = match (status.voter, status.vouches_for) {
        (true, Some(left)) => {
            format!("yes, and can renew leases for {left:.0} s without the store")
        }
        (true, None) => "yes".to_owned(),
        (false, _) => "no".to_owned(),
    };
    let answer::Store { reads, writes, conflicts, errors, .. } = status;
    let mut table = Table::new(&["store", &plain(&status.store)]);
    for (name, value) in [
        ("last request", state),
        ("voter", vote),
        ("grace period", status.grace.map_or("never".to_owned(), |grace| format!("{grace} s"))),
        (
            "takeover",
            status.takeover.as_ref().map_or("none pending".to_owned(), answer::Takeover::describe),
        ),
        ("record", format!("{} bytes", status.record_bytes)),
        (
            "requests",
            format!("{reads} reads, {writes} writes, {conflicts} conflicts, {errors} errors"),
        ),
    ] {
        table.row([name, &value]);
    }
    table.to_string()
}

async fn init(
    shell: &Shell,
    options: &StoreOptions,
    cluster: Option<&str>,
    insecure: bool,
) -> Result<(), Failure> {
    let store = options.open(cluster, insecure)?;
    let mut store = store.ok_or_else(|| {
        Failure::Arguments("name the store with --store, as for `run`".to_owned())
    })?;
    let fail = || Failure::system("cannot write the initial record");
    // Reading first finds an endpoint that works, and a Lease that belongs to another program.
    let changed = store.read().await.map_err(fail())?.is_none()
        && store.swap(None, INITIAL_RECORD.as_bytes()).await.map_err(fail())?.is_some();
    if shell.json {
        return print::line(
            serde_json::to_vec(&Changed { changed })
                .map_err(Failure::system("cannot write JSON"))?,
        );
    }
    print::line(if changed {
        "wrote the initial record"
    } else {
        "there is a record already, which stays as it is"
    })
}

async fn take_over(shell: &Shell) -> Result<(), Failure> {
    let status = async || shell.agent().await?.get("/v1/store").await?.parse::<answer::Store>();
    let before = status().await?.takeovers;
    let answer = shell.agent().await?.call(Method::POST, "/v1/store/takeover", None::<&()>).await?;
    let mut deadline = Instant::now() + TAKEOVER_TIMEOUT;
    let mut longest_wait = Duration::ZERO;
    loop {
        let now = status().await?;
        // The member may learn of a longer lease length from the store.
        let remaining = now
            .takeover
            .as_ref()
            .and_then(|takeover| Duration::try_from_secs_f64(takeover.remaining?).ok());
        if let Some(remaining) = remaining.filter(|remaining| *remaining > longest_wait) {
            note!(
                "waiting {:.0} s, until the leases that the voters have renewed have expired",
                remaining.as_secs_f64()
            );
            (longest_wait, deadline) = (remaining, Instant::now() + remaining + TAKEOVER_TIMEOUT);
        }
        if now.takeovers > before {
            shell.explain(
                "This member is now the only voter. All earlier leases have ended, and have no holder \
                 until a program acquires them again.",
            );
            return shell.done(&answer);
        }
        if Instant::now() > deadline {
            let cause = now
                .error
                .as_deref()
                .unwrap_or("the voters have changed meanwhile, see `gossipd voters`");
            return Err(Failure::Failed(format!("this member has not taken over: {cause}")));
        }
        sleep(POLL_INTERVAL).await;
    }
}
