//! Has the kernel put heartbeats into a separate queue.
//!
//! Heartbeats can then stay queued until the task wakes anyway, while a probe wakes it at once, and
//! a flood of other datagrams drops none of them. On Linux the queue is a second socket at the same
//! address, selected by an unprivileged BPF filter.

use std::io;
use std::net::UdpSocket;

use crate::log;

/// A receive queue.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Queue {
    /// Empty if the OS cannot separate heartbeats.
    Heartbeats,
    Others,
}

/// Creates a socket that receives the heartbeats addressed to `first`. `None` if the OS does not
/// support that.
pub(crate) fn heartbeats_of(first: &UdpSocket) -> Option<UdpSocket> {
    system::split(first)
        .map_err(|error| log::defer(move || tracing::debug!(%error, "gossip.datagrams_not_sorted")))
        .ok()
}

#[cfg(target_os = "linux")]
mod system {
    use nix::libc::{
        BPF_ABS, BPF_B, BPF_H, BPF_JEQ, BPF_JMP, BPF_JSET, BPF_LD, BPF_RET, sock_filter, sock_fprog,
    };
    use nix::sys::socket::{setsockopt, sockopt};
    use socket2::{Domain, Protocol, SockRef, Socket, Type};

    use super::*;
    use crate::wire::classify::{COUNT_AT, FLAGS_AT, KIND_AT};
    use crate::wire::frame::{MAGIC, SEALED};

    /// `SO_REUSEPORT` is set only after the first socket is bound, so binding another node's
    /// address still fails.
    pub(crate) fn split(first: &UdpSocket) -> io::Result<UdpSocket> {
        SockRef::from(first).set_reuse_port(true)?;
        // Without a filter, another socket at this address would take a share of the datagrams, so
        // the option is withdrawn.
        join(first).inspect_err(|_| _ = SockRef::from(first).set_reuse_port(false))
    }

    fn join(first: &UdpSocket) -> io::Result<UdpSocket> {
        let addr = first.local_addr()?;
        let second = Socket::new(Domain::for_address(addr), Type::DGRAM, Some(Protocol::UDP))?;
        if addr.is_ipv6() {
            second.set_only_v6(true)?;
        }
        // Linux doubles the requested size.
        second.set_recv_buffer_size(SockRef::from(first).recv_buffer_size()? / 2)?;
        crate::driver::net::socket::copy_send_options(first, &second)?;
        second.set_nonblocking(true)?;
        second.set_reuse_port(true)?;
        second.bind(&addr.into())?;
        let mut steps = filter();
        let program = sock_fprog { len: steps.len() as u16, filter: steps.as_mut_ptr() };
        setsockopt(first, sockopt::AttachReusePortCbpf, &program)?;
        Ok(second.into())
    }

    /// [`looks_like_heartbeat`](crate::wire::looks_like_heartbeat) in classic BPF. It returns the
    /// index of a socket in bind order. A read past the end of the datagram selects the first.
    fn filter() -> [sock_filter; 10] {
        let step = |code: u32, k: u32, jt, jf| sock_filter { code: code as u16, jt, jf, k };
        let load = |width, at: u8| step(BPF_LD | width | BPF_ABS, at.into(), 0, 0);
        let skip = |test, value, if_so, if_not| step(BPF_JMP | test, value, if_so, if_not);
        let choose = |socket| step(BPF_RET, socket, 0, 0);
        // The last two numbers of a test say how many steps to skip if it holds, and if it does
        // not.
        [
            load(BPF_H, 0),
            skip(BPF_JEQ, u16::from_be_bytes(MAGIC).into(), 0, 7),
            load(BPF_B, FLAGS_AT),
            skip(BPF_JSET, SEALED.into(), 0, 2),
            // The kind of an encrypted datagram is hidden, so an even counter marks a heartbeat.
            load(BPF_B, COUNT_AT),
            skip(BPF_JSET, 1, 3, 2),
            // A plain heartbeat has the kind 0.
            load(BPF_B, KIND_AT),
            skip(BPF_JEQ, 0, 0, 1),
            choose(1),
            choose(0),
        ]
    }

    #[cfg(test)]
    #[allow(clippy::expect_used, reason = "helpers of tests are tests")]
    mod tests {
        use std::time::Duration;

        use super::*;
        use crate::wire::looks_like_heartbeat;

        /// Sends datagrams that vary every field that the filter reads, and expects each in the
        /// right queue.
        fn check(sockets: [&UdpSocket; 2]) {
            let to = sockets[0].local_addr().expect("bound");
            let sender = UdpSocket::bind((to.ip(), 0)).expect("bound");
            let mut heartbeats = 0;
            for (len, bits) in (0..24).flat_map(|len| (0..64_u8).map(move |bits| (len, bits))) {
                let mut bytes = [bits; 24];
                bytes[..2].copy_from_slice(&[MAGIC[0], MAGIC[1] ^ (bits & 1)]);
                bytes[usize::from(FLAGS_AT)] = bits >> 1 & 3;
                bytes[usize::from(COUNT_AT)] = bits >> 3 & 3;
                bytes[usize::from(KIND_AT)] = bits & 32;
                let (sent, mut got) = (&bytes[..len], [0; 24]);
                sender.send_to(sent, to).expect("sent");
                let which = usize::from(looks_like_heartbeat(sent));
                sockets[which].set_nonblocking(false).expect("set");
                sockets[which].set_read_timeout(Some(Duration::from_secs(10))).expect("set");
                let len = sockets[which].recv(&mut got).expect("it is in this queue");
                assert_eq!(&got[..len], sent);
                heartbeats += which;
            }
            assert_eq!(
                heartbeats,
                8 * 7 + 8 * 3,
                "sealed ones from 17 bytes on, plain ones from 21"
            );
        }

        #[test]
        fn the_kernel_sorts_as_the_wire_says() {
            if !skip::kernel::has_late_reuse_port() {
                return;
            }
            for local in skip::loopback_addrs() {
                let first = UdpSocket::bind(local).expect("bound");
                check([&first, &split(&first).expect("divided")]);
            }
        }

        #[test]
        fn the_address_stays_in_use_and_a_third_socket_there_gets_nothing() {
            if !skip::kernel::has_late_reuse_port() {
                return;
            }
            let first = UdpSocket::bind("127.0.0.1:0").expect("bound");
            let (addr, second) =
                (first.local_addr().expect("bound"), split(&first).expect("divided"));
            assert_eq!(UdpSocket::bind(addr).expect_err("in use").kind(), io::ErrorKind::AddrInUse);
            let third = Socket::new(Domain::IPV4, Type::DGRAM, None).expect("made");
            third.set_reuse_port(true).expect("set");
            third.bind(&addr.into()).expect("the same user may");
            check([&first, &second]);
        }
    }
}

#[cfg(not(target_os = "linux"))]
mod system {
    use super::*;

    pub(crate) fn split(_: &UdpSocket) -> io::Result<UdpSocket> {
        Err(io::ErrorKind::Unsupported.into())
    }
}
