//! Reads ICMP "port unreachable" from a socket's error queue (`IP_RECVERR`), which only Linux has.
//!
//! macOS and the BSDs report no ICMP errors on unconnected sockets. Windows reports them without
//! the datagram that caused them, so a forged one could not be recognised. There, a node detects
//! every crash by silence.

use std::net::SocketAddr;

pub(crate) use system::{ErrorQueue, is_icmp_error};

use super::sent_log::PREFIX_LEN;

/// An ICMP "port unreachable". Nothing in it is authenticated.
#[derive(Debug, Clone, Copy)]
#[cfg_attr(not(target_os = "linux"), allow(dead_code, reason = "only Linux reports any"))]
pub(crate) struct PortUnreachable {
    /// The destination of the refused datagram.
    pub(crate) to: SocketAddr,
    quote: [u8; PREFIX_LEN],
    len: usize,
}

impl PortUnreachable {
    /// The start of the refused datagram.
    pub(crate) fn quote(&self) -> &[u8] {
        &self.quote[..self.len]
    }
}

#[cfg(target_os = "linux")]
mod system {
    use std::io::{self, IoSliceMut};
    use std::net::UdpSocket;
    use std::os::fd::{AsRawFd as _, OwnedFd};
    use std::task::{Context, Poll};

    use nix::sys::epoll::{Epoll, EpollCreateFlags, EpollEvent, EpollFlags};
    use nix::sys::socket::{
        ControlMessageOwned, MsgFlags, SockaddrStorage, recvmsg, setsockopt, sockopt,
    };
    use nix::{cmsg_space, libc};
    use tokio::io::Interest;
    use tokio::io::unix::AsyncFd;

    use super::super::{readable, timestamps};
    use super::{PREFIX_LEN, PortUnreachable};

    /// The origin, type and code of "port unreachable" in ICMP (RFC 792) and ICMPv6 (RFC 4443).
    const PORT_UNREACHABLE: [(u8, u8, u8); 2] =
        [(libc::SO_EE_ORIGIN_ICMP, 3, 3), (libc::SO_EE_ORIGIN_ICMP6, 1, 4)];

    /// A socket's error queue. It wakes the task even while the socket's datagrams do not.
    #[derive(Debug)]
    pub(crate) struct ErrorQueue {
        socket: UdpSocket,
        /// An epoll instance that is readable while the socket has an error.
        errors: AsyncFd<OwnedFd>,
        control: Vec<u8>,
    }

    impl ErrorQueue {
        /// Makes the kernel queue the socket's errors. They take up its receive buffer until they
        /// are read.
        pub(crate) fn of(socket: &UdpSocket) -> io::Result<Self> {
            let socket = socket.try_clone()?;
            // epoll always reports errors. tokio would add another interest, and with any, each
            // datagram wakes the thread.
            let errors = Epoll::new(EpollCreateFlags::EPOLL_CLOEXEC)?;
            errors.add(&socket, EpollEvent::new(EpollFlags::empty(), 0))?;
            let errors = readable::watch(errors.0)?;
            match socket.local_addr()?.is_ipv4() {
                true => setsockopt(&socket, sockopt::Ipv4RecvErr, &true)?,
                false => setsockopt(&socket, sockopt::Ipv6RecvErr, &true)?,
            }
            let control =
                cmsg_space!(libc::timespec, (libc::sock_extended_err, libc::sockaddr_in6));
            Ok(Self { socket, errors, control })
        }

        /// Ready if there may be an error to read. Otherwise the task is woken when there is.
        pub(crate) fn poll_ready(&mut self, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
            self.errors.poll_read_ready(cx).map_ok(drop)
        }

        /// Reads one error: `Some(None)` for one of another kind, and `None` if the queue is empty.
        /// That costs no system call unless the runtime has seen an error arrive.
        #[expect(clippy::option_option, reason = "documented above")]
        pub(crate) fn read(&mut self) -> Option<Option<PortUnreachable>> {
            // Any failure ends the readiness, so that the task cannot spin. The next error restores
            // it.
            let read = |_: &OwnedFd| {
                read(&self.socket, &mut self.control).map_err(|_| io::ErrorKind::WouldBlock.into())
            };
            self.errors.try_io(Interest::READABLE, read).ok()
        }
    }

    fn read(socket: &UdpSocket, control: &mut [u8]) -> nix::Result<Option<PortUnreachable>> {
        let mut quote = [0; PREFIX_LEN];
        let mut parts = [IoSliceMut::new(&mut quote)];
        let flags = MsgFlags::MSG_ERRQUEUE | MsgFlags::MSG_DONTWAIT;
        let message =
            recvmsg::<SockaddrStorage>(socket.as_raw_fd(), &mut parts, Some(control), flags)?;
        let refused = message.cmsgs().into_iter().flatten().any(|control| match control {
            ControlMessageOwned::Ipv4RecvErr(error, _)
            | ControlMessageOwned::Ipv6RecvErr(error, _) => {
                PORT_UNREACHABLE.contains(&(error.ee_origin, error.ee_type, error.ee_code))
            }
            _ => false,
        });
        if !refused {
            return Ok(None);
        }
        let to = message.address.as_ref().and_then(timestamps::address);
        let len = message.bytes.min(PREFIX_LEN);
        Ok(to.map(|to| PortUnreachable { to, quote, len }))
    }

    /// Whether an ICMP message can cause this error. Linux then also fails the next send or receive
    /// on the socket with it.
    pub(crate) fn is_icmp_error(error: &io::Error) -> bool {
        use libc::{
            EACCES, ECONNREFUSED, EHOSTDOWN, EHOSTUNREACH, EMSGSIZE, ENETUNREACH, ENONET,
            ENOPROTOOPT, EOPNOTSUPP, EPROTO,
        };
        let unreachable =
            [ECONNREFUSED, EHOSTUNREACH, ENETUNREACH, EHOSTDOWN, ENONET, ENOPROTOOPT, EACCES];
        let others = [EMSGSIZE, EOPNOTSUPP, EPROTO];
        error
            .raw_os_error()
            .is_some_and(|code| unreachable.contains(&code) || others.contains(&code))
    }
}

#[cfg(not(target_os = "linux"))]
mod system {
    use std::io;
    use std::task::{Context, Poll};

    use super::PortUnreachable;

    /// No value of this type exists.
    #[derive(Debug)]
    pub(crate) enum ErrorQueue {}

    impl ErrorQueue {
        pub(crate) fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<io::Result<()>> {
            match *self {}
        }

        #[expect(clippy::option_option, reason = "as on Linux")]
        pub(crate) fn read(&mut self) -> Option<Option<PortUnreachable>> {
            match *self {}
        }
    }

    pub(crate) fn is_icmp_error(_: &io::Error) -> bool {
        false
    }
}
