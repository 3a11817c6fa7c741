//! Keeps verdicts and leases in an external store, such as etcd or the Kubernetes API, so that you
//! need neither disks nor named voters.
//!
//! To use an external store, pass an implementation of [`Store`] to
//! [`Builder::store`](crate::Builder::store). The crate `gossip-store` has implementations for etcd
//! and Kubernetes. The store holds a single record, and each decision of the
//! [voters](crate::voters) is one compare-and-swap on that record. Nodes still detect failures and
//! renew leases directly over UDP.
//!
//! The cluster automatically chooses one, three or five of its nodes as voters, and spreads them
//! over [zones](crate::Metadata::ZONE) and [hosts](crate::Metadata::HOST). It replaces a voter that
//! leaves or crashes. If a majority of the voters is lost at once, another node takes over after
//! the [grace period](crate::ConfigBuilder::store_grace), which is 60 s by default.
//!
//! While the store is unavailable, the voters cannot decide anything, so there are no new verdicts
//! or leases. Existing leases remain valid for most of the grace period.
//!
//! In the repository, `docs/how-to/stores.md` explains how to choose the grace period, and
//! `docs/design/store-protocol.md` specifies the protocol.

use std::time::Duration;

pub use crate::core::exports::record::INITIAL_RECORD;
#[cfg(feature = "internals")]
pub use crate::core::exports::record::{Claim, Record, RecordError, Registration};
pub use crate::core::types::store::{
    PendingTakeover, StoreCounters, StoreError, StoreReply, StoreRequest, StoreStatus, Version,
};
#[cfg(feature = "tokio")]
pub use crate::driver::dns::Resolver;

/// One record in a linearizable store with compare-and-swap.
///
/// A node makes one call at a time, on a thread of its own that runs a tokio runtime with I/O and
/// timers. It drops a future after [`store_timeout`](crate::ConfigBuilder::store_timeout), so the
/// store must stay usable after that.
pub trait Store: Send + 'static {
    /// Reads the record and its version. `None` if there is no record.
    ///
    /// **The read must be linearizable**: it reflects every swap that completed before the call. An
    /// answer from a cache, a watch or a lagging replica can give a lease two holders.
    fn read(
        &mut self,
    ) -> impl Future<Output = Result<Option<(Version, Vec<u8>)>, StoreError>> + Send;

    /// Replaces the record if its version is still `expected`, or creates it if `expected` is
    /// `None` and there is none.
    ///
    /// Returns the new version, or `None` if the condition did not hold. After an error the outcome
    /// is unknown, and the swap may still take effect later. The node reads after a conflict or an
    /// error, so an implementation need not retry.
    fn swap(
        &mut self,
        expected: Option<&Version>,
        record: &[u8],
    ) -> impl Future<Output = Result<Option<Version>, StoreError>> + Send;

    /// Tells the store after how long the node drops a call. A store that gives up a little earlier
    /// can say which server has failed.
    fn set_timeout(&mut self, timeout: Duration) {
        _ = timeout;
    }
}
