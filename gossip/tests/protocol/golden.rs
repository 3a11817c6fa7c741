//! Golden files: the fixed wire encoding of each message.

use std::fmt::Write as _;
use std::path::{Path, PathBuf};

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

/// Compares the bytes with the golden file of this name, or writes that file if `BLESS` is set.
pub(crate) fn check(config: &Config, name: &str, bytes: &[u8]) {
    let mut bytes = bytes.to_vec();
    // Only the minor version that a datagram announces changes between releases, so the files keep
    // that of 0.2.0.
    if bytes.starts_with("φ".as_bytes()) {
        assert_eq!(std::mem::replace(&mut bytes[2], 0x11), 0x10 | Minor::OURS.get(), "{name}");
        reseal(config, &mut bytes);
    }
    let mut hex = String::new();
    for line in bytes.chunks(32) {
        line.iter().for_each(|byte| write!(hex, "{byte:02x}").expect("to a string"));
        hex.push('\n');
    }
    let path =
        PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/golden").join(format!("{name}.hex"));
    if std::env::var_os("BLESS").is_some() {
        bless(&path, &hex).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    }
    let golden = std::fs::read_to_string(&path)
        .unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    assert_eq!(hex, golden, "{name}");
}

/// Writes a golden file, unless it belongs to a release.
fn bless(path: &Path, hex: &str) -> std::io::Result<()> {
    let released =
        Path::new(env!("CARGO_MANIFEST_DIR")).join("../testing/released").canonicalize()?;
    if path.parent().unwrap_or(path).canonicalize()?.starts_with(released) {
        return Err(std::io::Error::other("what was released stays as it is"));
    }
    std::fs::write(path, hex)
}

#[test]
fn nothing_released_is_blessed() {
    let golden = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/golden");
    for path in
        ["../../../testing/released/0.1.0/packed.txt", "../../../testing/released/0.1.0/new.hex"]
    {
        let refused = bless(&golden.join(path), "").map_err(|error| error.to_string());
        assert_eq!(refused, Err("what was released stays as it is".to_owned()), "{path}");
    }
}
