//! Holds back writes of key/value state while the task is busy, so that they cannot take the time
//! that heartbeats and leases need.
//!
//! All the task's work counts, because a write also costs the compression and the transfers that
//! follow it. It is measured on the clock, so a host that is short of CPU slows the writes too.

use std::collections::VecDeque;
use std::time::Duration;

/// The most writes that handles may have queued. Further callers wait before they send theirs. A
/// few keep the task supplied, and more would only hold memory.
pub(crate) const WRITES_MAX: usize = 16;
/// Each moment of work holds writes back for this many, itself included. So writes run only while
/// the task is busy for at most half of the time, and the rest is left for bursts of other work.
const TIME_PER_WORK: u32 = 2;
/// How much unpaid work is allowed, so that a short burst of writes does not wait. It keeps timers
/// less than a tenth of the default interval late.
const BURST: Duration = Duration::from_millis(10);
/// A write runs at the latest this long after the previous one, so that other work cannot starve
/// the writes. That is many times what the largest write takes.
const PAUSE_MAX: Duration = Duration::from_millis(100);

#[derive(Debug)]
pub(super) struct WriteQueue<W> {
    /// At most [`WRITES_MAX`].
    writes: VecDeque<W>,
    /// The work up to this time has been counted.
    counted_until: Option<Duration>,
    /// When all counted work will have been paid for.
    paid_at: Duration,
    /// When the last write ended, or `None` until the work of that write is counted.
    written_at: Option<Duration>,
}

impl<W> WriteQueue<W> {
    pub(super) fn new() -> Self {
        let zero = Duration::ZERO;
        Self { writes: VecDeque::new(), counted_until: None, paid_at: zero, written_at: Some(zero) }
    }

    pub(super) fn push(&mut self, write: W) {
        self.writes.push_back(write);
    }

    pub(super) fn is_empty(&self) -> bool {
        self.writes.is_empty()
    }

    /// Notes that the task has been idle until `now`.
    pub(super) fn note_idle(&mut self, now: Duration) {
        self.counted_until = Some(now);
    }

    /// Notes that the task has worked until `now`.
    pub(super) fn note_work(&mut self, now: Duration) {
        // The task's start is no work that writes have to pay for.
        let began = self.counted_until.unwrap_or(now);
        let paid_at = self.paid_at.max(began) + TIME_PER_WORK * now.saturating_sub(began);
        // The limit keeps a pause of the process from slowing the writes long afterwards.
        self.paid_at = paid_at.min(now + BURST + PAUSE_MAX);
        self.counted_until = Some(now);
        self.written_at.get_or_insert(now);
    }

    /// When the next write may run, if one waits. It is current after
    /// [`note_work`](Self::note_work).
    pub(super) fn due(&self) -> Option<Duration> {
        let at = self.paid_at.saturating_sub(BURST).min(self.written_at? + PAUSE_MAX);
        (!self.writes.is_empty()).then_some(at)
    }

    /// The next write, if it may run now.
    pub(super) fn pop(&mut self, now: Duration) -> Option<W> {
        self.note_work(now);
        if self.due()? > now {
            return None;
        }
        self.written_at = None;
        self.writes.pop_front()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MS: Duration = Duration::from_millis(1);

    /// Plays the task for ten seconds with a full queue, and with `other` work in each iteration.
    /// Returns the number of writes, and the longest time that they took without a break.
    fn saturate(cost: Duration, other: Duration) -> (u32, Duration) {
        let mut now = Duration::ZERO;
        let mut queue = WriteQueue::new();
        let (mut count, mut longest) = (0, Duration::ZERO);
        (0..WRITES_MAX).for_each(|_| queue.push(()));
        while now < 10_000 * MS {
            let began = now;
            while queue.pop(now).is_some() {
                queue.push(());
                now += cost;
                count += 1;
                assert!(now < began + 1000 * MS, "the writes never pause");
            }
            longest = longest.max(now - began);
            now += other;
            queue.note_work(now);
            if other.is_zero() {
                now = now.max(queue.due().expect("writes wait"));
                queue.note_idle(now);
            }
        }
        (count, longest)
    }

    #[test]
    fn writes_get_half_of_the_time_in_short_turns() {
        for cost in [MS / 10, MS, 20 * MS] {
            let (count, longest) = saturate(cost, Duration::ZERO);
            assert!((4950..5050).contains(&(count * cost).as_millis()), "{count} of {cost:?}");
            assert!(longest <= BURST + cost, "{longest:?}");
        }
    }

    #[test]
    fn other_work_slows_writes_but_does_not_stop_them() {
        let (count, _) = saturate(MS, MS);
        assert!((90..120).contains(&count), "{count}");
    }
}
