//! What can go wrong between a node and its host. Each message names the thing and says what to do; the error's
//! `source` holds what the system said.

use std::io;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use crate::error::{ConfigError, IdError, MetadataError, shown_as_messages};
use crate::seal::KeysError;
use crate::{Epoch, Incarnation, NodeId};

/// Why a node did not start. Nothing was sent.
#[derive(thiserror::Error)]
#[non_exhaustive]
pub enum StartError {
    /// A setting is out of range.
    #[error(transparent)]
    Config(#[from] ConfigError),
    /// The name of the node cannot be used.
    #[error(transparent)]
    Name(#[from] IdError),
    /// The initial metadata breaks a limit.
    #[error(transparent)]
    Metadata(#[from] MetadataError),
    /// A seed is neither an address nor a name with a port.
    #[error(
        "seed \"{seed}\" is not HOST:PORT: write for instance 10.0.0.7:7001, [fd00::7]:7001 or db-1.internal:7001"
    )]
    Seed {
        /// The seed that was given.
        seed: String,
    },
    /// A seed has an address of the other family, to which this node's socket cannot send.
    #[error(
        "seed {seed} cannot be called from {bound}, and a node speaks one family: give the seed's {family} address, or bind an \
         address of the seed's family"
    )]
    SeedFamily {
        /// The seed that was given.
        seed: SocketAddr,
        /// The address that the node listens on.
        bound: SocketAddr,
        /// The address family that the node speaks: `IPv4` or `IPv6`.
        family: &'static str,
    },
    /// A seed is a name whose addresses are all of the other family, and no other seed can be called either.
    #[error(
        "seed \"{seed}\" has only {theirs} addresses, such as {found}, and this node listens on {ours}, at {bound}: bind an \
         {theirs} address, or give that host an {ours} address"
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
        /// The family that the node speaks.
        ours: &'static str,
    },
    /// The address to advertise cannot be used.
    #[error("cannot advertise {addr}: others need an IP and a port they can send to")]
    Advertise {
        /// The address that was given.
        addr: SocketAddr,
    },
    /// Strangers could reach the node, and nothing would tell them from members.
    #[error(
        "refusing to listen on {addr}: any host that reaches it could join, or forge news. Give all nodes a `key_file` that does not \
         list `plain`, bind a loopback address, or set `insecure` on a network that you trust"
    )]
    Insecure {
        /// The address to listen on.
        addr: SocketAddr,
    },
    /// The socket's buffers cannot have this size.
    #[error(
        "socket buffers of {bytes} bytes are outside {min}..={max}: 4 MiB suit most nodes, and what is too small loses what \
         arrives while the process does not run"
    )]
    SocketBuffer {
        /// The size that was given, in bytes.
        bytes: usize,
        /// The smallest size that is accepted.
        min: usize,
        /// The largest size that is accepted.
        max: usize,
    },
    /// The socket could not be made.
    #[error("cannot {action} UDP socket on {addr}")]
    Socket {
        /// The operation that failed.
        action: &'static str,
        /// The address to listen on.
        addr: SocketAddr,
        /// What the system said.
        source: io::Error,
    },
    /// A node that is to vote has no data directory to keep its promises in.
    #[error(
        "node \"{name}\" is listed as a voter but has no data directory, and a voter that forgets what it promised breaks the \
         others' leases: give it one with `data_dir`, or leave it out of `voters` on all nodes"
    )]
    Voter {
        /// The name of the node.
        name: NodeId,
    },
    /// The file with the cluster's keys cannot be used.
    #[error(transparent)]
    Keys(#[from] KeyFileError),
    /// The stable storage cannot be used.
    #[error(transparent)]
    Storage(#[from] StorageError),
    /// The system gave no random numbers.
    #[error("the system's random number generator failed")]
    Random(#[source] io::Error),
    /// The system refused a thread.
    #[error(
        "the system refuses the thread that is to {purpose}: raise the limits on processes and open files (on Linux `TasksMax` or \
         `pids.max`, and `ulimit -u` and `-n`)"
    )]
    Thread {
        /// What the thread is for.
        purpose: &'static str,
        /// What the system said.
        source: io::Error,
    },
    /// There is no tokio runtime that a node can run on: none at all, one without I/O or timers, or one that is being shut down.
    #[error(
        "a node needs a tokio runtime with I/O and timers that goes on running: build it with `enable_all`, or use `start_on_thread`, \
         which needs none"
    )]
    Runtime,
}

/// Why a file with keys was not taken over. A node that runs goes on with the keys that it has, and never falls back to plain text.
#[derive(Clone, thiserror::Error)]
#[non_exhaustive]
pub enum KeyFileError {
    /// The file cannot be read.
    #[error("cannot read the key file {}", path.display())]
    Io {
        /// The path of the file.
        path: PathBuf,
        /// What the system said.
        source: Arc<io::Error>,
    },
    /// The file is no list of keys.
    #[error("cannot use the key file {}", path.display())]
    Keys {
        /// The path of the file.
        path: PathBuf,
        /// What is wrong, and in which line.
        source: KeysError,
    },
    /// The file is too long.
    #[error("the key file {} has more than {max} bytes, and eight keys need half a thousand: check its path", path.display())]
    Length {
        /// The path of the file.
        path: PathBuf,
        /// How many bytes it may have.
        max: usize,
    },
    /// The file lists plain text, which anybody could send to this node.
    #[error(
        "the key file {} lists `plain`, and any host that reaches {addr} could join in plain text: remove that line, or restart the \
         node with `insecure` on a network that you trust", path.display()
    )]
    Plain {
        /// The path of the file.
        path: PathBuf,
        /// The address that the node listens on.
        addr: SocketAddr,
    },
    /// The node was started without such a file.
    #[error("this node has no key file: start it with one (`key_file`)")]
    None,
}

impl KeyFileError {
    /// The message, with what lies behind it.
    pub(crate) fn in_full(&self) -> String {
        match std::error::Error::source(self) {
            Some(source) => format!("{self}: {source}"),
            None => self.to_string(),
        }
    }
}

/// What to do about a state file that can no longer be read.
const START_OVER: &str = "Remove it to start without its state. A voter has no vote then until `change_voters` admits it \
    again; if most voters lose theirs, nothing can ever be decided again";

/// What is wrong with a node's data directory. With one exception, the state in it was not changed.
///
/// The exception is a directory that could not be synced ([`StorageError::Io`] with `sync the directory`). The new
/// state is then already in place, and a crash may leave either the old state or the new one.
#[derive(thiserror::Error)]
#[non_exhaustive]
pub enum StorageError {
    /// The system refused an operation.
    #[error(
        "cannot {action} {}: a node has to be able to read and write its data directory, and needs half a megabyte there",
        path.display()
    )]
    Io {
        /// The operation that was refused.
        action: &'static str,
        /// The file or directory that it was for.
        path: PathBuf,
        /// What the system said.
        source: io::Error,
    },
    /// Another process uses the same data directory.
    #[error("{} is locked: another process uses this data directory. Stop it, or give this node its own", path.display())]
    Locked {
        /// The lock file.
        path: PathBuf,
    },
    /// The file in the place of the state is not a state file.
    #[error("{} is not a gossip state file: check the data directory's path", path.display())]
    Magic {
        /// The path of the file.
        path: PathBuf,
    },
    /// The file was written by another release.
    #[error(
        "{} has format version {found}, this release reads 2 to {known}: use a release that reads version {found}", path.display()
    )]
    Version {
        /// The path of the file.
        path: PathBuf,
        /// The format version of the file.
        found: u16,
        /// The highest format version that this release can read.
        known: u16,
    },
    /// The file was cut off, or something was appended to it.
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
    /// The file is whole, but holds what this release does not know.
    #[error(
        "{} is undamaged, but this release cannot read all of it: another release has written it. Use that one, or a later one",
        path.display()
    )]
    Unknown {
        /// The path of the file.
        path: PathBuf,
    },
    /// The file belongs to another node or another cluster.
    #[error(
        "{} belongs to {what} \"{found}\", not \"{wanted}\": every node needs a data directory of its own",
        path.display()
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
    /// The founding cannot be given up, because it is complete.
    #[error(
        "{} belongs to a history that has begun: its founding cannot be given up. Start the node without `abandon_founding`; to \
         replace voters, use `change_voters`", path.display()
    )]
    Founded {
        /// The path of the file.
        path: PathBuf,
    },
    /// The incarnation cannot go any higher. Only a corrupted number can be this high.
    #[error("{}: incarnation {incarnation} is out of range, which no honest count reaches", path.display())]
    Exhausted {
        /// The path of the file.
        path: PathBuf,
        /// The incarnation that would have come next.
        incarnation: u64,
    },
}

impl StorageError {
    pub(crate) fn io(action: &'static str, path: &Path, source: io::Error) -> Self {
        Self::Io { action, path: path.to_owned(), source }
    }
}

/// The node no longer runs.
///
/// A call returns this once the node has ended, and a node that ends waits for the write to disk that it has begun.
#[derive(Clone, thiserror::Error)]
#[error("the node has stopped: {0}")]
pub struct Stopped(pub StopReason);

/// Why a node no longer runs.
#[derive(Debug, Clone, thiserror::Error)]
#[non_exhaustive]
pub enum StopReason {
    /// The node left the cluster, as it was asked to.
    #[error("it left the cluster; {acknowledged} of the {told} nodes it told have acknowledged")]
    Left {
        /// How many neighbours acknowledged the farewell.
        acknowledged: usize,
        /// How many neighbours were told.
        told: usize,
    },
    /// The node was shut down without leaving, or its last handle was dropped.
    #[error("it was shut down")]
    Shutdown,
    /// A later start of the same node is alive.
    #[error("a later start of this node, incarnation {incarnation}, has taken its place")]
    Superseded {
        /// The incarnation that took its place.
        incarnation: Incarnation,
    },
    /// The node was declared dead, and was configured to stop in that case.
    #[error("it is on record as dead{}: start it again", epoch.map(|e| format!(" since view {e}")).unwrap_or_default())]
    Evicted {
        /// The epoch of the view that declared it dead. `None` if this node has not seen that view, but was only told
        /// by others that there is one.
        epoch: Option<Epoch>,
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

    /// What a program prints whose `main` returns an error.
    #[test]
    fn an_error_that_ends_a_program_is_read_by_people() {
        let denied = io::Error::new(io::ErrorKind::PermissionDenied, "permission denied");
        let error = StartError::from(StorageError::io("open", Path::new("/data/n1"), denied));
        let said = format!("{:?}", Box::<dyn std::error::Error>::from(error));
        assert!(said.starts_with("cannot open /data/n1: a node has to be able to"), "{said}");
        assert!(said.ends_with("half a megabyte there: permission denied"), "{said}");
        let stopped = Stopped(StopReason::Shutdown);
        assert_eq!(format!("{stopped:?}"), stopped.to_string(), "nothing is said twice");
    }
}
