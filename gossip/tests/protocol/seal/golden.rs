//! The bytes that other releases and other implementations rely on.

use gossip::crypto::{Entry, Sealer};
use gossip::wire::{Head, InstanceId, Tag, decode, looks_like_heartbeat, reseal};

use super::{KEYS, config, keys, plain, sealed, sealer};

fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

/// Key 00 01 … 1f, cluster `golden`, the datagram `who` of `golden.txt`, the first of its
/// incarnation.
#[test]
fn a_sealed_datagram_is_what_it_always_was() {
    let mut who = plain(InstanceId(0x1111_2222_3333_4444), Tag(0x5555_6666), &Head::Who);
    crate::golden::check("who", &who);
    // The vector below was sealed with this minor version, which the cipher authenticates too.
    who[2] = 0x11;
    reseal(&config(), &mut who);
    assert_eq!(keys(&KEYS[..1]).entries().next(), Some(Entry::Key([0xf5, 0xa8, 0xcc, 0xb4])));
    let mut sent = sealed(&mut sealer(1, &KEYS[..1]), &who);
    let sealed =
        "cf861101f5a8ccb44444333322221111010000000000e9ae01081f93451991ee32e81fb1cdb11a9be83571";
    assert_eq!(sent.iter().map(|bytes| hex(bytes)).collect::<Vec<_>>(), [sealed]);
    let opened = sealer(2, &KEYS[..1]).open(&mut sent[0]).expect("genuine");
    assert_eq!(sent[0][..opened], who);
}

/// A node without any keys reads a plain datagram that names one.
#[test]
fn a_name_of_a_key_is_skipped() {
    let (mut a, mut b) = (sealer(1, &[KEYS[0], "plain"]), sealer(2, &["plain"]));
    let instance = |number| super::identity(number, 1).instance_id();
    let (from_b, from_a) = (
        plain(instance(2), instance(1).tag(), &Head::Who),
        plain(instance(1), instance(2).tag(), &Head::Who),
    );
    for mut datagram in sealed(&mut b, &from_b) {
        a.open(&mut datagram).expect("in plain text");
    }
    let sent = sealed(&mut a, &from_a);
    let [named] = &sent[..] else { panic!("{sent:?}") };
    assert_eq!(
        (named.len(), named[3], Sealer::entry_of(named)),
        (from_a.len() + 4, 2, Some(Entry::Plain))
    );
    let mut items = Vec::new();
    assert_eq!(decode(&config(), named, &mut items), decode(&config(), &from_a, &mut items));
}

#[test]
fn a_sealed_heartbeat_is_known_without_the_key() {
    let golden = |text: &str| -> Vec<u8> {
        let text: String = text.split_whitespace().collect();
        let byte = |at| u8::from_str_radix(&text[at..at + 2], 16).expect("hexadecimal");
        (0..text.len()).step_by(2).map(byte).collect()
    };
    let kinds = ["who", "heartbeat"].map(|name| golden(crate::golden::hex(name).expect(name)));
    let (mut sender, mut receiver) = (sealer(1, &KEYS[..1]), sealer(2, &KEYS[..1]));
    for heartbeat in [true, true, false, false, true] {
        let plain = &kinds[usize::from(heartbeat)];
        let mut sent = sealed(&mut sender, plain).remove(0);
        assert_eq!(looks_like_heartbeat(&sent), heartbeat);
        assert_eq!(receiver.open(&mut sent), Ok(plain.len()));
    }
}
