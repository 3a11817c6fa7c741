//! Earlier names of the methods of the async API.

use crate::core::types::identity::Incarnation;
use crate::error::{NodeError, StartError, Stopped};
use crate::handle::{Builder, Node};
use crate::lease::{ClusterId, Lease, Permit};
use crate::voters::{ClusterVersion, QuorumStatus, VoterHealth};

#[doc(hidden)]
impl Builder {
    pub fn founders(self, names: impl IntoIterator<Item = impl Into<String>>) -> Self {
        self.voters(names)
    }

    pub async fn start_apart(self) -> Result<Node, StartError> {
        self.start_on_thread().await
    }
}

#[doc(hidden)]
impl Node {
    pub async fn tell_all(&self, topic: &str, body: &[u8]) -> Result<(), NodeError> {
        self.broadcast(topic, body).await
    }

    pub fn standing(&self) -> QuorumStatus {
        self.quorum_status()
    }

    pub async fn votes(&self) -> Result<Option<VoterHealth>, Stopped> {
        self.voter_health().await
    }

    pub async fn genesis(&self) -> Result<ClusterId, Stopped> {
        self.cluster_id().await
    }

    pub async fn level(&self) -> Result<Option<ClusterVersion>, Stopped> {
        self.cluster_version().await
    }

    pub async fn raise_level(&self) -> Result<(), NodeError> {
        self.raise_cluster_version().await
    }

    pub async fn reborn(&self, before: Incarnation) -> Result<Incarnation, Stopped> {
        self.rejoined(before).await
    }
}

#[doc(hidden)]
impl Lease {
    pub fn genesis(&self) -> ClusterId {
        self.cluster_id()
    }
}

#[doc(hidden)]
impl Permit<'_> {
    pub fn genesis(&self) -> ClusterId {
        self.cluster_id()
    }
}
