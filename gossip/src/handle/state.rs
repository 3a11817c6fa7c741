//! Sharing data with all members: key/value state, and broadcasts.

use std::time::Duration;

use tokio::sync::watch;

use super::{FlushError, Node, NodeError};
use crate::NodeId;
use crate::core::driver_api::pool;
use crate::core::driver_api::state::{
    Batch, Change, Cursor, FlushOutcome, MemberState, Snapshot, Stats,
};
use crate::driver::Command;
use crate::driver::error::Stopped;
use crate::driver::state_feed::Published;

/// # State and broadcasts
impl Node {
    /// The key/value [state](crate::state) of this node and all other members.
    pub fn state(&self) -> State {
        State { node: self.clone() }
    }

    /// Sends a small best-effort message to all members, for example to invalidate a cache entry.
    /// Each incarnation of a member receives it at most once as
    /// [`Event::Told`](crate::Event::Told), in no particular order, within a few heartbeat
    /// intervals.
    ///
    /// **A member may miss it** if it is partitioned, paused or starting, or if the cluster
    /// broadcasts many messages at once. Packet loss has little effect (see `lab/MEASURED.md`).
    /// Put state that every member needs into [metadata](Self::set_metadata), and send larger
    /// payloads over your own connection.
    ///
    /// The topic has 1 to 32 bytes, and topic and body together at most 256. A node may broadcast
    /// eight messages per second.
    ///
    /// ```
    /// use gossip::{Event, Node};
    ///
    /// # #[tokio::main(flavor = "current_thread")]
    /// # async fn main() -> Result<(), Box<dyn std::error::Error>> {
    /// let one = Node::builder("demo", "one").start_on_thread().await?;
    /// let two = Node::builder("demo", "two").seed(one.addr().to_string()).start_on_thread().await?;
    /// two.ready().await?;
    /// let mut events = one.events();
    /// # while !one.members().await?.iter().any(|m| m.opinion == Some(gossip::Opinion::Trust)) {
    /// #     tokio::time::sleep(std::time::Duration::from_millis(10)).await;
    /// # }
    /// two.broadcast("cache", b"user/7").await?;
    /// while let Some(event) = events.next().await {
    ///     if let Event::Told { from, topic, body } = event {
    ///         // drop user/7
    ///         println!("{from} says of {topic}: {}", String::from_utf8_lossy(&body));
    ///         break;
    ///     }
    /// }
    /// # Ok(())
    /// # }
    /// ```
    ///
    /// # Errors
    ///
    /// [`NodeError`] if the message exceeds a limit, or if the node is leaving or has stopped.
    /// Nothing is sent then.
    pub async fn broadcast(&self, topic: &str, body: &[u8]) -> Result<(), NodeError> {
        let (topic, body) = (topic.to_owned(), body.to_vec());
        Ok(self.ask(move |core, now| core.broadcast(now, &topic, &body)).await??)
    }
}

/// Writes this node's key/value state, and reads that of all members. Created by [`Node::state`];
/// the module [`state`](crate::state) has an example.
///
/// Like a [`Node`], it keeps the node running. Reading never involves the node's task, and after
/// the node has stopped it returns what the node had last.
#[derive(Debug, Clone)]
pub struct State {
    node: Node,
}

impl State {
    /// Applies a batch atomically, and returns the [version](MemberState::version) of this node's
    /// state. Readers on this node see the batch when this returns, and other nodes get it in the
    /// background. To wait for them, use [`flush`](Self::flush).
    ///
    /// The call waits while the node's task is busy for more than half of the time, so that writes
    /// cannot cost the node its leases. For many keys, use one batch.
    ///
    /// # Errors
    ///
    /// [`NodeError::State`] if the batch exceeds a limit or the node is leaving. Nothing is written
    /// then.
    pub async fn write(&self, batch: Batch) -> Result<u64, NodeError> {
        let shared = self.node.shared.shared_status.clone();
        // The semaphore is never closed. The slot travels with the write, so that callers that stop
        // waiting cannot fill the task's queue.
        let slot = tokio::select! {
            biased;
            slot = self.node.shared.write_slots.clone().acquire_owned() => slot,
            reason = self.node.stopped() => return Err(Stopped(reason).into()),
        };
        let written = self.node.request(|answer| {
            Command::Write(Box::new(move |core, now| {
                let written = core.write_state(now, &batch);
                // Publish before answering, so that the caller can read its own write.
                shared.state.publish(core);
                drop(slot);
                // The caller may have stopped waiting.
                _ = answer.send(written);
            }))
        });
        Ok(written.await??)
    }

    /// [Writes](Self::write) one key.
    pub async fn set(
        &self,
        key: impl Into<String>,
        value: impl Into<Vec<u8>>,
    ) -> Result<u64, NodeError> {
        self.write(Batch::new().set(key, value)).await
    }

    /// [Writes](Self::write) one key that this node removes after `ttl`, unless it is set again
    /// before.
    pub async fn set_with_ttl(
        &self,
        key: impl Into<String>,
        value: impl Into<Vec<u8>>,
        ttl: Duration,
    ) -> Result<u64, NodeError> {
        self.write(Batch::new().set_with_ttl(key, value, ttl)).await
    }

    /// [Writes](Self::write) the removal of one key. It is no error if the key does not exist.
    pub async fn remove(&self, key: impl Into<String>) -> Result<u64, NodeError> {
        self.write(Batch::new().remove(key)).await
    }

    /// Waits until other members have all that this node has written so far, so that it survives a
    /// crash of this node: at least half of the neighbours that it trusts, and at least one. They
    /// pass it on to the rest.
    ///
    /// The [only member](FlushOutcome::OnlyMember) of a cluster succeeds without a copy. A node
    /// waits while it lists peers that do not answer, or has not reached its seeds, so use a
    /// timeout. [`Node::leave`] flushes by itself.
    ///
    /// Members that are cut off from those with a copy may never get it, if this node restarts or
    /// is forgotten first. `docs/how-to/share-state.md` has the details.
    ///
    /// # Errors
    ///
    /// [`FlushError::PeersLost`] if no peer is left to take a copy, in which case the node keeps
    /// running, and [`FlushError::Stopped`] if the node has stopped.
    pub async fn flush(&self) -> Result<(), FlushError> {
        match self.flush_with_outcome().await? {
            FlushOutcome::Copied | FlushOutcome::OnlyMember => Ok(()),
            FlushOutcome::PeersLost => Err(FlushError::PeersLost),
        }
    }

    /// Waits like [`flush`](Self::flush), and returns whether there is a copy, or why not.
    ///
    /// # Errors
    ///
    /// [`Stopped`] only if the node has stopped.
    pub async fn flush_with_outcome(&self) -> Result<FlushOutcome, Stopped> {
        let shared = self.node.shared.shared_status.clone();
        let begun = self.node.ask(move |core, now| {
            let version = core.flush_state(now);
            // Publish before answering, so that the result of an earlier flush does not count.
            shared.state.publish(core);
            version
        });
        let version = begun.await?;
        let mut published = self.published();
        loop {
            let flushed = published.borrow_and_update().flushed;
            if let Some(outcome) = flushed.outcome_of(version) {
                return Ok(outcome);
            }
            changed(&self.node, &mut published).await?;
        }
    }

    /// The state of all members at this moment. This does not allocate.
    ///
    /// It includes members that are [gone](crate::state::Status::Gone). To follow the keys of the
    /// live members, use [`Pool::subscribe`](crate::Pool::subscribe).
    pub fn snapshot(&self) -> Snapshot {
        self.node.shared.shared_status.state.0.borrow().snapshot.clone()
    }

    /// The state of one member at this moment, which may be this node. `None` if it has written
    /// none, or none has arrived yet.
    ///
    /// The member may be [gone](crate::state::Status::Gone), so check the
    /// [status](MemberState::status).
    pub fn of(&self, member: &NodeId) -> Option<MemberState> {
        self.snapshot().of(member).cloned()
    }

    /// Follows the keys that start with `prefix`, of all members and this node: first those that
    /// exist, then each change.
    pub fn subscribe(&self, prefix: impl Into<String>) -> Subscription {
        Subscription {
            node: self.node.clone(),
            published: self.published(),
            cursor: Cursor::new(prefix),
            selection: None,
        }
    }

    /// Waits until the node has joined, and has a copy of each member's state that the cluster had
    /// then. A state that exceeds this node's limits is not waited for. A node without seeds, or
    /// one that has [started alone](Node::ready), has nobody to wait for.
    pub async fn caught_up(&self) -> Result<(), Stopped> {
        self.wait(|published| published.caught_up).await.map(drop)
    }

    /// Waits until the state meets a condition, which it may do already, and returns it.
    pub async fn wait_for(
        &self,
        mut condition: impl FnMut(&Snapshot) -> bool,
    ) -> Result<Snapshot, Stopped> {
        self.wait(|published| condition(&published.snapshot)).await
    }

    /// The counters of replication.
    pub async fn stats(&self) -> Result<Stats, Stopped> {
        self.node.ask(|core, _| core.state_stats()).await
    }

    async fn wait(
        &self,
        mut condition: impl FnMut(&Published) -> bool,
    ) -> Result<Snapshot, Stopped> {
        let mut published = self.published();
        loop {
            // The condition runs outside the lock, so that it cannot hold up the node.
            let latest = published.borrow_and_update().clone();
            if condition(&latest) {
                return Ok(latest.snapshot);
            }
            changed(&self.node, &mut published).await?;
        }
    }

    fn published(&self) -> watch::Receiver<Published> {
        self.node.shared.shared_status.state.0.subscribe()
    }
}

/// Waits for the next publication. Fails once the node has stopped and its last one was seen.
async fn changed(node: &Node, published: &mut watch::Receiver<Published>) -> Result<(), Stopped> {
    tokio::select! {
        biased;
        Ok(()) = published.changed() => Ok(()),
        reason = node.stopped() => {
            // The node may have published once more between the poll above and its stop.
            if published.has_changed().unwrap_or(false) { Ok(()) } else { Err(Stopped(reason)) }
        }
    }
}

/// The changes of the keys with one prefix. Created by [`State::subscribe`] or
/// [`Pool::subscribe`](crate::Pool::subscribe).
///
/// It never lags and never holds up the node. A slow reader gets the difference between what it was
/// last told and the present state, and misses only the values in between. Applying the changes in
/// order to an empty map gives the state.
#[derive(Debug)]
pub struct Subscription {
    node: Node,
    published: watch::Receiver<Published>,
    cursor: Cursor,
    selection: Option<Selection>,
}

/// The members of a pool, and the part of the state that they have written.
#[derive(Debug)]
struct Selection {
    pool: watch::Receiver<pool::Snapshot>,
    /// The snapshots from which `selected` was made.
    sources: (pool::Snapshot, Snapshot),
    selected: Snapshot,
}

impl Selection {
    fn apply(&mut self, state: Snapshot) -> Snapshot {
        let members = self.pool.borrow_and_update().clone();
        if !members.is_same(&self.sources.0) || !state.is_same(&self.sources.1) {
            self.selected = state.written_by(members.iter().map(pool::Peer::identity));
            self.sources = (members, state);
        }
        self.selected.clone()
    }
}

impl Subscription {
    /// Limits the subscription to the members of a pool.
    pub(super) fn within(self, pool: watch::Receiver<pool::Snapshot>) -> Self {
        let selection =
            Selection { pool, sources: Default::default(), selected: Snapshot::default() };
        Self { selection: Some(selection), ..self }
    }

    /// Waits for the next change. Returns `None` once the node has stopped and all changes are
    /// reported.
    ///
    /// # Cancel safety
    ///
    /// Cancel safe: no change is lost.
    pub async fn next(&mut self) -> Option<Change> {
        loop {
            let mut latest = self.published.borrow_and_update().snapshot.clone();
            if let Some(selection) = &mut self.selection {
                latest = selection.apply(latest);
            }
            if let Some(change) = self.cursor.next(&latest) {
                return Some(change);
            }
            let state_changed = changed(&self.node, &mut self.published);
            match &mut self.selection {
                None => state_changed.await.ok()?,
                Some(Selection { pool, .. }) => tokio::select! {
                    biased;
                    Ok(()) = pool.changed() => {}
                    // The pool is emptied just before the node stops.
                    changed = state_changed => if changed.is_err() && !pool.borrow().has_changed() {
                        return None;
                    }
                },
            }
        }
    }
}
