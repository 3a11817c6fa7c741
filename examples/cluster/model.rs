//! What the nodes have reported so far.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use fleet::{Heard, Printed};
use gossip::lease::{ClusterId, Epoch, LeaseName};
use gossip::report::{
    LeaseState, Line, Opinion, QuorumStatus, RefusalReason, Report, Suspicion, Verdict, View,
};
use gossip::{Incarnation, NodeId};
use gossip_page::{clock_offset, short_incarnation};

use crate::levels::{self, Readings};
use crate::nodes::Nodes;
use crate::storage::{Request, Storage};

/// How many events are kept: more than fit on any terminal.
const FACTS_KEPT: usize = 1_000;

/// An observer's opinion of another node, as the observer itself reports it.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct Held {
    pub(crate) opinion: Opinion,
    pub(crate) phi: f64,
}

/// An event, with a human-readable description.
#[derive(Debug, Clone)]
pub(crate) struct Fact {
    pub(crate) at: Duration,
    /// The node that reported it.
    pub(crate) by: usize,
    pub(crate) what: What,
    /// The node that it is about.
    pub(crate) node: Option<usize>,
    pub(crate) text: String,
}

#[derive(Debug, Clone)]
#[allow(clippy::large_enum_variant, reason = "nearly every value is a report")]
pub(crate) enum What {
    Reported(Report),
    /// The storage has accepted or rejected the first write with some token.
    Wrote,
    /// The process printed something on standard error, or a line that cannot be parsed.
    Complained,
    /// The process has exited by itself.
    Ended,
}

/// What one node knows about the voters' decisions.
#[derive(Debug, Clone, Default)]
pub(crate) struct Quorum {
    /// The newest view that the node has stored.
    pub(crate) view: Option<View>,
    pub(crate) standing: Option<QuorumStatus>,
    /// The verdict on each other node.
    pub(crate) verdicts: BTreeMap<usize, Verdict>,
    /// The leases that the node holds, with their tokens.
    pub(crate) held: BTreeMap<LeaseName, Epoch>,
}

impl Quorum {
    /// The epoch of the newest view.
    pub(crate) fn epoch(&self) -> Option<Epoch> {
        self.view.as_ref().map(|view| view.epoch)
    }

    /// The node's quorum status as text.
    pub(crate) fn stands(&self) -> String {
        self.standing.map_or(String::new(), |standing| standing.to_string().replace('_', " "))
    }
}

#[derive(Debug)]
pub(crate) struct Model {
    start: Instant,
    /// Opinions, indexed by observer and then by target.
    held: Vec<Vec<Option<Held>>>,
    /// Each node's suspicion levels and timeouts.
    readings: Vec<Readings>,
    pub(crate) ready: Vec<bool>,
    /// Whether each node's last process has left gracefully.
    pub(crate) left: Vec<bool>,
    /// The nodes' incarnations, once they have reported one.
    pub(crate) incarnations: Vec<Option<Incarnation>>,
    pub(crate) quorum: Vec<Quorum>,
    /// The lower and upper bound of each node's offset from cluster time, in seconds, as the node
    /// reports them.
    pub(crate) clocks: Vec<Option<[f64; 2]>>,
    /// Whether each node has found its own clock wrong.
    pub(crate) wrong_clocks: Vec<bool>,
    pub(crate) storage: Storage,
    /// All events so far, oldest first.
    pub(crate) facts: Vec<Fact>,
}

impl Model {
    pub(crate) fn new(count: usize) -> Self {
        Self {
            start: Instant::now(),
            held: vec![vec![None; count]; count],
            readings: vec![Readings::default(); count],
            ready: vec![false; count],
            left: vec![false; count],
            incarnations: vec![None; count],
            quorum: vec![Quorum::default(); count],
            clocks: vec![None; count],
            wrong_clocks: vec![false; count],
            storage: Storage::default(),
            facts: Vec::new(),
        }
    }

    pub(crate) fn elapsed(&self) -> Duration {
        self.start.elapsed()
    }

    pub(crate) fn held(&self, observer: usize, target: usize) -> Option<Held> {
        self.held[observer][target]
    }

    pub(crate) fn level(&self, by: usize, target: usize) -> Option<f64> {
        self.readings[by].levels.get(&NodeId::new(Nodes::name(target)).ok()?).copied()
    }

    /// The median of the timeouts that a node's observers have for it, in seconds.
    pub(crate) fn timeout(&self, target: usize) -> Option<f64> {
        let name = NodeId::new(Nodes::name(target)).ok()?;
        let mut timeouts: Vec<f64> =
            self.readings.iter().filter_map(|of| of.timeouts.get(&name).copied()).collect();
        timeouts.sort_by(f64::total_cmp);
        timeouts.get(timeouts.len() / 2).copied()
    }

    pub(crate) fn holds(&self, observer: usize, target: usize, opinion: Opinion) -> bool {
        self.held(observer, target).is_some_and(|h| h.opinion == opinion)
    }

    /// Forgets what a process knew, because it has been started or killed.
    pub(crate) fn forget(&mut self, index: usize) {
        self.held[index].fill(None);
        self.readings[index] = Readings::default();
        self.wrong_clocks[index] = false;
        self.quorum[index] = Quorum::default();
        self.ready[index] = false;
        self.clocks[index] = None;
    }

    /// Drops all but the latest events, to bound the memory of a long run.
    pub(crate) fn keep_latest_facts(&mut self) {
        if self.facts.len() > 2 * FACTS_KEPT {
            self.facts.drain(..self.facts.len() - FACTS_KEPT);
        }
    }

    /// Processes one line of a node's output. Returns the event if there is something to show.
    pub(crate) fn hear(&mut self, heard: Heard) -> Option<&Fact> {
        let Heard { at, by, what } = heard;
        let (what, node, text) = match what {
            Printed::Line(line) if let Some(readings) = levels::parse(&line) => {
                self.readings[by] = readings;
                return None;
            }
            Printed::Line(line) if let Some(request) = Request::parse(&line) => {
                let series = self.storage.write(at, by, &request)?;
                (What::Wrote, None, format!("writes: {}", series.in_words()))
            }
            Printed::Line(line) => match serde_json::from_str::<Line>(&line) {
                Ok(Line { report, .. }) => {
                    self.storage.hear(&report);
                    let node = self.learn(by, &report);
                    let text = describe(&report, &line)?;
                    (What::Reported(report), node, text)
                }
                Err(error) => (
                    What::Complained,
                    None,
                    format!("printed a line that is not an event ({error}): {line}"),
                ),
            },
            Printed::Complaint(line) => (What::Complained, None, line),
            Printed::End => {
                self.forget(by);
                (What::Ended, Some(by), "has ended".to_owned())
            }
        };
        self.facts.push(Fact { at, by, what, node, text });
        self.facts.last()
    }

    /// Applies a node's report. Returns the node that the report is about.
    fn learn(&mut self, by: usize, report: &Report) -> Option<usize> {
        let (node, held) = match report {
            Report::Suspected { node, phi, .. } => {
                (node, Some(Held { opinion: Opinion::Suspect, phi: *phi }))
            }
            Report::Trusted { node, phi, .. } => {
                (node, Some(Held { opinion: Opinion::Trust, phi: *phi }))
            }
            Report::Unsure { node, phi, .. } => {
                (node, Some(Held { opinion: Opinion::Unsure, phi: *phi }))
            }
            Report::Left { node, .. } | Report::Unobserved { node, .. } => (node, None),
            Report::Started { node, incarnation, .. } => {
                // The same process may have rejoined under a new incarnation, which has no opinions
                // yet.
                self.forget(by);
                self.incarnations[by] = Some(*incarnation);
                self.left[by] = false;
                return self.index(node);
            }
            Report::Stopped { reason, .. } => {
                self.left[by] = reason == "left";
                return None;
            }
            Report::Ready { node, .. } => {
                self.ready[by] = true;
                return self.index(node);
            }
            Report::Suspicions { suspicions, .. } => {
                self.learn_matrix(by, suspicions);
                return None;
            }
            Report::Clocks { ahead, .. } => {
                self.clocks[by] = *ahead;
                return None;
            }
            Report::ClockOff { node, .. } | Report::ClockGood { node, .. } => {
                if self.index(node) == Some(by) {
                    self.wrong_clocks[by] = matches!(report, Report::ClockOff { .. });
                }
                return self.index(node);
            }
            decided => return self.learn_decided(by, decided),
        };
        let target = self.index(node)?;
        self.held[by][target] = held;
        Some(target)
    }

    /// Applies a node's report about the voters' decisions.
    fn learn_decided(&mut self, by: usize, report: &Report) -> Option<usize> {
        let about = match report {
            Report::Verdict { node, .. } => self.index(node),
            _ => None,
        };
        let quorum = &mut self.quorum[by];
        match report {
            // After a start, older views may still arrive.
            Report::View(view) if Some(view.epoch) >= quorum.epoch() => {
                quorum.view = Some(view.clone());
            }
            Report::Standing { standing, .. } => quorum.standing = Some(*standing),
            Report::Verdict { verdict, incarnation, .. } => {
                // A process begins with the verdicts of its stored view, which may concern
                // incarnations that others have replaced.
                if let Some(node) = about
                    && (Some(*incarnation) >= self.incarnations[node]
                        || quorum.verdicts.contains_key(&node))
                {
                    quorum.verdicts.insert(node, *verdict);
                }
            }
            Report::Lease { name, token: Some(token), state: LeaseState::Granted, .. } => {
                quorum.held.insert(name.clone(), *token);
            }
            Report::Lease {
                name,
                state: LeaseState::Expired | LeaseState::Lost | LeaseState::Released,
                ..
            } => {
                quorum.held.remove(name);
            }
            _ => {}
        }
        about
    }

    /// The epoch since which `by`'s newest view lists the current incarnation of `node`, or a later
    /// one, as dead.
    pub(crate) fn dead_since(&self, by: usize, node: usize) -> Option<Epoch> {
        let (name, incarnation) = (Nodes::name(node), self.incarnations[node]);
        let dead = &self.quorum[by].view.as_ref()?.dead;
        let entry = dead
            .iter()
            .find(|entry| entry.node.as_str() == name && Some(entry.incarnation) >= incarnation);
        entry.map(|entry| entry.epoch)
    }

    /// Whether all these nodes have stored the same view.
    pub(crate) fn agree(&self, nodes: &[usize]) -> bool {
        let known = |&index: &usize| -> Option<(Epoch, ClusterId)> {
            self.quorum[index].view.as_ref().map(|view| (view.epoch, view.genesis))
        };
        let Some(first) = nodes.first().map(known) else { return true };
        first.is_some() && nodes.iter().all(|index| known(index) == first)
    }

    /// The token of a lease that a node holds.
    pub(crate) fn token(&self, index: usize, lease: &str) -> Option<Epoch> {
        let mut held = self.quorum[index].held.iter();
        held.find(|(name, _)| name.as_str() == lease).map(|(_, token)| *token)
    }

    /// The verdict about `node`, as `by` reports it.
    pub(crate) fn verdict(&self, by: usize, node: usize) -> Option<Verdict> {
        self.quorum[by].verdicts.get(&node).copied()
    }

    /// Applies the opinions that a node lists. It lists those of other observers too, but only its
    /// own are first-hand.
    fn learn_matrix(&mut self, by: usize, suspicions: &[Suspicion]) {
        for said in suspicions {
            if let (Some(observer), Some(target)) =
                (self.index(&said.observer), self.index(&said.node))
                && observer == by
            {
                self.held[by][target] = Some(Held { opinion: said.opinion, phi: said.phi });
            }
        }
    }

    fn index(&self, name: &NodeId) -> Option<usize> {
        (0..self.held.len()).find(|&index| Nodes::name(index) == name.as_str())
    }
}

/// Describes an event for the user. Returns `None` for replies that the table shows in another way.
fn describe(report: &Report, line: &str) -> Option<String> {
    Some(match report {
        Report::Started { incarnation, .. } => {
            format!("has started, incarnation {}", short_incarnation(*incarnation))
        }
        Report::Ready { members, .. } => format!("is ready and knows {members} nodes"),
        Report::Joined { node, incarnation, .. } => {
            format!("has discovered {node}, incarnation {}", short_incarnation(*incarnation))
        }
        Report::Left { node, .. } => format!("hears that {node} has left"),
        Report::Suspected { node, phi, .. } => format!("suspects {node}, φ = {phi:.1}"),
        Report::Trusted { node, .. } => format!("trusts {node}"),
        Report::Unsure { node, phi, .. } => format!("is unsure about {node}, φ = {phi:.1}"),
        Report::Paused { seconds, .. } => format!("notices that it was paused for {seconds:.1} s"),
        Report::Verdict { node, verdict, epoch: None, .. } => {
            format!("verdict about {node}: {verdict}")
        }
        Report::Verdict { node, incarnation, verdict, epoch: Some(epoch), .. } => {
            let incarnation = short_incarnation(*incarnation);
            format!("learns that {node}, incarnation {incarnation}, is {verdict} (view {epoch})")
        }
        Report::Standing { standing, .. } => {
            format!("is now {}", standing.to_string().replace('_', " "))
        }
        Report::Lease { name, token: Some(token), state, .. } => {
            format!("lease {name}: {state}, token {token}")
        }
        Report::Lease { name, state, .. } => format!("lease {name}: {state}"),
        Report::ClockOff { node, ahead, .. } => {
            format!("finds the clock of {node} wrong: it is {}", clock_offset(*ahead))
        }
        Report::ClockGood { node, .. } => format!("finds the clock of {node} correct again"),
        Report::ClockStepped { node, by, .. } => {
            format!("notices that the clock of {node} jumped by {by:.3} s")
        }
        Report::ClockDrifts { rate, .. } => {
            format!("notices that its wall clock drifts by {:+.1} ms a second", 1e3 * rate)
        }
        Report::Stopped { reason, .. } => format!("has stopped: {reason}"),
        Report::Error { message, .. } => format!("reports an error: {message}"),
        Report::View(_)
        | Report::Suspicions { .. }
        | Report::Members { .. }
        | Report::Clocks { .. }
        | Report::Counters(_)
        | Report::Fault { .. }
        | Report::Help { .. }
        | Report::SeedsSilent { .. } => return None,
        // This is how a node learns that it was declared dead. Its next start is reported.
        Report::Refused {
            reason: RefusalReason::Incarnation | RefusalReason::BelowFloor, ..
        } => {
            return None;
        }
        _ => line.to_owned(),
    })
}
