//! An external store in memory.

use std::future::pending;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::time::sleep;

use super::lock::lock;
use crate::store::{Store, StoreError, Version};

/// The time of a request on its way, and of its answer. A crash or an outage can come in between.
const ONE_WAY: Duration = Duration::from_millis(2);

/// The [`Store`] of a network, from [`Network::store`](super::Network::store). Clones refer to the
/// same record. Cuts, loss and delay do not affect it.
#[derive(Debug, Clone)]
pub struct MemoryStore(Arc<Mutex<Contents>>);

#[derive(Debug, Default)]
struct Contents {
    record: Option<(Version, Vec<u8>)>,
    writes: u64,
    is_down: bool,
}

impl MemoryStore {
    pub(super) fn new() -> Self {
        Self(Arc::default())
    }

    pub(super) fn set_available(&self, is_available: bool) {
        lock(&self.0).is_down = !is_available;
    }

    /// Carries a request or an answer. During an outage it is lost, and the node's timeout ends the
    /// call.
    async fn travel(&self) {
        sleep(ONE_WAY).await;
        let is_down = lock(&self.0).is_down;
        if is_down {
            pending::<()>().await;
        }
    }
}

impl Contents {
    fn swap(&mut self, expected: Option<&Version>, record: &[u8]) -> Option<Version> {
        if self.record.as_ref().map(|(version, _)| version) != expected {
            return None;
        }
        self.writes += 1;
        let version = Version::new(self.writes.to_string());
        self.record = Some((version.clone(), record.to_vec()));
        Some(version)
    }
}

impl Store for MemoryStore {
    async fn read(&mut self) -> Result<Option<(Version, Vec<u8>)>, StoreError> {
        self.travel().await;
        let record = lock(&self.0).record.clone();
        self.travel().await;
        Ok(record)
    }

    async fn swap(
        &mut self,
        expected: Option<&Version>,
        record: &[u8],
    ) -> Result<Option<Version>, StoreError> {
        self.travel().await;
        let version = lock(&self.0).swap(expected, record);
        self.travel().await;
        Ok(version)
    }
}
