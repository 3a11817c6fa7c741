//! Sending heartbeats: when, and to which address.

mod address_choice;
mod rounds;
pub(super) mod turns;
