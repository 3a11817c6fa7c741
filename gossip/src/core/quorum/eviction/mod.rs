//! Suspension, restoration and eviction.

mod certificates;
mod observer_poll;
mod state;
mod suspicion;
mod tally;

pub(crate) use state::{Case, Cases};
pub(crate) use tally::{Inquiries, Inquiry};
