//! ICMP "port unreachable" from the real kernel.

use std::net::SocketAddr;

use gossip::member::SuspicionReason;
use gossip::{Builder, Event, Node, Opinion};

use crate::common::{KEY, builder, event, id, soon, suspected};

/// Three nodes that have heard each other.
async fn three(adjust: impl Fn(Builder) -> Builder) -> Vec<Node> {
    let mut nodes: Vec<Node> = Vec::new();
    for name in ["one", "two", "three"] {
        let seeds: Vec<SocketAddr> = nodes.iter().map(Node::addr).collect();
        nodes.push(adjust(builder(name, &seeds)).start().await.expect("starts"));
    }
    for node in &nodes {
        let mut watch = node.watch();
        let trusted = |member: &&gossip::Member| member.opinion == Some(Opinion::Trust);
        soon("trust", async {
            while watch.next().await.expect("runs").iter().filter(trusted).count() < 2 {}
        })
        .await;
    }
    nodes
}

#[tokio::test]
async fn a_closed_port_is_the_reason_for_a_suspicion_with_and_without_encryption() {
    if !skip::kernel::has_refusals() {
        return;
    }
    let dir = tempfile::tempdir().expect("a directory");
    let keys = dir.path().join("keys");
    std::fs::write(&keys, KEY).expect("writable");
    let unsealed = skip::loopback_addrs().iter().map(|bind| (*bind, false));
    for (bind, sealed) in unsealed.chain([("127.0.0.1:0", true)]) {
        let nodes = three(|builder| {
            // No silence is long enough to come first, even on a busy machine.
            let builder =
                builder.configure(|c| c.threshold(100.0)).bind(bind.parse().expect("an address"));
            if sealed { builder.key_file(&keys) } else { builder }
        })
        .await;
        let mut events = nodes[0].events();
        soon("shutdown", nodes[2].shutdown()).await;
        let reason = event(&mut events, "a reason", |event| match event {
            Event::SuspicionReason { target, reason, .. } => Some((target.clone(), *reason)),
            _ => None,
        });
        assert_eq!(reason.await, (id("three"), SuspicionReason::Refused), "{bind}");
        let counters = nodes[0].counters().await.expect("runs");
        assert_eq!((counters.send_errors, counters.refusals_unmatched), (0, 0), "{bind}");
    }
}

#[tokio::test]
async fn a_node_that_ignores_icmp_counts_no_refusals() {
    let nodes = three(|builder| builder.configure(|c| c.icmp(false))).await;
    let mut events = nodes[0].events();
    soon("shutdown", nodes[2].shutdown()).await;
    suspected(&mut events, "one", "three").await;
    assert_eq!(nodes[0].counters().await.expect("runs").refusals, 0);
}
