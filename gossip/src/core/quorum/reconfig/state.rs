//! A node's part in a change of voters.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{Hash, Hasher};
use std::time::Duration;

use crate::core::chain::{Epoch, Names, Voters};
use crate::core::clock::Moment;
use crate::core::identity::StorageId;
use crate::core::quorum::message::Recipient;

/// This node's part in a change of voters.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct Reconfig {
    /// When this node stored the seal that is in force, or when it started, if that was later.
    pub(crate) sealed_at: Moment,
    /// When all vouchers that it gave before that will have run out.
    pub(crate) released: Moment,
    /// What each voter has said last: the newest view it has stored, and the seal that it certifies.
    pub(crate) heard: BTreeMap<StorageId, (Epoch, Option<Epoch>)>,
    /// When each voter has last said anything.
    pub(crate) heard_at: BTreeMap<StorageId, Duration>,
    /// When to repeat this node's own word.
    pub(crate) due: Option<Duration>,
    /// Since when a change, or the end of the attempt, could have been proposed.
    pub(crate) ripe: Option<Duration>,
    pub(crate) enlisting: Option<Candidates>,
    /// When the next voters were last asked whether they are there, and which have answered since.
    pub(crate) asked: Option<Duration>,
    pub(crate) present: BTreeSet<StorageId>,
}

/// The new voters, while they are being asked for their disks.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct Candidates {
    pub(crate) names: Names,
    pub(crate) found: Voters,
    pub(crate) until: Duration,
    /// The node that asked for the change, and the number of its request.
    pub(crate) asker: (Recipient, u64),
}

impl Reconfig {
    /// A seal is taken back if no change follows within this many voucher lengths.
    pub(crate) const PATIENCE: u32 = 20;
    /// In intervals: a next voter counts for the change if it has said so lately that it has the seal.
    pub(crate) const COUNTS: u32 = 5;
    /// In intervals: a next voter that has said nothing for so long, and is not heard, is lost. Each repeats its word every two.
    pub(crate) const LOST: u32 = 10;

    /// Begins with an electorate stored at `now`, when the vouchers given so far run out at `released`.
    pub(crate) fn new(now: Moment, released: Moment) -> Self {
        Self {
            sealed_at: now,
            released,
            heard: BTreeMap::new(),
            heard_at: BTreeMap::new(),
            due: None,
            ripe: None,
            enlisting: None,
            asked: None,
            present: BTreeSet::new(),
        }
    }

    pub(crate) fn due(&self) -> Option<Duration> {
        self.due
    }
}

impl Reconfig {
    /// Whether a voter has said anything since `then`.
    pub(crate) fn has_spoken_since(&self, voter: &StorageId, then: Duration) -> bool {
        self.heard_at.get(voter).is_some_and(|at| *at >= then)
    }

    /// Hashes how long this node must wait before it certifies a seal, if one is in force, and what has been heard of it.
    pub(crate) fn gist(&self, now: Moment, sealed: bool, into: &mut impl Hasher) {
        (sealed && !self.released.passed_on_both(now)).then(|| self.released.left(now)).hash(into);
        self.heard.hash(into);
    }
}
