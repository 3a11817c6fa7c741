//! The blocked and the ignored signals of a process, which the programs that it starts inherit.

use std::{fs, io};

use nix::sys::signal::{SigSet, Signal as Named};
use serde::{Deserialize, Serialize};

/// A set of signals, with bit `n - 1` for signal `n`.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub(crate) struct Mask(u64);

impl Mask {
    /// The signals that are blocked now.
    pub(crate) fn current() -> io::Result<Self> {
        Ok(Self(SigSet::thread_get_mask()?.iter().map(|signal| 1 << (signal as i32 - 1)).sum()))
    }

    /// Blocks these signals, and no others.
    pub(crate) fn restore(self) -> io::Result<()> {
        let blocked: SigSet =
            Named::iterator().filter(|&signal| self.contains(signal as i32)).collect();
        Ok(blocked.thread_set_mask()?)
    }

    pub(crate) fn contains(self, signal: i32) -> bool {
        self.0 & 1 << (signal - 1) != 0
    }
}

/// The signals that this process ignores, and that the command would ignore.
pub(crate) fn ignored() -> io::Result<Mask> {
    let status = fs::read_to_string("/proc/self/status")?;
    let set = status.lines().find_map(|line| line.strip_prefix("SigIgn:"));
    Ok(Mask(set.and_then(|set| u64::from_str_radix(set.trim(), 16).ok()).unwrap_or_default()))
}
