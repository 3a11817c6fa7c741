//! A server that watches its clients with a `PeerSet`, over real UDP sockets on this host.
//!
//!     cargo run --example detector
//!
//! Fifty clients send a heartbeat every 100 ms. Client 7 crashes, and client 3 restarts after a
//! while. The server suspects both, sees client 3 recover, and finally removes client 7.

use anyhow::Result;
use phi_detector::{Config, Heartbeat, PeerEvent, PeerSet, Received};
use std::net::SocketAddr;
use std::time::Duration;
use tokio::net::UdpSocket;
use tokio::task::JoinSet;
use tokio::time::{self, Instant};

const INTERVAL: Duration = Duration::from_millis(100);
const CLIENTS: u64 = 50;
const CRASHES: u64 = 7;
const RESTARTS: u64 = 3;

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<()> {
    let start = Instant::now();
    let socket = UdpSocket::bind("127.0.0.1:0").await?;
    let mut clients = JoinSet::new();
    for client in 0..CLIENTS {
        clients.spawn(run_client(client, socket.local_addr()?, start));
    }
    say(start, &format!("{CLIENTS} clients send a heartbeat every {INTERVAL:?}"));
    tokio::select! {
        served = serve(&socket, start) => served,
        // A client ends only if its socket fails.
        Some(ended) = clients.join_next() => ended?,
    }
}

/// Watches the clients until the one that crashes has been removed.
async fn serve(socket: &UdpSocket, start: Instant) -> Result<()> {
    let mut clients = PeerSet::<u64>::new(Config::recommended(INTERVAL), 4.0)?
        .remove_after(Duration::from_secs(4));
    let mut buffer = [0; 24];
    loop {
        let received =
            time::timeout_at(start + clients.next_poll(), socket.recv(&mut buffer)).await;
        let now = start.elapsed();
        if let Ok(Ok(length)) = received
            && let Some((client, heartbeat)) = decode(&buffer[..length])
        {
            match clients.heartbeat(&client, heartbeat, now) {
                Ok(Received::Restarted) => say(start, &format!("server: {client} has restarted")),
                Ok(_) => {}
                Err(full) => say(start, &format!("server: {full}")),
            }
        }
        while let Some(event) = clients.poll(now) {
            match event {
                PeerEvent::Suspected { peer, .. } => {
                    let level = clients.phi(&peer, now).unwrap_or_default();
                    say(start, &format!("server: {peer} is suspected, at level {level:.1}"));
                }
                PeerEvent::Recovered { peer } => say(start, &format!("server: {peer} is back")),
                PeerEvent::Removed { peer } => {
                    say(start, &format!("server: {peer} is removed, {} remain", clients.len()));
                    if peer == CRASHES {
                        return Ok(());
                    }
                }
                _ => {}
            }
        }
    }
}

async fn run_client(client: u64, server: SocketAddr, start: Instant) -> Result<()> {
    match client {
        CRASHES => {
            send_heartbeats(client, 1, 60, server).await?;
            say(start, &format!("client {client} crashes"));
        }
        RESTARTS => {
            send_heartbeats(client, 1, 40, server).await?;
            say(start, &format!("client {client} crashes"));
            time::sleep(Duration::from_secs(3)).await;
            say(start, &format!("client {client} starts again, with sequence number 0"));
            send_heartbeats(client, 2, u64::MAX, server).await?;
        }
        _ => send_heartbeats(client, 1, u64::MAX, server).await?,
    }
    std::future::pending().await
}

/// Sends `count` heartbeats. A real client could use the time of its start as its incarnation.
async fn send_heartbeats(
    client: u64,
    incarnation: u64,
    count: u64,
    server: SocketAddr,
) -> Result<()> {
    let socket = UdpSocket::bind("127.0.0.1:0").await?;
    let mut ticks = time::interval(INTERVAL);
    for seq in 0..count {
        ticks.tick().await;
        let datagram = [client, incarnation, seq].map(u64::to_be_bytes);
        socket.send_to(datagram.as_flattened(), server).await?;
    }
    Ok(())
}

fn decode(datagram: &[u8]) -> Option<(u64, Heartbeat)> {
    let (&[client, incarnation, seq], []) = datagram.as_chunks() else { return None };
    let [client, incarnation, seq] = [client, incarnation, seq].map(u64::from_be_bytes);
    Some((client, Heartbeat::numbered(seq).incarnation(incarnation)))
}

fn say(start: Instant, text: &str) {
    println!("{:5.2} s  {text}", start.elapsed().as_secs_f64());
}
