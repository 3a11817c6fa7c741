//! The names and paths that items had in earlier releases. Programs that use them keep compiling,
//! and nothing else uses them.
//!
//! They are hidden instead of deprecated, because a warning breaks programs that deny warnings. A
//! type that was renamed within a public module is re-exported at the end of that module, since a
//! path can only be defined there.

mod core_node;
#[cfg(feature = "tokio")]
mod handle;
mod quorum;
mod values;

pub use crate::clock::{Bounds, ClockOffset as Ahead, MemberClock, Order};
pub use crate::core::{DATAGRAM_MAX, InstanceId, Now};
#[cfg(feature = "seal")]
pub use crate::crypto as seal;
pub use crate::error::{
    BroadcastError as TellError, CommandError, ConfigError, IdError, MetadataError, SetError,
};
pub use crate::lease::{
    ClusterId, ClusterId as GenesisId, Denial, Epoch, Holder, LeaseName, LeaseState, LeaseWait,
};
pub use crate::member::{
    BootId, Link, MetadataChange, Pause, Refusal, StorageId, SuspicionReason, Version,
};
pub use crate::metrics::Counters;
#[cfg(feature = "stream")]
pub use crate::pool::ChangeStream;
#[cfg(feature = "tower")]
pub use crate::pool::Discover;
pub use crate::voters::{
    ClusterVersion, ClusterVersion as ViewLevel, QuorumStatus, QuorumStatus as Standing,
    StorageState, View, VoterCondition, VoterHealth as Votes,
};
#[cfg(feature = "tokio")]
pub use crate::{
    clock::{Clock, OnWrongClock},
    crypto::KeysInUse,
    error::{
        HandoverError, KeyFileError, NodeError, StartError, StopReason, Stopped, StorageError,
    },
    exit::Handover,
    handle::LeaveOutcome as Farewell,
    lease::{Expired, HolderWatch, Lease, Permit},
    member::HeldOpinion,
    pool::{Changes, PoolBuilder},
    voters::OnEviction,
};
