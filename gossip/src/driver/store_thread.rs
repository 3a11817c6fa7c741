//! Runs the requests to an external store on a thread of their own, so that TLS, JSON or a blocking
//! client delay no heartbeat.

use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;
use std::{fmt, io, thread};

use tokio::runtime;
use tokio::sync::{Mutex, mpsc};

use super::platform::Platform;
use crate::store::{Store, StoreError, StoreReply, StoreRequest};

/// A [`Store`] of any type.
trait AnyStore: Send {
    fn call(
        &mut self,
        request: StoreRequest,
        timeout: Duration,
    ) -> Pin<Box<dyn Future<Output = StoreReply> + Send + '_>>;
}

impl<S: Store> AnyStore for S {
    fn call(
        &mut self,
        request: StoreRequest,
        timeout: Duration,
    ) -> Pin<Box<dyn Future<Output = StoreReply> + Send + '_>> {
        self.set_timeout(timeout);
        Box::pin(async move {
            let reply = match request {
                StoreRequest::Read => self.read().await.map(StoreReply::Read),
                StoreRequest::Swap { expected, record } => {
                    self.swap(expected.as_ref(), &record).await.map(StoreReply::Swapped)
                }
            };
            reply.unwrap_or_else(StoreReply::Failed)
        })
    }
}

/// The store that a builder was given. Clones of the builder share it.
#[derive(Clone)]
pub(crate) struct SharedStore(Arc<Mutex<dyn AnyStore>>);

impl SharedStore {
    pub(crate) fn new(store: impl Store) -> Self {
        Self(Arc::new(Mutex::new(store)))
    }

    async fn call(self, request: StoreRequest, timeout: Duration) -> StoreReply {
        let call = async { self.0.lock().await.call(request, timeout).await };
        match tokio::time::timeout(timeout, call).await {
            Ok(reply) => reply,
            Err(_) => failed(format_args!("the store has not answered within {timeout:?}")),
        }
    }

    /// In a task of its own, a panic of the store fails only this request.
    async fn call_in_task(self, request: StoreRequest, timeout: Duration) -> StoreReply {
        match tokio::spawn(self.call(request, timeout)).await {
            Ok(reply) => reply,
            Err(error) => failed(format_args!("the client of the store has failed: {error}")),
        }
    }
}

/// A store may hold credentials, so it is not shown.
impl fmt::Debug for SharedStore {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Store")
    }
}

/// The task's end of the thread. The thread ends when this is dropped.
#[derive(Debug)]
pub(crate) struct StoreThread {
    requests: mpsc::Sender<StoreRequest>,
    replies: mpsc::Receiver<StoreReply>,
}

impl StoreThread {
    /// On a virtual host, a task takes the place of the thread.
    pub(crate) async fn start(
        platform: &Platform,
        store: SharedStore,
        timeout: Duration,
    ) -> io::Result<Self> {
        let (requests, pending) = mpsc::channel(1);
        let (done, replies) = mpsc::channel(1);
        if platform.is_virtual() {
            platform
                .spawn(serve(pending, done, move |request| store.clone().call(request, timeout)));
            return Ok(Self { requests, replies });
        }
        let call = move |request| store.clone().call_in_task(request, timeout);
        let (started, has_started) = tokio::sync::oneshot::channel();
        thread::Builder::new().name("gossip-store".to_owned()).spawn(move || {
            // The caller may have stopped waiting.
            match runtime::Builder::new_current_thread().enable_all().build() {
                Ok(runtime) => {
                    _ = started.send(Ok(()));
                    runtime.block_on(serve(pending, done, call));
                }
                Err(error) => _ = started.send(Err(error)),
            }
        })?;
        has_started.await.map_err(io::Error::other)??;
        Ok(Self { requests, replies })
    }

    /// Begins a request. The core makes one at a time, so the channel has room.
    pub(super) fn begin(&self, request: StoreRequest) {
        _ = self.requests.try_send(request);
    }

    pub(super) fn poll(&mut self, cx: &mut Context<'_>) -> Poll<StoreReply> {
        match self.replies.poll_recv(cx) {
            Poll::Ready(Some(reply)) => Poll::Ready(reply),
            Poll::Ready(None) | Poll::Pending => Poll::Pending,
        }
    }
}

fn failed(message: fmt::Arguments<'_>) -> StoreReply {
    StoreReply::Failed(StoreError::new(message))
}

async fn serve<F: Future<Output = StoreReply>>(
    mut requests: mpsc::Receiver<StoreRequest>,
    replies: mpsc::Sender<StoreReply>,
    call: impl Fn(StoreRequest) -> F,
) {
    while let Some(request) = requests.recv().await {
        let reply = tokio::select! {
            biased;
            () = replies.closed() => return,
            reply = call(request) => reply,
        };
        if replies.send(reply).await.is_err() {
            return;
        }
    }
}
