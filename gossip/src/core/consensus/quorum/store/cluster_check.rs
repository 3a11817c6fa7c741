//! Whether the store is that of the cluster which this node has joined (K8).
//!
//! A node learns its view over UDP, and a missing record looks the same whether it was deleted or
//! the node looks in the wrong place. Only a process that has seen the cluster id in this store
//! knows that it belongs there.

use std::time::Duration;

use crate::core::types::view::{ClusterId, View};

/// The longest time for which a node waits for the voters to write a deleted record again. Running
/// voters read ten times or more in that time. A longer wait would keep a misconfigured node
/// running (K8).
const WAIT_MAX: Duration = Duration::from_mins(1);

#[derive(Debug, Clone, Default)]
pub(super) struct ClusterCheck {
    /// The cluster id that this process has read in the store, or has drawn and written there.
    seen: Option<ClusterId>,
    /// Since when the store is known to lack the cluster id of this node's view.
    lacking_since: Option<Duration>,
}

/// Why a node cannot go on with its store.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Mismatch {
    /// The record had this node's cluster id, and now has this one.
    Replaced(ClusterId),
    /// The record has never had the cluster id of this node's view, which is this one.
    WrongStore(ClusterId),
}

impl ClusterCheck {
    /// Compares this node's view with that of the record, as of a request that was made at `sent`.
    pub(super) fn observe(
        &mut self,
        own: Option<&View>,
        stored: Option<&View>,
        sent: Duration,
        grace: Duration,
    ) -> Result<(), Mismatch> {
        let is_verified = self.may_write(own);
        match (own, stored) {
            (Some(own), Some(stored)) if own.cluster_id != stored.cluster_id && is_verified => {
                Err(Mismatch::Replaced(stored.cluster_id))
            }
            (Some(own), Some(stored)) if own.cluster_id != stored.cluster_id => {
                Err(Mismatch::WrongStore(own.cluster_id))
            }
            (_, Some(stored)) => {
                self.seen = Some(stored.cluster_id);
                self.lacking_since = None;
                Ok(())
            }
            (Some(own), None) if !is_verified => {
                let lacking_since = *self.lacking_since.get_or_insert(sent);
                let has_waited = sent >= lacking_since + grace.min(WAIT_MAX);
                // Voters with disks will never write a record.
                if has_waited || !own.epoch.is_from_store() {
                    return Err(Mismatch::WrongStore(own.cluster_id));
                }
                Ok(())
            }
            (_, None) => Ok(()),
        }
    }

    /// Whether a node with this view may write to the store.
    pub(super) fn may_write(&self, own: Option<&View>) -> bool {
        own.is_none_or(|own| self.seen == Some(own.cluster_id))
    }

    pub(super) fn lacking_since(&self) -> Option<Duration> {
        self.lacking_since
    }
}
