//! The JSON form of a view.

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

use super::is_zero;
use crate::core::types::view::Cause;
use crate::core::types::view::{ClusterId, Epoch, LeaseName};
use crate::output::sorted_names;
use crate::{Incarnation, NodeId};

/// Everything that a view contains.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct View {
    /// The number of the view.
    pub epoch: Epoch,
    /// The cluster id, written as 16 hexadecimal digits.
    #[serde(with = "digits")]
    pub genesis: ClusterId,
    /// The names of the voters, sorted.
    pub voters: Vec<NodeId>,
    /// The names of the next voters, sorted, during a reconfiguration.
    pub next: Option<Vec<NodeId>>,
    /// The lease length, in seconds.
    pub lease: f64,
    /// The cluster version. Omitted if it is 0.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub level: u8,
    /// The nodes that get no new vouchers.
    pub suspended: Vec<Instance>,
    /// The nodes that are dead.
    pub dead: Vec<Instance>,
    /// The nodes that left gracefully.
    pub left: Vec<Instance>,
    /// The leases, sorted by name.
    pub leases: Vec<Grant>,
}

/// A node with its highest affected incarnation. Earlier ones are affected too.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Instance {
    /// The node.
    pub node: NodeId,
    /// Its incarnation.
    pub incarnation: Incarnation,
    /// The view that decided this.
    pub epoch: Epoch,
}

/// A granted lease.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Grant {
    /// The name of the lease.
    pub name: LeaseName,
    /// The node that owns it.
    pub owner: NodeId,
    /// The owner's incarnation.
    pub incarnation: Incarnation,
    /// The fencing token.
    pub token: Epoch,
}

impl From<&crate::core::types::view::View> for View {
    fn from(view: &crate::core::types::view::View) -> Self {
        let instance =
            |node: &NodeId, incarnation, epoch| Instance { node: node.clone(), incarnation, epoch };
        let ended = |cause: Cause| {
            let of_cause = view.tombstones.iter().filter(|(_, tombstone)| tombstone.cause == cause);
            of_cause.map(|(node, it)| instance(node, it.incarnation, it.epoch)).collect()
        };
        let grant = |(name, grant): (&LeaseName, &crate::core::types::view::Grant)| Grant {
            name: name.clone(),
            owner: grant.owner.id.clone(),
            incarnation: grant.owner.incarnation,
            token: grant.token,
        };
        Self {
            epoch: view.epoch,
            genesis: view.cluster_id,
            voters: sorted_names(&view.voter_config.voters),
            next: view.voter_config.next.as_ref().map(sorted_names),
            lease: view.lease_length.get().as_secs_f64(),
            level: view.cluster_version().get(),
            suspended: view
                .suspended
                .iter()
                .map(|(node, s)| instance(node, s.incarnation, s.since))
                .collect(),
            dead: ended(Cause::Dead),
            left: ended(Cause::Left),
            leases: view.leases.iter().map(grant).collect(),
        }
    }
}

/// Writes a cluster id as hexadecimal digits, because many JSON parsers lose digits of large
/// numbers.
mod digits {
    use super::*;

    pub(super) fn serialize<S: Serializer>(
        cluster_id: &ClusterId,
        to: S,
    ) -> Result<S::Ok, S::Error> {
        to.collect_str(cluster_id)
    }

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<ClusterId, D::Error> {
        let text = String::deserialize(from)?;
        u64::from_str_radix(&text, 16).map(ClusterId).map_err(|_| {
            de::Error::custom(format!(
                "genesis \"{text}\" is not a number of 16 hexadecimal digits"
            ))
        })
    }
}
