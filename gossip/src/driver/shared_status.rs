//! What the task and the handles of leases share: until when this node may count itself in quorum, and which handles are dead.
//!
//! A handle must know whether its lease is good without asking the task, because the lease may run out while the
//! request waits in a queue, or the task for a processor. So the task publishes a bound, and each check of a handle
//! compares that bound with the clocks. All checks take one small lock: once one thread has been told that a lease is
//! over, no other thread is told otherwise (T1, T2).

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio::runtime::Handle;
use tokio::sync::Notify;
use tokio::time::{Timeout, timeout};

use super::clock::Clocks;
use crate::core::Clock;
use crate::core::quorum::Moment;
use crate::{Epoch, GenesisId, LeaseName, Now, Standing, StorageState};

/// The shared state; one per node.
#[derive(Debug)]
pub(crate) struct SharedStatus {
    /// The task's own clocks. A bound means nothing on clocks that count from another moment.
    clocks: Clocks,
    /// The runtime whose timers wake the owners of leases. `None` stands for the one that they wait on.
    timers: Option<Handle>,
    published: Mutex<Published>,
}

#[derive(Debug, Default)]
struct Published {
    until: Moment,
    standing: Standing,
    storage: StorageState,
    clock: Option<Clock>,
    /// The latest reading that any handle has taken. If the clocks seem to go back, it stands in for them, so that no
    /// lease revives (V6).
    seen: Moment,
}

impl SharedStatus {
    pub(crate) fn new(timers: Option<Handle>, clocks: Clocks) -> Self {
        Self { clocks, timers, published: Mutex::default() }
    }

    pub(crate) fn clocks(&self) -> Clocks {
        self.clocks.clone()
    }

    /// Publishes the node's standing, and until when its leases are good. The task calls this once the handles of all
    /// leases that have ended are dead, and before it sends anything.
    pub(super) fn publish(&self, standing: Standing, until: Moment) {
        let mut published = self.lock();
        (published.standing, published.until) = (standing, until);
    }

    /// Publishes the state of the storage.
    pub(super) fn publish_storage(&self, storage: StorageState) {
        self.lock().storage = storage;
    }

    /// Publishes what is known of the cluster's time.
    pub(super) fn publish_clock(&self, clock: Clock) {
        self.lock().clock = Some(clock);
    }

    /// Withdraws the bound when the task ends: without the task, this node learns of no further vouchers, nor of others' clocks.
    pub(super) fn close(&self) {
        let mut published = self.lock();
        (published.until, published.clock) = (Moment::default(), None);
    }

    /// What is known of the cluster's time, and a reading of the clocks to look at it.
    pub(crate) fn clock(&self) -> Option<(Clock, Now)> {
        let clock = self.lock().clock?;
        Some((clock, self.clocks.now()))
    }

    /// The node's standing at this moment. It takes the clocks into account, since the task may not have found time to
    /// publish a change.
    pub(crate) fn standing(&self) -> Standing {
        let mut published = self.lock();
        let now = published.read(&self.clocks);
        match published.standing {
            Standing::InQuorum if published.until.passed_on_either(now) => Standing::Isolated,
            standing => standing,
        }
    }

    /// How long the node stays in quorum if it hears no voter any more. `None` if it is not.
    pub(crate) fn quorum_left(&self) -> Option<Duration> {
        let mut published = self.lock();
        let now = published.read(&self.clocks);
        let until = published.until;
        let left = until.boot.saturating_sub(now.boot).min(until.raw.saturating_sub(now.raw));
        (published.standing == Standing::InQuorum && !left.is_zero()).then_some(left)
    }

    /// The state of the storage, as the task last published it.
    pub(crate) fn storage(&self) -> StorageState {
        self.lock().storage
    }

    /// Reads the clocks for the core. The reading counts for all handles (V6).
    pub(crate) fn now(&self) -> Now {
        let now = self.clocks.now();
        let mut published = self.lock();
        published.seen = published.seen.latest(now.into());
        now
    }

    /// Waits for at most that long.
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
        self.seen = self.seen.latest(clocks.moment());
        self.seen
    }
}

/// What the task and the owner of one granted lease share.
#[derive(Debug)]
pub(crate) struct LeaseCell {
    board: Arc<SharedStatus>,
    lease: LeaseName,
    token: Epoch,
    genesis: GenesisId,
    /// Changed under the board's lock, and never reset.
    dead: std::sync::atomic::AtomicBool,
    /// Locked only together with the board.
    patience: Mutex<Option<Patience>>,
    ended: Notify,
}

/// How often the owner must check its lease.
#[derive(Debug, Clone, Copy)]
struct Patience {
    within: Duration,
    /// When the owner last did, on the `boot` clock.
    checked: Duration,
}

impl Patience {
    fn over(self) -> Duration {
        self.checked.saturating_add(self.within)
    }
}

impl LeaseCell {
    pub(super) fn new(board: Arc<SharedStatus>, lease: LeaseName, token: Epoch, genesis: GenesisId) -> Self {
        Self {
            board,
            lease,
            token,
            genesis,
            dead: false.into(),
            patience: Mutex::default(),
            ended: Notify::new(),
        }
    }

    pub(crate) fn lease(&self) -> &LeaseName {
        &self.lease
    }

    pub(crate) fn token(&self) -> Epoch {
        self.token
    }

    pub(crate) fn genesis(&self) -> GenesisId {
        self.genesis
    }

    pub(crate) fn is_dead(&self) -> bool {
        self.dead.load(std::sync::atomic::Ordering::Acquire)
    }

    /// Kills the handle, for ever.
    pub(crate) fn kill(&self) {
        let published = self.board.lock();
        self.kill_locked(&published);
    }

    fn kill_locked(&self, _lock: &MutexGuard<'_, Published>) {
        self.dead.store(true, std::sync::atomic::Ordering::Release);
        self.ended.notify_waiters();
    }

    /// How long the lease is still good if no more vouchers arrive, if it is good at this very moment. After one `None`,
    /// the answer is always `None`.
    pub(crate) fn look(&self) -> Option<Duration> {
        self.read(false)
    }

    /// As [`look`](Self::look), for the owner, who thereby shows that it is well.
    pub(crate) fn check(&self) -> Option<Duration> {
        self.read(true)
    }

    fn read(&self, checks: bool) -> Option<Duration> {
        let mut published = self.board.lock();
        let now = published.read(&self.board.clocks);
        let mut until = published.until;
        if let Some(patience) = &mut *self.patience() {
            if checks && now.boot < patience.over() {
                patience.checked = now.boot;
            }
            until.boot = until.boot.min(patience.over());
        }
        if self.is_dead() || until.passed_on_either(now) {
            self.kill_locked(&published);
            return None;
        }
        Some(until.boot.saturating_sub(now.boot).min(until.raw.saturating_sub(now.raw)))
    }

    /// From now on, the lease is over once the owner has not checked it for that long.
    pub(crate) fn end_unless_checked(&self, within: Duration) {
        let mut published = self.board.lock();
        let checked = published.read(&self.board.clocks).boot;
        *self.patience() = Some(Patience { within, checked });
    }

    /// When the lease is over unless its owner checks it, on the `boot` clock.
    pub(super) fn neglected_at(&self) -> Option<Duration> {
        let _published = self.board.lock();
        self.patience().map(Patience::over)
    }

    fn patience(&self) -> MutexGuard<'_, Option<Patience>> {
        self.patience.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Waits until the lease is over.
    pub(crate) async fn ended(&self) {
        loop {
            let ended = self.ended.notified();
            tokio::pin!(ended);
            // From here on, no notification is missed.
            ended.as_mut().enable();
            let Some(remaining) = self.look() else { return };
            // The task may be late to announce the end. The clock is not.
            _ = self.board.wait(remaining, ended).await;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn board(until: Duration) -> (Arc<SharedStatus>, LeaseCell) {
        let board = Arc::new(SharedStatus::new(None, Clocks::start()));
        let grip = grip(&board);
        board.publish(Standing::InQuorum, Moment { boot: until, raw: until });
        (board, grip)
    }

    fn grip(board: &Arc<SharedStatus>) -> LeaseCell {
        let lease = LeaseName::new("db").expect("a name");
        LeaseCell::new(board.clone(), lease, Epoch::GENESIS.next(), GenesisId(1))
    }

    const FAR: Duration = Duration::from_secs(3600);

    #[test]
    fn a_grip_is_good_until_either_clock_says_otherwise() {
        let late = Moment { boot: FAR, raw: Duration::ZERO };
        let late_raw = Moment { boot: Duration::ZERO, raw: FAR };
        for now in [late, late_raw, Now::from(FAR).into()] {
            let (board, grip) = board(FAR);
            assert!(grip.look().is_some_and(|remaining| remaining <= FAR));
            assert!(board.quorum_left().is_some_and(|left| left <= FAR));
            board.lock().seen = now;
            assert!(grip.look().is_none());
            assert!(board.quorum_left().is_none());
            board.lock().seen = Moment::default();
            assert!(grip.look().is_none(), "what was over is over");
        }
    }

    #[test]
    fn what_has_run_out_is_not_revived_by_a_later_bound() {
        let (board, first) = board(Duration::ZERO);
        assert!(first.look().is_none());
        assert_eq!(board.standing(), Standing::Isolated);
        board.publish(Standing::InQuorum, Now::from(FAR).into());
        assert!(first.look().is_none());
        assert_eq!(board.standing(), Standing::InQuorum);
        assert!(grip(&board).look().is_some(), "another grant is another grip");
    }

    /// Whoever only looks does not show that the owner is well.
    #[test]
    fn who_does_not_check_in_time_loses_the_lease_and_who_does_keeps_it() {
        let (board, grip) = board(FAR);
        let within = FAR / 10;
        grip.end_unless_checked(within);
        let pass = || {
            let mut published = board.lock();
            published.seen = published.seen.plus(within * 2 / 3);
        };
        for _ in 0..3 {
            pass();
            assert!(grip.look().is_some_and(|left| left <= within / 2), "before it has checked");
            assert!(grip.check().is_some_and(|left| left > within / 2 && left <= within));
        }
        pass();
        assert!(grip.look().is_some());
        pass();
        assert!(grip.check().is_none(), "too late");
        grip.end_unless_checked(FAR);
        assert!(grip.check().is_none(), "what was over is over");
    }

    /// V6: every reading counts, even if the clocks seem to go back afterwards.
    #[test]
    fn a_reading_for_the_core_is_one_for_all_handles() {
        let (board, _) = board(FAR);
        let read = board.now();
        assert!(board.lock().seen.boot >= read.boot);
    }

    #[tokio::test]
    async fn the_end_is_noticed_by_the_clock_alone_or_when_it_is_told() {
        let (first_board, by_clock) = board(Duration::ZERO);
        let soon = first_board.now();
        first_board.publish(Standing::InQuorum, Moment::from(soon).plus(Duration::from_millis(20)));
        by_clock.ended().await;
        assert!(by_clock.is_dead());
        let (_, told) = board(FAR);
        tokio::join!(told.ended(), async { told.kill() });
    }
}
