//! The health of the voters, as used in events, queries and reports.

use std::fmt;

use crate::core::types::identity::NodeId;
use crate::core::types::view::ClusterId;

pub(crate) const OTHER_HISTORY_CAUSE: &str =
    "because a voter was restored from a backup or a snapshot";
pub(crate) const OTHER_HISTORY_ADVICE: &str = "stop the process, empty its data directory, and start \
     it again; if it was a voter, then name the same voters again (change_voters, or `gossipd voters \
     NAMES`)";

/// The health of one voter.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum VoterCondition {
    /// Healthy: the voter is reachable and can vote.
    Healthy,
    /// This node does not hear from the voter, or lacks its voucher and cannot tell why.
    Silent,
    /// Storage lost: the node has a new storage id. Calling `change_voters` with the same names
    /// restores its vote.
    DiskLost,
    /// Storage failed: the voter is reachable but cannot persist its state, so it neither votes nor
    /// vouches.
    DiskFailed,
    /// The voter's history of decisions is not this node's, because a voter was restored from a
    /// backup. For this node itself: its history is not that of most voters.
    OtherHistory,
}

/// The health of the voters, as this node sees it.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct VoterHealth {
    /// The cluster id.
    pub cluster_id: ClusterId,
    /// All voters, sorted by name.
    pub voters: Vec<(NodeId, VoterCondition)>,
}

impl VoterHealth {
    /// How many more voters may fail without losing the majority. `None` if the majority is already
    /// lost.
    pub fn may_fail(&self) -> Option<usize> {
        self.count(VoterCondition::Healthy).checked_sub(self.voters.len() / 2 + 1)
    }

    /// Whether the majority is lost permanently, because at least half of the voters have lost
    /// their storage.
    pub fn is_lost(&self) -> bool {
        2 * (self.voters.len() - self.count(VoterCondition::DiskLost)) <= self.voters.len()
    }

    /// Whether all voters are healthy.
    pub fn all_well(&self) -> bool {
        self.count(VoterCondition::Healthy) == self.voters.len()
    }

    pub(crate) fn count(&self, condition: VoterCondition) -> usize {
        self.voters.iter().filter(|(_, of)| *of == condition).count()
    }

    fn names(&self, condition: VoterCondition) -> String {
        let of = self.voters.iter().filter(|(_, of)| *of == condition);
        // The names come from the network and are shown in terminals, so escape them.
        of.map(|(id, _)| id.as_str().escape_debug().to_string()).collect::<Vec<_>>().join(", ")
    }
}

/// Describes each fault and its remedy.
impl fmt::Display for VoterHealth {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        use VoterCondition::{DiskFailed, DiskLost, OtherHistory, Silent};
        if self.all_well() {
            return f.write_str("all voters are well");
        }
        if 2 * self.count(OtherHistory) > self.voters.len() {
            return write!(
                f,
                "this node has another history of decisions than most voters, {OTHER_HISTORY_CAUSE}: \
                 {OTHER_HISTORY_ADVICE}"
            );
        }
        for (condition, what) in [
            (Silent, "not heard"),
            (
                DiskFailed,
                "reachable, but cannot write its state: see its log, and free some space or file \
                 descriptors, or replace the disk",
            ),
            (DiskLost, "has no vote, because its data directory has changed"),
        ] {
            if self.count(condition) > 0 {
                write!(f, "{}: {what}; ", self.names(condition))?;
            }
        }
        if self.count(OtherHistory) > 0 {
            let names = self.names(OtherHistory);
            write!(f, "{names}: has another history of decisions, {OTHER_HISTORY_CAUSE}; ")?;
        }
        match self.may_fail() {
            Some(_) if self.count(OtherHistory) > 0 => {
                write!(f, "on that node, {OTHER_HISTORY_ADVICE}")
            }
            _ if self.is_lost() => write!(
                f,
                "the voters of cluster {} have lost too many data directories to decide anything: \
                 reattach the original disks, or start all nodes with abandon_history, which \
                 discards the cluster's leases, tokens and tombstones",
                self.cluster_id
            ),
            None => f.write_str(
                "nothing can be decided, and no lease is granted, before a majority of the voters \
                 is back",
            ),
            Some(_) if self.count(DiskLost) > 0 => {
                f.write_str("change_voters, with the same names as before, restores the vote")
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
    fn display_names_the_faults_and_the_remaining_tolerance() {
        use VoterCondition::{DiskLost, Healthy, Silent};
        let text = |conditions: &[VoterCondition]| {
            let named = |(at, condition): (usize, &VoterCondition)| {
                (NodeId::new(format!("n{at}")).expect("a name"), *condition)
            };
            let voters = conditions.iter().enumerate().map(named).collect();
            VoterHealth { cluster_id: ClusterId(7), voters }.to_string()
        };
        assert_eq!(text(&[Healthy, Healthy, Healthy]), "all voters are well");
        assert_eq!(text(&[Healthy, Healthy, Silent]), "n2: not heard; no other voter may fail");
        assert_eq!(
            text(&[Healthy, Healthy, Healthy, Healthy, Silent]),
            "n4: not heard; one more may fail"
        );
        assert!(
            text(&[Healthy, Silent, Silent]).ends_with("before a majority of the voters is back")
        );
        assert!(text(&[Healthy, Healthy, DiskLost]).ends_with("restores the vote"));
        assert!(
            text(&[Healthy, DiskLost, DiskLost]).contains("cluster 0000000000000007 have lost")
        );
    }
}
