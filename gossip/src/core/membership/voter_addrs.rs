//! Where voters were last heard. A voter must be reachable even when its life is over and it is no longer a member.

use std::net::SocketAddr;

use crate::core::types::identity::StorageId;
use crate::core::view::{VOTERS_MAX, View};

/// The address at which each voter's disk was last heard.
#[derive(Debug, Clone, Default)]
pub(crate) struct VoterAddrs(Vec<(StorageId, SocketAddr)>);

impl VoterAddrs {
    /// Remembers an address if the disk is a voter's.
    pub(crate) fn note(&mut self, view: Option<&View>, storage: StorageId, from: SocketAddr) {
        if !view.is_some_and(|view| view.electorate.vouches(&storage)) {
            return;
        }
        self.0.retain(|(known, _)| *known != storage);
        self.0.push((storage, from));
        if self.0.len() > 2 * VOTERS_MAX {
            self.0.remove(0);
        }
    }

    pub(crate) fn of(&self, storage: StorageId) -> Option<SocketAddr> {
        self.0.iter().find(|(known, _)| *known == storage).map(|(_, addr)| *addr)
    }
}
