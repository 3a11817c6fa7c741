//! What a majority of voters decides and vouches for, as one node sees it.
//!
//! Lives here: the way from opinions to decisions, vouchers on both sides, leases, and the founding and changing of the
//! electorate. Flows in: messages, the passing of time, and the node's own observations ([`Witness`]). Flows out, through
//! one queue that waits for the disk: messages, adopted views, events. Never here: sockets, storage, members, heartbeats,
//! or how an opinion is formed. Consensus on the next view is left to the [`Register`], which knows nothing of all this.
//!
//! ```text
//! witness ─► cases ─┬─► wish ─► register ─► view ─► journal ─► adopted, events
//!                   │                         │
//! requests, seal ───┘      vouching ◄─────────┴─────────► vouched ─► standing, leases
//! ```
//!
//! `state` is what a node remembers, as plain data. `machine` owns it, takes input and gives output. The other files are
//! rules that act on the machine, one subject each: they import it, and it imports none of them. What there is to report, they
//! say in the user's own events. Those are plain data that all rooms share, and programs find them in [`Output`].
//!
//! Comments cite the numbered rules (D, V, I, P, T, E) of `docs/protocol.md`, which also says why each is needed.

mod bootstrap;
mod catchup;
mod deferred;
mod eviction;
mod handover;
mod hard_state;
mod inspect;
mod leases;
mod load;
mod machine;
mod message;
mod observations;
mod output;
mod reconfig;
mod register;
mod settings;
mod vouchers;

pub use super::chain::{
    Cause, Delta, Electorate, Epoch, Founders, GONE_MAX, GenesisId, Gone, Grant, Inapplicable, LEASES_MAX,
    LeaseName, Names, SUSPENDED_MAX, Subject, Subjects, Suspension, Table, VOTERS_MAX, View, Voters,
    VouchFor, majority,
};
pub use super::standing::{Denial, LeaseState, Standing};
pub use crate::core::clock::Moment;

pub(super) use handover::QuorumHandover;
pub use hard_state::{Durable, Journal, StorageState};
pub use leases::Wanted;
pub use load::Load;
pub use machine::{Quorum, Start};
pub use message::{Envelope, Message, Recipient, Wish};
pub use observations::{Sighting, Witness};
pub use output::{Output, Outputs};
pub use register::{Desk, Register};
pub(crate) use settings::Demands;
pub use settings::{Settings, lease_of};
pub use vouchers::{Vouched, Vouching};
