//! Waits until other members have this node's key/value state: on request, and as the first step of
//! a graceful leave.

use super::Node;
use super::state::SINCE;
use crate::core::events::event::Event;
use crate::core::types::time::Now;

/// The newest versions of this node's state that its trusted neighbours are known to have.
struct Confirmed {
    by_half: u64,
    by_all: u64,
}

/// Flushing key/value [state](crate::state).
impl Node {
    /// Starts asking the neighbours whether they have this node's present state, and returns its
    /// version. The flush is complete once [`flushed_state_version`](Self::flushed_state_version)
    /// has reached that.
    pub fn flush_state(&mut self, now: Now) -> u64 {
        self.advance(now);
        let Some(replicator) = &mut self.state.replicator else { return 0 };
        let version = replicator.begin_flush(self.cx.now.boot);
        self.continue_flush();
        version
    }

    /// The version of this node's state that at least half of the neighbours that it trusts have
    /// confirmed, and at least one. The only member of a cluster needs no confirmation. It changes
    /// only during a [flush](Self::flush_state).
    pub fn flushed_state_version(&self) -> u64 {
        self.state.flushed
    }

    /// Whether this node has ever written.
    pub(super) fn has_own_state(&self) -> bool {
        self.state().is_some_and(|all| all.of(&self.cx.identity.id).is_some())
    }

    /// Ends a flush that is complete, and continues the leave that has waited for it.
    pub(super) fn continue_flush(&mut self) {
        let Some(version) = self.state.replicator.as_ref().and_then(|state| state.flushing())
        else {
            return;
        };
        let Confirmed { by_half, by_all } = self.confirmed(version);
        self.state.flushed = by_half;
        let leave_deadline = self.lifecycle.flush_deadline();
        let is_over = match leave_deadline {
            // Half of the neighbours are not enough here, because they may be leaving too.
            Some(until) => by_all >= version || self.cx.now.boot >= until,
            None => by_half >= version,
        };
        if !is_over {
            return;
        }
        if let Some(replicator) = &mut self.state.replicator {
            replicator.end_flush();
        }
        if leave_deadline.is_some() {
            if by_half < version {
                self.cx.events.push(Event::StateNotHandedOver { version });
            }
            self.depart();
        }
    }

    fn confirmed(&self, awaited: u64) -> Confirmed {
        let is_alone = self.is_ready()
            && self.membership.members.len() == 1
            && !self.membership.has_unreachable();
        if is_alone {
            return Confirmed { by_half: awaited, by_all: awaited };
        }
        let mut versions = Vec::new();
        for peer in self.detection.peers().iter() {
            if let Some(replicator) = &self.state.replicator
                && peer.reads >= SINCE
                && peer.is_trusted()
            {
                versions.push(replicator.confirmed_by(peer.instance));
            }
        }
        versions.sort_unstable();
        Confirmed {
            by_half: versions.get(versions.len() / 2).copied().unwrap_or(0),
            by_all: versions.first().copied().unwrap_or(0),
        }
    }
}
