//! The application's choice of whether an evicted node rejoins.

use super::error::StopReason;
use crate::core::{Node as Core, RejoinReason};

/// What a node does after the voters have declared it dead.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub enum OnEviction {
    /// The node rejoins automatically with a higher incarnation.
    #[default]
    Return,
    /// The node stops, and its operator decides what to do.
    Stop,
}

impl OnEviction {
    /// The reason to stop, if the node was evicted and must not rejoin.
    pub(super) fn reason_to_stop(self, core: &Core) -> Option<StopReason> {
        match (self, core.must_rejoin()?.why) {
            (Self::Stop, RejoinReason::Evicted { epoch }) => Some(StopReason::Evicted { epoch }),
            _ => None,
        }
    }
}
