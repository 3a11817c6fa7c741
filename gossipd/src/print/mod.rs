//! Output for people.

mod table;

use std::collections::BTreeMap;
use std::io::{self, ErrorKind, Write as _};

pub(crate) use table::Table;

pub(crate) use crate::escape::plain;
use crate::failure::Failure;

/// Metadata as `KEY=VALUE KEY=VALUE`.
pub(crate) fn pairs(metadata: &BTreeMap<String, String>) -> String {
    metadata.iter().map(|(key, value)| format!("{key}={value}")).collect::<Vec<_>>().join(" ")
}

/// Writes on standard output, with a line break.
pub(crate) fn line(text: impl AsRef<[u8]>) -> Result<(), Failure> {
    bytes(&[text.as_ref(), b"\n"].concat())
}

/// Writes on standard output.
pub(crate) fn bytes(bytes: &[u8]) -> Result<(), Failure> {
    let mut out = io::stdout().lock();
    let written = out.write_all(bytes).and_then(|()| out.flush());
    written.map_err(|error| match error.kind() {
        ErrorKind::BrokenPipe => Failure::Unread,
        _ => Failure::system("cannot write to standard output")(error),
    })
}
