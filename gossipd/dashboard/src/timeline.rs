//! The timeline: one lane per member, with its verdicts of the last ten minutes.

use std::collections::{BTreeMap, VecDeque};
use std::net::SocketAddr;
use std::time::Duration;

use gossip::report::{Member, Opinion, Report, SuspicionReason, Verdict};
use gossip::{Incarnation, NodeId};
use serde::Serialize;

/// How far back the timeline goes.
pub const WINDOW: Duration = Duration::from_mins(10);
/// The maximum number of lanes. In a larger cluster, the members with the most recent verdict
/// changes keep theirs.
const LANES_MAX: usize = 512;
/// The maximum number of verdict changes, and of suspicion marks, per lane. The latest are kept.
const CHANGES_MAX: usize = 64;
/// A lane is dropped once its node has been missing from the member list for this long without a
/// final verdict (lost events).
const ABSENT_MAX: Duration = Duration::from_secs(10);

/// A period with one verdict. It lasts until the next span begins.
#[derive(Debug, Clone, Copy, PartialEq, Serialize)]
pub struct Span {
    /// Its start, in seconds on the clock of [`Overview::now`](crate::Overview::now).
    pub from: f64,
    /// The verdict.
    pub verdict: Verdict,
}

#[derive(Debug)]
pub(crate) struct Lane {
    /// The latest incarnation that is known.
    pub(crate) incarnation: Incarnation,
    /// The last address at which it was a member. `None` if it is known only from the view.
    pub(crate) addr: Option<SocketAddr>,
    /// Why it was suspected, since it was last known to be alive.
    pub(crate) reason: Option<SuspicionReason>,
    changes: VecDeque<(Duration, Verdict)>,
    /// The times at which an observer began to suspect the member.
    suspected_at: VecDeque<Duration>,
    /// Since when the node has been missing from the member list.
    absent: Option<Duration>,
}

impl Lane {
    fn new(incarnation: Incarnation) -> Self {
        Self {
            incarnation,
            addr: None,
            reason: None,
            changes: VecDeque::new(),
            suspected_at: VecDeque::new(),
            absent: None,
        }
    }

    fn last(&self) -> Option<(Duration, Verdict)> {
        self.changes.back().copied()
    }

    fn set_verdict(&mut self, at: Duration, verdict: Verdict) {
        if self.last().is_some_and(|(_, last)| last == verdict) {
            return;
        }
        self.reason.take_if(|_| verdict == Verdict::Alive);
        self.changes.push_back((at, verdict));
        if self.changes.len() > CHANGES_MAX {
            self.changes.pop_front();
        }
    }

    fn mark_suspicion(&mut self, at: Duration) {
        self.reason.get_or_insert(SuspicionReason::Silence);
        // Suspicions that begin within a second share one mark.
        if self
            .suspected_at
            .back()
            .is_some_and(|last| at.saturating_sub(*last) < Duration::from_secs(1))
        {
            return;
        }
        self.suspected_at.push_back(at);
        if self.suspected_at.len() > CHANGES_MAX {
            self.suspected_at.pop_front();
        }
    }

    /// The member's final verdict and its time, if it is dead or has left.
    pub(crate) fn end(&self) -> Option<(Duration, Verdict)> {
        self.last().filter(|(_, verdict)| matches!(verdict, Verdict::Dead | Verdict::Left))
    }

    /// Drops everything before this time.
    fn drop_before(&mut self, before: Duration) {
        // Keep the verdict that was in effect at that time.
        while self.changes.get(1).is_some_and(|(from, _)| *from <= before) {
            self.changes.pop_front();
        }
        while self.suspected_at.front().is_some_and(|at| *at < before) {
            self.suspected_at.pop_front();
        }
    }

    pub(crate) fn spans(&self) -> Vec<Span> {
        self.changes.iter().map(|&(from, verdict)| Span { from: seconds(from), verdict }).collect()
    }

    pub(crate) fn suspicion_times(&self) -> Vec<f64> {
        self.suspected_at.iter().copied().map(seconds).collect()
    }
}

#[derive(Debug, Default)]
pub(crate) struct Timeline(BTreeMap<NodeId, Lane>);

impl Timeline {
    pub(crate) fn get(&self, node: &NodeId) -> Option<&Lane> {
        self.0.get(node)
    }

    /// The nodes that are dead or have left, and since when.
    pub(crate) fn ended(&self) -> impl Iterator<Item = (&NodeId, Duration)> {
        self.0.iter().filter_map(|(node, lane)| Some((node, lane.end()?.0)))
    }

    /// Records an event.
    pub(crate) fn record(&mut self, at: Duration, report: &Report) {
        match report {
            Report::Started { node, incarnation, addr, .. }
            | Report::Joined { node, incarnation, addr, .. } => {
                let lane = self.lane(node, *incarnation);
                (lane.addr, lane.reason) = (Some(*addr), None);
                if *incarnation > lane.incarnation || lane.last().is_none() {
                    lane.incarnation = *incarnation;
                    lane.set_verdict(at, Verdict::Undecided);
                }
            }
            Report::Left { node, incarnation, .. } => {
                self.record_verdict(at, node, *incarnation, Verdict::Left);
            }
            Report::Verdict { node, incarnation, verdict, .. } => {
                self.record_verdict(at, node, *incarnation, *verdict);
            }
            Report::Suspected { node, incarnation, .. }
            | Report::Opinion { node, incarnation, opinion: Opinion::Suspect, .. } => {
                self.lane(node, *incarnation).mark_suspicion(at);
            }
            Report::SuspicionReason { node, incarnation, reason, .. } => {
                self.lane(node, *incarnation).reason = Some(*reason);
            }
            Report::Moved { node, addr, .. } => {
                if let Some(lane) = self.0.get_mut(node) {
                    lane.addr = Some(*addr);
                }
            }
            _ => {}
        }
    }

    fn record_verdict(
        &mut self,
        at: Duration,
        node: &NodeId,
        incarnation: Incarnation,
        verdict: Verdict,
    ) {
        let lane = self.lane(node, incarnation);
        // No decision follows the leave of a voter, and the lane still ends there.
        if verdict == Verdict::Undecided && incarnation == lane.incarnation && lane.end().is_some()
        {
            return;
        }
        // After a restart, the first verdicts may concern the previous incarnation.
        if incarnation >= lane.incarnation {
            lane.incarnation = incarnation;
            lane.set_verdict(at, verdict);
        }
    }

    /// Reconciles the lanes with the member list, which takes precedence over events because some
    /// may have been lost. The lanes of `voters` are kept however long ago they ended.
    pub(crate) fn reconcile(&mut self, at: Duration, members: &[Member], voters: &[NodeId]) {
        self.0.values_mut().for_each(|lane| _ = lane.absent.get_or_insert(at));
        for member in members {
            let lane = self.lane(&member.node, member.incarnation);
            (lane.absent, lane.addr) = (None, Some(member.addr));
            if member.incarnation >= lane.incarnation {
                lane.incarnation = member.incarnation;
                lane.set_verdict(at, member.verdict);
            }
        }
        let oldest = at.saturating_sub(WINDOW);
        self.0.retain(|node, lane| {
            lane.drop_before(oldest);
            match lane.end() {
                Some(_) if voters.contains(node) => true,
                Some((ended, _)) => ended >= oldest || lane.absent.is_none(),
                None => lane.absent.is_none_or(|since| at.saturating_sub(since) < ABSENT_MAX),
            }
        });
    }

    fn lane(&mut self, node: &NodeId, incarnation: Incarnation) -> &mut Lane {
        if !self.0.contains_key(node) && self.0.len() >= LANES_MAX {
            let oldest = self.0.iter().min_by_key(|(_, lane)| lane.last().map(|(at, _)| at));
            if let Some(oldest) = oldest.map(|(node, _)| node.clone()) {
                self.0.remove(&oldest);
            }
        }
        self.0.entry(node.clone()).or_insert_with(|| Lane::new(incarnation))
    }
}

/// Converts to seconds, rounded to the millisecond, which is more than the page shows.
pub(crate) fn seconds(time: Duration) -> f64 {
    (time.as_secs_f64() * 1e3).round() / 1e3
}
