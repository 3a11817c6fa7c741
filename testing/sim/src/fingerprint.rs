//! A hash of all that the nodes of a run do, which shows whether a code change alters their
//! behaviour.

use std::net::{IpAddr, SocketAddr};

use gossip::Event;
use gossip::core::quorum::Durable;
use gossip::wire::pack;

use super::Nanos;

/// A hash over every datagram that the nodes of a run send, every state that they write and every event that they report,
/// in order, each with its true time and its host.
///
/// It is the same on every machine, and independent of how the code is arranged: states are hashed
/// in their on-disk encoding, and events in their `Debug` form.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Fingerprint(u64);

impl Fingerprint {
    /// Combines the fingerprints of several runs, in order.
    pub fn joined(all: impl IntoIterator<Item = Self>) -> Self {
        all.into_iter().fold(Self::default(), |mut joined, Self(one)| {
            joined.word(one);
            joined
        })
    }

    pub fn sent(&mut self, now: Nanos, host: usize, to: SocketAddr, datagram: &[u8]) {
        self.note(now, host, 's');
        let ip = match to.ip() {
            IpAddr::V4(ip) => ip.to_ipv6_mapped(),
            IpAddr::V6(ip) => ip,
        };
        self.bytes(&ip.octets());
        self.word(u64::from(to.port()));
        self.bytes(datagram);
    }

    pub fn wrote(&mut self, now: Nanos, host: usize, state: &Durable) {
        self.note(now, host, 'w');
        self.bytes(&pack(state));
    }

    pub fn reported(&mut self, now: Nanos, host: usize, event: &Event) {
        self.note(now, host, 'r');
        self.bytes(format!("{event:?}").as_bytes());
    }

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
        write!(f, "{:016x}", self.0)
    }
}
