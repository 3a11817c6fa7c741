//! Suspension, restoration and eviction.

mod certificates;
mod observer_poll;
mod state;
mod suspicion;
mod tally;

pub(crate) use state::{Eviction, SuspicionRound};
pub(crate) use tally::{ObserverPoll, ObserverPolls};
