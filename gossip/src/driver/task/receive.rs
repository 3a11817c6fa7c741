//! Passes received datagrams to the core, with their arrival times, and the refusals of sent ones.

use std::io;
use std::time::Duration;

use super::Task;
use crate::core::types::time::Now;
use crate::driver::net::batch::Batch;
use crate::driver::net::error_queue::is_icmp_error;
use crate::driver::net::heartbeat_filter::Queue;

/// The socket counts as failed after this many consecutive errors.
const RECEIVE_ERRORS_MAX: u32 = 64;

/// If heartbeats have their own queue, an iteration stops reading the other queue once it has reached both limits. A flood must
/// not delay this node's own heartbeats, or its observers would adapt to the delay and detect a crash later.
const OTHERS_MIN: usize = 256;
const RECEIVE_TIME_MAX: Duration = Duration::from_millis(4);

impl Task {
    /// Passes pending datagrams to the core. Returns whether the queues are now empty.
    pub(super) fn receive(&mut self) -> io::Result<bool> {
        let began = self.clocks.boot();
        let (heartbeats, all_heartbeats) = self.receive_from(Queue::Heartbeats, None)?;
        let until = self.link.sorts().then_some(began + RECEIVE_TIME_MAX);
        // An idle node awaits no reply, so it saves the system call. A datagram that has only just arrived wakes the task again.
        let all_others = (self.core.is_idle(began) && self.link.has_only_heartbeats())
            || self.receive_from(Queue::Others, until)?.1;
        let all = all_heartbeats && all_others;
        self.wakeups.polled(began, heartbeats, all);
        // Refusals come last, because a heartbeat that was sent before one must not seem to refute it.
        let all_refusals = self.link.receive_refusals(|to, sent| {
            // In this order, the time of sending is never underestimated.
            let (ago, now) = (sent.elapsed(), self.clocks.now());
            self.core.handle_port_unreachable(now, to, now.boot.saturating_sub(ago));
        });
        Ok(all && all_refusals)
    }

    /// Passes one queue's datagrams to the core. Returns their number, and whether the queue is now empty.
    fn receive_from(&mut self, queue: Queue, until: Option<Duration>) -> io::Result<(usize, bool)> {
        let mut received = 0;
        for _ in 0..self.receive_max.div_ceil(Batch::CAPACITY) {
            match receive_then_read_clock(
                || self.link.receive(queue, &mut self.incoming),
                || self.clocks.now(),
            ) {
                Ok((all, now)) => {
                    received += self.incoming.len();
                    self.deliver(now);
                    if all {
                        return Ok((received, true));
                    }
                    if received >= OTHERS_MIN && until.is_some_and(|until| now.boot >= until) {
                        break;
                    }
                }
                Err(error) => {
                    self.receive_errors += u32::from(is_socket_failure(&error));
                    if self.receive_errors >= RECEIVE_ERRORS_MAX {
                        return Err(error);
                    }
                }
            }
        }
        Ok((received, false))
    }

    /// Passes one batch to the core.
    fn deliver(&mut self, now: Now) {
        for index in 0..self.incoming.len() {
            let Some((datagram, bytes)) = self.incoming.get_mut(index) else { break };
            self.receive_errors = 0;
            let ago = datagram.stamp.and_then(|stamp| self.clocks.ago(now, stamp));
            let arrived = self.wakeups.arrived(now.boot, ago);
            let opened = match &mut self.encryption {
                Some(encryption) => encryption.open(&mut self.core, now, datagram.from, bytes),
                None => Ok(&*bytes),
            };
            match opened {
                Ok(plain) => self.core.handle_arrived(now, arrived, datagram.from, plain),
                Err(event) => event.into_iter().for_each(|event| self.publish(event)),
            }
        }
    }
}

/// Windows reports with this error that an earlier datagram expired in transit. Other systems do not use the number.
const WSAENETRESET: i32 = 10052;

/// Whether a receive error concerns this socket. Some systems also report there that an earlier datagram was not delivered, as
/// Linux and Windows do for heartbeats to a dead process.
fn is_socket_failure(error: &io::Error) -> bool {
    !matches!(error.kind(), io::ErrorKind::ConnectionReset | io::ErrorKind::ConnectionRefused)
        && error.raw_os_error() != Some(WSAENETRESET)
        && !is_icmp_error(error)
}

/// A voucher counts from this clock reading, so the reading must not precede the sending of the datagram: the voter would
/// otherwise guarantee less than the sender relies on (V4, V6). A process pause makes the reading later, which is safe.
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
