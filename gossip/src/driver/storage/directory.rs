//! The data directory, in which the state file is replaced atomically.

use std::fmt::Debug;
use std::fs::{self, File, TryLockError};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use crate::driver::error::StorageError;

/// The largest file that is read, in bytes. That is far above any real state, which a smaller limit
/// could lock out. Without one, a wrong file could exhaust the memory.
pub(super) const FILE_LEN_MAX: u64 = 256 * 1024;

pub(super) const STATE: &str = "state";
pub(super) const TEMPORARY: &str = "state.tmp";
const LOCK: &str = "lock";

/// A data directory, which is locked for as long as this value lives.
pub(crate) trait Directory: Debug + Send {
    /// The bytes of the state file, if there is one.
    fn read(&self) -> Result<Option<Vec<u8>>, StorageError>;
    /// Replaces them. After a crash the file is either the old or the new one.
    fn write(&mut self, bytes: &[u8]) -> Result<(), StorageError>;
}

/// A directory of the file system.
#[derive(Debug)]
pub(crate) struct SystemDirectory {
    dir: PathBuf,
    /// A separate file, because every write replaces the state file. The OS releases the lock
    /// however the process ends.
    _lock: Lock,
}

impl SystemDirectory {
    pub(crate) fn open(dir: &Path) -> Result<Self, StorageError> {
        create(dir)?;
        Ok(Self { dir: dir.to_owned(), _lock: lock(dir)? })
    }
}

impl Directory for SystemDirectory {
    fn read(&self) -> Result<Option<Vec<u8>>, StorageError> {
        read(&self.dir.join(STATE))
    }

    fn write(&mut self, bytes: &[u8]) -> Result<(), StorageError> {
        write(&self.dir, bytes)
    }
}

/// A file lock that is released explicitly on drop. Closing is not enough: a child process holds
/// copies of its parent's descriptors between fork and exec, and the lock lasts until the last copy
/// is closed.
#[derive(Debug)]
struct Lock(File);

impl Drop for Lock {
    fn drop(&mut self) {
        // If this fails, the lock ends with the last copy.
        _ = self.0.unlock();
    }
}

/// Creates the directory if necessary, and fsyncs the parent of each new directory so that a power
/// failure cannot remove it.
fn create(dir: &Path) -> Result<(), StorageError> {
    #[cfg(unix)]
    let missing: Vec<&Path> = dir.ancestors().take_while(|path| !path.exists()).collect();
    fs::create_dir_all(dir).map_err(|e| StorageError::io("create the directory", dir, e))?;
    #[cfg(unix)]
    for parent in missing.into_iter().filter_map(Path::parent) {
        let parent = if parent.as_os_str().is_empty() { Path::new(".") } else { parent };
        let synced = File::open(parent).and_then(|parent| parent.sync_all());
        synced.map_err(|e| StorageError::io("sync the directory", parent, e))?;
    }
    Ok(())
}

fn lock(dir: &Path) -> Result<Lock, StorageError> {
    let path = dir.join(LOCK);
    let file = File::options()
        .create(true)
        .truncate(false)
        .write(true)
        .open(&path)
        .map_err(|e| StorageError::io("open", &path, e))?;
    match file.try_lock() {
        Ok(()) => Ok(Lock(file)),
        Err(TryLockError::WouldBlock) => Err(StorageError::Locked { path }),
        Err(TryLockError::Error(e)) => Err(StorageError::io("lock", &path, e)),
    }
}

fn read(path: &Path) -> Result<Option<Vec<u8>>, StorageError> {
    match fs::metadata(path) {
        Ok(meta) if meta.len() > FILE_LEN_MAX => {
            return Err(StorageError::Length { path: path.to_owned(), found: meta.len() });
        }
        Err(e) if e.kind() == io::ErrorKind::NotFound => return Ok(None),
        _ => {}
    }
    fs::read(path).map(Some).map_err(|e| StorageError::io("read", path, e))
}

fn write(dir: &Path, bytes: &[u8]) -> Result<(), StorageError> {
    let (temporary, path) = (dir.join(TEMPORARY), dir.join(STATE));
    let fail = |action, at: &Path| {
        let at = at.to_owned();
        move |e| StorageError::io(action, &at, e)
    };
    // Only Unix can fsync a directory. It is opened first, so that a lack of file descriptors
    // cannot fail the write after the rename.
    #[cfg(unix)]
    let directory = File::open(dir).map_err(fail("open", dir))?;
    // This truncates what a failed write has left, whose pages a second fsync might skip.
    let mut file = File::create(&temporary).map_err(fail("create", &temporary))?;
    file.write_all(bytes).map_err(fail("write", &temporary))?;
    file.sync_all().map_err(fail("sync", &temporary))?;
    // The rename comes after the fsync, so a crash leaves either the old file or the complete new
    // one.
    fs::rename(&temporary, &path).map_err(fail("replace", &path))?;
    #[cfg(unix)]
    directory.sync_all().map_err(fail("sync the directory", dir))?;
    Ok(())
}
