//! The fixed encoding of each message, which `golden.txt` lists by name.

use gossip::Config;
use gossip::core::DATAGRAM_MAX;
use gossip::wire::{Encoder, Head, InstanceId, Item, Minor, Tag, reseal};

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

/// Compares the bytes with the golden ones of this name, whichever minor version they announce.
pub(crate) fn check(config: &Config, name: &str, bytes: &[u8]) {
    let mut bytes = bytes.to_vec();
    // Only the minor version that a datagram announces changes between releases, so the list keeps
    // that of 0.2.0.
    if bytes.starts_with("φ".as_bytes()) {
        assert_eq!(std::mem::replace(&mut bytes[2], 0x11), 0x10 | Minor::OURS.get(), "{name}");
        reseal(config, &mut bytes);
    }
    check_exactly(name, &bytes);
}

pub(crate) fn check_exactly(name: &str, bytes: &[u8]) {
    let found: String = bytes.iter().map(|byte| format!("{byte:02x}")).collect();
    assert_eq!(Some(found.as_str()), hex(name), "{name}: if it is new, add it to golden.txt");
}

/// The golden bytes of this name, in hexadecimal.
pub(crate) fn hex(name: &str) -> Option<&'static str> {
    include_str!("../golden.txt").lines().find_map(|it| it.strip_prefix(name)?.strip_prefix(' '))
}
