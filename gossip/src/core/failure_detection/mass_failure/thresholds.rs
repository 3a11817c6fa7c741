//! How many failures are many. Each threshold starts a different measure, and the costlier the
//! measure, the higher it is.
//!
//! | threshold | applies to | starts |
//! | --- | --- | --- |
//! | [`SUBJECTS_MIN`] | every node | the mass failure itself: reports in place of opinions |
//! | [`voter_must_probe_all`] | a voter | the sweep of all members |
//! | [`observers_may_be_lost`] | every node, while there is no majority of voters | reachability checks of all members |
//!
//! The last two exist because a member may have crashed together with all its observers, so that no
//! node reports it.
//!
//! The quorum does not know about the mode. It paces itself by its own backlog of suspects
//! (`Eviction::has_backlog`).

use crate::core::context::Context;
use crate::core::failure_detection::heartbeats::peer::Peers;
use crate::core::failure_detection::heartbeats::probes::schedule::missed_at;
use crate::core::membership::members::Members;
use crate::core::types::identity::Key;

/// A mass failure begins when so many members are first suspected within [`WINDOW_INTERVALS`]. The
/// opinions about fewer are cheap to spread, and they give each node the complete picture, which
/// reports do not.
pub(super) const SUBJECTS_MIN: usize = 4;
/// Members that fail together are suspected within a few intervals of each other, and independent
/// failures are rarely this close. It is also how long a mass failure goes on after its members
/// have stopped awaiting verdicts.
pub(super) const WINDOW_INTERVALS: u32 = 10;

/// A voter probes all members when one in this many is doubted. With far fewer failures, every
/// member has observers left.
const DOUBTED_ONE_IN: usize = 8;
/// The same for reported members. The share is smaller because reports are the first to arrive, and
/// more are then on their way.
const REPORTED_ONE_IN: usize = 32;

/// A report has found no second observer if it is this old. A live observer probes at once when it
/// gets the first, and needs less time.
const LONE_REPORT_INTERVALS: u32 = 3;

/// Whether so many members are missing that a voter has to probe all the others.
pub(super) fn voter_must_probe_all(cx: &Context, members: &Members, peers: &Peers) -> bool {
    let doubted_min = (members.len() / DOUBTED_ONE_IN).max(SUBJECTS_MIN);
    let reported_min = (members.len() / REPORTED_ONE_IN).max(SUBJECTS_MIN);
    if members.doubt_targets().len() >= doubted_min
        || members.reported().take(reported_min).count() == reported_min
    {
        return true;
    }
    // If nearly all nodes have failed, few observers are left to say so. The voter then sees half
    // its own neighbours late.
    let now = cx.now.boot;
    let late = peers.neighbours().filter(|peer| {
        peer.is_heard()
            && now >= missed_at(peer, cx.config.interval)
            && !peer.silence.is_pausing(now)
    });
    late.count() >= peers.neighbours().count().div_ceil(2).max(SUBJECTS_MIN)
}

/// Whether so many members have failed that some may have lost all their observers. `is_failing`
/// says whether a neighbour is failing its reachability check.
pub(crate) fn observers_may_be_lost(
    cx: &Context,
    members: &Members,
    peers: &Peers,
    is_failing: impl Fn(Key) -> bool,
) -> bool {
    // This node's neighbours are a random sample of the cluster. If two thirds of all are down, one
    // in sixty has lost all ten observers.
    let lost = peers.neighbours().filter(|peer| peer.is_reported_twice() || is_failing(peer.key));
    if 3 * lost.count() >= 2 * peers.neighbours().count().max(1) {
        return true;
    }
    // Two members that have only one observer left suggest that others have none.
    let age = LONE_REPORT_INTERVALS * cx.config.interval;
    let lone =
        members.reported_for(age, cx.now.boot).filter(|(_, entry)| !entry.is_reported_twice());
    lone.take(2).count() == 2
}
