//! Receives datagrams with kernel timestamps, so that a node that reads a heartbeat late still
//! knows when it arrived.

use std::io;
use std::net::UdpSocket;

pub(crate) use system::Stamps;
#[cfg(target_os = "linux")]
pub(super) use system::address;

use super::batch::Batch;
#[cfg(target_os = "linux")]
use crate::log;

#[cfg(target_os = "linux")]
mod system {
    use std::cell::Cell;
    use std::io::IoSliceMut;
    use std::net::{SocketAddr, SocketAddrV4, SocketAddrV6};
    use std::os::fd::AsRawFd;
    use std::time::Duration;

    use nix::cmsg_space;
    use nix::sys::socket::{
        ControlMessageOwned, MsgFlags, MultiHeaders, RecvMsg, SockaddrStorage, recvmmsg,
        setsockopt, sockopt,
    };
    use nix::sys::time::TimeSpec;

    use super::super::batch::Received;
    use super::*;

    /// The buffers into which the kernel writes each datagram's sender and timestamp.
    type Headers = MultiHeaders<SockaddrStorage>;

    thread_local! {
        /// Reusable headers, which are not `Send`: first for sockets that may have IPv6 senders,
        /// then for IPv4 sockets.
        static CACHED: [Cell<Option<Headers>>; 2] = const { [const { Cell::new(None) }; 2] };
    }

    /// Receives batches of datagrams with kernel timestamps.
    #[derive(Debug)]
    pub(crate) struct Stamps {
        /// Whether the socket is IPv4, so that all senders have the shorter addresses.
        v4: bool,
    }

    impl Stamps {
        pub(crate) fn on(socket: &UdpSocket) -> Self {
            // The node also runs without timestamps. Some kernels accept the option but provide
            // none.
            if let Err(error) = setsockopt(socket, sockopt::ReceiveTimestampns, &true) {
                log::defer(move || tracing::debug!(%error, "datagrams are not stamped"));
            }
            Self { v4: socket.local_addr().is_ok_and(|addr| addr.is_ipv4()) }
        }

        /// Fills an empty batch. Returns whether the socket is now empty, or `WouldBlock` if it had
        /// no datagram.
        pub(crate) fn receive(&self, socket: &UdpSocket, batch: &mut Batch) -> io::Result<bool> {
            let of_family = usize::from(self.v4);
            let mut headers =
                CACHED.with(|cached| cached[of_family].take()).unwrap_or_else(new_headers);
            let count = fill(&mut headers, socket, batch);
            if self.is_reusable(&count, batch) {
                CACHED.with(|cached| cached[of_family].set(Some(headers)));
            }
            // A batch that is not full has emptied the queue, which saves the call that would fail
            // with `WouldBlock`.
            Ok(count? < Batch::CAPACITY)
        }

        /// Whether the headers can be reused. The kernel overwrites a header's lengths with what it
        /// used, and treats them as the capacity in the next call. So each used header must have
        /// received a timestamp and an address of the socket's family.
        fn is_reusable(&self, count: &io::Result<usize>, batch: &Batch) -> bool {
            match count {
                Ok(count) => {
                    let full_size =
                        |got: Received| got.stamp.is_some() && got.from.is_ipv4() == self.v4;
                    *count == batch.len() && batch.iter().all(|(got, _)| full_size(got))
                }
                Err(error) => error.kind() == io::ErrorKind::WouldBlock,
            }
        }
    }

    fn new_headers() -> Headers {
        // The buffers fit any address, so no header can claim more capacity than it has.
        Headers::preallocate(Batch::CAPACITY, Some(cmsg_space!(TimeSpec)))
    }

    /// Fills an empty batch with waiting datagrams. Returns how many were received.
    fn fill(headers: &mut Headers, socket: &UdpSocket, batch: &mut Batch) -> io::Result<usize> {
        let mut parts = batch.buffers().each_mut().map(|buffer| [IoSliceMut::new(buffer)]);
        let messages =
            recvmmsg(socket.as_raw_fd(), headers, &mut parts, MsgFlags::MSG_DONTWAIT, None)?;
        // The messages borrow the buffers of the batch, so they are added to it in a second pass.
        let mut received = [None; Batch::CAPACITY];
        let mut count = 0;
        for (slot, message) in received.iter_mut().zip(messages) {
            // The kernel reports every datagram's sender. One without a sender could not be
            // answered, and is skipped.
            *slot = read(&message);
            count += 1;
        }
        for (at, datagram) in received.into_iter().enumerate() {
            if let Some(datagram) = datagram {
                batch.push(at, datagram);
            }
        }
        Ok(count)
    }

    fn read(message: &RecvMsg<'_, '_, SockaddrStorage>) -> Option<Received> {
        let from = message.address.as_ref().and_then(address)?;
        // A datagram counts even if its stamp cannot be read.
        let stamp = message.cmsgs().into_iter().flatten().find_map(|control| match control {
            ControlMessageOwned::ScmTimestampns(at) => Some(Duration::from(at)),
            _ => None,
        });
        Some(Received { len: message.bytes, from, stamp })
    }

    pub(crate) fn address(storage: &SockaddrStorage) -> Option<SocketAddr> {
        if let Some(&v4) = storage.as_sockaddr_in() {
            return Some(SocketAddrV4::from(v4).into());
        }
        Some(SocketAddrV6::from(*storage.as_sockaddr_in6()?).into())
    }
}

#[cfg(not(target_os = "linux"))]
mod system {
    use super::*;

    #[derive(Debug)]
    pub(crate) struct Stamps;

    impl Stamps {
        pub(crate) fn on(_: &UdpSocket) -> Self {
            Self
        }

        /// Receives one datagram into an empty batch. Returns false, because more may be queued, or
        /// `WouldBlock`.
        pub(crate) fn receive(&self, socket: &UdpSocket, batch: &mut Batch) -> io::Result<bool> {
            batch.receive_one(|buffer| socket.recv_from(buffer))
        }
    }
}

#[cfg(all(test, target_os = "linux"))]
#[allow(clippy::expect_used, reason = "helpers of tests are tests")]
mod tests {
    use std::net::SocketAddr;
    use std::time::{Duration, SystemTime, UNIX_EPOCH};

    use allocation_counter::measure;
    use nix::sys::socket::{setsockopt, sockopt};
    use socket2::{Domain, Socket, Type};

    use super::*;
    use crate::codec::limits::DATAGRAM_MAX;

    fn wall() -> Duration {
        SystemTime::now().duration_since(UNIX_EPOCH).expect("after 1970")
    }

    /// Sends a datagram to the socket itself and reads it later. Returns the times before and after
    /// sending, and the timestamp.
    fn read_late(socket: &UdpSocket, stamps: &Stamps) -> (Duration, Duration, Duration) {
        let from = socket.local_addr().expect("bound");
        let before = wall();
        assert_eq!(socket.send_to(b"seven", from).expect("sent"), 5);
        let sent = wall();
        while wall() < sent + Duration::from_millis(5) {
            std::thread::yield_now();
        }
        let mut batch = Batch::new();
        assert!(stamps.receive(socket, &mut batch).expect("received"), "there was but one");
        let (received, bytes) = batch.iter().next().expect("one");
        assert_eq!((received.from, bytes), (from, b"seven".as_slice()));
        (before, sent, received.stamp.expect("a stamp"))
    }

    /// The kernel enables timestamps with a short delay. Until then, it stamps datagrams when they
    /// are read.
    #[test]
    fn a_datagram_is_stamped_when_it_arrives_and_not_when_it_is_read() {
        if !skip::kernel::has_timestamps() {
            return;
        }
        for local in skip::loopback_addrs() {
            let socket = UdpSocket::bind(local).expect("bound");
            let stamps = Stamps::on(&socket);
            let right = |(before, sent, stamp): (Duration, Duration, Duration)| {
                before <= stamp && stamp <= sent
            };
            let begun = (0..1000).any(|_| right(read_late(&socket, &stamps)));
            assert!(begun, "{local}: never within five seconds");
            let all: Vec<_> = (0..20).map(|_| read_late(&socket, &stamps)).collect();
            assert!(all.iter().all(|&times| right(times)), "{all:?}");
        }
    }

    /// All waiting datagrams, however many, are received in order, from several senders, and cut if
    /// they are too long.
    #[test]
    fn datagrams_are_received_many_at_a_time() {
        if !skip::kernel::has_timestamps() {
            return;
        }
        let socket = UdpSocket::bind("127.0.0.1:0").expect("bound");
        socket.set_nonblocking(true).expect("set");
        let to = socket.local_addr().expect("bound");
        let stamps = Stamps::on(&socket);
        let senders: Vec<_> =
            (0..3).map(|_| UdpSocket::bind("127.0.0.1:0").expect("bound")).collect();
        let sent: Vec<(SocketAddr, Vec<u8>)> = (0..2 * Batch::CAPACITY + 5)
            .map(|n| {
                let sender = &senders[n % senders.len()];
                let bytes = vec![n as u8; if n == 7 { DATAGRAM_MAX + 100 } else { n }];
                assert_eq!(sender.send_to(&bytes, to).expect("sent"), bytes.len());
                (
                    sender.local_addr().expect("bound"),
                    bytes[..bytes.len().min(DATAGRAM_MAX + 1)].to_vec(),
                )
            })
            .collect();
        let (mut batch, mut received, mut calls) = (Batch::new(), Vec::new(), 0);
        loop {
            batch.clear();
            let all = stamps.receive(&socket, &mut batch).expect("received");
            calls += 1;
            for (datagram, bytes) in batch.iter() {
                assert!(datagram.stamp.is_some());
                received.push((datagram.from, bytes.to_vec()));
            }
            if all {
                break;
            }
        }
        assert_eq!((received, calls), (sent, 3));
        batch.clear();
        let nothing = stamps.receive(&socket, &mut batch).expect_err("nothing is left");
        assert_eq!((nothing.kind(), batch.len()), (io::ErrorKind::WouldBlock, 0));
    }

    /// A non-blocking socket.
    fn bound(local: &str) -> UdpSocket {
        let socket = UdpSocket::bind(local).expect("bound");
        socket.set_nonblocking(true).expect("set");
        socket
    }

    /// An IPv4 socket, an IPv6 socket, and one that takes both.
    fn of_every_kind() -> [UdpSocket; 3] {
        let either = Socket::new(Domain::IPV6, Type::DGRAM, None).expect("made");
        either.set_only_v6(false).expect("set");
        either.bind(&SocketAddr::from(([0; 8], 0)).into()).expect("bound");
        [bound("127.0.0.1:0"), bound("[::1]:0"), either.into()]
    }

    /// Turns the mapped addresses under which an IPv6 socket sees IPv4 senders into plain IPv4
    /// addresses.
    fn plain(addr: SocketAddr) -> SocketAddr {
        SocketAddr::new(addr.ip().to_canonical(), addr.port())
    }

    /// Sends datagrams to a socket, and expects them in one batch, with the right sender and with
    /// timestamps if `stamped`.
    fn exchange(
        count: usize,
        sender: &UdpSocket,
        receiver: &UdpSocket,
        stamps: &Stamps,
        stamped: bool,
    ) {
        let from = sender.local_addr().expect("bound");
        let to = SocketAddr::new(from.ip(), receiver.local_addr().expect("bound").port());
        let before = wall();
        for n in 0..count {
            assert_eq!(sender.send_to(&vec![n as u8; n], to).expect("sent"), n);
        }
        let mut batch = Batch::new();
        assert_eq!(
            stamps.receive(receiver, &mut batch).expect("received"),
            count < Batch::CAPACITY
        );
        assert_eq!(batch.len(), count);
        for (n, (got, bytes)) in batch.iter().enumerate() {
            assert_eq!(
                (plain(got.from), bytes),
                (from, vec![n as u8; n].as_slice()),
                "{n} of {count}"
            );
            assert_eq!(got.stamp.is_some(), stamped, "{n} of {count} from {from}");
            assert!(
                got.stamp.is_none_or(|at| before <= at && at <= wall()),
                "{n} of {count}: of another"
            );
        }
    }

    /// A thread's sockets share headers, which must work after a socket without timestamps, of
    /// another family, or dual-stack.
    #[test]
    fn sockets_of_one_thread_do_not_disturb_each_other() {
        if !skip::kernel::has_timestamps() {
            return;
        }
        if !skip::has_ipv6() {
            return;
        }
        let (stamped, unstamped) = (of_every_kind(), of_every_kind());
        let receivers = [&stamped, &unstamped].map(|sockets| sockets.each_ref().map(Stamps::on));
        for socket in &unstamped {
            setsockopt(socket, sockopt::ReceiveTimestampns, &false).expect("set");
        }
        // Pairs of sender and receiver whose families fit, as indexes.
        let ways = [(0, 0), (1, 1), (0, 2), (1, 2)];
        let mut rounds = 0;
        for count in (1..=Batch::CAPACITY).cycle().take(10 * Batch::CAPACITY) {
            rounds += 1;
            for step in 0..2 * ways.len() {
                let at = rounds * rounds + step * (1 + 2 * (rounds % 3));
                let ((from, to), plain) = (ways[at / 2 % ways.len()], at % 2);
                let (socket, stamps) = (&[&stamped, &unstamped][plain][to], &receivers[plain][to]);
                let nothing =
                    stamps.receive(socket, &mut Batch::new()).expect_err("nothing was sent");
                assert_eq!(nothing.kind(), io::ErrorKind::WouldBlock);
                exchange(count, &stamped[from], socket, stamps, plain == 0);
            }
        }
    }

    /// If the family of a socket is unknown, a header that got a short address must still have room
    /// for a long one.
    #[test]
    fn an_address_longer_than_the_one_before_is_read_whole() {
        if !skip::kernel::has_timestamps() {
            return;
        }
        if !skip::has_ipv6() {
            return;
        }
        let [v4, v6, _] = of_every_kind();
        let (_, stamps) = (Stamps::on(&v4), Stamps::on(&v6));
        for socket in [&v4, &v6, &v6, &v4, &v4, &v6] {
            exchange(5, socket, socket, &stamps, true);
        }
    }

    #[test]
    fn receiving_allocates_nothing_once_it_has_begun() {
        if !skip::kernel::has_timestamps() {
            return;
        }
        let of =
            |socket: UdpSocket| (socket.local_addr().expect("bound"), Stamps::on(&socket), socket);
        let sockets: Vec<_> = skip::loopback_addrs().iter().copied().map(bound).map(of).collect();
        let mut batch = Batch::new();
        let mut round = |count: usize| {
            for (to, stamps, socket) in &sockets {
                for _ in 0..count {
                    assert_eq!(socket.send_to(b"seven", to).expect("sent"), 5);
                }
                batch.clear();
                let all = stamps.receive(socket, &mut batch).is_ok_and(|all| all);
                assert_eq!((all, batch.len()), (count > 0 && count < Batch::CAPACITY, count));
            }
        };
        assert!(measure(|| round(1)).count_total > 0, "or nothing is counted");
        let allocated = measure(|| (0..100).for_each(|n| round(n % (Batch::CAPACITY + 1))));
        assert_eq!(allocated.count_total, 0, "{allocated:?}");
    }
}
