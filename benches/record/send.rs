//! The sender: a heartbeat each interval, and at the end a message that it has finished.

use crate::datagram::{Datagram, Kind};
use crate::stop::Stop;
use std::collections::BTreeSet;
use std::io::ErrorKind;
use std::net::UdpSocket;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

/// How often the end is announced, since any datagram may be lost.
const ENDS: u32 = 5;
const BETWEEN_ENDS: Duration = Duration::from_millis(20);

/// What to send, and for how long.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Plan {
    pub(crate) session: u64,
    pub(crate) interval: Duration,
    pub(crate) count: Option<u64>,
    pub(crate) duration: Option<Duration>,
}

/// What has become of a plan.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Outcome {
    /// How many heartbeats were sent.
    pub(crate) count: u64,
    /// Whether the other host has said all the time that nobody listens there.
    pub(crate) unheard: bool,
}

/// Sends heartbeats on the connected `socket` until the plan is fulfilled or `stop` is raised. Keeps `sent` up to date.
///
/// If this process does not run when a heartbeat is due, the heartbeat leaves as soon as possible, and the next ones follow at
/// the usual interval from then on. Missed heartbeats are not sent later.
pub(crate) fn send(
    socket: &UdpSocket,
    plan: Plan,
    stop: &Stop,
    sent: &AtomicU64,
    mut tell: impl FnMut(&str),
) -> Outcome {
    let start = Instant::now();
    let (mut due, mut last, mut seq) = (start, None, 0);
    let mut told = BTreeSet::new();
    let mut refusals = Refusals { unheard: true, refused: false, last: start };
    while plan.count.is_none_or(|count| seq < count) && !stop.sleep_until(due) {
        let now = Instant::now();
        if plan.duration.is_some_and(|duration| now - start >= duration) {
            break;
        }
        // Send times increase strictly, even if the clock is coarse. A `u64` holds 584 years.
        let sent_ns =
            ((now - start).as_nanos() as u64).max(last.map_or(0, |last: Datagram| last.sent_ns + 1));
        let heartbeat = Datagram { kind: Kind::Heartbeat, session: plan.session, seq, sent_ns };
        let handed = hand_over(socket, heartbeat);
        // The answer to a heartbeat can be known at the next one.
        if seq > 0 {
            refusals.note(now, plan.interval, &handed, true);
        }
        if let Err(error) = handed
            && told.insert(error.kind().to_string())
        {
            let advice = match error.kind() {
                ErrorKind::ConnectionRefused => "no listener there; start `record listen` on that host",
                _ => "this heartbeat counts as lost, sending continues",
            };
            tell(&format!("heartbeat {seq}: {error}: {advice}"));
        }
        (last, seq) = (Some(heartbeat), seq + 1);
        sent.store(seq, Ordering::Relaxed);
        due = (due + plan.interval).max(now);
    }
    if let Some(last) = last {
        for end in 0..ENDS {
            // Errors do not matter: the user can also stop the listener by hand.
            std::thread::sleep(BETWEEN_ENDS);
            let handed = hand_over(socket, Datagram { kind: Kind::End, ..last });
            // A listener that has heard the first end is gone at the next.
            refusals.note(Instant::now(), plan.interval, &handed, end == 0);
        }
    }
    Outcome { count: seq, unheard: refusals.unheard && refusals.refused }
}

/// Whether there was never a listener. A system may say only once a second that nobody listens.
struct Refusals {
    unheard: bool,
    /// Whether any heartbeat was refused.
    refused: bool,
    last: Instant,
}

impl Refusals {
    const QUIET_MAX: Duration = Duration::from_secs(3);

    /// Takes the answer to an earlier datagram, which was a `heartbeat` or one of the ends.
    fn note(&mut self, now: Instant, interval: Duration, answer: &std::io::Result<()>, heartbeat: bool) {
        let quiet_max = Self::QUIET_MAX.max(2 * interval);
        self.unheard &= now - self.last <= quiet_max;
        if matches!(answer, Err(error) if error.kind() == ErrorKind::ConnectionRefused) {
            self.last = now;
            self.refused |= heartbeat;
        }
    }
}

/// Hands the datagram to the kernel. If an earlier datagram was refused, the kernel reports that instead of sending this one. So
/// send it again, or the refusal would cost a second heartbeat.
fn hand_over(socket: &UdpSocket, datagram: Datagram) -> std::io::Result<()> {
    let bytes = datagram.encode();
    let first = socket.send(&bytes);
    match first {
        Err(error) if error.kind() == ErrorKind::ConnectionRefused => socket.send(&bytes).and(Err(error)),
        other => other.map(drop),
    }
}
