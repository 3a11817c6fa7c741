//! When and where the world may keep a node from probing a member, so that its level may fall.

use std::collections::BTreeMap;

use crate::Nanos;
use crate::network::Rule;
use crate::world::World;

/// A node can probe again this long after it was short of CPU time, or its link lost datagrams.
pub(super) const UNSTEADY_INTERVALS: Nanos = 100;
/// The same after any links were cut or repaired.
const AFTER_CUT_INTERVALS: Nanos = 30;

#[derive(Debug, Clone, Default)]
pub(super) struct Disturbances {
    /// The numbers of the active faults that cut links.
    cuts: Vec<usize>,
    /// Until when all links count as disturbed.
    all_until: Nanos,
    /// The same for the links that each of the other faults concerns, by its number.
    faults: BTreeMap<usize, (Rule, Nanos)>,
}

impl Disturbances {
    pub(super) fn follow(&mut self, world: &World) {
        let after = |intervals| world.now + intervals * world.interval();
        let rules = || world.network.rules.iter();
        if world.cpu.as_ref().is_some_and(|cpu| cpu.costs.datagram > 0) {
            self.all_until = after(UNSTEADY_INTERVALS);
        }
        let cuts = || rules().filter(|(_, rule)| rule.is_cut()).map(|(number, _)| *number);
        if !cuts().eq(self.cuts.iter().copied()) {
            self.cuts = cuts().collect();
            self.all_until = self.all_until.max(after(AFTER_CUT_INTERVALS));
        }
        for (number, rule) in rules().filter(|(_, rule)| !rule.is_cut()) {
            let (_, until) = self.faults.entry(*number).or_insert_with(|| (rule.clone(), 0));
            *until = after(UNSTEADY_INTERVALS);
        }
    }

    /// Whether the link between two hosts is disturbed, in either direction.
    pub(super) fn concern(&self, one: usize, other: usize, now: Nanos) -> bool {
        let degrades = |rule: &Rule| rule.degrades(one, other) || rule.degrades(other, one);
        now < self.all_until
            || self.faults.values().any(|(rule, until)| now < *until && degrades(rule))
    }
}
