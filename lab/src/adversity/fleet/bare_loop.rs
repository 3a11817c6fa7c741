//! A loop that only sends and receives heartbeats: the least that exchanging them can cost.
//!
//! Most of what an idle node costs is the system's work for each datagram, which differs between
//! machines by more than a node could save. So nodes are compared with such loops on the same
//! machine.

use std::convert::Infallible;
use std::io;
use std::net::SocketAddr;
use std::time::Duration;

use tokio::net::UdpSocket;
use tokio::time::{Instant, MissedTickBehavior, interval_at};

/// The time between two heartbeats to all others.
const INTERVAL: Duration = Duration::from_millis(100);
/// The length in bytes of a heartbeat without updates.
const HEARTBEAT_LEN: usize = 46;

/// Sends to all others once per interval, and receives whatever arrives, until dropped.
///
/// # Errors
///
/// The address cannot be bound. Datagrams that cannot be sent count as lost, as on a network.
pub(super) async fn exchange(own: SocketAddr, others: &[SocketAddr]) -> io::Result<Infallible> {
    let socket = UdpSocket::bind(own).await?;
    // Begins at a random moment of the interval, as nodes do.
    let phase = INTERVAL.mul_f64(rand::random());
    let mut ticks = interval_at(Instant::now() + phase, INTERVAL);
    ticks.set_missed_tick_behavior(MissedTickBehavior::Skip);
    let mut buf = [0; 1201];
    loop {
        tokio::select! {
            biased;
            _ = ticks.tick() => {
                for &to in others {
                    _ = socket.try_send_to(&[0; HEARTBEAT_LEN], to);
                }
            }
            // Some systems report here that no socket received an earlier datagram.
            _ = socket.recv_from(&mut buf) => {}
        }
    }
}
