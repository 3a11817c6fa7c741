//! The table of peers.

use std::net::SocketAddr;
use std::ops::{Index, IndexMut};

use super::Peer;
use crate::core::failure_detection::probing::PeerTable;
use crate::core::types::identity::{InstanceId, Key};
use crate::core::types::view::LEASES_MAX;

/// All peers, indexed by instance id, by key and by position. There are usually a few dozen at
/// most. Removing a peer moves another one.
#[derive(Debug, Clone, Default)]
pub(crate) struct Peers {
    /// The ids of the `peers`, so that a search touches little memory.
    ids: Vec<(InstanceId, Key)>,
    peers: Vec<Peer>,
}

impl Peers {
    /// Enough for the neighbours on 16 rings or in the largest full mesh, the voters, and one guest
    /// for each possible lease.
    pub(crate) const MAX: usize = 64 + LEASES_MAX;

    pub(crate) fn len(&self) -> usize {
        self.peers.len()
    }

    pub(crate) fn position(&self, instance: InstanceId) -> Option<usize> {
        self.ids.iter().position(|id| id.0 == instance)
    }

    pub(crate) fn position_of_key(&self, key: Key) -> Option<usize> {
        self.ids.iter().position(|id| id.1 == key)
    }

    pub(crate) fn by_instance(&self, instance: InstanceId) -> Option<&Peer> {
        Some(&self.peers[self.position(instance)?])
    }

    pub(crate) fn get(&self, key: Key) -> Option<&Peer> {
        Some(&self.peers[self.position_of_key(key)?])
    }

    pub(crate) fn get_mut(&mut self, key: Key) -> Option<&mut Peer> {
        let at = self.position_of_key(key)?;
        Some(&mut self.peers[at])
    }

    pub(crate) fn iter(&self) -> std::slice::Iter<'_, Peer> {
        self.peers.iter()
    }

    pub(crate) fn iter_mut(&mut self) -> std::slice::IterMut<'_, Peer> {
        self.peers.iter_mut()
    }

    /// The peers that this node observes.
    pub(crate) fn neighbours(&self) -> impl Iterator<Item = &Peer> {
        self.iter().filter(|peer| peer.neighbour)
    }

    /// Adds a peer with a new key, unless the table is full.
    pub(crate) fn add(&mut self, peer: Peer) {
        debug_assert!(self.get(peer.key).is_none(), "a name has at most one peer");
        if self.peers.len() < Self::MAX {
            self.ids.push((peer.instance, peer.key));
            self.peers.push(peer);
        }
    }

    pub(crate) fn remove(&mut self, key: Key) -> Option<Peer> {
        let at = self.position_of_key(key)?;
        self.ids.swap_remove(at);
        Some(self.peers.swap_remove(at))
    }
}

impl Index<usize> for Peers {
    type Output = Peer;

    fn index(&self, at: usize) -> &Peer {
        &self.peers[at]
    }
}

impl IndexMut<usize> for Peers {
    fn index_mut(&mut self, at: usize) -> &mut Peer {
        &mut self.peers[at]
    }
}

impl PeerTable for Peers {
    fn addr_of(&self, key: Key) -> Option<SocketAddr> {
        Some(self.get(key)?.addr)
    }
}
