//! The numbers and send times of this node's heartbeats, and the limits on replies to unknown nodes
//! in each interval.
//!
//! A long interval has several *turns*, each for some of the peers, so that one of them always
//! detects a crash early.

use std::time::Duration;

use crate::core::types::identity::InstanceId;
use crate::core::types::time::Moment;

/// The most turns in one interval. Each wakes the process, which is the main cost of an idle node.
const TURNS_MAX: usize = 3;
/// Turns closer together than the default interval would wake the process more often than the
/// default profile does.
const TURN_GAP_MIN: Duration = Duration::from_millis(100);

/// The index of a turn within the interval.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub(crate) struct Turn(u8);

#[derive(Debug, Clone)]
pub(crate) struct Schedule {
    seq: u64,
    /// When the recent intervals began.
    sent: [Moment; Self::KEPT_HEARTBEATS],
    /// The offset of each turn in its interval, or [`Offset::NEVER`].
    offset: [[Offset; TURNS_MAX]; Self::KEPT_HEARTBEATS],
    due: Duration,
    /// The next turn.
    turn: usize,
    /// The unknown nodes that were asked to identify themselves in this interval.
    asked: [InstanceId; Self::WHO_MAX],
    asked_count: usize,
    /// How many join requests of unknown nodes were answered in this interval.
    join_replies: u32,
}

impl Default for Schedule {
    fn default() -> Self {
        let sent = [Moment::default(); Self::KEPT_HEARTBEATS];
        Self {
            seq: 0,
            sent,
            offset: [[Offset::NEVER; TURNS_MAX]; Self::KEPT_HEARTBEATS],
            due: Duration::ZERO,
            turn: TURNS_MAX,
            asked: [InstanceId(0); Self::WHO_MAX],
            asked_count: 0,
            join_replies: 0,
        }
    }
}

/// A time within an interval, in units of 2⁻¹⁵ intervals, rounded down.
#[derive(Debug, Clone, Copy, PartialEq)]
struct Offset(u16);

impl Offset {
    const PARTS: u32 = 1 << 15;
    const NEVER: Self = Self(u16::MAX);

    /// Saturates, so that the heartbeat counts as sent earlier than it was, which is safe.
    fn of(length: Duration, interval: Duration) -> Self {
        let parts = length.as_nanos() * u128::from(Self::PARTS) / interval.as_nanos().max(1);
        Self(parts.min(u128::from(u16::MAX - 1)) as u16)
    }

    fn length(self, interval: Duration) -> Duration {
        // The first turn usually has no offset, and each acknowledgement needs this.
        if self.0 == 0 { Duration::ZERO } else { interval * u32::from(self.0) / Self::PARTS }
    }
}

impl Schedule {
    /// How many send times are kept. An acknowledgement of an older heartbeat is ignored, so this
    /// bounds the round trip: 1.3 s at the shortest interval.
    const KEPT_HEARTBEATS: usize = 128;
    /// How many unknown nodes are asked to identify themselves per interval, so that a flood of
    /// heartbeats causes no flood of replies.
    const WHO_MAX: usize = 8;
    /// How many join requests of unknown nodes are answered per interval. The others retry. A
    /// join reply can fill a datagram, so this bounds the traffic that forged requests cause.
    const JOIN_REPLIES_MAX: u32 = 64;
    /// One heartbeat in this many carries a survey. A difference is acted on only after three
    /// intervals, so more surveys would not repair it sooner.
    const SURVEY_EVERY: u64 = 4;
    /// The heartbeat numbers at which a node's detectors pool their statistics: whenever the
    /// samples have doubled, until each has enough of its own.
    const POOLING_SEQS: [u64; 4] = [15, 30, 60, 120];

    /// Starts an interval and returns when the next is due: an interval after this one was due or,
    /// if that has passed, from now.
    pub(crate) fn next(&mut self, sent: Moment, interval: Duration) -> Duration {
        let now = sent.boot;
        self.seq += 1;
        let at = self.seq as usize % Self::KEPT_HEARTBEATS;
        self.sent[at] = sent;
        self.offset[at] = [Offset::NEVER; TURNS_MAX];
        self.turn = 0;
        self.asked_count = 0;
        self.join_replies = 0;
        self.due += interval;
        if self.due <= now {
            self.due = now + interval;
        }
        self.due
    }

    /// Starts the next turn of this interval, if one is left.
    pub(super) fn take_turn(&mut self, now: Moment, interval: Duration) -> Option<Turn> {
        let turn = self.turn;
        if turn >= turns(interval) {
            return None;
        }
        self.turn += 1;
        let at = self.seq as usize % Self::KEPT_HEARTBEATS;
        let begun = self.sent[at];
        let passed = now.boot.saturating_sub(begun.boot).min(now.raw.saturating_sub(begun.raw));
        self.offset[at][turn] = Offset::of(passed, interval);
        Some(Turn(turn as u8))
    }

    /// When the next turn of this interval is due, if one is left.
    pub(super) fn next_turn(&self, interval: Duration) -> Option<Duration> {
        let turns = turns(interval);
        if self.turn >= turns {
            return None;
        }
        let before_next = interval * (turns - self.turn) as u32 / turns as u32;
        Some(self.due.saturating_sub(before_next))
    }

    /// When the first turn at or after `time` is due, in this interval or a later one.
    pub(super) fn turn_from(&self, time: Duration, interval: Duration) -> Duration {
        let gap = interval / turns(interval) as u32;
        let began = self.due.saturating_sub(interval);
        let gaps = time.saturating_sub(began).as_nanos().div_ceil(gap.as_nanos());
        began.saturating_add(gap.saturating_mul(u32::try_from(gaps).unwrap_or(u32::MAX)))
    }

    /// By how much the `boot` clock has run ahead of the `raw` one in this interval.
    pub(super) fn slew(&self, now: Moment) -> Duration {
        let begun = self.sent[self.seq as usize % Self::KEPT_HEARTBEATS];
        now.boot.saturating_sub(begun.boot).saturating_sub(now.raw.saturating_sub(begun.raw))
    }

    /// Whether this interval has turns left.
    pub(crate) fn is_behind(&self, interval: Duration) -> bool {
        self.turn < turns(interval)
    }

    /// Continues the heartbeat numbers of the previous process. Acknowledgements of its heartbeats
    /// are ignored.
    pub(crate) fn continue_after(&mut self, seq: u64) {
        self.seq = seq;
    }

    pub(crate) fn seq(&self) -> u64 {
        self.seq
    }

    /// A close lower bound on when heartbeat `seq` was sent in this turn. `None` if it was not
    /// sent, or too long ago.
    pub(crate) fn sent_at(&self, seq: u64, turn: Turn, interval: Duration) -> Option<Moment> {
        if seq == 0 || seq > self.seq || self.seq - seq >= Self::KEPT_HEARTBEATS as u64 {
            return None;
        }
        let at = seq as usize % Self::KEPT_HEARTBEATS;
        let offset = *self.offset[at].get(usize::from(turn.0))?;
        if offset == Offset::NEVER {
            return None;
        }
        let (begun, offset) = (self.sent[at], offset.length(interval));
        Some(Moment { boot: begun.boot + offset, raw: begun.raw + offset })
    }

    /// Whether the newest heartbeat to this peer, after which `skips` are skipped, carries a
    /// survey. Surveys to peers are staggered.
    pub(crate) fn surveys(&self, peer: InstanceId, skips: u8) -> bool {
        (self.seq + u64::from(skips)).wrapping_add(peer.0) % Self::SURVEY_EVERY <= skips.into()
    }

    /// Whether it is time for the detectors to pool their statistics.
    pub(super) fn is_pooling_due(&self) -> bool {
        Self::POOLING_SEQS.contains(&self.seq)
    }

    /// Uses up one of this interval's answers to join requests of unknown nodes, if one is left.
    pub(crate) fn may_send_join_reply(&mut self) -> bool {
        let left = self.join_replies < Self::JOIN_REPLIES_MAX;
        self.join_replies += u32::from(left);
        left
    }

    /// Uses up one of this interval's identity requests, if one is left. A node gets only one, so
    /// replays cannot exhaust them.
    pub(crate) fn may_request_identity(&mut self, stranger: InstanceId) -> bool {
        let new =
            self.asked_count < Self::WHO_MAX && !self.asked[..self.asked_count].contains(&stranger);
        if new {
            self.asked[self.asked_count] = stranger;
            self.asked_count += 1;
        }
        new
    }
}

fn turns(interval: Duration) -> usize {
    ((interval.as_nanos() / TURN_GAP_MIN.as_nanos()) as usize).clamp(1, TURNS_MAX)
}

impl Turn {
    /// The turn that the fewest peers have.
    pub(super) fn rarest(taken: impl Iterator<Item = Self>, interval: Duration) -> Self {
        let mut counts = [0_u32; TURNS_MAX];
        for turn in taken {
            counts[usize::from(turn.0)] += 1;
        }
        Self((0..turns(interval)).min_by_key(|&turn| counts[turn]).unwrap_or_default() as u8)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const INTERVAL: Duration = Duration::from_millis(800);

    fn moment(at: Duration) -> Moment {
        Moment { boot: at, raw: at + INTERVAL }
    }

    #[test]
    fn each_turn_is_remembered_with_its_own_time() {
        let mut heartbeat = Schedule::default();
        assert_eq!(
            heartbeat.take_turn(moment(Duration::ZERO), INTERVAL),
            None,
            "nothing has begun"
        );
        let next = heartbeat.next(moment(INTERVAL), INTERVAL);
        assert_eq!(next, 2 * INTERVAL);
        let mut turns = Vec::new();
        while let Some(due) = heartbeat.next_turn(INTERVAL) {
            // The process is a little late each time.
            let now = due.max(INTERVAL) + Duration::from_millis(3);
            turns.push((heartbeat.take_turn(moment(now), INTERVAL).expect("it is due"), now));
        }
        assert_eq!(turns.len(), TURNS_MAX);
        for (turn, now) in turns {
            let sent = heartbeat.sent_at(1, turn, INTERVAL).expect("it was sent");
            assert!(sent.boot <= now && now - sent.boot < INTERVAL / 10_000, "{sent:?} {now:?}");
            assert_eq!(sent.raw, sent.boot + INTERVAL);
        }
        heartbeat.next(moment(2 * INTERVAL), INTERVAL);
        let last = Turn(2);
        assert!(
            heartbeat.sent_at(1, last, INTERVAL).is_some()
                && heartbeat.sent_at(2, last, INTERVAL).is_none()
        );
    }

    #[test]
    fn peers_spread_over_the_interval() {
        let mut taken = Vec::new();
        for _ in 0..6 {
            taken.push(Turn::rarest(taken.iter().copied(), INTERVAL));
        }
        assert_eq!(taken.iter().map(|turn| turn.0).collect::<Vec<_>>(), [0, 1, 2, 0, 1, 2]);
        // A short interval has one turn.
        let short = Duration::from_millis(10);
        assert_eq!(Turn::rarest([Turn(0), Turn(0)].into_iter(), short), Turn(0));
    }
}
