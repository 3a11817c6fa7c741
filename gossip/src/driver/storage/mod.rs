//! The state that survives restarts: the storage id, the last incarnation and the voter's hard
//! state.
//!
//! It is one small file (see `format`) that is replaced atomically: temporary file, fsync, rename,
//! fsync of the directory. A crash leaves either the old or the new state. Any other content is an
//! error for the operator, because a voter that silently started with empty state could break its
//! promises and vouchers.

mod format;

use std::fs::{self, File, TryLockError};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use self::format::{parse, serialize};
use crate::core::quorum::Durable;
use crate::core::types::identity::StorageId;
use crate::core::view::ClusterId;
use crate::driver::error::StorageError;
use crate::{Incarnation, NodeId};

/// The largest file that is read, in bytes. A round figure far above any real state, which a
/// smaller limit could lock out. Without one, a wrong file could exhaust the memory.
const FILE_LEN_MAX: u64 = 256 * 1024;

const STATE: &str = "state";
const TEMPORARY: &str = "state.tmp";
const LOCK: &str = "lock";

/// The stable storage of one node, locked for as long as this value lives.
#[derive(Debug)]
pub(crate) struct Storage {
    dir: PathBuf,
    state: StateFile,
    /// A separate file, because every write replaces the state file. The OS releases the lock
    /// however the process ends.
    _lock: Lock,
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

/// The contents of the state file.
#[derive(Debug, Clone, PartialEq, Eq)]
struct StateFile {
    cluster: String,
    id: NodeId,
    storage: StorageId,
    /// The last incarnation used; 0 before the first start.
    incarnation: u64,
    durable: Durable,
}

impl Storage {
    /// Opens the storage in `dir`, or creates it there with the id `fresh`.
    pub(crate) fn open(
        dir: &Path,
        cluster: &str,
        id: &NodeId,
        fresh: StorageId,
    ) -> Result<Self, StorageError> {
        create(dir)?;
        let lock = lock(dir)?;
        let path = dir.join(STATE);
        let state = match read(&path)? {
            Some(bytes) => parse(&bytes, &path)?,
            None => StateFile {
                cluster: cluster.to_owned(),
                id: id.clone(),
                storage: fresh,
                incarnation: 0,
                durable: Durable::default(),
            },
        };
        // The promises in this file were made by one node of one cluster, and no other may vote
        // with them.
        for (what, found, wanted) in
            [("cluster", &*state.cluster, cluster), ("node", state.id.as_str(), id.as_str())]
        {
            if found != wanted {
                let (found, wanted) = (found.to_owned(), wanted.to_owned());
                return Err(StorageError::Foreign { path, what, found, wanted });
            }
        }
        Ok(Self { dir: dir.to_owned(), state, _lock: lock })
    }

    pub(crate) fn id(&self) -> StorageId {
        self.state.storage
    }

    /// Whether `identity` is the latest incarnation that started from this storage.
    pub(crate) fn is_of(&self, identity: &crate::Identity) -> bool {
        (self.state.storage, self.state.incarnation)
            == (identity.storage, identity.incarnation.get())
    }

    /// Aborts a bootstrap that cannot complete because an initial voter's storage is lost. This
    /// storage gets a new id, and may then accept another list of voters (I1). Fails if the
    /// bootstrap has completed.
    pub(crate) fn abandon_founding(&mut self, fresh: StorageId) -> Result<(), StorageError> {
        if self.state.durable.view.is_some() {
            return Err(StorageError::Founded { path: self.dir.join(STATE) });
        }
        self.replace(StateFile {
            storage: fresh,
            durable: Durable::default(),
            ..self.state.clone()
        })
    }

    /// Discards a cluster that has lost most voters' storage. This storage gets a new id: the same
    /// voters would otherwise bootstrap the same cluster id again and reuse its tokens. The view
    /// stays for the node to read, until the next write.
    pub(crate) fn abandon_history(
        &mut self,
        cluster_id: ClusterId,
        fresh: StorageId,
    ) -> Result<(), StorageError> {
        let Durable { view, vouch_for_max, .. } = self.state.durable.clone();
        if view.as_ref().is_none_or(|view| view.genesis != cluster_id) {
            return Ok(());
        }
        let durable = Durable { view, vouch_for_max, ..Durable::default() };
        self.replace(StateFile { storage: fresh, durable, ..self.state.clone() })
    }

    /// Starts a new incarnation under a new storage id, because other nodes have seen later
    /// incarnations than this storage records (I3). It may have lost promises, so it must not vote
    /// under its old id again. The view is decided, and remains.
    pub(crate) fn reset_after_rollback(&mut self, seen: u64) -> Result<Incarnation, StorageError> {
        let mut fresh = StorageId::default();
        getrandom::fill(&mut fresh.0).map_err(|e| {
            StorageError::io("draw another id for", &self.dir.join(STATE), e.into())
        })?;
        let durable = Durable { view: self.state.durable.view.clone(), ..Durable::default() };
        self.begin(seen, StateFile { storage: fresh, durable, ..self.state.clone() })
    }

    /// The state that was written last.
    pub(crate) fn durable(&self) -> &Durable {
        &self.state.durable
    }

    /// Stores the hard state, and fsyncs it before returning.
    pub(crate) fn store(&mut self, durable: Durable) -> Result<(), StorageError> {
        self.replace(StateFile { durable, ..self.state.clone() })
    }

    fn replace(&mut self, state: StateFile) -> Result<(), StorageError> {
        write(&self.dir, &serialize(&state))?;
        // After a failed write, the copy in memory must not claim more than the disk holds.
        self.state = state;
        Ok(())
    }

    /// Starts an incarnation above all earlier ones and above `seen`, and fsyncs it before
    /// returning.
    pub(crate) fn next_incarnation(&mut self, seen: u64) -> Result<Incarnation, StorageError> {
        self.begin(seen, self.state.clone())
    }

    fn begin(&mut self, seen: u64, state: StateFile) -> Result<Incarnation, StorageError> {
        let next = state.incarnation.max(seen).saturating_add(1);
        let incarnation = Incarnation::new(next).map_err(|_| StorageError::Exhausted {
            path: self.dir.join(STATE),
            incarnation: next,
        })?;
        let incarnation = state.durable.begins_at(incarnation);
        self.replace(StateFile { incarnation: incarnation.get(), ..state })?;
        Ok(incarnation)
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
    let mut file = File::create(&temporary).map_err(fail("create", &temporary))?;
    file.write_all(bytes).map_err(fail("write", &temporary))?;
    file.sync_all().map_err(fail("sync", &temporary))?;
    // The rename comes after the fsync, so a crash leaves either the old file or the complete new
    // one.
    fs::rename(&temporary, &path).map_err(fail("replace", &path))?;
    // Only Unix can fsync a directory.
    #[cfg(unix)]
    File::open(dir).and_then(|d| d.sync_all()).map_err(fail("sync the directory", dir))?;
    Ok(())
}

#[cfg(test)]
mod tests;
