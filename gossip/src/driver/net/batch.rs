//! Datagrams that are received together: asking the system for each one costs more than decoding it.

use std::net::SocketAddr;
use std::time::Duration;

use crate::DATAGRAM_MAX;

/// One byte more than a datagram may have, so that a longer one is recognised.
pub(crate) type Buffer = [u8; DATAGRAM_MAX + 1];

/// What the system says about a datagram.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Received {
    /// How many bytes of its buffer the datagram fills.
    pub(crate) len: usize,
    pub(crate) from: SocketAddr,
    /// When the system got the datagram, by the wall clock at that time. `None` where the system does not note it. In
    /// the first moments of a process, this may be the time at which the datagram was read.
    pub(crate) stamp: Option<Duration>,
}

/// The error by which Windows reports a datagram longer than its buffer (`WSAEMSGSIZE`). Other systems cut the datagram
/// instead, and have no error with this number.
#[cfg(any(test, not(target_os = "linux")))]
const TOO_LONG: i32 = 10040;

/// The datagrams of one receive, and the buffers that hold them.
#[derive(Debug)]
pub(crate) struct Batch {
    buffers: Box<[Buffer; Self::CAPACITY]>,
    /// For each datagram, in order: the index of its buffer, and what the system says about it.
    received: Vec<(usize, Received)>,
}

impl Batch {
    /// Only Linux hands out several datagrams at a time. Elsewhere one buffer is enough.
    pub(crate) const CAPACITY: usize = if cfg!(target_os = "linux") { 16 } else { 1 };

    pub(crate) fn new() -> Self {
        let buffers = Box::new([[0; DATAGRAM_MAX + 1]; Self::CAPACITY]);
        Self { buffers, received: Vec::with_capacity(Self::CAPACITY) }
    }

    pub(crate) fn clear(&mut self) {
        self.received.clear();
    }

    pub(crate) fn len(&self) -> usize {
        self.received.len()
    }

    /// All buffers, to be filled from the first on.
    #[cfg(target_os = "linux")]
    pub(crate) fn buffers(&mut self) -> &mut [Buffer; Self::CAPACITY] {
        &mut self.buffers
    }

    /// Receives one datagram into the first buffer. Returns false, because nobody knows whether more are waiting.
    #[cfg(any(test, not(target_os = "linux")))]
    pub(crate) fn receive_one(
        &mut self,
        receive: impl FnOnce(&mut [u8]) -> std::io::Result<(usize, SocketAddr)>,
    ) -> std::io::Result<bool> {
        let buffer = &mut self.buffers[0];
        let (len, from) = match receive(buffer) {
            // Anybody can send a datagram that is too long. It is refused for its length, as on other systems, so it
            // does not matter who sent it.
            Err(error) if error.raw_os_error() == Some(TOO_LONG) => {
                (buffer.len(), (std::net::Ipv4Addr::UNSPECIFIED, 0).into())
            }
            received => received?,
        };
        self.note(0, Received { len, from, stamp: None });
        Ok(false)
    }

    /// Adds a copy of a datagram, cut to its buffer, if there is room for one more.
    #[cfg(feature = "faults")]
    pub(crate) fn put(&mut self, from: SocketAddr, bytes: &[u8]) {
        let at = self.received.len();
        if let Some(buffer) = self.buffers.get_mut(at) {
            let len = bytes.len().min(buffer.len());
            buffer[..len].copy_from_slice(&bytes[..len]);
            self.note(at, Received { len, from, stamp: None });
        }
    }

    /// Notes what is in one of the buffers.
    pub(crate) fn note(&mut self, at: usize, received: Received) {
        self.received.push((at, received));
    }

    /// Drops the datagrams for which `keep` returns false.
    #[cfg(feature = "faults")]
    pub(crate) fn retain(&mut self, mut keep: impl FnMut(SocketAddr, &[u8]) -> bool) {
        let buffers = &self.buffers;
        self.received.retain(|&(at, Received { len, from, .. })| keep(from, &buffers[at][..len]));
    }

    /// All datagrams, in order.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (Received, &[u8])> {
        self.received.iter().map(|&(at, received)| (received, &self.buffers[at][..received.len]))
    }

    /// One of the datagrams, in order, to be changed in place.
    pub(crate) fn get_mut(&mut self, index: usize) -> Option<(Received, &mut [u8])> {
        let &(at, received) = self.received.get(index)?;
        Some((received, &mut self.buffers[at][..received.len]))
    }
}

#[cfg(test)]
mod tests {
    use std::io;

    use super::*;

    #[test]
    fn what_is_too_long_is_a_datagram_and_no_error() {
        let mut batch = Batch::new();
        let received = batch.receive_one(|_| Err(io::Error::from_raw_os_error(TOO_LONG)));
        assert!(received.is_ok(), "{received:?}");
        assert!(batch.iter().map(|(_, bytes)| bytes.len()).eq([DATAGRAM_MAX + 1]));

        batch.clear();
        let received = batch.receive_one(|_| Err(io::ErrorKind::WouldBlock.into()));
        assert_eq!(received.expect_err("nothing there").kind(), io::ErrorKind::WouldBlock);
        assert_eq!(batch.len(), 0);
    }
}
