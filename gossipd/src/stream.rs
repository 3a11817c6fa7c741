//! Answers that go on for as long as the other side reads: events, pictures, leases.

use std::convert::Infallible;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};

use axum::body::{Body, Bytes};
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse as _, Response};
use hyper::body::Frame;
use tokio::sync::{Semaphore, mpsc};

use crate::answer::Problem;

/// How many readers there may be at a time.
pub(crate) const STREAMS_MAX: usize = 128;

/// The open end of an answer.
#[derive(Debug)]
pub(crate) struct Out(mpsc::Sender<Bytes>);

impl Out {
    /// Sends some bytes, once those before are under way. False if nobody reads any more.
    pub(crate) async fn send(&self, bytes: impl Into<Bytes>) -> bool {
        self.0.send(bytes.into()).await.is_ok()
    }

    /// Waits until nobody reads any more: the other side has closed the connection, or was cut off as it did not read.
    pub(crate) async fn closed(&self) {
        self.0.closed().await;
    }
}

/// Answers a reader with what `write` sends, until it returns. It has to return when [`Out::closed`] does, and when the node has stopped.
///
/// # Errors
///
/// If there are too many readers already.
pub(crate) fn answer<W, F>(
    streams: &Arc<Semaphore>,
    content_type: &'static str,
    write: W,
) -> Result<Response, Problem>
where
    W: FnOnce(Out) -> F,
    F: Future<Output = ()> + Send + 'static,
{
    let permit = streams.clone().try_acquire_owned().map_err(|_| {
        let message =
            format!("{STREAMS_MAX} streams are open already: close some, or let one reader tell the others");
        Problem::new(StatusCode::SERVICE_UNAVAILABLE, "streams", message)
    })?;
    Ok(open(content_type, |out| {
        let writing = write(out);
        async move {
            writing.await;
            drop(permit);
        }
    }))
}

/// The same for whoever must not be refused because of readers.
pub(crate) fn open<W, F>(content_type: &'static str, write: W) -> Response
where
    W: FnOnce(Out) -> F,
    F: Future<Output = ()> + Send + 'static,
{
    let (out, sent) = mpsc::channel(1);
    tokio::spawn(write(Out(out)));
    let headers = [(header::CONTENT_TYPE, content_type), (header::CACHE_CONTROL, "no-store")];
    (headers, Body::new(Sent(sent))).into_response()
}

/// The body of such an answer.
struct Sent(mpsc::Receiver<Bytes>);

impl hyper::body::Body for Sent {
    type Data = Bytes;
    type Error = Infallible;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, Infallible>>> {
        self.0.poll_recv(cx).map(|bytes| bytes.map(|bytes| Ok(Frame::data(bytes))))
    }
}
