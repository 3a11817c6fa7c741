//! Runs the handler in tasks of their own, so that it can neither hold up nor crash the participant.

use std::sync::Arc;
use std::task::Poll;

use tokio::sync::futures::Notified;
use tokio::sync::{Notify, oneshot};

use crate::spawner::Spawner;

/// A call of the handler. Dropping this drops its future.
#[derive(Debug)]
pub(super) struct Call<T> {
    /// A panic closes this without a value.
    result: oneshot::Receiver<T>,
}

impl<T> Call<T> {
    /// The result once the call has ended, which is `None` unless it has returned.
    pub(super) fn try_take(&mut self) -> Poll<Option<T>> {
        match self.result.try_recv() {
            Ok(result) => Poll::Ready(Some(result)),
            Err(oneshot::error::TryRecvError::Empty) => Poll::Pending,
            Err(oneshot::error::TryRecvError::Closed) => Poll::Ready(None),
        }
    }
}

pub(super) struct Tasks {
    /// It catches the panics of its tasks.
    spawner: Spawner,
    ended: Arc<Notify>,
}

impl Tasks {
    pub(super) fn new(spawner: Spawner) -> Self {
        Self { spawner, ended: Arc::default() }
    }

    pub(super) fn spawn<T: Send + 'static>(
        &self,
        future: impl Future<Output = T> + Send + 'static,
    ) -> Call<T> {
        let ((sender, result), ended) = (oneshot::channel(), self.ended.clone());
        (self.spawner)(Box::pin(async move {
            let mut notice = EndNotice(Some(ended));
            // Declared last, so that a panic closes the channel before the participant wakes.
            let mut sender = sender;
            let value = tokio::select! {
                biased;
                () = sender.closed() => return notice.cancel(),
                value = future => value,
            };
            // The participant may have stopped waiting.
            _ = sender.send(value);
        }));
        Call { result }
    }

    /// Waits until some call has ended since the last wait. Cancel safe.
    pub(super) fn ended(&self) -> Notified<'_> {
        self.ended.notified()
    }
}

/// Wakes the participant when it is dropped, and so also after a panic.
struct EndNotice(Option<Arc<Notify>>);

impl EndNotice {
    fn cancel(&mut self) {
        self.0 = None;
    }
}

impl Drop for EndNotice {
    fn drop(&mut self) {
        if let Some(ended) = &self.0 {
            ended.notify_one();
        }
    }
}
