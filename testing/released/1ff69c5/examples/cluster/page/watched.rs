//! What the page shows: the cluster as one of the nodes sees it, and what the user may do to it.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::fleet::State;
use gossip::report::{Report, Standing, Suspicion};
use gossip::{NodeId, StopReason};
use crate::gossip_page::{Picture, Story};
use serde::Serialize;

use super::order::{Order, place};
use crate::cluster::broken::Broken;
use crate::cluster::nodes::{LEASE, Nodes};

/// What each node has told, and what the user has done.
#[derive(Debug)]
pub(crate) struct Watched {
    nodes: Vec<Told>,
    broken: Broken,
    /// Through whose eyes the user looks, if he has chosen.
    chosen: Option<usize>,
    /// What became of the last order.
    message: String,
}

#[derive(Debug)]
struct Told {
    name: NodeId,
    story: Story,
    standing: Option<Standing>,
    /// Its last answer to `suspicions`.
    suspicions: Option<Report>,
}

/// What the page needs for its buttons.
#[derive(Debug, Serialize)]
struct Controls {
    /// Whether each process runs.
    processes: BTreeMap<String, &'static str>,
    /// The links that are cut.
    cut: Vec<[String; 2]>,
    loss: f64,
    wrong_clocks: Vec<String>,
    lease: &'static str,
    message: String,
}

#[derive(Debug, Serialize)]
struct Shown {
    #[serde(flatten)]
    picture: Picture,
    controls: Controls,
}

impl Watched {
    pub(crate) fn new(count: usize) -> anyhow::Result<Self> {
        let names = (0..count).map(|index| NodeId::new(Nodes::name(index))).collect::<Result<Vec<_>, _>>()?;
        let told = |name: &NodeId| Told {
            name: name.clone(),
            story: Story::new("cluster", name.clone()).with_cast(names.iter().cloned()),
            standing: None,
            suspicions: None,
        };
        let nodes = names.iter().map(told).collect();
        let message =
            "Break something: each node is a process, and each cell below a link to cut.".to_owned();
        Ok(Self { nodes, broken: Broken::default(), chosen: None, message })
    }

    /// Takes in what a node reports. Returns whether it is an answer.
    pub(crate) fn hear(&mut self, at: Duration, by: usize, report: &Report) -> bool {
        let told = &mut self.nodes[by];
        match report {
            Report::Standing { standing, .. } => told.standing = Some(*standing),
            Report::Suspicions { .. } => told.suspicions = Some(report.clone()),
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

    /// A process has ended.
    pub(crate) fn ended(&mut self, by: usize, at: Duration) {
        let told = &mut self.nodes[by];
        told.story.hear(at, &Report::stopped(&told.name, &StopReason::Shutdown));
        (told.standing, told.suspicions) = (None, None);
    }

    /// Through whose eyes the user sees the cluster: those of the node that he has chosen, or of the first that has a majority.
    pub(crate) fn seen_by(&self, nodes: &Nodes) -> usize {
        let running = nodes.in_state(State::Running);
        let in_quorum = |index: &&usize| self.nodes[**index].standing == Some(Standing::InQuorum);
        let chosen = self.chosen.filter(|index| running.contains(index));
        let best = || running.iter().find(in_quorum).or(running.first()).copied();
        chosen.or_else(best).or(self.chosen).unwrap_or(0)
    }

    /// Asks the nodes for what events do not tell.
    pub(crate) fn ask(&self, nodes: &mut Nodes) {
        let seen_by = self.seen_by(nodes);
        for index in nodes.in_state(State::Running) {
            nodes.command(index, "suspicions");
            nodes.command(index, "standing");
        }
        for question in ["votes", "view", "counters", "clocks", "members"] {
            nodes.command(seen_by, question);
        }
    }

    /// The picture as JSON.
    pub(crate) fn picture(&mut self, nodes: &Nodes) -> anyhow::Result<String> {
        let (now, seen_by) = (nodes.elapsed(), self.seen_by(nodes));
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
            cut: self.broken.links().map(|(a, b)| [Nodes::name(a), Nodes::name(b)]).collect(),
            loss: self.broken.loss,
            wrong_clocks: all.filter(|&index| self.broken.has_wrong_clock(index)).map(Nodes::name).collect(),
            lease: LEASE,
            message: self.message.clone(),
        };
        let picture = self.nodes[seen_by].story.picture(now);
        Ok(serde_json::to_string(&Shown { picture, controls })?)
    }

    /// A node knows of the others' opinions only what they publish. Here each can be asked for its own.
    fn merge_opinions(&mut self, nodes: &Nodes, now: Duration, seen_by: usize) {
        let first_hand = |index: usize| -> Vec<Suspicion> {
            let Some(Report::Suspicions { suspicions, .. }) = &self.nodes[index].suspicions else {
                return Vec::new();
            };
            suspicions.iter().filter(|said| said.observer == self.nodes[index].name).cloned().collect()
        };
        let all = nodes.in_state(State::Running).into_iter().flat_map(first_hand).collect();
        let Some(mut merged) = self.nodes[seen_by].suspicions.clone() else { return };
        if let Report::Suspicions { suspicions, .. } = &mut merged {
            *suspicions = all;
        }
        self.nodes[seen_by].story.hear(now, &merged);
    }

    /// Does what the user asks for, and remembers what to tell him.
    pub(crate) fn obey(&mut self, nodes: &mut Nodes, order: Order) {
        self.message = self.carry_out(nodes, order).unwrap_or_else(|error| format!("{error:#}"));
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
                nodes.start(index)?;
                self.broken.restore(nodes, index);
                format!("{node} is started anew.")
            }
            Order::Pause { node } => {
                nodes.pause(place(nodes, &node)?)?;
                format!("{node} is paused (SIGSTOP).")
            }
            Order::Resume { node } => {
                nodes.resume(place(nodes, &node)?)?;
                format!("{node} goes on (SIGCONT).")
            }
            Order::Acquire { node } => {
                nodes.command(place(nodes, &node)?, &format!("acquire {LEASE}"));
                format!("{node} asks for the lease, and waits if somebody holds it.")
            }
            Order::Release { node } => {
                nodes.command(place(nodes, &node)?, &format!("release {LEASE}"));
                format!("{node} gives the lease back.")
            }
            Order::Leave { node } => {
                nodes.command(place(nodes, &node)?, "leave");
                format!("{node} leaves the cluster.")
            }
            Order::Clock { node, wrong } => {
                let index = place(nodes, &node)?;
                self.broken.set_clock(nodes, index, wrong);
                format!("The clock of {node} is {}.", if wrong { "a second ahead" } else { "right again" })
            }
            Order::Link { node, other, cut } => {
                let (a, b) = (place(nodes, &node)?, place(nodes, &other)?);
                anyhow::ensure!(a != b, "{node} has no link to itself");
                self.broken.cut(nodes, a, b, cut);
                format!("The link between {node} and {other} {}.", if cut { "is cut" } else { "works again" })
            }
            Order::Split if self.broken.toggle_sides(nodes) => {
                format!("The first {} nodes are cut off from the rest.", nodes.len() / 2 + 1)
            }
            Order::Split => "Both sides are connected again.".to_owned(),
            Order::Lose { share } => {
                self.broken.lose(nodes, share);
                format!("Every node loses {:.0} % of what it sends.", 100.0 * share)
            }
            Order::Heal => {
                self.broken.heal(nodes);
                "All links work, and all clocks are right.".to_owned()
            }
            Order::See { node } => {
                self.chosen = Some(place(nodes, &node)?);
                format!("You see what {node} sees.")
            }
        })
    }
}
