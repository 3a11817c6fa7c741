//! The state that survives restarts: the storage id, the last incarnation and the voter's hard
//! state.
//!
//! It is one small file (see `format`) that is replaced atomically: temporary file, fsync, rename,
//! fsync of the directory. A crash leaves either the old or the new state. Any other content is an
//! error for the operator, because a voter that silently started with empty state could break its
//! promises and vouchers.

pub(crate) mod directory;
mod format;

use std::path::{Path, PathBuf};

use self::directory::{Directory, STATE};
use self::format::{parse, serialize};
use crate::core::driver_api::{ClusterId, Durable, StorageId};
use crate::driver::error::StorageError;
use crate::driver::platform::Platform;
use crate::{Incarnation, NodeId};

/// The stable storage of one node, locked for as long as this value lives.
#[derive(Debug)]
pub(crate) struct Storage {
    directory: Box<dyn Directory>,
    /// The state file, for messages.
    path: PathBuf,
    state: StateFile,
    platform: Platform,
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
        platform: Platform,
        dir: &Path,
        cluster: &str,
        id: &NodeId,
        fresh: StorageId,
    ) -> Result<Self, StorageError> {
        let directory = platform.open_directory(dir)?;
        let path = dir.join(STATE);
        let state = match directory.read()? {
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
        Ok(Self { directory, path, state, platform })
    }

    pub(crate) fn id(&self) -> StorageId {
        self.state.storage
    }

    /// Whether no incarnation has started from this storage yet.
    pub(crate) fn is_new(&self) -> bool {
        self.state.incarnation == 0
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
            return Err(StorageError::Bootstrapped { path: self.path.clone() });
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
        let Durable { view, lease_length_max, .. } = self.state.durable.clone();
        if view.as_ref().is_none_or(|view| view.cluster_id != cluster_id) {
            return Ok(());
        }
        let durable = Durable { view, lease_length_max, ..Durable::default() };
        self.replace(StateFile { storage: fresh, durable, ..self.state.clone() })
    }

    /// Starts a new incarnation under a new storage id, because other nodes have seen later
    /// incarnations than this storage records (I3). It may have lost promises, so it must not vote
    /// under its old id again. The view is decided, and remains.
    pub(crate) fn reset_after_rollback(&mut self, seen: u64) -> Result<Incarnation, StorageError> {
        let fail = |error| StorageError::io("draw another id for", &self.path, error);
        let fresh = StorageId(self.platform.random().map_err(fail)?);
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
        self.directory.write(&serialize(&state))?;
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
        let incarnation = Incarnation::new(next)
            .map_err(|_| StorageError::Exhausted { path: self.path.clone(), incarnation: next })?;
        let incarnation = state.durable.begins_at(incarnation);
        self.replace(StateFile { incarnation: incarnation.get(), ..state })?;
        Ok(incarnation)
    }
}

#[cfg(test)]
mod tests;
