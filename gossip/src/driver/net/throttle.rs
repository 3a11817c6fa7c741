//! Keeps datagrams for dead hosts from filling the send buffer.
//!
//! On Linux, a datagram for a host of the local network that does not answer ARP (or neighbour
//! discovery) waits for 3 s, and counts against the send buffer of its socket meanwhile. A few dead
//! hosts can fill that buffer, and sends to live hosts then fail too.
//!
//! Nothing changes while the buffer is less than half full. Above that:
//!
//! - The rest of it is reserved for hosts that were heard recently.
//! - Datagrams for other hosts use the spare socket, which has the same address and a buffer of its
//!   own.
//! - If that is half full as well, each of these hosts gets one datagram in 3 s. A live host
//!   answers it, and has then been heard.

use std::collections::HashMap;
use std::net::IpAddr;
use std::time::{Duration, Instant};

/// How long Linux keeps a datagram for a host that does not answer ARP, by default.
const ARP_TIMEOUT: Duration = Duration::from_secs(3);
/// Hosts are forgotten when the buffer has not been half full for this long. With less, live hosts
/// would have to prove themselves again in each wave of sends to dead ones, and with more, every
/// received datagram costs a lookup for longer.
const FORGET_AFTER: Duration = Duration::from_mins(1);
/// The most hosts that are tracked. One more starts the table anew. This bounds the memory: it must
/// exceed the hosts of a cluster, or live ones would keep being forgotten.
const HOSTS_MAX: usize = 1 << 14;

/// How often the main buffer is checked while it could fill once. Each check is a system call, and
/// with too few the reserved half could be used up between two of them.
const CHECKS_PER_BUFFER: usize = 8;
/// A host counts as recently heard for two heartbeat gaps, so that one lost heartbeat does not
/// matter, and at least for this long.
const RECENT_MIN: Duration = Duration::from_secs(1);

/// One of a node's two sockets. Where there is only one, both stand for it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Sender {
    Main,
    Spare,
}

/// Chooses the socket for each outgoing datagram, or drops the datagram.
#[derive(Debug)]
pub(crate) struct Throttle {
    /// How long a host counts as recently heard.
    recent: Duration,
    /// The main buffer is checked once in this many sends, since a check is a system call.
    check_every: usize,
    sends_since_check: usize,
    /// The result of the last check.
    half_full: bool,
    last_half_full: Option<Instant>,
    /// The hosts that were sent to while the main buffer was half full. Normally empty. Received
    /// datagrams never add to it.
    hosts: HashMap<IpAddr, Host>,
}

#[derive(Debug, Default)]
struct Host {
    heard: Option<Instant>,
    /// When it last got a datagram although both buffers were half full.
    sent: Option<Instant>,
}

impl Throttle {
    /// `capacity` is how many datagrams of the largest size fit in the send buffer. `heartbeat_gap`
    /// is the longest regular time between two heartbeats of a neighbour.
    pub(crate) fn new(capacity: usize, heartbeat_gap: Duration) -> Self {
        Self {
            recent: (2 * heartbeat_gap).max(RECENT_MIN),
            check_every: capacity / CHECKS_PER_BUFFER,
            sends_since_check: 0,
            half_full: false,
            last_half_full: None,
            hosts: HashMap::new(),
        }
    }

    /// Whether [`heard`](Self::heard) has any effect now.
    pub(crate) fn is_tracking(&self) -> bool {
        !self.hosts.is_empty()
    }

    /// Notes that a datagram has come from this host.
    pub(crate) fn heard(&mut self, from: IpAddr, now: Instant) {
        if let Some(host) = self.hosts.get_mut(&from) {
            host.heard = Some(now);
        }
    }

    /// The socket to send a datagram with, or `None` if it is to be dropped.
    pub(crate) fn route(
        &mut self,
        to: IpAddr,
        now: Instant,
        is_half_full: impl Fn(Sender) -> bool,
    ) -> Option<Sender> {
        let within =
            |at: Option<Instant>, limit| at.is_some_and(|at| now.duration_since(at) < limit);
        self.sends_since_check += 1;
        if self.sends_since_check >= self.check_every {
            self.sends_since_check = 0;
            self.half_full = is_half_full(Sender::Main);
            if self.half_full {
                self.last_half_full = Some(now);
            } else if self.is_tracking() && !within(self.last_half_full, FORGET_AFTER) {
                self.hosts = HashMap::new();
            }
        }
        if !self.half_full {
            return Some(Sender::Main);
        }
        if self.hosts.len() >= HOSTS_MAX && !self.hosts.contains_key(&to) {
            self.hosts.clear();
        }
        let host = self.hosts.entry(to).or_default();
        if within(host.heard, self.recent) {
            return Some(Sender::Main);
        }
        if is_half_full(Sender::Spare) {
            // The previous datagram may still be waiting for ARP, and a dead host gets room for
            // only one.
            if within(host.sent, ARP_TIMEOUT) {
                return None;
            }
            host.sent = Some(now);
        }
        Some(Sender::Spare)
    }
}

#[cfg(test)]
mod tests {
    use std::collections::VecDeque;
    use std::net::Ipv4Addr;

    use super::*;

    const TICK: Duration = Duration::from_millis(50);
    /// Small datagrams in a buffer of Linux's long-time default size, and the largest ones.
    const FITS: usize = 512;
    const CAPACITY: usize = 104;
    const LIVE: u32 = 0;
    /// A live host that sends nothing by itself.
    const QUIET: u32 = 1;
    /// This host and all later ones are switched off.
    const DEAD: u32 = 2;

    fn ip(host: u32) -> IpAddr {
        Ipv4Addr::from_bits(0x0a00_0000 + host).into()
    }

    /// A node's sockets on virtual time. Datagrams for dead hosts stay in the buffers until ARP
    /// gives up.
    struct Lan {
        throttle: Throttle,
        now: Instant,
        buffers: [VecDeque<Instant>; 2],
        refused: usize,
    }

    impl Lan {
        fn new() -> Self {
            let throttle = Throttle::new(CAPACITY, 4 * TICK);
            Self { throttle, now: Instant::now(), buffers: Default::default(), refused: 0 }
        }

        /// Returns whether the kernel has taken the datagram.
        fn send(&mut self, host: u32) -> bool {
            let half_full = |sender| self.buffers[sender as usize].len() >= FITS / 2;
            let Some(sender) = self.throttle.route(ip(host), self.now, half_full) else {
                return false;
            };
            let buffer = &mut self.buffers[sender as usize];
            if buffer.len() >= FITS {
                self.refused += 1;
                return false;
            }
            buffer.extend((host >= DEAD).then_some(self.now + ARP_TIMEOUT));
            true
        }

        /// One interval: the node sends to the live host and to `dead` others, and hears the live
        /// host.
        fn tick(&mut self, dead: u32) -> bool {
            self.now += TICK;
            self.buffers.iter_mut().for_each(|buffer| buffer.retain(|until| *until > self.now));
            (DEAD..DEAD + dead).for_each(|host| _ = self.send(host));
            let sent = self.send(LIVE);
            self.throttle.heard(ip(LIVE), self.now);
            sent
        }
    }

    #[test]
    fn a_host_that_is_heard_gets_every_datagram_however_many_are_dead() {
        for dead in [0, 6, 50, 200, 2000] {
            let mut lan = Lan::new();
            let lost: Vec<_> = (0..200).filter(|_| !lan.tick(dead)).collect();
            // If one round fills both buffers, the live host has not been heard yet.
            let allowed: &[_] = if dead as usize > FITS { &[0] } else { &[] };
            assert_eq!(lost, allowed, "{dead} dead hosts");
        }
    }

    #[test]
    fn a_quiet_host_is_reached_and_is_not_limited_once_it_answers() {
        let mut lan = Lan::new();
        for _ in 0..10 {
            (0..70).for_each(|_| _ = lan.tick(200));
            assert!(lan.send(QUIET));
        }
        assert!(!lan.send(QUIET), "both buffers are half full");
        lan.throttle.heard(ip(QUIET), lan.now);
        assert!((0..100).all(|_| lan.send(QUIET)));
        assert_eq!(lan.refused, 0);
    }

    #[test]
    fn nothing_is_tracked_without_need_or_without_bound() {
        let mut lan = Lan::new();
        (0..200).for_each(|_| _ = lan.tick(2));
        assert!(!lan.throttle.is_tracking(), "two dead hosts do not fill half of the buffer");
        lan.tick(3 * HOSTS_MAX as u32);
        assert!((1..=HOSTS_MAX).contains(&lan.throttle.hosts.len()));
        (0..1400).for_each(|_| _ = lan.tick(0));
        assert!(!lan.throttle.is_tracking());
    }
}
