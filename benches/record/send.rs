//! The sender: a heartbeat each interval, and at the end a message that it has finished.

use super::datagram::{Datagram, Kind};
use super::stop::Stop;
use std::collections::BTreeSet;
use std::io::ErrorKind;
use std::net::UdpSocket;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

/// How often the end marker is sent, since any datagram may be lost.
const END_MARKERS: u32 = 5;
const END_MARKER_GAP: Duration = Duration::from_millis(20);

/// What to send, and for how long.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Plan {
    pub(crate) session: u64,
    pub(crate) interval: Duration,
    pub(crate) count: Option<u64>,
    pub(crate) duration: Option<Duration>,
}

/// The result of sending.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Outcome {
    /// How many heartbeats were sent.
    pub(crate) count: u64,
    /// Whether the other host reported throughout that its port is closed.
    pub(crate) no_listener: bool,
}

/// Sends heartbeats on the connected `socket` until the plan is complete or `stop` is raised. Keeps
/// `sent` up to date.
///
/// If this process does not run when a heartbeat is due, the heartbeat leaves as soon as possible,
/// and the next ones follow at the usual interval from then on. Missed heartbeats are not sent
/// later.
pub(crate) fn send(
    socket: &UdpSocket,
    plan: Plan,
    stop: &Stop,
    sent: &AtomicU64,
    mut notify: impl FnMut(&str),
) -> Outcome {
    let start = Instant::now();
    let (mut due, mut last, mut seq) = (start, None, 0);
    let mut reported = BTreeSet::new();
    let mut refusals = Refusals { no_listener: true, refused: false, last: start };
    while plan.count.is_none_or(|count| seq < count) && !stop.sleep_until(due) {
        let now = Instant::now();
        if plan.duration.is_some_and(|duration| now - start >= duration) {
            break;
        }
        // Send times increase strictly, even if the clock is coarse. A `u64` holds 584 years.
        let sent_ns = ((now - start).as_nanos() as u64)
            .max(last.map_or(0, |last: Datagram| last.sent_ns + 1));
        let heartbeat = Datagram { kind: Kind::Heartbeat, session: plan.session, seq, sent_ns };
        let result = send_with_retry(socket, heartbeat);
        // The refusal of a heartbeat is reported by the next send.
        if seq > 0 {
            refusals.note(now, plan.interval, &result, true);
        }
        if let Err(error) = result
            && reported.insert(error.kind().to_string())
        {
            let advice = match is_refusal(&error) {
                true => "no listener there; start `record listen` on that host",
                false => "this heartbeat counts as lost, sending continues",
            };
            notify(&format!("heartbeat {seq}: {error}: {advice}"));
        }
        (last, seq) = (Some(heartbeat), seq + 1);
        sent.store(seq, Ordering::Relaxed);
        due = (due + plan.interval).max(now);
    }
    if let Some(last) = last {
        for end in 0..END_MARKERS {
            // Errors do not matter: the user can also stop the listener by hand.
            std::thread::sleep(END_MARKER_GAP);
            let result = send_with_retry(socket, Datagram { kind: Kind::End, ..last });
            // A listener exits after the first end marker, so later refusals are expected.
            refusals.note(Instant::now(), plan.interval, &result, end == 0);
        }
    }
    Outcome { count: seq, no_listener: refusals.no_listener && refusals.refused }
}

/// Tracks whether there was never a listener. A host may report a closed port only once a second.
struct Refusals {
    no_listener: bool,
    /// Whether any heartbeat was refused.
    refused: bool,
    last: Instant,
}

impl Refusals {
    const QUIET_MAX: Duration = Duration::from_secs(3);

    /// Records the result of a send, which reports on an earlier datagram: a `heartbeat`, or an end
    /// marker.
    fn note(
        &mut self,
        now: Instant,
        interval: Duration,
        answer: &std::io::Result<()>,
        heartbeat: bool,
    ) {
        let quiet_max = Self::QUIET_MAX.max(2 * interval);
        self.no_listener &= now - self.last <= quiet_max;
        if answer.as_ref().is_err_and(is_refusal) {
            self.last = now;
            self.refused |= heartbeat;
        }
    }
}

/// Whether this is an ICMP "port unreachable". Windows calls it a reset.
fn is_refusal(error: &std::io::Error) -> bool {
    matches!(error.kind(), ErrorKind::ConnectionRefused | ErrorKind::ConnectionReset)
}

/// Sends the datagram. If an earlier one was refused, the kernel reports that instead of sending
/// this one, so this retries once: otherwise the refusal would cost a second heartbeat.
fn send_with_retry(socket: &UdpSocket, datagram: Datagram) -> std::io::Result<()> {
    let bytes = datagram.encode();
    let first = socket.send(&bytes);
    match first {
        Err(error) if is_refusal(&error) => socket.send(&bytes).and(Err(error)),
        other => other.map(drop),
    }
}
