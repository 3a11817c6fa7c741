//! Whether this node is *flapping*: twice within a short time, most members stayed together and
//! lost it.
//!
//! The node says so in its metadata, and so all pools keep it out for the same time, whenever they
//! were built. Its neighbours stand for all members. The constants are for an interval of 100 ms or
//! less, and grow with a longer one.

use std::collections::BTreeSet;
use std::ops::Range;
use std::time::Duration;

use crate::core::context::Context;
use crate::core::failure_detection::heartbeats::UNACKNOWLEDGED_INTERVALS;
use crate::core::failure_detection::heartbeats::peer::Peer;
use crate::core::failure_detection::known_cluster::KnownCluster;
use crate::core::failure_detection::probing::{Notice, Permit, Prober, Purpose};
use crate::core::failure_detection::reachability::MEMBERS_MAX;
use crate::core::types::exclusion::Flapping;
use crate::core::types::identity::Key;
use crate::core::types::record::Status;

/// The interval up to which the times below are fixed.
const INTERVAL_MIN: Duration = Duration::from_millis(100);
/// A neighbour is lost after this long without a heartbeat, which the reduced rate cannot explain.
/// This time shrinks with a short interval, as it must end before the neighbour is unreachable.
const LOST_INTERVALS: u32 = 5;
/// An outage counts if it has provably lasted this long. It is about the detection time plus the
/// default hold time, so a shorter one moves no key.
const OUTAGE_INTERVALS: u32 = 8;
/// For how long after an outage was found the other members' answers count. Later ones may only
/// show its end.
const ANSWER_INTERVALS: u32 = 3;
/// For how long after an outage the nodes tell each other of it. They may have to rejoin first.
const NOTICE_INTERVALS: u32 = 25;
/// Two outages that begin within this time count as flapping. With less, a node that fails once a
/// minute would never count.
const REMEMBERED_INTERVALS: u32 = 1200;
/// A flapping node returns this long after its last outage began. A longer time damps slower
/// flapping too, and leaves a repaired node idle for longer.
const KEPT_OUT_INTERVALS: u32 = 295;

#[derive(Debug, Clone, Default)]
pub(crate) struct Flaps {
    latest: Option<Outage>,
    /// The last outage before it that counts.
    previous: Option<Outage>,
    /// The end of the last outage or announced pause. Earlier silence belongs to that.
    ignores_before: Duration,
    /// When this process last resumed after a pause that is long enough to lose its neighbours.
    resumed_at: Option<Duration>,
}

#[derive(Debug, Clone)]
struct Outage {
    /// The last contact before it, and the first round trips after it.
    began: Duration,
    ended: Option<Duration>,
    /// Until when other members' answers can show that it is none. It does not count meanwhile.
    answers_until: Duration,
    /// The part of that time in which heartbeats were certainly missed.
    proven: Range<Duration>,
    /// Whether this process was paused, so that the network is not the cause.
    is_pause: bool,
    /// Whether it has ended an incarnation. It has then moved keys, however short it was.
    has_evicted: bool,
    /// How many neighbours stand for a majority of the members.
    majority: usize,
    lost: Vec<Lost>,
    /// The other members that have told of an outage. They observe this node, which may not observe
    /// them.
    notified_by: BTreeSet<Key>,
    /// The other members that have answered meanwhile, and how many make a majority with this node.
    /// On rings, a rack can hold most neighbours of a node outside it.
    reached: BTreeSet<Key>,
    reached_needed: usize,
    /// Whether so many had answered while the neighbours were still lost. The outage is theirs
    /// then.
    is_with_majority: bool,
    /// What this node says if the outage counts. `None` for a first one.
    entry: Option<Flapping>,
}

#[derive(Debug, Clone, Copy)]
struct Lost {
    key: Key,
    /// Whether its heartbeats were missing, and not only its acknowledgements.
    was_silent: bool,
    /// When it was last known to be in contact, and when the first heartbeat was missed.
    since: Duration,
    missed_at: Duration,
    is_back: bool,
    /// Whether it has had an outage too, has restarted or is gone.
    has_failed: bool,
}

impl Outage {
    fn holds_for_most(&self, condition: impl Fn(&Lost) -> bool) -> bool {
        self.lost.iter().filter(|lost| condition(lost)).count() >= self.majority
    }

    fn length(&self, cx: &Context) -> Duration {
        self.ended.unwrap_or(cx.now.boot).saturating_sub(self.began)
    }

    fn counts(&self, cx: &Context) -> bool {
        (self.has_evicted || self.proven.end >= self.proven.start + intervals(cx, OUTAGE_INTERVALS))
            && !self.is_with_majority
            && (self.ended.is_some() || cx.now.boot >= self.answers_until)
            && self.holds_for_most(|it| !it.has_failed)
    }

    /// Extends the proven part, if most neighbours are still lost.
    fn extend(&mut self, cx: &Context, known: KnownCluster<'_>) {
        let is_heard = |lost: &Lost| {
            let newest = known.detection.peers().get(lost.key).and_then(|it| it.silence.newest());
            lost.was_silent && newest.is_some_and(|(_, arrived)| arrived > lost.since)
        };
        if self.holds_for_most(|lost| !lost.is_back && !is_heard(lost)) {
            // The links may be repaired already, and the next heartbeats not due yet.
            self.proven.end = cx.now.boot.saturating_sub(intervals(cx, 1));
        }
    }

    fn is_recent(&self, cx: &Context) -> bool {
        self.ended.is_none_or(|ended| cx.now.boot < ended + intervals(cx, NOTICE_INTERVALS))
    }
}

impl Flaps {
    /// Returns whether this ends an outage.
    pub(crate) fn note_round_trip(&mut self, now: Duration, key: Key) -> bool {
        let Some(outage) = self.latest.as_mut().filter(|it| it.ended.is_none()) else {
            return false;
        };
        match outage.lost.iter_mut().find(|lost| lost.key == key) {
            Some(lost) => lost.is_back = true,
            None if outage.reached.len() < outage.reached_needed => {
                outage.reached.insert(key);
            }
            None => {}
        }
        if !outage.holds_for_most(|lost| !lost.is_back && !lost.has_failed) {
            outage.ended = Some(now);
            self.ignores_before = now;
        }
        outage.ended.is_some()
    }

    /// Notes that a member has had an outage too, has restarted or is gone.
    pub(crate) fn note_failure_of(&mut self, cx: &Context, key: Key) {
        if let Some(outage) = self.latest.as_mut().filter(|outage| outage.is_recent(cx)) {
            outage.lost.iter_mut().for_each(|lost| lost.has_failed |= lost.key == key);
        }
    }

    /// Handles a member's notice that it has lost this node in an outage.
    pub(crate) fn on_notice(&mut self, cx: &Context, key: Key) {
        self.note_failure_of(cx, key);
        if let Some(outage) = self.latest.as_mut().filter(|outage| outage.is_recent(cx))
            && outage.lost.iter().all(|lost| lost.key != key)
            && outage.notified_by.len() < MEMBERS_MAX
        {
            outage.notified_by.insert(key);
        }
    }

    pub(crate) fn note_eviction(&mut self) {
        if let Some(outage) = self.latest.as_mut().filter(|outage| outage.ended.is_none()) {
            outage.has_evicted = true;
        }
    }

    /// Drops an outage that has followed another at once: the first has caused this eviction, after
    /// which no member answered.
    pub(crate) fn note_rejoin(&mut self, cx: &Context) {
        if let Some(ended) = self.previous.as_ref().and_then(|previous| previous.ended) {
            self.latest.take_if(|latest| latest.began < ended + intervals(cx, LOST_INTERVALS));
        }
    }

    /// Once an interval: tells the lost neighbours of an outage that has just ended, a few times,
    /// and the members that have told of theirs.
    pub(crate) fn send_notices(&self, cx: &mut Context, known: KnownCluster<'_>) {
        let repeats = known.detection.schedule.seq().is_multiple_of(OUTAGE_INTERVALS.into());
        if let Some(outage) = self.latest.as_ref().filter(|outage| outage.is_recent(cx))
            && outage.ended.is_some_and(|at| repeats || cx.now.boot <= at + cx.config.interval)
            && !outage.is_with_majority
            && !known.detection.local_health.is_starved()
        {
            let lost = outage.lost.iter().map(|lost| &lost.key);
            for route in lost.chain(&outage.notified_by).filter_map(|&key| known.route_to(key)) {
                Prober::probe(
                    cx,
                    Permit::essential(Purpose::OutageNotice),
                    route,
                    Notice::Outage.nonce(),
                );
            }
        }
    }

    pub(crate) fn handle_local_pause(&mut self, cx: &Context, length: Duration) {
        if length >= intervals(cx, LOST_INTERVALS) {
            self.resumed_at = Some(cx.now.boot);
        }
    }

    /// Finds out whether an outage has begun. Runs once per interval, and after a local pause.
    pub(crate) fn judge(&mut self, cx: &Context, known: KnownCluster<'_>) {
        let now = cx.now.boot;
        let is_pause = self.resumed_at == Some(now);
        // Congestion is no fault of this node, and may be noticed only after it has caused outages.
        if cx.budget.is_congested() && !known.detection.local_health.is_starved() && !is_pause {
            self.latest.take_if(|outage| !outage.is_pause);
            self.previous.take_if(|outage| !outage.is_pause);
            self.ignores_before = now;
        }
        if let Some(outage) = self.latest.as_mut().filter(|outage| outage.ended.is_none()) {
            outage.extend(cx, known);
            outage.is_with_majority |=
                outage.reached.len() >= outage.reached_needed && now < outage.answers_until;
            // The lost neighbours may be gone for good.
            outage.ended =
                (outage.length(cx) >= intervals(cx, REMEMBERED_INTERVALS)).then_some(now);
            if outage.ended.is_some()
                || outage.is_pause
                || outage.length(cx) < intervals(cx, NOTICE_INTERVALS)
            {
                self.ignores_before = now;
                return;
            }
        }
        // An announced pause is no fault.
        if known.membership.own().status != Status::Running {
            self.ignores_before = now;
            return;
        }
        let neighbours = || known.detection.peers().neighbours();
        // The usual case, which is cheap to test: no neighbour can be lost yet.
        let heard_by = now.saturating_sub(LOST_INTERVALS * cx.config.interval);
        let acknowledged_by = now.saturating_sub(UNACKNOWLEDGED_INTERVALS * cx.config.interval);
        if neighbours().all(|peer| {
            peer.silence.last_contact() > heard_by
                && peer.acks.advanced_at() > Some(acknowledged_by)
        }) {
            return;
        }
        // Links that were broken before say nothing.
        let newest =
            neighbours().filter_map(|peer| peer.acks.advanced_at()).max().unwrap_or_default();
        let mut oldest = newest.saturating_sub(intervals(cx, NOTICE_INTERVALS));
        if self.is_in_outage() {
            // The neighbours that have worked since can be lost in the next one.
            oldest = oldest.max(self.ignores_before);
        }
        let is_witness = |peer: &&Peer| {
            // A neighbour that is added again keeps the time of its last round trip. If that was
            // long before, the link was already broken.
            let added = peer.silence.added_at().saturating_sub(intervals(cx, NOTICE_INTERVALS));
            mark!(old_broken_link_is_no_witness if (Some(oldest)..Some(added)).contains(&peer.acks.advanced_at()));
            peer.acks.advanced_at() >= Some(oldest.max(added))
        };
        let witnesses = || neighbours().filter(is_witness);
        let lost = || witnesses().filter_map(|peer| Lost::of(cx, known, peer, self.ignores_before));
        let Some(began) = lost().map(|lost| lost.since).max() else { return };
        // On rings the neighbours are a sample, of which this node is no part.
        let members = witnesses().count() + usize::from(known.membership.is_full_mesh());
        let majority = members.max(2) / 2 + 1;
        // Heavy loss can explain the silence of some.
        let needed = if known.detection.is_lossy() { usize::MAX } else { majority };
        // After one more interval, all that were lost together have been silent for long enough.
        // The loss of a single witness does not count, but that one has to be told.
        if lost().count() < needed.min(witnesses().count())
            || now < began + (LOST_INTERVALS + 1) * cx.config.interval
        {
            return;
        }
        // A heartbeat that was missed before the last contact with another had a cause of its own.
        let missed_at =
            lost().map(|lost| lost.missed_at).filter(|&at| at >= began).min().unwrap_or(began);
        let (proven, lost) = (missed_at..missed_at, lost().collect());
        // Neighbours that never came back may have crashed, so their loss does not count.
        let ended = self.latest.take().filter(|it| it.ended.is_some() && it.counts(cx));
        self.previous = ended.or(self.previous.take());
        let entry = self.entry_for(cx, began, known.detection.local_health.is_starved());
        let asks = !is_pause && !known.membership.is_full_mesh();
        let outage = Outage {
            began,
            ended: None,
            answers_until: if asks { now + ANSWER_INTERVALS * cx.config.interval } else { now },
            proven,
            is_pause,
            has_evicted: false,
            majority,
            lost,
            notified_by: BTreeSet::new(),
            reached: BTreeSet::new(),
            reached_needed: (known.members().len().min(MEMBERS_MAX) / 2).max(1),
            is_with_majority: false,
            entry,
        };
        self.latest.insert(outage).extend(cx, known);
    }

    /// Whether answers of other members would show that the present outage is none.
    pub(crate) fn awaits_answers(&self, now: Duration) -> bool {
        self.latest
            .as_ref()
            .is_some_and(|outage| outage.ended.is_none() && now < outage.answers_until)
    }

    pub(crate) fn is_in_outage(&self) -> bool {
        self.latest.as_ref().is_some_and(|outage| outage.ended.is_none())
    }

    /// What this node's metadata should say.
    pub(crate) fn flapping(&self, cx: &Context) -> Option<Flapping> {
        let outage = self.latest.as_ref().filter(|it| it.counts(cx)).or(self.previous.as_ref())?;
        let is_kept_out = cx.now.boot < outage.began + intervals(cx, KEPT_OUT_INTERVALS);
        outage.entry.filter(|_| is_kept_out || mutant!(StaysFlapping))
    }

    fn entry_for(&self, cx: &Context, began: Duration, is_starved: bool) -> Option<Flapping> {
        let previous = self.previous.as_ref()?;
        if began >= previous.began + intervals(cx, REMEMBERED_INTERVALS) {
            return None;
        }
        let present = self.flapping(cx).map(|flapping| flapping.outage);
        if is_starved {
            // The entry then stays as it is. On an overloaded machine, spreading each node's
            // changes would cause the next outages.
            return Some(Flapping::new(present.unwrap_or(previous.length(cx)), None));
        }
        let left = (began + intervals(cx, KEPT_OUT_INTERVALS)).saturating_sub(cx.now.boot);
        let until = cx.now.wall.map(|wall| wall.saturating_add(left));
        // A pool that heeds the present entry must heed the next one too.
        Some(Flapping::new(previous.length(cx).max(present.unwrap_or_default()), until))
    }
}

impl Lost {
    /// `None` unless a neighbour is not heard or, on a network without much loss, does not hear
    /// this node.
    fn of(cx: &Context, known: KnownCluster<'_>, peer: &Peer, earliest: Duration) -> Option<Self> {
        // The peer may have another profile.
        let (now, interval) = (cx.now.boot, peer.link_interval(cx.config.interval));
        let earliest = earliest.max(peer.silence.added_at());
        let heard = peer.silence.last_contact().max(earliest);
        let is_silent = now >= heard + LOST_INTERVALS * interval;
        let unacknowledged = || {
            let acknowledged =
                peer.acks.advanced_at().filter(|_| !known.detection.is_lossy())?.max(earliest);
            if !is_silent && now < acknowledged + UNACKNOWLEDGED_INTERVALS * interval {
                return None;
            }
            let sent = known.detection.first_unacknowledged(peer, cx.config.interval)?;
            Some((acknowledged, sent + peer.acks.rtt()? + interval))
        };
        let (was_silent, since, missed_at) = match unacknowledged() {
            // A peer that does not hear this node stops sending after a while. It was lost before.
            Some((since, missed_at)) if !is_silent || heard >= missed_at.max(since) + interval => {
                (false, since, missed_at)
            }
            _ if is_silent && peer.silence.paused_until().is_none() => {
                (true, heard, peer.silence.skip_end() + interval)
            }
            _ => return None,
        };
        Some(Self {
            key: peer.key,
            was_silent,
            since,
            missed_at,
            is_back: false,
            has_failed: false,
        })
    }
}

fn intervals(cx: &Context, count: u32) -> Duration {
    count * cx.config.interval.max(INTERVAL_MIN)
}
