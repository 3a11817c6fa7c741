//! The ports of sockets that have not chosen one.

use std::io;
use std::net::SocketAddr;
use std::ops::Range;

/// The port of a node that has not chosen one.
pub const PORT: u16 = 7000;
/// What port 0 picks from. The ports above are those of outgoing connections.
const PICKED: Range<u16> = 32_768..49_152;

/// The address to bind: `addr`, with a free port in the place of 0. The socket's `number` varies
/// that port, so that a restarted program cannot count on its old one.
pub(super) fn free_addr(
    addr: SocketAddr,
    number: u64,
    is_used: impl Fn(&SocketAddr) -> bool,
) -> io::Result<SocketAddr> {
    let found = if addr.port() == 0 {
        let first = PICKED.start + (number % PICKED.len() as u64) as u16;
        let ports = (first..PICKED.end).chain(PICKED.start..first);
        ports.map(|port| SocketAddr::new(addr.ip(), port)).find(|addr| !is_used(addr))
    } else {
        Some(addr).filter(|addr| !is_used(addr))
    };
    found.ok_or_else(|| io::Error::new(io::ErrorKind::AddrInUse, format!("{addr} is in use")))
}
