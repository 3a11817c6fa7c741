//! What a node reports to its user: events, counters and the health of the voters.

pub(crate) mod counters;
pub(crate) mod event;
pub(crate) mod votes;
