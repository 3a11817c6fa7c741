//! A join request from a new port, which connection tracking treats as a new flow. The receiver
//! stores nothing about a first join request, so it does not learn that port.

use std::io;
use std::net::{IpAddr, SocketAddr, UdpSocket};
use std::time::Duration;

use super::network::Network;
use crate::codec::limits::DATAGRAM_MAX;
use crate::core::driver_api::JoinReply;
use crate::core::{Node as Core, Now};

/// How long a reply is awaited.
const REPLY_INTERVALS: u32 = 10;

#[derive(Debug)]
pub(super) struct TemporaryPort {
    socket: UdpSocket,
    to: SocketAddr,
    until: Duration,
}

pub(super) enum Outcome {
    Waiting,
    Unanswered,
    Answered(JoinReply),
}

impl TemporaryPort {
    /// Opens a port on the IP address to which the node is `bound`.
    pub(super) fn open(
        mut bound: SocketAddr,
        to: SocketAddr,
        core: &Core,
        now: Now,
    ) -> io::Result<Self> {
        bound.set_port(0);
        let socket = UdpSocket::bind(bound)?;
        socket.set_nonblocking(true)?;
        socket.connect(to)?;
        Ok(Self { socket, to, until: now.boot + REPLY_INTERVALS * core.config().interval() })
    }

    /// The address of this host from which the request is sent.
    pub(super) fn local_ip(&self) -> Option<IpAddr> {
        self.socket.local_addr().ok().map(|addr| addr.ip().to_canonical())
    }

    pub(super) fn send(&self, core: &mut Core, network: &mut Network) {
        // This socket does not pass through the fault emulator, so an injected fault cuts its link.
        if network.has_injected_fault(self.to) {
            return;
        }
        let mut request = [0; DATAGRAM_MAX];
        let len = core.write_join_request(&mut request);
        // A datagram that cannot be sent is like a lost one.
        let send = |datagram: &[u8]| _ = self.socket.send(datagram);
        match network.encryption() {
            Some(encryption) => encryption.seal(core, &request[..len], send),
            None => send(&request[..len]),
        }
    }

    pub(super) fn receive(&self, core: &mut Core, network: &mut Network, now: Now) -> Outcome {
        let mut buffer = [0; DATAGRAM_MAX];
        let (len, from) = match self.socket.recv_from(&mut buffer) {
            Ok(received) => received,
            Err(error) if error.kind() == io::ErrorKind::WouldBlock && now.boot < self.until => {
                return Outcome::Waiting;
            }
            Err(_) => return Outcome::Unanswered,
        };
        let reply = match network.encryption() {
            Some(encryption) => encryption.open(core, now, from, &mut buffer[..len]).ok(),
            None => Some(&buffer[..len]),
        };
        let reply = reply.and_then(|reply| core.read_join_reply(reply));
        reply.map_or(Outcome::Unanswered, Outcome::Answered)
    }
}
