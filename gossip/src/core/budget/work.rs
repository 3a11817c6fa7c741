//! The kinds of traffic that can wait.

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Work {
    /// Probes of a silent neighbour that is not suspected yet.
    Probes,
    /// Checks of whether a member is reachable.
    Checks,
    /// Probes that tell a bad link from a crash.
    LinkTests,
    /// A voter's probes of members that it does not observe.
    Sweep,
    /// A voter's polls of a suspect's observers.
    Polls,
    /// Probes on behalf of other members.
    Relaying,
    /// First suspicions, failure reports and their refutations.
    Suspicions,
    /// The records of members that drain or have left.
    Departures,
    /// The other records and opinions that are piggybacked on heartbeats.
    Updates,
    AntiEntropy,
    /// Periodic join requests, and probes on behalf of nodes that want to rejoin.
    Joins,
}

impl Work {
    pub(super) const ALL: [Self; 11] = [
        Self::Probes,
        Self::Checks,
        Self::LinkTests,
        Self::Sweep,
        Self::Polls,
        Self::Relaying,
        Self::Suspicions,
        Self::Departures,
        Self::Updates,
        Self::AntiEntropy,
        Self::Joins,
    ];

    /// Its share of the budget while other kinds wait too. What corrects the pools gets more than
    /// what is only a fallback, or causes many replies.
    pub(super) fn weight(self) -> f64 {
        match self {
            Self::Probes | Self::Checks | Self::Sweep | Self::Relaying => 4.0,
            Self::Suspicions | Self::Departures | Self::Updates => 4.0,
            Self::LinkTests | Self::Polls | Self::AntiEntropy | Self::Joins => 1.0,
        }
    }

    /// Whether it probes all members on a schedule on which its results depend. Outside an overload
    /// it carries no debt into the next interval.
    pub(super) fn has_own_pace(self) -> bool {
        matches!(self, Self::Sweep | Self::LinkTests)
    }

    /// Whether the removal of a single member from the pools waits for it.
    pub(super) fn is_urgent(self) -> bool {
        matches!(
            self,
            Self::Probes | Self::Relaying | Self::Suspicions | Self::Polls | Self::Departures
        )
    }
}
