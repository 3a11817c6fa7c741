//! Decides whether each heartbeat wakes the task, or waits until something else does.
//!
//! A quiet node receives only heartbeats, and the system notes when each of them arrived. Waking up for every one is
//! most of what such a node costs. Receiving them together, when it sends its own, changes no decision: timers are
//! kept as before, and each heartbeat that has arrived is received before a timer is handled. As soon as the node exchanges
//! anything but heartbeats, every datagram wakes the task again.

use std::time::Duration;

/// After a crowd of datagrams, each one wakes the task for this many intervals.
const CROWDED_FOR: u32 = 5;

/// A stamp may be this much before the last look, since the two are made by different clocks.
const STAMPED_EARLY: Duration = Duration::from_millis(1);

/// When the task last looked at the socket, and what it found.
#[derive(Debug)]
pub(super) struct Wakeups {
    interval: Duration,
    /// How many datagrams the receive buffer holds at least. If more than half of that arrives between two looks, there may be
    /// a flood.
    room: usize,
    /// Whether the system has noted when the latest datagram arrived. Some accept the setting and note nothing.
    stamped: bool,
    /// Everything that arrived before this time has been received.
    looked: Duration,
    /// When a look last found so many datagrams that they must not be left unread.
    crowded: Option<Duration>,
}

impl Wakeups {
    pub(super) fn new(interval: Duration, room: usize) -> Self {
        Self { interval, room, stamped: false, looked: Duration::ZERO, crowded: None }
    }

    /// Notes a look that began at `began` and received `received` heartbeats. `all` says whether no datagram was left.
    pub(super) fn looked(&mut self, began: Duration, received: usize, all: bool) {
        if all {
            self.looked = began;
        }
        if received > self.room / 2 {
            self.crowded = Some(began);
        }
    }

    /// When a datagram arrived that is received only now, by a stamp that is `ago` old, if it has one.
    ///
    /// The result is never before the last look. A stamp that says so was made by a clock that was set meanwhile, and says nothing:
    /// then the datagram arrived now, at the latest.
    pub(super) fn arrived(&mut self, now: Duration, ago: Option<Duration>) -> Duration {
        self.stamped = ago.is_some();
        let stamped = now.saturating_sub(ago.unwrap_or_default());
        if stamped + STAMPED_EARLY < self.looked { now } else { stamped.max(self.looked).min(now) }
    }

    /// Whether heartbeats may wait for the next look. `can_wait` says whether the rest of the node allows it.
    pub(super) fn rests(&self, now: Duration, can_wait: bool) -> bool {
        let crowded = self.crowded.is_some_and(|at| now < at + CROWDED_FOR * self.interval);
        can_wait && self.stamped && !crowded
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const INTERVAL: Duration = Duration::from_millis(100);
    const LATER: Duration = Duration::from_secs(10);
    const ROOM: usize = 100;

    /// One whose datagrams are stamped.
    fn wakeups() -> Wakeups {
        let mut wakeups = Wakeups::new(INTERVAL, ROOM);
        wakeups.arrived(Duration::ZERO, Some(Duration::ZERO));
        wakeups
    }

    #[test]
    fn it_rests_if_that_can_wait_and_there_is_no_crowd() {
        let mut wakeups = wakeups();
        assert!(!wakeups.rests(LATER, false));
        assert!(wakeups.rests(LATER, true));
        wakeups.looked(LATER, ROOM, false);
        assert!(!wakeups.rests(LATER + 4 * INTERVAL, true));
        assert!(wakeups.rests(LATER + 5 * INTERVAL, true));
    }

    /// gVisor accepts the setting for stamps and never makes any. What is left unread there seems to arrive when it is read.
    #[test]
    fn it_rests_only_while_datagrams_are_stamped() {
        let mut wakeups = Wakeups::new(INTERVAL, ROOM);
        for stamp in [None, Some(Duration::ZERO), None] {
            assert!(!wakeups.rests(LATER, true), "none was seen, or the last had no stamp");
            wakeups.arrived(LATER, stamp);
            assert_eq!(wakeups.rests(LATER, true), stamp.is_some());
            wakeups.arrived(LATER, None);
        }
    }

    /// The clock behind the stamps may be set at any time, and by any amount.
    #[test]
    fn nothing_arrived_before_the_last_look_nor_after_it_was_read() {
        let mut wakeups = wakeups();
        wakeups.looked(LATER, 3, true);
        let now = LATER + INTERVAL / 4;
        assert_eq!(wakeups.arrived(now, Some(INTERVAL / 10)), now - INTERVAL / 10);
        assert_eq!(wakeups.arrived(now, None), now);
        assert_eq!(wakeups.arrived(now, Some(INTERVAL / 4 + STAMPED_EARLY)), LATER);
        assert_eq!(wakeups.arrived(now, Some(Duration::from_secs(3600))), now);
        // A look that did not receive everything proves nothing about earlier arrivals.
        wakeups.looked(now, 3, false);
        assert_eq!(wakeups.arrived(now, Some(INTERVAL / 4 + STAMPED_EARLY)), LATER);
    }
}
