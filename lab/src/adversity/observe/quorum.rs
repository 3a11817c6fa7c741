//! Tells what the quorum decided, who holds the lease, and who was able to decide, as far as lines
//! and actions show.

use std::collections::{BTreeMap, BTreeSet};

use super::{Action, LINKS_ARE_SET, LINKS_CHANGE, LeaseState, Line, Log, Presence, View, What};

/// A decision that a node is dead.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct Death {
    pub(crate) target: usize,
    pub(crate) incarnation: u64,
    pub(crate) epoch: u64,
    /// When the death was first reported, and by which node.
    pub(crate) at: f64,
    pub(crate) by: usize,
}

/// All deaths in the order of their first reports.
pub(crate) fn deaths(log: &Log) -> Vec<Death> {
    let mut known = BTreeSet::new();
    let mut deaths = Vec::new();
    for (at, by, line) in log.said() {
        if let &Line::Verdict { target, incarnation, ref verdict, epoch } = line
            && verdict == "dead"
            && known.insert((target, epoch))
        {
            deaths.push(Death { target, incarnation, epoch, at, by });
        }
    }
    deaths
}

/// How many deaths are of nodes that the harness had not ended.
pub(crate) fn survivors_declared_dead(log: &Log) -> usize {
    let presence = Presence::of(log);
    deaths(log).iter().filter(|death| presence.runs(death.target, death.at)).count()
}

impl Death {
    /// Whether the node was running, and in an incarnation that this death covers and that it had
    /// reported. Otherwise the death is about an incarnation that was already over.
    pub(crate) fn of_a_running_incarnation(&self, log: &Log) -> bool {
        if !Presence::of(log).runs(self.target, self.at) {
            return false;
        }
        let mut running = None;
        for entry in log.entries.iter().take_while(|entry| entry.at < self.at) {
            match &entry.what {
                What::Did(Action::Started(node)) if *node == self.target => running = None,
                What::Said { by, line: Line::Started { incarnation }, .. }
                    if *by == self.target =>
                {
                    running = Some(*incarnation);
                }
                _ => {}
            }
        }
        running.is_some_and(|running| running <= self.incarnation)
    }
}

/// Who is a voter, which voters were able to vote, and who could reach whom.
#[derive(Debug)]
pub(crate) struct Quorum<'a> {
    log: &'a Log,
    presence: Presence,
    /// For each epoch: when and by whom the view was first reported.
    views: BTreeMap<u64, (f64, usize, &'a View)>,
    /// Nodes without the disk that the voters know, and from when to when.
    wiped: Vec<(usize, f64, f64)>,
}

impl<'a> Quorum<'a> {
    pub(crate) fn of(log: &'a Log) -> Self {
        let mut views: BTreeMap<u64, (f64, usize, &View)> = BTreeMap::new();
        for (at, by, line) in log.said() {
            if let Line::View(view) = line {
                views.entry(view.epoch).or_insert((at, by, view));
            }
        }
        let mut wiped: Vec<(usize, f64, f64)> = log
            .actions()
            .filter_map(|(at, action)| match *action {
                Action::Wiped(node) => Some((node, at, f64::INFINITY)),
                _ => None,
            })
            .collect();
        // A change of voters admits the nodes that it names with their current disks.
        let mut sealed: Option<(f64, &[usize])> = None;
        for (at, _, view) in views.values() {
            match sealed {
                Some((since, next)) if view.next.is_empty() => {
                    if view.voters == next {
                        for (_, _, until) in wiped.iter_mut().filter(|(node, from, until)| {
                            next.contains(node) && *from < since && at < until
                        }) {
                            *until = *at;
                        }
                    }
                    sealed = None;
                }
                None if !view.next.is_empty() => sealed = Some((*at, &view.next)),
                _ => {}
            }
        }
        Self { log, presence: Presence::of(log), views, wiped }
    }

    /// The first reports of all views: epoch, time and node.
    pub(crate) fn views(&self) -> impl Iterator<Item = (u64, f64, usize)> {
        self.views.iter().map(|(epoch, (at, by, _))| (*epoch, *at, *by))
    }

    /// The voters that decide this epoch.
    fn voters_before(&self, epoch: u64) -> Option<&[usize]> {
        let (_, (_, _, view)) = self.views.range(..epoch).next_back()?;
        Some(&view.voters)
    }

    /// Whether a majority of the voters that decide this epoch ran, had their disks and could be
    /// reached by the node `by`, at some moment within `within` seconds before `at`. `None` if
    /// those voters are not known.
    pub(crate) fn could_decide(&self, epoch: u64, by: usize, at: f64, within: f64) -> Option<bool> {
        let voters = self.voters_before(epoch)?;
        let actions = self.log.actions().map(|(t, _)| t).filter(|t| (at - within..=at).contains(t));
        let mut moments = actions.chain([at - within, at]);
        Some(moments.any(|moment| {
            let able = voters.iter().filter(|voter| self.is_able(**voter, by, moment)).count();
            able > voters.len() / 2
        }))
    }

    /// As [`could_decide`](Self::could_decide), but it is enough if `by` has a link to a running
    /// node for which that holds, since nodes pass decisions on.
    pub(crate) fn could_learn(&self, epoch: u64, by: usize, at: f64, within: f64) -> Option<bool> {
        let mut others = self.presence.running(at).into_iter();
        let tells = |node| {
            !apart(self.log, node, by, at)
                && self.could_decide(epoch, node, at, within) == Some(true)
        };
        Some(self.could_decide(epoch, by, at, within)? || others.any(tells))
    }

    /// Whether the links let a node reach a majority of the voters that decide this epoch, during
    /// all of the `within` seconds before `at`. Also true if those voters are not known: then
    /// nothing excuses a verdict.
    pub(crate) fn hears(&self, epoch: u64, node: usize, at: f64, within: f64) -> bool {
        let Some(voters) = self.voters_before(epoch) else { return true };
        let actions = self.log.actions().map(|(t, _)| t).filter(|t| (at - within..=at).contains(t));
        let mut moments = actions.chain([at - within, at]);
        moments.all(|moment| {
            let reached =
                voters.iter().filter(|voter| !apart(self.log, **voter, node, moment)).count();
            reached > voters.len() / 2
        })
    }

    fn is_able(&self, voter: usize, by: usize, at: f64) -> bool {
        self.presence.runs(voter, at)
            && !self
                .wiped
                .iter()
                .any(|(node, from, until)| *node == voter && (*from..*until).contains(&at))
            && !apart(self.log, voter, by, at)
    }
}

/// Whether nothing can pass between two nodes in either direction at this moment. Always `false`
/// while links are being changed one by one.
fn apart(log: &Log, a: usize, b: usize, at: f64) -> bool {
    let mut faults: Vec<&super::Fault> = Vec::new();
    let mut changing = false;
    for (_, action) in log.actions().take_while(|(t, _)| *t <= at) {
        match action {
            Action::FaultBegins(fault) => faults.push(fault),
            Action::FaultEnds(text) => faults.retain(|fault| fault.text != *text),
            Action::Mark(LINKS_CHANGE) => changing = true,
            Action::Mark(LINKS_ARE_SET) => changing = false,
            _ => {}
        }
    }
    !changing
        && faults
            .iter()
            .any(|fault| fault.excused.contains(&(a, b)) && fault.excused.contains(&(b, a)))
}

/// The node that was granted the lease last, if it still runs and has not said that it lost it.
pub(crate) fn holder(log: &Log) -> Option<usize> {
    let mut holder = None;
    for (_, by, line) in log.said() {
        match line {
            Line::Lease { state: LeaseState::Granted, .. } => holder = Some(by),
            Line::Lease { .. } if holder == Some(by) => holder = None,
            _ => {}
        }
    }
    holder.filter(|&by| Presence::of(log).runs(by, log.end()))
}
