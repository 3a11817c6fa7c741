//! Which of this node's links have a round trip.

use std::time::Duration;

use crate::core::context::Context;
use crate::core::failure_detection::heartbeats::Detection;
use crate::core::failure_detection::heartbeats::peer::Peer;

/// A link has no round trip if no new acknowledgement has come for this long. At the reduced
/// heartbeat rate, one comes at least every eight intervals.
pub(crate) const UNACKNOWLEDGED_INTERVALS: u32 = 10;
/// For how long most links must have a round trip before they count as working. A node that few
/// others hear is evicted sooner.
const SETTLE_INTERVALS: u32 = 20;
/// One bad link moves no key.
pub(crate) const BAD_LINKS_MIN: usize = 2;

impl Detection {
    /// Runs once per interval.
    pub(crate) fn judge_links(&mut self, cx: &Context) {
        let neighbours = self.peers.neighbours().count();
        let bad = self.peers.neighbours().filter(|peer| !has_round_trip(cx, peer)).count();
        self.bad_links = bad;
        let is_working = neighbours > 0 && (bad < BAD_LINKS_MIN || 2 * bad <= neighbours);
        self.links_work_for = if is_working { self.links_work_for.saturating_add(1) } else { 0 };
    }

    /// How many of this node's intervals the longest one of any peer takes, rounded up.
    pub(crate) fn slowness(&self, cx: &Context) -> u32 {
        let longest = self.peers.iter().map(|peer| peer.link_interval(cx.config.interval)).max();
        longest.map_or(1, |longest| longest.div_duration_f64(cx.config.interval).ceil() as u32)
    }

    /// Whether most links have had a round trip for some time.
    pub(crate) fn has_working_links(&self) -> bool {
        self.links_work_for >= SETTLE_INTERVALS
    }

    /// The neighbours without a round trip, each with whether its heartbeats still arrive. For use
    /// right after [`Self::judge_links`], whose count ends the search.
    pub(crate) fn broken_links(&self, cx: &Context) -> impl Iterator<Item = (&Peer, bool)> {
        let broken = self.peers.neighbours().filter(|peer| is_broken(cx, peer));
        broken.take(self.bad_links).map(|peer| {
            let lately = cx
                .now
                .boot
                .saturating_sub(SETTLE_INTERVALS * peer.link_interval(cx.config.interval));
            (peer, peer.silence.last_contact() >= breaks_at(cx, peer).max(lately))
        })
    }

    pub(crate) fn working_links(&self, cx: &Context) -> impl Iterator<Item = &Peer> {
        self.peers.iter().filter(|peer| has_round_trip(cx, peer))
    }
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
    since + UNACKNOWLEDGED_INTERVALS * peer.link_interval(cx.config.interval)
}
