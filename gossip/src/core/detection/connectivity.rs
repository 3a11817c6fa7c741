//! Whether this node is *partially connected*: most of its neighbours are running, but it has no
//! round trip with them.
//!
//! Relays reach such a node, so its observers do not suspect it, or not all of them. Only the node
//! itself sees all of its links. So it judges them, and says so in its metadata, which takes it
//! out of every pool. It thus cannot remove any node but itself, and its next incarnation starts
//! with the same entry.
//!
//! A neighbour that has crashed, or is behind a partition, gives no sign that it runs, and does not
//! count.

use std::time::Duration;

use super::Detection;
use super::peer::Peer;
use crate::core::context::Context;
use crate::core::probing::{NO_NONCE, Prober};

/// A link has no round trip if no new acknowledgement has come for this long. At the reduced
/// heartbeat rate, one comes at least every eight intervals.
const UNACKNOWLEDGED_INTERVALS: u32 = 10;
/// For how long a heartbeat or a relayed reply shows that a neighbour runs. It is the time in which
/// each of twenty neighbours gets a probe.
const RUNNING_INTERVALS: u32 = 20;
/// For how long the links must stay alike before this node concludes anything. Even at 50 % loss,
/// most links do not stay without a round trip for so long.
const SETTLE_INTERVALS: u32 = 20;

/// What the links to the neighbours show.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Links {
    /// Half of them or more have a round trip, or only one has none.
    Working,
    /// Most have none, although those neighbours are running.
    Partial,
    /// Most have none, but may be new, or lead to crashed neighbours. Or there are no links.
    #[default]
    Unclear,
}

#[derive(Debug, Clone, Default)]
pub(super) struct Connectivity {
    links: Links,
    /// For how many intervals in a row `links` has been the same.
    unchanged_for: u32,
}

impl Detection {
    /// Runs once per interval.
    pub(crate) fn judge_links(&mut self, cx: &mut Context, prober: &mut Prober) {
        let links = if self.peers.neighbours().next().is_none() {
            Links::Unclear
        } else if !self.holds_for_most_neighbours(|peer| !has_round_trip(cx, peer)) {
            Links::Working
        } else if self.holds_for_most_neighbours(|peer| is_broken(cx, peer) && is_running(cx, peer))
        {
            Links::Partial
        } else {
            Links::Unclear
        };
        if links != Links::Working {
            self.probe_through_working_link(cx, prober);
        }
        let Connectivity { links: before, unchanged_for } = self.connectivity;
        let unchanged_for = if links == before { unchanged_for.saturating_add(1) } else { 1 };
        self.connectivity = Connectivity { links, unchanged_for };
    }

    /// What the links show, once they have done so for long enough.
    pub(crate) fn links(&self) -> Links {
        let Connectivity { links, unchanged_for } = self.connectivity;
        if unchanged_for >= SETTLE_INTERVALS { links } else { Links::Unclear }
    }

    /// Whether `condition` holds for more than half of the neighbours, and for at least two, so
    /// that one bad link is never enough.
    fn holds_for_most_neighbours(&self, condition: impl Fn(&Peer) -> bool) -> bool {
        let mut neighbours = 0;
        let mut matching = 0;
        for peer in self.peers.neighbours() {
            neighbours += 1;
            matching += usize::from(condition(peer));
        }
        matching >= 2 && 2 * matching > neighbours
    }

    /// Probes the next neighbour without a round trip through a peer that has one. No other probe
    /// goes to a neighbour that was never heard while the voters can decide.
    fn probe_through_working_link(&self, cx: &mut Context, prober: &mut Prober) {
        let targets: Vec<&Peer> =
            self.peers.neighbours().filter(|peer| is_broken(cx, peer)).collect();
        let relays: Vec<&Peer> =
            self.peers.iter().filter(|peer| has_round_trip(cx, peer)).collect();
        if targets.is_empty() || relays.is_empty() {
            return;
        }
        let target = targets[self.schedule.seq() as usize % targets.len()];
        let relay = relays[cx.rng.below(relays.len())];
        prober.probe_through(cx, relay.route(), target.key, NO_NONCE, self.peers.len());
    }
}

/// The interval of the slower end of a link.
fn link_interval(cx: &Context, peer: &Peer) -> Duration {
    cx.config.interval.max(peer.silence.detector.interval())
}

fn is_recent(cx: &Context, peer: &Peer, time: Duration) -> bool {
    let age = cx.now.boot.saturating_sub(time);
    age < UNACKNOWLEDGED_INTERVALS * link_interval(cx, peer)
}

fn has_round_trip(cx: &Context, peer: &Peer) -> bool {
    peer.acks.advanced_at().is_some_and(|time| is_recent(cx, peer, time))
}

/// Whether a link has no round trip, although it is old enough for one.
fn is_broken(cx: &Context, peer: &Peer) -> bool {
    !is_recent(cx, peer, peer.acks.advanced_at().unwrap_or(peer.silence.added_at()))
}

fn is_running(cx: &Context, peer: &Peer) -> bool {
    let heard_at = peer.silence.newest().map(|(_, arrived)| arrived);
    let Some(last_sign) = heard_at.max(peer.relayed_reply_at) else { return false };
    cx.now.boot < last_sign + RUNNING_INTERVALS * link_interval(cx, peer)
}
