//! What the page shows: the cluster as one of the nodes sees it, and the faults that the user can
//! inject.

use std::collections::BTreeMap;
use std::time::Duration;

use fleet::State;
use gossip::error::StopReason;
use gossip::member::HeldOpinion;
use gossip::report::{Opinion, QuorumStatus, Report, Suspicion};
use gossip::{Incarnation, NodeId};
use gossip_page::{Collector, LeaseRow, Overview};
use serde::Serialize;

use super::chart::Chart;
use super::holders::Holders;
use super::order::{Order, place};
use crate::broken::Broken;
use crate::levels::{self, Levels};
use crate::nodes::{LEASE, Nodes, Plan};
use crate::storage::{Request, Series, Storage};

const HINT: &str = "Try it: pause the holder, and resume it once another node writes. Then add \
                    jitter, and silence a node.";

/// What each node has reported, and the faults that the user has injected.
#[derive(Debug)]
pub(crate) struct Watched {
    nodes: Vec<Told>,
    broken: Broken,
    chart: Chart,
    /// Whether the user has picked the link of the chart. Until then, it follows the faults.
    is_chart_picked: bool,
    /// The node whose view the page shows, and whether the user has selected it.
    seen_by: usize,
    is_view_picked: bool,
    storage: Storage,
    /// The result of the last command.
    message: String,
}

#[derive(Debug)]
struct Told {
    name: NodeId,
    /// The incarnation of its process. `None` while there is none.
    incarnation: Option<Incarnation>,
    story: Collector,
    standing: Option<QuorumStatus>,
    has_been_in_quorum: bool,
    /// Its last answers to `suspicions` and `levels`.
    suspicions: Vec<Suspicion>,
    levels: Levels,
}

/// What the page needs for its buttons.
#[derive(Debug, Serialize)]
struct Controls {
    /// Whether each process runs.
    processes: BTreeMap<String, &'static str>,
    /// The incarnation of each process.
    incarnations: BTreeMap<NodeId, Incarnation>,
    /// The links that are cut.
    cut: Vec<[String; 2]>,
    /// The two sides, and the voters that report a quorum, while there is a partition.
    partition: Option<String>,
    loss: f64,
    jitter_ms: u32,
    silent: Vec<String>,
    /// The observer and the target whose detector is drawn.
    chart: [String; 2],
    wrong_clocks: Vec<String>,
    threshold: f64,
    lease: &'static str,
    /// The latest writes to the storage, the oldest first.
    writes: Vec<Series>,
    message: String,
}

#[derive(Debug, Serialize)]
struct Shown {
    #[serde(flatten)]
    picture: Overview,
    controls: Controls,
}

impl Watched {
    pub(crate) fn new(plan: &Plan) -> anyhow::Result<Self> {
        let names = (0..plan.count)
            .map(|index| NodeId::new(Nodes::name(index)))
            .collect::<Result<Vec<_>, _>>()?;
        let told = |name: &NodeId| Told {
            name: name.clone(),
            incarnation: None,
            story: new_story(name, names.iter()),
            standing: None,
            has_been_in_quorum: false,
            suspicions: Vec::new(),
            levels: Levels::new(),
        };
        let nodes = names.iter().map(told).collect();
        let message = HINT.to_owned();
        // Voters observe each other in a cluster of any size.
        let chart = Chart::new(0, plan.voters() - 1);
        Ok(Self {
            nodes,
            broken: Broken::default(),
            chart,
            is_chart_picked: false,
            seen_by: 0,
            is_view_picked: false,
            storage: Storage::default(),
            message,
        })
    }

    pub(crate) fn chart(&mut self) -> &mut Chart {
        &mut self.chart
    }

    /// Applies a node's report. Returns whether it is the reply to a query.
    pub(crate) fn hear(&mut self, at: Duration, by: usize, report: &Report) -> bool {
        self.storage.hear(report);
        if matches!(report, Report::Started { .. }) && self.nodes[by].incarnation.is_none() {
            // A new process knows nothing of what the previous one has seen.
            let names = self.nodes.iter().map(|told| &told.name);
            self.nodes[by].story = new_story(&self.nodes[by].name, names);
        }
        let told = &mut self.nodes[by];
        match report {
            Report::Started { incarnation, .. } => told.incarnation = Some(*incarnation),
            Report::Standing { standing, .. } => {
                told.standing = Some(*standing);
                told.has_been_in_quorum |= *standing == QuorumStatus::InQuorum;
            }
            Report::Suspicions { suspicions, .. } => told.suspicions.clone_from(suspicions),
            _ => {}
        }
        told.story.hear(at, report);
        matches!(
            report,
            Report::Members { .. }
                | Report::Suspicions { .. }
                | Report::Counters(_)
                | Report::Clocks { .. }
                | Report::Votes { .. }
                | Report::Standing { .. }
                | Report::View(_)
                | Report::Fault { .. }
        )
    }

    pub(crate) fn write(&mut self, at: Duration, by: usize, request: &Request) {
        self.storage.write(at, by, request);
    }

    pub(crate) fn set_levels(&mut self, by: usize, levels: Levels) {
        self.nodes[by].story.set_levels(levels.clone());
        self.nodes[by].levels = levels;
    }

    pub(crate) fn set_holders(&mut self, by: usize, holders: Holders) {
        self.nodes[by].story.set_ended_holders(holders.ended);
        self.nodes[by].story.set_has_current_view(holders.has_current_view);
    }

    /// A process has ended.
    pub(crate) fn ended(&mut self, by: usize, at: Duration) {
        let told = &mut self.nodes[by];
        told.story.hear(at, &Report::stopped(&told.name, &StopReason::Shutdown));
        (told.incarnation, told.standing) = (None, None);
        told.levels.clear();
    }

    pub(crate) fn seen_by(&self) -> usize {
        self.seen_by
    }

    /// Changes the view only if its node fails or loses the majority, because a node that comes
    /// back has not seen its own failure. The user's choice lasts as long as that node runs.
    pub(crate) fn choose_view(&mut self, nodes: &Nodes) {
        let running = nodes.in_state(State::Running);
        let works = |index: &usize| {
            self.nodes[*index].standing == Some(QuorumStatus::InQuorum)
                && !self.broken.is_silent(*index)
        };
        let current = self.seen_by;
        let next = if !running.contains(&current) {
            running.iter().copied().find(works).or(running.first().copied())
        } else if self.is_view_picked || works(&current) || !self.nodes[current].has_been_in_quorum
        {
            None
        } else {
            running.iter().copied().find(works)
        };
        if let Some(next) = next {
            (self.seen_by, self.is_view_picked) = (next, false);
        }
    }

    /// Queries the nodes for state that events do not carry.
    pub(crate) fn ask(&self, nodes: &mut Nodes) {
        for index in nodes.in_state(State::Running) {
            nodes.command(index, "suspicions");
            nodes.command(index, "levels");
            nodes.command(index, "standing");
        }
        if nodes.state(self.seen_by) == State::Running {
            // `holders` says whether the view is current, so the view must not be older.
            for question in ["votes", "holders", "view", "counters", "clocks", "members"] {
                nodes.command(self.seen_by, question);
            }
        }
    }

    /// The overview as JSON.
    pub(crate) fn picture(&mut self, nodes: &Nodes) -> anyhow::Result<String> {
        let (now, seen_by) = (nodes.elapsed(), self.seen_by);
        self.merge_opinions(nodes, now, seen_by);
        let process = |index| {
            let state = match nodes.state(index) {
                State::Running => "running",
                State::Paused => "paused",
                State::Down => "down",
            };
            (Nodes::name(index), state)
        };
        let all = 0..nodes.len();
        let controls = Controls {
            processes: all.clone().map(process).collect(),
            incarnations: self
                .nodes
                .iter()
                .filter_map(|told| Some((told.name.clone(), told.incarnation?)))
                .collect(),
            cut: self.broken.links().map(|(a, b)| [Nodes::name(a), Nodes::name(b)]).collect(),
            partition: self.partition(nodes),
            loss: self.broken.loss,
            jitter_ms: self.broken.jitter_ms,
            silent: all
                .clone()
                .filter(|&index| self.broken.is_silent(index))
                .map(Nodes::name)
                .collect(),
            chart: self.chart.link(),
            wrong_clocks: all
                .filter(|&index| self.broken.has_wrong_clock(index))
                .map(Nodes::name)
                .collect(),
            threshold: nodes.plan().threshold,
            lease: LEASE,
            writes: self.storage.series().iter().cloned().collect(),
            message: self.message.clone(),
        };
        let mut picture = self.nodes[seen_by].story.picture(now);
        if let Some(view) = &mut picture.view
            && nodes.state(seen_by) != State::Running
        {
            // No node runs that could report the loss of its quorum, or the end of a holder.
            view.is_current = false;
            view.leases.retain(|LeaseRow { grant, .. }| {
                controls.incarnations.get(&grant.owner) == Some(&grant.incarnation)
            });
        }
        Ok(serde_json::to_string(&Shown { picture, controls })?)
    }

    fn partition(&self, nodes: &Nodes) -> Option<String> {
        let sides = self.broken.partition(nodes.len())?;
        let mut voters = nodes.in_state(State::Running);
        voters.retain(|&index| {
            index < nodes.plan().voters()
                && self.nodes[index].standing == Some(QuorumStatus::InQuorum)
        });
        let names = Vec::from_iter(voters.into_iter().map(Nodes::name)).join(", ");
        Some(format!(
            "{sides}. Voters in quorum: {}",
            if names.is_empty() { "none" } else { &names }
        ))
    }

    /// A node knows only the published opinions of other observers. This replaces them with each
    /// node's own levels.
    fn merge_opinions(&mut self, nodes: &Nodes, now: Duration, seen_by: usize) {
        let mut cells = Vec::new();
        for index in nodes.in_state(State::Running) {
            let Told { name, suspicions, levels, .. } = &self.nodes[index];
            for (target, &phi) in levels {
                let own = suspicions.iter().find(|it| it.observer == *name && it.node == *target);
                let is_unsure = own.is_some_and(|own| own.opinion == Opinion::Unsure);
                let opinion = levels::shown_as(phi, nodes.plan().threshold, is_unsure);
                cells.push(HeldOpinion {
                    observer: name.clone(),
                    target: target.clone(),
                    opinion,
                    phi,
                });
            }
        }
        self.nodes[seen_by].story.hear(now, &Report::suspicions(&cells));
    }

    /// Executes the user's command, and stores the message to display.
    pub(crate) fn obey(&mut self, nodes: &mut Nodes, order: Order) {
        let broken = order.broken_node().and_then(|name| place(nodes, name).ok());
        self.message = self.carry_out(nodes, order).unwrap_or_else(|error| format!("{error:#}"));
        if let Some(target) = broken.filter(|_| !self.is_chart_picked) {
            self.follow(nodes, target);
        }
    }

    /// Turns the chart to a broken node, as a running node sees it.
    fn follow(&mut self, nodes: &Nodes, target: usize) {
        let name = &self.nodes[target].name;
        let mut running = nodes.in_state(State::Running);
        running.retain(|&index| index != target && !self.broken.is_silent(index));
        // In a large cluster, only some nodes observe it.
        let observes = |index: &&usize| {
            let told = &self.nodes[**index];
            told.suspicions.iter().any(|it| it.observer == told.name && it.node == *name)
        };
        if let Some(&observer) = running.iter().find(observes).or(running.first())
            && self.chart.link() != [observer, target].map(Nodes::name)
        {
            self.chart = Chart::new(observer, target);
        }
    }

    fn carry_out(&mut self, nodes: &mut Nodes, order: Order) -> anyhow::Result<String> {
        Ok(match order {
            Order::Kill { node } => {
                let index = place(nodes, &node)?;
                nodes.kill(index)?;
                self.ended(index, nodes.elapsed());
                format!("{node} is killed (SIGKILL).")
            }
            Order::Restart { node } => {
                let index = place(nodes, &node)?;
                // This moves the view to a node that sees the outage.
                nodes.kill(index)?;
                self.ended(index, nodes.elapsed());
                self.choose_view(nodes);
                nodes.start(index)?;
                self.broken.restore(nodes, index);
                format!("{node} is restarted.")
            }
            // A double click sends the same order twice.
            Order::Pause { node } => {
                let index = place(nodes, &node)?;
                anyhow::ensure!(nodes.state(index) != State::Down, "{node} is not running.");
                if nodes.state(index) == State::Running {
                    nodes.pause(index)?;
                }
                if self.storage.latest(true).is_some_and(|series| series.node == node) {
                    format!(
                        "{node} is paused (SIGSTOP) after it has checked its lease, and before it \
                         writes. Resume it once another node writes."
                    )
                } else {
                    format!("{node} is paused (SIGSTOP).")
                }
            }
            Order::Resume { node } => {
                let index = place(nodes, &node)?;
                anyhow::ensure!(nodes.state(index) != State::Down, "{node} is not running.");
                if nodes.state(index) == State::Paused {
                    nodes.resume(index)?;
                }
                format!("{node} is resumed (SIGCONT).")
            }
            Order::Release { node } => {
                nodes.command(place(nodes, &node)?, &format!("release {LEASE}"));
                format!("{node} releases the lease.")
            }
            Order::Leave { node } => {
                nodes.command(place(nodes, &node)?, "leave");
                format!("{node} leaves the cluster.")
            }
            Order::Clock { node, wrong } => {
                let index = place(nodes, &node)?;
                self.broken.set_clock(nodes, index, wrong);
                format!(
                    "The clock of {node} is {}.",
                    if wrong { "a second ahead" } else { "right again" }
                )
            }
            Order::Link { node, other, cut } => {
                let (a, b) = (place(nodes, &node)?, place(nodes, &other)?);
                anyhow::ensure!(a != b, "{node} has no link to itself");
                self.broken.cut(nodes, a, b, cut);
                format!(
                    "The link between {node} and {other} {}.",
                    if cut { "is cut" } else { "works again" }
                )
            }
            Order::Split => {
                self.broken.toggle_sides(nodes);
                let is_over = self.broken.partition(nodes.len()).is_none();
                if is_over { "The two sides are connected again." } else { "" }.to_owned()
            }
            Order::Lose { share } => {
                self.broken.lose(nodes, share);
                format!("Every node loses {:.0} % of what it sends.", 100.0 * share)
            }
            Order::Jitter { ms } => {
                self.broken.set_jitter(nodes, ms);
                match ms {
                    0 => "No packet is delayed.".to_owned(),
                    _ => format!("Every packet is delayed by 0 to {ms} ms, at random."),
                }
            }
            Order::Silence { node, silent } => {
                let index = place(nodes, &node)?;
                self.broken.set_silent(nodes, index, silent);
                if silent {
                    format!("{node} is silent, as if its host had lost power.")
                } else {
                    format!("{node} sends and receives again.")
                }
            }
            Order::Chart { observer, target } => {
                let (a, b) = (place(nodes, &observer)?, place(nodes, &target)?);
                anyhow::ensure!(a != b, "{observer} does not observe itself");
                (self.chart, self.is_chart_picked) = (Chart::new(a, b), true);
                format!("The charts show how {observer} observes {target}.")
            }
            Order::Heal => {
                self.broken.heal(nodes)?;
                "All links work, all clocks are right, and no node is paused.".to_owned()
            }
            Order::See { node } => {
                let index = place(nodes, &node)?;
                anyhow::ensure!(nodes.state(index) == State::Running, "{node} is down or paused.");
                (self.seen_by, self.is_view_picked) = (index, true);
                format!("The page now shows the view from {node}.")
            }
        })
    }
}

/// An empty collector that lists all nodes in a fixed order.
fn new_story<'a>(own: &NodeId, all: impl Iterator<Item = &'a NodeId>) -> Collector {
    Collector::new("cluster", own.clone()).with_cast(all.cloned())
}
