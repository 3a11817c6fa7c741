//! What applications can read from a view.

use std::time::Duration;

use super::delta::LeaseName;
use super::epoch::{ClusterId, Epoch};
use super::state::{LEASES_MAX, View};
use crate::codec::Minor;
use crate::core::types::identity::{Identity, NodeId};

impl View {
    /// The most leases that can be granted in a cluster at one time.
    pub const LEASES_MAX: usize = LEASES_MAX;

    /// The number of the view. Each decision raises it.
    pub fn epoch(&self) -> Epoch {
        self.epoch
    }

    /// The cluster id, which is the same in all views of a cluster.
    pub fn cluster_id(&self) -> ClusterId {
        self.cluster_id
    }

    /// The names of the voters.
    pub fn voters(&self) -> impl Iterator<Item = &NodeId> {
        self.voter_config.voters.iter().map(|(_, name)| name)
    }

    /// The [lease length](crate::ConfigBuilder::lease) that is in force.
    pub fn lease_length(&self) -> Duration {
        self.lease_length.get()
    }

    /// The cluster version: the minor version of the wire format that the voters have agreed to
    /// rely on. A node that supports only a lower one cannot follow this view. It never decreases.
    pub fn cluster_version(&self) -> Minor {
        self.cluster_version
    }

    /// The process to which a lease is granted, and its fencing token.
    ///
    /// That process may have stepped down already. Only it can tell whether it may use the lease.
    pub fn holder(&self, lease: &LeaseName) -> Option<(&Identity, Epoch)> {
        self.leases.get(lease).map(|grant| (&grant.owner, grant.token))
    }

    /// All granted leases, sorted by name, each with its [holder and token](Self::holder).
    pub fn leases(&self) -> impl Iterator<Item = (&LeaseName, &Identity, Epoch)> {
        self.leases.iter().map(|(name, grant)| (name, &grant.owner, grant.token))
    }

    /// The names of the nodes that were declared dead or have left, as far as the voters still
    /// remember them. Such a node may be running again, in a later incarnation.
    pub fn departed(&self) -> impl Iterator<Item = &NodeId> {
        self.tombstones.keys()
    }
}
