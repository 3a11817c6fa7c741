//! Liveness estimates, with hysteresis, for members without a decided verdict (E3).
//!
//! Nearly all members share one estimate, so only the exceptions are stored. While the shared
//! inputs stay the same, only changed members are estimated again. The cost thus depends neither on
//! the number of members nor on how many are doubted.

use std::collections::{BTreeMap, BTreeSet};

use crate::core::types::identity::Key;
use crate::core::types::quorum_status::QuorumStatus;
use crate::core::types::view::Epoch;
use crate::core::types::view::InTouch;

/// The estimates as last reported.
#[derive(Debug, Clone, Default)]
pub(super) struct Estimates {
    /// The estimate for all members that are not exceptions. `None` before the first round.
    common: Option<Estimate>,
    /// Members that have a different estimate, or none yet.
    exceptions: BTreeMap<Key, Option<Estimate>>,
    /// Members that the next round must estimate: they have changed, or their estimate may change
    /// with time.
    dirty: BTreeSet<Key>,
    inputs: Option<Inputs>,
    /// Whether the inputs contradict some estimate. If that lasts, the estimate changes.
    unsteady: bool,
}

/// Everything that the estimates depend on.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Inputs {
    /// The revision and epoch cover what concerns single members: opinions and decided verdicts.
    pub(super) revision: u64,
    pub(super) epoch: Epoch,
    pub(super) shared: SharedInputs,
}

/// The inputs that affect all members.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct SharedInputs {
    pub(super) in_touch: InTouch,
    pub(super) quorum_status: QuorumStatus,
    /// The epoch at which the voter configuration began.
    pub(super) voter_config: Epoch,
    pub(super) full_mesh: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Estimate {
    alive: bool,
    /// For how many intervals the inputs have contradicted `alive`.
    contrary: u32,
}

/// How long the inputs must contradict an estimate before it changes (E3). With one interval, each
/// suspicion that is withdrawn at once would cause two events. Each further one delays every
/// estimate.
const STEADY_INTERVALS: u32 = 2;

/// One round of estimates: the previous common estimate, whether the new one is reported, and
/// whether all members are covered.
#[derive(Debug, Clone, Copy)]
pub(super) struct Round {
    before: Option<Estimate>,
    pub(super) report: bool,
    pub(super) is_full: bool,
}

impl Estimate {
    /// The estimate that follows `before`, and whether to report it.
    fn next(before: Option<Self>, alive: bool) -> (Self, bool) {
        match before {
            None => (Self { alive, contrary: 0 }, true),
            Some(before) if before.alive == alive => (Self { alive, contrary: 0 }, false),
            Some(before) if before.contrary + 1 >= STEADY_INTERVALS => {
                (Self { alive, contrary: 0 }, true)
            }
            Some(before) => (Self { contrary: before.contrary + 1, ..before }, false),
        }
    }
}

impl Estimates {
    pub(super) fn has_begun(&self) -> bool {
        self.common.is_some()
    }

    /// Whether a member is estimated to be alive. `None` if it has no estimate.
    pub(super) fn get(&self, key: Key) -> Option<bool> {
        self.exceptions.get(&key).copied().unwrap_or(self.common).map(|estimate| estimate.alive)
    }

    pub(super) fn is_alive(&self, key: Key) -> bool {
        self.get(key) == Some(true)
    }

    /// Forgets the estimate for a member, so that the next one is reported.
    pub(super) fn reset_estimate(&mut self, key: Key) {
        if self.common.is_some() {
            self.exceptions.insert(key, None);
            self.dirty.insert(key);
        }
    }

    pub(super) fn mark_dirty(&mut self, members: impl IntoIterator<Item = Key>) {
        self.dirty.extend(members);
    }

    pub(super) fn mark_all_dirty(&mut self) {
        self.inputs = None;
    }

    /// Begins a round, unless the inputs are unchanged and all estimates are steady. Then call
    /// [`estimate`](Self::estimate) for each member from [`take_dirty`](Self::take_dirty) and, in a
    /// full round, for each that is doubted or has a decided verdict.
    pub(super) fn begin(&mut self, inputs: Inputs, alive: bool) -> Option<Round> {
        if self.inputs == Some(inputs) && !self.unsteady {
            return None;
        }
        let as_before = self.inputs.is_some_and(|before| before.shared == inputs.shared);
        self.inputs = Some(inputs);
        let before = self.common;
        let (estimate, report) = Estimate::next(before, alive);
        self.common = Some(estimate);
        self.unsteady = estimate.contrary > 0;
        // If the common estimate has moved, any member may have become an exception or ceased to be
        // one.
        Some(Round { before, report, is_full: !as_before || before != self.common })
    }

    /// The dirty members and, in a full round, the exceptions, sorted. Forgets those that are no
    /// longer members.
    pub(super) fn take_dirty(&mut self, round: Round, is_member: impl Fn(Key) -> bool) -> Vec<Key> {
        let mut dirty = std::mem::take(&mut self.dirty);
        if round.is_full {
            dirty.extend(self.exceptions.keys());
        }
        let mut members = Vec::with_capacity(dirty.len());
        for key in dirty {
            if is_member(key) {
                members.push(key);
            } else {
                self.exceptions.remove(&key);
            }
        }
        members
    }

    /// Updates one estimate and returns whether to report it. `alive` is `None` for a decided
    /// verdict, which keeps the estimate.
    pub(super) fn estimate(&mut self, round: Round, key: Key, alive: Option<bool>) -> bool {
        let before = self.exceptions.get(&key).copied().unwrap_or(round.before);
        let Some(alive) = alive else {
            self.exceptions.insert(key, before);
            // A later view may lift the suspension or drop the tombstone.
            self.dirty.insert(key);
            return false;
        };
        let (estimate, report) = Estimate::next(before, alive);
        // The estimate may change with time alone, so the next round must look at it again.
        if estimate.contrary > 0 {
            self.unsteady = true;
            self.dirty.insert(key);
        }
        if self.common == Some(estimate) {
            self.exceptions.remove(&key);
        } else {
            self.exceptions.insert(key, Some(estimate));
        }
        report
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::core::context::rng::Rng;

    const MEMBERS: u64 = 12;

    fn inputs(revision: u64, shared: u64) -> Inputs {
        let epoch = |number: u64| Epoch::try_from(number).expect("small");
        let shared = SharedInputs {
            in_touch: InTouch::default(),
            quorum_status: QuorumStatus::InQuorum,
            voter_config: epoch(shared),
            full_mesh: true,
        };
        Inputs { revision, epoch: epoch(0), shared }
    }

    /// The reference model, which estimates each member separately.
    #[derive(Default)]
    struct Each(BTreeMap<Key, Estimate>);

    impl Each {
        fn estimate(&mut self, key: Key, alive: Option<bool>) -> bool {
            let Some(alive) = alive else { return false };
            let (estimate, report) = Estimate::next(self.0.get(&key).copied(), alive);
            self.0.insert(key, estimate);
            report
        }
    }

    /// Under random doubts, verdicts and changes of the common estimate, each member is reported as
    /// in the reference model.
    #[test]
    fn the_common_estimate_matches_separate_estimates() {
        for seed in 0..400 {
            let mut rng = Rng::new(seed);
            let (mut estimates, mut each) = (Estimates::default(), Each::default());
            let (mut common, mut shared, mut partial) = (true, 0, 0);
            let (mut doubted, mut decided) = (BTreeSet::new(), BTreeSet::new());
            for revision in 0..60 {
                let all = rng.below(8) == 0;
                if all {
                    common ^= rng.below(2) == 0;
                    shared += 1;
                }
                let mut toggle = |set: &mut BTreeSet<Key>, odds: usize| {
                    let keys: Vec<Key> =
                        (0..MEMBERS).map(Key).filter(|_| rng.below(odds) == 0).collect();
                    for &key in &keys {
                        if !set.remove(&key) {
                            set.insert(key);
                        }
                    }
                    keys
                };
                estimates.mark_dirty(toggle(&mut doubted, 9));
                // A decided verdict is reported separately, and the member is estimated again once
                // it is lifted.
                for key in toggle(&mut decided, 12) {
                    if decided.contains(&key) {
                        estimates.reset_estimate(key);
                        each.0.remove(&key);
                    }
                }
                let round =
                    estimates.begin(inputs(revision, shared), common).expect("the inputs are new");
                partial += usize::from(!round.is_full);
                let mut covered = estimates.take_dirty(round, |_| true);
                if round.is_full {
                    covered.extend(doubted.iter().chain(&decided));
                }
                for key in (0..MEMBERS).map(Key) {
                    let alive =
                        (!decided.contains(&key)).then_some(common != doubted.contains(&key));
                    let report = if covered.contains(&key) {
                        estimates.estimate(round, key, alive)
                    } else {
                        round.report
                    };
                    assert_eq!(
                        report,
                        each.estimate(key, alive),
                        "{key:?}, round {revision}, seed {seed}"
                    );
                    assert_eq!(
                        estimates.is_alive(key),
                        each.0.get(&key).is_some_and(|own| own.alive)
                    );
                }
            }
            assert!(partial > 10, "{partial} rounds were partial");
        }
    }

    #[test]
    fn without_doubts_there_are_no_exceptions() {
        let mut estimates = Estimates::default();
        for revision in 0..10 {
            let alive = revision < 5;
            let round = estimates.begin(inputs(revision, u64::from(alive)), alive);
            assert_eq!(
                round.is_some_and(|round| round.report),
                revision == 0 || revision == 6,
                "{revision}"
            );
            assert!(round.is_some_and(|round| estimates.take_dirty(round, |_| true).is_empty()));
        }
        assert!(!estimates.is_alive(Key(1)));
    }
}
