//! Cluster time and clock offsets.

use std::time::Duration;

use super::Node;
use crate::core::driver_api::{Bounds, ClockOffset, MemberClock};
use crate::driver::error::Stopped;

/// Reads the cluster time and clock offsets. Created by [`Node::clock`], and holds a handle to the
/// node. The module [`clock`](crate::clock) has an example.
///
/// Cluster time is the median of the voters' wall clocks, and need not be close to UTC. Each node
/// knows only bounds on it. The bounds of all nodes at one instant overlap, so they can order
/// events with certainty: see [`Bounds::order`].
///
/// The bounds hold while every clock drifts by at most
/// [`clock_drift_max`](crate::ConfigBuilder::clock_drift_max), except for a few intervals after a
/// clock is set.
#[derive(Debug, Clone)]
pub struct Clock {
    node: Node,
}

/// # Clocks
impl Node {
    /// Returns a reader of the [cluster time and clock offsets](crate::clock).
    pub fn clock(&self) -> Clock {
        Clock { node: self.clone() }
    }
}

impl Clock {
    /// How often `wait_past` polls while the cluster time is unknown. A shorter time wakes the
    /// caller more often for nothing, and a longer one delays it after the time has become known.
    const RETRY_INTERVAL: Duration = Duration::from_millis(20);
    /// The longest that `wait_past` sleeps at once, and so how late it notices that a voter's clock
    /// was set.
    const SLEEP_MAX: Duration = Duration::from_secs(1);

    /// Bounds on the cluster time, without waiting. `None` unless this node knows the clocks of a
    /// majority of the voters.
    pub fn now(&self) -> Option<Bounds> {
        let (clock, now) = self.node.shared.shared_status.clock()?;
        clock.now(now)
    }

    /// How far this host's wall clock is ahead of the cluster time. `None` as for
    /// [`now`](Self::now).
    pub fn ahead(&self) -> Option<ClockOffset> {
        let (clock, now) = self.node.shared.shared_status.clock()?;
        clock.ahead(now)
    }

    /// The clock offsets of this node's neighbours, which in a full mesh are all members.
    pub async fn members(&self) -> Result<Vec<MemberClock>, Stopped> {
        self.node.ask(|core, now| core.member_clocks(now)).await
    }

    /// Waits until `moment` has certainly passed, so that every node's `latest` time is beyond the
    /// moment's. This is cancel safe.
    ///
    /// This orders the writes of several nodes without coordination (commit wait): stamp each write
    /// with the `latest` time, and wait until that has passed before you acknowledge it. Any later
    /// write then gets a greater timestamp.
    ///
    /// The wait is the width of the moment's bounds plus this node's, and lasts while the time is
    /// unknown: use a timeout.
    pub async fn wait_past(&self, moment: Bounds) -> Result<(), Stopped> {
        loop {
            let left = match self.now() {
                Some(now) if now.earliest > moment.latest => return Ok(()),
                // Equal bounds do not prove an order, so wait one microsecond more.
                Some(now) => moment.latest - now.earliest + Duration::from_micros(1),
                None => Self::RETRY_INTERVAL,
            };
            let left = left.min(Self::SLEEP_MAX);
            if let Ok(reason) = self.node.shared.shared_status.wait(left, self.node.stopped()).await
            {
                return Err(Stopped(reason));
            }
        }
    }
}
