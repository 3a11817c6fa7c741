//! Datagrams over something other than UDP.
//!
//! A node opens its own UDP socket, unless [`Builder::transport`](crate::Builder::transport) gives
//! it a [`Transport`]. That may lose, repeat and reorder datagrams, as UDP does. With a
//! [key file](crate::Builder::key_file), it sees only encrypted ones.
//!
//! Such a node has no ICMP errors and no [exit notices](crate::exit), so it detects a killed process
//! by silence. It has no kernel timestamps either, so a heartbeat arrives when the node reads it.
//! The example `tcp` in the repository runs a cluster over TCP.
//!
//! ```
//! use std::io;
//! use std::net::SocketAddr;
//! use std::task::{Context, Poll, ready};
//!
//! use gossip::transport::Transport;
//! use tokio::io::ReadBuf;
//! use tokio::net::UdpSocket;
//!
//! /// A socket that the application has opened itself.
//! struct Own(UdpSocket, SocketAddr);
//!
//! impl Transport for Own {
//!     fn local_addr(&self) -> SocketAddr {
//!         self.1
//!     }
//!
//!     fn send(&mut self, to: SocketAddr, datagram: &[u8]) -> io::Result<()> {
//!         self.0.try_send_to(datagram, to).map(drop)
//!     }
//!
//!     fn poll_receive(
//!         &mut self,
//!         cx: &mut Context<'_>,
//!         buffer: &mut [u8],
//!     ) -> Poll<io::Result<(usize, SocketAddr)>> {
//!         let mut buffer = ReadBuf::new(buffer);
//!         let from = ready!(self.0.poll_recv_from(cx, &mut buffer))?;
//!         Poll::Ready(Ok((buffer.filled().len(), from)))
//!     }
//! }
//! ```

pub use crate::codec::limits::DATAGRAM_MAX;
pub use crate::driver::net::transport::Transport;
