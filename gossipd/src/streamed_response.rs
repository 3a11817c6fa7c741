//! Answers that go on for as long as the client reads: events, overviews, pools, leases.

use std::convert::Infallible;
use std::pin::Pin;
use std::task::{Context, Poll};
use std::time::Duration;

use axum::body::{Body, Bytes};
use axum::response::{IntoResponse as _, Response};
use hyper::body::Frame;
use tokio::sync::mpsc;
use tokio::time::{Interval, MissedTickBehavior, interval};

use crate::task::spawn;

/// How long a stream is idle before it sends a keep-alive. The HTML standard suggests this; proxies
/// often time out after 60 s.
const KEEPALIVE_INTERVAL: Duration = Duration::from_secs(15);

/// The sending end of a stream.
#[derive(Debug, Clone)]
pub(crate) struct Out(mpsc::Sender<Bytes>);

impl Out {
    /// Sends some bytes, once those before are under way. False if the client no longer reads.
    pub(crate) async fn send(&self, bytes: impl Into<Bytes>) -> bool {
        self.0.send(bytes.into()).await.is_ok()
    }

    /// Waits until the client no longer reads: the other side has closed the connection, or was cut
    /// off as it did not read.
    pub(crate) async fn closed(&self) {
        self.0.closed().await;
    }
}

/// Answers with what `write` sends, until it returns. It must return when [`Out::closed`] does, and
/// when the node has stopped.
pub(crate) fn open<F: Future<Output = ()> + Send + 'static>(
    content_type: &'static str,
    write: impl FnOnce(Out) -> F,
) -> Response {
    open_with_keepalive(content_type, None, write)
}

/// Like [`open`], and sends `keepalive` whenever the stream has been idle for a while at the end of
/// a line.
pub(crate) fn open_with_keepalive<F: Future<Output = ()> + Send + 'static>(
    content_type: &'static str,
    keepalive: Option<&'static str>,
    write: impl FnOnce(Out) -> F,
) -> Response {
    let (out, chunks) = mpsc::channel(1);
    spawn(write(Out(out)));
    let keepalive = keepalive.map(|text| {
        let mut idle = interval(KEEPALIVE_INTERVAL);
        idle.set_missed_tick_behavior(MissedTickBehavior::Delay);
        idle.reset();
        (idle, text)
    });
    // Without the last header, nginx holds items back until its buffer is full.
    let headers = [
        ("content-type", content_type),
        ("cache-control", "no-store"),
        ("x-accel-buffering", "no"),
    ];
    (headers, Body::new(StreamBody { chunks, keepalive, is_within_line: false })).into_response()
}

struct StreamBody {
    chunks: mpsc::Receiver<Bytes>,
    keepalive: Option<(Interval, &'static str)>,
    is_within_line: bool,
}

impl hyper::body::Body for StreamBody {
    type Data = Bytes;
    type Error = Infallible;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, Infallible>>> {
        let mut chunk = self.chunks.poll_recv(cx);
        if let Poll::Ready(Some(bytes)) = &chunk {
            self.is_within_line = !bytes.ends_with(b"\n");
        }
        let is_within_line = self.is_within_line;
        if let Some((idle, text)) = self.keepalive.as_mut().filter(|_| !is_within_line) {
            match chunk {
                Poll::Ready(_) => idle.reset(),
                Poll::Pending => chunk = idle.poll_tick(cx).map(|_| Some(Bytes::from(*text))),
            }
        }
        chunk.map(|bytes| bytes.map(|bytes| Ok(Frame::data(bytes))))
    }
}

#[cfg(test)]
mod tests {
    use http_body_util::BodyExt as _;
    use tokio::time::{Instant, sleep};

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn only_a_stream_that_is_idle_between_lines_sends_keepalives() {
        for (keepalive, expected) in [
            (Some(":"), &[(10, "a"), (30, "b\n"), (45, ":"), (60, ":"), (70, "c")][..]),
            (None, &[(10, "a"), (30, "b\n"), (70, "c")]),
        ] {
            let start = Instant::now();
            let response = open_with_keepalive("text/plain", keepalive, async |out| {
                for (seconds, text) in [(10, "a"), (20, "b\n"), (40, "c")] {
                    sleep(Duration::from_secs(seconds)).await;
                    out.send(text).await;
                }
            });
            let mut body = response.into_body();
            for &(second, text) in expected {
                let chunk = body
                    .frame()
                    .await
                    .expect("a frame")
                    .expect("no error")
                    .into_data()
                    .expect("data");
                assert_eq!((start.elapsed().as_secs(), chunk), (second, text.into()));
            }
            assert!(body.frame().await.is_none());
        }
    }
}
