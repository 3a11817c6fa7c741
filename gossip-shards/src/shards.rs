//! A node's handle to a group: routing, and taking part.

use std::fmt;
use std::sync::Arc;

use gossip::Node;
use tokio::sync::watch;

use crate::error::Error;
use crate::group::Group;
use crate::handler::{Deadlines, Handler};
use crate::observer::Observer;
use crate::participant::{self, Context};
use crate::placement::ShardId;
use crate::roster::{Owner, Roster};
use crate::spawner::{Spawner, Task, catching_panics, on_host_of};

/// Describes a group. Created by [`Shards::builder`].
#[must_use]
pub struct Builder {
    name: String,
    count: usize,
    deadlines: Deadlines,
    spawner: Option<Spawner>,
}

impl Builder {
    /// Replaces the default deadlines.
    pub fn deadlines(self, deadlines: Deadlines) -> Self {
        Self { deadlines, ..self }
    }

    /// Starts tasks with this, for example on another runtime. The default is
    /// [`Node::spawn_on_host`]: `tokio::spawn`, or the node's host on gossip's test network.
    pub fn spawn_with(self, spawn: impl Fn(Task) + Send + Sync + 'static) -> Self {
        Self { spawner: Some(Arc::new(spawn)), ..self }
    }

    /// Starts to follow the group on a node.
    ///
    /// # Errors
    ///
    /// If the name, the count or a deadline is invalid, or the node has stopped.
    pub async fn start(self, node: &Node) -> Result<Shards, Error> {
        let Self { name, count, deadlines, spawner } = self;
        deadlines.check()?;
        let group = Arc::new(Group::new(&name, count)?);
        let observer = Observer::new(node, group.clone()).await?;
        let (sender, roster) = watch::channel(observer.roster().clone());
        let spawner = spawner.unwrap_or_else(|| on_host_of(node.clone()));
        spawner(Box::pin(follow(observer, sender, Roster::new(group.clone()))));
        let spawner = catching_panics(spawner, node.clone());
        let context = Context::new(node.clone(), group, deadlines, spawner);
        Ok(Shards { context: Arc::new(context), roster })
    }
}

impl fmt::Debug for Builder {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Builder").field(&self.name).field(&self.count).finish_non_exhaustive()
    }
}

/// Publishes the roster until the last handle is dropped. A stopped node knows of no owners.
async fn follow(mut observer: Observer, sender: watch::Sender<Roster>, empty: Roster) {
    loop {
        tokio::select! {
            biased;
            () = sender.closed() => return,
            changed = observer.changed() => match changed {
                Ok(()) => sender.send_replace(observer.roster().clone()),
                Err(_) => return drop(sender.send_replace(empty)),
            },
        };
    }
}

/// A group of shards, as one node sees it. Clones are handles to the same. Like a [`Node`], each
/// keeps the node running.
#[derive(Clone)]
pub struct Shards {
    context: Arc<Context>,
    roster: watch::Receiver<Roster>,
}

impl Shards {
    /// Follows the group with this name, which has 1 to 40 bytes and no slash. It has `count`
    /// shards, at most 4,096, on all nodes and for ever.
    ///
    /// The node owns no shards unless it [participates](Self::participate).
    ///
    /// # Errors
    ///
    /// If the name or the count is invalid, or the node has stopped.
    pub async fn new(node: &Node, name: impl Into<String>, count: usize) -> Result<Self, Error> {
        Self::builder(name, count).start(node).await
    }

    /// Like [`new`](Self::new), with further options.
    pub fn builder(name: impl Into<String>, count: usize) -> Builder {
        Builder { name: name.into(), count, deadlines: Deadlines::default(), spawner: None }
    }

    /// All shards of the group.
    pub fn ids(&self) -> impl ExactSizeIterator<Item = ShardId> + use<> {
        (0..self.context.group.count()).map(ShardId::new)
    }

    /// The shard that a key is in.
    pub fn shard_of(&self, key: impl AsRef<[u8]>) -> ShardId {
        ShardId::of_key(key.as_ref(), self.context.group.count())
    }

    /// Who owns a key's shard, or is about to. `None` while this node knows of no participant with
    /// its shard count. This neither waits nor allocates.
    ///
    /// The answer may be out of date, so the receiver of a request must [check](crate::Shard::check),
    /// and the sender must be ready to retry.
    pub fn owner(&self, key: impl AsRef<[u8]>) -> Option<Owner> {
        self.owner_of(self.shard_of(key))
    }

    /// The same for a shard.
    pub fn owner_of(&self, shard: ShardId) -> Option<Owner> {
        self.roster.borrow().owner(shard).cloned()
    }

    /// Takes a share of the shards, and runs the handler on them, until the node is
    /// [drained](Self::drain). Spawn this future, and look at its result.
    ///
    /// If the participant loses its lease, it stops its shards and joins again. Dropping the future
    /// gives all shards up at once, without a handover.
    ///
    /// # Errors
    ///
    /// If the node stops, or cannot join: the group has [another shard count](Error::OtherCount),
    /// the cluster has [no room](Error::Full) or [no voters](Error::NoVoters), or this node
    /// [participates already](Error::AlreadyParticipating). When it rejoins, it only logs these
    /// as `gossip_shards.cannot_rejoin`, and tries again. It also fails if the node's key/value state
    /// has no room for its record.
    pub fn participate<H: Handler>(
        &self,
        handler: H,
    ) -> impl Future<Output = Result<(), Error>> + Send + use<H> {
        participant::run(self.context.clone(), Arc::new(handler))
    }

    /// Whether the participant of this handle, or of a clone, holds a slot in the group right now and
    /// does not drain. Use it in a readiness probe. Its shards may still be on their way.
    pub fn has_joined(&self) -> bool {
        self.context.has_joined()
    }

    /// Hands this node's shards over, and waits until that is done. Call it before
    /// [`Node::leave`]. It takes at most the sum of the [deadlines](Deadlines).
    ///
    /// A drain is final for this handle and its clones. To take part again, make a new one.
    pub async fn drain(&self) {
        self.context.drain().await;
    }
}

impl fmt::Debug for Shards {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Shards").field(&self.context.group.label()).finish_non_exhaustive()
    }
}
