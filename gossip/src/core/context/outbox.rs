//! The queue of outgoing datagrams.

use std::collections::VecDeque;
use std::net::SocketAddr;

use crate::core::types::identity::InstanceId;

/// A datagram that [`Node::poll_transmit`](crate::core::Node::poll_transmit) wrote: send the first
/// `len` bytes of the buffer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Transmit {
    /// The destination address.
    pub to: SocketAddr,
    /// How many bytes of the buffer to send.
    pub len: usize,
}

#[derive(Debug, Clone)]
pub(crate) enum Outgoing {
    /// A heartbeat's receiver and sequence number. It is encoded when polled, directly into the
    /// driver's buffer.
    Heartbeat(InstanceId, u64),
    /// Any other datagram, already encoded.
    Written(SocketAddr, Box<[u8]>),
}

/// A bounded queue: if the driver does not drain it, the oldest datagrams are dropped.
#[derive(Debug, Clone)]
pub(crate) struct Outbox {
    queue: VecDeque<Outgoing>,
    /// What leaves after all of `queue`.
    last: VecDeque<Outgoing>,
    pub(crate) dropped: u64,
}

impl Outbox {
    /// A lower limit would drop parts of a burst before the driver can send it. This one keeps an
    /// undrained queue to about a megabyte.
    const DATAGRAMS_MAX: usize = 1024;
    /// Room for the heartbeats of one tick in the largest full mesh, so that they need no
    /// allocation.
    const PREALLOCATED: usize = 64;

    pub(crate) fn new() -> Self {
        Self {
            queue: VecDeque::with_capacity(Self::PREALLOCATED),
            last: VecDeque::with_capacity(Self::PREALLOCATED),
            dropped: 0,
        }
    }

    pub(crate) fn push(&mut self, outgoing: Outgoing) {
        self.make_room();
        self.queue.push_back(outgoing);
    }

    /// Queues a datagram that the others overtake until the driver has drained them.
    pub(crate) fn push_last(&mut self, outgoing: Outgoing) {
        self.make_room();
        self.last.push_back(outgoing);
    }

    pub(crate) fn len(&self) -> usize {
        self.queue.len() + self.last.len()
    }

    fn make_room(&mut self) {
        if self.len() >= Self::DATAGRAMS_MAX {
            let longer =
                if self.last.len() > self.queue.len() { &mut self.last } else { &mut self.queue };
            longer.pop_front();
            self.dropped += 1;
        }
    }

    pub(crate) fn pop(&mut self) -> Option<Outgoing> {
        self.queue.pop_front().or_else(|| self.last.pop_front())
    }
}
