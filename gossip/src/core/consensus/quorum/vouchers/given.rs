//! The vouchers that a voter has given, and when they expire.

use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};
use std::time::Duration;

use crate::core::types::identity::{BootId, Identity, Incarnation, NodeId, StorageId};
use crate::core::types::time::Moment;
use crate::core::types::view::{Subject, View};

/// Until when this voter has vouched for each incarnation, under any view.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Vouching {
    /// By name, incarnation and boot id. An entry is forgotten once its time has passed.
    until: BTreeMap<(NodeId, Incarnation, BootId), Moment>,
    /// A restart loses all entries, so every node counts as vouched for until this moment (V3).
    amnesty: Moment,
    start: Moment,
}

impl Vouching {
    /// Starts at `start`. Vouchers given before the restart lasted at most `longest`.
    pub fn new(start: Moment, longest: Option<Duration>) -> Self {
        Self { until: BTreeMap::new(), amnesty: start.plus(longest.unwrap_or_default()), start }
    }

    /// Allows for vouchers of this length from before the restart.
    pub(crate) fn extend_amnesty(&mut self, length: Duration) {
        self.amnesty = self.amnesty.latest(self.start.plus(length));
    }

    /// Vouches for an incarnation whose heartbeat was received at `receipt`, if the stored view
    /// allows it.
    ///
    /// Only the stored view decides (V2), because a restart would lose any other state.
    pub fn vouch(
        &mut self,
        view: &View,
        own: &StorageId,
        whom: &Identity,
        receipt: Moment,
    ) -> bool {
        if !view.voter_config.vouches(own) || !view.is_good(&whom.id, whom.incarnation) {
            return false;
        }
        let until = receipt.plus(view.lease_length.get());
        // An earlier voucher may have been longer, and its holder still relies on it (V1).
        let known = self.until.entry(key(whom)).or_insert(until);
        *known = known.latest(until);
        debug_assert!(
            known.boot >= until.boot && known.raw >= until.raw,
            "a voter remembers a voucher for its whole length on both clocks (V1, V6)"
        );
        true
    }

    /// When the last voucher for the subject, or for a lower incarnation of it, expires on both
    /// clocks.
    pub fn until(&self, subject: &Subject) -> Moment {
        let first = (subject.id.clone(), Incarnation::FIRST, BootId([0; 16]));
        let last = (subject.id.clone(), subject.incarnation, BootId([u8::MAX; 16]));
        self.until.range(first..=last).fold(self.amnesty, |last, (_, until)| last.latest(*until))
    }

    /// When the last voucher of all expires on both clocks.
    pub fn last(&self) -> Moment {
        self.until.values().fold(self.amnesty, |last, until| last.latest(*until))
    }

    /// Whether the amnesty is over, and an amnesty of `length` that began now would cover all
    /// vouchers on both clocks.
    pub(crate) fn is_covered_by(&self, length: Duration, now: Moment) -> bool {
        // Equal ends suffice, because both expire by the same test. They are the normal case: the
        // voter has just vouched for itself.
        let (last, next_amnesty) = (self.last(), now.plus(length));
        self.amnesty.passed_on_both(now)
            && last.boot <= next_amnesty.boot
            && last.raw <= next_amnesty.raw
    }

    /// Forgets the vouchers of one process, which has ended. Those of other processes of its name
    /// remain (X3).
    pub(crate) fn void(&mut self, process: &Identity) {
        self.until.remove(&key(process));
    }

    /// Forgets expired vouchers.
    pub fn forget(&mut self, now: Moment) {
        self.until.retain(|_, until| !until.passed_on_both(now));
    }

    /// Hashes the unexpired vouchers.
    pub(crate) fn hash_state(&self, now: Moment, into: &mut impl Hasher) {
        let left = |until: &Moment| (!until.passed_on_both(now)).then(|| until.left(now));
        left(&self.amnesty).hash(into);
        for (key, until) in &self.until {
            if let Some(left) = left(until) {
                (key, left).hash(into);
            }
        }
    }
}

fn key(process: &Identity) -> (NodeId, Incarnation, BootId) {
    (process.id.clone(), process.incarnation, process.boot)
}

impl Moment {
    /// The time until this moment on each clock. `None` if it has passed.
    pub(crate) fn left(self, now: Self) -> (Option<Duration>, Option<Duration>) {
        (self.boot.checked_sub(now.boot), self.raw.checked_sub(now.raw))
    }
}
