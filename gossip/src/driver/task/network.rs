//! The task's side of the network: it passes received datagrams and refusals to the core, and sends
//! the core's datagrams.

use std::io;
use std::net::SocketAddr;
use std::task::{Context, Poll};
use std::time::{Duration, Instant};

use crate::Event;
use crate::Identity;
use crate::codec::limits::DATAGRAM_MAX;
use crate::core::driver_api::{Counts, Urgency};
use crate::core::{Node as Core, Now};
use crate::driver::clock::Clocks;
use crate::driver::command::KeyRequest;
use crate::driver::encryption::{self, Encryption};
use crate::driver::net::batch::Batch;
use crate::driver::net::error_queue::is_icmp_error;
use crate::driver::net::heartbeat_filter::Queue;
use crate::driver::net::link::Link;
use crate::driver::net::socket::Capacity;
use crate::driver::wakeups::Wakeups;
use crate::log;

/// The most datagrams received per queue and iteration, whatever the buffer size. More lets a flood
/// delay timers for longer. With much less, heartbeats could still be queued in a large buffer when
/// their timers fire.
const RECEIVE_MAX: usize = 1 << 16;

/// The socket counts as failed after this many consecutive errors. A few may be transient, and
/// without a limit the task would spin on a broken socket.
const RECEIVE_ERRORS_MAX: u32 = 64;

/// If heartbeats have their own queue, an iteration stops reading the other queue once it has
/// reached both limits. A flood must not delay this node's own heartbeats, or its observers would
/// adapt to the delay and detect a crash later. With smaller limits, timers would fire ahead of the
/// replies in an ordinary burst.
const OTHERS_MIN: usize = 256;
const RECEIVE_TIME_MAX: Duration = Duration::from_millis(4);

/// The link, the keys and the buffers.
pub(super) struct Network {
    link: Box<dyn Link>,
    /// Present if the cluster has keys.
    encryption: Option<Encryption>,
    /// The nonce counts of a previous process. A process without keys passes them on, because its
    /// successor may have keys again.
    inherited_counts: Counts,
    outgoing: Box<[u8; DATAGRAM_MAX]>,
    incoming: Batch,
    wakeups: Wakeups,
    /// The limit per queue and iteration: the queue's capacity, so that all heartbeats already
    /// queued are received.
    receive_max: usize,
    /// The number of socket failures since the last datagram.
    receive_errors: u32,
}

impl Network {
    pub(super) fn new(
        link: Box<dyn Link>,
        encryption: Option<Encryption>,
        interval: Duration,
        capacity: Capacity,
    ) -> Self {
        Self {
            link,
            encryption,
            inherited_counts: Counts::default(),
            outgoing: Box::new([0; DATAGRAM_MAX]),
            incoming: Batch::new(),
            wakeups: Wakeups::new(interval, capacity.min),
            receive_max: capacity.max.min(RECEIVE_MAX),
            receive_errors: 0,
        }
    }

    /// Continues after the nonces of the process that has handed over, because a nonce must never
    /// be used twice.
    pub(super) fn inherit_counts(&mut self, counts: Counts) {
        match &mut self.encryption {
            Some(encryption) => encryption.continue_after(counts),
            None => self.inherited_counts = counts,
        }
    }

    /// The nonce counts for the next process.
    pub(super) fn counts(&self) -> Counts {
        match &self.encryption {
            Some(encryption) => encryption.counts(),
            None => self.inherited_counts.clone(),
        }
    }

    /// Notes that the core was replaced by that of a new incarnation.
    pub(super) fn handle_rejoin(&mut self, identity: &Identity) {
        if let Some(encryption) = &mut self.encryption {
            encryption.begin(identity);
        }
    }

    pub(super) fn handle_keys(&mut self, core: &Core, request: KeyRequest) {
        match &mut self.encryption {
            Some(encryption) => encryption.handle(core, request),
            None => encryption::reply_without_keys(request),
        }
    }

    /// The keys, for datagrams on another socket.
    pub(super) fn encryption(&mut self) -> Option<&mut Encryption> {
        self.encryption.as_mut()
    }

    pub(super) fn has_injected_fault(&mut self, peer: SocketAddr) -> bool {
        self.link.has_injected_fault(peer)
    }

    /// Sends all datagrams that the core has queued.
    pub(super) fn send(&mut self, core: &mut Core) {
        while let Some(transmit) = core.poll_transmit(&mut self.outgoing) {
            let plain = &self.outgoing[..transmit.len];
            match &mut self.encryption {
                Some(encryption) => {
                    encryption.seal(core, plain, |sealed| self.link.send(transmit.to, sealed));
                }
                None => self.link.send(transmit.to, plain),
            }
        }
        if let Some(encryption) = &mut self.encryption {
            encryption.answered();
        }
        self.link.flush();
        self.link.update_counters(core.counters_mut());
    }

    /// When the next datagram that the fault emulator has delayed is due.
    pub(super) fn due(&self, now: Duration) -> Option<Duration> {
        Some(now + self.link.due()?.saturating_duration_since(Instant::now()))
    }

    /// Decides whether heartbeats wake the task, or stay queued until something else does.
    pub(super) fn update_wakeups(&mut self, core: &Core, now: Duration) {
        let can_wait = self.link.can_defer() && core.urgency(now) != Urgency::Prompt;
        let may_defer = self.wakeups.may_defer(now, can_wait);
        if let Err(error) = self.link.set_watched(!may_defer) {
            // The OS cannot register the socket now. Until the next attempt, it is enough to read
            // it whenever a timer fires.
            log::defer(move || tracing::debug!(%error, "gossip.socket_not_watched"));
        }
    }

    /// Ready if there may be something to receive.
    pub(super) fn poll_readable(&mut self, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        self.link.poll_readable(cx)
    }

    /// Passes pending datagrams to the core. Returns whether the queues are now empty.
    pub(super) fn receive(
        &mut self,
        core: &mut Core,
        clocks: &Clocks,
        report: &mut dyn FnMut(&Core, Event),
    ) -> io::Result<bool> {
        let began = clocks.boot();
        let (heartbeats, mut drained) =
            self.receive_from(Queue::Heartbeats, None, core, clocks, report)?;
        // An idle node awaits no reply, so it saves the system call. A datagram that has only just
        // arrived wakes the task again.
        if core.urgency(began) != Urgency::Idle || !self.link.has_only_heartbeats() {
            // A queue that also holds the heartbeats has no time limit, because all of them must be
            // read before timers fire.
            let until = self.link.has_heartbeat_queue().then_some(began + RECEIVE_TIME_MAX);
            let (_, others_drained) =
                self.receive_from(Queue::Others, until, core, clocks, report)?;
            drained &= others_drained;
        }
        self.wakeups.polled(began, heartbeats, drained);
        // Refusals come last, because a heartbeat that was sent before one must not seem to refute
        // it.
        let refusals_drained = self.link.receive_refusals(&mut |to, sent| {
            // In this order, the time of sending is never underestimated.
            let ago = sent.elapsed();
            let now = clocks.now();
            core.handle_port_unreachable(now, to, now.boot.saturating_sub(ago));
        });
        Ok(drained && refusals_drained)
    }

    /// Passes one queue's datagrams to the core. Returns their number, and whether the queue is now
    /// empty.
    fn receive_from(
        &mut self,
        queue: Queue,
        until: Option<Duration>,
        core: &mut Core,
        clocks: &Clocks,
        report: &mut dyn FnMut(&Core, Event),
    ) -> io::Result<(usize, bool)> {
        let mut received = 0;
        for _ in 0..self.receive_max.div_ceil(Batch::CAPACITY) {
            match receive_then_read_clock(
                || self.link.receive(queue, &mut self.incoming),
                || clocks.now(),
            ) {
                Ok((drained, now)) => {
                    received += self.incoming.len();
                    self.deliver(now, core, clocks, report);
                    if drained {
                        return Ok((received, true));
                    }
                    if received >= OTHERS_MIN && until.is_some_and(|until| now.boot >= until) {
                        break;
                    }
                }
                Err(error) => {
                    if is_socket_failure(&error) {
                        self.receive_errors += 1;
                    }
                    if self.receive_errors >= RECEIVE_ERRORS_MAX {
                        return Err(error);
                    }
                }
            }
        }
        Ok((received, false))
    }

    /// Passes one batch to the core.
    fn deliver(
        &mut self,
        now: Now,
        core: &mut Core,
        clocks: &Clocks,
        report: &mut dyn FnMut(&Core, Event),
    ) {
        for index in 0..self.incoming.len() {
            let Some((datagram, bytes)) = self.incoming.get_mut(index) else { break };
            self.receive_errors = 0;
            let ago = datagram.stamp.and_then(|stamp| clocks.ago(now, stamp));
            let arrived = self.wakeups.arrived(now.boot, ago);
            let opened = match &mut self.encryption {
                Some(encryption) => encryption.open(core, now, datagram.from, bytes),
                None => Ok(&*bytes),
            };
            match opened {
                Ok(plain) => core.handle_arrived(now, arrived, datagram.from, plain),
                // The core never sees this datagram, so it cannot report the unknown key itself.
                Err(Some(event)) => report(core, event),
                Err(None) => {}
            }
        }
    }
}

/// Windows reports with this error that an earlier datagram expired in transit. Other systems do
/// not use the number.
const WSAENETRESET: i32 = 10052;

/// Whether a receive error concerns this socket. Some systems also report there that an earlier
/// datagram was not delivered, as Linux and Windows do for heartbeats to a dead process.
fn is_socket_failure(error: &io::Error) -> bool {
    !matches!(error.kind(), io::ErrorKind::ConnectionReset | io::ErrorKind::ConnectionRefused)
        && error.raw_os_error() != Some(WSAENETRESET)
        && !is_icmp_error(error)
}

/// A voucher counts from this clock reading, so the reading must not precede the sending of the
/// datagram: the voter would otherwise guarantee less than the sender relies on (V4, V6). A process
/// pause makes the reading later, which is safe.
fn receive_then_read_clock<T>(
    receive: impl FnOnce() -> io::Result<T>,
    read: impl FnOnce() -> Now,
) -> io::Result<(T, Now)> {
    let received = receive()?;
    Ok((received, read()))
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;
    use std::time::Duration;

    use super::*;

    #[test]
    fn an_undelivered_datagram_is_not_a_socket_failure() {
        for (kind, counts) in [
            (io::ErrorKind::ConnectionReset, false),
            (io::ErrorKind::ConnectionRefused, false),
            (io::ErrorKind::OutOfMemory, true),
            (io::ErrorKind::Other, true),
        ] {
            assert_eq!(is_socket_failure(&kind.into()), counts, "{kind}");
        }
        assert!(!is_socket_failure(&io::Error::from_raw_os_error(WSAENETRESET)));
    }

    /// The process may be paused before each step.
    #[test]
    fn nothing_is_received_before_it_was_sent() {
        let clock = Cell::new(Duration::ZERO);
        let stopped = || clock.set(clock.get() + Duration::from_secs(5));
        let receive = || {
            stopped();
            let sent = clock.get();
            stopped();
            Ok(sent)
        };
        let read = || {
            stopped();
            Now::from(clock.get())
        };
        let (sent, now) = receive_then_read_clock(receive, read).expect("something");
        assert!(now.boot >= sent, "sent at {sent:?}, and received at {:?}", now.boot);
    }
}
