//! An eavesdropper without a key, which replays datagrams.

use std::net::SocketAddr;

use crate::host::Packet;
use crate::rng::Rng;
use crate::{Nanos, SECOND};

/// Records a share of all datagrams that arrive, and for each of them delivers an earlier one: to
/// the same host or to another, under the address of its sender.
#[derive(Debug, Clone)]
pub struct Eavesdropper {
    share: f64,
    heard: Vec<Packet>,
    rng: Rng,
    pub repeated: u64,
}

impl Eavesdropper {
    const KEPT: usize = 10_000;

    pub fn new(share: f64, seed: u64) -> Self {
        Self { share, heard: Vec::new(), rng: Rng::new(seed), repeated: 0 }
    }

    /// The datagrams that it has kept.
    pub fn heard(&self) -> impl Iterator<Item = &Packet> {
        self.heard.iter()
    }

    /// Observes a datagram. Returns what to replay, and after how long.
    pub(super) fn hear(
        &mut self,
        packet: &Packet,
        hosts: &[SocketAddr],
    ) -> Option<(Nanos, Packet)> {
        if packet.repeated || !self.rng.chance(self.share) {
            return None;
        }
        if self.heard.len() < Self::KEPT {
            self.heard.push(packet.clone());
        } else {
            let at = self.rng.index(Self::KEPT);
            self.heard[at] = packet.clone();
        }
        let mut copy = self.heard[self.rng.index(self.heard.len())].clone();
        copy.repeated = true;
        if self.rng.chance(0.7) {
            copy.to = hosts[self.rng.index(hosts.len())];
        }
        self.repeated += 1;
        Some((self.rng.between(0, SECOND), copy))
    }
}
