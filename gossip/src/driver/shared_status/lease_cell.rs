//! The validity of one granted lease, which its owner checks against the deadline in
//! [`SharedStatus`].

use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};
use std::time::Duration;

use tokio::sync::Notify;

use super::{EndCause, Published, SharedStatus};
use crate::core::driver_api::{ClusterId, Epoch, LeaseName};

/// What the task and the owner of one granted lease share.
#[derive(Debug)]
pub(crate) struct LeaseCell {
    status: Arc<SharedStatus>,
    lease: LeaseName,
    token: Epoch,
    cluster_id: ClusterId,
    /// Set under the lock of `status` once the handle is invalid.
    cause: OnceLock<EndCause>,
    /// Locked only while `status` is locked.
    usage: Mutex<Usage>,
    ended: Notify,
}

/// What the owner does with its lease. Times are on the `boot` clock.
#[derive(Debug, Default)]
struct Usage {
    watchdog: Option<Watchdog>,
    /// When the last of the permits that were issued ends. Zero once the owner has finished.
    permitted_until: Duration,
}

/// How often the owner must check its lease.
#[derive(Debug, Clone, Copy)]
struct Watchdog {
    within: Duration,
    /// The time of the last check, on the `boot` clock.
    checked: Duration,
}

/// Why the remaining time is read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Purpose {
    /// To issue a permit and reset the watchdog.
    Check,
    /// To issue a permit.
    Peek,
    /// To wait for the end.
    Wait,
}

impl Watchdog {
    fn deadline(self) -> Duration {
        self.checked.saturating_add(self.within)
    }
}

impl LeaseCell {
    pub(in crate::driver) fn new(
        status: Arc<SharedStatus>,
        lease: LeaseName,
        token: Epoch,
        cluster_id: ClusterId,
    ) -> Self {
        Self {
            status,
            lease,
            token,
            cluster_id,
            cause: OnceLock::new(),
            usage: Mutex::default(),
            ended: Notify::new(),
        }
    }

    pub(crate) fn lease(&self) -> &LeaseName {
        &self.lease
    }

    pub(crate) fn token(&self) -> Epoch {
        self.token
    }

    pub(crate) fn cluster_id(&self) -> ClusterId {
        self.cluster_id
    }

    pub(crate) fn is_invalid(&self) -> bool {
        self.cause().is_some()
    }

    /// The first reason for which the handle was invalidated.
    pub(crate) fn cause(&self) -> Option<EndCause> {
        self.cause.get().copied()
    }

    /// Invalidates the handle permanently.
    pub(crate) fn invalidate(&self, cause: EndCause) {
        let published = self.status.lock();
        self.invalidate_locked(&published, cause);
    }

    /// Invalidates the handle, and records that no work relies on its permits any more.
    pub(crate) fn finish(&self) {
        let published = self.status.lock();
        self.invalidate_locked(&published, EndCause::Released);
        self.usage().permitted_until = Duration::ZERO;
    }

    /// Until when the owner may be working under a permit, on the `boot` clock. That no longer
    /// grows once the handle is invalid. A watchdog limits only the permits that are issued after
    /// it has been set.
    pub(in crate::driver) fn in_use_until(&self) -> Duration {
        let _published = self.status.lock();
        self.usage().permitted_until
    }

    fn invalidate_locked(&self, _lock: &MutexGuard<'_, Published>, cause: EndCause) {
        self.cause.get_or_init(|| cause);
        self.ended.notify_waiters();
    }

    /// How long the lease stays valid without further vouchers. After the first `None`, the result
    /// is always `None`.
    pub(crate) fn remaining(&self) -> Option<Duration> {
        self.read(Purpose::Wait)
    }

    /// Like [`remaining`](Self::remaining), but also resets the watchdog. For the lease's owner.
    pub(crate) fn check(&self) -> Option<Duration> {
        self.read(Purpose::Check).inspect(|_| self.note_check(false))
    }

    /// Like [`check`](Self::check), but leaves the watchdog alone.
    pub(crate) fn peek(&self) -> Option<Duration> {
        self.read(Purpose::Peek).inspect(|_| self.note_check(true))
    }

    /// Tells a test network, which may aim a fault at this moment.
    #[cfg_attr(not(feature = "testing"), expect(unused_variables, reason = "only tests read it"))]
    fn note_check(&self, is_peek: bool) {
        #[cfg(feature = "testing")]
        if let Some(host) = &self.status.virtual_host {
            host.on_lease_check(is_peek);
        }
    }

    fn read(&self, purpose: Purpose) -> Option<Duration> {
        let mut published = self.status.lock();
        let now = published.read(&self.status.clocks);
        let mut until = published.until;
        let mut usage = self.usage();
        if let Some(watchdog) = &mut usage.watchdog {
            // A check that comes too late must not revive the lease.
            if purpose == Purpose::Check && now.boot < watchdog.deadline() {
                watchdog.checked = now.boot;
            }
            until.boot = until.boot.min(watchdog.deadline());
        }
        if self.is_invalid() || until.passed_on_either(now) {
            // Record the expiry, so that a later deadline cannot revive this lease.
            let is_renewed = !published.until.passed_on_either(now);
            let cause = if is_renewed { EndCause::NotChecked } else { EndCause::NotRenewed };
            self.invalidate_locked(&published, cause);
            return None;
        }
        let left = until.boot.saturating_sub(now.boot).min(until.raw.saturating_sub(now.raw));
        if purpose != Purpose::Wait {
            usage.permitted_until = usage.permitted_until.max(now.boot + left);
        }
        Some(left)
    }

    /// From now on, the lease ends if the owner does not check it at least once every `within`.
    pub(crate) fn end_unless_checked(&self, within: Duration) {
        let mut published = self.status.lock();
        let checked = published.read(&self.status.clocks).boot;
        self.usage().watchdog = Some(Watchdog { within, checked });
    }

    /// When the lease ends unless its owner checks it, on the `boot` clock.
    pub(in crate::driver) fn watchdog_deadline(&self) -> Option<Duration> {
        let _published = self.status.lock();
        self.usage().watchdog.map(Watchdog::deadline)
    }

    fn usage(&self) -> MutexGuard<'_, Usage> {
        self.usage.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Waits until the lease has ended.
    pub(crate) async fn ended(&self) {
        loop {
            let ended = self.ended.notified();
            tokio::pin!(ended);
            // From here on, no notification is missed.
            ended.as_mut().enable();
            let Some(remaining) = self.remaining() else { return };
            // The timeout detects the expiry even if the task is late in announcing it.
            _ = self.status.wait(remaining, ended).await;
        }
    }
}
