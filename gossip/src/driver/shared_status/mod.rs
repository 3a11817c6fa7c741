//! State that the task shares with lease handles: until when this node is in quorum, and which
//! handles are invalid.
//!
//! A handle cannot ask the task whether its lease is valid, because the lease could expire while
//! the request is queued or the task waits for a CPU. So the task publishes a deadline, which each
//! check compares with the clocks. All checks take one lock, so once a thread has seen a lease
//! expire, no other thread sees it as valid (T1, T2).

mod end_cause;
mod lease_cell;

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio::runtime::Handle;
use tokio::time::{Timeout, timeout};

pub use self::end_cause::EndCause;
pub(crate) use self::lease_cell::LeaseCell;
use super::clock::Clocks;
use super::state_feed::StateFeed;
use crate::core::Now;
use crate::core::driver_api::{Clock, Moment, QuorumStatus, StorageState, VoterContact};

/// The shared state; one per node.
#[derive(Debug)]
pub(crate) struct SharedStatus {
    /// The task's clocks. The deadline is meaningful only relative to their origin.
    clocks: Clocks,
    /// The runtime whose timers wake lease owners. `None` means the owner's own runtime.
    timers: Option<Handle>,
    published: Mutex<Published>,
    /// The members' key/value state.
    pub(crate) state: StateFeed,
    /// The host of a test network, which may aim a fault at the check of a lease.
    #[cfg(feature = "testing")]
    virtual_host: Option<std::sync::Arc<dyn super::platform::VirtualHost>>,
}

#[derive(Debug, Default)]
struct Published {
    until: Moment,
    quorum_status: QuorumStatus,
    storage: StorageState,
    voter_contact: VoterContact,
    clock: Option<Clock>,
    /// The latest clock reading of any handle. It is used if the clocks appear to go back, so that
    /// no lease revives (V6).
    last_read: Moment,
}

impl SharedStatus {
    pub(crate) fn new(timers: Option<Handle>, clocks: Clocks) -> Self {
        Self {
            clocks,
            timers,
            published: Mutex::default(),
            state: StateFeed::default(),
            #[cfg(feature = "testing")]
            virtual_host: None,
        }
    }

    #[cfg(feature = "testing")]
    pub(crate) fn on(self, platform: &super::platform::Platform) -> Self {
        Self { virtual_host: platform.virtual_host.clone(), ..self }
    }

    #[cfg(feature = "testing")]
    pub(crate) fn virtual_host(&self) -> Option<&dyn super::platform::VirtualHost> {
        self.virtual_host.as_deref()
    }

    pub(crate) fn clocks(&self) -> Clocks {
        self.clocks.clone()
    }

    /// Publishes the quorum status and the lease deadline. The task calls this after invalidating
    /// the handles of all leases that have ended, and before it sends anything.
    pub(super) fn publish(&self, quorum_status: QuorumStatus, until: Moment) {
        let mut published = self.lock();
        published.quorum_status = quorum_status;
        published.until = until;
    }

    pub(super) fn publish_storage(&self, storage: StorageState) {
        self.lock().storage = storage;
    }

    pub(super) fn publish_voter_contact(&self, contact: VoterContact) {
        self.lock().voter_contact = contact;
    }

    pub(super) fn publish_clock(&self, clock: Clock) {
        self.lock().clock = Some(clock);
    }

    /// Clears the deadlines and the cluster time when the task ends, because nothing updates them
    /// any more.
    pub(super) fn close(&self) {
        let mut published = self.lock();
        published.until = Moment::default();
        published.clock = None;
        published.voter_contact = VoterContact::default();
    }

    /// The estimate of the cluster time, and a clock reading to evaluate it with.
    pub(crate) fn clock(&self) -> Option<(Clock, Now)> {
        let clock = self.lock().clock?;
        Some((clock, self.clocks.now()))
    }

    /// The current quorum status. It is checked against the clocks, because the task may be late in
    /// publishing a change.
    pub(crate) fn quorum_status(&self) -> QuorumStatus {
        let mut published = self.lock();
        let now = published.read(&self.clocks);
        match published.quorum_status {
            QuorumStatus::InQuorum if published.until.passed_on_either(now) => {
                QuorumStatus::Isolated
            }
            quorum_status => quorum_status,
        }
    }

    /// Whether the node knows of voters, and is not in contact with them now.
    pub(crate) fn is_cut_off(&self) -> bool {
        self.judge_contact(VoterContact::is_cut_off)
    }

    /// Whether the node's view is current now, or it knows of no voters.
    pub(crate) fn has_current_view(&self) -> bool {
        self.judge_contact(VoterContact::has_current_view)
    }

    fn judge_contact(&self, judge: fn(VoterContact, Duration, QuorumStatus) -> bool) -> bool {
        let quorum_status = self.quorum_status();
        let mut published = self.lock();
        let now = published.read(&self.clocks);
        judge(published.voter_contact, now.boot, quorum_status)
    }

    /// How long the node stays in quorum without further vouchers. `None` if it is not in quorum.
    pub(crate) fn quorum_left(&self) -> Option<Duration> {
        let mut published = self.lock();
        let now = published.read(&self.clocks);
        let until = published.until;
        let left = until.boot.saturating_sub(now.boot).min(until.raw.saturating_sub(now.raw));
        (published.quorum_status == QuorumStatus::InQuorum && !left.is_zero()).then_some(left)
    }

    pub(crate) fn storage(&self) -> StorageState {
        self.lock().storage
    }

    /// Reads the clocks for the core. The reading also applies to all handles (V6).
    pub(crate) fn now(&self) -> Now {
        let now = self.clocks.now();
        let mut published = self.lock();
        published.last_read = published.last_read.latest(now.into());
        now
    }

    /// Applies a timeout to a future, on the runtime in `timers`.
    pub(crate) fn wait<F: Future>(&self, longest: Duration, wait: F) -> Timeout<F> {
        let _timers = self.timers.as_ref().map(Handle::enter);
        timeout(longest, wait)
    }

    fn lock(&self) -> MutexGuard<'_, Published> {
        // A panic cannot leave these fields half changed.
        self.published.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Published {
    fn read(&mut self, clocks: &Clocks) -> Moment {
        self.last_read = self.last_read.latest(clocks.moment());
        self.last_read
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use crate::lease::{ClusterId, Epoch, LeaseName};

    fn status(until: Duration) -> (Arc<SharedStatus>, LeaseCell) {
        let status = Arc::new(SharedStatus::new(None, Clocks::start()));
        let cell = cell(&status);
        status.publish(QuorumStatus::InQuorum, Moment { boot: until, raw: until });
        (status, cell)
    }

    fn cell(status: &Arc<SharedStatus>) -> LeaseCell {
        let lease = LeaseName::new("db").expect("a name");
        LeaseCell::new(status.clone(), lease, Epoch::FIRST.next(), ClusterId(1))
    }

    const FAR: Duration = Duration::from_hours(1);

    #[test]
    fn a_lease_expires_by_either_clock() {
        let late = Moment { boot: FAR, raw: Duration::ZERO };
        let late_raw = Moment { boot: Duration::ZERO, raw: FAR };
        for now in [late, late_raw, Now::from(FAR).into()] {
            let (status, cell) = status(FAR);
            assert!(cell.remaining().is_some_and(|remaining| remaining <= FAR));
            assert!(status.quorum_left().is_some_and(|left| left <= FAR));
            status.lock().last_read = now;
            assert!(cell.remaining().is_none());
            assert!(status.quorum_left().is_none());
            status.lock().last_read = Moment::default();
            assert!(cell.remaining().is_none(), "expiry is final");
        }
    }

    #[test]
    fn a_later_deadline_does_not_revive_an_expired_lease() {
        let (status, first) = status(Duration::ZERO);
        assert!(first.remaining().is_none());
        assert_eq!(status.quorum_status(), QuorumStatus::Isolated);
        status.publish(QuorumStatus::InQuorum, Now::from(FAR).into());
        assert!(first.remaining().is_none());
        assert_eq!(status.quorum_status(), QuorumStatus::InQuorum);
        assert!(cell(&status).remaining().is_some(), "a new grant has a new cell");
    }

    /// `remaining` does not reset the watchdog.
    #[test]
    fn the_watchdog_ends_a_lease_unless_it_is_checked_in_time() {
        let (status, cell) = status(FAR);
        let within = FAR / 10;
        cell.end_unless_checked(within);
        let pass = || {
            let mut published = status.lock();
            published.last_read = published.last_read.plus(within * 2 / 3);
        };
        for _ in 0..3 {
            pass();
            assert!(
                cell.remaining().is_some_and(|left| left <= within / 2),
                "before it has checked"
            );
            assert!(cell.check().is_some_and(|left| left > within / 2 && left <= within));
        }
        pass();
        assert!(cell.remaining().is_some());
        pass();
        assert!(cell.check().is_none(), "too late");
        cell.end_unless_checked(FAR);
        assert!(cell.check().is_none(), "expiry is final");
    }

    /// V6: every reading counts, even if the clocks seem to go back afterwards.
    #[test]
    fn a_clock_reading_for_the_core_applies_to_all_handles() {
        let (status, _) = status(FAR);
        let read = status.now();
        assert!(status.lock().last_read.boot >= read.boot);
    }

    #[tokio::test]
    async fn the_end_is_detected_by_the_clock_or_by_notification() {
        let (first_status, by_clock) = status(Duration::ZERO);
        let soon = first_status.now();
        first_status
            .publish(QuorumStatus::InQuorum, Moment::from(soon).plus(Duration::from_millis(20)));
        by_clock.ended().await;
        assert!(by_clock.is_invalid());
        let (_, notified) = status(FAR);
        tokio::join!(notified.ended(), async { notified.invalidate(EndCause::Released) });
    }
}
