//! What a node must remember across restarts: which disk it runs from, how often it has started, and what it has promised.
//!
//! All of it is in one small file that is replaced as a whole (temporary file, fsync, rename, fsync of the directory).
//! So after a crash the file holds either the old state or the new one. Anything else in it is an error that a person
//! has to look at: a node that quietly started afresh would break promises that it no longer knows of.
//!
//! `format` says what is in the file.

mod format;

use std::fs::{self, File, TryLockError};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use self::format::{parse, serialize};
use crate::core::quorum::Durable;
use crate::driver::error::StorageError;
use crate::{GenesisId, Incarnation, NodeId, StorageId};

/// Far more than any real state needs. A larger file is not read.
const FILE_LEN_MAX: u64 = 256 * 1024;

const STATE: &str = "state";
const TEMPORARY: &str = "state.tmp";
const LOCK: &str = "lock";

/// The stable storage of one node, locked for as long as this value lives.
#[derive(Debug)]
pub(crate) struct Storage {
    dir: PathBuf,
    state: State,
    /// Held, never read. The lock is a separate file, because every write replaces the state file. The system releases
    /// the lock however the process ends.
    _lock: Lock,
}

/// A locked file, unlocked when this is dropped. Closing the file would not be enough: a program that is being started at that
/// moment holds a copy of every open file of its parent, and the lock lasts until the last copy is closed.
#[derive(Debug)]
struct Lock(File);

impl Drop for Lock {
    fn drop(&mut self) {
        // If this fails, the lock ends with the last copy.
        _ = self.0.unlock();
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
struct State {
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
            None => State {
                cluster: cluster.to_owned(),
                id: id.clone(),
                storage: fresh,
                incarnation: 0,
                durable: Durable::default(),
            },
        };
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

    /// Whether the latest incarnation that began from this storage is that one.
    pub(crate) fn is_of(&self, identity: &crate::Identity) -> bool {
        (self.state.storage, self.state.incarnation) == (identity.storage, identity.incarnation.get())
    }

    /// Gives up a founding that can never be complete, because a disk on its list is lost. This disk gets another id,
    /// and may then agree to another list (I1). Once a history has begun, that is an error.
    pub(crate) fn abandon_founding(&mut self, fresh: StorageId) -> Result<(), StorageError> {
        if self.state.durable.view.is_some() {
            return Err(StorageError::Founded { path: self.dir.join(STATE) });
        }
        self.replace(State { storage: fresh, durable: Durable::default(), ..self.state.clone() })
    }

    /// Gives up a history of which most disks are lost. This disk gets another id: the same founders would otherwise found a history
    /// with the same number, in which tokens begin anew. The view stays until the node has read it, and goes with the next write.
    pub(crate) fn abandon_history(
        &mut self,
        history: GenesisId,
        fresh: StorageId,
    ) -> Result<(), StorageError> {
        let Durable { view, vouch_for_max, .. } = self.state.durable.clone();
        if view.as_ref().is_none_or(|view| view.genesis != history) {
            return Ok(());
        }
        let durable = Durable { view, vouch_for_max, ..Durable::default() };
        self.replace(State { storage: fresh, durable, ..self.state.clone() })
    }

    /// Begins a new life as another disk, because others have seen later lives of this disk than it remembers (I3). It
    /// may have made promises that it no longer knows of, so it must not vote under its old id again. The view is a
    /// decided fact, and stays.
    pub(crate) fn renounce(&mut self, seen: u64) -> Result<Incarnation, StorageError> {
        let mut fresh = StorageId::default();
        getrandom::fill(&mut fresh.0)
            .map_err(|e| StorageError::io("draw another id for", &self.dir.join(STATE), e.into()))?;
        let durable = Durable { view: self.state.durable.view.clone(), ..Durable::default() };
        self.begin(seen, State { storage: fresh, durable, ..self.state.clone() })
    }

    /// The state that was written last.
    pub(crate) fn durable(&self) -> &Durable {
        &self.state.durable
    }

    /// Keeps what must not be forgotten. It is on the disk when this returns.
    pub(crate) fn keep(&mut self, durable: Durable) -> Result<(), StorageError> {
        self.replace(State { durable, ..self.state.clone() })
    }

    fn replace(&mut self, state: State) -> Result<(), StorageError> {
        write(&self.dir, &serialize(&state))?;
        self.state = state;
        Ok(())
    }

    /// Begins a new life above every earlier one, and above `seen`. Its incarnation is on the disk when this returns.
    pub(crate) fn next_incarnation(&mut self, seen: u64) -> Result<Incarnation, StorageError> {
        self.begin(seen, self.state.clone())
    }

    fn begin(&mut self, seen: u64, state: State) -> Result<Incarnation, StorageError> {
        let next = state.incarnation.max(seen).saturating_add(1);
        let incarnation = Incarnation::new(next)
            .map_err(|_| StorageError::Exhausted { path: self.dir.join(STATE), incarnation: next })?;
        let incarnation = state.durable.begins_at(incarnation);
        self.replace(State { incarnation: incarnation.get(), ..state })?;
        Ok(incarnation)
    }
}

/// Creates the directory if it is missing. Each directory created is an entry in its parent, which is synced too:
/// otherwise a power failure could remove the entry.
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
    fs::rename(&temporary, &path).map_err(fail("replace", &path))?;
    // Only Unix lets a directory be opened and synced; elsewhere the rename is all there is.
    #[cfg(unix)]
    File::open(dir).and_then(|d| d.sync_all()).map_err(fail("sync the directory", dir))?;
    Ok(())
}

#[cfg(test)]
mod tests;
