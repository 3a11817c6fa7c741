//! The life of one process: it joins, serves, and leaves when it is asked to stop.

use std::io;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::Context as _;
use gossip::Node;
use tokio::net::TcpListener;
use tokio::sync::{Notify, oneshot};
use tokio::time::sleep;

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
    /// Directory for this node's state, which only a voter needs
    #[arg(long, value_name = "DIR")]
    data: Option<PathBuf>,
    /// IP address and TCP port for the requests of clients
    #[arg(long, value_name = "IP:PORT")]
    api: SocketAddr,
    /// TCP port at the same IP address for the requests that other nodes forward, or 0 for any
    #[arg(long, value_name = "PORT", default_value_t = 0)]
    forward_port: u16,
    /// Address of the ledger
    #[arg(long, value_name = "IP:PORT")]
    ledger: SocketAddr,
    /// How long to keep serving after SIGTERM, while the other nodes learn of the drain
    #[arg(long, value_name = "MS", default_value_t = 2_000)]
    drain_ms: u64,
}

pub(crate) async fn run(options: Options) -> anyhow::Result<()> {
    let mut signals = Signals::listen().context("cannot listen for signals")?;
    let stop = Notify::new();
    let second_signal = async {
        signals.next().await;
        stop.notify_one();
        signals.next().await;
    };
    tokio::select! {
        outcome = live(options, &stop) => outcome,
        () = second_signal => anyhow::bail!("stopped by a second signal, without leaving"),
    }
}

async fn live(options: Options, stop: &Notify) -> anyhow::Result<()> {
    let (api, port) = (options.api, options.forward_port);
    anyhow::ensure!(!api.ip().is_unspecified(), "--api {api}: give an address of this host");
    // A client's request waits for a forwarded one, so the two kinds must not share their slots.
    let clients = TcpListener::bind(api).await.with_context(|| format!("--api {api}"))?;
    let forwarded = TcpListener::bind((api.ip(), port))
        .await
        .with_context(|| format!("--forward-port {port}"))?;

    let mut builder = Node::builder("service", &options.name)
        .bind(options.bind)
        .seeds(options.seeds)
        .voters(options.voters)
        .ready(false)
        .metadata("forward", forwarded.local_addr()?.to_string());
    if let Some(data) = options.data {
        builder = builder.data_dir(data);
    }
    if let Some(keys) = options.keys {
        builder = builder.key_file(keys);
    }
    let node = builder.start_on_thread().await?;
    println!("is running, and waits for the other nodes");
    // Until it has joined, this node could route no request.
    tokio::select! {
        joined = node.ready() => joined?,
        () = stop.notified() => return Ok(()),
    }
    node.set_ready(true).await?;
    let pool = node.pool().with_key("forward").build().await?;

    let (routed, served) = (pool.clone(), node.clone());
    let answer = move |request| requests::answer(routed.clone(), request);
    let serve = move |request| requests::serve(served.clone(), request);
    let (stop_clients, clients_stopped) = oneshot::channel::<()>();
    let (stop_forwarded, forwarded_stopped) = oneshot::channel::<()>();
    let clients = tokio::spawn(rpc::serve(clients, answer, async { _ = clients_stopped.await }));
    let forwarded =
        tokio::spawn(rpc::serve(forwarded, serve, async { _ = forwarded_stopped.await }));

    let drain = async {
        stop.notified().await;
        node.set_draining(true).await?;
        sleep(Duration::from_millis(options.drain_ms)).await;
        drop(stop_clients);
        clients.await?;
        drop(stop_forwarded);
        Ok(forwarded.await?)
    };
    // The jobs keep running during the drain, because they are reassigned only after the leave.
    // Leaving this block stops them, and releases the lease if this node holds it.
    let ledger = Ledger::at(options.ledger);
    let outcome = tokio::select! {
        result = scheduler::run(&pool, ledger) => result,
        result = worker::run(&node, ledger) => result,
        result = drain => result,
    };
    node.leave().await?;
    println!("has left");
    outcome
}

/// SIGTERM and Ctrl-C.
#[cfg(unix)]
struct Signals([tokio::signal::unix::Signal; 2]);

#[cfg(unix)]
impl Signals {
    fn listen() -> io::Result<Self> {
        use tokio::signal::unix::{SignalKind, signal};
        Ok(Self([signal(SignalKind::terminate())?, signal(SignalKind::interrupt())?]))
    }

    async fn next(&mut self) {
        let [terminate, interrupt] = &mut self.0;
        tokio::select! {
            _ = terminate.recv() => {}
            _ = interrupt.recv() => {}
        }
    }
}

#[cfg(windows)]
struct Signals(tokio::signal::windows::CtrlC);

#[cfg(windows)]
impl Signals {
    fn listen() -> io::Result<Self> {
        tokio::signal::windows::ctrl_c().map(Self)
    }

    async fn next(&mut self) {
        self.0.recv().await;
    }
}
