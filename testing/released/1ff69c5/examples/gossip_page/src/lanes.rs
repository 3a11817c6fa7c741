//! The time line: which verdicts there were on each member in the last ten minutes.

use std::collections::{BTreeMap, VecDeque};
use std::time::Duration;

use gossip::report::{Member, Opinion, Report, Verdict};
use gossip::{Incarnation, NodeId};
use serde::Serialize;

/// How far back the time line goes.
pub const WINDOW: Duration = Duration::from_secs(600);
/// So many members have a lane. In a larger cluster, those keep it on whom there was a new verdict last.
const LANES_MAX: usize = 512;
/// Of a member that comes and goes all the time, the latest turns are kept.
const TURNS_MAX: usize = 64;
/// Who is not among the members for so long, though no end of it was heard, is forgotten: events were lost.
const ABSENT_MAX: Duration = Duration::from_secs(10);

/// From when on a verdict held, until the next one did.
#[derive(Debug, Clone, Copy, PartialEq, Serialize)]
pub struct Span {
    /// Seconds, on the clock of [`Picture::now`](crate::gossip_page::Picture::now).
    pub from: f64,
    /// The verdict.
    pub verdict: Verdict,
}

#[derive(Debug)]
pub(crate) struct Lane {
    incarnation: Incarnation,
    turns: VecDeque<(Duration, Verdict)>,
    /// When somebody began to suspect the member.
    doubted: VecDeque<Duration>,
    /// Since when it has been missing among the members.
    absent: Option<Duration>,
}

impl Lane {
    fn new(incarnation: Incarnation) -> Self {
        Self { incarnation, turns: VecDeque::new(), doubted: VecDeque::new(), absent: None }
    }

    fn last(&self) -> Option<(Duration, Verdict)> {
        self.turns.back().copied()
    }

    fn turn(&mut self, at: Duration, verdict: Verdict) {
        if self.last().is_some_and(|(_, last)| last == verdict) {
            return;
        }
        self.turns.push_back((at, verdict));
        if self.turns.len() > TURNS_MAX {
            self.turns.pop_front();
        }
    }

    fn doubt(&mut self, at: Duration) {
        // Those who begin to suspect it together are one mark.
        if self.doubted.back().is_some_and(|last| at.saturating_sub(*last) < Duration::from_secs(1)) {
            return;
        }
        self.doubted.push_back(at);
        if self.doubted.len() > TURNS_MAX {
            self.doubted.pop_front();
        }
    }

    /// How the member ended, and when.
    fn end(&self) -> Option<(Duration, Verdict)> {
        self.last().filter(|(_, verdict)| matches!(verdict, Verdict::Dead | Verdict::Left))
    }

    /// Forgets what was before this moment.
    fn forget(&mut self, before: Duration) {
        // The verdict that held at that moment stays.
        while self.turns.get(1).is_some_and(|(from, _)| *from <= before) {
            self.turns.pop_front();
        }
        while self.doubted.front().is_some_and(|at| *at < before) {
            self.doubted.pop_front();
        }
    }

    pub(crate) fn spans(&self) -> Vec<Span> {
        self.turns
            .iter()
            .map(|&(from, verdict)| Span { from: super::picture::seconds(from), verdict })
            .collect()
    }

    pub(crate) fn doubted(&self) -> Vec<f64> {
        self.doubted.iter().copied().map(super::picture::seconds).collect()
    }
}

#[derive(Debug, Default)]
pub(crate) struct Lanes(BTreeMap<NodeId, Lane>);

impl Lanes {
    pub(crate) fn of(&self, node: &NodeId) -> Option<&Lane> {
        self.0.get(node)
    }

    /// Who is on record as gone, and since when.
    pub(crate) fn ended(&self) -> impl Iterator<Item = (&NodeId, Incarnation, Verdict, Duration)> {
        self.0.iter().filter_map(|(node, lane)| {
            let (at, verdict) = lane.end()?;
            Some((node, lane.incarnation, verdict, at))
        })
    }

    /// Takes in an event.
    pub(crate) fn hear(&mut self, at: Duration, report: &Report) {
        match report {
            Report::Started { node, incarnation, .. } | Report::Joined { node, incarnation, .. } => {
                let lane = self.lane(node, *incarnation);
                if *incarnation > lane.incarnation || lane.last().is_none() {
                    lane.incarnation = *incarnation;
                    lane.turn(at, Verdict::Undecided);
                }
            }
            Report::Left { node, incarnation, .. } => self.decide(at, node, *incarnation, Verdict::Left),
            Report::Verdict { node, incarnation, verdict, .. } => {
                self.decide(at, node, *incarnation, *verdict);
            }
            Report::Suspected { node, incarnation, .. }
            | Report::Opinion { node, incarnation, opinion: Opinion::Suspect, .. } => {
                self.lane(node, *incarnation).doubt(at);
            }
            _ => {}
        }
    }

    fn decide(&mut self, at: Duration, node: &NodeId, incarnation: Incarnation, verdict: Verdict) {
        let lane = self.lane(node, incarnation);
        // After a restart, the first verdicts may be about the life before.
        if incarnation >= lane.incarnation {
            lane.incarnation = incarnation;
            lane.turn(at, verdict);
        }
    }

    /// Takes in who is a member now, which counts more than events: some may have been lost.
    pub(crate) fn settle(&mut self, at: Duration, members: &[Member]) {
        self.0.values_mut().for_each(|lane| _ = lane.absent.get_or_insert(at));
        for member in members {
            let lane = self.lane(&member.node, member.incarnation);
            lane.absent = None;
            if member.incarnation >= lane.incarnation {
                lane.incarnation = member.incarnation;
                lane.turn(at, member.verdict);
            }
        }
        let oldest = at.saturating_sub(WINDOW);
        self.0.retain(|_, lane| {
            lane.forget(oldest);
            match lane.end() {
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
