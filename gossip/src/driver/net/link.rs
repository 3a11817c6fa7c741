//! The task's interface to the network.

use std::fmt::Debug;
use std::io;
use std::net::SocketAddr;
use std::task::{Context, Poll};
use std::time::Instant;

use super::batch::Batch;
use super::heartbeat_filter::Queue;
use crate::core::driver_api::Counters;

/// Sends and receives datagrams. The defaults are for a link with one queue, and without ICMP or
/// emulated faults.
pub(crate) trait Link: Debug + Send {
    /// Sends one datagram, or drops it: a full local buffer is treated like loss in the network.
    fn send(&mut self, to: SocketAddr, bytes: &[u8]);

    /// Ready if there may be something to receive. Otherwise the task is woken when there is.
    fn poll_readable(&mut self, cx: &mut Context<'_>) -> Poll<io::Result<()>>;

    /// Receives up to a batch of datagrams. Returns whether the queue is now empty.
    fn receive(&mut self, queue: Queue, batch: &mut Batch) -> io::Result<bool>;

    /// Writes the totals of datagrams that could not be sent, and of ignored refusals.
    fn update_counters(&self, counters: &mut Counters);

    /// Calls `refused` with the destination and the sending time of each datagram that was refused.
    /// Returns whether no error is left.
    fn receive_refusals(&mut self, _refused: &mut dyn FnMut(SocketAddr, Instant)) -> bool {
        true
    }

    /// Whether heartbeats have a queue of their own.
    fn has_heartbeat_queue(&self) -> bool {
        false
    }

    /// Whether heartbeats may stay queued for a while.
    fn can_defer(&self) -> bool {
        false
    }

    /// Whether heartbeats have their own queue, and the runtime has seen nothing arrive in the
    /// other.
    fn has_only_heartbeats(&self) -> bool {
        false
    }

    /// Sets whether the queue of heartbeats wakes the task.
    fn set_watched(&mut self, _watched: bool) -> io::Result<()> {
        Ok(())
    }

    /// Whether the fault emulator impairs the link to `peer`, in either direction.
    fn has_injected_fault(&mut self, _peer: SocketAddr) -> bool {
        false
    }

    /// Sends the datagrams that the fault emulator has delayed until now.
    fn flush(&mut self) {}

    /// When the next datagram in the fault emulator is due.
    fn due(&self) -> Option<Instant> {
        None
    }
}
