//! The agent's Unix socket: its path, its permissions and its removal.

use std::env;
use std::fs::{self, File, Permissions};
use std::io::{self, ErrorKind};
use std::os::unix::fs::{
    DirBuilderExt as _, FileTypeExt as _, MetadataExt as _, PermissionsExt as _,
};
use std::os::unix::net::{UnixListener, UnixStream};
use std::path::{Path, PathBuf};

use rustix::fs::Mode;
use rustix::process::umask;

use crate::failure::Failure;

const SYSTEM_SOCKET: &str = "/run/gossipd/api.sock";

fn user_socket() -> Option<PathBuf> {
    env::var_os("XDG_RUNTIME_DIR").map(|dir| Path::new(&dir).join("gossipd/api.sock"))
}

/// The socket of the agent to ask.
pub(crate) fn to_ask(given: Option<PathBuf>) -> PathBuf {
    let system = PathBuf::from(SYSTEM_SOCKET);
    given.unwrap_or_else(|| match user_socket() {
        Some(own) if !system.exists() && own.exists() => own,
        _ => system,
    })
}

/// The inode number, which a later file may reuse, and the change time.
type FileId = (u64, i64, i64);

fn file_at(path: &Path) -> io::Result<FileId> {
    fs::metadata(path).map(|found| (found.ino(), found.ctime(), found.ctime_nsec()))
}

/// The socket that an agent listens on. Its file goes when this is dropped.
#[derive(Debug)]
pub(crate) struct Socket {
    path: PathBuf,
    /// Which file it is, as another process may have put its own in place.
    file: FileId,
}

impl Socket {
    /// Listens on the given path, or on the usual one.
    pub(crate) fn listen(given: Option<PathBuf>) -> Result<(Self, UnixListener), Failure> {
        let Some(path) = given else {
            return match (Self::at(Path::new(SYSTEM_SOCKET)), user_socket()) {
                (Err(error), Some(own))
                    if matches!(
                        error.kind(),
                        ErrorKind::PermissionDenied | ErrorKind::ReadOnlyFilesystem
                    ) =>
                {
                    Self::at(&own).map_err(|error| explain(&own, error))
                }
                (result, _) => result.map_err(|error| explain(Path::new(SYSTEM_SOCKET), error)),
            };
        };
        Self::at(&path).map_err(|error| explain(&path, error))
    }

    fn at(path: &Path) -> io::Result<(Self, UnixListener)> {
        let dir = path.parent().filter(|dir| !dir.as_os_str().is_empty()).unwrap_or(Path::new("."));
        fs::DirBuilder::new().recursive(true).mode(0o755).create(dir)?;
        // Of two agents that find the same dead socket, one removes it and the other finds a live
        // one.
        let lock = File::open(dir)?;
        lock.lock()?;
        if fs::symlink_metadata(path).is_ok_and(|found| !found.file_type().is_socket()) {
            return Err(ErrorKind::AlreadyExists.into());
        }
        match UnixStream::connect(path) {
            Ok(_) => return Err(ErrorKind::AddrInUse.into()),
            // A process that was killed has left it.
            Err(error) if error.kind() == ErrorKind::ConnectionRefused => fs::remove_file(path)?,
            // It is another user's, so there is no telling whether an agent listens.
            Err(error) if error.kind() == ErrorKind::PermissionDenied => return Err(error),
            Err(_) => {}
        }
        // Other users must not be able to connect before the mode is set.
        let before = umask(Mode::RWXO);
        let listener = UnixListener::bind(path);
        umask(before);
        let listener = listener?;
        fs::set_permissions(path, Permissions::from_mode(0o660))?;
        listener.set_nonblocking(true)?;
        Ok((Self { path: path.to_owned(), file: file_at(path)? }, listener))
    }

    pub(crate) fn path(&self) -> &Path {
        &self.path
    }
}

impl Drop for Socket {
    fn drop(&mut self) {
        if file_at(&self.path).is_ok_and(|found| found == self.file) {
            _ = fs::remove_file(&self.path);
        }
    }
}

fn explain(path: &Path, error: io::Error) -> Failure {
    let owner = fs::symlink_metadata(path).map(|found| found.uid());
    let path = path.display();
    let doing = match error.kind() {
        ErrorKind::PermissionDenied if let Ok(owner) = owner => format!(
            "{path} belongs to the user with id {owner}: if no agent of that user is running, \
             remove the socket as that user or as root. Otherwise give this agent another --socket"
        ),
        ErrorKind::AddrInUse => {
            format!("another gossipd runs at {path}: stop it, or give this one another --socket")
        }
        ErrorKind::AlreadyExists => {
            format!("{path} exists and is not a socket: give another --socket")
        }
        ErrorKind::PermissionDenied => {
            format!("cannot listen at {path}: give a --socket in a directory of yours")
        }
        _ => format!("cannot listen at {path}: give a short --socket in a writable directory"),
    };
    Failure::System { doing, source: error.into() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_a_crash_left_is_replaced_and_a_live_socket_is_not() {
        let dir = tempfile::tempdir().expect("a directory");
        let path = dir.path().join("new/api.sock");
        let (first, listener) = Socket::at(&path).expect("free");
        assert_eq!(fs::metadata(&path).expect("there").mode() & 0o777, 0o660);
        assert_eq!(Socket::at(&path).expect_err("taken").kind(), ErrorKind::AddrInUse);
        drop(listener);
        let (second, _listener) = Socket::at(&path).expect("nobody listens any more");
        drop(first);
        assert!(path.exists(), "it is another's");
        drop(second);
        assert!(!path.exists());
    }

    #[test]
    fn a_read_only_directory_names_the_option() {
        let failure = explain(Path::new(SYSTEM_SOCKET), ErrorKind::ReadOnlyFilesystem.into());
        assert!(failure.to_string().contains("--socket"), "{failure}");
    }

    #[test]
    fn a_socket_that_another_user_has_left_is_not_taken_for_a_running_agent() {
        let dir = tempfile::tempdir().expect("a directory");
        let path = dir.path().join("api.sock");
        drop(UnixListener::bind(&path).expect("free"));
        let failure = explain(&path, ErrorKind::PermissionDenied.into());
        assert!(failure.to_string().contains("belongs to the user with id"), "{failure}");
    }

    #[test]
    fn a_file_that_is_no_socket_is_left_alone() {
        let dir = tempfile::tempdir().expect("a directory");
        let path = dir.path().join("precious");
        fs::write(&path, "data").expect("writable");
        assert_eq!(Socket::at(&path).expect_err("a file").kind(), ErrorKind::AlreadyExists);
        assert_eq!(fs::read(&path).expect("still there"), b"data");
    }
}
