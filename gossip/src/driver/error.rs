//! The errors of a running or starting node. Each message says what failed and what to do, and
//! `source` holds the OS error.

use std::io;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use crate::core::driver_api::{Epoch, Keys, KeysError};
use crate::input_error::{ConfigError, IdError, MetadataError, shown_as_messages};
use crate::{Incarnation, NodeId};

/// Why a node did not start. Nothing was sent.
#[derive(thiserror::Error)]
#[non_exhaustive]
pub enum StartError {
    /// A setting is out of range.
    #[error(transparent)]
    Config(#[from] ConfigError),
    /// The node's name is invalid.
    #[error(transparent)]
    Name(#[from] IdError),
    /// The initial metadata exceeds a limit.
    #[error(transparent)]
    Metadata(#[from] MetadataError),
    /// Another option does not go with a [store](crate::Builder::store).
    #[error("a node with a store {problem}")]
    Store {
        /// What is wrong, and what to do.
        problem: &'static str,
    },
    /// A seed is neither an address nor a name with a port.
    #[error(
        "seed \"{seed}\" is not HOST:PORT: write for instance 10.0.0.7:7001, [fd00::7]:7001 or \
         db-1.internal:7001"
    )]
    Seed {
        /// The seed that was given.
        seed: String,
    },
    /// A seed has an address of the other family, to which this node's socket cannot send.
    #[error(
        "seed {seed} cannot be called from {bound}, because a node uses one address family: give \
         the seed's {family} address, or bind an address of the seed's family"
    )]
    SeedFamily {
        /// The seed that was given.
        seed: SocketAddr,
        /// The address that the node listens on.
        bound: SocketAddr,
        /// The node's address family: `IPv4` or `IPv6`.
        family: &'static str,
    },
    /// A seed name resolves only to addresses of the other family, and no other seed is usable.
    #[error(
        "seed \"{seed}\" has only {theirs} addresses, such as {found}, and this node listens on \
         {ours}, at {bound}: bind an {theirs} address, or give that host an {ours} address"
    )]
    SeedNameFamily {
        /// The seed that was given.
        seed: String,
        /// An address that the name has.
        found: SocketAddr,
        /// The family of the name's addresses: `IPv4` or `IPv6`.
        theirs: &'static str,
        /// The address that the node listens on.
        bound: SocketAddr,
        /// The node's address family.
        ours: &'static str,
    },
    /// The address to advertise is invalid.
    #[error("cannot advertise {addr}: others need an IP and a port they can send to")]
    Advertise {
        /// The address that was given.
        addr: SocketAddr,
    },
    /// Other hosts could reach the node, and it would not authenticate them.
    #[error(
        "refusing to listen on {addr}: any host that reaches it could join, or forge updates. \
         Give all nodes a `key_file` that does not list `plain`, bind a loopback address, or set \
         `insecure` on a network that you trust"
    )]
    Insecure {
        /// The address to listen on.
        addr: SocketAddr,
    },
    /// The socket buffer size is out of range.
    #[error(
        "socket buffers of {bytes} bytes are outside {min}..={max}: 4 MiB suit most nodes, and \
         smaller buffers may drop what arrives while the process is paused"
    )]
    SocketBuffer {
        /// The size that was given, in bytes.
        bytes: usize,
        /// The smallest size that is accepted.
        min: usize,
        /// The largest size that is accepted.
        max: usize,
    },
    /// The socket could not be set up.
    #[error("cannot {action} UDP socket on {addr}{}", socket_advice(*addr, source))]
    Socket {
        /// The operation that failed.
        action: &'static str,
        /// The address to listen on.
        addr: SocketAddr,
        /// The OS error.
        source: io::Error,
    },
    /// An initial voter has no data directory for its hard state.
    #[error(
        "node \"{name}\" is listed as a voter but has no data directory, and a voter that loses \
         its state breaks the others' leases: give it one with `data_dir`, or leave it out of \
         `voters` on all nodes"
    )]
    Voter {
        /// The name of the node.
        name: NodeId,
    },
    /// The key file is unreadable or invalid.
    #[error(transparent)]
    Keys(#[from] KeyFileError),
    /// The stable storage cannot be used.
    #[error(transparent)]
    Storage(#[from] StorageError),
    /// The OS random number generator failed.
    #[error("the system's random number generator failed")]
    Random(#[source] io::Error),
    /// A thread could not be spawned.
    #[error(
        "the system refuses the thread that is to {purpose}: raise the limits on processes and \
         open files (on Linux `TasksMax` or `pids.max`, and `ulimit -u` and `-n`)"
    )]
    Thread {
        /// What the thread is for.
        purpose: &'static str,
        /// The OS error.
        source: io::Error,
    },
    /// There is no usable tokio runtime: it is missing, lacks I/O or timers, or is shutting down.
    #[error(
        "a node needs a tokio runtime with I/O and timers that goes on running: build it with \
         `enable_all`, or use `start_on_thread`, which needs none"
    )]
    Runtime,
    /// The node cannot use its [transport](crate::transport), or its host of a test network.
    #[error("a node without a UDP socket of its own {problem}")]
    Transport {
        /// What is wrong, and what to do.
        problem: &'static str,
    },
}

/// Why a key file was rejected. A running node keeps its current keys, and never falls back to
/// plain text.
#[derive(Clone, thiserror::Error)]
#[non_exhaustive]
pub enum KeyFileError {
    /// The file cannot be read.
    #[error("cannot read the key file {}", unless_key(path))]
    Io {
        /// The path of the file.
        path: PathBuf,
        /// The OS error.
        source: Arc<io::Error>,
    },
    /// The file is not a valid key list.
    #[error("cannot use the key file {}", path.display())]
    Keys {
        /// The path of the file.
        path: PathBuf,
        /// What is wrong, and in which line.
        source: KeysError,
    },
    /// The file is too long.
    #[error("the key file {} has more than {max} bytes, and eight keys need about 500: check its \
        path", path.display())]
    Length {
        /// The path of the file.
        path: PathBuf,
        /// The maximum size in bytes.
        max: usize,
    },
    /// The file allows plain text, although other hosts can reach the node.
    #[error(
        "the key file {} lists `plain`, and any host that reaches {addr} could join in plain text: \
            remove that line, or restart the \
         node with `insecure` on a network that you trust", path.display()
    )]
    Plain {
        /// The path of the file.
        path: PathBuf,
        /// The address that the node listens on.
        addr: SocketAddr,
    },
    /// The node was started without a key file.
    #[error("this node has no key file: start it with one (`key_file`)")]
    None,
}

impl KeyFileError {
    /// The message, followed by its source.
    pub(crate) fn in_full(&self) -> String {
        match std::error::Error::source(self) {
            Some(source) => format!("{self}: {source}"),
            None => self.to_string(),
        }
    }
}

fn socket_advice(addr: SocketAddr, source: &io::Error) -> String {
    if source.kind() != io::ErrorKind::AddrNotAvailable {
        return String::new();
    }
    let any = if addr.is_ipv4() { "0.0.0.0" } else { "[::]" };
    format!(
        ", because this host does not have that address. Bind {any}:{} instead, and if others reach \
         the host at a public address, give that as `advertise` (--advertise)",
        addr.port()
    )
}

/// The path of a key file that cannot be read, which may be a key that was put in its place.
fn unless_key(path: &Path) -> String {
    let text = path.display().to_string();
    if Keys::may_occur_in(&text) {
        "(its path is not shown, because it looks like a key. Write the key to a file, and give \
         that file's path)"
            .to_owned()
    } else {
        text
    }
}

/// What to do about a state file that can no longer be read.
const START_OVER: &str = "Remove it to start without its state. A voter has no vote then until \
                          `change_voters` admits it again; if most voters lose theirs, nothing \
                          can ever be decided again";

/// A problem with a node's data directory. The stored state is unchanged, unless the error is
/// [`StorageError::Io`] with `sync the directory`: the new state is then in place, and a crash may
/// leave either state.
#[derive(thiserror::Error)]
#[non_exhaustive]
pub enum StorageError {
    /// A file operation failed.
    #[error("cannot {action} {}: {}", path.display(), io_advice(action, source))]
    Io {
        /// The operation that failed.
        action: &'static str,
        /// The file or directory that it was for.
        path: PathBuf,
        /// The OS error.
        source: io::Error,
    },
    /// Another process uses the same data directory.
    #[error("{} is locked: another process uses this data directory. Stop it, or give this node \
        its own", path.display())]
    Locked {
        /// The lock file.
        path: PathBuf,
    },
    /// The state file has the wrong magic bytes.
    #[error("{} is not a gossip state file: check the data directory's path", path.display())]
    Magic {
        /// The path of the file.
        path: PathBuf,
    },
    /// The file was written by another release.
    #[error(
        "{} has format version {found}, this release reads 2 to {known}: use a release that reads \
            version {found}", path.display()
    )]
    Version {
        /// The path of the file.
        path: PathBuf,
        /// The format version of the file.
        found: u16,
        /// The highest format version that this release can read.
        known: u16,
    },
    /// The file was truncated or extended.
    #[error(
        "{} has {found} bytes, which is not its full length: it is torn. {}",
        path.display(), START_OVER
    )]
    Length {
        /// The path of the file.
        path: PathBuf,
        /// The length of the file, in bytes.
        found: u64,
    },
    /// The contents of the file do not match their checksum.
    #[error(
        "{} is corrupt: its checksum does not match. {}",
        path.display(), START_OVER
    )]
    Checksum {
        /// The path of the file.
        path: PathBuf,
    },
    /// The file is intact, but contains data that this release does not know.
    #[error(
        "{} is undamaged, but this release cannot read all of it: another release has written it. \
            Use that one, or a later one",
        path.display()
    )]
    Unknown {
        /// The path of the file.
        path: PathBuf,
    },
    /// The file belongs to another node or another cluster.
    #[error(
        "{} belongs to {what} \"{found}\", not \"{wanted}\": {}",
        path.display(), foreign_advice(what)
    )]
    Foreign {
        /// The path of the file.
        path: PathBuf,
        /// What differs: `node` or `cluster`.
        what: &'static str,
        /// The name in the file.
        found: String,
        /// The name of this node or cluster.
        wanted: String,
    },
    /// The bootstrap cannot be aborted, because it has completed.
    #[error(
        "{} belongs to a cluster whose bootstrap has completed and cannot be aborted. Start the \
            node without `abandon_founding`; to \
         replace voters, use `change_voters`", path.display()
    )]
    Bootstrapped {
        /// The path of the file.
        path: PathBuf,
    },
    /// The incarnation is at its maximum, which only a corrupt value can reach.
    #[error("{}: incarnation {incarnation} is out of range, so a stored or received value is \
        corrupt", path.display())]
    Exhausted {
        /// The path of the file.
        path: PathBuf,
        /// The incarnation that would have come next.
        incarnation: u64,
    },
}

fn io_advice(action: &str, source: &io::Error) -> &'static str {
    // ENOTSUP has no `ErrorKind` on Apple's systems.
    let is_unsupported =
        matches!(source.kind(), io::ErrorKind::Unsupported | io::ErrorKind::InvalidInput)
            || (cfg!(target_vendor = "apple") && source.raw_os_error() == Some(45));
    if action.starts_with("sync") && is_unsupported {
        "this file system cannot flush data to the disk, as is the case for some network shares, so \
         a vote could be lost. Move the data directory to a local disk"
    } else if source.kind() == io::ErrorKind::PermissionDenied {
        "a node has to be able to read and write its data directory. If another user has run the \
         node before, change the owner of the directory and its files (chown -R). Do not delete \
         them, because they hold a voter's vote"
    } else {
        "a node has to be able to read and write its data directory, and needs half a megabyte there"
    }
}

/// A new directory would cost a voter its vote, so that advice comes last.
fn foreign_advice(what: &str) -> &'static str {
    if what == "node" {
        "if this node or its host was renamed, start it with the old name (--name), so that it \
         keeps its vote. Only if it is a different node, give it a data directory of its own"
    } else {
        "correct the cluster's name (--cluster). Only if this node is to join a different cluster, \
         give it a new data directory"
    }
}

impl StorageError {
    pub(crate) fn io(action: &'static str, path: &Path, source: io::Error) -> Self {
        Self::Io { action, path: path.to_owned(), source }
    }
}

/// The node has stopped. A call returns this only after the node's last write to disk has finished.
#[derive(Clone, thiserror::Error)]
#[error("the node has stopped: {0}")]
pub struct Stopped(pub StopReason);

/// Why a node stopped.
#[derive(Debug, Clone, thiserror::Error)]
#[non_exhaustive]
pub enum StopReason {
    /// The node left the cluster gracefully.
    #[error(
        "it left the cluster; {acknowledged} of the {notified} nodes it told have acknowledged"
    )]
    Left {
        /// How many neighbours acknowledged the leave.
        acknowledged: usize,
        /// How many neighbours were notified.
        notified: usize,
    },
    /// The node was shut down without leaving, or its last handle was dropped.
    #[error("it was shut down")]
    Shutdown,
    /// A later start of the same node has superseded this one.
    #[error("a later start of this node, incarnation {incarnation}, has taken its place")]
    Superseded {
        /// The incarnation that took its place.
        incarnation: Incarnation,
    },
    /// The node was declared dead, and was configured to stop in that case.
    #[error("it is on record as dead{}: start it again", epoch.map(|e| format!(" since view \
        {e}")).unwrap_or_default())]
    Evicted {
        /// The epoch of the view that declared it dead. `None` if the node only learned of that
        /// view from a refusal.
        epoch: Option<Epoch>,
    },
    /// The record in the node's [store](crate::store) was deleted and created anew, so it belongs
    /// to another cluster id.
    #[error(
        "the record in its store now belongs to cluster {cluster_id}: start it again to join that \
         one, and reset the fencing gates"
    )]
    StoreReplaced {
        /// The cluster id in the record.
        cluster_id: crate::core::driver_api::ClusterId,
    },
    /// The node has joined a cluster that does not use the node's [store](crate::store). It has
    /// written nothing about that cluster.
    #[error(
        "it has met cluster {cluster_id}, which is not in its store: give it the store and the \
         key of the other members, or no store if they have named voters"
    )]
    WrongStore {
        /// The id of that cluster.
        cluster_id: crate::core::driver_api::ClusterId,
    },
    /// The socket no longer works.
    #[error("its socket failed: {0}")]
    Socket(Arc<io::Error>),
    /// The node needed a new incarnation, which could not be stored.
    #[error("its storage failed: {0}")]
    Storage(Arc<StorageError>),
    /// The node's task ended without giving a reason: its runtime was shut down, or it panicked.
    #[error("its task is gone: the runtime was shut down, or it panicked")]
    Lost,
}

shown_as_messages!(StartError, KeyFileError, StorageError, Stopped);

#[cfg(test)]
mod tests {
    use super::*;

    /// A `main` that returns an error prints its `Debug` form.
    #[test]
    fn the_debug_form_is_the_message_with_its_sources() {
        let denied = io::Error::new(io::ErrorKind::PermissionDenied, "permission denied");
        let error = StartError::from(StorageError::io("open", Path::new("/data/n1"), denied));
        let text = format!("{:?}", Box::<dyn std::error::Error>::from(error));
        assert!(text.starts_with("cannot open /data/n1: a node has to be able to"), "{text}");
        assert!(text.ends_with("a voter's vote: permission denied"), "{text}");
        let stopped = Stopped(StopReason::Shutdown);
        assert_eq!(format!("{stopped:?}"), stopped.to_string(), "nothing is said twice");
    }

    #[test]
    fn the_advice_fits_the_cause() {
        let text = |action, kind: io::ErrorKind| {
            StorageError::io(action, Path::new("/data"), kind.into()).to_string()
        };
        assert!(text("sync", io::ErrorKind::Unsupported).ends_with("to a local disk"));
        assert!(text("sync the directory", io::ErrorKind::InvalidInput).ends_with("local disk"));
        assert!(text("open", io::ErrorKind::PermissionDenied).contains("chown -R"));
        assert!(text("sync", io::ErrorKind::StorageFull).ends_with("half a megabyte there"));
    }
}
