//! Ballots, and the Paxos messages that voters exchange.

use serde::{Deserialize, Serialize};

use crate::core::types::identity::{Incarnation, StorageId};
use crate::core::types::view::Delta;

/// One attempt to decide a view. Ballots are ordered, and unique because each has its proposer's
/// storage id and incarnation (P1).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Ballot {
    /// The round, which is higher than any that the proposer has seen.
    pub round: Round,
    /// The storage id of the proposer.
    pub proposer: StorageId,
    /// The incarnation of the proposer.
    pub incarnation: Incarnation,
}

/// The round of a ballot, at most 2³².
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Serialize, Deserialize,
)]
#[serde(try_from = "u64", into = "u64")]
pub struct Round(u64);

impl Round {
    /// The highest round. It is far above what retries reach, and leaves room for 2¹⁶ of the
    /// largest steps.
    const MAX: u64 = 1 << 32;

    /// The next round. `None` at the end of the range.
    #[must_use]
    pub fn next(self) -> Option<Self> {
        Self::try_from(self.0 + 1).ok()
    }

    /// The largest increase of the round that is accepted in one step, so that one corrupt number
    /// cannot exhaust the range. With a much smaller step, a voter that was down for days would
    /// need many ballots to catch up (P1).
    const JUMP_MAX: u64 = 1 << 16;

    /// Whether this round is so far above `known` that it is probably an error.
    pub fn is_absurd_after(self, known: Self) -> bool {
        self.0 > known.0 + Self::JUMP_MAX
    }

    /// This round, moved towards a higher round `heard` by at most 2¹⁶.
    ///
    /// A voter that missed days of ballots catches up in a few steps, while one corrupt number uses
    /// only a small part of the range.
    #[must_use]
    pub fn towards(self, heard: Self) -> Self {
        self.max(Self(heard.0.min(self.0 + Self::JUMP_MAX)))
    }
}

impl TryFrom<u64> for Round {
    type Error = &'static str;

    fn try_from(value: u64) -> Result<Self, Self::Error> {
        if value <= Self::MAX { Ok(Self(value)) } else { Err("round above 2^32") }
    }
}

impl From<Round> for u64 {
    fn from(round: Round) -> u64 {
        round.0
    }
}

/// The Paxos messages that decide one view.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum RegisterMessage {
    /// Phase 1: asks an acceptor to promise to accept no lower ballot, and to report what it has
    /// accepted.
    Prepare {
        /// The ballot.
        ballot: Ballot,
    },
    /// The positive reply to `Prepare`.
    Promise {
        /// The ballot that is promised.
        ballot: Ballot,
        /// The value that was accepted in the highest ballot so far, and that ballot.
        accepted: Option<(Ballot, Delta)>,
    },
    /// Phase 2: asks an acceptor to accept this value.
    Accept {
        /// The ballot.
        ballot: Ballot,
        /// The value of the ballot.
        delta: Delta,
    },
    /// The positive reply to `Accept`.
    Accepted {
        /// The ballot whose value was accepted.
        ballot: Ballot,
    },
    /// A nack, the negative reply to `Prepare` or `Accept`: the acceptor has promised a higher
    /// ballot.
    Nack {
        /// The ballot that was rejected.
        ballot: Ballot,
        /// The ballot that was promised.
        promised: Ballot,
    },
}
