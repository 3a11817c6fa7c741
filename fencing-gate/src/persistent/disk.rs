//! Replaces a small file atomically: after a crash it holds either the old bytes or the new ones.

use std::ffi::OsString;
use std::fs::{self, File, TryLockError};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use super::error::GateError;
use super::format::FILE_LEN_MAX;

/// The steps by which a file is read and replaced. Tests simulate a crash between any two of them.
pub(super) trait Disk {
    /// The path of the file, for errors.
    fn path(&self) -> &Path;
    /// The file's bytes, or `None` if there is no file. Reads at most one byte more than
    /// `FILE_LEN_MAX`.
    fn read(&mut self) -> Result<Option<Vec<u8>>, GateError>;
    /// Creates the temporary file with these bytes, overwriting any that a crash left behind.
    fn write_temporary(&mut self, bytes: &[u8]) -> Result<(), GateError>;
    /// Calls fsync on the temporary file.
    fn sync_temporary(&mut self) -> Result<(), GateError>;
    /// Renames the temporary file, so that it replaces the file.
    fn rename(&mut self) -> Result<(), GateError>;
    /// Calls fsync on the directory, which makes the rename durable.
    fn sync_directory(&mut self) -> Result<(), GateError>;
}

/// Replaces the file. In this order, its name only ever refers to durable bytes, and success means
/// that the rename is durable too.
pub(super) fn replace(disk: &mut impl Disk, bytes: &[u8]) -> Result<(), GateError> {
    disk.write_temporary(bytes)?;
    disk.sync_temporary()?;
    disk.rename()?;
    disk.sync_directory()
}

/// Real files, locked for as long as this value lives.
#[derive(Debug)]
pub(super) struct Files {
    path: PathBuf,
    directory: PathBuf,
    temporary: PathBuf,
    writing: Option<File>,
    /// Held, never read. The lock is a separate file, because every write replaces the gate's file.
    _lock: Lock,
}

/// A file lock that is released explicitly on drop. Closing the file is not enough: a child process
/// that is being spawned holds a copy of every descriptor of its parent, and the lock lasts until
/// the last copy is closed.
#[derive(Debug)]
struct Lock(File);

impl Drop for Lock {
    fn drop(&mut self) {
        // If this fails, the lock is released when the last copy of the descriptor is closed.
        _ = self.0.unlock();
    }
}

/// The canonical path of an existing file. Without canonicalising, a second path to the same file
/// would get its own lock, and the first write would replace a symbolic link with a second file.
pub(super) fn locate(path: &Path) -> Result<PathBuf, GateError> {
    fs::canonicalize(path).map_err(|error| match error.kind() {
        io::ErrorKind::NotFound => GateError::Missing { path: path.to_owned() },
        _ => GateError::io("find", path)(error),
    })
}

/// The canonical path of a file to be created. Fails if the path is a symbolic link, but not if
/// another file exists there.
pub(super) fn locate_new(path: &Path) -> Result<PathBuf, GateError> {
    let nameless = || GateError::io("create", path)(io::ErrorKind::InvalidInput.into());
    let name = path.file_name().ok_or_else(nameless)?;
    if fs::symlink_metadata(path).is_ok_and(|found| found.is_symlink()) {
        return Err(GateError::Link { path: path.to_owned() });
    }
    let parent = parent(path);
    let parent = fs::canonicalize(&parent).map_err(GateError::io("find the directory", &parent))?;
    Ok(parent.join(name))
}

fn parent(path: &Path) -> PathBuf {
    match path.parent() {
        Some(parent) if !parent.as_os_str().is_empty() => parent.to_owned(),
        _ => PathBuf::from("."),
    }
}

impl Files {
    /// Locks the file at a path that [`locate`] or [`locate_new`] has returned.
    pub(super) fn lock(path: &Path) -> Result<Self, GateError> {
        let directory = parent(path);
        let lock_path = with_suffix(path, ".lock");
        let lock = File::options()
            .create(true)
            .truncate(false)
            .write(true)
            .open(&lock_path)
            .map_err(GateError::io("open", &lock_path))?;
        match lock.try_lock() {
            Ok(()) => {}
            Err(TryLockError::WouldBlock) => return Err(GateError::Locked { path: lock_path }),
            Err(TryLockError::Error(e)) => return Err(GateError::io("lock", &lock_path)(e)),
        }
        let temporary = with_suffix(path, ".tmp");
        Ok(Self { path: path.to_owned(), directory, temporary, writing: None, _lock: Lock(lock) })
    }
}

/// The path with `suffix` appended to its file name.
fn with_suffix(path: &Path, suffix: &str) -> PathBuf {
    let mut name = OsString::from(path);
    name.push(suffix);
    name.into()
}

impl Disk for Files {
    fn path(&self) -> &Path {
        &self.path
    }

    fn read(&mut self) -> Result<Option<Vec<u8>>, GateError> {
        let file = match File::open(&self.path) {
            Ok(file) => file,
            Err(e) if e.kind() == io::ErrorKind::NotFound => return Ok(None),
            Err(e) => return Err(GateError::io("open", &self.path)(e)),
        };
        let mut bytes = Vec::new();
        io::Read::read_to_end(&mut io::Read::take(file, FILE_LEN_MAX as u64 + 1), &mut bytes)
            .map_err(GateError::io("read", &self.path))?;
        Ok(Some(bytes))
    }

    fn write_temporary(&mut self, bytes: &[u8]) -> Result<(), GateError> {
        let mut file =
            File::create(&self.temporary).map_err(GateError::io("create", &self.temporary))?;
        file.write_all(bytes).map_err(GateError::io("write", &self.temporary))?;
        self.writing = Some(file);
        Ok(())
    }

    fn sync_temporary(&mut self) -> Result<(), GateError> {
        match self.writing.take() {
            Some(file) => file.sync_all().map_err(GateError::io("sync", &self.temporary)),
            None => Ok(()),
        }
    }

    fn rename(&mut self) -> Result<(), GateError> {
        fs::rename(&self.temporary, &self.path).map_err(GateError::io("replace", &self.path))
    }

    fn sync_directory(&mut self) -> Result<(), GateError> {
        // Only Unix supports fsync on a directory. Other systems rely on the rename alone.
        if !cfg!(unix) {
            return Ok(());
        }
        File::open(&self.directory)
            .and_then(|directory| directory.sync_all())
            .map_err(GateError::io("sync the directory", &self.directory))
    }
}
