//! Remembers the latest datagrams sent, so that an ICMP error counts only if it quotes one of them.
//!
//! The log compares bytes as they were on the wire, so encryption makes no difference. A host that
//! is not on the path cannot guess them.

use std::collections::VecDeque;
use std::hash::{BuildHasher as _, RandomState};
use std::net::SocketAddr;
use std::time::Instant;

/// How much of a datagram an error must quote. It covers the instance ids, and a nonce, a timestamp
/// or ciphertext. A shorter prefix could be guessed, and a longer one is more likely to be cut off
/// by the host that quotes it.
pub(crate) const PREFIX_LEN: usize = 48;
/// An error arrives within a round trip, in which even a busy voter sends fewer datagrams than
/// this. With fewer entries, genuine errors would go unmatched. More make each error costlier,
/// because it scans the log.
const ENTRIES_MAX: usize = 512;

/// A keyed hash of each datagram's destination and prefix, with the time of sending, oldest first.
#[derive(Debug)]
pub(crate) struct SentLog {
    entries: VecDeque<(u64, Instant)>,
    hasher: RandomState,
}

impl SentLog {
    pub(crate) fn new() -> Self {
        Self { entries: VecDeque::with_capacity(ENTRIES_MAX), hasher: RandomState::new() }
    }

    pub(crate) fn record(&mut self, to: SocketAddr, datagram: &[u8], now: Instant) {
        if self.entries.len() >= ENTRIES_MAX {
            self.entries.pop_front();
        }
        self.entries.push_back((self.hash(to, datagram), now));
    }

    /// When the quoted datagram was sent. A datagram is found only once, so a replayed error does
    /// not count.
    pub(crate) fn take(&mut self, to: SocketAddr, quote: &[u8]) -> Option<Instant> {
        let wanted = self.hash(to, quote);
        // An error usually quotes a recent datagram, so the search starts at the newest.
        let at = self.entries.iter().rposition(|(hash, _)| *hash == wanted)?;
        self.entries.remove(at).map(|(_, sent)| sent)
    }

    /// Leaves out an IPv6 address's scope and flow label, which the kernel may report differently.
    fn hash(&self, to: SocketAddr, bytes: &[u8]) -> u64 {
        self.hasher.hash_one((to.ip(), to.port(), &bytes[..bytes.len().min(PREFIX_LEN)]))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_quote_of_a_recent_datagram_is_found_and_only_once() {
        let (mut log, now) = (SentLog::new(), Instant::now());
        let [to, other] = [7001, 7002].map(|port| SocketAddr::from(([127, 0, 0, 1], port)));
        let datagram = [7; 100];
        log.record(to, &datagram, now);
        assert_eq!(log.take(other, &datagram), None, "another destination");
        assert_eq!(log.take(to, &[8; 100]), None, "other bytes");
        assert_eq!(log.take(to, &datagram[..PREFIX_LEN - 1]), None, "too short a quote");
        assert_eq!(log.take(to, &[]), None);
        assert_eq!(log.take(to, &datagram[..PREFIX_LEN]), Some(now));
        assert_eq!(log.take(to, &datagram), None, "a replay");

        log.record(to, &datagram, now);
        (0..ENTRIES_MAX).for_each(|_| log.record(other, b"short", now));
        assert_eq!((log.take(to, &datagram), log.entries.len()), (None, ENTRIES_MAX));
        assert_eq!(log.take(other, b"short"), Some(now));
    }
}
