//! Failure detection: heartbeats, when to probe, and this node's opinion of each neighbour.
//!
//! [`Detection`] keeps a [`Peer`] with a φ detector for each node with which this node exchanges
//! heartbeats, and outputs changes of opinion ([`Detection::poll`]). It holds neither other
//! observers' opinions nor verdicts. Handling a heartbeat must not allocate.

mod judging;
mod links;
mod local_health;
mod neighbours;
pub(crate) mod peer;
pub(crate) mod probes;
mod receipt;
mod schedule;
mod sending;

use std::collections::VecDeque;
use std::time::Duration;

use self::judging::broadcast::SuspicionBroadcast;
pub(crate) use self::judging::opinions::OpinionChange;
pub use self::judging::reading::DetectorReading;
use self::judging::recent_lateness::RecentLateness;
pub(crate) use self::links::connectivity::{BAD_LINKS_MIN, UNACKNOWLEDGED_INTERVALS};
use self::links::loss_rate::LossRate;
use self::local_health::LocalHealth;
pub use self::local_health::read_delay_max;
use self::neighbours::former_links::FormerLinks;
use self::neighbours::retired_peers::Retired;
use self::peer::{Notes, Peer, Peers};
pub(crate) use self::receipt::{TrustChange, written_after};
use self::schedule::Schedule;
pub(crate) use self::sending::turns::Waiting;
use crate::core::context::{Context, Route};
use crate::core::types::identity::{InstanceId, Key, Version};

/// The catch-up requests per interval that a node answers for members that are not its peers. Each
/// costs a few datagrams, and a voter must keep time for its evictions when hundreds of nodes ask
/// at once.
const CATCH_UPS_MAX: usize = 128;

#[derive(Debug, Clone, Default)]
pub(crate) struct Detection {
    peers: Peers,
    retired: Retired,
    former_links: FormerLinks,
    pub(crate) schedule: Schedule,
    pub(crate) local_health: LocalHealth,
    /// When the newest heartbeat of any neighbour reached this host.
    heard_at: Duration,
    lateness: RecentLateness,
    loss: LossRate,
    /// For how many intervals in a row half of the links, or all but one, have had a round trip.
    links_work_for: u32,
    /// How many neighbours had no round trip at the last tick.
    bad_links: usize,
    suspicions: SuspicionBroadcast,
    /// Whether many neighbours are expected to fail, and to be replaced by new ones. Heartbeats are
    /// then sent sparingly.
    expects_failures: bool,
    /// The heartbeat number at the last call of [`assign_rates`](Self::assign_rates).
    rates_seq: u64,
    /// What aligns the rounds of the reduced heartbeat rate with the wall clock.
    wall_offset: u8,
    /// The catch-up requests that were answered in this interval.
    catch_ups: usize,
    /// A version of this node's opinions that another node claims to have. The next published
    /// version exceeds it.
    claimed: Option<Version>,
    changes: VecDeque<OpinionChange>,
}

/// Inputs that concern all peers.
impl Detection {
    /// Runs once per interval, after the heartbeats have been queued.
    pub(crate) fn tick(&mut self, cx: &Context) {
        self.local_health.recover();
        self.catch_ups = 0;
        self.expire_guests(cx);
        self.align_rounds(cx);
        if self.schedule.is_pooling_due() {
            self.share_prior(cx.config.interval);
        }
    }

    /// Subtracts a local pause from every peer's silence.
    pub(crate) fn handle_local_pause(&mut self, cx: &mut Context, late: Duration) {
        self.local_health.handle_local_pause(cx.now.boot, late, cx.config.interval);
        cx.budget.note_pause(late.div_duration_f64(cx.config.interval));
        cx.counters.pauses += 1;
        let late_us = u64::try_from(late.as_micros()).unwrap_or(u64::MAX);
        cx.counters.paused_us = cx.counters.paused_us.saturating_add(late_us);
        for peer in self.peers.iter_mut() {
            peer.silence.subtract(late);
        }
        self.former_links.handle_local_pause();
    }

    /// Takes note of how many observers have reported each peer, and of whether further failures
    /// are to be expected.
    pub(crate) fn set_reports(
        &mut self,
        reports_about: impl Fn(Key) -> u8,
        expects_failures: bool,
    ) {
        self.expects_failures = expects_failures;
        for peer in self.peers.iter_mut() {
            peer.reports = reports_about(peer.key);
        }
    }

    /// Whether to answer a catch-up request, which is then counted. Peers are always answered, and
    /// other nodes are rate-limited.
    pub(crate) fn admit_catch_up(&mut self, instance: InstanceId) -> bool {
        if self.peers.position(instance).is_some() {
            return true;
        }
        self.catch_ups = self.catch_ups.saturating_add(1);
        self.catch_ups <= CATCH_UPS_MAX
    }
}

/// Queries.
impl Detection {
    pub(crate) fn peers(&self) -> &Peers {
        &self.peers
    }

    /// The part of the peer at position `at` that other components write.
    pub(crate) fn notes_mut(&mut self, at: usize) -> &mut Notes {
        &mut self.peers[at].notes
    }

    pub(crate) fn all_notes_mut(&mut self) -> impl Iterator<Item = &mut Notes> {
        self.peers.iter_mut().map(|peer| &mut peer.notes)
    }

    pub(crate) fn neighbour(&self, key: Key) -> Option<&Peer> {
        self.peers.get(key).filter(|peer| peer.neighbour)
    }

    pub(crate) fn route(&self, instance: InstanceId) -> Option<Route> {
        self.peers.by_instance(instance).map(Peer::route)
    }

    /// The neighbours that this node hears and trusts.
    pub(crate) fn trusted(&self) -> impl Iterator<Item = &Peer> {
        self.peers.neighbours().filter(|peer| peer.is_trusted())
    }

    /// Whether a member is a neighbour that is trusted.
    pub(crate) fn trusts(&self, key: Key) -> bool {
        self.neighbour(key).is_some_and(Peer::is_trusted)
    }

    /// Whether a member is a neighbour that is not trusted.
    pub(crate) fn doubts(&self, key: Key) -> bool {
        self.neighbour(key).is_some_and(|peer| !peer.is_trusted())
    }

    /// Whether so many datagrams are lost that long exchanges seldom succeed.
    pub(crate) fn is_lossy(&self) -> bool {
        self.loss.is_lossy()
    }

    /// How many direct probes must fail before loss no longer explains that.
    pub(crate) fn probes_needed(&self) -> u32 {
        self.loss.probes_needed()
    }
}

#[cfg(test)]
mod tests;
