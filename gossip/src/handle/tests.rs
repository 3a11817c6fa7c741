//! Tests of the task that need access to its core, for example to overflow the bounded event queue.

use std::future::Future;
use std::net::UdpSocket;
use std::time::Duration;

use super::*;
use crate::codec::limits::DATAGRAM_MAX;
use crate::core::events::event::Refusal;
use crate::core::types::identity::InstanceId;
use crate::driver::OnEviction;
use crate::wire::{self, Encoder, Head};
use crate::{Config, Incarnation};

const CLUSTER: &str = "handle-test";

/// Fails the test if the future takes 30 s.
async fn with_timeout<T>(what: &str, future: impl Future<Output = T>) -> T {
    tokio::time::timeout(Duration::from_secs(30), future)
        .await
        .unwrap_or_else(|_| panic!("{what} took 30 s"))
}

fn builder() -> Builder {
    Node::builder(CLUSTER, "n1").configure(|c| c.events_max(16).interval(Duration::from_millis(50)))
}

/// A socket that never replies, and its address.
fn silent_socket() -> (UdpSocket, SocketAddr) {
    let socket = UdpSocket::bind("127.0.0.1:0").expect("bound");
    let addr = socket.local_addr().expect("bound");
    (socket, addr)
}

/// Delivers one refusal of the current incarnation per reason, all in one iteration of the task's
/// loop.
async fn refuse(node: &Node, reasons: impl IntoIterator<Item = Refusal>) {
    let config = Config::builder(CLUSTER).build().expect("valid");
    let reasons: Vec<Refusal> = reasons.into_iter().collect();
    let by = "127.0.0.1:9".parse().expect("an address");
    let refuse = move |core: &mut Core, now| {
        let to = core.identity().instance_id().tag();
        for reason in reasons {
            let mut buf = [0; DATAGRAM_MAX];
            let len =
                Encoder::new(&config, &mut buf, InstanceId(7), to, &Head::Refused(reason)).finish();
            core.handle_datagram(now, by, &buf[..len]);
        }
    };
    node.ask(refuse).await.expect("runs");
}

async fn incarnation(node: &Node) -> Incarnation {
    node.identity().await.expect("runs").incarnation
}

#[tokio::test]
async fn a_refusal_ends_the_incarnation_even_if_its_event_is_dropped() {
    let node = builder().start().await.expect("starts");
    let before = incarnation(&node).await;
    let highest = before.next().next();
    let flood = std::iter::repeat_n(Refusal::Full, 16);
    refuse(&node, std::iter::once(Refusal::Incarnation { highest }).chain(flood)).await;
    assert!(with_timeout("the rejoin", node.rejoined(before)).await.expect("runs") > highest);
}

/// A refusal that names the node's own incarnation means eviction if the node has joined, and
/// otherwise a low number.
#[tokio::test]
async fn a_refusal_evicts_only_a_node_that_has_joined() {
    let alone = || builder().on_eviction(OnEviction::Stop);
    let node = alone().start().await.expect("starts");
    with_timeout("ready", node.ready()).await.expect("runs");
    let highest = incarnation(&node).await;
    refuse(&node, [Refusal::Incarnation { highest }]).await;
    let reason = with_timeout("the stop", node.stopped()).await;
    assert!(matches!(reason, StopReason::Evicted { epoch: None }), "{reason}");

    let (_socket, addr) = silent_socket();
    for (seed, above) in [(Some(addr), false), (None, true)] {
        let node = alone().seeds(seed.map(|seed| seed.to_string())).start().await.expect("starts");
        let before = incarnation(&node).await;
        let highest = if above { before.next() } else { before };
        refuse(&node, [Refusal::Incarnation { highest }]).await;
        with_timeout("the rejoin", node.rejoined(before)).await.expect("it goes on");
    }
}

#[tokio::test]
async fn a_new_incarnation_uses_the_current_seed_addresses() {
    let (_gone, before) = silent_socket();
    let (socket, after) = silent_socket();
    let node = builder().seed(before.to_string()).start().await.expect("starts");
    let first = incarnation(&node).await;
    node.set_seeds([after.to_string()]).await.expect("valid");
    refuse(&node, [Refusal::Incarnation { highest: first }]).await;
    with_timeout("the rejoin", node.rejoined(first)).await.expect("runs");
    let own = node.identity().await.expect("runs").instance_id();

    socket.set_nonblocking(true).expect("set");
    let socket = tokio::net::UdpSocket::from_std(socket).expect("watched");
    let config = Config::builder(CLUSTER).build().expect("valid");
    let called = async {
        let (mut buf, mut items) = ([0; DATAGRAM_MAX], Vec::new());
        loop {
            let (len, _) = socket.recv_from(&mut buf).await.expect("received");
            if wire::decode(&config, &buf[..len], &mut items).is_ok_and(|frame| frame.from == own) {
                return;
            }
        }
    };
    with_timeout("a join request", called).await;
}

/// One iteration may emit as many events as the core buffers.
#[tokio::test]
async fn a_subscriber_with_a_buffer_of_events_max_loses_nothing() {
    const COUNT: usize = 3000;
    let node = builder().configure(|c| c.events_max(COUNT)).event_buffer(COUNT);
    let node = node.start().await.expect("starts");
    let mut events = node.events();
    refuse(&node, std::iter::repeat_n(Refusal::Full, COUNT)).await;
    let mut read = 0;
    while read < COUNT {
        match with_timeout("an event", events.next()).await {
            Some(Event::Refused { .. }) => read += 1,
            Some(Event::Lagged { lost }) => panic!("{lost} were lost"),
            Some(_) => {}
            None => panic!("stopped"),
        }
    }
}

/// Records the names of warnings.
struct Warnings(Arc<Mutex<Vec<String>>>);

impl tracing::Subscriber for Warnings {
    fn enabled(&self, metadata: &tracing::Metadata<'_>) -> bool {
        *metadata.level() <= tracing::Level::WARN
    }

    fn new_span(&self, _: &tracing::span::Attributes<'_>) -> tracing::span::Id {
        tracing::span::Id::from_u64(1)
    }

    fn record(&self, _: &tracing::span::Id, _: &tracing::span::Record<'_>) {}

    fn record_follows_from(&self, _: &tracing::span::Id, _: &tracing::span::Id) {}

    fn event(&self, event: &tracing::Event<'_>) {
        event.record(&mut |field: &tracing::field::Field, value: &dyn std::fmt::Debug| {
            if field.name() == "message" {
                self.0.lock().expect("no panic").push(format!("{value:?}"));
            }
        });
    }

    fn enter(&self, _: &tracing::span::Id) {}

    fn exit(&self, _: &tracing::span::Id) {}
}

async fn warned(warnings: &Mutex<Vec<String>>, wanted: &str, mut meanwhile: impl FnMut()) {
    with_timeout(wanted, async {
        while !warnings.lock().expect("no panic").iter().any(|name| name == wanted) {
            meanwhile();
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
    })
    .await;
}

/// Thread CPU time is read only on Linux.
#[cfg(target_os = "linux")]
#[tokio::test]
async fn a_program_that_blocks_its_runtime_is_warned() {
    let warnings = Arc::new(Mutex::new(Vec::new()));
    let _guard = tracing::subscriber::set_default(Warnings(warnings.clone()));
    let _node = builder().start().await.expect("starts");
    let compute = || {
        let began = std::time::Instant::now();
        while began.elapsed() < Duration::from_millis(200) {
            std::hint::spin_loop();
        }
    };
    warned(&warnings, "gossip.runtime_blocked", compute).await;
}

/// For operators who read no events, this warning is the only sign of why no lease is granted.
#[tokio::test]
async fn differing_initial_voters_are_logged() {
    let warnings = Arc::new(Mutex::new(Vec::new()));
    // The runtime has only one thread, which is this one.
    let _guard = tracing::subscriber::set_default(Warnings(warnings.clone()));
    let disks = [(); 2].map(|()| tempfile::tempdir().expect("a directory"));
    let mut nodes: Vec<Node> = Vec::new();
    for (index, name) in ["n1", "n2"].into_iter().enumerate() {
        let interval = Duration::from_millis(50 * (index as u64 + 1));
        let voter =
            Node::builder(CLUSTER, name).configure(|c| c.interval(interval)).voters(["n1", "n2"]);
        let voter = voter
            .data_dir(disks[index].path())
            .seeds(nodes.iter().map(|node| node.addr().to_string()));
        nodes.push(voter.start().await.expect("starts"));
    }
    warned(&warnings, "gossip.founders_differ", || ()).await;
}

/// The resolver answers the second seed, a name, without asking a server.
#[tokio::test]
async fn nodes_that_started_apart_meet_through_new_seeds() {
    for host in ["127.0.0.1", "127.1"] {
        let start = |name| {
            let builder = Node::builder(CLUSTER, name).bind(([127, 0, 0, 1], 0).into());
            builder.configure(|c| c.interval(Duration::from_millis(20))).start()
        };
        let (a, b) = (start("a").await.expect("starts"), start("b").await.expect("starts"));
        for bad in ["no port", "[::1]:7001"] {
            let error = a.set_seeds([bad]).await.expect_err(bad);
            assert!(matches!(error, NodeError::Seed(_)) && error.to_string().contains(bad));
        }
        let mut events = b.events();
        a.set_seeds([format!("{host}:{}", b.addr().port())]).await.expect("valid");
        let joined = async { while !matches!(events.next().await, Some(Event::Joined { .. })) {} };
        with_timeout("joining", joined).await;
    }
}
