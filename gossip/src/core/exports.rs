//! The plain types that the core's components define for other modules of the crate: for the public
//! modules that re-export them, and for the settings, the wire format and the output.

pub use super::clocks::{Bounds, ClockOffset, MemberClock, Order};
pub use super::consensus::paxos::{Ballot, RegisterMessage, Round};
pub use super::consensus::quorum::{Envelope, Message, StorageState};
pub(crate) use super::consensus::quorum::{LeaseConstraints, Settings};
#[cfg(feature = "crypto")]
pub use super::crypto::{Entry, Keys, KeysError, Sealer};
pub use super::failure_detection::heartbeats::DetectorReading;
pub use super::node::holder::{Holder, LeaseWait};
pub use super::node::member::{Link, Member};
pub use super::voting::status::cluster_version::ClusterVersion;

pub(crate) mod pool {
    pub use crate::core::pool::{Change, Filter, HOLD_DEFAULT, Peer, Snapshot, Tracker};
}

pub(crate) mod record {
    pub use crate::core::consensus::quorum::record::INITIAL_RECORD;
    #[cfg(feature = "internals")]
    pub use crate::core::consensus::quorum::record::{Claim, Record, RecordError, Registration};
}

pub(crate) mod state {
    pub use crate::core::state::{
        Batch, Change, Cursor, FlushOutcome, KEY_MAX, KEY_OVERHEAD, MemberState, Snapshot, Stats,
        Status, VALUE_MAX, WriteError,
    };
}
