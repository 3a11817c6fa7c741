//! The state that this node keeps for each node with which it exchanges heartbeats.

use std::net::SocketAddr;
use std::time::Duration;

use super::detector::Detector;
use super::heartbeat_rate::HeartbeatRate;
use super::heartbeat_schedule::Turn;
use super::probe_state::Probe;
use super::refusal_state::Refusals;
use crate::core::peer_clock::PeerClock;
use crate::core::types::identity::{Incarnation, InstanceId, Key, StorageId};
use crate::core::types::opinion::{Doubt, Level, Opinion, SuspicionReason};
use crate::core::types::record::{Record, Status};
use crate::core::types::time::Moment;
use crate::core::view::{Epoch, LEASES_MAX};
use crate::wire::{Ack, Count, Heartbeat, Minor};

/// One incarnation of a neighbour or of a guest. A guest regards this node as its neighbour, but not the reverse.
#[derive(Debug, Clone)]
pub(crate) struct Peer {
    pub(crate) key: Key,
    pub(crate) instance: InstanceId,
    pub(crate) incarnation: Incarnation,
    pub(crate) storage: StorageId,
    /// The address at which the peer was last heard, or a newer one from its record.
    pub(crate) addr: SocketAddr,
    /// The wire version that the peer can read.
    pub(crate) reads: Minor,
    /// The wire version that its boot id announces to all members.
    pub(crate) announced: Minor,
    /// False for a guest, whose heartbeats this node answers but does not judge.
    pub(crate) neighbour: bool,
    /// Whether the unheard peer counts as running: true for a few intervals after a ring change made a known member a neighbour.
    pub(crate) presumed: bool,
    pub(crate) detector: Detector,
    /// The number of the peer's newest heartbeat, and when it arrived at this host.
    pub(crate) heard: Option<(u64, Duration)>,
    /// When this node read that heartbeat, on both clocks.
    pub(crate) heard_at: Option<Moment>,
    /// By how much a slewed clock may overstate the time that the heartbeat waited unread.
    pub(super) slew: Duration,
    /// The time since then that does not count as silence: local pauses and announced pauses.
    pub(crate) stalled: Duration,
    /// The newest of this node's heartbeats that the peer has acknowledged.
    pub(crate) acked: Option<u64>,
    /// When in each interval this node sends its heartbeat to the peer.
    pub(crate) turn: Turn,
    pub(crate) rate: HeartbeatRate,
    /// By how much the peer's announced skip was shortened because another observer suspects it.
    pub(super) skip_cut: Duration,
    /// This node's heartbeat number when the peer was added.
    pub(crate) added_at_seq: u64,
    /// See [`Link::ack_lag`](crate::core::Link::ack_lag).
    pub(crate) ack_lag: u16,
    /// Since when the peer has reported that it lacks vouchers from a majority.
    pub(crate) isolated: Option<Duration>,
    /// When a view last restored the peer, and the number of recent restorations.
    pub(crate) restored: Option<(Duration, u32)>,
    /// The newest view that the peer has stored.
    pub(crate) epoch: Option<Epoch>,
    /// The newest view that the peer has sent to this node. The peer may not have stored it yet.
    pub(crate) offered: Option<Epoch>,
    /// Until when the peer gets the views that are not flooded.
    pub(crate) child_until: Duration,
    /// Whether some observer has reported the peer during a mass failure. Its relays have failed, so this node asks none.
    pub(crate) reported: bool,
    /// Whether two have. The peer then gets no updates, and heartbeats at the reduced rate.
    pub(crate) agreed: bool,
    pub(crate) rtt: Option<Duration>,
    pub(crate) added_at: Duration,
    /// The opinion that follows from heartbeats and silence alone. It is all that the quorum sees.
    pub(crate) opinion: Opinion,
    /// Other evidence that the process has ended. With it, the [stated opinion](Self::stated_opinion) is *suspect*.
    pub(crate) reason: Option<SuspicionReason>,
    pub(crate) refusals: Refusals,
    pub(crate) level: Level,
    /// When the peer was first heard, or when it was heard again after it had been doubted or away.
    pub(crate) returned: Option<Duration>,
    /// Whether this node publishes its opinion of the peer, if that is not trust.
    pub(crate) published: bool,
    /// The number of consecutive suspicions, the time of the last, and the heartbeats since. More suspicions require more heartbeats.
    pub(crate) suspicions: u32,
    pub(crate) suspected_at: Duration,
    pub(crate) recovery_beats: u32,
    pub(crate) probe: Option<Probe>,
    /// The end of the peer's announced pause.
    pub(crate) paused_until: Option<Duration>,
    /// When to check the peer's current silence.
    pub(crate) check_at: Duration,
    /// Since when the peer's digest has differed from this node's.
    pub(crate) differs_since: Option<Duration>,
    /// The number of consecutive surveys in which the peer's address differed from its record.
    pub(crate) addr_mismatches: u32,
    pub(crate) clock: PeerClock,
    /// Whether an exit notice says that the peer's process has ended.
    pub(crate) exited: bool,
}

impl Peer {
    /// The number of consecutive restorations after which the backoff stops growing.
    const RESTORATIONS_MAX: u32 = 6;
    /// Suspicions that are further apart than this do not count as consecutive.
    const STREAK_INTERVALS: u32 = 600;
    /// The silence after which a voter counts as returning (D6).
    const AWAY_INTERVALS: u32 = 10;

    pub(crate) fn new(record: &Record, neighbour: bool, detector: Detector, now: Duration) -> Self {
        Self {
            key: record.identity.id.key(),
            instance: record.identity.instance_id(),
            incarnation: record.identity.incarnation,
            storage: record.identity.storage,
            addr: record.addr,
            reads: Minor::announced(record.identity.boot),
            announced: Minor::announced(record.identity.boot),
            neighbour,
            presumed: true,
            detector,
            heard: None,
            heard_at: None,
            slew: Duration::ZERO,
            stalled: Duration::ZERO,
            acked: None,
            turn: Turn::default(),
            rate: HeartbeatRate::default(),
            skip_cut: Duration::ZERO,
            added_at_seq: 0,
            ack_lag: u16::MAX,
            isolated: None,
            restored: None,
            epoch: None,
            offered: None,
            child_until: Duration::ZERO,
            reported: false,
            agreed: false,
            rtt: None,
            added_at: now,
            opinion: Opinion::Unsure,
            reason: None,
            refusals: Refusals::default(),
            level: Level::of(0.0),
            returned: None,
            published: false,
            suspicions: 0,
            suspected_at: Duration::ZERO,
            recovery_beats: 0,
            probe: None,
            paused_until: None,
            check_at: Duration::MAX,
            differs_since: None,
            addr_mismatches: 0,
            clock: PeerClock::default(),
            exited: false,
        }
    }

    /// Records the newest heartbeat, which `arrived` at this host and was read at `now`. The peer skips the next `skips` heartbeats.
    pub(crate) fn on_heartbeat(&mut self, beat: &Heartbeat, skips: u8, arrived: Duration, now: Moment) {
        let (seq, interval) = (beat.seq.get(), beat.interval.get());
        if interval != self.detector.interval() {
            self.detector = Detector::new(interval, None);
        }
        // A heartbeat never counts as having arrived before the peer was added or last heard.
        let arrived = arrived.max(self.last_contact());
        self.detector.heartbeat(seq, beat.sent.get(), arrived, interval * skips.into());
        self.heard = Some((seq, arrived));
        self.heard_at = Some(now);
        self.stalled = Duration::ZERO;
    }

    /// Acknowledges the newest heartbeat. The hold time must be a lower bound despite slewing, so it is taken from the slower clock.
    pub(crate) fn ack(&self, now: Moment) -> Option<Ack> {
        let ((seq, arrived), received) = self.heard.zip(self.heard_at)?;
        let since = now.boot.saturating_sub(received.boot).min(now.raw.saturating_sub(received.raw));
        let held = received.boot.saturating_sub(arrived + self.slew) + since;
        Some(Ack { seq: Count::clamped(seq), held: u32::try_from(held.as_micros()).unwrap_or(u32::MAX) })
    }

    /// The suspicion level. Replies to probes never lower it below the level that the missing heartbeats give.
    pub(crate) fn level(&self, now: Duration) -> f64 {
        self.detector.phi(now).max(self.detector.unheard(now))
    }

    /// Makes the peer a neighbour or a guest, and returns whether that is a change. Its silence as a guest does not count.
    pub(crate) fn set_neighbour(&mut self, neighbour: bool, now: Duration) -> bool {
        if neighbour && !self.neighbour {
            self.reason = None;
            self.refusals.cancel();
            self.stall(now.saturating_sub(self.last_contact()));
            (self.added_at, self.presumed) = (now, true);
            if self.heard.is_none() {
                // The silence of a peer that was never heard begins now.
                self.stalled = Duration::ZERO;
            }
            self.check_at = Duration::MAX;
            if self.opinion != Opinion::Trust {
                // The old opinion is out of date.
                self.opinion = Opinion::Unsure;
                self.published = false;
            }
        }
        std::mem::replace(&mut self.neighbour, neighbour) != neighbour
    }

    pub(crate) fn is_pausing(&self, now: Duration) -> bool {
        self.paused_until.is_some_and(|until| now < until)
    }

    /// Records a restoration. Without vouchers, the peer is isolated or deaf for a while; each repeat doubles the time allowed for that.
    pub(crate) fn note_restored(&mut self, now: Duration, deaf_after: Duration) {
        let recent = |&(at, count): &(Duration, u32)| now < at + 2 * Self::backoff(deaf_after, count);
        let count = self.restored.filter(recent).map_or(0, |(_, count)| count);
        self.restored = Some((now, (count + 1).min(Self::RESTORATIONS_MAX)));
    }

    /// Whether a peer that has been deaf for `deaf` counts as silent. `deaf_after` is the limit before backoff.
    pub(crate) fn is_deaf(&self, now: Duration, deaf: Duration, deaf_after: Duration) -> bool {
        let again = |&(restored, count): &(Duration, u32)| now >= restored + Self::backoff(deaf_after, count);
        deaf >= deaf_after && self.restored.as_ref().is_none_or(again)
    }

    /// Whether the peer has been isolated for long enough to count as silent. `deaf_after` is the limit before backoff.
    pub(crate) fn is_long_isolated(&self, now: Duration, deaf_after: Duration) -> bool {
        let (restored, count) = self.restored.unwrap_or_default();
        let since = |isolated: Duration| isolated.max(restored);
        self.isolated.is_some_and(|isolated| now >= since(isolated) + Self::backoff(deaf_after, count))
    }

    fn backoff(deaf_after: Duration, restored: u32) -> Duration {
        deaf_after * (1 << restored.saturating_sub(1))
    }

    /// Whether the peer has been silent for long. It may still be trusted, because detectors learn to expect recurring outages.
    pub(crate) fn is_away(&self, now: Duration) -> bool {
        now >= self.silent_for(Self::AWAY_INTERVALS * self.detector.interval())
    }

    /// Whether this node publishes a doubt about the peer.
    pub(crate) fn is_doubted(&self) -> bool {
        self.neighbour && self.published && self.stated_opinion() != Opinion::Trust
    }

    pub(crate) fn doubt(&self) -> Doubt {
        let level = self.reason.map_or(self.level, |reason| self.level.with_reason(reason));
        Doubt { target: self.key, incarnation: self.incarnation, opinion: self.stated_opinion(), level }
    }

    /// The opinion that this node reports to its application and publishes.
    pub(crate) fn stated_opinion(&self) -> Opinion {
        if self.reason.is_some() { Opinion::Suspect } else { self.opinion }
    }

    /// Whether it is worth piggybacking updates on heartbeats to the peer.
    pub(crate) fn listens(&self) -> bool {
        self.opinion == Opinion::Trust
    }

    /// After this many heartbeats, voters hear that a suspect is trusted. Its leases might expire before it fully regains trust.
    const HEARD_AGAIN_BEATS: u32 = 2;

    /// The opinion given to voters: not *suspect* for a peer that is heard or in an announced pause, even before it regains trust.
    pub(crate) fn opinion_for_voters(&self, now: Duration) -> Opinion {
        match self.opinion {
            Opinion::Suspect if self.recovery_beats >= Self::HEARD_AGAIN_BEATS => Opinion::Trust,
            Opinion::Suspect if self.recovery_beats > 0 || self.is_pausing(now) => Opinion::Unsure,
            opinion => opinion,
        }
    }

    /// Subtracts time from the peer's silence.
    pub(crate) fn stall(&mut self, length: Duration) {
        self.detector.stalled(length);
        self.stalled += length;
    }

    /// Ends the peer's skip with a heartbeat whose number is `steps` higher. Urgent updates can end a skip early.
    pub(super) fn end_skip(&mut self, steps: u64, arrived: Duration) {
        let skipped = self.detector.interval().saturating_mul(u32::try_from(steps - 1).unwrap_or(u32::MAX));
        self.detector.shorten_skip(skipped.min(arrived.saturating_sub(self.last_contact())));
        self.skip_cut = self.skip_cut.min(skipped - self.detector.skip());
        self.restore_skip();
    }

    /// Makes the peer's silence begin `now` at the latest, although it has announced to skip heartbeats.
    pub(super) fn cut_skip(&mut self, now: Duration) {
        self.skip_cut += self.detector.shorten_skip(now.saturating_sub(self.last_contact()));
    }

    /// Undoes the shortening of the peer's skip, because the peer has proved to be alive.
    pub(super) fn restore_skip(&mut self) {
        let cut = std::mem::take(&mut self.skip_cut);
        self.stall(cut);
    }

    /// When the last skipped heartbeat would have arrived. The peer's silence begins then.
    pub(super) fn skip_end(&self) -> Duration {
        self.last_contact() + self.detector.skip()
    }

    /// When the peer will have been silent for `length`, not counting subtracted time.
    pub(crate) fn silent_for(&self, length: Duration) -> Duration {
        self.skip_end().saturating_add(self.stalled).saturating_add(length)
    }

    /// Whether the peer's silence began at or before `time`. Each tick asks that about every peer, and the first test mostly answers it.
    #[inline]
    pub(super) fn was_silent_at(&self, time: Duration) -> bool {
        self.last_contact() <= time && self.silent_for(Duration::ZERO) <= time
    }

    /// Since when the peer has been silent, not counting local and announced pauses.
    pub(crate) fn silent_since(&self, now: Duration) -> Duration {
        let excused = self.paused_until.map_or(Duration::ZERO, |until| until.min(now));
        self.silent_for(Duration::ZERO).max(excused)
    }

    /// Whether the peer has sent neither a heartbeat nor an answer to a probe for `length`, announced pauses aside.
    pub(crate) fn is_silent(&self, now: Duration, length: Duration) -> bool {
        let answered = self.probe.as_ref().and_then(Probe::answered).unwrap_or_default();
        now >= self.silent_since(now).max(answered) + length
    }

    /// When the peer was last heard or, if it never was, added.
    pub(crate) fn last_contact(&self) -> Duration {
        self.heard.map_or(self.added_at, |(_, at)| at)
    }

    /// When the peer is next due: one interval after the end of its skip or after its last reply, whichever is later.
    pub(crate) fn next_due(&self) -> Duration {
        let answered = self.probe.as_ref().and_then(Probe::answered).unwrap_or_default();
        self.silent_for(Duration::ZERO).max(answered) + self.detector.interval()
    }

    /// The lateness of a heartbeat or reply. Zero if the peer is suspected or pausing, since it then says nothing about the network.
    pub(crate) fn late_by(&self, arrived: Duration) -> Duration {
        let expected = self.neighbour && self.heard.is_some() && self.paused_until.is_none();
        match expected && self.opinion != Opinion::Suspect {
            true => arrived.saturating_sub(self.next_due()),
            false => Duration::ZERO,
        }
    }

    /// The number of recent suspicions of the peer.
    pub(crate) fn recent_suspicions(&self, now: Duration, interval: Duration) -> u32 {
        if now.saturating_sub(self.suspected_at) < Self::STREAK_INTERVALS * interval {
            self.suspicions
        } else {
            0
        }
    }

    /// Applies a newer record of the same incarnation.
    pub(crate) fn update(&mut self, before: &Record, record: &Record, pause_max: Duration, now: Duration) {
        if before.addr != record.addr {
            self.addr = record.addr;
        }
        if before.status != record.status {
            self.end_pause(now);
            self.check_at = Duration::MAX;
            self.start_pause(record, pause_max, now);
        }
    }

    /// Starts the pause that the peer's record announces, if any.
    pub(crate) fn start_pause(&mut self, record: &Record, pause_max: Duration, now: Duration) {
        if let Status::Pausing { max } = record.status {
            self.paused_until = Some(now + max.get().min(pause_max));
        }
    }

    /// Ends an announced pause. Its elapsed part does not count as silence.
    pub(crate) fn end_pause(&mut self, now: Duration) {
        if let Some(until) = self.paused_until.take() {
            self.stall(now.min(until).saturating_sub(self.last_contact()));
        }
    }
}

/// All peers, indexed by instance id and by key. There are usually a few dozen at most.
#[derive(Debug, Clone, Default)]
pub(crate) struct Peers {
    /// The ids of the `peers`, so that a search touches little memory.
    ids: Vec<(InstanceId, Key)>,
    peers: Vec<Peer>,
}

impl Peers {
    /// Enough for the neighbours on 16 rings or in the largest full mesh, the voters, and one guest for each possible lease.
    pub(crate) const MAX: usize = 64 + LEASES_MAX;

    pub(crate) fn position(&self, instance: InstanceId) -> Option<usize> {
        self.ids.iter().position(|id| id.0 == instance)
    }

    pub(crate) fn by_instance(&mut self, instance: InstanceId) -> Option<&mut Peer> {
        self.position(instance).map(|at| &mut self.peers[at])
    }

    pub(crate) fn by_key(&mut self, key: Key) -> Option<&mut Peer> {
        self.position_of_key(key).map(|at| &mut self.peers[at])
    }

    pub(crate) fn get(&self, key: Key) -> Option<&Peer> {
        self.position_of_key(key).map(|at| &self.peers[at])
    }

    fn position_of_key(&self, key: Key) -> Option<usize> {
        self.ids.iter().position(|id| id.1 == key)
    }

    pub(crate) fn at(&mut self, at: usize) -> &mut Peer {
        &mut self.peers[at]
    }

    pub(crate) fn len(&self) -> usize {
        self.peers.len()
    }

    pub(crate) fn iter(&self) -> std::slice::Iter<'_, Peer> {
        self.peers.iter()
    }

    pub(crate) fn iter_mut(&mut self) -> std::slice::IterMut<'_, Peer> {
        self.peers.iter_mut()
    }

    /// Adds a peer with a new key. Returns false if the table is full.
    pub(crate) fn add(&mut self, peer: Peer) -> bool {
        if self.peers.len() >= Self::MAX {
            return false;
        }
        self.ids.push((peer.instance, peer.key));
        self.peers.push(peer);
        true
    }

    pub(crate) fn remove(&mut self, key: Key) -> Option<Peer> {
        let at = self.position_of_key(key)?;
        self.ids.swap_remove(at);
        Some(self.peers.swap_remove(at))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::core::context::tests::record;

    const W: Duration = Duration::from_secs(2);

    fn peer() -> Peer {
        Peer::new(&record(1), true, Detector::new(W / 20, None), Duration::ZERO)
    }

    /// Restores a peer that remains deaf and isolated. Returns when it counts as silent again.
    fn silent_again(peer: &mut Peer, restored: Duration) -> Duration {
        peer.note_restored(restored, W);
        let mut now = restored;
        while !peer.is_deaf(now, now, W) {
            now += W / 10;
        }
        assert!(peer.is_long_isolated(now, W) && !peer.is_long_isolated(now - W / 10, W));
        now
    }

    #[test]
    fn the_silence_of_a_guest_that_was_never_heard_begins_when_it_becomes_a_neighbour() {
        let mut peer = peer();
        peer.stall(W);
        peer.set_neighbour(false, 10 * W);
        peer.set_neighbour(true, 20 * W);
        assert_eq!(peer.silent_for(W), 21 * W);
        // Later local pauses are subtracted.
        peer.stall(3 * W);
        assert_eq!(peer.silent_for(W), 24 * W);
    }

    /// T4: a view that restores a peer restarts W, and doubles it at each quick repetition.
    #[test]
    fn a_node_that_is_restored_repeatedly_gets_more_time_each_time() {
        let mut peer = peer();
        peer.isolated = Some(Duration::ZERO);
        assert!(!peer.is_deaf(W, W - W / 10, W) && peer.is_deaf(W, W, W));
        let mut restored = 2 * W;
        for doubled in [1, 2, 4, 8, 16, 32, 32] {
            let silent = silent_again(&mut peer, restored);
            assert_eq!(silent, restored + doubled * W);
            restored = silent + W / 2;
        }
        // Restorations from long ago do not count.
        let later = restored + 100 * W;
        assert_eq!(silent_again(&mut peer, later), later + W);
    }
}
