//! The life of one process: it joins, serves, and leaves when it is asked to stop.

use std::io;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::pin::pin;
use std::time::Duration;

use anyhow::Context as _;
use gossip::Node;
use tokio::net::TcpListener;
use tokio::sync::oneshot;

use crate::ledger::Ledger;
use crate::{requests, rpc, scheduler, worker};

#[derive(Debug, clap::Args)]
pub(crate) struct Options {
    /// Name of this node, which stays the same after a restart
    #[arg(long)]
    name: String,
    /// IP address and UDP port for gossip
    #[arg(long, value_name = "IP:PORT")]
    bind: SocketAddr,
    /// Gossip addresses of a few nodes, separated by commas
    #[arg(long, value_name = "HOST:PORT", value_delimiter = ',')]
    seeds: Vec<String>,
    /// Names of the initial voters, separated by commas; leave them out after the bootstrap
    #[arg(long, value_name = "NAMES", value_delimiter = ',')]
    voters: Vec<String>,
    /// The cluster's key file, which is required beyond loopback
    #[arg(long, value_name = "FILE")]
    keys: Option<PathBuf>,
    /// Directory for this node's state
    #[arg(long, value_name = "DIR")]
    data: PathBuf,
    /// IP address and TCP port for requests, which other nodes must be able to reach
    #[arg(long, value_name = "IP:PORT")]
    api: SocketAddr,
    /// Address of the ledger
    #[arg(long, value_name = "IP:PORT")]
    ledger: SocketAddr,
    /// How long to keep serving after SIGTERM, while the other nodes learn of the drain
    #[arg(long, value_name = "MS", default_value_t = 2_000)]
    drain_ms: u64,
}

pub(crate) async fn run(options: Options) -> anyhow::Result<()> {
    let mut stop_signal = pin!(stop_signal().context("cannot listen for signals")?);
    let api = options.api;
    anyhow::ensure!(!api.ip().is_unspecified(), "--api {api}: give an address of this host");
    let listener = TcpListener::bind(api).await.with_context(|| format!("--api {api}"))?;

    let mut builder = Node::builder("service", &options.name)
        .bind(options.bind)
        .seeds(options.seeds)
        .voters(options.voters)
        .data_dir(options.data)
        .ready(false)
        .metadata("api", listener.local_addr()?.to_string());
    if let Some(keys) = options.keys {
        builder = builder.key_file(keys);
    }
    let node = builder.start_on_thread().await?;
    // Until it has joined, this node could route no request.
    tokio::select! {
        joined = node.ready() => joined?,
        () = &mut stop_signal => return Ok(()),
    }
    node.set_ready(true).await?;
    let pool = node.pool().with_key("api").build().await?;

    let (stop_server, server_stopped) = oneshot::channel::<()>();
    let routed = pool.clone();
    let answer = move |request| requests::answer(routed.clone(), request);
    let server = tokio::spawn(rpc::serve(listener, answer, async { _ = server_stopped.await }));

    // Leaving this block stops the jobs, and releases the lease if this node holds it.
    let ledger = Ledger::at(options.ledger);
    let outcome = tokio::select! {
        result = scheduler::run(&pool, ledger) => result,
        result = worker::run(&node, ledger) => result,
        () = stop_signal => Ok(()),
    };

    node.set_draining(true).await?;
    tokio::time::sleep(Duration::from_millis(options.drain_ms)).await;
    drop(stop_server);
    server.await?;
    node.leave().await?;
    println!("has left");
    outcome
}

/// Starts to listen at once, and returns a future that completes on SIGTERM or Ctrl-C.
#[cfg(unix)]
fn stop_signal() -> io::Result<impl Future<Output = ()>> {
    use tokio::signal::unix::{SignalKind, signal};
    let mut terminate = signal(SignalKind::terminate())?;
    let mut interrupt = signal(SignalKind::interrupt())?;
    Ok(async move {
        tokio::select! {
            _ = terminate.recv() => {}
            _ = interrupt.recv() => {}
        }
    })
}

#[cfg(windows)]
fn stop_signal() -> io::Result<impl Future<Output = ()>> {
    let mut interrupt = tokio::signal::windows::ctrl_c()?;
    Ok(async move { _ = interrupt.recv().await })
}
