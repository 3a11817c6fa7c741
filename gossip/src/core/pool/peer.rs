//! One member of a pool.

use std::fmt;
use std::net::SocketAddr;
use std::sync::Arc;

use crate::{Identity, Metadata, NodeId, Record};

/// One member of a pool, which may be the local node. Cloning it is cheap.
///
/// Two peers are equal if their identity, address and metadata are.
#[derive(Debug, Clone, Eq)]
pub struct Peer(Arc<Record>);

impl Peer {
    /// The member's name.
    pub fn id(&self) -> &NodeId {
        &self.0.identity.id
    }

    /// The member's identity, whose incarnation rises when it restarts.
    pub fn identity(&self) -> &Identity {
        &self.0.identity
    }

    /// The member's gossip address. Publish the port of your own service as metadata.
    pub fn addr(&self) -> SocketAddr {
        self.0.addr
    }

    /// The member's metadata, which includes its [zone](Metadata::zone) and
    /// [weight](Metadata::weight).
    pub fn metadata(&self) -> &Metadata {
        &self.0.metadata
    }

    /// The value of one metadata entry.
    pub fn value(&self, key: &str) -> Option<&str> {
        self.0.metadata.value(key)
    }
}

impl From<Arc<Record>> for Peer {
    fn from(record: Arc<Record>) -> Self {
        Self(record)
    }
}

impl PartialEq for Peer {
    fn eq(&self, other: &Self) -> bool {
        let a = &self.0;
        let b = &other.0;
        // The version and the status are left out, so that an announced pause does not count as an
        // update.
        Arc::ptr_eq(a, b)
            || (a.identity == b.identity && a.addr == b.addr && a.metadata == b.metadata)
    }
}

/// The name and the address: `n1 at 10.0.0.1:7000`.
impl fmt::Display for Peer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} at {}", self.id(), self.addr())
    }
}
