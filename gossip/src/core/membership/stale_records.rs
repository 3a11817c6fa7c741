//! After a long pause, a node passes on only the records of members that it has heard of since.
//!
//! It still takes members for reachable that the others have forgotten meanwhile. A node that has
//! joined since has no tombstones, and would list them again.

use std::collections::BTreeSet;
use std::time::Duration;

use crate::core::context::Context;
use crate::core::types::identity::Key;

/// A shorter pause is about as long as the news of a crash takes anyway.
const PAUSE_MIN_INTERVALS: u32 = 10;
/// What arrives this soon after a pause may have waited in the socket since its start. A driver
/// empties the socket in far less.
const BACKLOG_INTERVALS: u32 = 2;
/// For how long records are held back. Anti-entropy has found the missing members by then, even
/// after its longest grace period and backoff.
const HELD_INTERVALS: u32 = 300;

#[derive(Debug, Clone, Default)]
pub(crate) struct StaleRecords {
    /// When the pause ended, for as long as records are held back.
    resumed: Option<Duration>,
    /// This node, and the members that it has heard of since.
    confirmed: BTreeSet<Key>,
}

impl StaleRecords {
    pub(super) fn handle_local_pause(&mut self, cx: &Context, length: Duration) {
        if length >= PAUSE_MIN_INTERVALS * cx.config.interval {
            *self = Self { resumed: Some(cx.now.boot), confirmed: BTreeSet::from([cx.key]) };
        }
    }

    /// Runs once per interval.
    pub(crate) fn tick(&mut self, cx: &Context) {
        if self.resumed.is_some_and(|at| cx.now.boot >= at + HELD_INTERVALS * cx.config.interval) {
            *self = Self::default();
        }
    }

    /// Whether any record may be held back.
    pub(crate) fn is_active(&self) -> bool {
        self.resumed.is_some()
    }

    /// Notes a datagram from a member, or its record from another node.
    pub(crate) fn confirm(&mut self, cx: &Context, key: Key) {
        if let Some(resumed) = self.resumed
            && cx.now.boot >= resumed + BACKLOG_INTERVALS * cx.config.interval
            && self.confirmed.len() < cx.config.members_max
        {
            self.confirmed.insert(key);
        }
    }

    /// Whether a member's record is held back.
    pub(crate) fn contains(&self, key: Key) -> bool {
        self.is_active() && !self.confirmed.contains(&key)
    }
}
