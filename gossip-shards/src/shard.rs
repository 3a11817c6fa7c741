//! The handle with which an owner proves that it owns a shard.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use gossip::lease::Lease;
use gossip::lease::{ClusterId, Epoch};
use tokio::sync::watch;

use crate::group::Group;
use crate::placement::ShardId;

/// A shard that this process owns, or has owned. Clones refer to the same ownership, which never
/// returns once it has ended.
#[derive(Debug, Clone)]
pub struct Shard(Arc<Shared>);

#[derive(Debug)]
struct Shared {
    id: ShardId,
    token: Epoch,
    group: Arc<Group>,
    lease: Arc<Lease>,
    is_valid: AtomicBool,
    is_stopped: watch::Sender<bool>,
}

/// Proof that the shard was owned at the last check. Do not keep it: check again before each
/// action.
#[derive(Debug)]
#[must_use = "it carries the token to present to the resource"]
pub struct Permit<'a>(&'a Shard);

/// The ownership of a shard has ended for good.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("this process no longer owns shard {shard} with token {token}: stop working on it")]
#[non_exhaustive]
pub struct NotOwner {
    /// The shard.
    pub shard: ShardId,
    /// The token, which must no longer be used.
    pub token: Epoch,
}

impl Shard {
    /// Checks whether this process owns the shard right now. Like [`Lease::check`], it reads the
    /// clocks at every call, and contacts no other node.
    ///
    /// It still passes after the shard was [stopped](Self::stopped) for a move, so that work can be
    /// finished.
    ///
    /// # Errors
    ///
    /// [`NotOwner`] once the ownership has ended, and on every later call.
    pub fn check(&self) -> Result<Permit<'_>, NotOwner> {
        let Shared { id, token, lease, is_valid, .. } = &*self.0;
        // The lease's watchdog is for the participant's task, whose stall a busy handler would hide.
        if lease.peek().is_some() && is_valid.load(Ordering::SeqCst) {
            return Ok(Permit(self));
        }
        Err(NotOwner { shard: *id, token: *token })
    }

    /// The shard's number.
    pub fn id(&self) -> ShardId {
        self.0.id
    }

    /// The fencing token, which is higher than that of every earlier call of `serve` for this shard.
    pub fn token(&self) -> Epoch {
        self.0.token
    }

    /// The group's name and its shard count, such as `orders/1024`.
    ///
    /// The resource must keep this, and refuse any other. If all participants have ended, a
    /// misconfigured one may be the first, and its shards have other keys.
    pub fn group(&self) -> &str {
        self.0.group.label()
    }

    /// The id of the cluster in which the token is valid. Present it to the resource too.
    pub fn cluster_id(&self) -> ClusterId {
        self.0.lease.cluster_id()
    }

    /// Waits until the owner is to stop, because the shard moves or the lease has ended. Cancel
    /// safe.
    pub async fn stopped(&self) {
        // This handle holds the sender, so the channel stays open.
        _ = self.0.is_stopped.subscribe().wait_for(|is_stopped| *is_stopped).await;
    }

    /// Runs a future, but drops it and returns `None` once the shard is [stopped](Self::stopped).
    pub async fn until_stopped<T>(&self, future: impl Future<Output = T>) -> Option<T> {
        tokio::select! {
            biased;
            () = self.stopped() => None,
            value = future => Some(value),
        }
    }

    pub(crate) fn new(id: ShardId, token: Epoch, group: Arc<Group>, lease: Arc<Lease>) -> Self {
        let (is_valid, is_stopped) = (AtomicBool::new(true), watch::Sender::new(false));
        Self(Arc::new(Shared { id, token, group, lease, is_valid, is_stopped }))
    }

    pub(crate) fn stop(&self) {
        self.0.is_stopped.send_replace(true);
    }

    pub(crate) fn invalidate(&self) {
        self.0.is_valid.store(false, Ordering::SeqCst);
        self.stop();
    }
}

impl Permit<'_> {
    /// The fencing token to present to the resource.
    pub fn token(&self) -> Epoch {
        self.0.token()
    }
}
