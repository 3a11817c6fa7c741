//! `gossipd run`: from the first signal handler to the last answer.

use std::future::pending;
use std::io;
use std::net::SocketAddr;
use std::os::unix::net::UnixListener;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use gossip::report::Report;
use gossip::{Builder, Node, StartError, StopReason, Stopped};
use tokio::net::TcpListener;
use tokio::time::{Interval, interval, timeout};
use tracing_subscriber::filter::Targets;
use tracing_subscriber::layer::SubscriberExt as _;
use tracing_subscriber::util::SubscriberInitExt as _;

use crate::access::{AppState, Caller};
use crate::agent::Agent;
use crate::args::Run;
use crate::event_log::Read;
use crate::failure::Failure;
use crate::http::serve::{Listener, Server};
use crate::http::{leases, router};
use crate::metadata::OwnMetadata;
use crate::settings::{self, Settings};
use crate::signals::{self, Signals};
use crate::socket::Socket;
use crate::systemd::{Systemd, watchdog_interval};

/// A member that waits for DNS is a service that has started: it may have to wait for others that are started after it.
const START_WAIT: Duration = Duration::from_secs(5);

/// Runs a member until it has left the cluster, or has to stop.
pub(crate) async fn run(args: &Run, socket: Option<PathBuf>, mut settings: Settings) -> Result<(), Failure> {
    settings::refuse_unknown()?;
    let config = args.config()?;
    init_log(&args.log)?;
    let mut signals = Signals::new()?;
    signals::reap_orphans()?;
    let systemd = Arc::new(Systemd::from_env());
    // First of all, so that a second agent ends before it does anything.
    let (socket, listener) = Socket::listen(socket)?;
    let state = AppState::default();
    let listeners = listeners(listener, args.http, &mut settings).await?;
    let server = Server::start(&router(state.clone()), listeners);
    tracing::info!(target: "gossipd", "this agent answers at {}", socket.path().display());

    let metadata = OwnMetadata::load(args.metadata()?, args.data.as_deref())?;
    let start = start(args.builder(metadata.initial()), &systemd);
    let node = tokio::select! {
        node = start => node.map_err(Failure::system("this member cannot start"))?,
        () = signals.next() => return Ok(()),
    };
    settings.complete(&config, socket.path());
    let agent = Agent::new(node, settings, metadata);
    state.open(agent.clone());
    tokio::spawn(tell(agent.clone(), systemd.clone()));
    let reason = live(&agent, &systemd, &mut signals).await;
    // By now the event log ends, and with it all streams.
    server.end().await;
    match reason {
        StopReason::Left { .. } | StopReason::Shutdown => Ok(()),
        other => Err(Failure::Failed(Stopped(other).to_string())),
    }
}

/// Logs on standard error what the filter lets through.
fn init_log(filter: &str) -> Result<(), Failure> {
    let filter: Targets = filter.parse().map_err(|error| {
        let advice = "write a level (warn, info, debug) or for instance gossip=debug";
        Failure::Arguments(format!("--log {filter}: {error}: {advice}"))
    })?;
    let lines = tracing_subscriber::fmt::layer().with_writer(io::stderr).with_ansi(false);
    tracing_subscriber::registry().with(lines).with(filter).init();
    Ok(())
}

async fn listeners(
    unix: UnixListener,
    http: Option<SocketAddr>,
    settings: &mut Settings,
) -> Result<Vec<Listener>, Failure> {
    let unix = unix.try_into().map_err(Failure::system("cannot hand tokio the socket"))?;
    let mut listeners = vec![Listener::Unix(unix)];
    if let Some(addr) = http {
        let fail = || Failure::system(format!("cannot listen on --http {addr}"));
        let listener = TcpListener::bind(addr).await.map_err(fail())?;
        settings.set("http", &listener.local_addr().map_err(fail())?);
        listeners.push(Listener::Http(listener, Caller::of_http(addr)));
    }
    Ok(listeners)
}

/// Starts the member, which may take as long as no seed can be resolved.
async fn start(builder: Builder, systemd: &Systemd) -> Result<Node, StartError> {
    let start = builder.start_apart();
    tokio::pin!(start);
    let node = match timeout(START_WAIT, start.as_mut()).await {
        Ok(node) => node?,
        Err(_) => {
            systemd.status("waits until a seed can be resolved");
            systemd.ready();
            start.await?
        }
    };
    systemd.ready();
    Ok(node)
}

/// Lives until the node has stopped, for whatever reason. A first signal makes it leave, a second one ends it at once.
async fn live(agent: &Agent, systemd: &Systemd, signals: &mut Signals) -> StopReason {
    let node = agent.node();
    tokio::select! {
        reason = node.stopped() => return reason,
        () = signals.next() => agent.leave(),
        () = agent.left() => {}
    }
    systemd.stopping();
    let leave = async {
        leases::ended(agent).await;
        match node.leave().await {
            Ok(farewell) => StopReason::Left { acknowledged: farewell.acknowledged, told: farewell.told },
            Err(Stopped(reason)) => reason,
        }
    };
    tokio::select! {
        reason = leave => return reason,
        () = signals.next() => {}
    }
    tokio::select! {
        reason = node.shutdown() => reason,
        // It waits for the disk, which may hang. A write under way reaches the disk whole or not at all.
        () = signals.next() => StopReason::Shutdown,
    }
}

/// Tells systemd how the member is, for as long as it answers.
async fn tell(agent: Agent, systemd: Arc<Systemd>) {
    if !systemd.listens() {
        return;
    }
    let mut reader = agent.event_log().read_all();
    let mut turns = watchdog_interval().map(interval);
    let turn = async |turns: &mut Option<Interval>| match turns {
        Some(turns) => turns.tick().await,
        None => pending().await,
    };
    loop {
        tokio::select! {
            read = reader.next() => match read {
                Some(Read::Event(entry)) if is_status(&entry.record.line.report) => systemd.status(&entry.text),
                Some(_) => {}
                None => return,
            },
            _ = turn(&mut turns) => {
                if agent.node().counters().await.is_ok() {
                    systemd.alive();
                }
            }
        }
    }
}

fn is_status(report: &Report) -> bool {
    matches!(report, Report::Ready { .. } | Report::Standing { .. } | Report::StorageFailed { .. })
}
