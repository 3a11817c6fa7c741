//! A voter's side of vouchers: what it has promised to whom, and when that runs out.

use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};
use std::time::Duration;

use crate::core::chain::{Subject, View};
use crate::core::clock::Moment;
use crate::core::identity::{Identity, Incarnation, NodeId, StorageId};

/// Until when this voter has vouched for each life, under any view.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Vouching {
    /// By name and incarnation. An entry is forgotten once its time has passed.
    until: BTreeMap<(NodeId, Incarnation), Moment>,
    /// A restart forgets all entries, so until this moment everybody counts as vouched for (V3).
    amnesty: Moment,
}

impl Vouching {
    /// Begins at `start`. The disk has given vouchers of at most the length `longest` before.
    pub fn new(start: Moment, longest: Option<Duration>) -> Self {
        Self { until: BTreeMap::new(), amnesty: longest.map_or(start, |longest| start.plus(longest)) }
    }

    /// Vouches for a life whose heartbeat was received at `receipt`, if the stored view allows that.
    ///
    /// Only the stored view decides (V2). Anything else would be forgotten in a restart.
    pub fn vouch(&mut self, view: &View, own: &StorageId, whom: &Identity, receipt: Moment) -> bool {
        if !view.electorate.vouches(own) || !view.is_good(&whom.id, whom.incarnation) {
            return false;
        }
        let until = receipt.plus(view.vouch_for.get());
        // Only a life that is new here costs an allocation.
        match self.until.get_mut(&(whom.id.clone(), whom.incarnation)) {
            Some(known) => *known = known.latest(until),
            None => {
                self.until.insert((whom.id.clone(), whom.incarnation), until);
            }
        }
        true
    }

    /// When the last voucher for any life of a subject will have run out on both clocks.
    pub fn until(&self, subject: &Subject) -> Moment {
        let lives = (subject.id.clone(), Incarnation::FIRST)..=(subject.id.clone(), subject.incarnation);
        self.until.range(lives).fold(self.amnesty, |last, (_, until)| last.latest(*until))
    }

    /// When the last voucher of all will have run out on both clocks.
    pub fn last(&self) -> Moment {
        self.until.values().fold(self.amnesty, |last, until| last.latest(*until))
    }

    /// Forgets vouchers that have run out.
    pub fn forget(&mut self, now: Moment) {
        self.until.retain(|_, until| !until.passed_on_both(now));
    }
}

impl Vouching {
    /// Hashes the vouchers that have not run out.
    pub(crate) fn gist(&self, now: Moment, into: &mut impl Hasher) {
        let left = |until: &Moment| (!until.passed_on_both(now)).then(|| until.left(now));
        left(&self.amnesty).hash(into);
        for (life, until) in &self.until {
            if let Some(left) = left(until) {
                (life, left).hash(into);
            }
        }
    }
}
