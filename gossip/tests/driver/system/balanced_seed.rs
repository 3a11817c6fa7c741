//! Nodes whose only seed is a load balancer that keeps each flow on one backend.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use gossip::Event;
use tokio::net::UdpSocket;

use crate::common::{KEY, builder, until};

/// Forwards datagrams to `nodes`. The flows from the nodes' own sockets pair the first with the
/// second, and the third with the fourth. Other flows go to all nodes in turn. The addresses from
/// which the nodes see those other flows are added to `temporary`.
async fn balance(front: UdpSocket, nodes: Vec<SocketAddr>, temporary: Arc<Mutex<Vec<SocketAddr>>>) {
    let (front, mut flows, mut buffer) = (Arc::new(front), BTreeMap::new(), [0; 2_000]);
    loop {
        let Ok((len, client)) = front.recv_from(&mut buffer).await else { continue };
        if !flows.contains_key(&client) {
            let back = Arc::new(UdpSocket::bind("127.0.0.1:0").await.expect("a socket"));
            let paired = nodes.iter().position(|node| *node == client).map(|at| at ^ 1);
            // The four nodes probe in turn, so a plain rotation would keep each on one backend.
            let backend = paired.unwrap_or(flows.len() / 3 % nodes.len());
            back.connect(nodes[backend]).await.expect("loopback");
            if paired.is_none() {
                temporary.lock().expect("unpoisoned").push(back.local_addr().expect("bound"));
            }
            tokio::spawn(forward_replies(back.clone(), front.clone(), client));
            flows.insert(client, back);
        }
        _ = flows[&client].send(&buffer[..len]).await;
    }
}

async fn forward_replies(back: Arc<UdpSocket>, front: Arc<UdpSocket>, client: SocketAddr) {
    let mut buffer = [0; 2_000];
    while let Ok(len) = back.recv(&mut buffer).await {
        _ = front.send_to(&buffer[..len], client).await;
    }
}

#[tokio::test]
async fn two_clusters_behind_one_seed_address_merge() {
    let dir = tempfile::tempdir().expect("a directory");
    let keys = dir.path().join("keys");
    std::fs::write(&keys, KEY).expect("writable");
    for has_keys in [false, true] {
        let front = UdpSocket::bind("127.0.0.1:0").await.expect("a socket");
        let seed = front.local_addr().expect("bound");
        let mut nodes = Vec::new();
        for name in ["p1", "p2", "p3", "p4"] {
            let node =
                builder(name, &[seed]).configure(|c| c.seed_retry_max(Duration::from_secs(1)));
            let node = if has_keys { node.key_file(&keys) } else { node };
            nodes.push(node.start_on_thread().await.expect("starts"));
        }
        let temporary = Arc::default();
        let addrs = nodes.iter().map(|node| node.addr()).collect();
        let balancer = tokio::spawn(balance(front, addrs, Arc::clone(&temporary)));
        for node in &nodes {
            until("one cluster", async || node.workers().await.expect("runs").len() == 3).await;
        }
        balancer.abort();

        let temporary = temporary.lock().expect("unpoisoned").clone();
        assert!(!temporary.is_empty());
        for node in &nodes {
            let mut events = node.events();
            node.shutdown().await;
            while let Some(event) = events.next().await {
                if let Event::Joined { addr, .. } | Event::AddrChanged { addr, .. } = event {
                    assert!(!temporary.contains(&addr), "{} has learnt {addr}", node.id());
                }
            }
        }
    }
}
