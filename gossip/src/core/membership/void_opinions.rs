//! Drops opinions that have long been void, because they doubt no reachable member.
//!
//! Their withdrawal may never arrive, since anti-entropy ignores them. They would then count again
//! when an unreachable member is back.

use std::collections::BTreeMap;
use std::time::Duration;

use super::Membership;
use crate::core::context::Context;
use crate::core::types::identity::{Key, Version};

/// Void opinions are kept at least this long, so that they are not learnt again while they are
/// still being disseminated. A longer time makes it likelier that they count again when a member is
/// back.
const KEPT_INTERVALS: u32 = 50;

#[derive(Debug, Clone, Default)]
pub(super) struct VoidOpinions {
    /// The observers whose opinions were void at the last check, with their versions.
    versions: BTreeMap<Key, Version>,
    next_check: Duration,
}

impl Membership {
    /// Drops the opinions that were void at the previous check too. Called once per interval.
    pub(crate) fn drop_void_opinions(&mut self, cx: &mut Context) {
        if cx.now.boot < self.void.next_check {
            return;
        }
        self.void.next_check = cx.now.boot + KEPT_INTERVALS * cx.config.interval;
        let earlier = std::mem::take(&mut self.void.versions);
        let sets: Vec<_> = self.members.void_opinions(self.own).cloned().collect();
        for set in sets {
            if earlier.get(&set.observer) != Some(&set.version) {
                self.void.versions.insert(set.observer, set.version);
                continue;
            }
            self.members.replace_opinions(set.observer, None);
            for doubt in set.doubts.iter() {
                self.emit_doubt(cx, set.observer, Some(*doubt), None);
            }
            cx.note_change();
        }
    }
}
