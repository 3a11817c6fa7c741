//! All that the driver, the handle, the metrics and the test network may use of the core beyond its
//! public API.
//!
//! The methods here ask questions and give commands. None returns a component of the core, and all
//! other methods of `Node` that are not public are visible only within the core. Before you add a
//! method, see whether one of these answers the same question.

mod gauges;
mod leases;
#[cfg(feature = "tokio")]
mod members;
mod process;
#[cfg(feature = "tokio")]
mod sockets;

#[cfg(feature = "tokio")]
pub(crate) use self::for_tokio::*;
pub(crate) use self::gauges::Gauges;
pub(crate) use self::leases::Standing;
pub use crate::core::events::counters::Counters;
pub(crate) use crate::core::events::voter_health::VoterCondition;
pub(crate) use crate::core::exports::{StorageState, state};
pub(crate) use crate::core::types::exclusion::Exclusion;
pub(crate) use crate::core::types::quorum_status::QuorumStatus;

#[cfg(feature = "tokio")]
mod for_tokio {
    pub(crate) use super::members::Presence;
    pub(crate) use super::process::Process;
    pub(crate) use super::sockets::{JoinReply, Urgency};
    pub(crate) use crate::core::clock_estimation::offset::READ_TIME_MAX_US;
    pub(crate) use crate::core::clocks::{Bounds, Clock, ClockOffset, MemberClock};
    pub(crate) use crate::core::consensus::paxos::{Acceptor, Ballot};
    pub(crate) use crate::core::consensus::quorum::{Durable, LEASES_MAX, Wanted};
    pub(crate) use crate::core::context::is_same_addr;
    #[cfg(feature = "testing")]
    pub(crate) use crate::core::context::rng::Rng;
    pub(crate) use crate::core::crypto::sealer::Counts;
    pub(crate) use crate::core::crypto::{Entry, Keys, KeysError, Sealer};
    pub(crate) use crate::core::events::event::Refusal;
    pub(crate) use crate::core::exports::pool;
    pub(crate) use crate::core::lifecycle::own_address::Claim;
    pub(crate) use crate::core::node::handover::Handover;
    pub(crate) use crate::core::node::holder::{Holder, LeaseWait};
    pub(crate) use crate::core::state::Flushed;
    pub(crate) use crate::core::types::ending::Ending;
    pub(crate) use crate::core::types::identity::{Identity, Incarnation, NodeId, StorageId};
    pub(crate) use crate::core::types::opinion::{Opinion, SuspicionReason};
    pub(crate) use crate::core::types::quorum_status::{Denial, LeaseState};
    pub(crate) use crate::core::types::time::Moment;
    pub(crate) use crate::core::types::view::{
        ClusterId, Delta, Epoch, InitialVoters, LeaseLength, LeaseName, Setting, Subject, View,
    };
    pub(crate) use crate::core::voting::status::currency::VoterContact;
    pub(crate) use crate::core::voting::verdict_requests::REQUESTS_MAX;
}
