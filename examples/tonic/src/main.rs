//! One replica of a gRPC service. It serves `Greet`, and serves `Relay` by calling `Greet` on a
//! member of its pool. On SIGTERM or Ctrl-C, it stops without failing requests.

use std::error::Error as _;
use std::time::Duration;

use gossip::{Node, Pool};
use tokio::signal::unix::{SignalKind, signal};
use tokio::sync::oneshot;
use tokio::time::{sleep, timeout};
use tonic::body::Body;
use tonic::codegen::http;
use tonic::transport::server::TcpIncoming;
use tonic::transport::{Endpoint, Server};
use tonic::{Code, Request, Response, Status};
use tower::balance::p2c::Balance;
use tower::buffer::Buffer;
use tower::load::Constant;
use tower::util::{BoxCloneSyncService, Optional};
use tower::{BoxError, ServiceExt as _};
use tracing_subscriber::filter::LevelFilter;

use greeter_client::GreeterClient;
use greeter_server::{Greeter, GreeterServer};

include!(concat!(env!("OUT_DIR"), "/demo.Greeter.rs"));

/// How long one member may take to respond.
const ATTEMPT_TIMEOUT: Duration = Duration::from_secs(1);
/// How long a call may take with all its retries.
const CALL_TIMEOUT: Duration = Duration::from_secs(5);
const RETRY_DELAY: Duration = Duration::from_millis(200);
/// How long a draining replica keeps serving, while the others remove it from their pools.
const DRAIN_TIME: Duration = Duration::from_secs(2);
/// How long the server may take to stop. It is longer than any request.
const STOP_TIMEOUT: Duration = Duration::from_secs(10);

type Balancer = BoxCloneSyncService<http::Request<Body>, http::Response<Body>, Status>;

/// A client that spreads its requests over the members of `pool`.
fn connect(pool: &Pool) -> GreeterClient<Balancer> {
    let channels = pool.discover(|peer| {
        let endpoint = peer.value("grpc").and_then(|url| url.parse::<Endpoint>().ok());
        // Requests to a member with an invalid URL fail, and are retried.
        Optional::new(endpoint.map(|endpoint| endpoint.connect_lazy()))
    });
    // Choose members at random. By pending requests or by latency, a member that rejects requests
    // quickly would look best, and would attract most of them.
    let channels = Constant::new(channels, 0);
    // `Buffer` lets all clones of the client share one balancer.
    let balancer = Buffer::new(Balance::new(channels), 1024)
        // With tower's `BoxError`, the compiler cannot prove that a handler's future is `Send`.
        .map_err(Status::from_error);
    // This gives the client a type that can be named, and is `Sync` as tonic's server requires.
    GreeterClient::new(BoxCloneSyncService::new(balancer))
}

/// Whether another member could do better. `ResourceExhausted` is gRPC's equivalent of HTTP 429.
fn is_unavailable(status: &Status) -> bool {
    // tonic reports a broken connection with codes that applications use too, such as `Unknown` and
    // `Cancelled`. But a status that the server has sent never has a source.
    status.source().is_some()
        || matches!(status.code(), Code::Unavailable | Code::ResourceExhausted)
}

struct Replica {
    name: String,
    peers: GreeterClient<Balancer>,
}

impl Replica {
    /// Tries until a member responds, so the request must be safe to repeat.
    async fn greet_on_any_member(&self, guest: String) -> Result<Response<String>, Status> {
        let mut peers = self.peers.clone();
        loop {
            match timeout(ATTEMPT_TIMEOUT, peers.greet(guest.clone())).await {
                Err(_) => eprintln!("retrying after a timeout"),
                Ok(Err(status)) if is_unavailable(&status) => {
                    eprintln!("retrying after an error: {status:?}");
                }
                Ok(result) => return result,
            }
            sleep(RETRY_DELAY).await;
        }
    }
}

#[tonic::async_trait]
impl Greeter for Replica {
    async fn greet(&self, guest: Request<String>) -> Result<Response<String>, Status> {
        Ok(Response::new(format!("hello {} from {}", guest.get_ref(), self.name)))
    }

    async fn relay(&self, guest: Request<String>) -> Result<Response<String>, Status> {
        // The balancer waits while the pool is empty, as it is once the last replica drains.
        timeout(CALL_TIMEOUT, self.greet_on_any_member(guest.into_inner()))
            .await
            .map_err(|_| Status::deadline_exceeded("no replica has responded"))?
    }
}

#[tokio::main]
async fn main() -> Result<(), BoxError> {
    // Show the node's warnings.
    tracing_subscriber::fmt().with_max_level(LevelFilter::WARN).with_writer(std::io::stderr).init();
    let args: Vec<String> = std::env::args().skip(1).collect();
    let [name, grpc_addr, gossip_addr, seeds @ ..] = args.as_slice() else {
        return Err("usage: replica NAME GRPC_ADDRESS GOSSIP_ADDRESS [SEED...]".into());
    };
    let parse = |addr: &str| addr.parse().map_err(|_| format!("{addr} is not IP:PORT"));
    let mut terminate = signal(SignalKind::terminate())?;
    let mut interrupt = signal(SignalKind::interrupt())?;

    // Listen before joining, because the other replicas send requests as soon as they see this one.
    let listener = TcpIncoming::bind(parse(grpc_addr)?)?.with_nodelay(Some(true));
    let url = format!("http://{}", listener.local_addr()?);
    let node = Node::builder("greeters", name.as_str())
        .bind(parse(gossip_addr)?)
        .seeds(seeds)
        .metadata("grpc", &url)
        .start_on_thread()
        .await?;
    let pool = node.pool().with_key("grpc").build().await?;
    println!("{name} serves at {url} and gossips at {}", node.addr());

    let service = GreeterServer::new(Replica { name: name.clone(), peers: connect(&pool) });
    let (stop, stopped) = oneshot::channel();
    let stopped = async { _ = stopped.await };
    let mut server =
        tokio::spawn(Server::builder().serve_with_incoming_shutdown(service, listener, stopped));
    tokio::select! {
        _ = terminate.recv() => {}
        _ = interrupt.recv() => {}
        result = &mut server => return Ok(result??),
    }

    node.set_draining(true).await?;
    sleep(DRAIN_TIME).await;
    _ = stop.send(());
    // The server waits for its clients to disconnect, which a paused client never does.
    let outcome = timeout(STOP_TIMEOUT, server).await;
    node.leave().await?;
    match outcome {
        Ok(result) => result??,
        Err(_) => eprintln!("closing the connections that are still open after {STOP_TIMEOUT:?}"),
    }
    Ok(())
}
