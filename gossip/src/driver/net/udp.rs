//! A UDP socket that the runtime watches for datagrams to receive, and only while it is told to.
//!
//! tokio's own socket is also watched for room to send. When a receiver on the same host takes a datagram off its queue,
//! that makes room at the sender, and would wake the sender's thread once more after nearly every round of heartbeats.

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
    use super::super::socket::Room;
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

        /// Sets whether the socket is watched. While it is not, datagrams do not wake the task, which has to look for them.
        pub(in super::super) fn set_watched(&mut self, watched: bool) -> io::Result<()> {
            match (watched, &self.watch) {
                (true, None) => self.watch = Some(readable::watch(self.socket.clone())?),
                (false, Some(_)) => self.watch = None,
                _ => {}
            }
            Ok(())
        }

        /// Ready if there may be something to receive. Otherwise the task is woken when there is, if the socket is watched.
        pub(in super::super) fn poll_readable(&self, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
            self.watch.as_ref().map_or(Poll::Pending, |watch| watch.poll_read_ready(cx).map_ok(|_| ()))
        }

        /// Fills an empty batch with waiting datagrams. Returns whether none is left, or `WouldBlock` if there was none.
        pub(in super::super) fn receive(&self, batch: &mut Batch) -> io::Result<bool> {
            let Self { socket, watch, stamps } = self;
            let mut asked = None;
            if let Some(watch) = watch {
                _ = watch.try_io(Interest::READABLE, |socket| {
                    let received = asked.insert(stamps.receive(socket, batch));
                    // The runtime must be told when nothing is left, or it would wake the task again and again.
                    if is_empty(received) { Err(io::ErrorKind::WouldBlock.into()) } else { Ok(()) }
                });
            }
            // The socket is not watched, or the runtime has not noticed anything yet. Only the system knows.
            asked.unwrap_or_else(|| stamps.receive(socket, batch))
        }

        /// Sends one datagram; `WouldBlock` if there is no room.
        pub(in super::super) fn send(&self, to: SocketAddr, bytes: &[u8]) -> io::Result<usize> {
            self.socket.send_to(bytes, to)
        }

        /// How many datagrams of the largest size fit in the send buffer.
        pub(in super::super) fn send_capacity(&self) -> usize {
            Room::to_send(&SockRef::from(&self.socket)).least
        }

        /// Whether at least half of the send buffer is in use. Linux reports a UDP socket as writable only below that.
        #[cfg(target_os = "linux")]
        pub(in super::super) fn is_half_full(&self) -> bool {
            use std::os::fd::AsFd as _;

            use nix::poll::{PollFd, PollFlags, PollTimeout, poll};

            poll(&mut [PollFd::new(self.socket.as_fd(), PollFlags::POLLOUT)], PollTimeout::ZERO) == Ok(0)
        }

        /// Only Linux is asked.
        #[cfg(not(target_os = "linux"))]
        pub(in super::super) fn is_half_full(&self) -> bool {
            false
        }
    }

    /// Whether a receive has shown that nothing is left.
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

        /// Once a socket has been emptied, however many datagrams were waiting, it wakes nobody until more arrive.
        #[tokio::test]
        async fn an_emptied_socket_is_not_readable() {
            let socket = UdpSocket::bind("127.0.0.1:0").expect("bound");
            socket.set_nonblocking(true).expect("set");
            let to = socket.local_addr().expect("bound");
            let sender = UdpSocket::bind("127.0.0.1:0").expect("bound");
            let udp = Udp::new(socket).expect("watched");
            let mut batch = Batch::new();
            for waiting in
                [1, 2, Batch::CAPACITY - 1, Batch::CAPACITY, Batch::CAPACITY + 1, 2 * Batch::CAPACITY]
            {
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
    use super::super::socket::Room;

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

        /// Receives one datagram into an empty batch. Returns false, because more may be waiting, or `WouldBlock` if
        /// there was none.
        pub(in super::super) fn receive(&self, batch: &mut Batch) -> io::Result<bool> {
            batch.receive_one(|buffer| self.0.try_recv_from(buffer))
        }

        pub(in super::super) fn send(&self, to: SocketAddr, bytes: &[u8]) -> io::Result<usize> {
            self.0.try_send_to(bytes, to)
        }

        /// How many datagrams of the largest size fit in the send buffer.
        pub(in super::super) fn send_capacity(&self) -> usize {
            Room::to_send(&SockRef::from(&self.0)).least
        }

        /// Only Linux is asked.
        pub(in super::super) fn is_half_full(&self) -> bool {
            false
        }
    }
}
