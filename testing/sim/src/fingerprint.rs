//! A hash of all that the nodes of a run do, which shows whether a code change alters their
//! behaviour.

use std::net::{IpAddr, SocketAddr};

use gossip::Event;
use gossip::core::quorum::Durable;
use gossip::wire::pack;

use crate::Nanos;

/// Hashes of what the nodes of a run do, in order, each item with its true time and its host.
///
/// They are the same on every machine, and independent of how the code is arranged. Events have a
/// hash of their own, because it changes when their text is reworded.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Fingerprint {
    /// Every datagram that is sent, and every state that is written, in its on-disk encoding.
    bytes: Hash,
    /// The text of every event that is reported.
    events: Hash,
}

impl Fingerprint {
    /// Combines the fingerprints of several runs, in order.
    pub fn joined(all: impl IntoIterator<Item = Self>) -> Self {
        let mut joined = Self::default();
        for one in all {
            joined.bytes.word(one.bytes.0);
            joined.events.word(one.events.0);
        }
        joined
    }

    pub fn sent(&mut self, now: Nanos, host: usize, to: SocketAddr, datagram: &[u8]) {
        self.bytes.note(now, host, 's');
        let ip = match to.ip() {
            IpAddr::V4(ip) => ip.to_ipv6_mapped(),
            IpAddr::V6(ip) => ip,
        };
        self.bytes.bytes(&ip.octets());
        self.bytes.word(u64::from(to.port()));
        self.bytes.bytes(datagram);
    }

    pub fn wrote(&mut self, now: Nanos, host: usize, state: &Durable) {
        self.bytes.note(now, host, 'w');
        self.bytes.bytes(&pack(state));
    }

    pub fn reported(&mut self, now: Nanos, host: usize, event: &Event) {
        self.events.note(now, host, 'r');
        self.events.bytes(event.to_string().as_bytes());
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
struct Hash(u64);

impl Hash {
    fn note(&mut self, now: Nanos, host: usize, what: char) {
        self.word(now);
        self.word(host as u64);
        self.word(u64::from(what));
    }

    fn bytes(&mut self, bytes: &[u8]) {
        self.word(bytes.len() as u64);
        for chunk in bytes.chunks(8) {
            let mut word = [0; 8];
            word[..chunk.len()].copy_from_slice(chunk);
            self.word(u64::from_le_bytes(word));
        }
    }

    /// SplitMix64's finaliser, which spreads each bit over the whole word.
    fn word(&mut self, word: u64) {
        let mut z = (self.0 ^ word).wrapping_add(0x9e37_79b9_7f4a_7c15);
        z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        self.0 = z ^ (z >> 31);
    }
}

impl std::fmt::Display for Fingerprint {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{:016x}-{:016x}", self.bytes.0, self.events.0)
    }
}
