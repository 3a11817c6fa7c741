//! Vouchers, given and received.

mod given;
mod received;
mod standing;
mod state;

pub use given::Vouching;
pub use received::Vouched;
pub(crate) use state::StandingState;
