//! The voters, and what they decide.

pub use crate::core::events::voter_health::{VoterCondition, VoterHealth};
pub use crate::core::quorum::hard_state::StorageState;
pub use crate::core::status::cluster_version::ClusterVersion;
pub use crate::core::types::quorum_status::QuorumStatus;
pub use crate::core::view::{
    Cause, Grant, LeaseLength, Suspension, Table, Tombstone, View, VoterConfig, Voters,
};
#[cfg(feature = "tokio")]
pub use crate::driver::OnEviction;
