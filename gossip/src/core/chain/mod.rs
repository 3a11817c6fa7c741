//! The chain of views: what a majority has decided, as pure data.
//!
//! Lives here: the founders' list that a history begins with, the views, and the deltas between them. Flows in: a decided
//! [`Delta`]. Flows out: the next [`View`], the same on every node, or why that delta cannot follow. Never here: time,
//! messages, opinions, or who may propose what.

mod delta;
mod epoch;
mod initial_voters;
mod lease_length;
mod table;
mod view;
mod voters;

pub use delta::{Delta, LeaseName, Subject, Subjects};
pub use epoch::{Epoch, GenesisId};
pub use initial_voters::Founders;
pub use lease_length::VouchFor;
pub use table::Table;
pub use view::{Cause, GONE_MAX, Gone, Grant, Inapplicable, LEASES_MAX, SUSPENDED_MAX, Suspension, View};
pub use voters::{Electorate, Names, VOTERS_MAX, Voters, majority};
