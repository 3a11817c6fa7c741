//! Writes to the storage without blocking the task: one write at a time, on a dedicated thread.

use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, ready};
use std::time::Duration;

use tokio::sync::oneshot;

use super::error::{StopReason, StorageError};
use super::storage::Storage;
use crate::Incarnation;
use crate::core::driver_api::{Durable, StorageId};
use crate::core::{Node as Core, Now};
use crate::driver::disk_thread::Worker;
use crate::log;

/// The time from a failed write to the next attempt. With more, a single failure could let the
/// vouchers of a default lease expire. Less keeps a broken disk busier.
const RETRY_INTERVAL: Duration = Duration::from_millis(250);
/// How often the write of a new incarnation is retried, which makes 10 s. The node answers nothing
/// meanwhile, so after that it is better that it stops and says why.
const INCARNATION_RETRIES: u32 = 40;

/// The result of a write: the storage, and the new incarnation if the write started one.
type Written = (Box<Storage>, Result<Option<Incarnation>, StorageError>);

/// An open storage, and the thread that writes to it.
#[derive(Debug)]
pub(crate) struct Opened {
    pub(crate) storage: Storage,
    pub(crate) worker: Worker,
}

/// The storage of a node, if it has one.
#[derive(Debug)]
pub(super) struct StorageWriter {
    state: StorageSlot,
    worker: Option<Worker>,
    /// Whether the last write has failed. Only the first of a series is logged.
    is_failing: bool,
    retry_at: Option<Duration>,
}

/// The storage, or the write that is using it.
#[derive(Debug)]
enum StorageSlot {
    None,
    /// The storage was lost with a thread that panicked.
    Lost,
    Idle(Box<Storage>),
    Writing(oneshot::Receiver<Written>),
}

impl StorageWriter {
    pub(super) fn new(opened: Option<Opened>) -> Self {
        let (state, worker) = match opened {
            Some(Opened { storage, worker }) => {
                (StorageSlot::Idle(Box::new(storage)), Some(worker))
            }
            None => (StorageSlot::None, None),
        };
        Self { state, worker, is_failing: false, retry_at: None }
    }

    /// Passes the outcome of a write to the core, and schedules the retry of a failed one.
    pub(super) fn handle_written(&mut self, core: &mut Core, now: Now, succeeded: bool) {
        core.handle_written(now, succeeded);
        // A lost storage would never complete the retry.
        self.retry_at = (!succeeded && self.is_idle()).then_some(now.boot + RETRY_INTERVAL);
    }

    /// When to call [`handle_timeout`](Self::handle_timeout).
    pub(super) fn due(&self) -> Option<Duration> {
        self.retry_at
    }

    pub(super) fn handle_timeout(&mut self, core: &mut Core, now: Now) {
        if self.retry_at.is_some_and(|at| at <= now.boot) {
            self.retry_at = None;
            core.retry_write(now);
        }
    }

    /// Whether a write can begin.
    pub(super) fn is_idle(&self) -> bool {
        matches!(self.state, StorageSlot::Idle(_))
    }

    /// The state that was written last. Empty without a storage, and during a write.
    pub(super) fn durable(&self) -> Durable {
        match &self.state {
            StorageSlot::Idle(storage) => storage.durable().clone(),
            StorageSlot::None | StorageSlot::Lost | StorageSlot::Writing(_) => Durable::default(),
        }
    }

    /// Begins a write. The core asks for one at a time.
    pub(super) fn begin(&mut self, durable: Durable) {
        self.write(|storage| storage.store(durable).map(|()| None));
    }

    /// Starts a write on the disk thread if the storage is idle. Returns whether it started.
    fn write(
        &mut self,
        write: impl FnOnce(&mut Storage) -> Result<Option<Incarnation>, StorageError> + Send + 'static,
    ) -> bool {
        match (std::mem::replace(&mut self.state, StorageSlot::Lost), &self.worker) {
            (StorageSlot::Idle(mut storage), Some(worker)) => {
                self.state = StorageSlot::Writing(worker.run(move || {
                    let outcome = write(&mut storage);
                    (storage, outcome)
                }));
                true
            }
            (other, _) => {
                self.state = other;
                false
            }
        }
    }

    /// Polls the current write, and returns whether it succeeded.
    pub(super) fn poll(&mut self, cx: &mut Context<'_>) -> Poll<bool> {
        self.poll_outcome(cx).map(|outcome| outcome.is_ok())
    }

    fn poll_outcome(
        &mut self,
        cx: &mut Context<'_>,
    ) -> Poll<Result<Option<Incarnation>, StopReason>> {
        let StorageSlot::Writing(write) = &mut self.state else { return Poll::Pending };
        let Ok((storage, outcome)) = ready!(Pin::new(write).poll(cx)) else {
            // The disk thread panicked while it owned the storage.
            self.state = StorageSlot::Lost;
            return Poll::Ready(Err(StopReason::Lost));
        };
        self.state = StorageSlot::Idle(storage);
        match &outcome {
            Err(error) if !self.is_failing => {
                let source = std::error::Error::source(error).map(ToString::to_string);
                let error = error.to_string();
                log::defer(move || tracing::error!(%error, source, "gossip.storage_failed"));
            }
            Ok(_) if self.is_failing => {
                log::defer(move || tracing::info!("gossip.storage_recovered"));
            }
            _ => {}
        }
        self.is_failing = outcome.is_err();
        Poll::Ready(outcome.map_err(|error| StopReason::Storage(Arc::new(error))))
    }

    /// Waits for the current write, if any, and releases the storage.
    pub(super) async fn close(mut self) {
        if matches!(self.state, StorageSlot::Writing(_)) {
            // The node stops whatever the outcome, and a storage error has been logged.
            _ = self.outcome().await;
        }
    }

    /// Starts an incarnation above `seen`, and persists it if there is a storage. Rolled-back
    /// storage also gets a new id (I3). If the future is dropped, the write continues, and the next
    /// call returns that incarnation.
    pub(super) async fn next_incarnation(
        &mut self,
        seen: Incarnation,
        rolled_back: bool,
    ) -> Result<NextIncarnation, StopReason> {
        if matches!(self.state, StorageSlot::Writing(_))
            && let Ok(Some(incarnation)) = self.outcome().await
        {
            return self.begun(incarnation);
        }
        if matches!(self.state, StorageSlot::None) {
            return Ok(NextIncarnation { incarnation: seen.next(), storage: None });
        }
        let begun = self.write(move |storage| match rolled_back {
            true => storage.reset_after_rollback(seen.get()).map(Some),
            false => storage.next_incarnation(seen.get()).map(Some),
        });
        if !begun {
            // The incarnation cannot be recorded. The next start would repeat it, and the storage
            // would look rolled back (I3).
            return Err(StopReason::Lost);
        }
        let begun = self.outcome().await?;
        self.begun(begun.ok_or(StopReason::Lost)?)
    }

    /// Like [`next_incarnation`](Self::next_incarnation), but outlasts a passing error.
    pub(super) async fn next_incarnation_with_retries(
        &mut self,
        seen: Incarnation,
        rolled_back: bool,
    ) -> Result<NextIncarnation, StopReason> {
        for _ in 0..INCARNATION_RETRIES {
            match self.next_incarnation(seen, rolled_back).await {
                Err(StopReason::Storage(error)) if matches!(*error, StorageError::Io { .. }) => {}
                outcome => return outcome,
            }
            tokio::time::sleep(RETRY_INTERVAL).await;
        }
        self.next_incarnation(seen, rolled_back).await
    }

    async fn outcome(&mut self) -> Result<Option<Incarnation>, StopReason> {
        std::future::poll_fn(|cx| self.poll_outcome(cx)).await
    }

    /// Adds the storage id to an incarnation that has been persisted.
    fn begun(&self, incarnation: Incarnation) -> Result<NextIncarnation, StopReason> {
        let StorageSlot::Idle(storage) = &self.state else { return Err(StopReason::Lost) };
        Ok(NextIncarnation { incarnation, storage: Some(storage.id()) })
    }
}

/// The number and storage id of a new incarnation.
#[derive(Debug)]
pub(super) struct NextIncarnation {
    pub(super) incarnation: Incarnation,
    /// `None` without a storage.
    pub(super) storage: Option<StorageId>,
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use tokio::time::{Instant, sleep};

    use super::*;
    use crate::NodeId;
    use crate::driver::platform::Platform;

    #[tokio::test(start_paused = true)]
    async fn a_new_incarnation_outlasts_a_passing_error_but_not_a_lasting_one() {
        let dir = tempfile::tempdir().expect("a directory");
        let id = NodeId::new("n1").expect("a name");
        let storage = Storage::open(Platform::default(), dir.path(), "c", &id, StorageId([1; 16]));
        let (storage, worker) = (storage.expect("opens"), Worker::Tasks(Platform::default()));
        let mut writer = StorageWriter::new(Some(Opened { storage, worker }));
        let in_the_way = dir.path().join("state.tmp");
        std::fs::create_dir(&in_the_way).expect("made");

        let start = Instant::now();
        let next = writer.next_incarnation_with_retries(Incarnation::FIRST, false).await;
        assert_matches!(next, Err(StopReason::Storage(_)));
        assert_eq!(start.elapsed().as_secs(), 10);

        tokio::spawn(async {
            sleep(Duration::from_secs(2)).await;
            std::fs::remove_dir(in_the_way).expect("removed");
        });
        let next = writer.next_incarnation_with_retries(Incarnation::FIRST, false).await;
        assert_eq!(next.expect("written").incarnation, Incarnation::FIRST.next());
        assert_eq!(start.elapsed().as_secs(), 12);
    }
}
