//! `gossipd run`: from the first signal handler to the last answer.

use std::future::ready;
use std::net::SocketAddr;
use std::os::unix::net::UnixListener;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use gossip::error::{StartError, StopReason, Stopped};
use gossip::exit::Handover;
use gossip::log;
use gossip::report::Report;
use gossip::voters::StorageState;
use gossip::{Builder, Node};
use tokio::net::TcpListener;
use tokio::time::{Instant, sleep, sleep_until, timeout};

use crate::access::{AppState, Caller};
use crate::agent::Agent;
use crate::args::Run;
use crate::client_leases::handover::{self, Taken};
use crate::event_log::Read;
use crate::failure::Failure;
use crate::http::router;
use crate::http::serve::{Listener, Server};
use crate::joining;
use crate::metadata::OwnMetadata;
use crate::settings::{self, Settings};
use crate::signals::{self, Request, Signals};
use crate::socket::Socket;
use crate::systemd::Systemd;
use crate::task::spawn;

/// A member that waits for DNS is a service that has started: it may have to wait for others that
/// are started after it.
const START_WAIT: Duration = Duration::from_secs(5);
/// How long the last answers may take after a handover. The leases are running out until the next
/// agent has started.
const HANDOVER_FLUSH_TIMEOUT: Duration = Duration::from_millis(100);
/// How long the other members get to learn of a drain. That typically takes less than 0.2 s, even
/// between regions, and a longer wait would delay every stop.
const DRAIN_WAIT: Duration = Duration::from_secs(1);

/// Runs a member until it has left the cluster, or has to stop.
pub(crate) async fn run(
    args: &Run,
    socket: Option<PathBuf>,
    mut settings: Settings,
) -> Result<(), Failure> {
    settings::refuse_unknown()?;
    let (config, mut builder) = (args.config()?, args.builder()?);
    crate::log::init(&args.log)?;
    let mut signals = Signals::new()?;
    signals::reap_orphans()?;
    let systemd = Arc::new(Systemd::from_env());
    // First of all, so that a second agent ends before it does anything.
    let (socket, listener) = Socket::listen(socket)?;
    let state = AppState::default();
    let listeners = listeners(listener, args.http, &mut settings).await?;
    let server = Server::start(&router(state.clone()), listeners);
    let path = socket.path().to_owned();
    log::defer(
        move || tracing::info!(target: "gossipd", "this agent answers at {}", path.display()),
    );

    if args.needs_exit_dir() {
        builder = builder.exit_dir(Path::new(".").join(socket.path()).with_file_name(""));
    }
    let handover_path = handover::path(socket.path());
    let (options, data_dir) = (args.metadata()?, args.node.data.as_deref());
    let Taken { node: handover, holders, metadata } = take_handover(&handover_path);
    let metadata = OwnMetadata::load(options, &args.node, socket.path(), metadata)?;
    let builder = metadata
        .initial()
        .iter()
        .fold(builder, |builder, (key, value)| builder.metadata(key, value));
    let marker = data_dir
        .map_or_else(|| socket.path().with_added_extension("joined"), |dir| dir.join("joined"));
    let start = start(builder.was_in_cluster(marker.exists()), handover, &systemd);
    let node = tokio::select! {
        node = start => node.map_err(Failure::system("this member cannot start"))?,
        _ = signals.next() => return Ok(()),
    };
    settings.complete(&config, socket.path());
    metadata.resume_readiness(&node).await.map_err(Failure::system("this member cannot start"))?;
    let start = joining::Start {
        marker,
        incarnation: node
            .identity()
            .await
            .map_err(Failure::system("this member cannot start"))?
            .incarnation,
    };
    let agent = Agent::new(node, settings, metadata, args.pool_hold, start);
    agent.client_leases().inherit(agent.node(), &holders).await;
    state.open(agent.clone());
    systemd.ready();
    spawn(notify(agent.clone(), systemd.clone()));

    let request = wait_for_request(&agent, &mut signals).await;
    let flush = if matches!(request, Ok(Request::HandOver)) {
        HANDOVER_FLUSH_TIMEOUT
    } else {
        Duration::MAX
    };
    systemd.stopping();
    let reason = match request {
        Ok(request) => tokio::select! {
            reason = end(&agent, request, &handover_path) => reason?,
            reason = abort(agent.node(), &mut signals) => reason,
        },
        Err(reason) => reason,
    };
    // By now the event log ends, and with it all streams.
    _ = timeout(flush, server.end()).await;
    match reason {
        StopReason::Left { .. } | StopReason::Shutdown => Ok(()),
        other => Err(Failure::Failed(Stopped(other).to_string())),
    }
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

/// Reads what the previous agent has handed over, if anything.
fn take_handover(path: &Path) -> Taken {
    handover::take(path).unwrap_or_else(|error| {
        let path = path.to_owned();
        log::defer(move || tracing::warn!(target: "gossipd", "{} cannot be used, so the leases of the previous agent \
            are lost: {error}", path.display()));
        Taken::default()
    })
}

/// Starts the member, which may take as long as no seed can be resolved. That is no reason for the
/// watchdog to end the agent.
async fn start(
    builder: Builder,
    handover: Option<Handover>,
    systemd: &Systemd,
) -> Result<Node, StartError> {
    let start = async {
        match handover {
            Some(handover) => builder.start_from(handover).await,
            None => builder.start_on_thread().await,
        }
    };
    let wait = async {
        sleep(START_WAIT).await;
        systemd.status("waits until a seed can be resolved");
        systemd.ready();
        systemd.feed_watchdog(|| ready(true)).await
    };
    tokio::select! {
        node = start => node,
        never = wait => match never {},
    }
}

/// Waits until the agent is asked to end, or its node stops by itself.
async fn wait_for_request(agent: &Agent, signals: &mut Signals) -> Result<Request, StopReason> {
    tokio::select! {
        reason = agent.node().stopped() => Err(reason),
        request = signals.next() => Ok(request),
        () = agent.left() => Ok(Request::Leave),
        () = agent.client_leases().handover_requested() => Ok(Request::HandOver),
    }
}

/// Hands the leases over if that is requested and there are any. Otherwise leaves the cluster once
/// their holders have finished.
async fn end(agent: &Agent, request: Request, handover_path: &Path) -> Result<StopReason, Failure> {
    let node = agent.node();
    if request == Request::HandOver
        && let Ok(Some((state, holders))) = agent.client_leases().hand_over(node).await
    {
        let doing =
            format!("the leases are lost, because {} cannot be written", handover_path.display());
        let metadata = agent.metadata_for_handover().await;
        handover::write(handover_path, Some(state), holders, metadata)
            .map_err(Failure::system(doing))?;
        log::defer(move || {
            tracing::info!(target: "gossipd", "this agent has handed over its leases: start the next \
            one now");
        });
        return Ok(StopReason::Shutdown);
    }
    agent.leave();
    let drain = Drain::begin(node).await;
    if request == Request::HandOver {
        let metadata = agent.metadata_for_handover().await;
        if let Err(error) = handover::write(handover_path, None, Vec::new(), metadata) {
            log::defer(
                move || tracing::warn!(target: "gossipd", %error, "the readiness cannot be handed over"),
            );
        }
    }
    agent.client_leases().end().await;
    drain.wait().await;
    Ok(match node.leave().await {
        Ok(leave) => {
            StopReason::Left { acknowledged: leave.acknowledged, notified: leave.notified }
        }
        Err(Stopped(reason)) => reason,
    })
}

/// The drain before a leave. It is neither stored nor handed over.
struct Drain<'a> {
    node: &'a Node,
    began: Instant,
}

impl<'a> Drain<'a> {
    async fn begin(node: &'a Node) -> Self {
        // This fails only if the node has stopped.
        _ = node.set_draining(true).await;
        Self { node, began: Instant::now() }
    }

    /// Waits until the other members, if there are any, have had time to stop sending requests
    /// here. The application may stop as soon as the agent has ended.
    async fn wait(self) {
        if self.node.members().await.is_ok_and(|members| members.len() > 1) {
            sleep_until(self.began + DRAIN_WAIT).await;
        }
    }
}

/// Stops the node at once when the agent, which is ending already, is told again to leave.
async fn abort(node: &Node, signals: &mut Signals) -> StopReason {
    while signals.next().await != Request::Leave {}
    tokio::select! {
        reason = node.shutdown() => reason,
        // It waits for the disk, which may hang. A write under way reaches the disk whole or not at
        // all.
        _ = signals.next() => StopReason::Shutdown,
    }
}

/// Reports the member's status to systemd, and feeds the watchdog for as long as the member
/// answers.
async fn notify(agent: Agent, systemd: Arc<Systemd>) {
    if !systemd.listens() {
        return;
    }
    let mut reader = agent.event_log().read_all();
    let report = async {
        while let Some(read) = reader.next().await {
            if let Read::Event(entry) = read
                && is_status(&entry.record.line.report)
            {
                systemd.status(&entry.text);
                if matches!(entry.record.line.report, Report::StorageFailed { .. }) {
                    storage_recovered(agent.node()).await;
                    systemd.status("the data directory can be written again");
                }
            }
        }
    };
    tokio::select! {
        () = report => {}
        never = systemd.feed_watchdog(
            || async { agent.node().counters().await.is_ok() }
        ) => match never {},
    }
}

/// Polls, because no event reports the end of a storage failure.
async fn storage_recovered(node: &Node) {
    while node.storage() == StorageState::Failed {
        sleep(Duration::from_secs(1)).await;
    }
}

fn is_status(report: &Report) -> bool {
    matches!(report, Report::Ready { .. } | Report::Standing { .. } | Report::StorageFailed { .. })
}

#[cfg(test)]
mod tests {
    use gossip::testing::{Network, Outcome};

    use super::*;

    /// The time from the drain until the member may leave, if its holders take `holders` to finish.
    async fn time_to_leave(node: &Node, holders: Duration) -> Duration {
        let (began, drain) = (Instant::now(), Drain::begin(node).await);
        sleep(holders).await;
        drain.wait().await;
        began.elapsed()
    }

    #[tokio::test(start_paused = true)]
    async fn a_drain_lasts_at_least_a_second_unless_the_member_is_alone() -> Outcome {
        let network = Network::new(1);
        let mut nodes = Vec::new();
        for host in network.hosts(2) {
            nodes.push(host.builder().start().await?);
        }
        sleep(Duration::from_secs(5)).await;
        // From the second time on, the member is draining already, as after `gossipd drain`.
        for (holders_ms, expected_ms) in [(0, 1000), (400, 1000), (3000, 3000)] {
            let took = time_to_leave(&nodes[0], Duration::from_millis(holders_ms)).await;
            assert_eq!(took, Duration::from_millis(expected_ms));
        }
        nodes[1].leave().await?;
        assert_eq!(time_to_leave(&nodes[0], Duration::ZERO).await, Duration::ZERO);
        Ok(())
    }
}
