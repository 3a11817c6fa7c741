//! Runs the handler in tasks of their own, so that it can neither hold up nor crash the participant.

use std::future::poll_fn;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::pin::pin;
use std::sync::Arc;
use std::task::Poll;

use tokio::sync::futures::Notified;
use tokio::sync::{Notify, oneshot};

use crate::shards::Spawner;

/// A call of the handler. Dropping this drops its future.
#[derive(Debug)]
pub(super) struct Call<T> {
    /// `None` is the result of a panic.
    result: oneshot::Receiver<Option<T>>,
}

impl<T> Call<T> {
    /// The result once the call has ended, which is `None` unless it has returned.
    pub(super) fn try_take(&mut self) -> Poll<Option<T>> {
        match self.result.try_recv() {
            Ok(result) => Poll::Ready(result),
            Err(oneshot::error::TryRecvError::Empty) => Poll::Pending,
            Err(oneshot::error::TryRecvError::Closed) => Poll::Ready(None),
        }
    }
}

pub(super) struct Tasks {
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
        let ((mut sender, result), ended) = (oneshot::channel(), self.ended.clone());
        (self.spawner)(Box::pin(async move {
            let value = tokio::select! {
                biased;
                () = sender.closed() => return,
                value = catch_panic(future) => value,
            };
            // The participant may have stopped waiting.
            _ = sender.send(value);
            ended.notify_one();
        }));
        Call { result }
    }

    /// Waits until some call has ended since the last wait. Cancel safe.
    pub(super) fn ended(&self) -> Notified<'_> {
        self.ended.notified()
    }
}

async fn catch_panic<T>(future: impl Future<Output = T>) -> Option<T> {
    let mut future = pin!(future);
    poll_fn(|cx| {
        catch_unwind(AssertUnwindSafe(|| future.as_mut().poll(cx).map(Some)))
            .unwrap_or(Poll::Ready(None))
    })
    .await
}
