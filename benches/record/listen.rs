//! The listener. One thread only receives datagrams and reads the clock; another one interprets
//! them.
//!
//! A heartbeat's arrival time is when this process receives it. The kernel can report when the
//! network card delivered it (`SO_TIMESTAMPNS`), but that uses the wall clock, which is stepped and
//! slewed, while everything here uses the monotonic clock. A failure detector also runs in a
//! process, so scheduling delay is part of the input that it has to handle.

use super::datagram::{Datagram, Kind, LENGTH, Unreadable};
use super::log::Log;
use super::recording::Recording;
use super::stop::Stop;
use anyhow::Context as _;
use socket2::SockRef;
use std::collections::BTreeSet;
use std::io::ErrorKind;
use std::net::{SocketAddr, UdpSocket};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::{Receiver, RecvTimeoutError, SyncSender, sync_channel};
use std::time::{Duration, Instant};

/// How many datagrams may wait between the two threads.
const WAITING_MAX: usize = 65_536;

/// How often each thread checks whether to stop while nothing arrives.
const TICK: Duration = Duration::from_millis(50);

/// How often the log is flushed to the operating system.
const FLUSH_EVERY: Duration = Duration::from_secs(1);

/// The size of the receive buffer to ask the kernel for, to hold datagrams while this process does
/// not run. The kernel may give less.
const RECEIVE_BUFFER_BYTES: usize = 1 << 20;

/// How many other senders are reported, at most.
const OTHER_SENDERS_MAX: usize = 16;

/// When a recording stops automatically.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Limits {
    /// After this many heartbeats, lost ones included.
    pub(crate) count: Option<u64>,
    /// This long after the first heartbeat.
    pub(crate) duration: Option<Duration>,
    /// How long to wait for missing heartbeats after the last one was sent.
    pub(crate) late_arrival_timeout: Duration,
}

/// The progress of a recording, for display.
#[derive(Debug, Default)]
pub(crate) struct Counts {
    pub(crate) received: AtomicU64,
    pub(crate) missing: AtomicU64,
}

/// A datagram as received. An oversized one is truncated to one byte more than the valid length.
struct Arrived {
    bytes: [u8; LENGTH + 1],
    len: usize,
    from: SocketAddr,
    received_ns: u64,
}

/// Records the first sender heard on `socket`, until it finishes, `limits` are reached or `stop` is
/// raised.
pub(crate) fn listen(
    socket: &UdpSocket,
    limits: Limits,
    log: &mut Log,
    stop: &Stop,
    counts: &Counts,
    notify: impl FnMut(&str),
) -> anyhow::Result<Recording> {
    let _ = SockRef::from(socket).set_recv_buffer_size(RECEIVE_BUFFER_BYTES);
    socket.set_read_timeout(Some(TICK)).context("cannot set a timeout on the socket")?;
    let (arrived, arrivals) = sync_channel(WAITING_MAX);
    let over = Stop::default();
    std::thread::scope(|scope| {
        let receiver = scope.spawn(|| receive(socket, &over, &arrived));
        let mut recorder = Recorder {
            recording: Recording::with_limit(limits.count),
            session: None,
            other_senders: BTreeSet::new(),
            log,
            notify,
        };
        let recorded = recorder.run(&arrivals, limits, stop, counts);
        over.raise();
        // The thread does not panic. If it returned an error, that is why the channel was closed.
        let received = receiver.join().unwrap_or(Ok(()));
        recorded?;
        received.context("receiving failed")?;
        Ok(recorder.recording)
    })
}

/// The receiving thread. It reads the clock immediately after each datagram.
fn receive(socket: &UdpSocket, over: &Stop, arrived: &SyncSender<Arrived>) -> std::io::Result<()> {
    let clock = Instant::now();
    let mut buffer = [0; 2_048];
    while !over.is_raised() {
        let (len, from) = match socket.recv_from(&mut buffer) {
            Ok(received) => received,
            Err(error) if is_harmless(&error) => continue,
            Err(error) => return Err(error),
        };
        // A `u64` holds 584 years.
        let received_ns = clock.elapsed().as_nanos() as u64;
        let mut bytes = [0; LENGTH + 1];
        let len = len.min(bytes.len());
        bytes[..len].copy_from_slice(&buffer[..len]);
        if arrived.send(Arrived { bytes, len, from, received_ns }).is_err() {
            break;
        }
    }
    Ok(())
}

/// The error with which Windows reports a datagram longer than the buffer (`WSAEMSGSIZE`), which
/// any host can send. Other systems truncate it, and have no error with this number.
const TOO_LONG: i32 = 10040;

/// Whether the socket can go on receiving after this error.
fn is_harmless(error: &std::io::Error) -> bool {
    let harmless = [
        ErrorKind::WouldBlock,
        ErrorKind::TimedOut,
        ErrorKind::Interrupted,
        // Windows reports here that a datagram sent earlier from this socket was refused. This
        // socket sends none.
        ErrorKind::ConnectionReset,
    ];
    harmless.contains(&error.kind()) || error.raw_os_error() == Some(TOO_LONG)
}

/// Decodes datagrams, and records those of the first sender.
struct Recorder<'a, T> {
    recording: Recording,
    /// The session of the sender that is being recorded.
    session: Option<u64>,
    /// The sessions of other senders that have been reported.
    other_senders: BTreeSet<u64>,
    log: &'a mut Log,
    notify: T,
}

impl<T: FnMut(&str)> Recorder<'_, T> {
    fn run(
        &mut self,
        arrivals: &Receiver<Arrived>,
        limits: Limits,
        stop: &Stop,
        counts: &Counts,
    ) -> anyhow::Result<()> {
        let (mut first_at, mut over_at) = (None, None);
        let mut flush_at = Instant::now() + FLUSH_EVERY;
        while !stop.is_raised() {
            match arrivals.recv_timeout(TICK) {
                Ok(arrived) => {
                    self.handle(&arrived).context("the arrivals cannot be written to the log")?;
                }
                Err(RecvTimeoutError::Timeout) => {}
                Err(RecvTimeoutError::Disconnected) => break,
            }
            let now = Instant::now();
            if now >= flush_at {
                self.log.flush().context("the arrivals cannot be written to the log")?;
                flush_at = now + FLUSH_EVERY;
            }
            let (received, missing) = (self.recording.tally().received, self.recording.missing());
            counts.received.store(received, Ordering::Relaxed);
            counts.missing.store(missing, Ordering::Relaxed);
            if received > 0
                && limits.duration.is_some_and(|d| now - *first_at.get_or_insert(now) >= d)
            {
                break;
            }
            if self.recording.is_over()
                && (missing == 0
                    || now - *over_at.get_or_insert(now) >= limits.late_arrival_timeout)
            {
                break;
            }
        }
        Ok(())
    }

    fn handle(&mut self, arrived: &Arrived) -> std::io::Result<()> {
        let from = arrived.from;
        let datagram = match Datagram::decode(&arrived.bytes[..arrived.len]) {
            Ok(datagram) => datagram,
            Err(Unreadable::Version(version)) => {
                (self.notify)(&format!(
                    "{from} sends version {version}, which this program does not know: use the \
                     same release on both hosts"
                ));
                return Ok(());
            }
            // Any program may send to an open port.
            Err(Unreadable::Foreign | Unreadable::Damaged) => return Ok(()),
        };
        let Datagram { kind, session, seq, sent_ns } = datagram;
        match self.session {
            Some(ours) if ours == session => {}
            Some(_) => {
                self.report_ignored(session, from);
                return Ok(());
            }
            None if kind == Kind::Heartbeat => {
                self.session = Some(session);
                (self.notify)(&format!("recording heartbeats from {from}"));
            }
            // An end marker from a sender whose heartbeats never arrived.
            None => return Ok(()),
        }
        match kind {
            Kind::Heartbeat if self.recording.heartbeat(seq, sent_ns, arrived.received_ns) => {
                self.log.heartbeat(seq, sent_ns, arrived.received_ns)
            }
            Kind::End if self.recording.end(seq, sent_ns) => {
                (self.notify)("the sender has finished");
                self.log.end(seq, sent_ns)
            }
            _ => Ok(()),
        }
    }

    /// Reports, once per sender, that another sender is not recorded.
    fn report_ignored(&mut self, session: u64, from: SocketAddr) {
        if self.other_senders.len() < OTHER_SENDERS_MAX && self.other_senders.insert(session) {
            (self.notify)(&format!(
                "ignoring {from}: it is another sender, or the first one was restarted. To record \
                 it, stop this recording (Ctrl-C) and start a new one, or listen on another port \
                 as well"
            ));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn foreign_datagrams_do_not_end_a_recording() {
        assert!(is_harmless(&std::io::Error::from_raw_os_error(TOO_LONG)));
        assert!(
            is_harmless(&ErrorKind::TimedOut.into())
                && !is_harmless(&ErrorKind::NotConnected.into())
        );
    }
}
