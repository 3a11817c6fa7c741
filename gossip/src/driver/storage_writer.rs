//! Writes to the storage without holding up the task: one write at a time, on a thread of its own.

use std::future::Future;
use std::pin::Pin;
use std::task::{Context, Poll};

use tokio::sync::oneshot;

use super::error::StorageError;
use super::storage::Storage;
use crate::core::quorum::Durable;
use crate::driver::disk_thread::Worker;
use crate::{Incarnation, StorageId};

/// What a write returns: the storage, and the outcome. If the write was to begin a life, that includes its incarnation.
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
    state: State,
    worker: Option<Worker>,
}

/// The storage, or the write that is using it.
#[derive(Debug)]
enum State {
    /// There is no storage.
    None,
    /// The storage was lost with a thread that panicked.
    Lost,
    Idle(Box<Storage>),
    Writing(oneshot::Receiver<Written>),
}

impl StorageWriter {
    pub(super) fn new(opened: Option<Opened>) -> Self {
        match opened {
            Some(Opened { storage, worker }) => {
                Self { state: State::Idle(Box::new(storage)), worker: Some(worker) }
            }
            None => Self { state: State::None, worker: None },
        }
    }

    /// Whether a write can begin.
    pub(super) fn is_idle(&self) -> bool {
        matches!(self.state, State::Idle(_))
    }

    /// The state that was written last. Empty without a storage, and while a write is under way.
    pub(super) fn durable(&self) -> Durable {
        match &self.state {
            State::Idle(storage) => storage.durable().clone(),
            State::None | State::Lost | State::Writing(_) => Durable::default(),
        }
    }

    /// Begins a write. The core asks for one at a time.
    pub(super) fn begin(&mut self, durable: Durable) {
        self.write(|storage| storage.keep(durable).map(|()| None));
    }

    /// Has the thread write, if the storage is idle. A disk can take its time, and other tasks must not wait for it. Returns
    /// whether the write has begun.
    fn write(
        &mut self,
        write: impl FnOnce(&mut Storage) -> Result<Option<Incarnation>, StorageError> + Send + 'static,
    ) -> bool {
        match (std::mem::replace(&mut self.state, State::Lost), &self.worker) {
            (State::Idle(mut storage), Some(worker)) => {
                self.state = State::Writing(worker.run(move || {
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

    /// Whether the write under way has succeeded, once that is known.
    pub(super) fn poll(&mut self, cx: &mut Context<'_>) -> Poll<bool> {
        self.poll_outcome(cx).map(|outcome| outcome.is_ok())
    }

    /// The outcome of the write under way, once it is known.
    fn poll_outcome(&mut self, cx: &mut Context<'_>) -> Poll<Result<Option<Incarnation>, Failed>> {
        let State::Writing(write) = &mut self.state else { return Poll::Pending };
        match Pin::new(write).poll(cx) {
            Poll::Pending => Poll::Pending,
            Poll::Ready(Ok((storage, outcome))) => {
                self.state = State::Idle(storage);
                if let Err(error) = &outcome {
                    let source = std::error::Error::source(error).map(ToString::to_string);
                    tracing::error!(%error, source, "gossip.storage_failed");
                }
                Poll::Ready(outcome.map_err(Failed::Storage))
            }
            Poll::Ready(Err(_)) => {
                self.state = State::Lost;
                Poll::Ready(Err(Failed::Lost))
            }
        }
    }

    /// Waits for the write under way, if there is one, and returns whether it succeeded.
    pub(super) async fn settle(&mut self) -> Option<bool> {
        if matches!(self.state, State::Writing(_)) {
            return Some(self.outcome().await.is_ok());
        }
        None
    }

    /// Begins another life above `seen`, and writes it to the disk if there is one. A disk that has been rewound also
    /// gets another storage id (I3). If the caller stops waiting, the write goes on, and the next call returns that life.
    pub(super) async fn next_incarnation(
        &mut self,
        seen: Incarnation,
        rewound: bool,
    ) -> Result<NextIncarnation, Failed> {
        if matches!(self.state, State::Writing(_))
            && let Ok(Some(incarnation)) = self.outcome().await
        {
            return self.begun(incarnation);
        }
        if matches!(self.state, State::None) {
            return Ok(NextIncarnation { incarnation: seen.next(), storage: None });
        }
        let begun = self.write(move |storage| match rewound {
            true => storage.renounce(seen.get()).map(Some),
            false => storage.next_incarnation(seen.get()).map(Some),
        });
        if !begun {
            // The lost storage cannot record another life. The next start from this disk would repeat the incarnation,
            // and look as if the disk had been rewound (I3).
            return Err(Failed::Lost);
        }
        let begun = self.outcome().await?;
        self.begun(begun.ok_or(Failed::Lost)?)
    }

    /// Waits for the write under way.
    async fn outcome(&mut self) -> Result<Option<Incarnation>, Failed> {
        std::future::poll_fn(|cx| self.poll_outcome(cx)).await
    }

    /// A life whose incarnation is on the disk.
    fn begun(&self, incarnation: Incarnation) -> Result<NextIncarnation, Failed> {
        let State::Idle(storage) = &self.state else { return Err(Failed::Lost) };
        Ok(NextIncarnation { incarnation, storage: Some(storage.id()) })
    }
}

/// What the next life begins with.
#[derive(Debug)]
pub(super) struct NextIncarnation {
    pub(super) incarnation: Incarnation,
    /// The id of the disk that the life runs from, if there is one.
    pub(super) storage: Option<StorageId>,
}

/// Why no further life can begin.
#[derive(Debug)]
pub(super) enum Failed {
    /// The storage was lost with the thread that was writing to it.
    Lost,
    /// The storage reported an error.
    Storage(StorageError),
}
