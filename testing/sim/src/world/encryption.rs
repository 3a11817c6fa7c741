//! Keys of the nodes, and the eavesdropper on the path.

use std::net::SocketAddr;

use gossip::crypto::{Keys, Sealer};

use super::settings::scenario_config;
use super::{Next, World};
use crate::eavesdropper::Eavesdropper;
use crate::fault::Scenario;
use crate::host::Packet;

const KEY: &[u8] = b"key AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=";

/// The cluster's keys, and the attacker who records datagrams without them.
#[derive(Clone, Default)]
pub struct Encryption {
    pub keys: Option<Keys>,
    pub eavesdropper: Option<Eavesdropper>,
}

impl World {
    /// Gives all nodes a key. To be called before any of them starts.
    pub fn seal(&mut self, scenario: &Scenario, eavesdropper: Option<Eavesdropper>) {
        self.config =
            scenario_config(scenario).sealed(true).build().expect("a valid configuration");
        self.encryption.keys = Some(Keys::parse(KEY, self.config.cluster()).expect("a key"));
        self.encryption.eavesdropper = eavesdropper;
    }

    /// Gives a node that has just started its `Sealer`.
    pub(super) fn give_key(&mut self, index: usize) {
        let host = &mut self.hosts[index];
        let keys = self.encryption.keys.clone().zip(host.node.as_ref());
        host.sealer = keys.map(|(keys, node)| Sealer::new(&self.config, keys, node.identity()));
    }

    pub(super) fn eavesdrop(&mut self, packet: &Packet) {
        let Some(eavesdropper) = &mut self.encryption.eavesdropper else { return };
        let hosts: Vec<SocketAddr> = self.hosts.iter().map(|host| host.addr).collect();
        if let Some((delay, copy)) = eavesdropper.hear(packet, &hosts) {
            self.schedule(self.now + delay, Next::Deliver(copy));
        }
    }
}
