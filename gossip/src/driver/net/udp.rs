//! A UDP socket that is registered with the runtime only for reading, and can be deregistered.
//!
//! tokio's socket is also registered for writing. A receiver on the same host frees space in the
//! sender's buffer, which would wake the sender's thread again after nearly every round of
//! heartbeats.

pub(crate) use system::Udp;

#[cfg(unix)]
mod system {
    use std::io;
    use std::net::{SocketAddr, UdpSocket};
    use std::sync::Arc;
    use std::task::{Context, Poll};

    use socket2::SockRef;
    use tokio::io::Interest;
    use tokio::io::unix::AsyncFd;

    use super::super::batch::Batch;
    use super::super::readable;
    use super::super::socket::Capacity;
    use super::super::timestamps::Stamps;

    #[derive(Debug)]
    pub(crate) struct Udp {
        socket: Arc<UdpSocket>,
        /// Present while the socket is watched.
        watch: Option<AsyncFd<Arc<UdpSocket>>>,
        stamps: Stamps,
    }

    impl Udp {
        /// Wraps a non-blocking socket. Call this inside a runtime.
        pub(crate) fn new(socket: UdpSocket) -> io::Result<Self> {
            let stamps = Stamps::on(&socket);
            let mut udp = Self { socket: Arc::new(socket), watch: None, stamps };
            udp.set_watched(true)?;
            Ok(udp)
        }

        /// Sets whether datagrams wake the task. While they do not, the task has to poll the
        /// socket.
        pub(in super::super) fn set_watched(&mut self, watched: bool) -> io::Result<()> {
            match (watched, &self.watch) {
                (true, None) => self.watch = Some(readable::watch(self.socket.clone())?),
                (false, Some(_)) => self.watch = None,
                _ => {}
            }
            Ok(())
        }

        /// Ready if there may be something to receive. Otherwise the task is woken when there is,
        /// if the socket is watched.
        pub(in super::super) fn poll_readable(&self, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
            let Some(watch) = &self.watch else { return Poll::Pending };
            watch.poll_read_ready(cx).map_ok(drop)
        }

        /// Whether the runtime has seen a datagram arrive since the socket was last empty. True if
        /// the socket is not watched.
        pub(in super::super) fn is_readable(&self) -> bool {
            self.watch
                .as_ref()
                .is_none_or(|watch| watch.try_io(Interest::READABLE, |_| Ok(())).is_ok())
        }

        /// Fills an empty batch. Returns whether the socket is now empty, or `WouldBlock` if it had
        /// no datagram.
        pub(in super::super) fn receive(&self, batch: &mut Batch) -> io::Result<bool> {
            let Self { socket, watch, stamps } = self;
            let mut result = None;
            if let Some(watch) = watch {
                _ = watch.try_io(Interest::READABLE, |socket| {
                    let received = result.insert(stamps.receive(socket, batch));
                    // The runtime must learn that the socket is empty, or it would keep waking the
                    // task.
                    if is_empty(received) { Err(io::ErrorKind::WouldBlock.into()) } else { Ok(()) }
                });
            }
            // The socket is not registered, or the runtime has seen no readiness yet, so ask the
            // kernel.
            result.unwrap_or_else(|| stamps.receive(socket, batch))
        }

        /// Makes the kernel queue the socket's ICMP errors.
        #[cfg(target_os = "linux")]
        pub(in super::super) fn error_queue(
            &self,
        ) -> io::Result<super::super::error_queue::ErrorQueue> {
            super::super::error_queue::ErrorQueue::of(&self.socket)
        }

        /// Sends one datagram. Returns `WouldBlock` if the send buffer is full.
        pub(in super::super) fn send(&self, to: SocketAddr, bytes: &[u8]) -> io::Result<usize> {
            self.socket.send_to(bytes, to)
        }

        /// How many datagrams of the largest size fit in the send buffer.
        pub(in super::super) fn send_capacity(&self) -> usize {
            Capacity::to_send(&SockRef::from(&self.socket)).min
        }

        /// Whether at least half of the send buffer is in use. Linux reports a UDP socket as
        /// writable only below that. On other systems this is always false.
        pub(in super::super) fn is_half_full(&self) -> bool {
            cfg_select! {
                target_os = "linux" => {
                    use nix::poll::{PollFd, PollFlags, PollTimeout, poll};
                    use std::os::fd::AsFd as _;

                    let writable = PollFd::new(self.socket.as_fd(), PollFlags::POLLOUT);
                    poll(&mut [writable], PollTimeout::ZERO) == Ok(0)
                }
                _ => false,
            }
        }
    }

    /// Whether a receive emptied the socket.
    fn is_empty(received: &io::Result<bool>) -> bool {
        match received {
            Ok(all) => *all,
            Err(error) => error.kind() == io::ErrorKind::WouldBlock,
        }
    }

    #[cfg(test)]
    #[allow(clippy::expect_used, reason = "helpers of tests are tests")]
    mod tests {
        use std::future::poll_fn;
        use std::task::Waker;

        use super::*;

        fn ready(udp: &Udp) -> bool {
            udp.poll_readable(&mut Context::from_waker(Waker::noop())).is_ready()
        }

        /// However many datagrams were queued, an emptied socket causes no wake-up until more
        /// arrive.
        #[tokio::test]
        async fn an_emptied_socket_is_not_readable() {
            let socket = UdpSocket::bind("127.0.0.1:0").expect("bound");
            socket.set_nonblocking(true).expect("set");
            let to = socket.local_addr().expect("bound");
            let sender = UdpSocket::bind("127.0.0.1:0").expect("bound");
            let udp = Udp::new(socket).expect("watched");
            let mut batch = Batch::new();
            for waiting in [
                1,
                2,
                Batch::CAPACITY - 1,
                Batch::CAPACITY,
                Batch::CAPACITY + 1,
                2 * Batch::CAPACITY,
            ] {
                for _ in 0..waiting {
                    sender.send_to(b"seven", to).expect("sent");
                }
                let mut received = 0;
                while received < waiting {
                    poll_fn(|cx| udp.poll_readable(cx)).await.expect("readable");
                    loop {
                        batch.clear();
                        let outcome = udp.receive(&mut batch);
                        received += batch.len();
                        if is_empty(&outcome) {
                            break;
                        }
                        assert!(outcome.is_ok(), "{outcome:?}");
                    }
                }
                assert!(!ready(&udp), "after {waiting} datagrams");
            }
        }
    }
}

#[cfg(not(unix))]
mod system {
    use std::io;
    use std::net::SocketAddr;
    use std::task::{Context, Poll};

    use socket2::SockRef;
    use tokio::net::UdpSocket;

    use super::super::batch::Batch;
    use super::super::socket::Capacity;

    #[derive(Debug)]
    pub(crate) struct Udp(UdpSocket);

    impl Udp {
        pub(crate) fn new(socket: std::net::UdpSocket) -> io::Result<Self> {
            UdpSocket::from_std(socket).map(Self)
        }

        /// This socket is always watched.
        pub(in super::super) fn set_watched(&mut self, _watched: bool) -> io::Result<()> {
            Ok(())
        }

        pub(in super::super) fn poll_readable(&self, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
            self.0.poll_recv_ready(cx)
        }

        /// Only Unix can tell that there is nothing to receive.
        pub(in super::super) fn is_readable(&self) -> bool {
            true
        }

        /// Receives one datagram into an empty batch. Returns false, because more may be queued, or
        /// `WouldBlock`.
        pub(in super::super) fn receive(&self, batch: &mut Batch) -> io::Result<bool> {
            batch.receive_one(|buffer| self.0.try_recv_from(buffer))
        }

        pub(in super::super) fn send(&self, to: SocketAddr, bytes: &[u8]) -> io::Result<usize> {
            self.0.try_send_to(bytes, to)
        }

        /// How many datagrams of the largest size fit in the send buffer.
        pub(in super::super) fn send_capacity(&self) -> usize {
            Capacity::to_send(&SockRef::from(&self.0)).min
        }

        /// Implemented only on Linux.
        pub(in super::super) fn is_half_full(&self) -> bool {
            false
        }
    }
}
