//! What the page draws, complete each time, so that one picture can be missed.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::time::Duration;

use gossip::report::{
    Counters, Grant, Member, Opinion, Standing, Status, Storage, Suspicion, Verdict, Voter,
};
use gossip::{Epoch, Incarnation, NodeId};
use serde::Serialize;

use crate::gossip_page::lanes::{Span, WINDOW};
use crate::gossip_page::order::by_name;
use crate::gossip_page::phrase::Phrase;
use crate::gossip_page::story::Story;
use crate::gossip_page::summary::Summary;

/// Up to so many members, all opinions are shown. Beyond, only doubts are.
pub(crate) const MATRIX_MAX: usize = 24;
/// So many clocks are shown, the worst ones first.
const CLOCKS_MAX: usize = 24;

/// The whole picture. Times are in seconds, since whatever moment the story counts from.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct Picture {
    /// The name of the cluster.
    pub cluster: String,
    /// The node that tells all this.
    pub node: NodeId,
    /// The present time.
    pub now: f64,
    /// The next picture comes within so many seconds, or the node is in trouble. 1, unless whoever sends the picture knows better.
    pub next_in: f64,
    /// The first line.
    pub summary: Summary,
    /// The members, and those who died or left in the last ten minutes, whoever is in trouble first.
    pub members: Vec<MemberRow>,
    /// How many more members there are. They are well.
    pub others: usize,
    /// Who suspects whom.
    pub matrix: Matrix,
    /// What the voters have decided. Null before there are any.
    pub view: Option<Views>,
    /// What has happened in the last ten minutes, the newest first.
    pub news: Vec<News>,
    /// How the node itself is.
    pub own: Own,
    /// The clocks of this host and of its neighbours'. Empty if the cluster's time is not known.
    pub clocks: Vec<ClockRow>,
}

/// How a member is, in one word. The first ones are in trouble.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum State {
    /// Decided: the voters have stopped vouching for it.
    Suspended,
    /// Some members suspect it.
    Suspected,
    /// Decided.
    Dead,
    /// Nothing certain is known of it.
    Undecided,
    /// It has announced that it will be silent.
    Pausing,
    /// It has left on purpose.
    Left,
    /// It is heard, and nobody decides anything: there are no voters, or too few.
    Heard,
    /// A majority of the voters trusts it.
    Alive,
}

impl State {
    /// `is_decided` says whether there are voters who can decide anything.
    fn of(member: &Member, own: &NodeId, is_decided: bool) -> Self {
        let is_heard = member.opinion == Some(Opinion::Trust) || member.node == *own;
        match member.verdict {
            Verdict::Suspended => Self::Suspended,
            Verdict::Dead => Self::Dead,
            Verdict::Left => Self::Left,
            _ if member.accusers > 0 || member.opinion == Some(Opinion::Suspect) => Self::Suspected,
            _ if member.status == Status::Pausing => Self::Pausing,
            Verdict::Alive => Self::Alive,
            _ if !is_decided && is_heard => Self::Heard,
            _ => Self::Undecided,
        }
    }
}

/// A member, or one that has ended lately.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct MemberRow {
    /// Its name.
    pub node: NodeId,
    /// Its incarnation.
    pub incarnation: Incarnation,
    /// How it is.
    pub state: State,
    /// How many members suspect it.
    pub accusers: usize,
    /// Its address. Null if it has ended.
    pub addr: Option<SocketAddr>,
    /// What it wants known.
    pub metadata: BTreeMap<String, String>,
    /// The verdicts on it in the last ten minutes, the oldest first.
    pub spans: Vec<Span>,
    /// When somebody began to suspect it.
    pub doubted: Vec<f64>,
}

/// Opinions: a row for each observer, a column for each target.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct Matrix {
    /// Who has the opinions.
    pub observers: Vec<NodeId>,
    /// Of whom.
    pub targets: Vec<NodeId>,
    /// For each observer, its opinion of each target, with the suspicion level φ. Null if it has none.
    pub cells: Vec<Vec<Option<(Opinion, f64)>>>,
    /// Whether only those are listed who doubt somebody or are doubted, since the cluster is large.
    pub only_doubts: bool,
}

/// What the voters have decided, and how they are.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct Views {
    /// The number of the newest view.
    pub epoch: Epoch,
    /// The voters. Empty if this node does not know how they are.
    pub voters: Vec<Voter>,
    /// How they are in words, and what to do.
    pub advice: String,
    /// The leases, sorted by name.
    pub leases: Vec<Grant>,
}

/// Something that has happened.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct News {
    /// When.
    pub at: f64,
    /// What.
    pub text: Phrase,
}

/// How the node is that tells the story.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct Own {
    /// Whether a majority of the voters vouches for it.
    pub standing: Option<Standing>,
    /// How its disk is.
    pub storage: Option<Storage>,
    /// What it has counted.
    pub counters: Counters,
}

/// A host's wall clock.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct ClockRow {
    /// The node on that host.
    pub node: NodeId,
    /// How many seconds it is ahead of the cluster's time, at least and at most.
    pub ahead: [f64; 2],
    /// Whether it is known to be wrong.
    pub wrong: bool,
}

impl Story {
    /// The picture as of now.
    pub fn picture(&self, now: Duration) -> Picture {
        let members = self.rows(now);
        // Of those whom only the cast lists there is nothing to say.
        let known = members.iter().filter(|(row, end)| row.addr.is_some() || end.is_some());
        let named: Vec<_> = known.map(|(row, end)| (&row.node, row.state, row.accusers, *end)).collect();
        let summary = Summary::of(self, &named, self.others);
        Picture {
            cluster: self.cluster.clone(),
            node: self.own.clone(),
            now: seconds(now),
            next_in: 1.0,
            summary,
            members: members.into_iter().map(|(row, _)| row).collect(),
            others: self.others,
            matrix: self.matrix(),
            view: self.view.as_ref().map(|view| Views {
                epoch: view.epoch,
                voters: self.votes.as_ref().map_or_else(Vec::new, |votes| votes.voters.clone()),
                advice: self.votes.as_ref().map_or_else(String::new, |votes| votes.message.clone()),
                leases: view.leases.clone(),
            }),
            news: self.news.read(now),
            own: Own { standing: self.standing, storage: self.storage, counters: self.counters },
            clocks: self.clock_rows(),
        }
    }

    /// All members, and those who have ended lately, each with the time of its end.
    fn rows(&self, now: Duration) -> Vec<(MemberRow, Option<Duration>)> {
        let lane = |node: &NodeId| self.lanes.of(node);
        let is_decided = self.votes.as_ref().is_some_and(|votes| votes.may_fail.is_some());
        let present = self.members.iter().map(|member| {
            let row = MemberRow {
                node: member.node.clone(),
                incarnation: member.incarnation,
                state: State::of(member, &self.own, is_decided),
                accusers: member.accusers,
                addr: Some(member.addr),
                metadata: member.metadata.clone(),
                spans: lane(&member.node).map_or_else(Vec::new, |lane| lane.spans()),
                doubted: lane(&member.node).map_or_else(Vec::new, |lane| lane.doubted()),
            };
            (row, None)
        });
        let is_present = |node: &NodeId| self.members.iter().any(|member| member.node == *node);
        let recent = self.lanes.ended().filter(|(.., at)| now.saturating_sub(*at) < WINDOW);
        let ended = recent.filter(|(node, ..)| !is_present(node)).map(|(node, incarnation, verdict, at)| {
            let row = MemberRow {
                node: node.clone(),
                incarnation,
                state: if verdict == Verdict::Left { State::Left } else { State::Dead },
                accusers: 0,
                addr: None,
                metadata: BTreeMap::new(),
                spans: lane(node).map_or_else(Vec::new, |lane| lane.spans()),
                doubted: lane(node).map_or_else(Vec::new, |lane| lane.doubted()),
            };
            (row, Some(at))
        });
        let mut rows: Vec<_> = present.chain(ended).collect();
        if self.cast.is_empty() {
            rows.sort_by(|(a, _), (b, _)| {
                a.state.cmp(&b.state).then_with(|| by_name(a.node.as_str(), b.node.as_str()))
            });
            return rows;
        }
        // Nothing is said of those who have been gone for longer.
        let mut row_of = |node: &NodeId| {
            let at = rows.iter().position(|(row, _)| row.node == *node);
            at.map_or_else(|| (self.absent(node), None), |at| rows.swap_remove(at))
        };
        let mut cast: Vec<_> = self.cast.iter().map(&mut row_of).collect();
        rows.sort_by(|(a, _), (b, _)| by_name(a.node.as_str(), b.node.as_str()));
        cast.extend(rows);
        cast
    }

    /// The row of somebody of whom nothing was heard lately.
    fn absent(&self, node: &NodeId) -> MemberRow {
        let is_dead = self.view.as_ref().is_some_and(|view| view.dead.iter().any(|life| life.node == *node));
        MemberRow {
            node: node.clone(),
            incarnation: Incarnation::FIRST,
            state: if is_dead { State::Dead } else { State::Left },
            accusers: 0,
            addr: None,
            metadata: BTreeMap::new(),
            spans: Vec::new(),
            doubted: Vec::new(),
        }
    }

    fn matrix(&self) -> Matrix {
        let only_doubts = (self.members.len() + self.others).max(self.cast.len()) > MATRIX_MAX;
        let listed = |name: fn(&Suspicion) -> &NodeId| {
            let doubts = self.suspicions.iter().filter(|said| said.opinion != Opinion::Trust);
            let mut names: Vec<NodeId> = match only_doubts {
                true => doubts.map(name).cloned().collect(),
                false if !self.cast.is_empty() => self.cast.clone(),
                false => self.members.iter().map(|member| member.node.clone()).collect(),
            };
            names.sort_by(|a, b| by_name(a.as_str(), b.as_str()));
            names.dedup();
            names.truncate(MATRIX_MAX);
            names
        };
        let (observers, targets) = (listed(|said| &said.observer), listed(|said| &said.node));
        let said: BTreeMap<_, _> = self
            .suspicions
            .iter()
            .map(|said| ((&said.observer, &said.node), (said.opinion, said.phi)))
            .collect();
        let row = |observer| targets.iter().map(|target| said.get(&(observer, target)).copied()).collect();
        let cells = observers.iter().map(row).collect();
        Matrix { observers, targets, cells, only_doubts }
    }

    fn clock_rows(&self) -> Vec<ClockRow> {
        let row = |node: &NodeId, ahead| ClockRow {
            node: node.clone(),
            ahead,
            wrong: self.wrong_clocks.contains(node),
        };
        let others = self.clocks.iter().filter_map(|clock| Some(row(&clock.node, clock.off?)));
        let mut rows: Vec<_> =
            self.ahead.map(|ahead| row(&self.own, ahead)).into_iter().chain(others).collect();
        if rows.len() > CLOCKS_MAX {
            // How far a clock is off for certain.
            let off = |row: &ClockRow| row.ahead[0].max(-row.ahead[1]);
            rows.sort_by(|a, b| off(b).total_cmp(&off(a)));
            rows.truncate(CLOCKS_MAX);
        }
        rows.sort_by(|a, b| b.wrong.cmp(&a.wrong).then_with(|| by_name(a.node.as_str(), b.node.as_str())));
        rows
    }
}

/// In seconds, to the millisecond: nobody sees more.
pub(crate) fn seconds(time: Duration) -> f64 {
    (time.as_secs_f64() * 1e3).round() / 1e3
}
