//! Pools of a running node: making one, reading it, and following its changes.

use std::sync::Arc;
use std::time::Duration;
use std::vec;

use tokio::sync::watch;

use super::state::Subscription;
use super::{Node, NodeError};
use crate::core::driver_api::pool::{Change, Filter, HOLD_DEFAULT, Snapshot, Tracker};
use crate::driver::Command;
use crate::driver::error::Stopped;
use crate::driver::feeds::Request;

/// Configures a [`Pool`]. Created by [`Node::pool`]. A member must meet all the conditions that you
/// set to be in the pool.
#[derive(Debug, Clone)]
#[must_use]
pub struct PoolBuilder {
    node: Node,
    filter: Filter,
    hold: Duration,
}

impl PoolBuilder {
    pub(super) fn new(node: Node) -> Self {
        Self { node, filter: Filter::default(), hold: HOLD_DEFAULT }
    }

    /// Requires that the metadata entry `key` has this value.
    pub fn with(self, key: impl Into<String>, value: impl Into<String>) -> Self {
        Self { filter: self.filter.with(key, value), ..self }
    }

    /// Requires that the metadata entry `key` is present, with any value.
    pub fn with_key(self, key: impl Into<String>) -> Self {
        Self { filter: self.filter.with_key(key), ..self }
    }

    /// Requires this [zone](crate::Builder::zone).
    pub fn in_zone(self, zone: impl Into<String>) -> Self {
        Self { filter: self.filter.in_zone(zone), ..self }
    }

    /// Also accepts members that are not ready or are draining.
    pub fn include_unready(self) -> Self {
        Self { filter: self.filter.include_unready(), ..self }
    }

    /// Replaces all conditions given so far.
    pub fn filter(self, filter: Filter) -> Self {
        Self { filter, ..self }
    }

    /// Sets the *hold time*, a debounce delay for which a suspected or suspended member stays in
    /// the pool.
    ///
    /// The default is 500 ms. A member whose process is known to have exited is removed at once,
    /// unless the hold time is longer than that.
    ///
    /// With a longer hold time, fewer false suspicions move keys, but requests go to a crashed
    /// member for longer. Members that leave, drain or are declared dead are always removed at
    /// once.
    pub fn hold(self, hold: Duration) -> Self {
        Self { hold, ..self }
    }

    /// Creates the pool, which starts with the current members. It is empty until the node has
    /// joined its cluster, which is when [`Node::ready`] first returns.
    ///
    /// The node keeps updating each pool until its last clone is dropped. So build a pool once and
    /// clone it, instead of building one for each request.
    ///
    /// # Errors
    ///
    /// [`NodeError::Metadata`] if a condition has a key or a value that no member could have.
    pub async fn build(self) -> Result<Pool, NodeError> {
        self.filter.check()?;
        let Self { node, filter, hold } = self;
        let tracker = Box::new(Tracker::new(node.id().clone(), filter.clone(), hold));
        let snapshots =
            node.request(|answer| Command::Feeds(Request::Pool(tracker, answer))).await?;
        Ok(Pool { node, filter: Arc::new(filter), snapshots })
    }
}

/// A list of the members that can receive requests, which the node keeps up to date. Created by
/// [`Node::pool`]. The module [`pool`](crate::pool) has an example, and explains when members are
/// removed.
///
/// Clones are handles to the same pool. Like a [`Node`], each keeps the node running.
///
/// If the local node has to rejoin the cluster, you can keep using the pool. It keeps its members
/// for at least ten heartbeat intervals while the node learns them again. Once the node has
/// stopped, the pool is empty.
///
/// The node updates its pools in batches, so that frequent changes in a large cluster do not delay
/// heartbeats. After each update, it collects further changes for 25 µs per member, but for at
/// least 5 ms and at most 250 ms.
#[derive(Debug, Clone)]
pub struct Pool {
    node: Node,
    #[cfg_attr(not(feature = "tower"), expect(dead_code, reason = "only `discover` reads it"))]
    pub(super) filter: Arc<Filter>,
    pub(super) snapshots: watch::Receiver<Snapshot>,
}

impl Pool {
    /// Returns the current members. The call does not allocate or wait for the node's task, so you
    /// can make it for each request.
    pub fn snapshot(&self) -> Snapshot {
        self.snapshots.borrow().clone()
    }

    /// Subscribes to the pool's changes. The subscription first reports each current member as
    /// [`Change::Added`].
    pub fn changes(&self) -> Changes {
        Changes {
            pool: self.clone(),
            reported: Snapshot::default(),
            pending: vec::IntoIter::default(),
        }
    }

    /// Follows the [state](crate::state) of the pool's members: first their keys that start with
    /// `prefix`, then each change, as [`State::subscribe`](crate::state::State::subscribe) does.
    ///
    /// When the pool removes a member, each of its keys is reported as removed. They are set again
    /// if the same process returns, and a restarted one has only the keys that it writes itself.
    pub fn subscribe(&self, prefix: impl Into<String>) -> Subscription {
        self.node.state().subscribe(prefix).within(self.snapshots.clone())
    }

    /// Waits until the pool's members meet a condition, and returns them. If they already meet it,
    /// the call returns at once.
    ///
    /// ```
    /// # #[tokio::main(flavor = "current_thread")]
    /// # async fn main() -> Result<(), Box<dyn std::error::Error>> {
    /// # use gossip::Node;
    /// let one = Node::builder("demo", "one").start_on_thread().await?;
    /// let two =
    ///     Node::builder("demo", "two").seed(one.addr().to_string()).start_on_thread().await?;
    /// let pool = two.pool().build().await?;
    /// let members = pool.wait_for(|members| members.len() >= 2).await?;
    /// assert_eq!(members.rank(), Some(1));
    /// # Ok(())
    /// # }
    /// ```
    ///
    /// # Errors
    ///
    /// [`Stopped`] if the node stops and the empty pool does not meet the condition.
    pub async fn wait_for(
        &self,
        mut condition: impl FnMut(&Snapshot) -> bool,
    ) -> Result<Snapshot, Stopped> {
        let mut snapshots = self.snapshots.clone();
        loop {
            // The condition runs outside the lock, so that it cannot hold up the node.
            let snapshot = snapshots.borrow_and_update().clone();
            if condition(&snapshot) {
                return Ok(snapshot);
            }
            if snapshots.changed().await.is_err() {
                return Err(Stopped(self.node.stopped().await));
            }
        }
    }

    /// The node that the pool belongs to. If the pool is empty because the node has stopped,
    /// [`Node::stopped`] says why.
    pub fn node(&self) -> &Node {
        &self.node
    }
}

/// The changes of a pool. Created by [`Pool::changes`].
///
/// The subscription has no queue that could overflow, and never blocks the node. If you read it
/// slowly, you get the net difference since your last read, and miss only the states in between. If
/// you apply the changes in order to an empty map, the map has the pool's members.
#[derive(Debug)]
pub struct Changes {
    pool: Pool,
    /// What the reader knows once it has read all that is pending.
    reported: Snapshot,
    pending: vec::IntoIter<Change>,
}

impl Changes {
    /// Waits for the next change. When the node stops, each member is [removed](Change::Removed),
    /// and then this returns `None`. [`Node::stopped`] then says why, at once.
    ///
    /// # Cancel safety
    ///
    /// Cancel safe: no change is lost.
    pub async fn next(&mut self) -> Option<Change> {
        loop {
            if let Some(change) = self.pending.next() {
                return Some(change);
            }
            let latest = self.pool.snapshots.borrow_and_update().clone();
            self.pending = self.reported.changes_to(&latest).into_iter();
            self.reported = latest;
            if !self.pending.as_slice().is_empty() {
                continue;
            }
            if self.pool.snapshots.changed().await.is_err() {
                // The channel closes before the node has stopped. Wait, so that the caller can get
                // the reason at once.
                self.pool.node.stopped().await;
                return None;
            }
        }
    }
}
