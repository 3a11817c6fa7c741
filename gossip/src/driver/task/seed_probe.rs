//! Looks for other members behind a seed address that may be a load balancer.
//!
//! Connection tracking sends all datagrams from the node's socket to the same backend, so nodes
//! that start together can form several clusters that never meet. A join request from a new port is
//! a new flow, which may reach another backend. The reply contains that member's own address, at
//! which the core then joins it from the node's socket. The member stores nothing about a first
//! join request, so it does not learn the temporary port.

use std::io;
use std::net::{SocketAddr, UdpSocket};
use std::time::Duration;

use crate::codec::limits::DATAGRAM_MAX;
use crate::core::Node as Core;
use crate::core::types::time::Now;
use crate::driver::encryption::Encryption;

/// The first probes are half a `seed_retry_max` apart, 5 s by default, and cover two minutes. Later
/// ones are this many times rarer, because the seed may simply be down.
const EARLY_PROBES: u32 = 24;
const LATE_SLOWDOWN: u32 = 12;
/// In a larger cluster each node probes less often, so that the seeds' load stays the same.
const PROBING_MEMBERS: usize = 8;
/// How long a reply is awaited.
const REPLY_INTERVALS: u32 = 10;

#[derive(Debug)]
pub(super) struct SeedProbe {
    /// The node's own address, with port 0.
    bind: SocketAddr,
    probes: u32,
    /// When the last probe was sent, or there was no seed to probe.
    last: Duration,
    /// The socket that awaits a reply.
    socket: Option<UdpSocket>,
}

impl SeedProbe {
    pub(super) fn new(mut bound: SocketAddr, now: Duration) -> Self {
        bound.set_port(0);
        Self { bind: bound, probes: 0, last: now, socket: None }
    }

    /// Reads a reply, or sends the next probe if it is due. Call this about once an interval.
    pub(super) fn tick(&mut self, core: &mut Core, encryption: Option<&mut Encryption>, now: Now) {
        if let Some(socket) = self.socket.take() {
            let mut buffer = [0; DATAGRAM_MAX];
            match socket.recv_from(&mut buffer) {
                Ok((len, from)) => {
                    let reply = match encryption {
                        Some(encryption) => encryption.open(core, now, from, &mut buffer[..len]),
                        None => Ok(&buffer[..len]),
                    };
                    if let Ok(reply) = reply {
                        core.join_sender_of(now, reply);
                    }
                }
                Err(error) if error.kind() == io::ErrorKind::WouldBlock => {
                    let is_awaited =
                        now.boot < self.last + REPLY_INTERVALS * core.config().interval();
                    self.socket = is_awaited.then_some(socket);
                }
                // No process listens at the seed's address.
                Err(_) => {}
            }
        } else if now.boot >= self.last + self.gap(core) {
            self.last = now.boot;
            let seeds = core.unlisted_seeds();
            if seeds.is_empty() {
                return;
            }
            let seed = seeds[self.probes as usize % seeds.len()];
            self.probes = self.probes.wrapping_add(1);
            match self.send(seed, core, encryption) {
                Ok(socket) => self.socket = Some(socket),
                Err(error) => tracing::debug!(%seed, %error, "gossip.seed_probe_failed"),
            }
        }
    }

    fn gap(&self, core: &Core) -> Duration {
        let for_age = if self.probes < EARLY_PROBES { 1 } else { LATE_SLOWDOWN };
        let for_size = (core.listed_count() / PROBING_MEMBERS).max(1) as u32;
        core.config().seed_retry_max / 2 * for_age * for_size
    }

    fn send(
        &self,
        seed: SocketAddr,
        core: &mut Core,
        encryption: Option<&mut Encryption>,
    ) -> io::Result<UdpSocket> {
        let socket = UdpSocket::bind(self.bind)?;
        socket.set_nonblocking(true)?;
        socket.connect(seed)?;
        let mut request = [0; DATAGRAM_MAX];
        let len = core.write_join_request(&mut request);
        // A datagram that cannot be sent is like a lost one.
        let send = |datagram: &[u8]| _ = socket.send(datagram);
        match encryption {
            Some(encryption) => encryption.seal(core, &request[..len], send),
            None => send(&request[..len]),
        }
        Ok(socket)
    }
}
