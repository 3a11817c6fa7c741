//! What passes between hosts: datagrams and streams, and the sockets at their ends.

mod conditions;
mod links;
mod streams;
mod tcp;
mod udp;

pub(super) use self::conditions::{Conditions, between};
pub(super) use self::links::{Links, Socket};
pub(super) use self::streams::crashed;
pub use self::tcp::{TcpListener, TcpStream};
pub use self::udp::UdpSocket;
