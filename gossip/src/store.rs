//! Verdicts and leases on an external store, such as etcd or the Kubernetes API, without disks or named voters.
//!
//! The store holds one record, and each decision is one compare-and-swap on it. Failure detection and lease renewal stay on UDP.
//! The crate `gossip-store` implements [`Store`] for etcd and Kubernetes.

use std::time::Duration;

pub use crate::core::types::store::{StoreError, Version};

/// How long a node waits for [`Store::read`] or [`Store::swap`] before it drops the future and treats the request as failed.
pub const REQUEST_TIMEOUT: Duration = Duration::from_secs(5);

/// The record of a cluster that has never run. It is ASCII text, and the same for all clusters and settings.
///
/// Write it once, and only if the store has no record. The first node then starts the cluster at once. Without any record it must
/// wait for the grace period, because the record of a running cluster may have been deleted. For the same reason, **writing it over
/// a record, or in place of a deleted one, counts as a restore of the store**: a lease may then have two holders for a while.
pub const INITIAL_RECORD: &str = "gossip-initial-record";

/// One record in a linearizable store with compare-and-swap.
///
/// A node makes one call at a time, on a thread of its own that runs a tokio runtime with I/O and timers. It drops a future after
/// [`REQUEST_TIMEOUT`], so the store must stay usable after that.
pub trait Store: Send + 'static {
    /// Reads the record and its version. `None` if there is no record.
    ///
    /// **The read must be linearizable**: it reflects every swap that completed before the call. An answer from a cache, a watch
    /// or a lagging replica can give a lease two holders.
    fn read(&mut self) -> impl Future<Output = Result<Option<(Version, Vec<u8>)>, StoreError>> + Send;

    /// Replaces the record if its version is still `expected`, or creates it if `expected` is `None` and there is none.
    ///
    /// Returns the new version, or `None` if the condition did not hold. After an error the outcome is unknown, and the swap may
    /// still take effect later. The node reads after a conflict or an error, so an implementation need not retry.
    fn swap(
        &mut self,
        expected: Option<&Version>,
        record: &[u8],
    ) -> impl Future<Output = Result<Option<Version>, StoreError>> + Send;
}
