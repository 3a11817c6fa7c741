//! Peers: everything that this node keeps about the nodes with which it exchanges heartbeats.

use std::net::SocketAddr;
use std::time::Duration;

use super::detector::Detector;
use super::heartbeat_rate::HeartbeatRate;
use super::heartbeat_schedule::Turn;
use super::probe_state::Probe;
use crate::core::clock_offset::PeerClock;
use crate::core::types::identity::{Incarnation, InstanceId, Key};
use crate::core::types::opinion::{Doubt, Level, Opinion};
use crate::core::types::record::{Record, Status};
use crate::core::types::time::Moment;
use crate::core::view::{Epoch, LEASES_MAX};
use crate::wire::{Ack, Count, Heartbeat, Minor};

/// One life of a neighbour, or of a guest: a node that takes this one for a neighbour.
#[derive(Debug, Clone)]
pub(crate) struct Peer {
    pub(crate) key: Key,
    pub(crate) instance: InstanceId,
    pub(crate) incarnation: Incarnation,
    /// The address at which the peer was last heard, or the one that its record has named since.
    pub(crate) addr: SocketAddr,
    /// What the peer can read.
    pub(crate) reads: Minor,
    /// Whether this node takes the peer for a neighbour. Otherwise the peer is a guest: it is answered, but not judged.
    pub(crate) neighbour: bool,
    /// Whether the peer still counts as running without having been heard. A known member that a change of the rings has just made a
    /// neighbour does, for a few intervals.
    pub(crate) presumed: bool,
    pub(crate) detector: Detector,
    /// The peer's newest heartbeat: its number, and when it arrived at this host.
    pub(crate) heard: Option<(u64, Duration)>,
    /// When that heartbeat was received, on both clocks.
    pub(crate) heard_at: Option<Moment>,
    /// By how much a slewed clock may overstate the time for which it lay unread.
    pub(super) gained: Duration,
    /// How much of the time since then does not count as silence: this node's own pauses, and announced ones.
    pub(crate) stalled: Duration,
    /// The newest of this node's heartbeats that the peer has acknowledged.
    pub(crate) acked: Option<u64>,
    /// When in each interval this node sends its heartbeat to the peer.
    pub(crate) turn: Turn,
    pub(crate) rate: HeartbeatRate,
    /// By how much the peer's rest was cut short, because another observer has missed it since.
    pub(super) rest_cut: Duration,
    /// The number of this node's own newest heartbeat when the peer was added.
    pub(crate) met_at_beat: u64,
    /// How many intervals ago the peer sent the newest heartbeat that, as far as it knows, this node has acknowledged.
    pub(crate) ack_lag: u16,
    /// Since when the peer has said that no majority vouches for it.
    pub(crate) isolated: Option<Duration>,
    /// When a view last restored the peer, and how often that has happened lately.
    pub(crate) restored: Option<(Duration, u32)>,
    /// The newest view that the peer has stored.
    pub(crate) epoch: Option<Epoch>,
    /// The newest view that the peer has sent here. It may have yet to store it.
    pub(crate) told: Option<Epoch>,
    pub(crate) rtt: Option<Duration>,
    pub(crate) met: Duration,
    pub(crate) opinion: Opinion,
    pub(crate) level: Level,
    /// When the peer was first heard, or when it was heard again after it had been doubted or away.
    pub(crate) returned: Option<Duration>,
    /// Whether this node publishes its opinion of the peer, if that is not trust.
    pub(crate) published: bool,
    /// How often the peer was suspected in a row, when it was last suspected, and how many heartbeats it has shown since.
    /// The more often it was suspected lately, the more it must show.
    pub(crate) lapses: u32,
    pub(crate) lapsed: Duration,
    pub(crate) shown: u32,
    pub(crate) probe: Option<Probe>,
    /// Until when the peer has announced that it will be silent.
    pub(crate) excused: Option<Duration>,
    /// When the peer's present silence has to be looked at.
    pub(crate) look_at: Duration,
    /// Since when the peer's digest has differed from this node's.
    pub(crate) differs: Option<Duration>,
    /// In how many surveys in a row the peer was seen elsewhere than its record says.
    pub(crate) displaced: u32,
    pub(crate) clock: PeerClock,
}

impl Peer {
    /// After this many restorations in a row, the time until the peer counts as silent again grows no longer.
    const RESTORATIONS_MAX: u32 = 6;
    /// Suspicions that are further apart than this many intervals have nothing to do with each other.
    const LAPSES_APART: u32 = 600;
    /// In intervals: a silence after which a voter counts as coming back (D6).
    const AWAY: u32 = 10;

    pub(crate) fn new(record: &Record, neighbour: bool, detector: Detector, now: Duration) -> Self {
        Self {
            key: record.identity.id.key(),
            instance: record.identity.instance_id(),
            incarnation: record.identity.incarnation,
            addr: record.addr,
            reads: Minor::announced(record.identity.boot),
            neighbour,
            presumed: true,
            detector,
            heard: None,
            heard_at: None,
            gained: Duration::ZERO,
            stalled: Duration::ZERO,
            acked: None,
            turn: Turn::default(),
            rate: HeartbeatRate::default(),
            rest_cut: Duration::ZERO,
            met_at_beat: 0,
            ack_lag: u16::MAX,
            isolated: None,
            restored: None,
            epoch: None,
            told: None,
            rtt: None,
            met: now,
            opinion: Opinion::Unsure,
            level: Level::of(0.0),
            returned: None,
            published: false,
            lapses: 0,
            lapsed: Duration::ZERO,
            shown: 0,
            probe: None,
            excused: None,
            look_at: Duration::MAX,
            differs: None,
            displaced: 0,
            clock: PeerClock::default(),
        }
    }

    /// Takes a heartbeat that is newer than all earlier ones, had `arrived` at this host and was received `now`. After it, the peer
    /// `skips` so many.
    pub(crate) fn beat(&mut self, beat: &Heartbeat, skips: u8, arrived: Duration, now: Moment) {
        let (seq, interval) = (beat.seq.get(), beat.interval.get());
        if interval != self.detector.interval() {
            self.detector = Detector::new(interval, None);
        }
        // No heartbeat counts as having arrived before the peer was met or last heard.
        let arrived = arrived.max(self.last_sign());
        self.detector.heartbeat(seq, beat.sent.get(), arrived, interval * skips.into());
        self.heard = Some((seq, arrived));
        self.heard_at = Some(now);
        self.stalled = Duration::ZERO;
    }

    /// Acknowledges the peer's newest heartbeat. The peer relies on it having been held for this long at least, so the time since it
    /// arrived counts by the slower clock: the other may have been slewed.
    pub(crate) fn ack(&self, now: Moment) -> Option<Ack> {
        let ((seq, arrived), received) = self.heard.zip(self.heard_at)?;
        let since = now.boot.saturating_sub(received.boot).min(now.raw.saturating_sub(received.raw));
        let held = received.boot.saturating_sub(arrived + self.gained) + since;
        Some(Ack { seq: Count::clamped(seq), held: u32::try_from(held.as_micros()).unwrap_or(u32::MAX) })
    }

    /// The suspicion level. Whoever answers and is not heard is no less suspect than one that is only not heard.
    pub(crate) fn level(&self, now: Duration) -> f64 {
        self.detector.phi(now).max(self.detector.unheard(now))
    }

    /// Makes the peer a neighbour or a guest. Returns whether that is a change. No heartbeats are expected from a
    /// guest, so a silence from that time means nothing.
    pub(crate) fn set_neighbour(&mut self, neighbour: bool, now: Duration) -> bool {
        if neighbour && !self.neighbour {
            self.stall(now.saturating_sub(self.last_sign()));
            (self.met, self.presumed) = (now, true);
            if self.heard.is_none() {
                // The silence of a peer that was never heard begins now.
                self.stalled = Duration::ZERO;
            }
            self.look_at = Duration::MAX;
            if self.opinion != Opinion::Trust {
                // The old opinion is out of date. A new one will be formed.
                self.opinion = Opinion::Unsure;
                self.published = false;
            }
        }
        std::mem::replace(&mut self.neighbour, neighbour) != neighbour
    }

    /// Whether the peer has announced that it is silent now.
    pub(crate) fn waits_for_pause(&self, now: Duration) -> bool {
        self.excused.is_some_and(|until| now < until)
    }

    /// Notes that a view has restored the peer. Nobody vouched for it until now, so it will be isolated for a while, or
    /// deaf to some nodes. If it is suspended and restored again and again, it takes longer each time until that counts
    /// against it.
    pub(crate) fn note_restored(&mut self, now: Duration, deaf_after: Duration) {
        let lately = |&(at, often): &(Duration, u32)| now < at + 2 * Self::patience(deaf_after, often);
        let often = self.restored.filter(lately).map_or(0, |(_, often)| often);
        self.restored = Some((now, (often + 1).min(Self::RESTORATIONS_MAX)));
    }

    /// Whether the peer has been deaf for so long that it counts as silent. `deaf` is how long it has been deaf,
    /// `deaf_after` the shortest time that can count.
    pub(crate) fn is_deaf(&self, now: Duration, deaf: Duration, deaf_after: Duration) -> bool {
        let again =
            |&(restored, often): &(Duration, u32)| now >= restored + Self::patience(deaf_after, often);
        deaf >= deaf_after && self.restored.as_ref().is_none_or(again)
    }

    /// Whether the peer has said for so long that no majority vouches for it that it counts as silent. `deaf_after` is
    /// the shortest time that can count.
    pub(crate) fn is_long_isolated(&self, now: Duration, deaf_after: Duration) -> bool {
        let (restored, often) = self.restored.unwrap_or_default();
        let since = |isolated: Duration| isolated.max(restored);
        self.isolated.is_some_and(|isolated| now >= since(isolated) + Self::patience(deaf_after, often))
    }

    fn patience(deaf_after: Duration, restored: u32) -> Duration {
        deaf_after * (1 << restored.saturating_sub(1))
    }

    /// Whether the peer has been silent for long. It may still be trusted: detectors learn to expect outages that come again.
    pub(crate) fn is_away(&self, now: Duration) -> bool {
        now >= self.silent_for(Self::AWAY * self.detector.interval())
    }

    /// Whether this node publishes a doubt about the peer.
    pub(crate) fn is_doubted(&self) -> bool {
        self.neighbour && self.published && self.opinion != Opinion::Trust
    }

    pub(crate) fn doubt(&self) -> Doubt {
        Doubt { target: self.key, incarnation: self.incarnation, opinion: self.opinion, level: self.level }
    }

    /// Whether it is worth telling the peer news.
    pub(crate) fn listens(&self) -> bool {
        self.opinion == Opinion::Trust
    }

    /// In heartbeats: who shows so many is heard again for the voters, however often it was suspected lately. Its leases may not
    /// last until this node trusts it again.
    const HEARD_AGAIN: u32 = 2;

    /// What this node says about the peer when voters decide about lives. A peer that is heard, or has announced a
    /// pause, is not accused of silence, though it has to show more heartbeats before it is trusted.
    pub(crate) fn testimony(&self, now: Duration) -> Opinion {
        match self.opinion {
            Opinion::Suspect if self.shown >= Self::HEARD_AGAIN => Opinion::Trust,
            Opinion::Suspect if self.shown > 0 || self.waits_for_pause(now) => Opinion::Unsure,
            opinion => opinion,
        }
    }

    /// Takes time out of the peer's silence.
    pub(crate) fn stall(&mut self, length: Duration) {
        self.detector.stalled(length);
        self.stalled += length;
    }

    /// Ends the peer's rest with a heartbeat whose number is so many `steps` higher. News do not wait until a rest is over.
    pub(super) fn end_rest(&mut self, steps: u64, arrived: Duration) {
        let left_out = self.detector.interval().saturating_mul(u32::try_from(steps - 1).unwrap_or(u32::MAX));
        self.detector.cut_rest(left_out.min(arrived.saturating_sub(self.last_sign())));
        self.rest_cut = self.rest_cut.min(left_out - self.detector.rest());
        self.restore_rest();
    }

    /// Gives back what was cut from the peer's rest, since it has shown a sign of life.
    pub(super) fn restore_rest(&mut self) {
        let cut = std::mem::take(&mut self.rest_cut);
        self.stall(cut);
    }

    /// When the last heartbeat would have arrived that the peer said it would leave out. Its silence begins then.
    pub(super) fn rested(&self) -> Duration {
        self.last_sign() + self.detector.rest()
    }

    /// When the peer will have been silent for `length`, not counting the time that was taken out.
    pub(crate) fn silent_for(&self, length: Duration) -> Duration {
        self.rested().saturating_add(self.stalled).saturating_add(length)
    }

    /// Since when the peer has been silent, not counting this node's own pauses and announced ones.
    pub(crate) fn silent_since(&self, now: Duration) -> Duration {
        let excused = self.excused.map_or(Duration::ZERO, |until| until.min(now));
        self.silent_for(Duration::ZERO).max(excused)
    }

    /// Whether the peer has sent neither a heartbeat nor an answer to a probe for `length`, announced pauses aside.
    pub(crate) fn is_silent(&self, now: Duration, length: Duration) -> bool {
        let answered = self.probe.as_ref().and_then(Probe::answered).unwrap_or_default();
        now >= self.silent_since(now).max(answered) + length
    }

    /// When the peer was last heard, or when it was met if it never was.
    pub(crate) fn last_sign(&self) -> Duration {
        self.heard.map_or(self.met, |(_, at)| at)
    }

    /// When the next sign of life is due: an interval after the last heartbeat and its rest or, if that is later, the last answer.
    pub(crate) fn sign_due(&self) -> Duration {
        let answered = self.probe.as_ref().and_then(Probe::answered).unwrap_or_default();
        self.silent_for(Duration::ZERO).max(answered) + self.detector.interval()
    }

    /// How late a sign of life is that arrives now, if that says something about the network: nobody has taken the peer for dead, and it
    /// has not announced a pause.
    pub(crate) fn late_by(&self, arrived: Duration) -> Duration {
        let expected = self.neighbour && self.heard.is_some() && self.excused.is_none();
        match expected && self.opinion != Opinion::Suspect {
            true => arrived.saturating_sub(self.sign_due()),
            false => Duration::ZERO,
        }
    }

    /// How often the peer was suspected lately.
    pub(crate) fn lapses_lately(&self, now: Duration, interval: Duration) -> u32 {
        if now.saturating_sub(self.lapsed) < Self::LAPSES_APART * interval { self.lapses } else { 0 }
    }

    /// Takes over what a newer record of the same life has changed.
    pub(crate) fn update(&mut self, before: &Record, record: &Record, pause_max: Duration, now: Duration) {
        if before.addr != record.addr {
            self.addr = record.addr;
        }
        if before.status != record.status {
            self.excuse_ends(now);
            self.look_at = Duration::MAX;
            self.pausing(record, pause_max, now);
        }
    }

    /// Excuses the peer's silence, if its record announces a pause.
    pub(crate) fn pausing(&mut self, record: &Record, pause_max: Duration, now: Duration) {
        if let Status::Pausing { max } = record.status {
            self.excused = Some(now + max.get().min(pause_max));
        }
    }

    /// Ends an announced pause: the part of it that has passed does not count as silence.
    pub(crate) fn excuse_ends(&mut self, now: Duration) {
        if let Some(until) = self.excused.take() {
            self.stall(now.min(until).saturating_sub(self.last_sign()));
        }
    }
}

/// All peers, found by their lives. Usually there are a few dozen at most.
#[derive(Debug, Clone, Default)]
pub(crate) struct Peers {
    lives: Vec<InstanceId>,
    peers: Vec<Peer>,
}

impl Peers {
    /// Room for the neighbours on 16 rings or in the largest full mesh, for the voters, and for as many guests as there
    /// may be leases.
    pub(crate) const MAX: usize = 64 + LEASES_MAX;

    pub(crate) fn position(&self, instance: InstanceId) -> Option<usize> {
        self.lives.iter().position(|&l| l == instance)
    }

    pub(crate) fn by_instance(&mut self, instance: InstanceId) -> Option<&mut Peer> {
        self.position(instance).map(|at| &mut self.peers[at])
    }

    pub(crate) fn by_key(&mut self, key: Key) -> Option<&mut Peer> {
        self.peers.iter_mut().find(|peer| peer.key == key)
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

    /// Adds a peer whose key is not there yet. Returns false if there is no room.
    pub(crate) fn add(&mut self, peer: Peer) -> bool {
        if self.peers.len() >= Self::MAX {
            return false;
        }
        self.lives.push(peer.instance);
        self.peers.push(peer);
        true
    }

    pub(crate) fn remove(&mut self, key: Key) -> Option<Peer> {
        let at = self.peers.iter().position(|peer| peer.key == key)?;
        self.lives.swap_remove(at);
        Some(self.peers.swap_remove(at))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::core::types::identity::{BootId, Identity, NodeId, StorageId, Version};
    use crate::core::types::record::Metadata;

    const W: Duration = Duration::from_secs(2);

    fn peer() -> Peer {
        let record = Record {
            identity: Identity {
                id: NodeId::new("n1").expect("a name"),
                storage: StorageId([1; 16]),
                incarnation: Incarnation::FIRST,
                boot: BootId([1; 16]),
            },
            version: Version::FIRST,
            addr: SocketAddr::from(([10, 0, 0, 1], 7000)),
            status: Status::Running,
            metadata: Metadata::default(),
        };
        Peer::new(&record, true, Detector::new(W / 20, None), Duration::ZERO)
    }

    /// Restores a peer that remains deaf and isolated. Returns when it counts as silent again.
    fn accused_again(peer: &mut Peer, restored: Duration) -> Duration {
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
        // Pauses of this process from then on are taken out.
        peer.stall(3 * W);
        assert_eq!(peer.silent_for(W), 24 * W);
    }

    /// T4: a view that restores a peer starts W anew, and doubles it each time if that happens again soon.
    #[test]
    fn who_is_suspended_and_restored_again_and_again_is_left_alone_for_longer_each_time() {
        let mut peer = peer();
        peer.isolated = Some(Duration::ZERO);
        assert!(!peer.is_deaf(W, W - W / 10, W) && peer.is_deaf(W, W, W));
        let mut restored = 2 * W;
        for doubled in [1, 2, 4, 8, 16, 32, 32] {
            let accused = accused_again(&mut peer, restored);
            assert_eq!(accused, restored + doubled * W);
            restored = accused + W / 2;
        }
        // Restorations from long ago do not count.
        let later = restored + 100 * W;
        assert_eq!(accused_again(&mut peer, later), later + W);
    }
}
