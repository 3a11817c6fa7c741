//! One node's part in the decisions and vouchers of a majority of voters.
//!
//! [`Quorum`] takes messages, time and the node's local [`Observations`]. It produces messages, adopted views and
//! events through one queue that waits for stable storage. It does no I/O, keeps no member list and forms no opinions
//! from heartbeats. Consensus on the next view is left to a [`Register`], which knows none of the rules here.
//!
//! | folder | subject | uses |
//! | --- | --- | --- |
//! | `bootstrap` | agreement on the initial voters | |
//! | `catchup` | fetching and serving decisions and snapshots | |
//! | `reconfig` | replacing voters through a joint configuration | |
//! | `store` | deciding views in an external store, in place of `bootstrap` and the [`Register`] | |
//! | `leases` | this node's leases and requests, and a voter's queue of requests | `catchup`, `reconfig` |
//! | `vouchers` | vouchers given and received, and when a holder steps down | `leases` |
//! | `eviction` | suspending, restoring and evicting nodes | `vouchers` |
//!
//! Each folder keeps its state private and shares only the `context`. `machine` owns the parts and routes input to
//! them, and `api` exposes their commands and queries.
//!
//! Comments cite the numbered rules (D, V, I, P, T, E, X) of `docs/protocol.md`, which also says why each is needed.

mod api;
mod bootstrap;
mod catchup;
mod context;
mod deferred;
mod earlier_names;
mod eviction;
mod exits;
mod handover;
mod hard_state;
mod inspect;
mod leases;
mod machine;
mod message;
mod observations;
mod output;
mod reconfig;
mod register;
mod settings;
mod store;
mod vouchers;
mod with_store;

pub use crate::core::types::standing::{Denial, LeaseState, Standing, Standing as QuorumStatus};
pub use crate::core::types::time::Moment;
pub use crate::core::view::{
    Cause, Delta, Electorate, Epoch, Founders, GONE_MAX, GenesisId, Gone, Grant, Inapplicable, LEASES_MAX,
    LeaseName, Names, SUSPENDED_MAX, Subject, Subjects, Suspension, Table, VOTERS_MAX, View, Voters,
    VouchFor, majority,
};
pub use crate::core::view::{
    Electorate as VoterConfig, GenesisId as ClusterId, Gone as Tombstone, VouchFor as LeaseLength,
};

pub(super) use handover::QuorumHandover;
pub use hard_state::{Durable, Journal, Journal as HardState, StorageState};
pub use inspect::Load;
pub use leases::holder::Wanted;
pub use machine::{Quorum, Start};
pub use message::{Envelope, Message, Recipient, Wish, Wish as RequestKind};
pub use observations::{Sighting, Sighting as Observation, Witness, Witness as Observations};
pub use output::{Output, Outputs};
pub use register::{Desk, Desk as RegisterContext, Register};
pub(crate) use settings::LeaseConstraints;
pub use settings::{Settings, lease_of};
pub(crate) use store::{Mismatch, Situation, StoreEngine, read_period, record};
pub use vouchers::{given::Vouching, received::Vouched};
