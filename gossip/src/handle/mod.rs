//! The async handle to a running node. It forwards requests to the node's task and contains no protocol logic.

mod builder;
mod clock;
#[cfg(feature = "tower")]
mod discover;
pub(crate) mod exit;
mod handover;
mod holder;
mod keys;
mod lease;
mod pool;
mod quorum;
mod readiness;
mod start;
pub(crate) mod state;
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
use crate::core::events::counters::Counters;
use crate::core::state::WriteError;
use crate::core::types::quorum_status::Denial;
use crate::core::types::time::Now;
use crate::core::view::LeaseName;
use crate::driver::error::{KeyFileError, StopReason, Stopped};
use crate::driver::exit::writer::ExitFiles;
use crate::driver::shared_status::SharedStatus;
use crate::driver::{Command, Status, ask, feeds};
use crate::input_error::{
    BroadcastError, CommandError, ConfigError, IdError, MetadataError, SetError, shown_as_messages,
};
use crate::metrics::Metrics;
use crate::output::report::Report;
use crate::{Event, Identity, Member, NodeId, Opinion, Suspicion};

/// A handle to a running node. Clones refer to the same node. See the [crate documentation](crate) for an example.
///
/// When the last handle is dropped, the node stops as if it had crashed, and the other nodes suspect it. Call
/// [`leave`](Self::leave) first to avoid that. A [`Watch`], a [`Pool`] and a [`HolderWatch`] each hold a handle too.
///
/// # Errors
///
/// Once the node has stopped, fallible methods return [`Stopped`] or [`NodeError::Stopped`]. Each method lists its other errors.
///
/// # Cancel safety
///
/// Dropping a future never harms the node. Unless the method says otherwise, the requested change may or may not take effect.
#[derive(Debug, Clone)]
pub struct Node {
    shared: Arc<Shared>,
}

#[derive(Debug)]
struct Shared {
    id: NodeId,
    addr: SocketAddr,
    commands: mpsc::Sender<Command>,
    /// Set to stop the node.
    shutdown: watch::Sender<bool>,
    /// Weak, so that subscriptions end when the task drops its sender.
    events: broadcast::WeakSender<Event>,
    /// A subscription created before the task started, for the first caller of `events`.
    first_events: Mutex<Option<broadcast::Receiver<Event>>>,
    status: watch::Receiver<Status>,
    shared_status: Arc<SharedStatus>,
    exit_files: Option<Arc<ExitFiles>>,
}

/// Why a node rejected a request.
#[derive(Clone, thiserror::Error)]
#[non_exhaustive]
pub enum NodeError {
    /// The metadata exceeds a limit. Nothing was changed.
    #[error(transparent)]
    Metadata(#[from] MetadataError),
    /// The lease length does not fit this node's configuration. Nothing was changed.
    #[error(transparent)]
    Config(#[from] ConfigError),
    /// The node is leaving, has left or was superseded by a later start, or the command is invalid.
    #[error(transparent)]
    Command(#[from] CommandError),
    /// The key file was rejected. The node keeps its current keys.
    #[error(transparent)]
    Keys(#[from] KeyFileError),
    /// The broadcast exceeds a limit. Nothing was sent.
    #[error(transparent)]
    Tell(#[from] BroadcastError),
    /// The name of a lease or voter is invalid.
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
        "this node holds or asks for {max} leases already: release some, or cover several resources with one lease"
    )]
    Leases {
        /// The maximum number of leases per node.
        max: usize,
    },
    /// The voters denied the lease.
    #[error("lease \"{lease}\" was denied: {reason}")]
    Denied {
        /// The name of the lease.
        lease: LeaseName,
        /// The reason for the denial.
        reason: Denial,
    },
    /// The lease was released by name, with [`Node::release`], before it was granted.
    #[error("lease \"{lease}\" was released before it was granted: acquire it again if it is still wanted")]
    Released {
        /// The name of the lease.
        lease: LeaseName,
    },
    /// The write to the key/value state exceeds a limit, or the node is leaving. Nothing was written.
    #[error(transparent)]
    State(#[from] WriteError),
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

/// The result of a graceful leave.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LeaveOutcome {
    /// How many nodes acknowledged the leave.
    pub acknowledged: usize,
    /// How many nodes were notified.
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
    fn new(target: NodeId, suspicion: Suspicion) -> Self {
        Self { observer: suspicion.observer, target, opinion: suspicion.opinion, phi: suspicion.phi }
    }
}

/// Queries.
impl Node {
    /// Returns a builder for a node called `name` in the cluster called `cluster`.
    ///
    /// Both names have 1 to 64 bytes. The node's name must be unique in the cluster and stay the same across restarts.
    pub fn builder(cluster: impl Into<String>, name: impl Into<String>) -> Builder {
        Builder::new(cluster.into(), name.into())
    }

    /// The name of this node.
    pub fn id(&self) -> &NodeId {
        &self.shared.id
    }

    /// The address that the socket is bound to, with the port that the OS chose if port 0 was requested.
    pub fn addr(&self) -> SocketAddr {
        self.shared.addr
    }

    /// The identity of this node's current incarnation.
    pub async fn identity(&self) -> Result<Identity, Stopped> {
        self.ask(|core, _| core.identity().clone()).await
    }

    /// All members that this node knows, itself included, in an order that is the same on all nodes.
    pub async fn members(&self) -> Result<Vec<Member>, Stopped> {
        self.ask(|core, _| core.members().collect()).await
    }

    /// The other members that may be sent work ([`Member::takes_work`]). This does not need a majority of the voters.
    ///
    /// The call scans all members, and ignores readiness and draining. To route requests, use a [`pool`](Self::pool).
    pub async fn workers(&self) -> Result<Vec<Member>, Stopped> {
        let own = self.id().clone();
        let works = move |member: &Member| member.takes_work() && member.record.identity.id != own;
        self.ask(move |core, _| core.reachable_members().filter(works).collect()).await
    }

    /// The member with this name, if this node knows it.
    pub async fn member(&self, id: &NodeId) -> Result<Option<Member>, Stopped> {
        let id = id.clone();
        self.ask(move |core, _| core.member(&id)).await
    }

    /// Every observer's opinion of `target`, or none if it is not a member. This node's own φ is computed during the call.
    pub async fn suspicion(&self, target: &NodeId) -> Result<Vec<Suspicion>, Stopped> {
        let target = target.clone();
        self.ask(move |core, now| core.suspicion(&target, now.boot)).await
    }

    /// The opinions that `observer` holds of the nodes that it observes. The call scans all members once.
    pub async fn opinions(&self, observer: &NodeId) -> Result<Vec<HeldOpinion>, Stopped> {
        let observer = observer.clone();
        let held = |(target, suspicion)| HeldOpinion::new(target, suspicion);
        self.ask(move |core, now| core.opinions(&observer, now.boot).into_iter().map(held).collect()).await
    }

    /// Every observer's opinion of every node that it observes, sorted by target.
    ///
    /// For small clusters and dashboards. The call blocks the node, which with thousands of members may cause suspicions.
    pub async fn matrix(&self) -> Result<Vec<HeldOpinion>, Stopped> {
        self.ask(|core, now| matrix(core, now).collect()).await
    }

    /// The node's counters since it started.
    pub async fn counters(&self) -> Result<Counters, Stopped> {
        self.ask(|core, _| core.counters()).await
    }

    /// A snapshot of the node's [`metrics`](crate::metrics), for Prometheus or any other exporter.
    pub async fn metrics(&self) -> Result<Metrics, Stopped> {
        self.ask(|core, now| core.metrics(now)).await
    }

    /// Converts one of this node's events to the JSON line that the `node` program prints. Returns `None` for an event without a
    /// line: the end of a node is reported by [`Report::stopped`] once it has stopped.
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
    /// [`Stopped`] if the node has stopped and the line needs data that the event does not carry.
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

    /// Waits until the node has synchronised its member list with another node, or knows that it is the first.
    ///
    /// If no seed replies, the call waits forever, so use a timeout. It covers only the first incarnation: after a rejoin
    /// ([`rejoined`](Self::rejoined)) it returns at once, whereas [`Event::Ready`] is emitted in every incarnation.
    pub async fn ready(&self) -> Result<(), Stopped> {
        let mut status = self.shared.status.clone();
        match status.wait_for(|s| s.ready || s.stopped.is_some()).await {
            Ok(status) if status.ready => Ok(()),
            _ => Err(self.why_stopped()),
        }
    }

    /// Waits until the node has stopped, and returns the reason. By then its socket is closed and its storage is unlocked.
    pub async fn stopped(&self) -> StopReason {
        let mut status = self.shared.status.clone();
        _ = status.wait_for(|s| s.stopped.is_some()).await;
        self.why_stopped().0
    }
}

/// Subscriptions.
impl Node {
    /// Subscribes to all future events. The first subscription also receives the events since the node started.
    ///
    /// Each subscriber has a bounded queue and never blocks the node. A slow subscriber loses the oldest events, receives
    /// [`Event::Lagged`] instead, and can resynchronise with [`members`](Self::members).
    ///
    /// Lost events may include verdicts, and a node that is dead or has left is no longer a member. To miss no verdict, do the
    /// following after `Lagged` and before reading the next event. Later decisions arrive as events.
    ///
    /// 1. Call [`members`](Self::members).
    /// 2. Get the [`view`](Self::view). Its `gone` and `suspended` hold everything that has been decided.
    /// 3. Get the [`verdict`](Self::verdict) on each node that you knew before and that is no longer a member.
    pub fn events(&self) -> Events {
        let first = self.shared.first_events.lock().unwrap_or_else(PoisonError::into_inner).take();
        Events::new(first.or_else(|| self.shared.events.upgrade().map(|events| events.subscribe())))
    }

    /// Yields the member list now and after each change of a member or an opinion. A slow subscriber skips intermediate states.
    ///
    /// A decision of the voters counts as a change. A [`verdict`](crate::Member::verdict) that moves between alive and undecided
    /// does not, because it is only this node's local assessment; [`Event::Verdict`] reports it.
    pub fn watch(&self) -> Watch {
        Watch::new(self.clone(), self.shared.status.clone())
    }
}

/// Commands.
impl Node {
    /// Sets one metadata entry of this node and publishes it to all members. Returns whether the metadata changed.
    ///
    /// # Errors
    ///
    /// [`NodeError`] if the entry exceeds a limit, or if the node is leaving or has stopped. Nothing is changed then.
    pub async fn set_metadata(
        &self,
        key: impl Into<String>,
        value: impl Into<String>,
    ) -> Result<bool, NodeError> {
        let (key, value) = (key.into(), value.into());
        Ok(self.ask(move |core, now| core.set_metadata(now, &key, &value)).await??)
    }

    /// Removes one metadata entry of this node. Returns whether it existed.
    ///
    /// # Errors
    ///
    /// [`NodeError`] if the node is leaving or has stopped.
    pub async fn remove_metadata(&self, key: impl Into<String>) -> Result<bool, NodeError> {
        let key = key.into();
        Ok(self.ask(move |core, now| core.remove_metadata(now, &key)).await??)
    }

    /// Forgets a crashed member now, instead of after [`forget_after`](crate::ConfigBuilder::forget_after), and tells the other members
    /// to do the same ([`Event::Forgotten`]). A member that is alive rejoins by itself.
    ///
    /// # Errors
    ///
    /// [`NodeError`] if no other member has this name, if the cluster has voters, if a reachable member runs a release before 0.3.0,
    /// or if the node is leaving or has stopped. Nothing is changed then.
    pub async fn forget(&self, name: impl AsRef<str>) -> Result<(), NodeError> {
        let id = NodeId::new(name)?;
        Ok(self.ask(move |core, now| core.forget(now, &id)).await??)
    }

    /// Sends a small best-effort message to all members, for example to invalidate a cache entry. Each receives it at most once
    /// as [`Event::Told`], in no particular order, within a few heartbeat intervals.
    ///
    /// **A member may miss it** if it is partitioned, paused or starting, or if the cluster broadcasts many messages at once.
    /// Packet loss has little effect (see `docs/measured.md`). Put state that every member needs into
    /// [metadata](Self::set_metadata), and send larger payloads over your own connection.
    ///
    /// The topic has 1 to 32 bytes, and topic and body together at most 256. A node may broadcast eight messages per second.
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
    /// [`NodeError`] if the message exceeds a limit, or if the node is leaving or has stopped. Nothing is sent then.
    pub async fn broadcast(&self, topic: &str, body: &[u8]) -> Result<(), NodeError> {
        let (topic, body) = (topic.to_owned(), body.to_vec());
        Ok(self.ask(move |core, now| core.broadcast(now, &topic, &body)).await??)
    }

    /// Tells this node's observers to expect no heartbeats for up to `max`.
    ///
    /// The pause ends on [`resume`](Self::resume), when the node detects that it has been paused, or after `max`. `max` is capped
    /// at 1 h, and each observer tolerates at most its own [`pause_max`](crate::ConfigBuilder::pause_max).
    ///
    /// # Errors
    ///
    /// [`NodeError`] if the node is leaving or has stopped.
    pub async fn announce_pause(&self, max: Duration) -> Result<(), NodeError> {
        Ok(self.ask(move |core, now| core.announce_pause(now, max)).await??)
    }

    /// Ends an announced pause.
    ///
    /// # Errors
    ///
    /// [`NodeError`] if the node is leaving or has stopped.
    pub async fn resume(&self) -> Result<(), NodeError> {
        Ok(self.ask(|core, now| core.resume(now)).await??)
    }

    /// Leaves the cluster gracefully and stops the node, so that the other nodes do not suspect it.
    ///
    /// The node first releases its leases and has the voters, if any, record that it left. (A voter remains a voter until it is
    /// replaced.) It then notifies the other nodes, and waits until at least half of them acknowledge; the result has the counts.
    /// Each of the two steps is limited to [`leave_timeout`](crate::ConfigBuilder::leave_timeout). Finally the call waits for any
    /// write to the data directory that is in progress, without a limit, so use a timeout if the disk may hang.
    ///
    /// With a [store](crate::store) or [`auto_voters`](crate::ConfigBuilder::auto_voters), a voter first hands its vote to another
    /// member, which takes at most eight lease lengths more. If it cannot, it reports [`Event::VoteNotHandedOver`], and still leaves.
    ///
    /// A second call waits for the same leave. Dropping the future does not cancel it.
    ///
    /// # Errors
    ///
    /// [`Stopped`] if the node stops, or had already stopped, for another reason.
    pub async fn leave(&self) -> Result<LeaveOutcome, Stopped> {
        // This fails only if the node is already leaving or has stopped, and the next line covers both cases.
        _ = self.ask(|core, now| core.leave(now)).await;
        match self.stopped().await {
            StopReason::Left { acknowledged, told } => Ok(LeaveOutcome { acknowledged, told }),
            other => Err(Stopped(other)),
        }
    }

    /// Stops the node immediately without notifying the other nodes, which see a crash.
    ///
    /// The call returns once the socket is closed and then the data directory is unlocked. Unlocking waits, without a limit, for
    /// any write that is in progress or that stopping requires.
    pub async fn shutdown(&self) -> StopReason {
        self.shared.shutdown.send_replace(true);
        // Sending fails only if the task has ended.
        _ = self.shared.commands.send(Command::Shutdown).await;
        self.stopped().await
    }
}

impl Node {
    /// Runs a closure on the core, between two iterations of the task's loop.
    async fn ask<R: Send + 'static>(
        &self,
        query: impl FnOnce(&mut Core, Now) -> R + Send + 'static,
    ) -> Result<R, Stopped> {
        let call = |answer: oneshot::Sender<R>| {
            Command::Call(Box::new(move |core, now| {
                // The caller may have stopped waiting.
                _ = answer.send(query(core, now));
            }))
        };
        match ask(&self.shared.commands, call).await {
            Some(answer) => Ok(answer),
            // The status carries the reason.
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
        core.suspicion(&target, now.boot)
            .into_iter()
            .map(move |suspicion| HeldOpinion::new(target.clone(), suspicion))
    })
}

#[cfg(test)]
#[allow(clippy::expect_used, reason = "helpers of tests are tests")]
mod tests;
