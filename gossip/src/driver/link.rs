//! Between the task and the network: the sockets and, in tests, its emulated faults.

use std::io;
use std::net::SocketAddr;
use std::task::{Context, Poll};
use std::time::Instant;

use super::batch::Batch;
#[cfg(feature = "faults")]
use super::faults::{Direction, Emulator};
use super::sorter::Queue;
use super::udp::Udp;

/// Sends and receives datagrams, and counts those that the system refused to send.
#[derive(Debug)]
pub(super) struct Link {
    socket: Udp,
    /// Where heartbeats arrive, if the system [sorts](super::sorter) datagrams.
    heartbeats: Option<Udp>,
    #[cfg(feature = "faults")]
    emulator: Option<Emulator>,
    pub(super) send_errors: u64,
}

impl Link {
    pub(super) fn new(socket: Udp, heartbeats: Option<Udp>) -> Self {
        Self {
            socket,
            heartbeats,
            #[cfg(feature = "faults")]
            emulator: None,
            send_errors: 0,
        }
    }

    #[cfg(feature = "faults")]
    pub(super) fn set_emulator(&mut self, emulator: Option<Emulator>) {
        self.emulator = emulator;
    }

    /// Ready if there may be something to receive. Otherwise the task is woken when there is.
    pub(super) fn poll_readable(&self, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        match (self.socket.poll_readable(cx), &self.heartbeats) {
            (Poll::Pending, Some(heartbeats)) => heartbeats.poll_readable(cx),
            (polled, _) => polled,
        }
    }

    /// Whether heartbeats have a queue of their own.
    pub(super) fn sorts(&self) -> bool {
        self.heartbeats.is_some()
    }

    /// Whether heartbeats may be left unread for a while, which they may unless a link is emulated.
    pub(super) fn is_patient(&self) -> bool {
        #[cfg(feature = "faults")]
        return self.emulator.as_ref().is_none_or(Emulator::is_idle);
        #[cfg(not(feature = "faults"))]
        true
    }

    /// Sets whether the queue of heartbeats wakes the task.
    pub(super) fn set_watched(&mut self, watched: bool) -> io::Result<()> {
        self.heartbeats.as_mut().map_or(Ok(()), |heartbeats| heartbeats.set_watched(watched))
    }

    /// Receives waiting datagrams, as many as fit in a batch. Returns whether none is left.
    pub(super) fn receive(&mut self, queue: Queue, batch: &mut Batch) -> io::Result<bool> {
        batch.clear();
        #[cfg(feature = "faults")]
        while batch.len() < Batch::CAPACITY
            && let Some((from, bytes)) = self.arrived(Direction::In)
        {
            batch.put(from, &bytes);
        }
        #[cfg(feature = "faults")]
        if batch.len() > 0 {
            return Ok(false);
        }
        let socket = match (queue, &self.heartbeats) {
            (Queue::Others, _) => &self.socket,
            (Queue::Heartbeats, Some(heartbeats)) => heartbeats,
            (Queue::Heartbeats, None) => return Ok(true),
        };
        let all = match socket.receive(batch) {
            Err(error) if error.kind() == io::ErrorKind::WouldBlock => true,
            received => received?,
        };
        #[cfg(feature = "faults")]
        if let Some(emulator) = &mut self.emulator {
            let received = batch.len();
            batch.retain(|from, bytes| !emulator.take(Direction::In, from, bytes));
            // Datagrams that the emulator has taken may be due at once.
            return Ok(all && batch.len() == received);
        }
        Ok(all)
    }

    /// Sends one datagram, or loses it: a full queue on this host is no different from a full queue on the way.
    pub(super) fn send(&mut self, to: SocketAddr, bytes: &[u8]) {
        #[cfg(feature = "faults")]
        if self.emulator.as_mut().is_some_and(|e| e.take(Direction::Out, to, bytes)) {
            return;
        }
        self.send_now(to, bytes);
    }

    fn send_now(&mut self, to: SocketAddr, bytes: &[u8]) {
        if let Err(error) = self.socket.send(to, bytes) {
            self.send_errors += 1;
            // The first error tells what is wrong, the count how bad it is.
            if self.send_errors.is_power_of_two() {
                tracing::debug!(%to, %error, count = self.send_errors, "gossip.send_failed");
            }
        }
    }

    /// Sends the datagrams that the emulator has delayed until now.
    pub(super) fn flush(&mut self) {
        #[cfg(feature = "faults")]
        while let Some((to, bytes)) = self.arrived(Direction::Out) {
            self.send_now(to, &bytes);
        }
    }

    /// The next datagram that the emulator has delayed until now.
    #[cfg(feature = "faults")]
    fn arrived(&mut self, direction: Direction) -> Option<(SocketAddr, Vec<u8>)> {
        let emulator = self.emulator.as_mut().filter(|e| !e.is_idle())?;
        emulator.poll(direction, Instant::now())
    }

    /// When the next datagram in the emulator is due.
    pub(super) fn due(&self) -> Option<Instant> {
        #[cfg(feature = "faults")]
        return self.emulator.as_ref().and_then(Emulator::due);
        #[cfg(not(feature = "faults"))]
        None
    }
}
