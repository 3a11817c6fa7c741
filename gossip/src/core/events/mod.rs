//! What a node reports to the application: events, counters and the health of the voters.

pub(crate) mod counters;
pub(crate) mod event;
pub(crate) mod voter_health;
