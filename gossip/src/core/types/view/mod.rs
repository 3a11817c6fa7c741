//! Views and deltas: the state that the voters replicate, as plain data.
//!
//! A cluster starts from its initial voters ([`InitialVoters`]). [`View::after`] applies a decided
//! [`Delta`] and gives the same next [`View`] on every node, or the reason why the delta is
//! invalid. This module does not deal with time, messages, opinions, or the evidence that a
//! proposer needs.

mod bounded_map;
mod delta;
mod epoch;
mod fencing_tokens;
mod in_touch;
mod initial_voters;
mod lease_length;
mod queries;
mod setting;
mod state;
mod stored;
mod voters;

pub(crate) use self::in_touch::InTouch;
pub use bounded_map::Table;
pub use delta::{Delta, LeaseName, Subject, Subjects};
pub use epoch::{ClusterId, Epoch};
pub use initial_voters::InitialVoters;
pub use lease_length::LeaseLength;
pub use setting::Setting;
pub use state::{
    Cause, Grant, Inapplicable, LEASES_MAX, SUSPENDED_MAX, Suspension, TOMBSTONES_MAX, Tombstone,
    View,
};
pub use voters::{Names, VOTERS_MAX, VoterConfig, Voters, majority};
