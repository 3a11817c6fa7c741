//! Tests of the task that need access to its core, for example to overflow the bounded event queue.

use std::assert_matches;
use std::future::poll_fn;
use std::time::Duration;

use super::*;
use crate::codec::limits::DATAGRAM_MAX;
use crate::driver::OnEviction;
use crate::member::Refusal;
use crate::testing::{Network, PORT};
use crate::wire::InstanceId;
use crate::wire::{self, Encoder, Head};
use crate::{Config, Incarnation};

const CLUSTER: &str = "test";

/// Fails the test if the future takes 30 s.
async fn with_timeout<T>(what: &str, future: impl Future<Output = T>) -> T {
    tokio::time::timeout(Duration::from_secs(30), future)
        .await
        .unwrap_or_else(|_| panic!("{what} took 30 s"))
}

fn network() -> Network {
    let network = Network::new(1);
    network.set_time_limit(Duration::from_secs(30));
    network
}

fn builder(network: &Network) -> Builder {
    let builder = network.host("n1").attach(Node::builder(CLUSTER, "n1"));
    builder.configure(|c| c.events_max(16).interval(Duration::from_millis(50)))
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

/// Waits for an incarnation that is higher than `before`.
async fn rejoined(node: &Node, before: Incarnation) -> Incarnation {
    let mut events = node.events();
    while incarnation(node).await <= before {
        events.next().await.expect("runs");
    }
    incarnation(node).await
}

#[tokio::test(start_paused = true)]
async fn a_refusal_ends_the_incarnation_even_if_its_event_is_dropped() {
    let network = network();
    let node = builder(&network).start().await.expect("starts");
    let before = incarnation(&node).await;
    let highest = before.next().next();
    let flood = std::iter::repeat_n(Refusal::Full, 16);
    refuse(&node, std::iter::once(Refusal::Incarnation { highest }).chain(flood)).await;
    assert!(rejoined(&node, before).await > highest);
}

/// A refusal that names the node's own incarnation means eviction if the node has joined, and
/// otherwise a low number.
#[tokio::test(start_paused = true)]
async fn a_refusal_evicts_only_a_node_that_has_joined() {
    let network = network();
    let alone = || builder(&network).on_eviction(OnEviction::Stop);
    let node = alone().start().await.expect("starts");
    node.ready().await.expect("runs");
    let highest = incarnation(&node).await;
    refuse(&node, [Refusal::Incarnation { highest }]).await;
    let reason = node.stopped().await;
    assert_matches!(reason, StopReason::Evicted { epoch: None });

    let addr = SocketAddr::new(network.host("silent").ip(), PORT);
    for (seed, above) in [(Some(addr), false), (None, true)] {
        let node = alone().seeds(seed.map(|seed| seed.to_string())).start().await.expect("starts");
        let before = incarnation(&node).await;
        let highest = if above { before.next() } else { before };
        refuse(&node, [Refusal::Incarnation { highest }]).await;
        rejoined(&node, before).await;
        node.shutdown().await;
    }
}

#[tokio::test(start_paused = true)]
async fn a_new_incarnation_uses_the_current_seed_addresses() {
    let network = network();
    let before = SocketAddr::new(network.host("gone").ip(), PORT);
    let after = network.host("seed").builder().platform.virtual_host.expect("a host");
    let mut socket = after.bind(PORT).await.expect("bound");
    let node = builder(&network).seed(before.to_string()).start().await.expect("starts");
    let first = incarnation(&node).await;
    node.set_seeds([socket.local_addr().to_string()]).await.expect("valid");
    refuse(&node, [Refusal::Incarnation { highest: first }]).await;
    rejoined(&node, first).await;
    let own = node.identity().await.expect("runs").instance_id();

    let config = Config::builder(CLUSTER).build().expect("valid");
    let (mut buf, mut items) = ([0; DATAGRAM_MAX], Vec::new());
    let called = async {
        loop {
            let (len, _) = poll_fn(|cx| socket.poll_receive(cx, &mut buf)).await.expect("received");
            if wire::decode(&config, &buf[..len], &mut items).is_ok_and(|frame| frame.from == own) {
                return;
            }
        }
    };
    with_timeout("a join request", called).await;
}

/// One iteration may emit as many events as the core buffers.
#[tokio::test(start_paused = true)]
async fn a_subscriber_with_a_buffer_of_events_max_loses_nothing() {
    const COUNT: usize = 3000;
    let network = network();
    let node = builder(&network).configure(|c| c.events_max(COUNT)).event_buffer(COUNT);
    let node = node.start().await.expect("starts");
    let mut events = node.events();
    refuse(&node, std::iter::repeat_n(Refusal::Full, COUNT)).await;
    let mut read = 0;
    while read < COUNT {
        match events.next().await {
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
    let node = Node::builder(CLUSTER, "n1").configure(|c| c.interval(Duration::from_millis(50)));
    let _node = node.start().await.expect("starts");
    let compute = || {
        let began = std::time::Instant::now();
        while began.elapsed() < Duration::from_millis(200) {
            std::hint::spin_loop();
        }
    };
    warned(&warnings, "gossip.runtime_blocked", compute).await;
}

/// For operators who read no events, this warning is the only sign of why no lease is granted.
#[tokio::test(start_paused = true)]
async fn differing_initial_voters_are_logged() {
    let network = network();
    let warnings = Arc::new(Mutex::new(Vec::new()));
    // The runtime has only one thread, which is this one.
    let _guard = tracing::subscriber::set_default(Warnings(warnings.clone()));
    let mut nodes = Vec::new();
    for (host, interval) in network.hosts(2).iter().zip([50, 100].map(Duration::from_millis)) {
        let voter = host.builder().configure(|c| c.interval(interval)).voters(["n1", "n2"]);
        nodes.push(voter.data_dir("data").start().await.expect("starts"));
    }
    warned(&warnings, "gossip.founders_differ", || ()).await;
}

/// The resolver answers the second seed, a name, without asking a server.
#[tokio::test]
async fn nodes_that_started_apart_meet_through_new_seeds() {
    for host in ["127.0.0.1"].into_iter().chain(skip::resolves_short_addrs().then_some("127.1")) {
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
