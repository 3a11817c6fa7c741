//! The application's sockets: listeners, streams and datagram sockets.

use std::fmt::{self, Display};
use std::future::poll_fn;
use std::io;
use std::net::SocketAddr;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, ready};

use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};

use super::moments::Moment;
use super::net::{EndId, Socket};
use super::world::World;
use crate::transport::Transport as _;

/// Accepts streams on a host. Created by [`Host::tcp_listen`](crate::testing::Host::tcp_listen).
#[derive(Debug)]
pub struct TcpListener {
    world: Arc<World>,
    addr: SocketAddr,
    number: u64,
}

impl TcpListener {
    pub(super) fn bind(world: Arc<World>, addr: SocketAddr) -> io::Result<Self> {
        let (addr, number) = world.with_links(|links| links.streams.listen(addr))?;
        Ok(Self { world, addr, number })
    }

    /// The host's address, with the port.
    pub fn local_addr(&self) -> SocketAddr {
        self.addr
    }

    /// Waits for the next connection, and returns it with the client's address. Cancel safe.
    ///
    /// # Errors
    ///
    /// If the host has crashed.
    pub async fn accept(&mut self) -> io::Result<(TcpStream, SocketAddr)> {
        poll_fn(|cx| self.poll_accept(cx)).await
    }

    /// Like [`accept`](Self::accept), for an implementation of `Stream`.
    pub fn poll_accept(
        &mut self,
        cx: &mut Context<'_>,
    ) -> Poll<io::Result<(TcpStream, SocketAddr)>> {
        let Self { world, addr: local, number } = self;
        let (id, peer) = ready!(world.poll_socket(cx, local.ip(), |links, cx| {
            links.streams.poll_accept(cx, *local, *number)
        }))?;
        Poll::Ready(Ok((TcpStream { world: world.clone(), id, local: *local, peer }, peer)))
    }
}

impl Drop for TcpListener {
    fn drop(&mut self) {
        self.world.with_links(|links| {
            links.streams.stop_listening(&mut links.conditions, self.addr, self.number);
        });
    }
}

/// A reliable stream between two hosts. Created by
/// [`Host::tcp_connect`](crate::testing::Host::tcp_connect) and [`TcpListener::accept`].
///
/// | fault | the stream |
/// | --- | --- |
/// | a cut link | stalls in that direction, and goes on after the repair |
/// | loss | is 200 ms later for each lost write |
/// | a paused host | is neither read nor written there, but buffers what arrives |
/// | a crashed host | stalls, and is reset when that host restarts |
///
/// A write waits while 64 KiB are on their way or unread. Nothing ever times out: that is left to
/// the application.
///
/// Like TCP, streams can also be [half-open](crate::testing::Fault::half_open_streams),
/// [stall both ways](crate::testing::Fault::two_way_stalls) and be
/// [split](crate::testing::Fault::split_streams). A search chooses each for some seeds.
#[derive(Debug)]
pub struct TcpStream {
    world: Arc<World>,
    id: EndId,
    local: SocketAddr,
    peer: SocketAddr,
}

impl TcpStream {
    pub(super) async fn connect(
        world: Arc<World>,
        from: std::net::IpAddr,
        peer: SocketAddr,
    ) -> io::Result<Self> {
        let (id, local) = poll_fn(|cx| {
            world.poll_socket(cx, from, |links, _| {
                Poll::Ready(Ok(links.streams.connect(&mut links.conditions, from, peer)))
            })
        })
        .await?;
        // If the caller stops waiting, dropping this closes the connection.
        let stream = Self { world, id, local, peer };
        let world = &stream.world;
        poll_fn(|cx| world.poll_socket(cx, from, |links, cx| links.streams.poll_connected(cx, id)))
            .await?;
        Ok(stream)
    }

    /// The address of this end.
    pub fn local_addr(&self) -> SocketAddr {
        self.local
    }

    /// The address of the other end.
    pub fn peer_addr(&self) -> SocketAddr {
        self.peer
    }
}

impl AsyncRead for TcpStream {
    fn poll_read(
        self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let host = self.local.ip();
        let bytes = ready!(self.world.poll_socket(cx, host, |links, cx| {
            links.streams.poll_read(&mut links.conditions, cx, self.id, buffer.remaining())
        }))?;
        buffer.put_slice(&bytes);
        if !bytes.is_empty() {
            self.world.note_moment(host, Moment::Receive);
        }
        Poll::Ready(Ok(()))
    }
}

impl AsyncWrite for TcpStream {
    fn poll_write(
        self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        let host = self.local.ip();
        let len = ready!(self.world.poll_socket(cx, host, |links, cx| {
            links.streams.poll_write(&mut links.conditions, cx, self.id, bytes)
        }))?;
        self.world.note_moment(host, Moment::Send);
        Poll::Ready(Ok(len))
    }

    fn poll_flush(self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<io::Result<()>> {
        Poll::Ready(Ok(()))
    }

    fn poll_shutdown(self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        self.world.poll_socket(cx, self.local.ip(), |links, _| {
            links.streams.finish(&mut links.conditions, self.id);
            Poll::Ready(Ok(()))
        })
    }
}

impl Drop for TcpStream {
    fn drop(&mut self) {
        self.world.with_links(|links| links.streams.close(&mut links.conditions, self.id));
    }
}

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
    pub(super) fn bind(world: Arc<World>, addr: SocketAddr) -> io::Result<Self> {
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
