//! Receiving: what has arrived at the socket goes to the core, with the time at which it came.

use std::io;
use std::time::Duration;

use super::Task;
use crate::Now;
use crate::driver::net::batch::Batch;
use crate::driver::net::heartbeat_filter::Queue;

/// The socket is given up after this many errors without a single datagram in between.
const RECEIVE_ERRORS_MAX: u32 = 64;

/// If the system sorts datagrams, a round stops receiving others than heartbeats once it has had so many, and has lasted so long. A flood of
/// them must not make this node's own heartbeats late: its observers would learn to expect that, and notice its death later.
const OTHERS_MIN: usize = 256;
const ROUND: Duration = Duration::from_millis(4);

impl Task {
    /// Hands what has arrived to the core. Returns whether none is left.
    pub(super) fn receive(&mut self) -> io::Result<bool> {
        let began = self.clocks.boot();
        let (heartbeats, all_heartbeats) = self.receive_from(Queue::Heartbeats, None)?;
        let until = self.link.sorts().then_some(began + ROUND);
        let (_, all_others) = self.receive_from(Queue::Others, until)?;
        let all = all_heartbeats && all_others;
        self.wakeups.looked(began, heartbeats, all);
        Ok(all)
    }

    /// Hands datagrams of one queue to the core. Returns how many, and whether none is left.
    fn receive_from(&mut self, queue: Queue, until: Option<Duration>) -> io::Result<(usize, bool)> {
        let mut received = 0;
        for _ in 0..self.receive_max.div_ceil(Batch::CAPACITY) {
            match timed(|| self.link.receive(queue, &mut self.incoming), || self.clocks.now()) {
                Ok((all, now)) => {
                    received += self.incoming.len();
                    self.hand_in(now);
                    if all {
                        return Ok((received, true));
                    }
                    if received >= OTHERS_MIN && until.is_some_and(|until| now.boot >= until) {
                        break;
                    }
                }
                Err(error) => {
                    self.receive_errors += u32::from(is_own_trouble(&error));
                    if self.receive_errors >= RECEIVE_ERRORS_MAX {
                        return Err(error);
                    }
                }
            }
        }
        Ok((received, false))
    }

    /// Hands the datagrams of one receive to the core.
    fn hand_in(&mut self, now: Now) {
        for index in 0..self.incoming.len() {
            let Some((datagram, bytes)) = self.incoming.get_mut(index) else { break };
            self.receive_errors = 0;
            let ago = datagram.stamp.and_then(|stamp| self.clocks.ago(now, stamp));
            let arrived = self.wakeups.arrived(now.boot, ago);
            let opened = match &mut self.sealing {
                Some(sealing) => sealing.open(&mut self.core, now, datagram.from, bytes),
                None => Ok(&*bytes),
            };
            match opened {
                Ok(plain) => self.core.handle_arrived(now, arrived, datagram.from, plain),
                Err(event) => event.into_iter().for_each(|event| self.publish(event)),
            }
        }
    }
}

/// The error by which Windows reports that an earlier datagram expired on the way (`WSAENETRESET`). Other systems have
/// no error with this number.
const EXPIRED: i32 = 10052;

/// Whether an error on receiving says anything about this socket. Some systems also report there that an earlier
/// datagram found no receiver: Windows does so for each heartbeat to a process that has died.
fn is_own_trouble(error: &io::Error) -> bool {
    !matches!(error.kind(), io::ErrorKind::ConnectionReset | io::ErrorKind::ConnectionRefused)
        && error.raw_os_error() != Some(EXPIRED)
}

/// Receives, then reads the clocks. A voter's promise counts from that reading, which must not be before the datagram
/// was sent, or the voter would promise less than the sender relies on (V4, V6). If the process is stopped on the way,
/// the reading is later, which is safe.
fn timed<T>(receive: impl FnOnce() -> io::Result<T>, read: impl FnOnce() -> Now) -> io::Result<(T, Now)> {
    let received = receive()?;
    Ok((received, read()))
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;
    use std::time::Duration;

    use super::*;

    #[test]
    fn that_a_datagram_found_nobody_is_not_this_socket_s_trouble() {
        for (kind, counts) in [
            (io::ErrorKind::ConnectionReset, false),
            (io::ErrorKind::ConnectionRefused, false),
            (io::ErrorKind::OutOfMemory, true),
            (io::ErrorKind::Other, true),
        ] {
            assert_eq!(is_own_trouble(&kind.into()), counts, "{kind}");
        }
        assert!(!is_own_trouble(&io::Error::from_raw_os_error(EXPIRED)));
    }

    /// The process may be stopped before each step.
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
        let (sent, now) = timed(receive, read).expect("something");
        assert!(now.boot >= sent, "sent at {sent:?}, and received at {:?}", now.boot);
    }
}
