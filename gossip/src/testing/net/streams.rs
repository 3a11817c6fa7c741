//! Reliable streams: as much of TCP as an application can notice in a fault.
//!
//! Bytes arrive once and in order, or not at all. They wait while their link is cut or their
//! receiver is down. A crashed host sends nothing, and resets its connections when it is back.
//! Each [`Quirk`] makes this less kind.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::io::{self, ErrorKind};
use std::net::{IpAddr, SocketAddr};
use std::ops::RangeInclusive;
use std::task::{Context, Poll, Waker};
use std::time::Duration;

use tokio::time::Instant;

use super::conditions::{Conditions, Quirk};
use crate::testing::ports::free_addr;

/// A write waits while so many bytes are on their way or unread.
const BUFFER_MAX: usize = 64 * 1024;
/// Further connections are refused while so many wait to be accepted.
const BACKLOG_MAX: usize = 1024;
/// The ports of outgoing connections.
const CLIENT_PORTS: RangeInclusive<u16> = 49_152..=u16::MAX;
/// How much later the rest of a split write arrives: the least that tokio's timers can wait.
const SPLIT_GAP: Duration = Duration::from_millis(1);

/// One end of a connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::testing) struct EndId {
    connection: u64,
    is_server: bool,
}

impl EndId {
    fn peer(self) -> Self {
        Self { is_server: !self.is_server, ..self }
    }
}

enum Segment {
    Connect,
    Accept,
    Data(Vec<u8>),
    Finish,
    Reset,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum State {
    /// The handshake has not got to this end yet.
    Opening,
    Open,
    /// The other end has refused or reset the connection.
    Reset,
    /// The application has dropped this end.
    Closed,
    Crashed,
    /// Crashed, and the other end is told only when it sends something.
    Forgotten,
}

struct End {
    addr: SocketAddr,
    state: State,
    /// What waits for the link, or for the other host.
    unsent: VecDeque<Segment>,
    /// When the last segment that has left will arrive. No later one overtakes it.
    last_arrival: Option<Instant>,
    /// What is added to the delay of the next segment.
    gap: Duration,
    /// The bytes that this end has written and the other has not read.
    unread: usize,
    received: VecDeque<u8>,
    has_sent_finish: bool,
    has_received_finish: bool,
    reader: Option<Waker>,
    writer: Option<Waker>,
}

impl End {
    fn new(addr: SocketAddr) -> Self {
        Self {
            addr,
            state: State::Opening,
            unsent: VecDeque::new(),
            last_arrival: None,
            gap: Duration::ZERO,
            unread: 0,
            received: VecDeque::new(),
            has_sent_finish: false,
            has_received_finish: false,
            reader: None,
            writer: None,
        }
    }

    fn wake(&mut self) {
        self.reader.take().into_iter().chain(self.writer.take()).for_each(Waker::wake);
    }

    fn is_gone(&self) -> bool {
        matches!(self.state, State::Closed | State::Crashed | State::Forgotten)
    }
}

#[derive(Default)]
struct Backlog {
    /// Tells this listener from an earlier one at its address.
    number: u64,
    ends: VecDeque<EndId>,
    acceptor: Option<Waker>,
}

#[derive(Default)]
pub(in crate::testing) struct Streams {
    /// Both ends of a connection stay until both are gone.
    ends: BTreeMap<EndId, End>,
    listeners: BTreeMap<SocketAddr, Backlog>,
    /// Segments with their senders, by the time of arrival and then in the order of sending.
    in_flight: BTreeMap<(Instant, u64), (EndId, Segment)>,
    crashed: BTreeSet<IpAddr>,
    /// Numbers connections, listeners and segments.
    counter: u64,
}

/// What sockets do.
impl Streams {
    /// Returns the listener's address and number.
    pub(in crate::testing) fn listen(&mut self, addr: SocketAddr) -> io::Result<(SocketAddr, u64)> {
        let addr = free_addr(addr, self.counter, |addr| self.listeners.contains_key(addr))?;
        let number = self.next_number();
        self.listeners.insert(addr, Backlog { number, ..Backlog::default() });
        Ok((addr, number))
    }

    pub(in crate::testing) fn stop_listening(
        &mut self,
        net: &mut Conditions,
        addr: SocketAddr,
        number: u64,
    ) {
        let own = self.listeners.extract_if(addr..=addr, |_, backlog| backlog.number == number);
        let waiting: Vec<EndId> = own.flat_map(|(_, backlog)| backlog.ends).collect();
        for id in waiting {
            self.reset(net, id);
        }
    }

    /// Returns the server's end, and the client's address.
    pub(in crate::testing) fn poll_accept(
        &mut self,
        cx: &Context<'_>,
        addr: SocketAddr,
        number: u64,
    ) -> Poll<io::Result<(EndId, SocketAddr)>> {
        let Some(backlog) = self.listeners.get_mut(&addr).filter(|it| it.number == number) else {
            return Poll::Ready(Err(crashed()));
        };
        let Some(id) = backlog.ends.pop_front() else {
            backlog.acceptor = Some(cx.waker().clone());
            return Poll::Pending;
        };
        Poll::Ready(self.end(id.peer()).map(|client| (id, client.addr)))
    }

    /// Returns the client's end, and its address.
    pub(in crate::testing) fn connect(
        &mut self,
        net: &mut Conditions,
        from: IpAddr,
        to: SocketAddr,
    ) -> (EndId, SocketAddr) {
        let id = EndId { connection: self.next_number(), is_server: false };
        let port = CLIENT_PORTS.start() + (id.connection % CLIENT_PORTS.len() as u64) as u16;
        let addr = SocketAddr::new(from, port);
        self.ends.insert(id, End::new(addr));
        self.ends.insert(id.peer(), End::new(to));
        self.send(net, id, Segment::Connect);
        (id, addr)
    }

    pub(in crate::testing) fn poll_connected(
        &mut self,
        cx: &Context<'_>,
        id: EndId,
    ) -> Poll<io::Result<()>> {
        let end = self.end(id)?;
        match end.state {
            State::Opening => {
                end.writer = Some(cx.waker().clone());
                Poll::Pending
            }
            State::Open => Poll::Ready(Ok(())),
            State::Reset => Poll::Ready(Err(ErrorKind::ConnectionRefused.into())),
            State::Closed | State::Crashed | State::Forgotten => Poll::Ready(Err(crashed())),
        }
    }

    /// Returns at most `max` bytes, and none at the end of the stream.
    pub(in crate::testing) fn poll_read(
        &mut self,
        net: &mut Conditions,
        cx: &Context<'_>,
        id: EndId,
        max: usize,
    ) -> Poll<io::Result<Vec<u8>>> {
        let end = self.end(id)?;
        if end.is_gone() {
            return Poll::Ready(Err(crashed()));
        }
        if end.received.is_empty() && !end.has_received_finish && max > 0 {
            if end.state == State::Reset {
                return Poll::Ready(Err(ErrorKind::ConnectionReset.into()));
            }
            end.reader = Some(cx.waker().clone());
            return Poll::Pending;
        }
        let len = net.part_of(max.min(end.received.len()));
        let bytes: Vec<u8> = end.received.drain(..len).collect();
        let peer = self.end(id.peer())?;
        peer.unread -= bytes.len();
        peer.writer.take().into_iter().for_each(Waker::wake);
        Poll::Ready(Ok(bytes))
    }

    pub(in crate::testing) fn poll_write(
        &mut self,
        net: &mut Conditions,
        cx: &Context<'_>,
        id: EndId,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        let end = self.end(id)?;
        match end.state {
            State::Closed | State::Crashed | State::Forgotten => {
                return Poll::Ready(Err(crashed()));
            }
            State::Reset => return Poll::Ready(Err(ErrorKind::ConnectionReset.into())),
            _ if end.has_sent_finish => return Poll::Ready(Err(ErrorKind::BrokenPipe.into())),
            _ if bytes.is_empty() => return Poll::Ready(Ok(0)),
            State::Opening | State::Open => {}
        }
        let fitting = bytes.len().min(BUFFER_MAX - end.unread);
        if fitting == 0 {
            end.writer = Some(cx.waker().clone());
            return Poll::Pending;
        }
        let len = net.part_of(fitting);
        end.unread += len;
        self.send(net, id, Segment::Data(bytes[..len].to_vec()));
        if len < fitting {
            self.end(id)?.gap = SPLIT_GAP;
        }
        Poll::Ready(Ok(len))
    }

    /// Ends the direction from this end to the other.
    pub(in crate::testing) fn finish(&mut self, net: &mut Conditions, id: EndId) {
        if let Some(end) = self.ends.get_mut(&id)
            && matches!(end.state, State::Opening | State::Open)
            && !std::mem::replace(&mut end.has_sent_finish, true)
        {
            self.send(net, id, Segment::Finish);
        }
    }

    /// Drops an end. What it has written still arrives.
    pub(in crate::testing) fn close(&mut self, net: &mut Conditions, id: EndId) {
        let Some(end) = self.ends.get(&id).filter(|end| !end.is_gone()) else { return };
        if matches!(end.unsent.front(), Some(Segment::Connect)) {
            // The other host has not heard of the connection.
            self.ends.retain(|other, _| other.connection != id.connection);
        } else if end.received.is_empty() {
            self.finish(net, id);
            self.set_gone(id, State::Closed);
        } else {
            self.reset(net, id);
        }
    }

    fn end(&mut self, id: EndId) -> io::Result<&mut End> {
        self.ends.get_mut(&id).ok_or_else(crashed)
    }

    fn next_number(&mut self) -> u64 {
        self.counter += 1;
        self.counter
    }
}

/// What hosts and links do.
impl Streams {
    /// The host forgets its connections, and tells nobody.
    pub(super) fn crash(&mut self, net: &Conditions, host: IpAddr) {
        self.crashed.insert(host);
        for (_, backlog) in self.listeners.extract_if(.., |addr, _| addr.ip() == host) {
            backlog.acceptor.into_iter().for_each(Waker::wake);
        }
        let on_host = self.ends.iter().filter(|(_, end)| end.addr.ip() == host);
        let ids: Vec<EndId> = on_host.map(|(id, _)| *id).collect();
        for id in ids {
            // TCP repeats a handshake and probes a full buffer, and either would draw a reset.
            let is_peer_quiet = self
                .ends
                .get(&id.peer())
                .is_some_and(|peer| peer.state == State::Open && peer.unread < BUFFER_MAX);
            let Some(end) = self.ends.get_mut(&id) else { continue };
            end.wake();
            match end.state {
                State::Forgotten => {}
                State::Open | State::Closed if is_peer_quiet && net.has(Quirk::HalfOpen) => {
                    end.unsent.clear();
                    self.set_gone(id, State::Forgotten);
                }
                _ => {
                    // The reset leaves when the host is back.
                    end.unsent = VecDeque::from([Segment::Reset]);
                    self.set_gone(id, State::Crashed);
                }
            }
        }
    }

    pub(super) fn restart(&mut self, net: &mut Conditions, host: IpAddr) {
        self.crashed.remove(&host);
        self.transmit_all(net);
    }

    /// Sends what has waited, after the links have changed.
    pub(super) fn transmit_all(&mut self, net: &mut Conditions) {
        let waiting = self.ends.iter().filter(|(_, end)| !end.unsent.is_empty());
        for id in waiting.map(|(id, _)| *id).collect::<Vec<_>>() {
            self.transmit(net, id);
        }
    }

    pub(super) fn next_arrival(&self) -> Option<Instant> {
        self.in_flight.first_key_value().map(|((arrival, _), _)| *arrival)
    }

    pub(super) fn deliver(&mut self, net: &mut Conditions, now: Instant) {
        while let Some(first) = self.in_flight.first_entry().filter(|first| first.key().0 <= now) {
            let (sender, segment) = first.remove();
            self.receive(net, sender.peer(), segment);
        }
    }

    fn receive(&mut self, net: &mut Conditions, id: EndId, segment: Segment) {
        let Some(end) = self.ends.get_mut(&id) else { return };
        match (end.state, segment) {
            (State::Crashed | State::Reset, _) => {}
            (State::Forgotten, _) => {
                end.state = State::Crashed;
                return self.send(net, id, Segment::Reset);
            }
            (State::Closed, Segment::Data(_)) => return self.reset(net, id),
            (State::Closed, _) => {}
            (_, Segment::Connect) => return self.admit(net, id),
            (_, Segment::Accept) => end.state = State::Open,
            (_, Segment::Data(bytes)) => end.received.extend(bytes),
            (_, Segment::Finish) => end.has_received_finish = true,
            (_, Segment::Reset) if end.state == State::Opening && id.is_server => {
                return self.set_gone(id, State::Closed);
            }
            (_, Segment::Reset) => end.state = State::Reset,
        }
        end.wake();
    }

    /// Puts a new connection into its listener's backlog, or refuses it.
    fn admit(&mut self, net: &mut Conditions, id: EndId) {
        let Some(end) = self.ends.get_mut(&id) else { return };
        match self.listeners.get_mut(&end.addr).filter(|it| it.ends.len() < BACKLOG_MAX) {
            Some(backlog) => {
                end.state = State::Open;
                backlog.ends.push_back(id);
                backlog.acceptor.take().into_iter().for_each(Waker::wake);
                self.send(net, id, Segment::Accept);
            }
            None => self.reset(net, id),
        }
    }

    fn reset(&mut self, net: &mut Conditions, id: EndId) {
        self.send(net, id, Segment::Reset);
        self.set_gone(id, State::Closed);
    }

    fn set_gone(&mut self, id: EndId, state: State) {
        let Some(end) = self.ends.get_mut(&id) else { return };
        (end.state, end.received) = (state, VecDeque::new());
        if self.ends.get(&id.peer()).is_none_or(End::is_gone) {
            self.ends.remove(&id);
            self.ends.remove(&id.peer());
        }
    }

    fn send(&mut self, net: &mut Conditions, id: EndId, segment: Segment) {
        if let Some(end) = self.ends.get_mut(&id) {
            end.unsent.push_back(segment);
            self.transmit(net, id);
        }
    }

    /// Puts an end's segments on their way, unless the link is cut or one of the hosts is down.
    fn transmit(&mut self, net: &mut Conditions, id: EndId) {
        let Some(to) = self.ends.get(&id.peer()).map(|peer| peer.addr.ip()) else { return };
        let Some(end) = self.ends.get_mut(&id) else { return };
        let from = end.addr.ip();
        if self.crashed.contains(&from) || self.crashed.contains(&to) {
            return;
        }
        while !end.unsent.is_empty()
            && let Some(delay) = net.stream_delay(from, to)
            && let Some(arrival) = Instant::now().checked_add(delay.saturating_add(end.gap))
            && let Some(segment) = end.unsent.pop_front()
        {
            let arrival =
                *end.last_arrival.insert(end.last_arrival.unwrap_or(arrival).max(arrival));
            end.gap = Duration::ZERO;
            self.counter += 1;
            self.in_flight.insert((arrival, self.counter), (id, segment));
        }
    }
}

/// The error for a task that is not one of its socket's host, and so has survived a crash.
pub(in crate::testing) fn crashed() -> io::Error {
    io::Error::new(ErrorKind::NotConnected, "the host of this socket has crashed")
}
