//! Waits until other members have this node's key/value state: on request, and as the first step of
//! a graceful leave.

use super::Node;
use crate::core::events::event::Event;
use crate::core::membership::Removal;
use crate::core::state::{FlushOutcome, Flushed};
use crate::core::types::time::Now;

/// The newest versions of this node's state that its trusted neighbours are known to have.
struct Confirmed {
    by_half: u64,
    by_all: u64,
}

/// Flushing key/value [state](crate::state).
impl Node {
    /// Starts asking the neighbours whether they have this node's present state, and returns its
    /// version. [`flush_outcome`](Self::flush_outcome) tells when and how the flush has ended.
    pub fn flush_state(&mut self, now: Now) -> u64 {
        self.advance(now);
        let Some(replicator) = &mut self.state.replicator else { return 0 };
        let version = replicator.begin_flush(self.cx.now.boot);
        self.continue_flush();
        version
    }

    /// How the [flush](Self::flush_state) of `version` has ended. `None` while it waits.
    pub fn flush_outcome(&self, version: u64) -> Option<FlushOutcome> {
        self.state.flushed.outcome_of(version)
    }

    /// The version of this node's state that at least half of the neighbours that it trusts have
    /// confirmed, and at least one. The [only member](FlushOutcome::OnlyMember) of a cluster needs
    /// no confirmation. It changes only during a [flush](Self::flush_state).
    #[cfg_attr(feature = "internals", visibility::make(pub))]
    pub(in crate::core) fn flushed_state_version(&self) -> u64 {
        let Flushed { version, outcome } = self.state.flushed;
        if outcome == FlushOutcome::PeersLost { 0 } else { version }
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
        let leave_deadline = self.lifecycle.flush_deadline();
        let is_over = if version > 0
            && let Some(outcome) = self.outcome_without_peers()
        {
            self.state.flushed = Flushed { version, outcome };
            true
        } else {
            let Confirmed { by_half, by_all } = self.confirmed();
            self.state.flushed = Flushed { version: by_half, outcome: FlushOutcome::Copied };
            match leave_deadline {
                // Half of the neighbours are not enough here, because they may be leaving too.
                Some(until) => by_all >= version || self.cx.now.boot >= until,
                None => by_half >= version,
            }
        };
        if !is_over {
            return;
        }
        if let Some(replicator) = &mut self.state.replicator {
            replicator.end_flush();
        }
        if leave_deadline.is_some() {
            if self.flushed_state_version() < version {
                self.cx.events.push(Event::StateNotHandedOver { version });
            }
            self.depart();
        }
    }

    /// How a flush ends if there is nobody to wait for: no peer, and no seed that is yet to answer.
    fn outcome_without_peers(&self) -> Option<FlushOutcome> {
        let members = &self.membership.members;
        if members.len() > 1 {
            return None;
        }
        // Voters without a majority remove nobody, so the wait for listed peers needs a limit too.
        if self.membership.has_unreachable()
            && let Some(latest) = members.unreachable().newest()
        {
            let silence = self.cx.now.boot.saturating_sub(latest.since);
            return (silence >= self.cx.config.forget_after).then_some(FlushOutcome::PeersLost);
        }
        match self.membership.last_removal() {
            Some(Removal::Lost) => Some(FlushOutcome::PeersLost),
            Some(Removal::Left) => Some(FlushOutcome::OnlyMember),
            None if !self.is_ready() || self.seeds.has_other_than(self.record().addr) => None,
            None if self.state.has_lost_peers_in_rejoin => Some(FlushOutcome::PeersLost),
            None => Some(FlushOutcome::OnlyMember),
        }
    }

    /// Whether this process lists another member, or has lost the last ones without their leaving.
    pub(super) fn has_or_has_lost_peers(&self) -> bool {
        if self.membership.members.len() > 1 || self.membership.has_unreachable() {
            return true;
        }
        match self.membership.last_removal() {
            Some(removal) => removal == Removal::Lost,
            None => self.state.has_lost_peers_in_rejoin,
        }
    }

    fn confirmed(&self) -> Confirmed {
        let mut versions = Vec::new();
        for peer in self.detection.peers().iter() {
            if let Some(replicator) = &self.state.replicator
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
