//! The state that all parts of the quorum share: identity, settings, time, hard state and the
//! output queue.

use std::sync::Arc;
use std::time::Duration;

use super::exits::Exits;
use super::hard_state::HardState;
use super::message::{Message, Recipient};
use super::observations::Observations;
use super::output::{Output, Outputs};
use super::recovery::Recovery;
use super::settings::Settings;
use crate::core::context::rng::Rng;
use crate::core::events::event::Event;
use crate::core::types::identity::Identity;
use crate::core::types::time::Now;
use crate::core::types::view::{Epoch, View};

/// The rank delay in round trips: one each for the earlier voter's query and the two phases of its
/// ballot (D4). With fewer, voters compete. With more, a verdict is slower when the earlier voter
/// does not act.
const RANK_DELAY_ROUND_TRIPS: u32 = 3;
/// The longest rank delay, in ballot timeouts. One extreme round trip must not hold up the next
/// voter.
const RANK_DELAY_TIMEOUTS_MAX: u32 = 8;

#[derive(Debug, Clone)]
pub(super) struct Context {
    pub(super) identity: Identity,
    pub(super) settings: Settings,
    pub(super) now: Now,
    /// When this incarnation started.
    pub(super) started: Duration,
    pub(super) hard_state: HardState,
    /// The hashes of the stored view and of the newest one.
    pub(super) hash: u64,
    pub(super) newest_hash: u64,
    pub(super) outputs: Outputs,
    pub(super) rng: Rng,
    pub(super) exits: Exits,
    pub(super) recovery: Recovery,
    /// The round trip to the most distant voter that this node trusts.
    pub(super) round_trip: Duration,
    /// When the latest write began, and how long the last completed one took.
    pub(super) write_began: Duration,
    pub(super) write_took: Duration,
    /// The number of refused messages.
    pub(super) refused: u64,
    /// Whether the cluster version is too high for this release. The node then stays at the last
    /// view that it could read, and does not vote.
    pub(super) outdated: bool,
    /// Whether this node's cluster has turned out to duplicate another (I5). The node then neither
    /// votes nor vouches.
    pub(super) duplicate: bool,
    /// Whether this node's history differs from that of most voters (R5). The node then stays at
    /// its view, serves it to nobody, and neither votes, vouches nor holds a lease.
    pub(super) diverged: bool,
    /// Whether this node decides views in a store.
    pub(super) has_store: bool,
}

impl Context {
    /// The stored view.
    pub(super) fn view(&self) -> Option<&Arc<View>> {
        self.hard_state.view()
    }

    /// The epoch of the stored view.
    pub(super) fn epoch(&self) -> Option<Epoch> {
        Some(self.view()?.epoch)
    }

    /// The lease length of the stored view. Zero without a view.
    pub(super) fn lease_length(&self) -> Duration {
        self.view().map_or(Duration::ZERO, |view| view.lease_length.get())
    }

    /// Whether the stored view has a joint configuration.
    pub(super) fn is_joint(&self) -> bool {
        self.view().is_some_and(|view| view.voter_config.next.is_some())
    }

    /// The newest view, which may not be stored yet.
    pub(super) fn newest_view(&self) -> Option<&Arc<View>> {
        self.hard_state.newest().view.as_ref()
    }

    /// The stored view, if this node votes under it.
    pub(super) fn voting(&self) -> Option<&Arc<View>> {
        if self.hard_state.is_broken() || self.outdated || self.duplicate || self.diverged {
            return None;
        }
        let view = self.view()?;
        // The vote belongs to the storage id, so a voter keeps it while it is suspended or evicted
        // (D3).
        view.voter_config.votes(&self.identity.storage).then_some(view)
    }

    /// The stored view, if this node votes under it, knows of no later one, and expects none.
    pub(super) fn deciding(&self) -> Option<&Arc<View>> {
        if !self.recovery.may_decide() {
            return None;
        }
        self.voting().filter(|view| self.hard_state.newest_epoch() == Some(view.epoch))
    }

    /// Whether this node may adopt a view of this epoch. A cluster of voters with disks has no
    /// takeover, so such a view is from a node that was given a store by mistake (K8).
    pub(super) fn may_follow(&self, epoch: Epoch) -> bool {
        let is_embedded = match self.newest_view() {
            Some(own) => !own.epoch.is_from_store(),
            // Only a cluster of voters with disks has initial voters.
            None => !self.settings.initial_voters.is_empty(),
        };
        self.has_store || !is_embedded || !epoch.is_from_store()
    }

    /// Reports an event without waiting for a write.
    pub(super) fn emit(&mut self, event: Event) {
        self.outputs.push(Output::Event(event), 0);
    }

    /// Queues an output that leaves once all changes so far are persisted.
    pub(super) fn push(&mut self, output: Output) {
        self.outputs.push(output, self.hard_state.version());
    }

    pub(super) fn send(&mut self, to: Recipient, message: Message) {
        use Message::{Answer, ObserverPoll, ObserverReply, Query};
        // Opinions rest on no hard state, and would be too old after a slow write (D1).
        if matches!(
            message,
            Query { .. } | Answer { .. } | ObserverPoll { .. } | ObserverReply { .. }
        ) {
            self.send_at_once(to, message);
        } else {
            self.push(Output::Send { to, message });
        }
    }

    /// Sends a message that is true whether or not this node's changes are ever persisted.
    pub(super) fn send_at_once(&mut self, to: Recipient, message: Message) {
        self.outputs.push(Output::Send { to, message }, 0);
    }

    /// How long a write takes: as long as the last one, or as the present one has taken so far.
    pub(super) fn write_time(&self) -> Duration {
        match self.hard_state.writing() {
            Some(_) => self.write_took.max(self.now.boot.saturating_sub(self.write_began)),
            None => self.write_took,
        }
    }

    /// Sends a message to every voter, including this one.
    pub(super) fn send_voters(&mut self, view: &View, message: &Message) {
        for &voter in view.voter_config.voters.keys() {
            self.send(Recipient::Voter(voter), message.clone());
        }
    }

    /// This voter's rank: the number of voters before it that it trusts and that are not suspended
    /// (D4).
    pub(super) fn rank(&self, view: &View, observations: &dyn Observations) -> u32 {
        let mut rank = 0;
        for (storage, name) in view.voter_config.voters.iter() {
            if *storage < self.identity.storage
                && !view.suspended.contains(name)
                && observations.trusts(storage, name)
            {
                rank += 1;
            }
        }
        rank
    }

    /// How long a voter of this rank waits for those before it to act. Each needs a round trip for
    /// its query, and its ballot must have arrived here.
    pub(super) fn rank_delay(&self, rank: u32) -> Duration {
        let timeout = self.settings.ballot_timeout;
        self.round_trip
            .saturating_mul(RANK_DELAY_ROUND_TRIPS)
            .clamp(timeout, RANK_DELAY_TIMEOUTS_MAX * timeout)
            * rank
    }

    pub(super) fn update_round_trip(&mut self, observations: &dyn Observations) {
        let mut longest = None;
        if let Some(view) = self.voting() {
            for (storage, name) in view.voter_config.voters.iter() {
                longest = longest.max(observations.round_trip(storage, name));
            }
        }
        self.round_trip = longest.unwrap_or_default();
    }

    /// How long a node must have been deaf or isolated to count as silent: W (T4).
    pub(super) fn deaf_after(&self) -> Duration {
        self.settings.deaf_after.max(self.lease_length())
    }
}
