//! Sealed links, and somebody on the path who has no key and repeats what he hears.

use std::net::SocketAddr;

use gossip::seal::{Keys, Sealer};

use super::fault::Scenario;
use super::host::Packet;
use super::rng::Rng;
use super::run::config;
use super::world::{Next, World};
use super::{Nanos, SECOND};

const KEY: &[u8] = b"key AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=";

/// Records a share of all datagrams that arrive, and for each of them delivers an earlier one: to the same host or to another, under
/// the address of its sender.
#[derive(Debug, Clone)]
pub struct Recorder {
    share: f64,
    heard: Vec<Packet>,
    rng: Rng,
    pub repeated: u64,
}

impl Recorder {
    const KEPT: usize = 10_000;

    pub fn new(share: f64, seed: u64) -> Self {
        Self { share, heard: Vec::new(), rng: Rng::new(seed), repeated: 0 }
    }

    /// What he has kept.
    pub fn heard(&self) -> impl Iterator<Item = &Packet> {
        self.heard.iter()
    }

    /// Hears a datagram. Returns what to deliver, and after how long.
    fn hear(&mut self, packet: &Packet, hosts: &[SocketAddr]) -> Option<(Nanos, Packet)> {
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

impl World {
    /// Gives all nodes a key. To be called before any of them starts.
    pub fn seal(&mut self, scenario: &Scenario, recorder: Option<Recorder>) {
        self.config = config(scenario).sealed(true).build().expect("a valid configuration");
        self.keys = Some(Keys::parse(KEY, self.config.cluster()).expect("a key"));
        self.recorder = recorder;
    }

    /// Gives a node that has just started what seals its datagrams.
    pub(super) fn give_key(&mut self, index: usize) {
        let host = &mut self.hosts[index];
        let keys = self.keys.clone().zip(host.node.as_ref());
        host.sealer = keys.map(|(keys, node)| Sealer::new(&self.config, keys, node.identity()));
    }

    pub(super) fn overhear(&mut self, packet: &Packet) {
        let Some(recorder) = &mut self.recorder else { return };
        let hosts: Vec<SocketAddr> = self.hosts.iter().map(|host| host.addr).collect();
        if let Some((delay, copy)) = recorder.hear(packet, &hosts) {
            self.schedule(self.now + delay, Next::Deliver(copy));
        }
    }
}
