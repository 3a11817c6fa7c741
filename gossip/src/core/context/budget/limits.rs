//! The numbers of other components that an overload changes.

#[derive(Debug, Clone, Copy)]
pub(crate) struct Limits {
    /// For how long after the first probe of its sweep a voter waits for reports, before it polls
    /// the observers. It is the time that the misses take. Polls cost ten times as much.
    pub(crate) unsure_intervals: u32,
    /// How many more probes of the sweep a member must miss. The voter's own link may have lost
    /// them, and each restoration would take a view.
    pub(crate) further_misses: u32,
    /// Without a majority, a member that two observers have reported is unreachable if no node
    /// refutes that for this long. In an overload, refutations wait for the budget at each hop.
    pub(crate) unrefuted_intervals: u32,
    /// The most relays that an observer asks in one round of a check.
    pub(crate) check_relays: usize,
    /// How often an update is sent at most, while many wait. If all nodes tell half of their ten
    /// neighbours, one in a thousand is left to anti-entropy.
    pub(crate) backlog_transmits: usize,
}

impl Limits {
    pub(super) const NORMAL: Self = Self {
        unsure_intervals: 6,
        further_misses: 0,
        unrefuted_intervals: 6,
        check_relays: usize::MAX,
        backlog_transmits: usize::MAX,
    };

    pub(super) const OVERLOADED: Self = Self {
        unsure_intervals: 150,
        further_misses: 2,
        unrefuted_intervals: 50,
        check_relays: 1,
        backlog_transmits: 5,
    };
}
