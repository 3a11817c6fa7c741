//! When a peer whose heartbeats still arrive counts as silent, because it is deaf or has no
//! majority (T4).
//!
//! `deaf_after` is the time that is allowed for that. A peer that a view has just restored has no
//! vouchers, so it is isolated or deaf for a while. Each restoration therefore restarts that time,
//! and doubles it if it follows the previous one closely.

use std::time::Duration;

/// The number of consecutive restorations after which the time stops growing. It is then 32 times
/// `deaf_after`, about a minute by default, so that a peer that is really deaf is still evicted.
const RESTORATIONS_MAX: u32 = 6;

#[derive(Debug, Clone, Default)]
pub(crate) struct Isolation {
    /// Since when the peer has reported that it lacks vouchers from a majority.
    since: Option<Duration>,
    /// When a view last restored the peer, and the number of recent restorations.
    restored_at: Duration,
    restorations: u32,
}

impl Isolation {
    /// Records what the peer's newest heartbeat says.
    pub(crate) fn set_isolated(&mut self, is_isolated: bool, now: Duration) {
        self.since = if is_isolated { self.since.or(Some(now)) } else { None };
    }

    pub(crate) fn note_restored(&mut self, now: Duration, deaf_after: Duration) {
        if now >= self.restored_at + 2 * self.allowed(deaf_after) {
            self.restorations = 0;
        }
        self.restored_at = now;
        self.restorations = (self.restorations + 1).min(RESTORATIONS_MAX);
    }

    /// Whether a peer that has been deaf for `deaf` counts as silent.
    pub(crate) fn is_deaf(&self, now: Duration, deaf: Duration, deaf_after: Duration) -> bool {
        deaf >= deaf_after
            && (self.restorations == 0 || now >= self.restored_at + self.allowed(deaf_after))
    }

    /// Whether the peer has been isolated for long enough to count as silent.
    pub(crate) fn is_long(&self, now: Duration, deaf_after: Duration) -> bool {
        let Some(since) = self.since else { return false };
        now >= since.max(self.restored_at) + self.allowed(deaf_after)
    }

    fn allowed(&self, deaf_after: Duration) -> Duration {
        deaf_after * (1 << self.restorations.saturating_sub(1))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const W: Duration = Duration::from_secs(2);

    /// Restores a peer that remains deaf and isolated. Returns when it counts as silent again.
    fn silent_again(peer: &mut Isolation, restored: Duration) -> Duration {
        peer.note_restored(restored, W);
        let mut now = restored;
        while !peer.is_deaf(now, now, W) {
            now += W / 10;
        }
        assert!(peer.is_long(now, W) && !peer.is_long(now - W / 10, W));
        now
    }

    /// T4: a view that restores a peer restarts W, and doubles it at each quick repetition.
    #[test]
    fn a_node_that_is_restored_repeatedly_gets_more_time_each_time() {
        let mut peer = Isolation::default();
        peer.set_isolated(true, Duration::ZERO);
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
