//! Addresses and sockets.

use std::net::SocketAddr;

use gossip::error::StartError;
use gossip::testing::Network;
use gossip::{Builder, Node};

use super::start;
use crate::common::{LEASE, builder, joined, soon};

#[tokio::test]
async fn the_last_handle_stops_the_node_and_frees_its_address() {
    let node = start("one", &[]).await;
    let addr = node.addr();
    let mut events = node.events();
    let clone = node.clone();
    drop(node);
    assert!(clone.members().await.is_ok());
    drop(clone);
    soon("the end of events", async { while events.next().await.is_some() {} }).await;
    // The socket is closed before events end.
    builder("two", &[]).bind(addr).start().await.expect("the address is free");
}

/// A child process that is being spawned briefly holds all open files of its parent: the socket,
/// and the lock on the directory.
#[cfg(unix)]
#[tokio::test]
async fn a_node_can_be_started_again_at_once_although_other_programs_are_started() {
    let disk = tempfile::tempdir().expect("a directory");
    let (stop, stopped) = std::sync::mpsc::channel::<()>();
    let starting = std::thread::spawn(move || {
        while stopped.try_recv() == Err(std::sync::mpsc::TryRecvError::Empty) {
            std::process::Command::new("true").status().expect("there is `true`");
        }
    });
    let mut addr = "127.0.0.1:0".parse().expect("an address");
    for round in 0..60 {
        let node = builder("one", &[]).data_dir(disk.path()).bind(addr).start().await;
        let node = node.unwrap_or_else(|error| panic!("start {round}: {error}"));
        addr = node.addr();
        node.shutdown().await;
    }
    drop(stop);
    starting.join().expect("no panic");
}

#[tokio::test]
async fn nodes_speak_ipv6() {
    let v6 = |name, seeds: &[SocketAddr]| {
        builder(name, seeds).bind("[::1]:0".parse().expect("an address"))
    };
    let one = match v6("one", &[]).start().await {
        Ok(node) => node,
        Err(error) => return skip::missing("ipv6", &format!("Enable it on loopback ({error}).")),
    };
    let mut events = one.events();
    let two = v6("two", &[one.addr()]).start().await.expect("starts");
    joined(&mut events, "two").await;
    assert!(one.members().await.expect("runs").iter().any(|m| m.record.addr == two.addr()));
}

#[tokio::test]
async fn bad_descriptions_are_refused_with_a_reason() {
    let refused = async |b: Builder| b.start().await.expect_err("refused").to_string();
    let node = || Node::builder("c", "n");
    let any: SocketAddr = "0.0.0.0:0".parse().expect("an address");
    assert!(
        refused(node().bind(any)).await.starts_with("refusing to listen on 0.0.0.0:0: any host")
    );
    assert!(refused(node().seed("nowhere")).await.starts_with("seed \"nowhere\" is not HOST:PORT"));
    assert!(
        refused(node().seed("[fd00::7]:7001"))
            .await
            .starts_with("seed [fd00::7]:7001 cannot be called from")
    );
    assert!(
        refused(node().socket_buffer(0)).await.starts_with("socket buffers of 0 bytes are outside")
    );
    assert_eq!(
        refused(node().configure(|c| c.threshold(0.1))).await,
        "threshold = 0.1 is outside 1..=100"
    );
    assert!(
        refused(node().metadata("k", "v".repeat(300))).await.starts_with("a metadata value must")
    );
    assert!(refused(Node::builder("c", "")).await.starts_with("a name must have"));
    assert!(refused(node().advertise(any)).await.starts_with("cannot advertise 0.0.0.0:"));
}

/// A host of the test network has an address even if its node binds an unspecified one.
#[tokio::test]
async fn options_that_do_not_go_with_a_store_are_rejected() {
    let pod = builder("one", &[]).lease(LEASE).store(Network::new(1).store());
    for (builder, advice) in [
        (pod.clone().data_dir("unused"), "data directory"),
        (pod.clone().voters(["one"]), "initial voters"),
        (pod.bind(([0, 0, 0, 0], 0).into()), "advertise"),
    ] {
        let error = builder.start().await.expect_err("rejected");
        assert!(
            matches!(error, StartError::Store { .. }) && error.to_string().contains(advice),
            "{error}"
        );
    }
}
