//! A client's connection, with a write timeout and support for half-close.
//!
//! A client that has only closed its sending side (`nc -N`, some health checks) looks like one that
//! has gone, and hyper drops its request. So the end of the input is held back from hyper until a
//! finite answer is written. A stream, or a request for a lease, ends with the input: nothing else
//! shows that its client has gone.

use std::io;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::task::{Context, Poll, ready};
use std::time::Duration;

use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::time::{Sleep, sleep};

/// How long bytes may wait for a client that does not read.
const WRITE_TIMEOUT: Duration = Duration::from_secs(10);
/// How long the agent goes on with a request whose client may have gone.
const HALF_CLOSE_TIMEOUT: Duration = Duration::from_secs(10);

/// The state of a connection's request.
#[derive(Debug, Clone, Default)]
pub(super) struct Answering {
    is_active: Arc<AtomicBool>,
    waits_for_reader: Arc<AtomicBool>,
}

impl Answering {
    pub(super) fn set(&self, answering: bool) {
        self.is_active.store(answering, Ordering::Relaxed);
    }

    /// Sets whether the answer is exempt from the write timeout.
    pub(super) fn set_waits_for_reader(&self, waits: bool) {
        self.waits_for_reader.store(waits, Ordering::Relaxed);
    }
}

#[derive(Debug)]
pub(super) struct Connection<S> {
    stream: S,
    answering: Answering,
    /// Runs while bytes wait to be written.
    write_timer: Option<Pin<Box<Sleep>>>,
    /// Runs from the moment at which the end of the input was first held back.
    half_close_timer: Option<Pin<Box<Sleep>>>,
}

impl<S> Connection<S> {
    pub(super) fn new(stream: S, answering: Answering) -> Self {
        Self { stream, answering, write_timer: None, half_close_timer: None }
    }

    fn wait<T>(
        &mut self,
        cx: &mut Context<'_>,
        outcome: Poll<io::Result<T>>,
    ) -> Poll<io::Result<T>> {
        if outcome.is_ready() || self.answering.waits_for_reader.load(Ordering::Relaxed) {
            self.write_timer = None;
            return outcome;
        }
        let timer = self.write_timer.get_or_insert_with(|| Box::pin(sleep(WRITE_TIMEOUT)));
        timer.as_mut().poll(cx).map(|()| Err(io::ErrorKind::TimedOut.into()))
    }
}

impl<S: AsyncRead + Unpin> AsyncRead for Connection<S> {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        to: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let before = to.filled().len();
        ready!(Pin::new(&mut self.stream).poll_read(cx, to))?;
        let is_busy =
            self.answering.is_active.load(Ordering::Relaxed) || self.write_timer.is_some();
        if to.filled().len() > before || !is_busy {
            return Poll::Ready(Ok(()));
        }
        let timer =
            self.half_close_timer.get_or_insert_with(|| Box::pin(sleep(HALF_CLOSE_TIMEOUT)));
        timer.as_mut().poll(cx).map(Ok)
    }
}

impl<S: AsyncWrite + Unpin> AsyncWrite for Connection<S> {
    fn poll_write(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        let outcome = Pin::new(&mut self.stream).poll_write(cx, bytes);
        if outcome.is_ready() && self.half_close_timer.is_some() {
            // The end of the input may be due now.
            cx.waker().wake_by_ref();
        }
        self.wait(cx, outcome)
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        let outcome = Pin::new(&mut self.stream).poll_flush(cx);
        self.wait(cx, outcome)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(cx)
    }
}

#[cfg(test)]
mod tests {
    use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn a_slow_reader_is_served_and_a_stalled_one_is_disconnected() {
        let (ours, mut theirs) = tokio::io::duplex(16);
        let mut ours = Connection::new(ours, Answering::default());
        let reads = async {
            for _ in 0..4 {
                sleep(WRITE_TIMEOUT * 9 / 10).await;
                theirs.read_exact(&mut [0; 16]).await.expect("there is more");
            }
        };
        let (written, ()) = tokio::join!(ours.write_all(&[7; 80]), reads);
        written.expect("somebody reads");
        let error = ours.write_all(&[7; 80]).await.expect_err("nobody reads");
        assert_eq!(error.kind(), io::ErrorKind::TimedOut);
    }

    #[tokio::test(start_paused = true)]
    async fn the_end_of_the_input_is_held_back_while_answering_but_not_for_ever() {
        for (is_answering, delay) in [(false, Duration::ZERO), (true, HALF_CLOSE_TIMEOUT)] {
            let (start, answering) = (tokio::time::Instant::now(), Answering::default());
            answering.set(is_answering);
            let read = Connection::new(tokio::io::empty(), answering).read(&mut [0]).await;
            assert_eq!((read.expect("no error"), start.elapsed()), (0, delay));
        }
    }
}
