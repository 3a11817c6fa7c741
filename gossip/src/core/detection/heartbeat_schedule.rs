//! This node's own heartbeats: how many there have been, and when the last of them were sent.
//!
//! Each peer gets one heartbeat an interval, and long intervals have several turns for that. So some peer has always
//! heard from this node a moment ago, and if it dies, the first one misses it soon.

use std::time::Duration;

use crate::core::types::identity::InstanceId;
use crate::core::types::time::Moment;

/// The most turns in one interval. Each wakes the process, which is most of what an idle node costs.
const TURNS_MAX: usize = 3;
/// The least time between two turns of an interval.
const TURNS_APART: Duration = Duration::from_millis(100);

/// Which of an interval's turns is a peer's.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub(crate) struct Turn(u8);

#[derive(Debug, Clone)]
pub(crate) struct Schedule {
    seq: u64,
    /// When the intervals of the last heartbeats began.
    sent: [Moment; Self::REMEMBERED],
    /// How much later each turn was, or [`Later::NEVER`].
    later: [[Later; TURNS_MAX]; Self::REMEMBERED],
    due: Duration,
    /// The next turn.
    turn: usize,
    /// The strangers that were asked in this interval who they are.
    asked: [InstanceId; Self::QUESTIONS],
    questions: usize,
    /// How many calls of unknown lives were answered in this interval.
    welcomes: u32,
}

impl Default for Schedule {
    fn default() -> Self {
        let sent = [Moment::default(); Self::REMEMBERED];
        Self {
            seq: 0,
            sent,
            later: [[Later::NEVER; TURNS_MAX]; Self::REMEMBERED],
            due: Duration::ZERO,
            turn: TURNS_MAX,
            asked: [InstanceId(0); Self::QUESTIONS],
            questions: 0,
            welcomes: 0,
        }
    }
}

/// A time within an interval, in 2¹⁵ths of it, rounded down.
#[derive(Debug, Clone, Copy, PartialEq)]
struct Later(u16);

impl Later {
    const PARTS: u32 = 1 << 15;
    const NEVER: Self = Self(u16::MAX);

    /// A longer time than fits is cut: then the heartbeat counts as sent earlier than it was, which is the safe side.
    fn of(length: Duration, interval: Duration) -> Self {
        let parts = length.as_nanos() * u128::from(Self::PARTS) / interval.as_nanos().max(1);
        Self(parts.min(u128::from(u16::MAX - 1)) as u16)
    }

    fn length(self, interval: Duration) -> Duration {
        interval * u32::from(self.0) / Self::PARTS
    }
}

impl Schedule {
    /// How many sent heartbeats are remembered. An acknowledgement of an older one is of no use.
    const REMEMBERED: usize = 128;
    /// How many strangers are asked in one interval. So a flood of unknown heartbeats does not cause a flood of
    /// questions.
    const QUESTIONS: usize = 8;
    /// How many calls of unknown lives are answered in one interval. Whoever is left out calls again.
    const WELCOMES: u32 = 64;
    /// One heartbeat in this many carries a survey.
    const SURVEY_EVERY: u64 = 4;
    /// After each of these numbers of heartbeats, a node shares among its detectors what they have learnt so far.
    const YOUNG: [u64; 4] = [15, 30, 60, 120];

    /// Counts an interval and returns when the next one is due: an interval after this one was due or, if that has passed,
    /// an interval from now.
    pub(crate) fn next(&mut self, sent: Moment, interval: Duration) -> Duration {
        let now = sent.boot;
        self.seq += 1;
        let at = self.seq as usize % Self::REMEMBERED;
        (self.sent[at], self.later[at]) = (sent, [Later::NEVER; TURNS_MAX]);
        (self.turn, self.questions, self.welcomes) = (0, 0, 0);
        self.due += interval;
        if self.due <= now {
            self.due = now + interval;
        }
        self.due
    }

    /// Begins the next turn of this interval. None if all have been.
    pub(super) fn take_turn(&mut self, now: Moment, interval: Duration) -> Option<Turn> {
        let turn = self.turn;
        if turn >= turns(interval) {
            return None;
        }
        self.turn += 1;
        let at = self.seq as usize % Self::REMEMBERED;
        let begun = self.sent[at];
        let passed = now.boot.saturating_sub(begun.boot).min(now.raw.saturating_sub(begun.raw));
        self.later[at][turn] = Later::of(passed, interval);
        Some(Turn(turn as u8))
    }

    /// When the next turn of this interval is due. None if all have been.
    pub(super) fn next_turn(&self, interval: Duration) -> Option<Duration> {
        let turns = turns(interval);
        let before_next = interval * (turns - self.turn.min(turns)) as u32 / turns as u32;
        (self.turn < turns).then(|| self.due.saturating_sub(before_next))
    }

    /// By how much the `boot` clock has run ahead of the `raw` one in this interval.
    pub(super) fn gained(&self, now: Moment) -> Duration {
        let begun = self.sent[self.seq as usize % Self::REMEMBERED];
        now.boot.saturating_sub(begun.boot).saturating_sub(now.raw.saturating_sub(begun.raw))
    }

    /// Whether some turns of this interval have not been.
    pub(crate) fn is_behind(&self, interval: Duration) -> bool {
        self.turn < turns(interval)
    }

    /// Numbers heartbeats after those of the previous process. Acknowledgements of its heartbeats count for nothing here.
    pub(crate) fn continue_after(&mut self, seq: u64) {
        self.seq = seq;
    }

    /// The number of the newest heartbeat.
    pub(crate) fn seq(&self) -> u64 {
        self.seq
    }

    /// When a heartbeat was sent to the peers of this turn, or a little before. None if it was not sent, or too long ago.
    pub(crate) fn sent_at(&self, seq: u64, turn: Turn, interval: Duration) -> Option<Moment> {
        let known = seq >= 1 && seq <= self.seq && self.seq - seq < Self::REMEMBERED as u64;
        let at = seq as usize % Self::REMEMBERED;
        let later =
            self.later[at].get(usize::from(turn.0)).copied().filter(|later| *later != Later::NEVER)?;
        let Moment { boot, raw } = self.sent[at];
        let later = later.length(interval);
        known.then(|| Moment { boot: boot + later, raw: raw + later })
    }

    /// Whether the newest heartbeat to this peer carries a survey, if so many are left out after it. Not all peers get one in the same
    /// interval.
    pub(crate) fn surveys(&self, peer: InstanceId, skips: u8) -> bool {
        (self.seq + u64::from(skips)).wrapping_add(peer.0) % Self::SURVEY_EVERY <= skips.into()
    }

    /// Whether it is time for the detectors to share what they have learnt.
    pub(super) fn is_milestone(&self) -> bool {
        Self::YOUNG.contains(&self.seq)
    }

    /// Whether the call of another unknown life may be answered in this interval. Counts the answer if so.
    pub(crate) fn may_welcome(&mut self) -> bool {
        let left = self.welcomes < Self::WELCOMES;
        self.welcomes += u32::from(left);
        left
    }

    /// Whether this stranger may be asked in this interval who it is. Counts the question if so. Nobody is asked twice, so that one
    /// datagram, repeated, does not use up the questions to others.
    pub(crate) fn may_ask(&mut self, stranger: InstanceId) -> bool {
        let new = self.questions < Self::QUESTIONS && !self.asked[..self.questions].contains(&stranger);
        if new {
            self.asked[self.questions] = stranger;
            self.questions += 1;
        }
        new
    }
}

/// In how many turns the heartbeats of an interval are sent.
fn turns(interval: Duration) -> usize {
    ((interval.as_nanos() / TURNS_APART.as_nanos()) as usize).clamp(1, TURNS_MAX)
}

impl Turn {
    /// The turn that fewest of these peers have.
    pub(super) fn rarest(taken: impl Iterator<Item = Self>, interval: Duration) -> Self {
        let mut counts = [0_u32; TURNS_MAX];
        taken.for_each(|turn| counts[usize::from(turn.0)] += 1);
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
        let mut beat = Schedule::default();
        assert_eq!(beat.take_turn(moment(Duration::ZERO), INTERVAL), None, "nothing has begun");
        let next = beat.next(moment(INTERVAL), INTERVAL);
        assert_eq!(next, 2 * INTERVAL);
        let mut turns = Vec::new();
        while let Some(due) = beat.next_turn(INTERVAL) {
            // The process is a little late each time.
            let now = due.max(INTERVAL) + Duration::from_millis(3);
            turns.push((beat.take_turn(moment(now), INTERVAL).expect("it is due"), now));
        }
        assert_eq!(turns.len(), TURNS_MAX);
        for (turn, now) in turns {
            let sent = beat.sent_at(1, turn, INTERVAL).expect("it was sent");
            assert!(sent.boot <= now && now - sent.boot < INTERVAL / 10_000, "{sent:?} {now:?}");
            assert_eq!(sent.raw, sent.boot + INTERVAL);
        }
        beat.next(moment(2 * INTERVAL), INTERVAL);
        let last = Turn(2);
        assert!(beat.sent_at(1, last, INTERVAL).is_some() && beat.sent_at(2, last, INTERVAL).is_none());
    }

    #[test]
    fn peers_spread_over_the_interval() {
        let mut taken = Vec::new();
        for _ in 0..6 {
            taken.push(Turn::rarest(taken.iter().copied(), INTERVAL));
        }
        assert_eq!(taken.iter().map(|turn| turn.0).collect::<Vec<_>>(), [0, 1, 2, 0, 1, 2]);
        // Where intervals are short, there is one turn.
        let short = Duration::from_millis(10);
        assert_eq!(Turn::rarest([Turn(0), Turn(0)].into_iter(), short), Turn(0));
    }
}
