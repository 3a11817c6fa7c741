//! Authenticated encryption of datagrams: golden bytes, rejection of senders without the key, and
//! key rotation. The nodes of these tests only encrypt and decrypt.

mod closed;
mod file;
mod golden;
mod rule;

use gossip::core::DATAGRAM_MAX;
use gossip::crypto::{Keys, Sealer};
use gossip::member::{BootId, StorageId};
use gossip::wire::{Encoder, Head, InstanceId, Tag};
use gossip::{Config, Identity, Incarnation, NodeId};

/// Four keys.
const KEYS: [&str; 4] = [
    "key AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=",
    "key ICEiIyQlJicoKSorLC0uLzAxMjM0NTY3ODk6Ozw9Pj8=",
    "key QEFCQ0RFRkdISUpLTE1OT1BRUlNUVVZXWFlaW1xdXl8=",
    "key YGFiY2RlZmdoaWprbG1ub3BxcnN0dXZ3eHl6e3x9fn8=",
];
const PLAIN: &str = "plain";

fn config() -> Config {
    Config::builder("golden").sealed(true).build().expect("valid")
}

fn keys(lines: &[&str]) -> Keys {
    Keys::parse(lines.join("\n").as_bytes(), "golden").expect("valid")
}

fn identity(number: u8, incarnation: u64) -> Identity {
    Identity {
        id: NodeId::new(format!("n{number}")).expect("a name"),
        storage: StorageId::default(),
        incarnation: Incarnation::new(incarnation).expect("in range"),
        boot: BootId([number; 16]),
    }
}

fn sealer(number: u8, lines: &[&str]) -> Sealer {
    Sealer::new(&config(), keys(lines), &identity(number, 1))
}

/// A plain datagram as the core writes it.
fn plain(from: InstanceId, to: Tag, head: &Head) -> Vec<u8> {
    let mut buf = [0; DATAGRAM_MAX];
    let len = Encoder::new(&config(), &mut buf, from, to, head).finish();
    buf[..len].to_vec()
}

/// All datagrams that the sealer produces for one plain datagram.
fn sealed(by: &mut Sealer, plain: &[u8]) -> Vec<Vec<u8>> {
    let mut sent = Vec::new();
    by.seal(plain, |datagram| sent.push(datagram.to_vec()));
    sent
}
