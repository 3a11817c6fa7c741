//! The links between the hosts, and the datagrams on them.

use std::collections::{BTreeMap, VecDeque};
use std::io;
use std::net::{IpAddr, SocketAddr};
use std::sync::{Arc, Mutex};
use std::task::{Context, Poll, Waker};

use tokio::time::Instant;

use super::conditions::Conditions;
use super::streams::{Streams, crashed};
use crate::core::driver_api::Rng;
use crate::testing::lock::lock;
use crate::testing::ports::free_addr;
use crate::transport::Transport;

/// Further datagrams are lost while so many wait in a socket, as in a full buffer.
const INBOX_MAX: usize = 4096;

pub(in crate::testing) struct Links {
    pub(in crate::testing) conditions: Conditions,
    pub(in crate::testing) streams: Streams,
    /// By the time of arrival, and then in the order of sending.
    in_flight: BTreeMap<(Instant, u64), Datagram>,
    sent: u64,
    bound: u64,
    inboxes: BTreeMap<SocketAddr, Inbox>,
}

struct Datagram {
    from: SocketAddr,
    to: SocketAddr,
    bytes: Vec<u8>,
}

#[derive(Default)]
struct Inbox {
    /// Tells its socket from an earlier one at this address, which a crash has closed.
    number: u64,
    datagrams: VecDeque<Datagram>,
    reader: Option<Waker>,
}

impl Links {
    pub(in crate::testing) fn new(rng: Rng) -> Self {
        let (streams, in_flight, inboxes) = Default::default();
        Self { conditions: Conditions::new(rng), streams, in_flight, sent: 0, bound: 0, inboxes }
    }

    pub(in crate::testing) fn conditions(&self) -> &Conditions {
        &self.conditions
    }

    pub(in crate::testing) fn change_conditions(&mut self, change: impl FnOnce(&mut Conditions)) {
        change(&mut self.conditions);
        self.streams.transmit_all(&mut self.conditions);
    }

    pub(in crate::testing) fn set_crashed(&mut self, host: IpAddr, is_crashed: bool) {
        if !is_crashed {
            return self.streams.restart(&mut self.conditions, host);
        }
        self.streams.crash(&self.conditions, host);
        for (_, inbox) in self.inboxes.extract_if(.., |addr, _| addr.ip() == host) {
            inbox.reader.into_iter().for_each(Waker::wake);
        }
    }

    fn inbox(&mut self, socket: &Socket) -> io::Result<&mut Inbox> {
        self.inboxes
            .get_mut(&socket.addr)
            .filter(|it| it.number == socket.number)
            .ok_or_else(crashed)
    }

    pub(in crate::testing) fn send(
        &mut self,
        socket: &Socket,
        to: SocketAddr,
        bytes: &[u8],
    ) -> io::Result<()> {
        self.inbox(socket)?;
        let from = socket.addr;
        let delay = self.conditions.datagram_delay(from.ip(), to.ip());
        // A delay that no clock reaches is a loss.
        if let Some(arrival) = delay.and_then(|delay| Instant::now().checked_add(delay)) {
            self.sent += 1;
            self.in_flight
                .insert((arrival, self.sent), Datagram { from, to, bytes: bytes.to_vec() });
        }
        Ok(())
    }

    pub(in crate::testing) fn poll_receive(
        &mut self,
        cx: &Context<'_>,
        socket: &Socket,
        buffer: &mut [u8],
    ) -> Poll<io::Result<(usize, SocketAddr)>> {
        let inbox = self.inbox(socket)?;
        let Some(Datagram { from, bytes, .. }) = inbox.datagrams.pop_front() else {
            inbox.reader = Some(cx.waker().clone());
            return Poll::Pending;
        };
        let len = bytes.len().min(buffer.len());
        buffer[..len].copy_from_slice(&bytes[..len]);
        Poll::Ready(Ok((len, from)))
    }

    /// Puts what has arrived into its socket.
    pub(in crate::testing) fn deliver(&mut self, now: Instant) {
        self.streams.deliver(&mut self.conditions, now);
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

    pub(in crate::testing) fn next_arrival(&self) -> Option<Instant> {
        let datagram = self.in_flight.first_key_value().map(|((arrival, _), _)| *arrival);
        datagram.into_iter().chain(self.streams.next_arrival()).min()
    }
}

/// A bound address, which is free again when this is dropped.
pub(in crate::testing) struct Socket {
    links: Arc<Mutex<Links>>,
    addr: SocketAddr,
    number: u64,
}

impl Socket {
    pub(in crate::testing) fn bind(links: Arc<Mutex<Links>>, addr: SocketAddr) -> io::Result<Self> {
        let mut open = lock(&links);
        let addr = free_addr(addr, open.bound, |addr| open.inboxes.contains_key(addr))?;
        open.bound += 1;
        let number = open.bound;
        open.inboxes.insert(addr, Inbox { number, ..Inbox::default() });
        drop(open);
        Ok(Self { links, addr, number })
    }
}

impl Transport for Socket {
    fn local_addr(&self) -> SocketAddr {
        self.addr
    }

    fn send(&mut self, to: SocketAddr, datagram: &[u8]) -> io::Result<()> {
        lock(&self.links).send(self, to, datagram)
    }

    fn poll_receive(
        &mut self,
        cx: &mut Context<'_>,
        buffer: &mut [u8],
    ) -> Poll<io::Result<(usize, SocketAddr)>> {
        lock(&self.links).poll_receive(cx, self, buffer)
    }
}

impl Drop for Socket {
    fn drop(&mut self) {
        let mut links = lock(&self.links);
        if links.inbox(self).is_ok() {
            links.inboxes.remove(&self.addr);
        }
    }
}
