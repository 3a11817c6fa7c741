//! The links between the hosts, and the sockets at their ends.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::io;
use std::net::{IpAddr, SocketAddr};
use std::ops::RangeInclusive;
use std::sync::{Arc, Mutex};
use std::task::{Context, Poll, Waker};
use std::time::Duration;

use tokio::time::Instant;

use super::lock;
use crate::core::context::rng::Rng;
use crate::transport::Transport;

/// The shortest time that tokio's timers can wait.
const DELAY_DEFAULT: Duration = Duration::from_millis(1);
/// Further datagrams are lost while so many wait in a socket, as in a full buffer.
const INBOX_MAX: usize = 4096;

pub(super) struct Links {
    rng: Rng,
    faults: Faults,
    /// By the time of arrival, and then in the order of sending.
    in_flight: BTreeMap<(Instant, u64), Datagram>,
    sent: u64,
    inboxes: BTreeMap<SocketAddr, Inbox>,
}

#[derive(Default)]
struct Faults {
    /// From which host to which nothing passes.
    cuts: BTreeSet<(IpAddr, IpAddr)>,
    loss: f64,
    delay: Option<RangeInclusive<Duration>>,
}

struct Datagram {
    from: SocketAddr,
    to: SocketAddr,
    bytes: Vec<u8>,
}

#[derive(Default)]
struct Inbox {
    datagrams: VecDeque<Datagram>,
    reader: Option<Waker>,
}

impl Links {
    pub(super) fn new(rng: Rng) -> Self {
        let (faults, in_flight, inboxes) = Default::default();
        Self { rng, faults, in_flight, sent: 0, inboxes }
    }

    pub(super) fn set_cut(&mut self, from: IpAddr, to: IpAddr, is_cut: bool) {
        let cuts = &mut self.faults.cuts;
        _ = if is_cut { cuts.insert((from, to)) } else { cuts.remove(&(from, to)) };
    }

    pub(super) fn set_loss(&mut self, share: f64) {
        self.faults.loss = share;
    }

    pub(super) fn set_delay(&mut self, delay: Option<RangeInclusive<Duration>>) {
        self.faults.delay = delay;
    }

    pub(super) fn heal(&mut self) {
        self.faults = Faults::default();
    }

    fn send(&mut self, datagram: Datagram) {
        let Faults { cuts, loss, delay } = &self.faults;
        if cuts.contains(&(datagram.from.ip(), datagram.to.ip())) || self.rng.unit() < *loss {
            return;
        }
        let delay = delay.as_ref().map_or(DELAY_DEFAULT, |delay| between(&mut self.rng, delay));
        self.sent += 1;
        // A delay that no clock reaches is a loss.
        if let Some(arrival) = Instant::now().checked_add(delay) {
            self.in_flight.insert((arrival, self.sent), datagram);
        }
    }

    /// Puts the datagrams that have arrived into their sockets.
    pub(super) fn deliver(&mut self, now: Instant) {
        while let Some(first) = self.in_flight.first_entry().filter(|first| first.key().0 <= now) {
            let datagram = first.remove();
            if let Some(inbox) = self.inboxes.get_mut(&datagram.to)
                && inbox.datagrams.len() < INBOX_MAX
            {
                inbox.datagrams.push_back(datagram);
                if let Some(reader) = inbox.reader.take() {
                    reader.wake();
                }
            }
        }
    }

    pub(super) fn next_arrival(&self) -> Option<Instant> {
        self.in_flight.first_key_value().map(|((arrival, _), _)| *arrival)
    }
}

/// A random length within a range.
pub(super) fn between(rng: &mut Rng, range: &RangeInclusive<Duration>) -> Duration {
    *range.start() + range.end().saturating_sub(*range.start()).mul_f64(rng.unit())
}

/// A bound address, which is free again when this is dropped.
pub(super) struct Socket {
    links: Arc<Mutex<Links>>,
    addr: SocketAddr,
}

impl Socket {
    pub(super) fn bind(links: Arc<Mutex<Links>>, addr: SocketAddr) -> io::Result<Self> {
        if lock(&links).inboxes.contains_key(&addr) {
            return Err(io::Error::new(io::ErrorKind::AddrInUse, format!("{addr} is in use")));
        }
        lock(&links).inboxes.insert(addr, Inbox::default());
        Ok(Self { links, addr })
    }
}

impl Transport for Socket {
    fn local_addr(&self) -> SocketAddr {
        self.addr
    }

    fn send(&mut self, to: SocketAddr, datagram: &[u8]) -> io::Result<()> {
        lock(&self.links).send(Datagram { from: self.addr, to, bytes: datagram.to_vec() });
        Ok(())
    }

    fn poll_receive(
        &mut self,
        cx: &mut Context<'_>,
        buffer: &mut [u8],
    ) -> Poll<io::Result<(usize, SocketAddr)>> {
        let mut links = lock(&self.links);
        let inbox = links.inboxes.entry(self.addr).or_default();
        let Some(Datagram { from, bytes, .. }) = inbox.datagrams.pop_front() else {
            inbox.reader = Some(cx.waker().clone());
            return Poll::Pending;
        };
        let len = bytes.len().min(buffer.len());
        buffer[..len].copy_from_slice(&bytes[..len]);
        Poll::Ready(Ok((len, from)))
    }
}

impl Drop for Socket {
    fn drop(&mut self) {
        lock(&self.links).inboxes.remove(&self.addr);
    }
}
