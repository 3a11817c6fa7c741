//! Proving from an exit file that its process has ended, and sending the notice.

use std::cmp::Reverse;
use std::fs::{self, File, TryLockError};
use std::io::{self, Read as _};
use std::net::{SocketAddr, UdpSocket};
use std::path::{Path, PathBuf};
use std::thread;
use std::time::Duration;

use super::file_system::is_remote;
use super::format::{Contents, EXTENSION, Place};
use crate::codec::limits::DATAGRAM_MAX;
use crate::core::driver_api::Sealer;
use crate::driver::error::KeyFileError;
use crate::driver::key_file::KeyFile;
use crate::input_error::shown_as_messages;
use crate::wire::{Encoder, ExitNotice, Extension, Head, Item, Minor, Tag};
use crate::{Config, Identity};

/// The most bytes that are read. That is far above any real file, which would count as damaged if
/// it were cut off. Without a limit, a wrong file could exhaust the memory.
const LEN_MAX: u64 = 64 << 10;
/// The pause before each copy of a notice. Nothing acknowledges one, so the copies are spread out
/// to survive a short burst of loss. Longer pauses would hold up the restart of the process.
const PAUSES: [Duration; 3] = [Duration::ZERO, Duration::from_millis(5), Duration::from_millis(20)];

/// What [`notify`] has found in an exit file.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Outcome {
    /// The process has ended, and the notice was sent.
    #[non_exhaustive]
    Sent {
        /// The notice.
        notice: ExitNotice,
        /// To how many nodes it was sent.
        recipients: usize,
    },
    /// The process still runs, or a child that it has forked does.
    Running,
    /// The node has left the cluster, or has handed over to another process.
    NoCrash,
    /// The file is a copy, is from another host, or is from before a reboot. The process may run
    /// elsewhere.
    Elsewhere,
}

/// Why no notice was sent. The other nodes then notice the crash by themselves.
#[derive(thiserror::Error)]
#[non_exhaustive]
pub enum NotifyError {
    /// The file or directory cannot be read.
    #[error("cannot read {}", path.display())]
    Read {
        /// Its path.
        path: PathBuf,
        /// The OS error.
        source: io::Error,
    },
    /// Another user may have written the file, and could have this process send any notice with any
    /// key file.
    #[error("{} is not a regular file that only this user can write: send the notice as the user \
        that ran the node", path.display())]
    Foreign {
        /// Its path.
        path: PathBuf,
    },
    /// The file cannot be decoded.
    #[error("{} is damaged, or was written by a later release: the node's next start replaces \
        it", path.display())]
    Damaged {
        /// Its path.
        path: PathBuf,
    },
    /// The node's key file cannot be used.
    #[error(transparent)]
    Keys(#[from] KeyFileError),
    /// No datagram could be sent.
    #[error("cannot send the notice from {from}: run this in the network namespace of the node")]
    Send {
        /// The node's address.
        from: String,
        /// The OS error.
        source: io::Error,
    },
    /// The file is on a network file system, whose locks can be lost while the process runs.
    #[error("{} is on a network or FUSE file system, where a free lock proves no exit: give the \
        node a local exit directory", path.display())]
    Remote {
        /// Its path.
        path: PathBuf,
    },
}

shown_as_messages!(NotifyError);

/// Lists the exit files in a directory: one for each node that has used it, the most recently
/// written first.
///
/// # Errors
///
/// [`NotifyError::Read`] if the directory cannot be read.
pub fn files(dir: impl AsRef<Path>) -> Result<Vec<PathBuf>, NotifyError> {
    let dir = dir.as_ref();
    let paths =
        fs::read_dir(dir).and_then(|entries| entries.map(|entry| Ok(entry?.path())).collect());
    let mut paths: Vec<PathBuf> =
        paths.map_err(|source| NotifyError::Read { path: dir.to_owned(), source })?;
    paths.retain(|path| path.extension().is_some_and(|extension| extension == EXTENSION));
    paths.sort_by_cached_key(|path| {
        Reverse(fs::metadata(path).and_then(|file| file.modified()).ok())
    });
    Ok(paths)
}

/// Sends the exit notice of the process that wrote this file, if the file proves that it has ended.
///
/// It is safe to call at any time, and repeatedly. It blocks for about 25 ms, in which it sends
/// three copies.
///
/// # Errors
///
/// [`NotifyError`] if the file or the node's key file is unusable, or nothing can be sent.
pub fn notify(file: impl AsRef<Path>) -> Result<Outcome, NotifyError> {
    match prove(file.as_ref())? {
        Ok(proof) => proof.send(),
        Err(outcome) => Ok(outcome),
    }
}

/// An exit file whose process has ended.
#[derive(Debug)]
pub(super) struct Proof {
    pub(super) notice: ExitNotice,
    contents: Contents,
}

/// The proof in an exit file, or the reason why it is none.
pub(super) fn prove(path: &Path) -> Result<Result<Proof, Outcome>, NotifyError> {
    let fail = |source| NotifyError::Read { path: path.to_owned(), source };
    let foreign = || NotifyError::Foreign { path: path.to_owned() };
    // Opening a pipe would block.
    if !fs::symlink_metadata(path).map_err(fail)?.is_file() {
        return Err(foreign());
    }
    let file = File::open(path).map_err(fail)?;
    let place = Place::of(&file).map_err(fail)?;
    if !is_private(&file).map_err(fail)? {
        return Err(foreign());
    }
    if is_remote(&file).map_err(fail)? {
        return Err(NotifyError::Remote { path: path.to_owned() });
    }
    // The operating system releases the lock however the process ends, so getting it is the proof.
    match file.try_lock_shared() {
        Ok(()) => {}
        Err(TryLockError::WouldBlock) => return Ok(Err(Outcome::Running)),
        Err(TryLockError::Error(source)) => return Err(fail(source)),
    }
    // The contents are final only now.
    let mut bytes = Vec::new();
    file.take(LEN_MAX).read_to_end(&mut bytes).map_err(fail)?;
    let mut contents = Contents::from_bytes(&bytes)
        .ok_or_else(|| NotifyError::Damaged { path: path.to_owned() })?;
    Ok(match contents.process.take() {
        _ if contents.place != place => Err(Outcome::Elsewhere),
        None => Err(Outcome::NoCrash),
        Some(process) => {
            Ok(Proof { notice: ExitNotice::new(process, contents.frees_leases), contents })
        }
    })
}

#[cfg(target_os = "linux")]
fn is_private(file: &File) -> io::Result<bool> {
    use std::os::unix::fs::MetadataExt as _;
    let metadata = file.metadata()?;
    // The standard library cannot tell the effective user id. It is the second number on the line
    // `Uid:`.
    let status = fs::read_to_string("/proc/self/status")?;
    let users = status.lines().find_map(|line| line.strip_prefix("Uid:"));
    let effective = users.and_then(|users| users.split_whitespace().nth(1)?.parse().ok());
    let others_may_write = metadata.mode() & 0o022 != 0;
    Ok(Some(metadata.uid()) == effective && !others_may_write)
}

#[cfg(not(target_os = "linux"))]
fn is_private(_: &File) -> io::Result<bool> {
    Err(io::ErrorKind::Unsupported.into())
}

impl Proof {
    pub(super) fn send(self) -> Result<Outcome, NotifyError> {
        let Contents { cluster, key_file, source: from, recipients, .. } = self.contents;
        let fail = |source| NotifyError::Send { from: from.clone(), source };
        let config = Config::builder(&cluster).sealed(key_file.is_some()).build();
        let config = config.map_err(|error| fail(io::Error::other(error)))?;
        // Another instance id than the node's, whose nonces must not be used again.
        let mut random = [0; 11];
        getrandom::fill(&mut random).map_err(|error| fail(error.into()))?;
        let sender = Identity { boot: Minor::announce(random), ..self.notice.process.clone() };

        let mut plain = [0; DATAGRAM_MAX];
        let mut encoder =
            Encoder::new(&config, &mut plain, sender.instance_id(), Tag::default(), &Head::Delta);
        encoder.push(&Item::Extension(Extension::Exit(Box::new(self.notice.clone()))));
        let len = encoder.finish();
        let mut datagrams = Vec::new();
        match key_file {
            None => datagrams.push(plain[..len].to_vec()),
            Some(path) => {
                let keys = KeyFile { path: path.into(), cluster, exposed: None }.read()?;
                Sealer::new(&config, keys, &sender)
                    .seal(&plain[..len], |sealed| datagrams.push(sealed.to_vec()));
            }
        }
        let addr: SocketAddr = from.parse().map_err(|error| fail(io::Error::other(error)))?;
        let recipients = send_copies(addr, &datagrams, &recipients).map_err(fail)?;
        Ok(Outcome::Sent { notice: self.notice, recipients })
    }
}

/// Returns how many recipients were sent anything. Fails if none was, although there are some.
fn send_copies(
    from: SocketAddr,
    datagrams: &[Vec<u8>],
    recipients: &[SocketAddr],
) -> io::Result<usize> {
    if recipients.is_empty() {
        return Ok(0);
    }
    let socket = UdpSocket::bind(from)?;
    // Datagrams to hosts that are down may fill the buffer, and must not hold up a restart.
    socket.set_nonblocking(true)?;
    let mut reached = vec![false; recipients.len()];
    let mut failure = None;
    for pause in PAUSES {
        thread::sleep(pause);
        for (to, reached) in recipients.iter().zip(&mut reached) {
            for datagram in datagrams {
                match socket.send_to(datagram, to) {
                    Ok(_) => *reached = true,
                    Err(error) => failure = Some(error),
                }
            }
        }
    }
    let count = reached.into_iter().filter(|reached| *reached).count();
    match failure {
        Some(error) if count == 0 => Err(error),
        _ => Ok(count),
    }
}
