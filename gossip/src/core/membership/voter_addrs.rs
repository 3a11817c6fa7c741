//! The voters' last known addresses. A voter must stay reachable even after its incarnation has
//! been evicted.

use std::net::SocketAddr;

use crate::core::types::identity::StorageId;
use crate::core::types::view::{VOTERS_MAX, View};

/// Whether a storage id belongs to one of the current or the next voters.
pub(super) fn is_voter(view: Option<&View>, storage: StorageId) -> bool {
    view.is_some_and(|view| view.voter_config.vouches(&storage))
}

#[derive(Debug, Clone, Default)]
pub(crate) struct VoterAddrs(Vec<(StorageId, SocketAddr)>);

impl VoterAddrs {
    /// Remembers an address if the storage id is a voter's.
    pub(crate) fn note(&mut self, view: Option<&View>, storage: StorageId, from: SocketAddr) {
        if !is_voter(view, storage) {
            return;
        }
        self.0.retain(|(known, _)| *known != storage);
        self.0.push((storage, from));
        // There is room for all voters before and after a reconfiguration. The one heard least
        // recently goes first.
        if self.0.len() > 2 * VOTERS_MAX {
            self.0.remove(0);
        }
    }

    pub(crate) fn of(&self, storage: StorageId) -> Option<SocketAddr> {
        self.0.iter().find(|(known, _)| *known == storage).map(|(_, addr)| *addr)
    }
}
