//! Decides when a node that has joined has the state of the cluster.
//!
//! It is not enough to have what the neighbours have, because they may be newcomers too. So until
//! it has caught up, a node says in its heartbeats how many rounds it has completed. It completes a
//! round once it has all that its neighbours had in their latest ones, and so after `n` rounds it
//! has what the members within `n` links had. It has caught up once one of these neighbours has. If
//! all nodes start together, none has, and each stops when its rounds exceed the longest path
//! between two members.

use std::collections::BTreeMap;

use crate::core::types::identity::InstanceId;
use crate::wire::StateRounds;

/// What a neighbour's heartbeats have said.
#[derive(Debug, Clone, Copy)]
struct Report {
    /// `None` if it has caught up.
    rounds: Option<StateRounds>,
    /// The number of its latest change when it first said so.
    latest: u64,
}

#[derive(Debug, Clone)]
pub(crate) struct CatchUp {
    /// `None` once this node has caught up.
    rounds: Option<StateRounds>,
    reports: BTreeMap<InstanceId, Report>,
}

impl Default for CatchUp {
    fn default() -> Self {
        Self { rounds: Some(StateRounds(0)), reports: BTreeMap::new() }
    }
}

impl CatchUp {
    /// What to put in heartbeats. `None` once this node has caught up.
    pub(crate) fn rounds(&self) -> Option<StateRounds> {
        self.rounds
    }

    pub(crate) fn on_heartbeat(
        &mut self,
        from: InstanceId,
        rounds: Option<StateRounds>,
        latest: u64,
    ) {
        // Only the first report of each round counts. A neighbour's later changes would be a target
        // that keeps moving.
        if self.rounds.is_some()
            && self.reports.get(&from).is_none_or(|report| report.rounds != rounds)
        {
            self.reports.insert(from, Report { rounds, latest });
        }
    }

    /// Forgets the reports of former neighbours.
    pub(crate) fn retain(&mut self, is_neighbour: impl Fn(InstanceId) -> bool) {
        self.reports.retain(|from, _| is_neighbour(*from));
    }

    /// Completes a round if it can. `has_all` says whether this node has what a neighbour had at
    /// one of its change numbers.
    pub(crate) fn advance(
        &mut self,
        awaited: impl Iterator<Item = InstanceId>,
        members: usize,
        has_all: impl Fn(InstanceId, u64) -> bool,
    ) {
        let Some(StateRounds(own)) = self.rounds else { return };
        let mut least = u8::MAX;
        let mut any_caught_up = false;
        for neighbour in awaited {
            let Some(report) = self.reports.get(&neighbour) else { return };
            if !has_all(neighbour, report.latest) {
                return;
            }
            match report.rounds {
                None => any_caught_up = true,
                Some(StateRounds(rounds)) => least = least.min(rounds),
            }
        }
        // With about ten random neighbours each, the longest path has about half as many links.
        let enough = members.max(1).ilog2() + 1;
        // The count never goes back, even if a newcomer becomes a neighbour.
        let rounds = own.max(least.saturating_add(1));
        if any_caught_up || u32::from(rounds) >= enough {
            self.rounds = None;
            self.reports.clear();
        } else {
            self.rounds = Some(StateRounds(rounds));
        }
    }
}
