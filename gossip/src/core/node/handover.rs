//! Continuing an incarnation in another process, so that its leases survive an upgrade (H1).
//!
//! To the other nodes this is a pause of one process. For that to be true, the next process gets
//! every counter that must not repeat within an incarnation, and the vouchers with their original
//! expiry. It learns the members anew, and a voter waits as after any start before it certifies
//! anything (V3).

use serde::{Deserialize, Serialize};

use super::{Node, Setup};
use crate::core::consensus::quorum::{QuorumHandover, View};
use crate::core::types::identity::{Identity, StorageId, Version};
use crate::core::types::time::Now;

/// The volatile state with which another process continues a node's incarnation. Made by
/// [`Node::handover`].
///
/// **Use it at most once.** Two nodes that continue from the same state would repeat heartbeat
/// numbers and ballots.
#[derive(Debug, Serialize, Deserialize)]
pub struct Handover {
    pub(super) identity: Identity,
    pub(super) record_version: Version,
    pub(super) opinions_version: Option<Version>,
    pub(super) heartbeat_seq: u64,
    pub(super) broadcast_seq: u32,
    /// The latest change number of key/value state and the version of the node's own, if it had
    /// any. The keys are not handed over.
    pub(super) state: Option<(u64, u64)>,
    pub(super) quorum: QuorumHandover,
}

impl Handover {
    /// The identity that the next node must have.
    pub fn identity(&self) -> &Identity {
        &self.identity
    }

    /// Whether a node whose storage holds this view can continue. A node without storage needs
    /// none.
    pub fn continues_from(&self, stored: Option<&View>) -> bool {
        let view = if self.has_storage() { stored } else { Some(&*self.quorum.view) };
        view.is_some_and(|view| self.quorum.continues_in(view, &self.identity))
    }

    fn has_storage(&self) -> bool {
        self.identity.storage != StorageId::default()
    }
}

/// Handing over.
impl Node {
    /// Creates a node that continues the incarnation of another, and holds its leases until its
    /// vouchers run out or are renewed.
    ///
    /// `now` must come from the same clocks as before. Returns `None` if `setup` has another
    /// [identity](Handover::identity), abandons the cluster, or has storage that the node [cannot
    /// continue from](Handover::continues_from). Then start a new incarnation.
    #[cfg_attr(feature = "internals", visibility::make(pub))]
    pub(in crate::core) fn take_over(
        now: Now,
        mut setup: Setup,
        handover: Handover,
    ) -> Option<Self> {
        if setup.identity != handover.identity
            || setup.config.abandoned == Some(handover.quorum.view.cluster_id)
            || !handover.continues_from(setup.durable.view.as_deref())
        {
            return None;
        }
        // A node without storage has no other source for its view.
        if !handover.has_storage() {
            setup.durable.view = Some(handover.quorum.view.clone());
        }
        let mut node = Self::new(now, setup);
        node.detection.schedule.continue_after(handover.heartbeat_seq);
        node.broadcasts.continue_from(handover.broadcast_seq);
        if let Some(counters) = handover.state {
            node.continue_state_after(counters);
        }
        // Both get the next version, which replaces what the previous process has published.
        node.membership.rewrite(&mut node.cx, |record| record.version = handover.record_version);
        if let Some(version) = handover.opinions_version {
            node.detection.exceed(version);
            node.publish_opinions();
        }
        node.voting.take_over(handover.quorum);
        node.drain_voting();
        Some(node)
    }
}
