//! Datagrams over something other than UDP.
//!
//! A node opens its own UDP socket, unless [`Builder::transport`](crate::Builder::transport) gives
//! it a [`Transport`]. That may lose, repeat and reorder datagrams, as UDP does. With a
//! [key file](crate::Builder::key_file), it sees only encrypted ones.
//!
//! Such a node has no ICMP errors and no [exit notices](crate::exit), so it detects a killed process
//! by silence. It has no kernel timestamps either, so a heartbeat arrives when the node reads it.
//!
//! An address other than loopback needs keys or [`insecure`](crate::Builder::insecure), also if the
//! transport encrypts. With [`start_on_thread`](crate::Builder::start_on_thread), a transport that
//! relies on your runtime still stalls while anything blocks that.
//!
//! The example `tcp` in the repository implements the trait, and runs a cluster over TCP.

pub use crate::codec::limits::DATAGRAM_MAX;
pub use crate::driver::net::transport::Transport;
