//! Features of Linux that a sandbox such as gVisor may lack. Each is probed without the product's
//! code, and calls [`missing`] if it is absent.

use std::io;
use std::net::UdpSocket;
use std::time::Duration;

use nix::sys::socket::{getsockopt, setsockopt, sockopt};
use socket2::{Domain, Socket, Type};

use crate::missing;

const LOOPBACK: &str = "127.0.0.1:0";

/// Whether the kernel has an id for each boot.
#[must_use]
pub fn has_boot_id() -> bool {
    has("boot_id", || Ok(!std::fs::read("/proc/sys/kernel/random/boot_id")?.is_empty()))
}

/// Whether it stamps datagrams as they arrive.
#[must_use]
pub fn has_timestamps() -> bool {
    has("SO_TIMESTAMPNS", || {
        let socket = UdpSocket::bind(LOOPBACK)?;
        setsockopt(&socket, sockopt::ReceiveTimestampns, &true)?;
        Ok(getsockopt(&socket, sockopt::ReceiveTimestampns)?)
    })
}

/// Whether it reports a closed port to a socket that is not connected.
#[must_use]
pub fn has_refusals() -> bool {
    has("IP_RECVERR", || {
        let (socket, closed) = (UdpSocket::bind(LOOPBACK)?, UdpSocket::bind(LOOPBACK)?);
        // A connected socket refuses all others, and keeps its port.
        closed.connect(closed.local_addr()?)?;
        setsockopt(&socket, sockopt::Ipv4RecvErr, &true)?;
        socket.set_read_timeout(Some(Duration::from_secs(5)))?;
        socket.send_to(&[0], closed.local_addr()?)?;
        Ok(socket.recv(&mut [0]).is_err_and(|it| it.kind() == io::ErrorKind::ConnectionRefused))
    })
}

/// Whether a socket can begin to share its port after it is bound.
#[must_use]
pub fn has_late_reuse_port() -> bool {
    has("SO_REUSEPORT", || {
        let first = Socket::from(UdpSocket::bind(LOOPBACK)?);
        let second = Socket::new(Domain::IPV4, Type::DGRAM, None)?;
        first.set_reuse_port(true)?;
        second.set_reuse_port(true)?;
        Ok(second.bind(&first.local_addr()?).is_ok())
    })
}

/// Whether a datagram takes more room in a receive buffer than its bytes.
#[must_use]
pub fn has_datagram_overhead() -> bool {
    has("SO_RCVBUF", || {
        let socket = UdpSocket::bind(LOOPBACK)?;
        setsockopt(&socket, sockopt::RcvBuf, &4096)?;
        socket.set_nonblocking(true)?;
        for _ in 0..1000 {
            socket.send_to(&[0], socket.local_addr()?)?;
        }
        Ok(std::iter::from_fn(|| socket.recv(&mut [0]).ok()).count() < 1000)
    })
}

fn has(feature: &str, probe: impl FnOnce() -> io::Result<bool>) -> bool {
    let works = probe().unwrap_or_default();
    if !works {
        missing(feature, "This kernel does not implement it as Linux does.");
    }
    works
}
