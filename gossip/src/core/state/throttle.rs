//! Slows this node's transfers down below the smallest window while a link is congested.
//!
//! If many nodes share a link with a shallow queue, their smallest windows together still exceed
//! it. About half of all datagrams are then lost, and the voters suspend running members. Lost
//! requests alone do not show this, because random loss or one bad neighbour causes them too. So
//! the throttle engages only while the node's heartbeats also show congestion.

use std::time::Duration;

/// The longest gap, in heartbeat intervals. The pieces then need about as much bandwidth as the
/// heartbeats of an idle node. The throttle starts with this gap, because the voters may otherwise
/// suspend a member before it has grown.
const GAP_MAX_INTERVALS: u32 = 4;
/// A lost request lengthens the gap by a quarter.
const GROWTH_DIVISOR: u32 = 4;
/// A piece shortens the gap by a sixteenth. That makes up for about one lost request for every
/// three pieces, so lighter loss lets the throttle end.
const DECAY_DIVISOR: u32 = 16;
/// The throttle ends when the gap has shrunk to this fraction of the longest.
const END_DIVISOR: u32 = 32;
/// The throttle also ends this many intervals after the last congestion. Otherwise random loss, or
/// a path that drops all full datagrams, could keep it engaged for ever. With fewer, a narrow link
/// would fill up again more often, and each time the voters might suspend a running member.
const AFTER_CONGESTION_INTERVALS: u32 = 600;

#[derive(Debug, Clone)]
pub(super) struct Throttle {
    gap_max: Duration,
    /// The time from one fetch to the next, for each piece. Zero unless the throttle is engaged.
    gap: Duration,
    next_fetch_at: Duration,
    is_congested: bool,
    intervals_since_congestion: u32,
}

impl Throttle {
    pub(super) fn new(interval: Duration) -> Self {
        Self {
            gap_max: GAP_MAX_INTERVALS * interval,
            gap: Duration::ZERO,
            next_fetch_at: Duration::ZERO,
            is_congested: false,
            intervals_since_congestion: 0,
        }
    }

    pub(super) fn is_engaged(&self) -> bool {
        !self.gap.is_zero()
    }

    /// When the next fetch may be sent. `None` if it may be sent now.
    pub(super) fn holds_until(&self, now: Duration) -> Option<Duration> {
        (self.next_fetch_at > now).then_some(self.next_fetch_at)
    }

    /// Call it once in each heartbeat interval.
    pub(super) fn tick(&mut self, is_congested: bool, is_downloading: bool) {
        self.is_congested = is_congested;
        if is_congested {
            self.intervals_since_congestion = 0;
        } else if is_downloading && self.intervals_since_congestion < AFTER_CONGESTION_INTERVALS {
            self.intervals_since_congestion += 1;
        } else {
            self.gap = Duration::ZERO;
        }
    }

    pub(super) fn on_fetch(&mut self, now: Duration, pieces: usize) {
        self.next_fetch_at = now + (self.gap * pieces as u32).min(self.gap_max);
    }

    pub(super) fn on_lost_request(&mut self) {
        if self.is_congested {
            self.gap = self.gap_max;
        } else {
            self.gap = (self.gap + self.gap / GROWTH_DIVISOR).min(self.gap_max);
        }
    }

    pub(super) fn on_piece(&mut self) {
        self.gap -= self.gap / DECAY_DIVISOR;
        if self.gap < self.gap_max / END_DIVISOR {
            self.gap = Duration::ZERO;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const INTERVAL: Duration = Duration::from_millis(100);

    /// A throttle that has engaged during congestion, which is now over.
    fn engaged() -> Throttle {
        let mut throttle = Throttle::new(INTERVAL);
        throttle.tick(true, true);
        throttle.on_lost_request();
        throttle.tick(false, true);
        assert!(throttle.is_engaged());
        throttle
    }

    #[test]
    fn neither_loss_nor_congestion_alone_delays_a_fetch() {
        let mut throttle = Throttle::new(INTERVAL);
        throttle.on_lost_request();
        throttle.tick(true, true);
        throttle.on_fetch(INTERVAL, 8);
        assert_eq!(throttle.holds_until(INTERVAL), None);

        throttle.on_lost_request();
        throttle.on_fetch(INTERVAL, 8);
        assert_eq!(throttle.holds_until(INTERVAL), Some(5 * INTERVAL));
    }

    #[test]
    fn light_loss_lets_the_throttle_end_and_heavy_loss_does_not() {
        for (pieces_per_loss, stays_engaged) in [(9, false), (2, true)] {
            let mut throttle = engaged();
            for _ in 0..20 {
                throttle.on_lost_request();
                (0..pieces_per_loss).for_each(|_| throttle.on_piece());
            }
            assert_eq!(throttle.is_engaged(), stays_engaged, "{pieces_per_loss}");
        }
    }

    #[test]
    fn it_ends_with_the_transfers_or_a_minute_after_the_congestion() {
        let mut throttle = engaged();
        throttle.tick(false, false);
        assert!(!throttle.is_engaged());

        let mut throttle = engaged();
        (1..600).for_each(|_| throttle.tick(false, true));
        assert!(throttle.is_engaged());
        throttle.tick(false, true);
        assert!(!throttle.is_engaged());
    }
}
