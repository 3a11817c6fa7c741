//! Grants and releases leases in a view, and issues their fencing tokens.
//!
//! The token of a grant is the epoch of the view that contains it first. Every decision raises the
//! epoch, so each holder of a lease gets a higher token than all holders before it.

use super::delta::LeaseName;
use super::epoch::Epoch;
use super::state::{Grant, Inapplicable, View};
use crate::core::types::identity::Identity;

impl View {
    pub(super) fn grant(
        &mut self,
        lease: &LeaseName,
        owner: &Identity,
        request: u64,
    ) -> Result<(), Inapplicable> {
        if !self.is_good(&owner.id, owner.incarnation) {
            return Err(Inapplicable::Barred);
        }
        if self.leases.contains(lease) {
            return Err(Inapplicable::Held);
        }
        let grant = Grant { owner: owner.clone(), request, token: self.epoch };
        let fits = self.leases.insert(lease.clone(), grant);
        if fits { Ok(()) } else { Err(Inapplicable::Full) }
    }

    pub(super) fn release(
        &mut self,
        lease: &LeaseName,
        owner: &Identity,
        token: Epoch,
    ) -> Result<(), Inapplicable> {
        // The token keeps a late duplicate from releasing a later grant to the same process (T1).
        if self.leases.get(lease).is_none_or(|grant| grant.owner != *owner || grant.token != token)
        {
            return Err(Inapplicable::Moot);
        }
        self.leases.remove(lease);
        Ok(())
    }
}
