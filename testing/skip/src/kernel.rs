//! Features of Linux that a sandbox such as gVisor may lack. Each is probed without the product's
//! code, and calls [`missing`] if it is absent.

use std::io;
use std::net::{Shutdown, TcpListener, TcpStream, UdpSocket};
use std::process::Command;
use std::time::Duration;

use nix::sys::socket::{getsockopt, setsockopt, sockopt};
use rustix::event::{PollFd, PollFlags, Timespec, poll};
use rustix::process::{PidfdFlags, child_subreaper, getpid, pidfd_open};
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

/// Whether it reports that the other side of a connection has finished writing. Without that, tokio
/// can miss an end that arrives together with data.
#[must_use]
pub fn has_half_close_events() -> bool {
    has("POLLRDHUP", || {
        let listener = TcpListener::bind(LOOPBACK)?;
        let client = TcpStream::connect(listener.local_addr()?)?;
        let (server, _) = listener.accept()?;
        client.shutdown(Shutdown::Write)?;
        let timeout = Timespec { tv_sec: 5, tv_nsec: 0 };
        Ok(poll(&mut [PollFd::new(&server, PollFlags::RDHUP)], Some(&timeout))? == 1)
    })
}

/// Whether a process can adopt its orphaned descendants, as `gossipd lease hold` must.
#[must_use]
pub fn has_subreapers() -> bool {
    has("PR_SET_CHILD_SUBREAPER", || Ok(child_subreaper().is_ok()))
}

/// Whether a test can stop a process of its own group. gVisor then sends SIGHUP to the whole group
/// as soon as another process ends, if the group is orphaned.
#[must_use]
pub fn has_job_control() -> bool {
    has("SIGSTOP", || {
        let script = "sleep 9 & kill -STOP $!; sleep 0.2; kill -KILL $!";
        Ok(Command::new("setsid").args(["sh", "-c", script]).status()?.success())
    })
}

/// Whether a file descriptor can name a process.
#[must_use]
pub fn has_pidfds() -> bool {
    has("pidfd_open", || Ok(pidfd_open(getpid(), PidfdFlags::empty()).is_ok()))
}

/// Whether a process can turn huge pages off.
#[must_use]
pub fn has_huge_page_control() -> bool {
    has("PR_SET_THP_DISABLE", || Ok(rustix::thread::transparent_huge_pages_are_disabled().is_ok()))
}

/// Whether it counts how often a thread has slept.
#[must_use]
pub fn has_wakeup_counts() -> bool {
    has("voluntary_ctxt_switches", || {
        std::thread::sleep(Duration::from_millis(10));
        let status = std::fs::read_to_string("/proc/thread-self/status")?;
        let count = status.lines().find_map(|line| line.strip_prefix("voluntary_ctxt_switches:"));
        Ok(count.is_some_and(|count| count.trim() != "0"))
    })
}

fn has(feature: &str, probe: impl FnOnce() -> io::Result<bool>) -> bool {
    let works = probe().unwrap_or_default();
    if !works {
        missing(feature, "This kernel does not implement it as Linux does.");
    }
    works
}
