//! Sends a node's datagrams over something other than UDP, or [checks a path](probe) over UDP.
//!
//! A node normally opens its own UDP socket. To use something else, implement [`Transport`] and
//! pass it to [`Builder::transport`](crate::Builder::transport). Like UDP, your transport may lose,
//! duplicate and reorder datagrams. If the node has a [key file](crate::Builder::key_file), it
//! encrypts datagrams before it passes them to the transport.
//!
//! A node with a custom transport receives no ICMP errors and no [exit notices](crate::exit), so it
//! detects a killed process only by its missing heartbeats. It has no kernel timestamps either, so
//! it takes the time at which it reads a heartbeat as the time of arrival.
//!
//! If the transport's address is not a loopback address, the node needs a key file or the option
//! [`insecure`](crate::Builder::insecure), even if the transport has its own encryption.
//!
//! If the transport relies on your runtime, it stalls while anything blocks that runtime, even if
//! you start the node with [`start_on_thread`](crate::Builder::start_on_thread).
//!
//! The example `tcp` in the repository implements the trait, and runs a cluster over TCP.

pub use crate::codec::limits::DATAGRAM_MAX;
pub use crate::driver::net::transport::Transport;
pub use crate::driver::probe::{ProbeOutcome, probe};
