//! Readings of the members on whom nothing was decided (E3), with some hysteresis.
//!
//! Nearly all members have the same reading, whatever it is. It is kept once, and only members with another reading are
//! kept separately. And as long as what is read of all stays the same, only those are read anew about whom something has
//! changed. So the cost depends neither on how many members there are, nor on how many are doubted.

use std::collections::{BTreeMap, BTreeSet};

use super::voter_contact::InTouch;
use crate::core::types::identity::Key;
use crate::core::types::standing::Standing;
use crate::core::view::Epoch;

/// The readings as they were last reported.
#[derive(Debug, Clone, Default)]
pub(super) struct Readings {
    /// The reading of all members that are not set apart. None before the first round.
    common: Option<Reading>,
    /// Members that have another reading, or none yet.
    apart: BTreeMap<Key, Option<Reading>>,
    /// Whom to read in the next round, whatever it is about: something has changed about them, or their reading may change by itself.
    open: BTreeSet<Key>,
    /// What the readings were based on.
    made_of: Option<Grounds>,
    /// Whether the contrary of some reading is true now. If that lasts, the reading changes.
    unsteady: bool,
}

/// All that readings depend on. As long as it stays the same, nothing has to be read anew.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Grounds {
    /// What concerns single members: anybody's opinions, and what is decided.
    pub(super) revision: u64,
    pub(super) epoch: Epoch,
    pub(super) of_all: OfAll,
}

/// What the readings of all members depend on.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct OfAll {
    pub(super) in_touch: InTouch,
    pub(super) standing: Standing,
    /// Since when the voters vote.
    pub(super) electorate: Epoch,
    pub(super) full_mesh: bool,
}

/// The reading of one member, or of many.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Reading {
    alive: bool,
    /// For how many intervals the contrary has been true.
    contrary: u32,
}

/// For how many intervals the contrary must be true before a reading changes.
const STEADY: u32 = 2;

/// A round of readings: the common reading before it, whether it has changed and is reported, and whether it is about all members,
/// or only about those that are open.
#[derive(Debug, Clone, Copy)]
pub(super) struct Round {
    before: Option<Reading>,
    pub(super) told: bool,
    pub(super) of_all: bool,
}

impl Reading {
    /// The reading that follows `before`, and whether it is to be reported.
    fn next(before: Option<Self>, alive: bool) -> (Self, bool) {
        match before {
            None => (Self { alive, contrary: 0 }, true),
            Some(before) if before.alive == alive => (Self { alive, contrary: 0 }, false),
            Some(before) if before.contrary + 1 >= STEADY => (Self { alive, contrary: 0 }, true),
            Some(before) => (Self { contrary: before.contrary + 1, ..before }, false),
        }
    }
}

impl Readings {
    /// Whether a member is read as alive.
    pub(super) fn is_alive(&self, key: Key) -> bool {
        self.apart.get(&key).copied().unwrap_or(self.common).is_some_and(|reading| reading.alive)
    }

    /// Forgets the reading of a member, so that its next one is reported.
    pub(super) fn start_over(&mut self, key: Key) {
        if self.common.is_some() {
            self.apart.insert(key, None);
            self.open.insert(key);
        }
    }

    /// Notes that something has changed about these members.
    pub(super) fn open(&mut self, members: impl IntoIterator<Item = Key>) {
        self.open.extend(members);
    }

    /// Notes that something may have changed about every member.
    pub(super) fn open_all(&mut self) {
        self.made_of = None;
    }

    /// Begins a round. None if nothing has changed since the last one and all readings are steady. During the round,
    /// call [`read`](Self::read) for all members that [`take_open`](Self::take_open) returns. If the round is about all, also for
    /// those that anybody doubts, or on whom something is decided.
    pub(super) fn begin(&mut self, grounds: Grounds, alive: bool) -> Option<Round> {
        if self.made_of == Some(grounds) && !self.unsteady {
            return None;
        }
        let as_before = self.made_of.is_some_and(|before| before.of_all == grounds.of_all);
        self.made_of = Some(grounds);
        let before = self.common;
        let (reading, told) = Reading::next(before, alive);
        self.common = Some(reading);
        self.unsteady = reading.contrary > 0;
        Some(Round { before, told, of_all: !as_before || before != self.common })
    }

    /// The members to read in this round, in order: those that are open and, if it is about all, those that are set apart. Those that are
    /// no longer members are forgotten.
    pub(super) fn take_open(&mut self, round: Round, is_member: impl Fn(Key) -> bool) -> Vec<Key> {
        let mut open = std::mem::take(&mut self.open);
        if round.of_all {
            open.extend(self.apart.keys());
        }
        open.retain(|&key| {
            let member = is_member(key);
            if !member {
                self.apart.remove(&key);
            }
            member
        });
        open.into_iter().collect()
    }

    /// Reads one member, and returns whether the reading is to be reported. `alive` is none if something is decided on
    /// the member; then its last reading is kept.
    pub(super) fn read(&mut self, round: Round, key: Key, alive: Option<bool>) -> bool {
        let before = self.apart.get(&key).copied().unwrap_or(round.before);
        let Some(alive) = alive else {
            self.apart.insert(key, before);
            // What is decided may be taken back, or go from the record.
            self.open.insert(key);
            return false;
        };
        let (reading, told) = Reading::next(before, alive);
        if reading.contrary > 0 {
            self.unsteady = true;
            self.open.insert(key);
        }
        if self.common == Some(reading) {
            self.apart.remove(&key);
        } else {
            self.apart.insert(key, Some(reading));
        }
        told
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::core::context::rng::Rng;

    const MEMBERS: u64 = 12;

    fn grounds(revision: u64, of_all: u64) -> Grounds {
        let epoch = |number: u64| Epoch::try_from(number).expect("small");
        let (in_touch, standing) = (InTouch::default(), Standing::InQuorum);
        let of_all = OfAll { in_touch, standing, electorate: epoch(of_all), full_mesh: true };
        Grounds { revision, epoch: epoch(0), of_all }
    }

    /// Reads each member by itself, without a common reading.
    #[derive(Default)]
    struct Each(BTreeMap<Key, Reading>);

    impl Each {
        fn read(&mut self, key: Key, alive: Option<bool>) -> bool {
            let Some(alive) = alive else { return false };
            let (reading, told) = Reading::next(self.0.get(&key).copied(), alive);
            self.0.insert(key, reading);
            told
        }
    }

    /// Members come and go, are doubted and decided on, and the common reading changes. Whatever happens, the same is
    /// reported of each member as if it were read by itself in each round.
    #[test]
    fn what_is_kept_in_common_is_what_would_be_read_of_each() {
        for seed in 0..400 {
            let mut rng = Rng::new(seed);
            let (mut readings, mut each) = (Readings::default(), Each::default());
            let (mut common, mut of_all, mut parts) = (true, 0, 0);
            let (mut doubted, mut decided) = (BTreeSet::new(), BTreeSet::new());
            for revision in 0..60 {
                let all = rng.below(8) == 0;
                if all {
                    common ^= rng.below(2) == 0;
                    of_all += 1;
                }
                let mut toggle = |set: &mut BTreeSet<Key>, odds: usize| {
                    let keys: Vec<Key> = (0..MEMBERS).map(Key).filter(|_| rng.below(odds) == 0).collect();
                    for &key in &keys {
                        if !set.remove(&key) {
                            set.insert(key);
                        }
                    }
                    keys
                };
                readings.open(toggle(&mut doubted, 9));
                // What is decided is told by itself, and read anew when that is over.
                for key in toggle(&mut decided, 12) {
                    if decided.contains(&key) {
                        readings.start_over(key);
                        each.0.remove(&key);
                    }
                }
                let round = readings.begin(grounds(revision, of_all), common).expect("the grounds are new");
                parts += usize::from(!round.of_all);
                let mut looked_at = readings.take_open(round, |_| true);
                if round.of_all {
                    looked_at.extend(doubted.iter().chain(&decided));
                }
                for key in (0..MEMBERS).map(Key) {
                    let alive = (!decided.contains(&key)).then_some(common != doubted.contains(&key));
                    let told =
                        if looked_at.contains(&key) { readings.read(round, key, alive) } else { round.told };
                    assert_eq!(told, each.read(key, alive), "{key:?} in round {revision} of seed {seed}");
                    assert_eq!(readings.is_alive(key), each.0.get(&key).is_some_and(|reading| reading.alive));
                }
            }
            assert!(parts > 10, "{parts} rounds were not about all");
        }
    }

    #[test]
    fn with_nobody_in_doubt_nobody_is_set_apart() {
        let mut readings = Readings::default();
        for revision in 0..10 {
            let alive = revision < 5;
            let round = readings.begin(grounds(revision, u64::from(alive)), alive);
            assert_eq!(round.is_some_and(|round| round.told), revision == 0 || revision == 6, "{revision}");
            assert!(round.is_some_and(|round| readings.take_open(round, |_| true).is_empty()));
        }
        assert!(!readings.is_alive(Key(1)));
    }
}
