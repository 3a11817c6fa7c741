//! A link over the application's own [`Transport`].

use std::future::poll_fn;
use std::net::SocketAddr;
use std::pin::pin;
use std::sync::{Arc, Mutex, PoisonError};
use std::task::{Context, Poll, Waker, ready};
use std::{fmt, io};

use super::batch::{Batch, Buffer};
use super::heartbeat_filter::Queue;
use super::link::Link;
use crate::codec::limits::DATAGRAM_MAX;
use crate::core::driver_api::Counters;
use crate::log;

/// Carries a node's datagrams, in place of its UDP socket. See the [module](crate::transport).
pub trait Transport: Send + 'static {
    /// The address at which other nodes reach this one, unless it
    /// [advertises](crate::Builder::advertise) another.
    fn local_addr(&self) -> SocketAddr;

    /// Sends a datagram of at most [`DATAGRAM_MAX`] bytes. **It must not block or wait.** If the
    /// datagram cannot be queued, drop it: the node repeats what matters.
    ///
    /// # Errors
    ///
    /// Any, if the datagram was dropped. The node counts that in `send_errors`, and goes on.
    fn send(&mut self, to: SocketAddr, datagram: &[u8]) -> io::Result<()>;

    /// Copies the next datagram into `buffer`, and returns its length and the address at which its
    /// sender receives. Cut off what does not fit. Without a datagram, return `Pending`, and wake
    /// the waker of the latest call when one arrives.
    ///
    /// # Errors
    ///
    /// Any, if the transport has failed for good. **The node stops then**, so never return the
    /// error of one connection.
    fn poll_receive(
        &mut self,
        cx: &mut Context<'_>,
        buffer: &mut [u8],
    ) -> Poll<io::Result<(usize, SocketAddr)>>;
}

/// The transport that a builder was given. The first of its clones to start takes it.
#[derive(Clone)]
pub(crate) struct SharedTransport(Arc<Mutex<Option<Box<dyn Transport>>>>);

impl SharedTransport {
    pub(crate) fn new(transport: impl Transport) -> Self {
        Self(Arc::new(Mutex::new(Some(Box::new(transport)))))
    }

    pub(crate) fn take(&self) -> Option<Box<dyn Transport>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).take()
    }
}

impl fmt::Debug for SharedTransport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Transport")
    }
}

pub(crate) struct TransportLink {
    transport: Box<dyn Transport>,
    buffer: Box<Buffer>,
    /// The length and the sender of the datagram in the buffer.
    received: Option<(usize, SocketAddr)>,
    failure: Option<io::Error>,
    send_errors: u64,
}

impl TransportLink {
    pub(crate) fn new(transport: Box<dyn Transport>) -> Self {
        let buffer = Box::new([0; DATAGRAM_MAX + 1]);
        Self { transport, buffer, received: None, failure: None, send_errors: 0 }
    }

    /// Takes a datagram that is already there. An error is kept for the task's next wait.
    fn try_receive(&mut self) -> Option<(usize, SocketAddr)> {
        // When a task has used up its budget, tokio's channels and sockets pretend to be empty.
        // Heartbeats that have arrived would then count as missing.
        let poll = tokio::task::unconstrained(poll_fn(|cx| self.poll_readable(cx)));
        let polled = pin!(poll).poll(&mut Context::from_waker(Waker::noop()));
        if let Poll::Ready(Err(error)) = polled {
            self.failure = Some(error);
        }
        self.received.take()
    }
}

impl Link for TransportLink {
    fn send(&mut self, to: SocketAddr, bytes: &[u8]) {
        if let Err(error) = self.transport.send(to, bytes) {
            self.send_errors += 1;
            // Ever more rarely, so that a dead member does not fill the log.
            if self.send_errors.is_power_of_two() {
                let count = self.send_errors;
                log::defer(move || tracing::warn!(%to, %error, count, "gossip.send_failed"));
            }
        }
    }

    fn poll_readable(&mut self, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        if let Some(error) = self.failure.take() {
            return Poll::Ready(Err(error));
        }
        if self.received.is_none() {
            self.received = Some(ready!(self.transport.poll_receive(cx, &mut *self.buffer))?);
        }
        Poll::Ready(Ok(()))
    }

    fn receive(&mut self, queue: Queue, batch: &mut Batch) -> io::Result<bool> {
        batch.clear();
        if matches!(queue, Queue::Heartbeats) {
            return Ok(true);
        }
        while batch.len() < Batch::CAPACITY {
            let Some((len, from)) = self.try_receive() else { return Ok(true) };
            batch.put(from, &self.buffer[..len.min(DATAGRAM_MAX + 1)]);
        }
        Ok(false)
    }

    fn update_counters(&self, counters: &mut Counters) {
        counters.send_errors = self.send_errors;
    }
}

impl fmt::Debug for TransportLink {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("TransportLink").field(&self.transport.local_addr()).finish()
    }
}
