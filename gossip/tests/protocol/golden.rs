//! The fixed encoding of each message, which `golden.txt` lists by name.

use gossip::Config;
use gossip::core::DATAGRAM_MAX;
use gossip::wire::{Encoder, Head, InstanceId, Item, Tag};

/// Encodes a datagram, in which all items must fit.
pub(crate) fn encode(config: &Config, head: &Head, items: &[Item]) -> Vec<u8> {
    let mut buf = [0; DATAGRAM_MAX];
    let mut encoder =
        Encoder::new(config, &mut buf, InstanceId(0x1111_2222_3333_4444), Tag(0x5555_6666), head);
    for item in items {
        assert!(encoder.push(item));
    }
    let len = encoder.finish();
    buf[..len].to_vec()
}

/// Compares the bytes with the golden ones of this name.
pub(crate) fn check(name: &str, bytes: &[u8]) {
    let found: String = bytes.iter().map(|byte| format!("{byte:02x}")).collect();
    assert_eq!(Some(found.as_str()), hex(name), "{name}: if it is new, add it to golden.txt");
}

/// The golden bytes of this name, in hexadecimal.
pub(crate) fn hex(name: &str) -> Option<&'static str> {
    include_str!("../golden.txt").lines().find_map(|it| it.strip_prefix(name)?.strip_prefix(' '))
}
