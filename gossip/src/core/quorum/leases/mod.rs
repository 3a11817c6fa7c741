//! Leases and other requests to the voters.

mod holder;
mod queue;
mod queue_state;
mod state;
mod waiters;

pub(crate) use queue_state::{Request, RequestQueue};
pub use state::Wanted;
pub(crate) use state::{Leases, PendingRequest};
