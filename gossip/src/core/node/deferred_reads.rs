//! When the driver may leave datagrams unread, and sleep.

use std::time::Duration;

use super::Node;
use crate::core::failure_detection::heartbeats::read_delay_max;

/// For how many times [`read_delay_max`] a node keeps reading promptly after a datagram other than
/// a heartbeat. With less, the next message of an exchange could wait. With more, the driver sleeps
/// less.
const BUSY_READ_DELAYS: u32 = 10;
/// A node keeps reading promptly if it would warn of expiring vouchers within this many intervals.
/// With fewer, it could warn while a renewal lies unread.
const EXPIRY_MARGIN_INTERVALS: u32 = 3;
/// From this many heartbeats for each poll, polling is cheaper than waking up for each. At one or
/// fewer it saves nothing.
const HEARTBEATS_PER_POLL_MIN: f64 = 1.5;

/// Deferring reads.
impl Node {
    /// Whether the driver may leave [heartbeats](crate::wire::looks_like_heartbeat) unread from
    /// `now` (on the `boot` clock) until the next [timeout](Self::poll_timeout). The driver must
    /// still learn their arrival times, and wake up for any other datagram.
    ///
    /// True if this node's vouchers are far from expiry and no reply is due: only heartbeats have
    /// passed for five intervals or 0.5 s. Also true during a mass failure, when CPU time is
    /// scarce, unless this node relies on vouchers.
    #[cfg_attr(feature = "internals", visibility::make(pub))]
    pub(in crate::core) fn heartbeats_can_wait(&self, now: Duration) -> bool {
        self.is_idle(now) || (self.is_in_mass_failure() && !self.voting.relies_on_vouchers())
    }

    /// Whether only heartbeats have passed for a while, and this node's vouchers are far from
    /// expiry.
    pub(in crate::core) fn is_idle(&self, now: Duration) -> bool {
        let interval = self.cx.config.interval;
        let is_busy = now < self.last_exchange + BUSY_READ_DELAYS * read_delay_max(interval);
        let needs_vouchers =
            self.voting.warns_of_expiry_by(now + EXPIRY_MARGIN_INTERVALS * interval);
        !is_busy && !needs_vouchers
    }

    /// Whether a driver that cannot recognise heartbeats, but learns arrival times, may leave all
    /// datagrams unread for [`read_delay_max`]. True if [heartbeats can
    /// wait](Self::heartbeats_can_wait) because no reply is due, and so many arrive that polling is
    /// cheaper than waking up for each.
    #[cfg_attr(feature = "internals", visibility::make(pub))]
    pub(in crate::core) fn can_wait(&self, now: Duration) -> bool {
        let interval = self.cx.config.interval;
        let polls = interval.as_secs_f64() / read_delay_max(interval).as_secs_f64();
        let downloads = self.state.replicator.as_ref().is_some_and(|state| state.is_downloading());
        !downloads
            && self.is_idle(now)
            && self.detection.peers().len() as f64 >= HEARTBEATS_PER_POLL_MIN * polls
    }
}
