//! The form in which a view is stored, sent and hashed.
//!
//! The order of the fields is part of the binary format, and their names are part of the JSON form.
//! Neither may change.

use std::borrow::Cow;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::bounded_map::Table;
use super::delta::LeaseName;
use super::epoch::{ClusterId, Epoch};
use super::setting::LengthAndVersion;
use super::state::{Grant, LEASES_MAX, SUSPENDED_MAX, Suspension, TOMBSTONES_MAX, Tombstone, View};
use super::voters::VoterConfig;
use crate::core::types::identity::{Incarnation, NodeId};

#[derive(Serialize, Deserialize)]
#[serde(rename = "View")]
struct StoredView<'a> {
    epoch: Epoch,
    #[serde(rename = "genesis")]
    cluster_id: ClusterId,
    #[serde(rename = "electorate")]
    voter_config: Cow<'a, VoterConfig>,
    #[serde(rename = "vouch_for")]
    settings: LengthAndVersion,
    #[serde(rename = "gone")]
    tombstones: Cow<'a, Table<NodeId, Tombstone, TOMBSTONES_MAX>>,
    #[serde(rename = "floor")]
    low_water_mark: Option<Incarnation>,
    suspended: Cow<'a, Table<NodeId, Suspension, SUSPENDED_MAX>>,
    leases: Cow<'a, Table<LeaseName, Grant, LEASES_MAX>>,
}

impl Serialize for View {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        let stored = StoredView {
            epoch: self.epoch,
            cluster_id: self.cluster_id,
            voter_config: Cow::Borrowed(&self.voter_config),
            settings: LengthAndVersion(self.lease_length, self.cluster_version),
            tombstones: Cow::Borrowed(&self.tombstones),
            low_water_mark: self.low_water_mark,
            suspended: Cow::Borrowed(&self.suspended),
            leases: Cow::Borrowed(&self.leases),
        };
        stored.serialize(to)
    }
}

impl<'de> Deserialize<'de> for View {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let stored = StoredView::deserialize(from)?;
        let LengthAndVersion(lease_length, cluster_version) = stored.settings;
        Ok(Self {
            epoch: stored.epoch,
            cluster_id: stored.cluster_id,
            voter_config: stored.voter_config.into_owned(),
            lease_length,
            cluster_version,
            tombstones: stored.tombstones.into_owned(),
            low_water_mark: stored.low_water_mark,
            suspended: stored.suspended.into_owned(),
            leases: stored.leases.into_owned(),
        })
    }
}
