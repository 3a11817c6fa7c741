//! The application's requests to the voters. The methods of [`Node`](crate::core::Node) with the
//! same names document them.

use std::time::Duration;

use super::Voting;
use super::auto_voters::names_of;
use crate::codec::Minor;
use crate::core::consensus::quorum::longest_lease_within;
use crate::core::context::Context;
use crate::core::membership::Membership;
use crate::core::types::identity::NodeId;
use crate::core::voting::status::cluster_version;
use crate::input_error::{CommandError, SetError};

impl Voting {
    pub(crate) fn acquire(&mut self, lease: &NodeId) -> bool {
        self.quorum.acquire(lease)
    }

    pub(crate) fn release(&mut self, lease: &NodeId) -> bool {
        self.quorum.release(lease)
    }

    pub(crate) fn abandon(&mut self, lease: &NodeId) {
        self.quorum.abandon(lease);
    }

    pub(crate) fn change_voters(&mut self, names: &[NodeId]) -> Result<(), CommandError> {
        let voters = names_of(names).ok_or(CommandError::Voters)?;
        if voters.is_empty() {
            return Err(CommandError::Voters);
        }
        self.quorum.change_voters(voters);
        Ok(())
    }

    pub(crate) fn change_lease_length(
        &mut self,
        cx: &Context,
        length: Duration,
    ) -> Result<(), SetError> {
        if self.has_store() {
            crate::range::duration(
                "lease, which is at most a tenth of store_grace,",
                length,
                Duration::ZERO,
                longest_lease_within(cx.config.store_grace),
            )?;
        }
        self.quorum.set_lease_length(length)?;
        Ok(())
    }

    /// Returns false if the cluster already has the highest version.
    pub(crate) fn raise_cluster_version(
        &mut self,
        membership: &Membership,
    ) -> Result<bool, CommandError> {
        let view = self.view().ok_or(CommandError::Behind)?;
        if view.cluster_version() >= Minor::CLUSTER_VERSION {
            return Ok(false);
        }
        let version = cluster_version::supported_by_voters(view, membership);
        self.quorum.raise_cluster_version(version.ok_or(CommandError::Behind)?);
        Ok(true)
    }
}
