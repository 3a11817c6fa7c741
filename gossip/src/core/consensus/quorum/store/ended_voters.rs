//! Voters that are known to have ended, by an operator's word or by an exit file (K9).
//!
//! Their vouchers outlive them, and so do commands that rely on those. So each kind of knowledge
//! counts only after a lease length.

use std::time::Duration;

use super::record::{Record, Registration};
use super::takeover::with_drift;
use crate::core::consensus::quorum::context::Context;
use crate::core::types::identity::StorageId;
use crate::core::types::time::Moment;
use crate::core::types::view::{Epoch, LeaseLength};

/// An operator's order expires this long after its wait, so that it cannot take effect
/// unexpectedly. It outlasts a few failed requests to the store (K9).
const ORDER_TIMEOUT: Duration = Duration::from_secs(30);

#[derive(Debug, Clone, Default)]
pub(super) struct EndedVoters {
    /// An operator's order to take over: the voter configuration that it is about, and when it was
    /// given.
    order: Option<(Option<Epoch>, Moment)>,
    /// This node's previous process, and when its end was proved.
    predecessor: Option<(StorageId, Moment)>,
}

impl EndedVoters {
    pub(super) fn order_takeover(&mut self, configuration: Option<Epoch>, now: Moment) {
        // An operator who repeats the command does not start the wait again.
        if self.order.is_none_or(|(of, _)| of != configuration) {
            self.order = Some((configuration, now));
        }
    }

    pub(super) fn cancel_order(&mut self) {
        self.order = None;
    }

    /// Drops the order if it has expired, or if the voters are no longer those of `configuration`.
    pub(super) fn review_order(
        &mut self,
        cx: &Context,
        record: &Record,
        configuration: Option<Epoch>,
    ) {
        let has_expired =
            self.order_due(cx, record).is_some_and(|due| cx.now.boot >= due.boot + ORDER_TIMEOUT);
        if let Some((of, _)) = self.order
            && (of != configuration || has_expired)
        {
            self.order = None;
        }
    }

    /// When the order may be carried out, if there is one.
    pub(super) fn order_due(&self, cx: &Context, record: &Record) -> Option<Moment> {
        let (_, given) = self.order?;
        Some(vouchers_expire(cx, record, given))
    }

    pub(super) fn note_predecessor(&mut self, storage: StorageId, now: Moment) {
        self.predecessor.get_or_insert((storage, now));
    }

    pub(super) fn predecessor(&self) -> Option<&StorageId> {
        let (storage, _) = self.predecessor.as_ref()?;
        Some(storage)
    }

    /// The retired registration of the previous process, if it still counts as a voter and its
    /// vouchers have expired.
    pub(super) fn retirement(
        &self,
        cx: &Context,
        record: &Record,
    ) -> Option<(StorageId, Registration)> {
        let (storage, proved) = self.predecessor?;
        let registration = record.voters.get(&storage)?;
        if registration.retired {
            return None;
        }
        let votes = record.view.as_ref()?.voter_config.vouches(&storage);
        // A lost record may lack views with longer leases.
        let is_due =
            !record.is_lost() && vouchers_expire(cx, record, proved).passed_on_both(cx.now.into());
        (votes && is_due)
            .then_some((storage, Registration { retired: true, ..registration.clone() }))
    }
}

/// When all vouchers that were given before `ended` have expired.
fn vouchers_expire(cx: &Context, record: &Record, ended: Moment) -> Moment {
    let stored = cx.hard_state.stored().lease_length_max.map(LeaseLength::get);
    let longest = record.longest_lease().max(stored).unwrap_or(cx.settings.lease_length.get());
    ended.plus(with_drift(longest, cx.settings.rho))
}
