//! What the heartbeats show about this node's own links: whether they work, and whether there is
//! cause for a [link test](crate::core::link_test).

use std::time::Duration;

use super::Detection;
use super::peer::Peer;
use crate::core::context::Context;
use crate::core::probing::Prober;

/// A link has no round trip if no new acknowledgement has come for this long. At the reduced
/// heartbeat rate, one comes at least every eight intervals.
const UNACKNOWLEDGED_INTERVALS: u32 = 10;
/// For how long a heartbeat or a relayed reply shows that a neighbour runs. It is the time in which
/// each of twenty neighbours gets a probe.
const RUNNING_INTERVALS: u32 = 20;
/// For how long most links must have a round trip before they count as working. A node that few
/// others hear is evicted sooner.
const SETTLE_INTERVALS: u32 = 20;
/// One bad link is no cause for anything.
const BAD_LINKS_MIN: usize = 2;

#[derive(Debug, Clone, Default)]
pub(super) struct Connectivity {
    /// For how many intervals in a row half of the links, or all but one, have had a round trip.
    working_for: u32,
    has_indirect_neighbours: bool,
}

impl Detection {
    /// Runs once per interval.
    pub(crate) fn judge_links(&mut self, cx: &mut Context) {
        let (mut neighbours, mut without_round_trip, mut broken, mut indirect) = (0, 0, 0, 0);
        for peer in self.peers.neighbours() {
            neighbours += 1;
            if !has_round_trip(cx, peer) {
                without_round_trip += 1;
                broken += usize::from(is_broken(cx, peer));
                indirect += usize::from(is_indirect(cx, peer));
            }
        }
        let is_working = neighbours > 0
            && (without_round_trip < BAD_LINKS_MIN || 2 * without_round_trip <= neighbours);
        self.connectivity = Connectivity {
            working_for: if is_working {
                self.connectivity.working_for.saturating_add(1)
            } else {
                0
            },
            has_indirect_neighbours: indirect >= BAD_LINKS_MIN,
        };
        if broken >= BAD_LINKS_MIN {
            self.probe_through_working_link(cx);
        }
    }

    /// How many of this node's intervals the longest one of any peer takes, rounded up.
    pub(crate) fn slowness(&self, cx: &Context) -> u32 {
        let longest = self.peers.iter().map(|peer| link_interval(cx, peer)).max();
        longest.map_or(1, |longest| longest.div_duration_f64(cx.config.interval).ceil() as u32)
    }

    /// Whether most links have had a round trip for some time.
    pub(crate) fn has_working_links(&self) -> bool {
        self.connectivity.working_for >= SETTLE_INTERVALS
    }

    /// Whether several neighbours have no round trip with this node, although their heartbeats or
    /// relayed replies arrive.
    pub(crate) fn has_indirect_neighbours(&self) -> bool {
        self.connectivity.has_indirect_neighbours
    }

    /// Probes the next neighbour without a round trip through a peer that has one. No other probe
    /// goes to a neighbour that was never heard while the voters can decide.
    fn probe_through_working_link(&self, cx: &mut Context) {
        let targets: Vec<&Peer> =
            self.peers.neighbours().filter(|peer| is_broken(cx, peer)).collect();
        let relays: Vec<&Peer> =
            self.peers.iter().filter(|peer| has_round_trip(cx, peer)).collect();
        if targets.is_empty() || relays.is_empty() {
            return;
        }
        let target = targets[self.schedule.seq() as usize % targets.len()];
        let relay = relays[cx.rng.below(relays.len())];
        // The probes of the silent neighbours may have used up the budget.
        Prober::probe_through_unlimited(cx, relay.route(), target.key);
    }
}

/// The interval of the slower end of a link.
fn link_interval(cx: &Context, peer: &Peer) -> Duration {
    cx.config.interval.max(peer.silence.detector.interval())
}

fn has_round_trip(cx: &Context, peer: &Peer) -> bool {
    peer.acks.advanced_at().is_some() && !is_broken(cx, peer)
}

/// Whether a link has no round trip, although it is old enough for one.
fn is_broken(cx: &Context, peer: &Peer) -> bool {
    cx.now.boot >= breaks_at(cx, peer)
}

fn breaks_at(cx: &Context, peer: &Peer) -> Duration {
    let since = peer.acks.advanced_at().unwrap_or(peer.silence.added_at());
    since + UNACKNOWLEDGED_INTERVALS * link_interval(cx, peer)
}

/// Whether a peer has given a sign since its link broke. A crashed one has not.
fn is_indirect(cx: &Context, peer: &Peer) -> bool {
    let heard_at = peer.silence.newest().map(|(_, arrived)| arrived);
    let Some(last_sign) = heard_at.max(peer.relayed_reply_at) else { return false };
    last_sign >= breaks_at(cx, peer)
        && cx.now.boot < last_sign + RUNNING_INTERVALS * link_interval(cx, peer)
}
