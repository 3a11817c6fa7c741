//! The errors of a persistent gate. Each message names the file and says what to do.

use std::error::Error;
use std::fmt;
use std::io;
use std::path::{Path, PathBuf};

use crate::{NameError, Refused};

/// Why a gate could not be created or opened, or did not admit a token.
#[non_exhaustive]
pub enum GateError {
    /// The token was rejected. The gate is unchanged.
    Refused(Refused),
    /// The lease name is invalid.
    Name(NameError),
    /// A file operation failed.
    Io {
        /// The operation that failed.
        action: &'static str,
        /// The file or directory.
        path: PathBuf,
        /// The operating system's error.
        source: io::Error,
    },
    /// The file to open does not exist.
    Missing {
        /// The file.
        path: PathBuf,
    },
    /// The file to create already exists.
    Exists {
        /// The file.
        path: PathBuf,
    },
    /// The path at which to create the gate is a symbolic link.
    Link {
        /// The link.
        path: PathBuf,
    },
    /// Another process uses this gate.
    Locked {
        /// The lock file.
        path: PathBuf,
    },
    /// The file is not a gate file.
    Magic {
        /// The file.
        path: PathBuf,
    },
    /// The file has a format version that this release cannot read.
    Version {
        /// The file.
        path: PathBuf,
        /// The format version of the file.
        found: u16,
        /// The format version that this release can read.
        known: u16,
    },
    /// The file is truncated, or has trailing bytes.
    Length {
        /// The file.
        path: PathBuf,
        /// The length of the file in bytes, capped at one more than the longest valid gate file.
        found: usize,
    },
    /// The contents do not match their checksum.
    Checksum {
        /// The file.
        path: PathBuf,
    },
    /// The file belongs to another lease or another cluster id.
    Foreign {
        /// The file.
        path: PathBuf,
        /// The lease and the cluster id in the file.
        found: String,
        /// The lease and the cluster id that the caller asked for.
        wanted: String,
    },
    /// An earlier write failed, so the contents of the file are unknown.
    Broken {
        /// The file.
        path: PathBuf,
    },
}

impl GateError {
    pub(super) fn io(action: &'static str, path: &Path) -> impl FnOnce(io::Error) -> Self {
        let path = path.to_owned();
        move |source| Self::Io { action, path, source }
    }
}

fn is_unsupported_sync(action: &str, source: &io::Error) -> bool {
    // ENOTSUP has no `ErrorKind` on Apple's systems.
    let is_enotsup = cfg!(target_vendor = "apple") && source.raw_os_error() == Some(45);
    let is_refused =
        matches!(source.kind(), io::ErrorKind::Unsupported | io::ErrorKind::InvalidInput);
    action.starts_with("sync") && (is_enotsup || is_refused)
}

/// Advice for a file that can no longer be read.
const LOST_FILE_ADVICE: &str = "If it cannot be recovered, make sure that no former holder of the \
                                lease is still running, then remove it and create the gate again";

/// Prints the message and the operating system's error, so that both are readable when `main`
/// returns this error.
impl fmt::Debug for GateError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Io { source, .. } => write!(f, "{self}: {source}"),
            _ => fmt::Display::fmt(self, f),
        }
    }
}

impl fmt::Display for GateError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Refused(refused) => refused.fmt(f),
            Self::Name(error) => error.fmt(f),
            Self::Io { action, path, source } if is_unsupported_sync(action, source) => write!(
                f,
                "cannot {action} {}: this file system cannot flush data to the disk, as is the case \
                 for some network shares. Keep the gate's file on a local disk",
                path.display()
            ),
            Self::Io { action, path, .. } => write!(f, "cannot {action} {}", path.display()),
            Self::Missing { path } => {
                let path = path.display();
                write!(
                    f,
                    "{path} is missing: check the path; create the gate only for a resource that \
                     has never been used"
                )
            }
            Self::Exists { path } => {
                write!(
                    f,
                    "{} already exists: open it instead, to keep its highest token",
                    path.display()
                )
            }
            Self::Link { path } => {
                let path = path.display();
                write!(
                    f,
                    "{path} is a symbolic link: remove it, or create the gate at the path that it \
                     points to"
                )
            }
            Self::Locked { path } => {
                write!(
                    f,
                    "{} is locked: another process is using this gate. Stop it first",
                    path.display()
                )
            }
            Self::Magic { path } => {
                write!(f, "{} is not the file of a fencing gate: check the path", path.display())
            }
            Self::Version { path, found, known } => write!(
                f,
                "{} has format version {found}, this release reads {known}: use the release that \
                 wrote it, or a later one",
                path.display()
            ),
            Self::Length { path, found } => {
                write!(
                    f,
                    "{} has {found} bytes, which is not its full length: it is torn. \
                     {LOST_FILE_ADVICE}",
                    path.display()
                )
            }
            Self::Checksum { path } => {
                write!(
                    f,
                    "{} is corrupt: its checksum does not match. {LOST_FILE_ADVICE}",
                    path.display()
                )
            }
            Self::Foreign { path, found, wanted } => write!(
                f,
                "{} is the gate of {found}, not of {wanted}: every resource needs a gate of its \
                 own, and a cluster that was bootstrapped again needs a new one",
                path.display()
            ),
            Self::Broken { path } => write!(
                f,
                "an earlier write of {} has failed: the gate admits no token until it is opened \
                 again",
                path.display()
            ),
        }
    }
}

impl Error for GateError {
    fn source(&self) -> Option<&(dyn Error + 'static)> {
        match self {
            Self::Io { source, .. } => Some(source),
            _ => None,
        }
    }
}

impl From<Refused> for GateError {
    fn from(refused: Refused) -> Self {
        Self::Refused(refused)
    }
}

impl From<NameError> for GateError {
    fn from(error: NameError) -> Self {
        Self::Name(error)
    }
}
