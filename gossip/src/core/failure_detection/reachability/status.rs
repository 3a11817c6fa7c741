//! The one rule that says whether a member counts as reachable, and why.

use crate::core::types::opinion::Opinion;

/// All that this node has for and against one member.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Evidence {
    /// Its process has ended, by an exit notice or by refusals.
    pub(crate) has_ended: bool,
    /// It says that it is partially connected, and is known to run.
    pub(crate) is_partial: bool,
    /// This node says so of itself, and a probe has reached the member since others accused it.
    pub(crate) is_excused: bool,
    /// In a partial partition: whether the direct link works.
    pub(crate) link_works: Option<bool>,
    pub(crate) is_unreachable: bool,
    /// This node's opinion, if it observes the member and has heard it.
    pub(crate) opinion: Option<Opinion>,
    /// A relay has reached it lately.
    pub(crate) is_relayed: bool,
    /// It was doubted or should have been heard, or no gossip reaches this node.
    pub(crate) needs_reply: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Status {
    /// It runs, and its accusers only have bad links to it. Its own heartbeats still count.
    Reached(Option<Opinion>),
    /// It has failed a check, or is on the other side of a partial partition.
    NotReached,
    /// Its heartbeats decide, and its accusers.
    Observed(Opinion),
    /// It takes no work until it has answered.
    Unconfirmed,
    /// Only its accusers decide.
    Unobserved,
}

impl Status {
    /// The strongest evidence decides: what the member says of itself, then this node's probes, and
    /// then heartbeats.
    pub(crate) fn of(evidence: Evidence) -> Self {
        if !evidence.has_ended {
            if evidence.is_partial {
                // Its observers keep changing their minds. Pools agree if none heeds them.
                return Self::Reached(None);
            }
            if evidence.is_excused {
                // This node's own opinions only show its bad links.
                return Self::Unobserved;
            }
            if evidence.link_works == Some(true) {
                return Self::Reached(evidence.opinion);
            }
        }
        if evidence.link_works == Some(false) || evidence.is_unreachable {
            return Self::NotReached;
        }
        match evidence.opinion {
            Some(opinion) => Self::Observed(opinion),
            None if evidence.needs_reply && !evidence.is_relayed => Self::Unconfirmed,
            None => Self::Unobserved,
        }
    }

    /// The value for [`Member::opinion`](crate::Member::opinion).
    pub(crate) fn opinion(self) -> Option<Opinion> {
        match self {
            Self::Reached(opinion) => opinion,
            Self::NotReached => Some(Opinion::Suspect),
            Self::Observed(opinion) => Some(opinion),
            Self::Unconfirmed => Some(Opinion::Unsure),
            Self::Unobserved => None,
        }
    }
}
