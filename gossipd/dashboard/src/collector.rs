//! Collects the events and the status that a node reports.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use gossip::error::Stopped;
use gossip::lease::Epoch;
use gossip::member::HeldOpinion;
use gossip::report::{
    Counters, Member, MemberClock, QuorumStatus, Report, Storage, Suspicion, View, Voter,
};
use gossip::state::Status;
use gossip::store::StoreStatus;
use gossip::{Node, NodeId, Opinion, Verdict};

use crate::event_log::EventLog;
use crate::overview::{DataSize, MATRIX_MAX};
use crate::timeline::Timeline;

/// The maximum number of members that are listed. Unhealthy ones take precedence.
const LISTED_MAX: usize = 256;

/// Collects what a node reports: the events of the last ten minutes, and its latest status.
///
/// ```
/// use std::time::Duration;
/// use gossip_page::Collector;
/// use gossip::{Node, report::Report};
///
/// # #[tokio::main(flavor = "current_thread")]
/// # async fn main() -> Result<(), Box<dyn std::error::Error>> {
/// let node = Node::builder("demo", "n1").start_on_thread().await?;
/// let mut collector = Collector::new("demo", node.id().clone());
/// let event = r#"{"event":"joined","node":"n2","incarnation":1,"addr":"10.0.0.2:7001"}"#;
/// collector.hear(Duration::from_secs(1), &serde_json::from_str::<Report>(event)?);
/// collector.poll(Duration::from_secs(2), &node).await?;
/// let overview = serde_json::to_string(&collector.picture(Duration::from_secs(2)))?;
/// # assert!(overview.contains("joins, incarnation 1"), "{overview}");
/// # Ok(())
/// # }
/// ```
#[derive(Debug)]
pub struct Collector {
    pub(crate) cluster: String,
    pub(crate) own: NodeId,
    /// The names that are always listed, in this order.
    pub(crate) pinned: Vec<NodeId>,
    /// Whether the node has stopped, so that the other fields are stale.
    pub(crate) stopped: bool,
    pub(crate) members: Vec<Member>,
    /// The number of members, all healthy, that are not listed.
    pub(crate) others: usize,
    pub(crate) suspicions: Vec<Suspicion>,
    pub(crate) levels: BTreeMap<NodeId, f64>,
    pub(crate) view: Option<View>,
    pub(crate) has_current_view: bool,
    /// The tokens of the grants whose holders have ended.
    pub(crate) ended_holders: BTreeSet<Epoch>,
    pub(crate) votes: Option<VoterHealth>,
    pub(crate) founders_missing: Vec<NodeId>,
    /// Whether the latest report of the bootstrap says that the initial voters disagree.
    pub(crate) founders_differ: bool,
    pub(crate) standing: Option<QuorumStatus>,
    pub(crate) storage: Option<Storage>,
    /// The status of the external store, if the node has one.
    pub(crate) store: Option<StoreStatus>,
    pub(crate) counters: Counters,
    /// How far this host's clock is ahead of the cluster time.
    pub(crate) ahead: Option<[f64; 2]>,
    pub(crate) clocks: Vec<MemberClock>,
    pub(crate) wrong_clocks: BTreeSet<NodeId>,
    /// The size of each member's key/value state.
    pub(crate) data: BTreeMap<NodeId, DataSize>,
    pub(crate) timeline: Timeline,
    pub(crate) news: EventLog,
}

/// The health of the voters.
#[derive(Debug, Clone)]
pub(crate) struct VoterHealth {
    pub(crate) voters: Vec<Voter>,
    pub(crate) may_fail: Option<usize>,
    pub(crate) lost: bool,
    pub(crate) message: String,
}

impl Collector {
    /// Creates an empty collector for the node `own`.
    pub fn new(cluster: impl Into<String>, own: NodeId) -> Self {
        Self {
            cluster: cluster.into(),
            own,
            pinned: Vec::new(),
            stopped: false,
            members: Vec::new(),
            others: 0,
            suspicions: Vec::new(),
            levels: BTreeMap::new(),
            view: None,
            has_current_view: false,
            ended_holders: BTreeSet::new(),
            votes: None,
            founders_missing: Vec::new(),
            founders_differ: false,
            standing: None,
            storage: None,
            store: None,
            counters: Counters::default(),
            ahead: None,
            clocks: Vec::new(),
            wrong_clocks: BTreeSet::new(),
            data: BTreeMap::new(),
            timeline: Timeline::default(),
            news: EventLog::default(),
        }
    }

    /// Pins these members to the top of the list in this order, whatever their state, so that their
    /// buttons do not move.
    #[must_use]
    pub fn with_cast(mut self, names: impl IntoIterator<Item = NodeId>) -> Self {
        self.pinned = names.into_iter().collect();
        self
    }

    /// Records an event or a status report of the node. `at` is the time since an origin that is
    /// the same for all calls.
    pub fn hear(&mut self, at: Duration, report: &Report) {
        match report {
            Report::Members { members, .. } => {
                self.members.clone_from(members);
                self.others = 0;
                let voters = self.view.as_ref().map_or(&[][..], |view| &view.voters);
                self.timeline.reconcile(at, members, voters);
                // Drop the clock warnings of nodes that are no longer members.
                self.wrong_clocks.retain(|node| members.iter().any(|member| member.node == *node));
            }
            Report::Suspicions { suspicions, .. } => self.suspicions.clone_from(suspicions),
            Report::Counters(counters) => self.counters = *counters,
            Report::Clocks { ahead, members, .. } => {
                self.ahead = *ahead;
                self.clocks.clone_from(members);
            }
            Report::Votes { voters, may_fail, lost, message, .. } => {
                let (voters, message) = (voters.clone(), message.clone());
                self.votes =
                    Some(VoterHealth { voters, may_fail: *may_fail, lost: *lost, message });
            }
            // Ignore older views, which may still arrive after a start.
            Report::View(view)
                if self
                    .view
                    .as_ref()
                    .is_none_or(|old| view.epoch >= old.epoch || view.genesis != old.genesis) =>
            {
                if let Some(before) = self.view.replace(view.clone()) {
                    self.news.record_view_change(at, &before, view);
                }
                self.founders_missing.clear();
            }
            Report::Standing { standing, storage, .. } => {
                if self.standing.replace(*standing).is_some_and(|before| before != *standing) {
                    self.news.record(at, &self.own, report);
                }
                self.storage = storage.or(self.storage);
            }
            event => self.on_event(at, event),
        }
    }

    /// Replaces the node's suspicion levels. [`poll`](Self::poll) includes this.
    pub fn set_levels(&mut self, levels: BTreeMap<NodeId, f64>) {
        self.levels = levels;
    }

    /// Replaces the tokens of the grants whose holders
    /// [have ended](gossip::lease::Holder::has_ended). [`poll`](Self::poll) includes this.
    pub fn set_ended_holders(&mut self, tokens: BTreeSet<Epoch>) {
        self.ended_holders = tokens;
    }

    /// Records the answer of [`Node::has_current_view`]. [`poll`](Self::poll) includes this.
    pub fn set_has_current_view(&mut self, has_current_view: bool) {
        self.has_current_view = has_current_view;
    }

    pub(crate) fn voters(&self) -> &[NodeId] {
        self.view.as_ref().map_or(&[], |view| &view.voters)
    }

    fn on_event(&mut self, at: Duration, event: &Report) {
        match event {
            // A new incarnation, at either end, judges a clock anew.
            Report::Started { .. } => {
                self.stopped = false;
                self.wrong_clocks.clear();
            }
            Report::Joined { node, .. } => _ = self.wrong_clocks.remove(node),
            Report::Stopped { .. } => self.stopped = true,
            Report::FoundersMissing { names, .. } => {
                self.founders_missing.clone_from(names);
                self.founders_differ = false;
            }
            Report::FoundersDiffer { .. } => self.founders_differ = true,
            Report::StorageFailed { .. } => self.storage = Some(Storage::Failed),
            Report::ClockOff { node, .. } => _ = self.wrong_clocks.insert(node.clone()),
            Report::ClockGood { node, .. } => _ = self.wrong_clocks.remove(node),
            _ => {}
        }
        self.timeline.record(at, event);
        self.news.record(at, &self.own, event);
    }

    /// Polls the node for the status that events do not carry, and records it.
    ///
    /// In a large cluster, this records only the unhealthy members and some others, which costs the
    /// node a few milliseconds.
    ///
    /// # Errors
    ///
    /// [`Stopped`] if the node no longer runs.
    pub async fn poll(&mut self, at: Duration, node: &Node) -> Result<(), Stopped> {
        let mut members = node.members().await?;
        let all = members.len();
        if all > LISTED_MAX {
            members.sort_by_key(|member| {
                (!is_unhealthy(member), member.record.identity.id != self.own)
            });
            members.truncate(LISTED_MAX);
        }
        let opinions = if all <= MATRIX_MAX {
            node.matrix().await?
        } else {
            let mut opinions = Vec::new();
            for member in members.iter().filter(|member| is_unhealthy(member)).take(MATRIX_MAX) {
                let target = &member.record.identity.id;
                let held = node.suspicion(target).await?.into_iter();
                opinions.extend(held.filter(|held| held.opinion != Opinion::Trust).map(|held| {
                    HeldOpinion {
                        observer: held.observer,
                        target: target.clone(),
                        opinion: held.opinion,
                        phi: held.phi,
                    }
                }));
            }
            opinions
        };
        let clock = node.clock();
        let clocks = clock.members().await?;
        // The node may catch up, or lose the voters, while the request is under way.
        let was_current = node.has_current_view();
        let view = node.view().await?;
        self.has_current_view = was_current && node.has_current_view();
        let reports = [
            // The view comes first, because it says whose lanes outlast the window.
            view.as_deref().map(Report::view),
            Some(Report::members(&members)),
            Some(Report::suspicions(&opinions)),
            node.voter_health().await?.as_ref().map(Report::votes),
            Some(Report::counters(&node.counters().await?)),
            Some(Report::clocks(&clock, &clocks)),
            Some(Report::standing(
                &self.own,
                node.quorum_status(),
                view.as_ref().map(|view| view.epoch()),
                node.storage(),
            )),
        ];
        reports.iter().flatten().for_each(|report| self.hear(at, report));
        let levels = node.suspicion_levels().await?;
        self.levels = levels.into_iter().map(|(id, level)| (id, level.value)).collect();
        for dead in self.view.iter().flat_map(|view| &view.dead) {
            if (self.timeline.get(&dead.node).is_some() || self.voters().contains(&dead.node))
                && let Some(level) = node.suspicion_level(&dead.node).await?
            {
                self.levels.insert(dead.node.clone(), level.value);
            }
        }
        self.ended_holders.clear();
        for (lease, ..) in view.iter().flat_map(|view| view.leases()) {
            // The name is valid, so an error means that the node has stopped, as the next call says.
            if let Ok(Some(holder)) = node.holder(lease.as_str()).await
                && holder.has_ended
            {
                self.ended_holders.insert(holder.token);
            }
        }
        self.store = node.store_status().await?;
        self.others = all - members.len();
        self.data.clear();
        for (id, state) in node.state().snapshot().iter() {
            let stale = state.status() == Status::Stale;
            self.data
                .insert(id.clone(), DataSize { keys: state.len(), bytes: state.size(), stale });
        }
        Ok(())
    }
}

fn is_unhealthy(member: &gossip::Member) -> bool {
    member.accusers > 0
        || matches!(member.opinion, Some(Opinion::Suspect | Opinion::Unsure))
        || !matches!(member.verdict, Verdict::Alive | Verdict::Undecided)
}
