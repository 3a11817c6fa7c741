//! The disk of a host, which holds the data directories of its nodes.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};

use super::lock::lock;
use crate::driver::error::StorageError;
use crate::driver::storage::directory::Directory;

type StateFile = Arc<Mutex<Option<Vec<u8>>>>;

#[derive(Debug, Default)]
pub(super) struct Disk(Mutex<BTreeMap<PathBuf, StateFile>>);

impl Disk {
    pub(super) fn open(&self, path: &Path) -> Result<Box<dyn Directory>, StorageError> {
        let mut directories = lock(&self.0);
        let file = directories.entry(path.to_owned()).or_default();
        if Arc::strong_count(file) > 1 {
            return Err(StorageError::Locked { path: path.to_owned() });
        }
        Ok(Box::new(OpenDirectory(file.clone())))
    }

    pub(super) fn erase(&self) {
        lock(&self.0).clear();
    }
}

/// The reference to the file is the directory's lock.
#[derive(Debug)]
struct OpenDirectory(StateFile);

impl Directory for OpenDirectory {
    fn read(&self) -> Result<Option<Vec<u8>>, StorageError> {
        Ok(lock(&self.0).clone())
    }

    fn write(&mut self, bytes: &[u8]) -> Result<(), StorageError> {
        *lock(&self.0) = Some(bytes.to_vec());
        Ok(())
    }
}
