//! What all requests share: the member, and what has happened to it.

use std::collections::BTreeMap;
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::{Duration, Instant};

use gossip::error::{NodeError, Stopped};
use gossip::log;
use gossip::pool::{Exclusion, HOLD_DEFAULT};
use gossip::{Node, NodeId, Pool};
use tokio::sync::{Mutex, OnceCell, watch};

use crate::answer::Problem;
use crate::client_leases::ClientLeases;
use crate::event_log::EventLog;
use crate::joining::{Joining, Start};
use crate::liveness::Liveness;
use crate::metadata::{Inherited, OwnMetadata};
use crate::settings::Settings;
use crate::task::spawn;

/// A running agent. Clones are handles to the same one.
///
/// A request gets it only through the permission checks of `access`.
#[derive(Debug, Clone)]
pub(crate) struct Agent(Arc<Parts>);

#[derive(Debug)]
struct Parts {
    node: Node,
    event_log: EventLog,
    joining: Joining,
    settings: Settings,
    /// The seeds that have replaced those of the settings, if any.
    seeds: Mutex<Option<Vec<String>>>,
    started: Instant,
    metadata: OwnMetadata,
    pool: OnceCell<Pool>,
    pool_hold: Option<Duration>,
    client_leases: ClientLeases,
    liveness: Liveness,
    leaving: watch::Sender<bool>,
}

impl Agent {
    pub(crate) fn new(
        node: Node,
        settings: Settings,
        metadata: OwnMetadata,
        pool_hold: Option<Duration>,
        start: Start,
    ) -> Self {
        let agent = Self(Arc::new(Parts {
            event_log: EventLog::follow(&node),
            joining: Joining::follow(&node, start),
            node,
            settings,
            seeds: Mutex::default(),
            started: Instant::now(),
            metadata,
            pool: OnceCell::new(),
            pool_hold,
            client_leases: ClientLeases::default(),
            liveness: Liveness::default(),
            leaving: watch::Sender::new(false),
        }));
        // The data directory is locked now, so changes that the options have replaced can be
        // deleted.
        let parts = agent.0.clone();
        spawn(async move {
            if let Err(problem) = parts.metadata.store().await {
                log::defer(move || tracing::warn!(target: "gossipd", "{}", problem.message));
            }
        });
        agent
    }

    /// The member itself. It runs on its own thread, so requests cannot delay its heartbeats.
    pub(crate) fn node(&self) -> &Node {
        &self.0.node
    }

    /// Whether the member has joined its cluster, or has started alone.
    pub(crate) async fn is_ready(&self) -> Result<bool, Stopped> {
        self.0.joining.is_over(self.node()).await
    }

    /// Fails until then, because the member would seem to be the only one.
    pub(crate) async fn require_ready(&self) -> Result<(), Problem> {
        if self.is_ready().await? { Ok(()) } else { Err(Problem::joining()) }
    }

    /// Also fails on a member that has started alone, which cannot tell what exists elsewhere.
    pub(crate) async fn require_joined(&self) -> Result<(), Problem> {
        self.require_ready().await?;
        if self.node().has_joined() { Ok(()) } else { Err(Problem::alone()) }
    }

    /// Also fails while the member may have missed a grant, so that it calls no held lease free.
    pub(crate) async fn require_current_view(&self) -> Result<(), Problem> {
        self.require_joined().await?;
        if self.node().has_current_view() { Ok(()) } else { Err(Problem::isolated()) }
    }

    /// Fails until the agent is ready, and during a rejoin, when a running member may be missing
    /// from the list.
    pub(crate) async fn require_member_list(&self, unlisted: &NodeId) -> Result<(), Problem> {
        self.require_ready().await?;
        if self.0.joining.is_rejoining(self.node(), unlisted).await? {
            Err(Problem::joining())
        } else {
            Ok(())
        }
    }

    /// What the next agent needs to publish the same metadata.
    pub(crate) async fn metadata_for_handover(&self) -> Inherited {
        self.0.metadata.for_handover().await
    }

    /// The latest events.
    pub(crate) fn event_log(&self) -> &EventLog {
        &self.0.event_log
    }

    /// What the agent was started with.
    pub(crate) fn settings(&self) -> &Settings {
        &self.0.settings
    }

    /// The settings, with the seeds that are in use.
    pub(crate) async fn current_settings(&self) -> Settings {
        let mut settings = self.0.settings.clone();
        if let Some(seeds) = &*self.0.seeds.lock().await {
            settings.replace_seeds(seeds);
        }
        settings
    }

    /// Replaces the seeds. True if they differ from those in use, in more than their order.
    pub(crate) async fn set_seeds(&self, seeds: Vec<String>) -> Result<bool, Problem> {
        self.refuse_if_leaving()?;
        // Held during the call, so that the member and the settings end up with the same list.
        let mut current = self.0.seeds.lock().await;
        self.node().set_seeds(seeds.clone()).await?;
        let before: BTreeSet<&str> = match &*current {
            Some(current) => current.iter().map(String::as_str).collect(),
            None => self.0.settings.seeds().collect(),
        };
        let changed = before != seeds.iter().map(String::as_str).collect();
        *current = Some(seeds);
        Ok(changed)
    }

    /// When the agent was started.
    pub(crate) fn started(&self) -> Instant {
        self.0.started
    }

    /// Sets or removes an entry of the member's metadata. True if that has changed anything.
    pub(crate) async fn set_metadata(
        &self,
        key: &str,
        value: Option<&str>,
    ) -> Result<bool, Problem> {
        self.refuse_if_leaving()?;
        self.0.metadata.set(self.node(), key, value).await
    }

    /// Makes the member ready for a limited time. True if that has changed its metadata.
    pub(crate) async fn set_ready_for(&self, ttl: Duration) -> Result<bool, Problem> {
        self.refuse_if_leaving()?;
        self.0.metadata.set_ready_for(self.node(), ttl).await
    }

    /// All usable members, ready or not. The member keeps it current from the first call on.
    pub(crate) async fn pool(&self) -> Result<&Pool, NodeError> {
        let build = || {
            let pool = self.node().pool().include_unready();
            match self.0.pool_hold {
                Some(hold) => pool.hold(hold).build(),
                None => pool.build(),
            }
        };
        self.0.pool.get_or_try_init(build).await
    }

    /// The members that the pool keeps out, if it has no filter.
    pub(crate) async fn exclusions(&self) -> Result<BTreeMap<NodeId, Exclusion>, Stopped> {
        self.node().exclusions_with_hold(self.0.pool_hold.unwrap_or(HOLD_DEFAULT)).await
    }

    /// The leases that programs hold through this agent.
    pub(crate) fn client_leases(&self) -> &ClientLeases {
        &self.0.client_leases
    }

    /// Whether the member still answers.
    pub(crate) fn liveness(&self) -> &Liveness {
        &self.0.liveness
    }

    /// Asks the agent to give back its leases, leave the cluster, and end.
    pub(crate) fn leave(&self) {
        self.0.leaving.send_replace(true);
    }

    /// Whether it was asked to.
    pub(crate) fn is_leaving(&self) -> bool {
        *self.0.leaving.borrow()
    }

    /// Waits until it is asked to. Holders of leases must then finish their work.
    pub(crate) async fn left(&self) {
        // The sender lives as long as this agent.
        _ = self.0.leaving.subscribe().wait_for(|leaving| *leaving).await;
    }

    /// Fails once the agent is leaving.
    pub(crate) fn refuse_if_leaving(&self) -> Result<(), Problem> {
        if self.is_leaving() { Err(Problem::leaving()) } else { Ok(()) }
    }
}
