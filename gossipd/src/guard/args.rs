//! The arguments of `lease hold`.

use std::ffi::OsString;
use std::path::PathBuf;
use std::time::Duration;

use gossip::lease::LeaseName;

/// What to run under which lease.
#[derive(Debug)]
pub(crate) struct Task {
    /// The agent's socket.
    pub(crate) socket: PathBuf,
    pub(crate) lease: LeaseName,
    /// How long to wait for the lease. `None` means no limit.
    pub(crate) wait: Option<Duration>,
    /// How long the command has between SIGTERM and SIGKILL.
    pub(crate) grace: Option<Duration>,
    /// How often the command has to run `lease check`, at least.
    pub(crate) watchdog: Option<Duration>,
    /// Whether to wait for the lease again after it was lost.
    pub(crate) again: bool,
    pub(crate) command: Vec<OsString>,
}
