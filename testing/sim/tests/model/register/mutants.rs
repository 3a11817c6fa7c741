//! The mutants, each of which breaks one rule.

use super::properties::{S1, S9};

/// A broken rule.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mutant {
    /// A voter's promise is not on its disk.
    ForgetsPromise,
    /// A proposer ignores what was accepted before.
    DropsForced,
    /// A voter that has lost its disk votes as the same voter.
    Amnesiac,
    /// A proposer asks two voters to accept different values in one ballot.
    TwoValues,
    /// A restarted proposer reuses its ballots: they do not contain its incarnation, and it has
    /// forgotten them.
    SameIncarnation,
    /// A voter reports what it has promised and accepted before that is on its disk.
    Unwritten,
    /// A proposer takes its own acceptance for that of a majority.
    Alone,
}

impl Mutant {
    /// The property that the mutant violates.
    pub fn breaks(self) -> &'static str {
        if matches!(self, Self::Unwritten | Self::Alone) { S9 } else { S1 }
    }
}
