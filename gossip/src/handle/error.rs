//! The error of requests to a running node.

use std::sync::Arc;

use crate::error::{
    BroadcastError, CommandError, ConfigError, IdError, KeyFileError, MetadataError, SetError,
    StartError, Stopped,
};
use crate::input_error::shown_as_messages;
use crate::lease::{Denial, LeaseName};
use crate::state::WriteError;

/// Why a node rejected a request.
#[derive(Clone, thiserror::Error)]
#[non_exhaustive]
pub enum NodeError {
    /// The metadata exceeds a limit. Nothing was changed.
    #[error(transparent)]
    Metadata(#[from] MetadataError),
    /// The lease length does not fit this node's configuration. Nothing was changed.
    #[error(transparent)]
    Config(#[from] ConfigError),
    /// The node is leaving, has left or was superseded by a later start, or the command is invalid.
    #[error(transparent)]
    Command(#[from] CommandError),
    /// The key file was rejected. The node keeps its current keys.
    #[error(transparent)]
    Keys(#[from] KeyFileError),
    /// A seed is invalid: [`StartError::Seed`] or [`StartError::SeedFamily`]. The node keeps its
    /// current seeds.
    #[error(transparent)]
    Seed(Arc<StartError>),
    /// The broadcast exceeds a limit. Nothing was sent.
    #[error(transparent)]
    Broadcast(#[from] BroadcastError),
    /// The name of a lease or voter is invalid.
    #[error("this name cannot be used: {0}")]
    Name(#[from] IdError),
    /// This node already has a handle to the lease, or is waiting for one.
    #[error(
        "this node holds lease \"{lease}\" already, or asks for it: share that handle, or release \
         it first"
    )]
    Held {
        /// The name of the lease.
        lease: LeaseName,
    },
    /// This node already holds or asks for as many leases as it may.
    #[error(
        "this node holds or asks for {max} leases already: release some, or cover several \
         resources with one lease"
    )]
    Leases {
        /// The maximum number of leases per node.
        max: usize,
    },
    /// The voters denied the lease.
    #[error("lease \"{lease}\" was denied: {reason}")]
    Denied {
        /// The name of the lease.
        lease: LeaseName,
        /// The reason for the denial.
        reason: Denial,
    },
    /// The lease was released by name, with [`Node::release`](crate::Node::release), before it was
    /// granted.
    #[error(
        "lease \"{lease}\" was released before it was granted: acquire it again if it is still \
         wanted"
    )]
    Released {
        /// The name of the lease.
        lease: LeaseName,
    },
    /// The write to the key/value state exceeds a limit, or the node is leaving. Nothing was
    /// written.
    #[error(transparent)]
    State(#[from] WriteError),
    /// No suspicion level can reach this threshold.
    #[error("the threshold is {threshold}: pass a finite number, such as 8")]
    Threshold {
        /// The value that was passed.
        threshold: f64,
    },
    /// The node no longer runs.
    #[error(transparent)]
    Stopped(#[from] Stopped),
}

/// Why [`State::flush`](crate::state::State::flush) could not confirm a copy of the node's state.
#[derive(Clone, thiserror::Error)]
pub enum FlushError {
    /// The node's last peers were declared dead or forgotten, or have been unreachable for
    /// [`forget_after`](crate::ConfigBuilder::forget_after). It keeps running, and keeps its state.
    #[error(
        "this node's last peers were lost without leaving, so no copy of its state is confirmed: \
         flush again once a member has joined"
    )]
    PeersLost,
    /// The node has stopped.
    #[error(transparent)]
    Stopped(#[from] Stopped),
}

shown_as_messages!(NodeError, FlushError);

impl From<SetError> for NodeError {
    fn from(error: SetError) -> Self {
        match error {
            SetError::Metadata(error) => Self::Metadata(error),
            SetError::Config(error) => Self::Config(error),
            SetError::Command(error) => Self::Command(error),
        }
    }
}
