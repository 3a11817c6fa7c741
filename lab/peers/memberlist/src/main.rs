//! A node of memberlist over UDP and TCP that reports joins and leaves on standard output.

use std::net::SocketAddr;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use agent::{Args, Profile, Report};
use memberlist::Options;
use memberlist::delegate::{CompositeDelegate, EventDelegate};
use memberlist::net::NetTransportOptions;
use memberlist::proto::{MaybeResolvedAddress, NodeState, State};
use memberlist::tokio::{TokioSocketAddrResolver, TokioTcp, TokioTcpMemberlist};
use smol_str::SmolStr;

const GLANCE: Duration = Duration::from_millis(100);

/// The defaults for a local network or, tuned, shorter intervals where they decide when a node is
/// declared dead.
fn options(args: &Args) -> Options {
    match args.profile {
        Profile::Default => Options::lan(),
        // If a host does not answer at all, the fallback over TCP waits for `timeout`, 10 s by
        // default, and nobody is suspected before that.
        Profile::Tuned => Options::lan()
            .with_timeout(args.ms(300))
            .with_probe_interval(args.ms(200))
            .with_probe_timeout(args.ms(80))
            .with_gossip_interval(args.ms(50))
            .with_suspicion_mult(2)
            .with_suspicion_max_timeout_mult(2)
            .with_push_pull_interval(args.ms(5_000)),
    }
}

/// Receives the library's events about members that join, change or leave.
struct Told(Mutex<Report>);

type Peer = Arc<NodeState<SmolStr, SocketAddr>>;

impl Told {
    fn report(&self) -> std::sync::MutexGuard<'_, Report> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl EventDelegate for Told {
    type Id = SmolStr;
    type Address = SocketAddr;

    async fn notify_join(&self, node: Peer) {
        // memberlist does not tell which incarnation of a node this is.
        self.report().up(node.id(), 0);
    }

    async fn notify_leave(&self, node: Peer) {
        match node.state() {
            State::Left => self.report().left(node.id()),
            _ => self.report().down(node.id()),
        }
    }

    async fn notify_update(&self, _node: Peer) {}
}

#[tokio::main(flavor = "current_thread")]
async fn main() -> anyhow::Result<()> {
    let args = Args::parse();
    let report = Report::start(&args);
    let mut transport = NetTransportOptions::<SmolStr, TokioSocketAddrResolver, TokioTcp>::new(
        args.name.as_str().into(),
    );
    transport.add_bind_address(args.bind);
    let delegate = CompositeDelegate::<SmolStr, SocketAddr>::new()
        .with_event_delegate(Told(Mutex::new(report)));
    let node = TokioTcpMemberlist::<SmolStr, TokioSocketAddrResolver, _>::with_delegate(
        delegate,
        transport,
        options(&args),
    )
    .await
    .map_err(|error| anyhow::anyhow!("{error}"))?;
    let mut asked_to_leave = agent::asked_to_leave();
    let mut glance = tokio::time::interval(GLANCE);
    let mut glances = 0u32;
    loop {
        glance.tick().await;
        if asked_to_leave() {
            _ = node.leave(Duration::from_secs(2)).await;
            _ = node.shutdown().await;
            return Ok(());
        }
        // Seeds may not have started yet.
        if glances.is_multiple_of(5) && node.num_online_members().await <= 1 {
            let seeds = args.seeds.iter().map(|seed| MaybeResolvedAddress::Resolved(*seed));
            _ = node.join_many(seeds).await;
        }
        glances = glances.wrapping_add(1);
    }
}
