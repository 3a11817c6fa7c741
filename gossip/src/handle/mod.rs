//! The async handle to a running node. It passes requests to the node's task and waits for the answers; it decides
//! nothing.

mod builder;
mod clock;
#[cfg(feature = "tower")]
mod discover;
mod handover;
mod holder;
mod keys;
mod lease;
mod pool;
mod quorum;
mod readiness;
mod start;
#[cfg(feature = "stream")]
mod stream;
mod subscribe;

pub use builder::Builder;
pub use clock::Clock;
#[cfg(feature = "tower")]
pub use discover::Discover;
pub use holder::HolderWatch;
pub use lease::{Expired, Lease, Permit};
pub use pool::{Changes, Pool, PoolBuilder};
#[cfg(feature = "stream")]
pub use stream::{ChangeStream, EventStream, MemberStream};
pub use subscribe::{Events, Watch};

use std::net::SocketAddr;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use tokio::sync::{broadcast, mpsc, oneshot, watch};

use crate::core::Node as Core;
use crate::driver::error::{KeyFileError, StopReason, Stopped};
use crate::driver::shared_status::SharedStatus;
use crate::driver::{Command, Status, ask, feeds};
use crate::error::{
    CommandError, ConfigError, IdError, MetadataError, SetError, TellError, shown_as_messages,
};
use crate::metrics::Metrics;
use crate::output::report::Report;
use crate::{Counters, Denial, Event, Identity, LeaseName, Member, NodeId, Now, Opinion, Suspicion};

/// A running node: a handle to the task that owns its socket. Clones are handles to the same node.
///
/// See the [crate's example](crate) for how to use it.
///
/// When the last handle is dropped, the node stops as if it had crashed, and the other nodes will suspect it. A
/// [`Watch`], a [`Pool`] and a [`HolderWatch`] each hold a handle too. If the node is to go for good, call [`leave`](Self::leave) first.
///
/// # Cancel safety
///
/// All async methods are cancel safe in the sense that dropping their future never harms the node. Each method that
/// changes something says what then becomes of the change.
#[derive(Debug, Clone)]
pub struct Node {
    shared: Arc<Shared>,
}

#[derive(Debug)]
struct Shared {
    id: NodeId,
    addr: SocketAddr,
    commands: mpsc::Sender<Command>,
    /// Whether the node is to stop.
    ending: watch::Sender<bool>,
    /// Weak, so that subscribers see the end of the events when the task drops its own sender.
    events: broadcast::WeakSender<Event>,
    /// The subscription that began before the task did.
    first_events: Mutex<Option<broadcast::Receiver<Event>>>,
    status: watch::Receiver<Status>,
    board: Arc<SharedStatus>,
}

/// Why a node did not do what it was asked to do.
#[derive(Clone, thiserror::Error)]
#[non_exhaustive]
pub enum NodeError {
    /// The metadata breaks a limit. Nothing was changed.
    #[error(transparent)]
    Metadata(#[from] MetadataError),
    /// The lease length does not fit this node's configuration. Nothing was changed.
    #[error(transparent)]
    Config(#[from] ConfigError),
    /// The node cannot obey: it is leaving or has left, a later start has taken its place, or the list of voters cannot
    /// be used.
    #[error(transparent)]
    Command(#[from] CommandError),
    /// The file with the cluster's keys was not taken over. The node goes on with the keys that it has.
    #[error(transparent)]
    Keys(#[from] KeyFileError),
    /// The message to all members breaks a limit. Nothing was sent.
    #[error(transparent)]
    Tell(#[from] TellError),
    /// The name cannot be used for a lease, or for a voter.
    #[error("this name cannot be used: {0}")]
    Name(#[from] IdError),
    /// This node already has a handle to the lease, or is waiting for one.
    #[error(
        "this node holds lease \"{lease}\" already, or asks for it: share that handle, or release it first"
    )]
    Held {
        /// The name of the lease.
        lease: LeaseName,
    },
    /// This node already holds or asks for as many leases as it may.
    #[error(
        "this node holds or asks for {max} leases already: release some, or let one lease stand for several things"
    )]
    Leases {
        /// How many leases a node may hold or ask for.
        max: usize,
    },
    /// The voters denied the lease.
    #[error("lease \"{lease}\" was denied: {reason}")]
    Denied {
        /// The name of the lease.
        lease: LeaseName,
        /// Why they denied it.
        reason: Denial,
    },
    /// The lease was released by name, with [`Node::release`], before it was granted.
    #[error("lease \"{lease}\" was released before it was granted: acquire it again if it is still wanted")]
    Released {
        /// The name of the lease.
        lease: LeaseName,
    },
    /// The node no longer runs.
    #[error(transparent)]
    Stopped(#[from] Stopped),
}

shown_as_messages!(NodeError);

impl From<SetError> for NodeError {
    fn from(error: SetError) -> Self {
        match error {
            SetError::Metadata(error) => Self::Metadata(error),
            SetError::Config(error) => Self::Config(error),
            SetError::Command(error) => Self::Command(error),
        }
    }
}

/// How many nodes heard the farewell of a node that left.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Farewell {
    /// How many nodes acknowledged the farewell.
    pub acknowledged: usize,
    /// How many nodes were told.
    pub told: usize,
}

/// One observer's opinion of one target: a cell in the matrix of observers and targets.
#[derive(Debug, Clone, PartialEq)]
pub struct HeldOpinion {
    /// The node that holds the opinion.
    pub observer: NodeId,
    /// The node that the opinion is about.
    pub target: NodeId,
    /// The opinion itself.
    pub opinion: Opinion,
    /// The suspicion level behind the opinion, as in [`Suspicion::phi`].
    pub phi: f64,
}

impl HeldOpinion {
    fn new(target: NodeId, said: Suspicion) -> Self {
        Self { observer: said.observer, target, opinion: said.opinion, phi: said.phi }
    }
}

/// Queries.
impl Node {
    /// Describes a node called `name` in the cluster called `cluster`, to be configured and started.
    ///
    /// Both names are 1 to 64 bytes. The node's name must be unique in the cluster, and must stay the same after a
    /// restart.
    pub fn builder(cluster: impl Into<String>, name: impl Into<String>) -> Builder {
        Builder::new(cluster.into(), name.into())
    }

    /// The name of this node.
    pub fn id(&self) -> &NodeId {
        &self.shared.id
    }

    /// The address that the socket is bound to. If port 0 was asked for, this has the port that the system chose.
    pub fn addr(&self) -> SocketAddr {
        self.shared.addr
    }

    /// The identity of this node in its present life.
    ///
    /// # Errors
    ///
    /// [`Stopped`] if the node no longer runs.
    pub async fn identity(&self) -> Result<Identity, Stopped> {
        self.ask(|core, _| core.identity().clone()).await
    }

    /// All members that this node knows, itself included, in an order that is the same on all nodes.
    ///
    /// # Errors
    ///
    /// [`Stopped`] if the node no longer runs.
    pub async fn members(&self) -> Result<Vec<Member>, Stopped> {
        self.ask(|core, _| core.members().collect()).await
    }

    /// The members that may be sent work ([`Member::takes_work`]), without this node itself.
    ///
    /// The answer does not depend on the voters: it stays useful while no majority of them is in reach.
    ///
    /// The call goes through all members, and ignores readiness and draining. To route requests, use a [`pool`](Self::pool).
    ///
    /// # Errors
    ///
    /// [`Stopped`] if the node no longer runs.
    pub async fn workers(&self) -> Result<Vec<Member>, Stopped> {
        let own = self.id().clone();
        let works = move |member: &Member| member.takes_work() && member.record.identity.id != own;
        self.ask(move |core, _| core.reachable_members().filter(works).collect()).await
    }

    /// The member with this name, if this node knows it.
    ///
    /// # Errors
    ///
    /// [`Stopped`] if the node no longer runs.
    pub async fn member(&self, id: &NodeId) -> Result<Option<Member>, Stopped> {
        let id = id.clone();
        self.ask(move |core, _| core.member(&id)).await
    }

    /// What every observer thinks of the node `target`. Empty if `target` is not a member.
    ///
    /// The suspicion level of this node itself is the one at the time of the call.
    ///
    /// # Errors
    ///
    /// [`Stopped`] if the node no longer runs.
    pub async fn suspicion(&self, target: &NodeId) -> Result<Vec<Suspicion>, Stopped> {
        let target = target.clone();
        self.ask(move |core, now| core.suspicion(&target, now.boot)).await
    }

    /// What the node `observer` thinks of each node that it observes.
    ///
    /// The call goes through all members once.
    ///
    /// # Errors
    ///
    /// [`Stopped`] if the node no longer runs.
    pub async fn opinions(&self, observer: &NodeId) -> Result<Vec<HeldOpinion>, Stopped> {
        let observer = observer.clone();
        let held = |(target, said)| HeldOpinion::new(target, said);
        self.ask(move |core, now| core.opinions(&observer, now.boot).into_iter().map(held).collect()).await
    }

    /// What every observer thinks of every node that it observes, sorted by target.
    ///
    /// This is the whole matrix, for small clusters and dashboards. The node does nothing else meanwhile, so in a cluster
    /// of thousands others may begin to suspect it.
    ///
    /// # Errors
    ///
    /// [`Stopped`] if the node no longer runs.
    pub async fn matrix(&self) -> Result<Vec<HeldOpinion>, Stopped> {
        self.ask(|core, now| matrix(core, now).collect()).await
    }

    /// What this node has counted since it started.
    ///
    /// # Errors
    ///
    /// [`Stopped`] if the node no longer runs.
    pub async fn counters(&self) -> Result<Counters, Stopped> {
        self.ask(|core, _| core.counters()).await
    }

    /// Figures for monitoring, as of now: for Prometheus, or any other exporter. See [`metrics`](crate::metrics).
    ///
    /// # Errors
    ///
    /// [`Stopped`] if the node no longer runs.
    pub async fn metrics(&self) -> Result<Metrics, Stopped> {
        self.ask(|core, now| core.metrics(now)).await
    }

    /// The JSON line for one of this node's events, as the `node` program prints it. `None` if there is none: the end of a node
    /// has its line ([`Report::stopped`]) when it has stopped.
    ///
    /// ```
    /// # use gossip::Node;
    /// # #[tokio::main(flavor = "current_thread")]
    /// # async fn main() -> Result<(), Box<dyn std::error::Error>> {
    /// let node = Node::builder("demo", "n1").start_on_thread().await?;
    /// let mut events = node.events();
    /// while let Some(event) = events.next().await {
    ///     let line = serde_json::to_string(&node.report(&event).await?)?; // {"event":"started","node":"n1",…}
    ///     # assert!(line.starts_with(r#"{"event":"started","node":"n1","incarnation":"#));
    ///     # break;
    /// }
    /// # Ok(())
    /// # }
    /// ```
    ///
    /// # Errors
    ///
    /// [`Stopped`] if the node no longer runs and the line needs more than the event says.
    pub async fn report(&self, event: &Event) -> Result<Option<Report>, Stopped> {
        Ok(match event {
            Event::Started { incarnation } => {
                Some(Report::started(self.id(), *incarnation, self.addr(), std::process::id()))
            }
            Event::Ready => Some(Report::ready(self.id(), self.members().await?.len())),
            Event::Updated { id } => self.member(id).await?.as_ref().map(Report::metadata),
            event => Report::of(self.id(), event, ToString::to_string),
        })
    }

    /// Waits until the node has caught up with another node, or knows that it is the first.
    ///
    /// This applies to the node's first life only. In a later life ([`reborn`](Self::reborn)), the call returns at
    /// once, whether or not the node has caught up again. [`Event::Ready`] comes in each life.
    ///
    /// If no seed answers, the call waits for ever: use a timeout.
    ///
    /// # Errors
    ///
    /// [`Stopped`] if the node no longer runs.
    pub async fn ready(&self) -> Result<(), Stopped> {
        let mut status = self.shared.status.clone();
        match status.wait_for(|s| s.ready || s.stopped.is_some()).await {
            Ok(status) if status.ready => Ok(()),
            _ => Err(self.why_stopped()),
        }
    }

    /// Waits until the node no longer runs, and says why. By then its socket is closed and its storage is unlocked.
    pub async fn stopped(&self) -> StopReason {
        let mut status = self.shared.status.clone();
        _ = status.wait_for(|s| s.stopped.is_some()).await;
        self.why_stopped().0
    }
}

/// Subscriptions.
impl Node {
    /// Subscribes to everything that happens from now on. The first call on a node also gives what has happened since
    /// the node started.
    ///
    /// Each subscriber has a queue of bounded length, and never holds up the node. A subscriber that reads too slowly
    /// loses the oldest events and gets [`Event::Lagged`] in their place. [`members`](Self::members) then gives the
    /// state to continue from.
    ///
    /// Verdicts may be among the lost events, and a node that is decided to be dead or to have left is no longer a
    /// member. To miss no verdict, do this after you have read `Lagged` and before you read the next event:
    ///
    /// 1. Note which nodes [`members`](Self::members) returns.
    /// 2. Get the [`view`](Self::view). Its `gone` and `suspended` hold everything that has been decided.
    /// 3. Get the [`verdict`](Self::verdict) on each node that you knew before and that is not a member now.
    ///
    /// Whatever is decided later comes as an event.
    pub fn events(&self) -> Events {
        let first = self.shared.first_events.lock().unwrap_or_else(PoisonError::into_inner).take();
        Events::new(first.or_else(|| self.shared.events.upgrade().map(|events| events.subscribe())))
    }

    /// Follows the members: gives them as they are now, and again whenever a member or an opinion has changed.
    ///
    /// A subscriber that reads too slowly misses only the states in between.
    ///
    /// A decision of the voters counts as a change. When a member's [`verdict`](crate::Member::verdict) goes from alive
    /// to undecided or back, that does not count, because it is only this node's reading. [`Event::Verdict`] reports
    /// it.
    pub fn watch(&self) -> Watch {
        Watch::new(self.clone(), self.shared.status.clone())
    }
}

/// Commands.
impl Node {
    /// Sets one metadata entry of this node, for all members to see. Returns true if that changed anything.
    ///
    /// If you drop the future, the entry may or may not have been set.
    ///
    /// # Errors
    ///
    /// [`NodeError`] if the entry breaks a limit, or if the node is leaving or gone. Nothing is changed then.
    pub async fn set_metadata(
        &self,
        key: impl Into<String>,
        value: impl Into<String>,
    ) -> Result<bool, NodeError> {
        let (key, value) = (key.into(), value.into());
        Ok(self.ask(move |core, now| core.set_metadata(now, &key, &value)).await??)
    }

    /// Removes one metadata entry of this node. Returns true if the entry existed.
    ///
    /// If you drop the future, the entry may or may not have been removed.
    ///
    /// # Errors
    ///
    /// [`NodeError`] if the node is leaving or gone.
    pub async fn remove_metadata(&self, key: impl Into<String>) -> Result<bool, NodeError> {
        let key = key.into();
        Ok(self.ask(move |core, now| core.remove_metadata(now, &key)).await??)
    }

    /// Forgets a crashed member now, instead of after [`forget_after`](crate::ConfigBuilder::forget_after), and tells the other members
    /// to do the same ([`Event::Forgotten`]). A member that is alive rejoins by itself.
    ///
    /// If you drop the future, the member may or may not have been forgotten.
    ///
    /// # Errors
    ///
    /// [`NodeError`] if no other member has this name, if the cluster has voters, if a reachable member runs a release before 0.3.0,
    /// or if the node is leaving or gone. Nothing is changed then.
    pub async fn forget(&self, name: impl AsRef<str>) -> Result<(), NodeError> {
        let id = NodeId::new(name)?;
        Ok(self.ask(move |core, now| core.forget(now, &id)).await??)
    }

    /// Sends a small message to all members, as a hint: to drop something from a cache, or to look at a resource now and not in a
    /// minute. They get it as [`Event::Told`], each at most once, in no order, within a few heartbeat intervals.
    ///
    /// **A member may miss it** if it is cut off, paused or just starting, or if the cluster sends many at once. Lost datagrams hardly
    /// matter: `docs/measured.md` has the figures. What everybody has to know belongs into [metadata](Self::set_metadata), and larger
    /// things into a connection of your own.
    ///
    /// The topic has 1 to 32 bytes, and 256 with the body. A node may send eight messages a second.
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
    ///         println!("{from} says of {topic}: {}", String::from_utf8_lossy(&body)); // drop user/7
    ///         break;
    ///     }
    /// }
    /// # Ok(())
    /// # }
    /// ```
    ///
    /// # Errors
    ///
    /// [`NodeError`] if the message breaks a limit, or if the node is leaving or gone. Nothing is sent then.
    pub async fn broadcast(&self, topic: &str, body: &[u8]) -> Result<(), NodeError> {
        let (topic, body) = (topic.to_owned(), body.to_vec());
        Ok(self.ask(move |core, now| core.tell_all(now, &topic, &body)).await??)
    }

    /// The older name of [`broadcast`](Self::broadcast).
    pub async fn tell_all(&self, topic: &str, body: &[u8]) -> Result<(), NodeError> {
        self.broadcast(topic, body).await
    }

    /// Tells the observers of this node that it will be silent on purpose, for up to `max`.
    ///
    /// The announced pause ends when you call [`resume`](Self::resume), when the node finds that it has been paused, or
    /// when `max` has passed. A `max` above 1 h counts as 1 h, and each observer excuses at most its own
    /// [`pause_max`](crate::ConfigBuilder::pause_max).
    ///
    /// If you drop the future, the observers may or may not be told.
    ///
    /// # Errors
    ///
    /// [`NodeError`] if the node is leaving or gone.
    pub async fn announce_pause(&self, max: Duration) -> Result<(), NodeError> {
        Ok(self.ask(move |core, now| core.announce_pause(now, max)).await??)
    }

    /// Ends an announced pause.
    ///
    /// If you drop the future, the pause may or may not have ended.
    ///
    /// # Errors
    ///
    /// [`NodeError`] if the node is leaving or gone.
    pub async fn resume(&self) -> Result<(), NodeError> {
        Ok(self.ask(|core, now| core.resume(now)).await??)
    }

    /// Leaves the cluster for good, and stops the node. The other nodes hear a farewell instead of a silence, so they
    /// do not suspect it.
    ///
    /// The node first gives back its leases and, where there are voters, has them put its departure on record. (A voter
    /// itself stays a voter until it is replaced.) Then it tells the other nodes.
    ///
    /// The call returns when at least half of the nodes that were told have acknowledged the farewell, or when that
    /// takes too long. The counts say which. Each of the two steps may take up to
    /// [`leave_timeout`](crate::ConfigBuilder::leave_timeout), so both together may take twice as long. After that, the
    /// call waits for any write to the data directory that is under way, however long the disk takes. Use a timeout if
    /// you do not want that.
    ///
    /// A second call waits for the same farewell. Dropping the future does not stop the node from leaving.
    ///
    /// # Errors
    ///
    /// [`Stopped`] if the node stops, or had already stopped, for another reason.
    pub async fn leave(&self) -> Result<Farewell, Stopped> {
        // The command is refused only if the node is already leaving or has stopped. The next line waits for either.
        _ = self.ask(|core, now| core.leave(now)).await;
        match self.stopped().await {
            StopReason::Left { acknowledged, told } => Ok(Farewell { acknowledged, told }),
            other => Err(Stopped(other)),
        }
    }

    /// Stops the node at once, without telling anyone: to the other nodes it is a crash.
    ///
    /// The call returns when the socket is closed and the data directory is unlocked. The socket is closed first. The
    /// data directory stays locked until any write that is under way, or that stopping requires, has finished, however
    /// long the disk takes.
    ///
    /// If you drop the future, the node may or may not stop.
    pub async fn shutdown(&self) -> StopReason {
        self.shared.ending.send_replace(true);
        // Sending fails only if the task has ended.
        _ = self.shared.commands.send(Command::Shutdown).await;
        self.stopped().await
    }
}

impl Node {
    /// Runs a question on the core, between two rounds of the task.
    async fn ask<R: Send + 'static>(
        &self,
        question: impl FnOnce(&mut Core, Now) -> R + Send + 'static,
    ) -> Result<R, Stopped> {
        let call = |answer: oneshot::Sender<R>| {
            Command::Call(Box::new(move |core, now| {
                // The caller may have stopped waiting.
                _ = answer.send(question(core, now));
            }))
        };
        match ask(&self.shared.commands, call).await {
            Some(answer) => Ok(answer),
            // The status will say why.
            None => Err(Stopped(self.stopped().await)),
        }
    }

    /// Sends a request about pools or lease holders to the task.
    async fn ask_feeds<R>(
        &self,
        request: impl FnOnce(oneshot::Sender<R>) -> feeds::Request,
    ) -> Result<R, Stopped> {
        match ask(&self.shared.commands, |answer| Command::Feeds(request(answer))).await {
            Some(answer) => Ok(answer),
            None => Err(Stopped(self.stopped().await)),
        }
    }

    fn why_stopped(&self) -> Stopped {
        Stopped(self.shared.status.borrow().stopped.clone().unwrap_or(StopReason::Lost))
    }
}

fn matrix(core: &Core, now: Now) -> impl Iterator<Item = HeldOpinion> {
    core.members().flat_map(move |member| {
        let target = member.record.identity.id.clone();
        core.suspicion(&target, now.boot).into_iter().map(move |said| HeldOpinion::new(target.clone(), said))
    })
}

#[cfg(test)]
#[allow(clippy::expect_used, reason = "helpers of tests are tests")]
mod tests;
