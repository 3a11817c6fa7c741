//! A batch of received datagrams. A system call per datagram would cost more than decoding it.

use std::net::SocketAddr;
use std::time::Duration;

use crate::codec::limits::DATAGRAM_MAX;

/// One byte more than a datagram may have, so that a longer one is recognised.
pub(crate) type Buffer = [u8; DATAGRAM_MAX + 1];

/// The metadata of a received datagram.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Received {
    /// How many bytes of its buffer the datagram fills.
    pub(crate) len: usize,
    pub(crate) from: SocketAddr,
    /// The kernel's wall clock timestamp of the arrival, if any. Just after a process starts, it
    /// may be the time of the read.
    pub(crate) stamp: Option<Duration>,
}

/// Windows reports an oversized datagram with this error. Other systems truncate the datagram, and
/// do not use the number.
#[cfg(any(test, not(target_os = "linux")))]
const WSAEMSGSIZE: i32 = 10040;

/// The datagrams of one receive, and the buffers that hold them.
#[derive(Debug)]
pub(crate) struct Batch {
    buffers: Box<[Buffer; Self::CAPACITY]>,
    /// The buffer index and metadata of each datagram, in order.
    received: Vec<(usize, Received)>,
}

impl Batch {
    /// Only Linux receives several datagrams per call. Fewer need more system calls, and each one
    /// costs a buffer.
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

    /// Receives one datagram into the first buffer. Returns false, because more may be queued.
    #[cfg(any(test, not(target_os = "linux")))]
    pub(crate) fn receive_one(
        &mut self,
        receive: impl FnOnce(&mut [u8]) -> std::io::Result<(usize, SocketAddr)>,
    ) -> std::io::Result<bool> {
        let buffer = &mut self.buffers[0];
        let (len, from) = match receive(buffer) {
            // Any host can send an oversized datagram. As on other systems, it is rejected for its
            // length alone.
            Err(error) if error.raw_os_error() == Some(WSAEMSGSIZE) => {
                (buffer.len(), (std::net::Ipv4Addr::UNSPECIFIED, 0).into())
            }
            received => received?,
        };
        self.push(0, Received { len, from, stamp: None });
        Ok(false)
    }

    /// Appends a copy of a datagram, truncated to the buffer size, unless the batch is full.
    pub(crate) fn put(&mut self, from: SocketAddr, bytes: &[u8]) {
        let at = self.received.len();
        if let Some(buffer) = self.buffers.get_mut(at) {
            let len = bytes.len().min(buffer.len());
            buffer[..len].copy_from_slice(&bytes[..len]);
            self.push(at, Received { len, from, stamp: None });
        }
    }

    /// Records the datagram in the buffer `at`.
    pub(crate) fn push(&mut self, at: usize, received: Received) {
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

    /// The datagram at `index`, for decryption in place.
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
    fn an_oversized_datagram_is_not_a_socket_error() {
        let mut batch = Batch::new();
        let received = batch.receive_one(|_| Err(io::Error::from_raw_os_error(WSAEMSGSIZE)));
        assert!(received.is_ok(), "{received:?}");
        assert!(batch.iter().map(|(_, bytes)| bytes.len()).eq([DATAGRAM_MAX + 1]));

        batch.clear();
        let received = batch.receive_one(|_| Err(io::ErrorKind::WouldBlock.into()));
        assert_eq!(received.expect_err("nothing there").kind(), io::ErrorKind::WouldBlock);
        assert_eq!(batch.len(), 0);
    }
}
