//! Keys of the nodes, and the eavesdropper on the path.

use std::net::SocketAddr;

use gossip::crypto::Sealer;

use super::{Next, World};
use crate::host::Packet;

impl World {
    /// Gives a node that has just started its `Sealer`.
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
