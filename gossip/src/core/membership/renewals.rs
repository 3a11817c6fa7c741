//! Which partially connected members have renewed their records lately.
//!
//! Whether a node finds a relay to such a member is a matter of chance, so some mark it as
//! unreachable and others do not. Its renewals get to all of them, and show that it runs.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::core::context::Context;
use crate::core::types::identity::Key;

/// The time between two renewals.
pub(crate) const RENEWAL_INTERVALS: u32 = 20;
/// For how long one counts. With less, a slow dissemination would remove a running member. With
/// more, a crashed one stays for longer in the pools that cannot spare it.
const VALID_INTERVALS: u32 = 4 * RENEWAL_INTERVALS;

/// When the last renewal of each member expires.
#[derive(Debug, Clone, Default)]
pub(crate) struct Renewals(BTreeMap<Key, Duration>);

impl Renewals {
    /// The member's interval may be `slowness` times this node's.
    pub(crate) fn note(&mut self, cx: &Context, key: Key, slowness: u32) {
        self.0.insert(key, cx.now.boot + VALID_INTERVALS * cx.config.interval * slowness);
    }

    pub(crate) fn expire(&mut self, cx: &mut Context) {
        let before = self.0.len();
        self.0.retain(|_, expires| cx.now.boot < *expires);
        if self.0.len() != before {
            cx.note_change();
        }
    }

    pub(crate) fn has(&self, key: Key) -> bool {
        self.0.contains_key(&key)
    }
}
