//! How well the voters are, in words that events, queries and lines share.

use std::fmt;

use crate::core::types::identity::NodeId;
use crate::core::view::GenesisId;

/// How one voter is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum VoterCondition {
    /// It is heard, and can vote.
    Well,
    /// It is not heard.
    Silent,
    /// The node of this name runs from another disk than the one that votes. It has no vote until `change_voters` gives it one,
    /// with the same names as before.
    DiskLost,
    /// It is heard, but its disk does not take its promises, so it neither votes nor vouches.
    DiskFailed,
}

/// How well the voters are, as far as this node can tell.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Votes {
    /// The history that they decide.
    pub genesis: GenesisId,
    /// All voters, sorted by name.
    pub voters: Vec<(NodeId, VoterCondition)>,
}

impl Votes {
    /// How many more voters may fail before nothing can be decided. `None` if nothing can be decided now.
    pub fn may_fail(&self) -> Option<usize> {
        self.count(VoterCondition::Well).checked_sub(self.voters.len() / 2 + 1)
    }

    /// Whether nothing can ever be decided again: most of the disks that vote are lost.
    pub fn is_lost(&self) -> bool {
        2 * (self.voters.len() - self.count(VoterCondition::DiskLost)) <= self.voters.len()
    }

    /// Whether all voters are well.
    pub fn all_well(&self) -> bool {
        self.count(VoterCondition::Well) == self.voters.len()
    }

    pub(crate) fn count(&self, condition: VoterCondition) -> usize {
        self.voters.iter().filter(|(_, of)| *of == condition).count()
    }

    fn names(&self, condition: VoterCondition) -> String {
        let of = self.voters.iter().filter(|(_, of)| *of == condition);
        // Others have chosen these names, and people read them in terminals.
        of.map(|(id, _)| id.as_str().escape_debug().to_string()).collect::<Vec<_>>().join(", ")
    }
}

/// In words, with what to do.
impl fmt::Display for Votes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        use VoterCondition::{DiskFailed, DiskLost, Silent};
        if self.all_well() {
            return f.write_str("all voters are well");
        }
        for (condition, what) in [
            (Silent, "not heard"),
            (
                DiskFailed,
                "heard, but without a disk that takes promises: free some space or replace the disk, and restart",
            ),
            (DiskLost, "running from another disk than the one that votes"),
        ] {
            if self.count(condition) > 0 {
                write!(f, "{}: {what}; ", self.names(condition))?;
            }
        }
        match self.may_fail() {
            _ if self.is_lost() => write!(
                f,
                "most disks that decided history {} are lost, so nothing can be decided in it any more: put the disks back, or \
                 start all nodes with abandon_history, which gives up its leases, tokens and record of the dead",
                self.genesis
            ),
            None => f.write_str(
                "nothing can be decided, and no lease is granted, before a majority of the voters is back",
            ),
            Some(_) if self.count(DiskLost) > 0 => {
                f.write_str("change_voters, with the same names as before, gives the new disk its vote")
            }
            Some(0) => f.write_str("no other voter may fail"),
            Some(1) => f.write_str("one more may fail"),
            Some(more) => write!(f, "{more} more may fail"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_wrong_and_what_may_still_go_wrong_is_said_in_words() {
        use VoterCondition::{DiskLost, Silent, Well};
        let said = |conditions: &[VoterCondition]| {
            let named = |(at, condition): (usize, &VoterCondition)| {
                (NodeId::new(format!("n{at}")).expect("a name"), *condition)
            };
            let voters = conditions.iter().enumerate().map(named).collect();
            Votes { genesis: GenesisId(7), voters }.to_string()
        };
        assert_eq!(said(&[Well, Well, Well]), "all voters are well");
        assert_eq!(said(&[Well, Well, Silent]), "n2: not heard; no other voter may fail");
        assert_eq!(said(&[Well, Well, Well, Well, Silent]), "n4: not heard; one more may fail");
        assert!(said(&[Well, Silent, Silent]).ends_with("before a majority of the voters is back"));
        assert!(said(&[Well, Well, DiskLost]).ends_with("gives the new disk its vote"));
        assert!(said(&[Well, DiskLost, DiskLost]).contains("history 0000000000000007 are lost"));
    }
}
