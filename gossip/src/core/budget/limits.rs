//! The numbers of other components that an overload changes.

#[derive(Debug, Clone, Copy)]
pub(crate) struct Limits {
    /// How many further heartbeats must be missing before a neighbour is probed. In an overload,
    /// probing after each loss would use up the budget.
    pub(crate) heartbeats_before_probes: Option<u32>,
    /// How many rounds of probes do not wait for each other's replies. Four do not rule out heavy
    /// loss that has only just begun.
    pub(crate) overlapping_rounds: u32,
    /// Where the budget stretches the rounds, so many must fail before a suspicion, and only these
    /// ask relays. That gets around a burst of loss on one link.
    pub(crate) counted_rounds: Option<u32>,
    /// How many suspicions of a member are broadcast. The second takes its work away.
    pub(crate) broadcast_suspicions: u16,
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
        heartbeats_before_probes: None,
        overlapping_rounds: 8,
        counted_rounds: None,
        broadcast_suspicions: 2,
        unsure_intervals: 6,
        further_misses: 0,
        unrefuted_intervals: 6,
        check_relays: usize::MAX,
        backlog_transmits: usize::MAX,
    };

    /// Quick retries help against loss. Behind a queue, they would start the next overload.
    pub(super) const BEHIND_BOTTLENECK: Self = Self { overlapping_rounds: 0, ..Self::NORMAL };

    pub(crate) const OVERLOADED: Self = Self {
        heartbeats_before_probes: Some(3),
        overlapping_rounds: 0,
        counted_rounds: Some(8),
        broadcast_suspicions: 1,
        unsure_intervals: 150,
        further_misses: 2,
        unrefuted_intervals: 50,
        check_relays: 1,
        backlog_transmits: 5,
    };
}
