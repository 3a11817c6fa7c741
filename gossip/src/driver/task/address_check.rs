//! Keeps a node from adopting the address of a load balancer as its own.
//!
//! A peer that has joined through a seed's address sees its replies come from there, whether that
//! address belongs to this host, to a NAT in front of it, or to a load balancer. So this node asks
//! the peer again from a new port. If the peer then sees the very address from which the request
//! was sent, nothing translates addresses between the two, and that address is right. Otherwise the
//! seed's is.

use std::net::SocketAddr;
use std::time::Duration;

use super::network::Network;
use super::temporary_port::{Outcome, TemporaryPort};
use crate::core::driver_api::Claim;
use crate::core::{Node as Core, Now};

#[derive(Debug)]
pub(super) struct AddressCheck {
    bound: SocketAddr,
    /// Further claims wait in the core, which keeps the latest.
    running: Option<(Claim, TemporaryPort)>,
    /// When the request was last sent.
    sent: Duration,
}

impl AddressCheck {
    pub(super) const fn new(bound: SocketAddr) -> Self {
        Self { bound, running: None, sent: Duration::ZERO }
    }

    /// Starts a check if the core has a claim. The clock is read only then.
    pub(super) fn start(
        &mut self,
        core: &mut Core,
        network: &mut Network,
        clock: impl FnOnce() -> Now,
    ) {
        if self.running.is_some() {
            return;
        }
        let Some(claim) = core.take_address_claim() else { return };
        let now = clock();
        match TemporaryPort::open(self.bound, claim.observer, core, now) {
            Ok(port) if port.local_ip() != Some(claim.ip) => {
                port.send(core, network);
                (self.running, self.sent) = (Some((claim, port)), now.boot);
            }
            // This node is the seed, or it cannot find out.
            _ => core.settle_address_claim(now, &claim, claim.ip),
        }
    }

    /// Reads the reply, or repeats the request. Call this about once an interval.
    pub(super) fn tick(&mut self, core: &mut Core, network: &mut Network, now: Now) {
        let Some((claim, port)) = &self.running else { return };
        let direct = match port.receive(core, network, now) {
            Outcome::Waiting => {
                if now.boot >= self.sent + core.config().interval() {
                    port.send(core, network);
                    self.sent = now.boot;
                }
                return;
            }
            Outcome::Answered(reply) => port.local_ip().filter(|ip| *ip == reply.observed.ip()),
            Outcome::Unanswered => None,
        };
        core.settle_address_claim(now, claim, direct.unwrap_or(claim.ip));
        self.running = None;
    }
}
