//! Builds an overview from what the collector holds.

use std::collections::BTreeMap;
use std::time::Duration;

use gossip::report::{Grant, Member, Opinion, Status, Suspicion, Verdict, VoterCondition};
use gossip::{Incarnation, NodeId};

use crate::collector::Collector;
use crate::natural_order::by_name;
use crate::overview::{
    ClockRow, LeaseRow, MATRIX_MAX, Matrix, MemberRow, Overview, Own, State, Summary, Views,
};
use crate::timeline::{WINDOW, seconds};

/// The maximum number of clocks that are shown. Those with the largest offsets take precedence.
const CLOCKS_MAX: usize = 24;

impl Collector {
    /// The overview at `now`.
    pub fn picture(&self, now: Duration) -> Overview {
        let members = self.rows(now);
        // Leave out the names that are neither members nor recently ended.
        let known = members.iter().filter(|(row, end)| end.is_some() || self.is_member(&row.node));
        let named: Vec<_> =
            known.map(|(row, _)| (&row.node, row.state, row.accusers, row.ended)).collect();
        let summary = Summary::of(self, &named, self.others);
        Overview {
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
                leases: view.leases.iter().map(|grant| self.lease_row(grant)).collect(),
                is_current: !self.stopped && self.has_current_view,
            }),
            news: self.news.read(now),
            own: Own {
                standing: self.standing,
                storage: self.storage,
                store_works: self.store.as_ref().map(|store| store.error.is_none()),
                counters: self.counters,
            },
            clocks: self.clock_rows(),
        }
    }

    fn lease_row(&self, grant: &Grant) -> LeaseRow {
        let holder = (&grant.owner, grant.incarnation);
        let mut suspended = self.view.iter().flat_map(|view| &view.suspended);
        let state = match self.members.iter().find(|member| member.node == grant.owner) {
            _ if suspended.any(|it| (&it.node, it.incarnation) == holder) => State::Suspended,
            Some(member) if member.incarnation == grant.incarnation => {
                State::of(member, &self.own, self.hears_majority())
            }
            // Only healthy members are left out of the list.
            None if self.others > 0 => State::Alive,
            _ => State::Undecided,
        };
        let is_healthy = matches!(state, State::Alive | State::Heard | State::Pausing);
        LeaseRow {
            grant: grant.clone(),
            ended: self.ended_holders.contains(&grant.token),
            trouble: (!is_healthy).then_some(state),
        }
    }

    /// The rows of all members and of recently ended nodes, the latter with the time at which this
    /// node learnt of their end.
    fn rows(&self, now: Duration) -> Vec<(MemberRow, Option<Duration>)> {
        let lane = |node: &NodeId| self.timeline.get(node);
        let present = self.members.iter().map(|member| {
            let row = MemberRow {
                node: member.node.clone(),
                incarnation: member.incarnation,
                state: State::of(member, &self.own, self.hears_majority()),
                accusers: member.accusers,
                suspicion_level: self.levels.get(&member.node).copied(),
                addr: Some(member.addr),
                ended: None,
                reason: None,
                metadata: member.metadata.clone(),
                data: self.data.get(&member.node).copied(),
                spans: lane(&member.node).map_or_else(Vec::new, |lane| lane.spans()),
                doubted: lane(&member.node).map_or_else(Vec::new, |lane| lane.suspicion_times()),
            };
            (row, None)
        });
        let recent = self.timeline.ended().filter(|(node, at)| {
            (now.saturating_sub(*at) < WINDOW || self.voters().contains(node))
                && !self.is_member(node)
        });
        let ended = recent.map(|(node, _)| self.absent_row(node)).filter(|(_, end)| end.is_some());
        let mut rows: Vec<_> = present.chain(ended).collect();
        // A voter matters for as long as it is missing. In a large cluster, it may be among the
        // healthy members that are not listed.
        let is_well = |voter: &NodeId| {
            let mut all = self.votes.iter().flat_map(|votes| &votes.voters);
            all.any(|it| it.node == *voter && it.condition == VoterCondition::Well)
        };
        for voter in self.voters().iter().filter(|voter| !is_well(voter)) {
            if rows.iter().all(|(row, _)| row.node != *voter) {
                rows.push(self.absent_row(voter));
            }
        }
        if self.pinned.is_empty() {
            rows.sort_by(|(a, _), (b, _)| {
                a.state.cmp(&b.state).then_with(|| by_name(a.node.as_str(), b.node.as_str()))
            });
            return rows;
        }
        let mut row_of = |node: &NodeId| {
            let at = rows.iter().position(|(row, _)| row.node == *node);
            at.map_or_else(|| self.absent_row(node), |at| rows.swap_remove(at))
        };
        let mut pinned: Vec<_> = self.pinned.iter().map(&mut row_of).collect();
        rows.sort_by(|(a, _), (b, _)| by_name(a.node.as_str(), b.node.as_str()));
        pinned.extend(rows);
        pinned
    }

    fn is_member(&self, node: &NodeId) -> bool {
        self.members.iter().any(|member| member.node == *node)
    }

    /// Whether enough voters are healthy to decide.
    fn hears_majority(&self) -> bool {
        self.votes.as_ref().is_some_and(|votes| votes.may_fail.is_some())
    }

    /// The row of a name that is not in the member list, with the time at which this node learnt
    /// of its end.
    fn absent_row(&self, node: &NodeId) -> (MemberRow, Option<Duration>) {
        let mut row = MemberRow {
            node: node.clone(),
            incarnation: Incarnation::FIRST,
            state: State::Undecided,
            accusers: 0,
            suspicion_level: None,
            addr: None,
            ended: None,
            reason: None,
            metadata: BTreeMap::new(),
            data: self.data.get(node).copied(),
            spans: Vec::new(),
            doubted: Vec::new(),
        };
        let lane = self.timeline.get(node);
        // A view keeps the end of an incarnation while a later one runs. A node that has started
        // without contact to the others cannot tell whether there is a later one. Nor can any node
        // tell whether a later incarnation of a voter has left, because no view records that.
        let may_be_outdated = !self.hears_majority() || self.voters().contains(node);
        if may_be_outdated && lane.is_none_or(|lane| lane.addr.is_none()) {
            return (row, None);
        }
        row.suspicion_level = self.levels.get(node).copied();
        if let Some(lane) = lane {
            (row.incarnation, row.addr) = (lane.incarnation, lane.addr);
            (row.spans, row.doubted) = (lane.spans(), lane.suspicion_times());
            if let Some((at, verdict)) = lane.end() {
                row.state = if verdict == Verdict::Left { State::Left } else { State::Dead };
                row.reason = lane.reason.filter(|_| verdict == Verdict::Dead);
                if lane.addr.is_some() {
                    row.ended = Some(seconds(at));
                } else {
                    // These are only the times at which this node caught up with the voters.
                    row.spans.clear();
                }
                return (row, Some(at));
            }
        }
        let ends = self
            .view
            .iter()
            .flat_map(|view| [(State::Dead, &view.dead), (State::Left, &view.left)]);
        for (state, instances) in ends {
            if let Some(end) = instances.iter().find(|end| end.node == *node)
                && end.incarnation >= row.incarnation
            {
                (row.state, row.incarnation) = (state, end.incarnation);
            }
        }
        (row, None)
    }

    fn matrix(&self) -> Matrix {
        let only_doubts = (self.members.len() + self.others).max(self.pinned.len()) > MATRIX_MAX;
        let listed = |name: fn(&Suspicion) -> &NodeId| {
            let doubts = self.suspicions.iter().filter(|held| held.opinion != Opinion::Trust);
            let mut names: Vec<NodeId> = match only_doubts {
                true => doubts.map(name).cloned().collect(),
                false if !self.pinned.is_empty() => self.pinned.clone(),
                false => self.members.iter().map(|member| member.node.clone()).collect(),
            };
            names.sort_by(|a, b| by_name(a.as_str(), b.as_str()));
            names.dedup();
            names.truncate(MATRIX_MAX);
            names
        };
        let (observers, targets) = (listed(|held| &held.observer), listed(|held| &held.node));
        let held: BTreeMap<_, _> = self
            .suspicions
            .iter()
            .map(|held| {
                // An opinion keeps the level at which it was formed.
                let is_own_doubt = held.observer == self.own && held.opinion != Opinion::Trust;
                let level = self.levels.get(&held.node).filter(|_| is_own_doubt);
                (
                    (&held.observer, &held.node),
                    (held.opinion, level.map_or(held.phi, |it| it.max(held.phi))),
                )
            })
            .collect();
        let row = |observer| {
            targets.iter().map(|target| held.get(&(observer, target)).copied()).collect()
        };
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
            // The smallest offset that the bounds guarantee.
            let off = |row: &ClockRow| row.ahead[0].max(-row.ahead[1]);
            rows.sort_by(|a, b| off(b).total_cmp(&off(a)));
            rows.truncate(CLOCKS_MAX);
        }
        rows.sort_by(|a, b| {
            b.wrong.cmp(&a.wrong).then_with(|| by_name(a.node.as_str(), b.node.as_str()))
        });
        rows
    }
}

impl State {
    /// `has_quorum` says whether enough voters are healthy to decide.
    fn of(member: &Member, own: &NodeId, has_quorum: bool) -> Self {
        let is_heard = member.opinion == Some(Opinion::Trust) || member.node == *own;
        match member.verdict {
            Verdict::Suspended => Self::Suspended,
            Verdict::Dead => Self::Dead,
            Verdict::Left => Self::Left,
            _ if member.accusers > 0 || member.opinion == Some(Opinion::Suspect) => Self::Suspected,
            _ if member.status == Status::Pausing => Self::Pausing,
            Verdict::Alive => Self::Alive,
            _ if !has_quorum && is_heard => Self::Heard,
            _ => Self::Undecided,
        }
    }
}
