//! The records that nodes write into a store.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use anyhow::Result;
use gossip::Node;
use gossip::member::StorageId;
use gossip::store::{INITIAL_RECORD, Record, Store, StoreError, Version};

use super::{MS, await_view, write_json};

#[derive(Clone, Default)]
struct Memory(Arc<Mutex<Content>>);

#[derive(Default)]
struct Content {
    revision: u64,
    record: Option<Vec<u8>>,
    /// The last record of each kind.
    kinds: BTreeMap<&'static str, Vec<u8>>,
}

impl Memory {
    fn lock(&self) -> MutexGuard<'_, Content> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    async fn await_kind(&self, kind: &str) {
        while !self.lock().kinds.contains_key(kind) {
            tokio::time::sleep(20 * MS).await;
        }
    }
}

impl Content {
    fn version(&self) -> Option<Version> {
        self.record.as_ref().map(|_| Version::new(self.revision.to_string()))
    }

    fn put(&mut self, bytes: &[u8]) -> Result<(), StoreError> {
        let record = Record::decode(bytes).map_err(StoreError::new)?;
        let kind = match (&record.view, &record.claim) {
            (_, Some(claim)) if claim.record_lost => "lost",
            (_, Some(_)) => "claimed",
            (None, _) => "initial",
            // The registration with this id notes the longest lease length.
            _ if record.voters.get(&StorageId([0; 16])).is_some() => "shortened",
            _ if record.voters.iter().any(|(_, voter)| voter.retired) => "retired",
            (Some(view), _) if view.voter_config.next.is_some() => "sealed",
            (Some(view), _) if !view.leases.is_empty() => "leased",
            _ => "view",
        };
        self.kinds.insert(kind, bytes.to_vec());
        (self.revision, self.record) = (self.revision + 1, Some(bytes.to_vec()));
        Ok(())
    }
}

impl Store for Memory {
    async fn read(&mut self) -> Result<Option<(Version, Vec<u8>)>, StoreError> {
        let content = self.lock();
        Ok(content.version().zip(content.record.clone()))
    }

    async fn swap(
        &mut self,
        expected: Option<&Version>,
        record: &[u8],
    ) -> Result<Option<Version>, StoreError> {
        let mut content = self.lock();
        if expected != content.version().as_ref() {
            return Ok(None);
        }
        content.put(record)?;
        Ok(content.version())
    }
}

/// Runs three nodes through a grant, a shorter lease length, the loss of their majority, a deleted
/// record and a leave.
pub(crate) async fn write(out: &Path) -> Result<()> {
    let store = Memory::default();
    store.lock().put(INITIAL_RECORD.as_bytes())?;
    let mut nodes = Vec::new();
    for name in ["n1", "n2", "n3"] {
        let builder =
            Node::builder("released", name).bind(([127, 0, 0, 1], 0).into()).store(store.clone());
        let node =
            builder.configure(|config| config.store_grace(10_000 * MS)).start_on_thread().await?;
        node.ready().await?;
        nodes.push(node);
    }
    await_view(&nodes[0], |view| view.voter_config.voters.len() == 3).await?;
    let lease = nodes[0].acquire("job").await?;
    nodes[0].change_lease_length(900 * MS).await?;
    store.await_kind("shortened").await;
    nodes[1].shutdown().await;
    nodes[2].shutdown().await;
    store.await_kind("claimed").await;
    drop(lease);
    store.lock().record = None;
    store.await_kind("lost").await;
    await_view(&nodes[0], |view| view.voter_config.voters.len() == 1).await?;
    nodes[0].leave().await?;
    store.await_kind("retired").await;

    for (kind, bytes) in &store.lock().kinds {
        fs::write(out.join(kind), bytes)?;
        write_json(
            &out.join(format!("{kind}.json")),
            &serde_json::to_value(Record::decode(bytes)?)?,
        )?;
    }
    Ok(())
}
