//! The file in which an agent leaves its leases and its metadata for the next one: the path of the
//! socket with `.handover` appended.
//!
//! Only the agent that listens on the socket touches the file, and it deletes the file before it
//! uses it. So no handover is used twice.

use std::fs::{self, OpenOptions};
use std::io::{self, ErrorKind, Read as _, Write as _};
use std::os::unix::fs::{MetadataExt as _, OpenOptionsExt as _};
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};

use base64ct::{Base64, Encoding as _};
use gossip::exit::Handover;
use gossip::lease::LeaseName;
use rustix::fs::{Mode, OFlags};
use serde::{Deserialize, Serialize};

use super::watchdog::Watchdog;
use crate::clock::Moment;
use crate::metadata::Inherited;

/// A handover is much shorter.
const LEN_MAX: u64 = 1 << 20;
/// A start that comes later than this is not the second half of a restart.
const METADATA_KEPT: Duration = Duration::from_mins(1);

/// A client that holds a lease.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Holder {
    pub(super) lease: LeaseName,
    pub(super) id: Option<String>,
    pub(super) recalled: bool,
    #[serde(default)]
    pub(super) watchdog_period: Option<Duration>,
    #[serde(default)]
    pub(super) watchdog_expired: bool,
}

impl Holder {
    /// The watchdog under the next agent. One that has not expired starts anew, because the client
    /// could not check while no agent answered.
    pub(super) fn watchdog(&self, now: Moment) -> Option<Watchdog> {
        let period = self.watchdog_period?;
        if self.watchdog_expired {
            return Some(Watchdog::expired(period));
        }
        Some(Watchdog::start(period, now))
    }
}

/// The reader is usually a later release than the writer, so new fields must be optional.
#[derive(Serialize, Deserialize)]
struct Contents {
    /// The node's [`Handover`], in Base64. An agent without leases has none, because it leaves.
    node: Option<String>,
    holders: Vec<Holder>,
    /// When the file was written, and the metadata.
    #[serde(default)]
    metadata: Option<(SystemTime, Inherited)>,
}

/// What the previous agent has handed over.
#[derive(Debug, Default)]
pub(crate) struct Taken {
    pub(crate) node: Option<Handover>,
    pub(crate) holders: Vec<Holder>,
    pub(crate) metadata: Option<Inherited>,
}

pub(crate) fn path(socket: &Path) -> PathBuf {
    socket.with_added_extension("handover")
}

/// Writes the file. It is not synced, because it is of no use after a reboot.
pub(crate) fn write(
    path: &Path,
    node: Option<Handover>,
    holders: Vec<Holder>,
    metadata: Inherited,
) -> io::Result<()> {
    let node = node.map(|node| Base64::encode_string(&node.into_bytes()));
    let metadata = Some((SystemTime::now(), metadata));
    let contents = serde_json::to_vec(&Contents { node, holders, metadata })?;
    OpenOptions::new().write(true).create_new(true).mode(0o600).open(path)?.write_all(&contents)
}

/// Reads and deletes the file, if there is one.
pub(crate) fn take(path: &Path) -> io::Result<Taken> {
    let flags = OFlags::RDONLY | OFlags::NOFOLLOW | OFlags::NONBLOCK | OFlags::CLOEXEC;
    let file = rustix::fs::open(path, flags, Mode::empty()).map(fs::File::from);
    match fs::remove_file(path) {
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(Taken::default()),
        removed => removed?,
    }
    let file = file?;
    // Other users may be able to write to the socket's directory.
    let metadata = file.metadata()?;
    if metadata.uid() != rustix::process::geteuid().as_raw()
        || metadata.mode() & 0o077 != 0
        || metadata.nlink() != 0
    {
        return Err(io::Error::other("it is not private to the agent's user"));
    }
    let Contents { node, holders, metadata } =
        serde_json::from_reader(io::BufReader::new(file.take(LEN_MAX)))?;
    let is_recent = |written: &SystemTime| written.elapsed().is_ok_and(|age| age < METADATA_KEPT);
    let metadata = metadata.filter(|(written, _)| is_recent(written)).map(|(_, metadata)| metadata);
    Ok(Taken { node: node.as_deref().map(decode).transpose()?, holders, metadata })
}

fn decode(node: &str) -> io::Result<Handover> {
    let bytes = Base64::decode_vec(node).map_err(|error| io::Error::other(error.to_string()))?;
    Handover::from_bytes(&bytes).map_err(io::Error::other)
}
