//! For how long a voter may vouch (K2), and how it stops for good (K5).

use std::time::Duration;

use crate::core::types::time::Moment;

#[derive(Debug, Clone, Default)]
pub(super) struct Confirmation {
    /// When this node made the latest request that showed it a record with its registration and
    /// without a claim.
    sent: Option<Moment>,
    /// Set once this node has stopped vouching for good: when its last voucher expires.
    last_voucher: Option<Moment>,
}

impl Confirmation {
    /// The time counts from the request, not from the reply: a claim may have been written right
    /// after the store served it.
    pub(super) fn confirm(&mut self, sent: Moment) {
        self.sent = Some(sent);
    }

    /// The latest time at which a voucher may expire.
    pub(super) fn until(&self, grace: Duration) -> Option<Moment> {
        if self.is_retiring() {
            return None;
        }
        Some(self.sent?.plus(grace))
    }

    /// Whether a voucher that expires then is within the grace period on both clocks.
    pub(super) fn covers(&self, grace: Duration, expiry: Moment) -> bool {
        self.until(grace).is_some_and(|until| !until.passed_on_either(expiry))
    }

    pub(super) fn is_older_than(&self, age: Duration, now: Duration) -> bool {
        self.sent.is_none_or(|sent| now.saturating_sub(sent.boot) > age)
    }

    pub(super) fn retire(&mut self, last_voucher: Moment) {
        self.last_voucher.get_or_insert(last_voucher);
    }

    pub(super) fn is_retiring(&self) -> bool {
        self.last_voucher.is_some()
    }

    /// Whether this node has stopped vouching for good, and all its vouchers have expired.
    pub(super) fn has_retired(&self, now: Moment) -> bool {
        self.last_voucher.is_some_and(|last| last.passed_on_both(now))
    }
}
