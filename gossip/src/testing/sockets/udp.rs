//! The application's datagram sockets.

use std::fmt::{self, Display};
use std::future::poll_fn;
use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::task::Poll;

use crate::testing::moments::Moment;
use crate::testing::net::Socket;
use crate::testing::world::World;
use crate::transport::Transport as _;

/// The most that UDP carries over IPv4.
const DATAGRAM_MAX: usize = 65_507;

/// Sends and receives datagrams, which suffer the same faults as those of the nodes. Created by
/// [`Host::udp_bind`](crate::testing::Host::udp_bind).
///
/// Datagrams are lost while 4,096 are unread. Only one task at a time may wait to receive.
pub struct UdpSocket {
    world: Arc<World>,
    socket: Socket,
}

impl UdpSocket {
    pub(in crate::testing) fn bind(world: Arc<World>, addr: SocketAddr) -> io::Result<Self> {
        Ok(Self { socket: Socket::bind(world.links.clone(), addr)?, world })
    }

    /// The host's address, with the port.
    pub fn local_addr(&self) -> SocketAddr {
        self.socket.local_addr()
    }

    /// Sends a datagram to an address, or to a host's name with a port: `n2:53`.
    ///
    /// # Errors
    ///
    /// If no host has this address, if the datagram is too long for UDP, or if this socket's host
    /// has crashed.
    pub async fn send_to(&self, bytes: &[u8], to: impl Display) -> io::Result<usize> {
        let (from, to) = (self.local_addr(), self.world.look_up(&to.to_string())?);
        if bytes.len() > DATAGRAM_MAX {
            let message =
                format!("a datagram has {} bytes: send at most {DATAGRAM_MAX}", bytes.len());
            return Err(io::Error::new(io::ErrorKind::InvalidInput, message));
        }
        poll_fn(|cx| {
            self.world.poll_socket(cx, from.ip(), |links, _| {
                Poll::Ready(links.send(&self.socket, to, bytes))
            })
        })
        .await?;
        self.world.note_moment(from.ip(), Moment::Send);
        Ok(bytes.len())
    }

    /// Waits for a datagram, and returns its length and its sender. What does not fit into the
    /// buffer is lost. Cancel safe.
    ///
    /// # Errors
    ///
    /// If the host has crashed.
    pub async fn recv_from(&self, buffer: &mut [u8]) -> io::Result<(usize, SocketAddr)> {
        let addr = self.local_addr();
        let received = poll_fn(|cx| {
            self.world.poll_socket(cx, addr.ip(), |links, cx| {
                links.poll_receive(cx, &self.socket, buffer)
            })
        })
        .await?;
        self.world.note_moment(addr.ip(), Moment::Receive);
        Ok(received)
    }
}

impl fmt::Debug for UdpSocket {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("UdpSocket").field(&self.local_addr()).finish()
    }
}
