//! What time it is for the cluster.

use std::time::Duration;

use super::Node;
use crate::driver::error::Stopped;
use crate::{Ahead, Bounds, MemberClock};

/// The cluster's time, and how far clocks are apart. Made by [`Node::clock`].
///
/// The cluster's time is the median of the voters' wall clocks. No node knows it exactly, so each gives bounds. The bounds of different
/// nodes always have a moment in common, so they order events for certain: see [`Bounds::order`].
///
/// The bounds say nothing about UTC. They hold as long as each clock runs within
/// [`clock_drift_max`](crate::ConfigBuilder::clock_drift_max), but for a clock that was set less than a few intervals ago.
///
/// This holds a handle to the node.
#[derive(Debug, Clone)]
pub struct Clock {
    node: Node,
}

impl Node {
    /// The cluster's time, and how far clocks are apart.
    ///
    /// ```
    /// use gossip::Node;
    ///
    /// # #[tokio::main(flavor = "current_thread")]
    /// # async fn main() -> Result<(), Box<dyn std::error::Error>> {
    /// # let disk = tempfile::tempdir()?;
    /// // A cluster of one, which is its own majority.
    /// let node = Node::builder("demo", "n1").founders(["n1"]).data_dir(disk.path()).start_on_thread().await?;
    /// node.genesis().await?;
    /// let clock = node.clock();
    /// # while clock.now().is_none() { tokio::time::sleep(std::time::Duration::from_millis(5)).await; }
    /// let first = clock.now().ok_or("most of the voters are not heard")?;
    /// clock.wait_past(first).await?;
    /// let second = clock.now().ok_or("most of the voters are not heard")?;
    /// assert!(second.latest > first.latest);
    /// # Ok(())
    /// # }
    /// ```
    pub fn clock(&self) -> Clock {
        Clock { node: self.clone() }
    }
}

impl Clock {
    /// How long to wait before looking again whether the time is known.
    const LOOK_AGAIN: Duration = Duration::from_millis(20);

    /// The cluster's time. `None` while this node does not know the clocks of most voters, or if there are none.
    ///
    /// This reads the host's clocks, and waits for nothing.
    pub fn now(&self) -> Option<Bounds> {
        let (clock, now) = self.node.shared.board.clock()?;
        clock.now(now)
    }

    /// How far this host's wall clock is ahead of the cluster's time. `None` as for [`now`](Self::now).
    pub fn ahead(&self) -> Option<Ahead> {
        let (clock, now) = self.node.shared.board.clock()?;
        clock.ahead(now)
    }

    /// The wall clocks of all neighbours that this node knows: of all members, in a cluster with a full mesh.
    ///
    /// # Errors
    ///
    /// [`Stopped`] if the node no longer runs.
    pub async fn members(&self) -> Result<Vec<MemberClock>, Stopped> {
        self.node.ask(|core, now| core.member_clocks(now)).await
    }

    /// Waits until a moment has certainly passed, for everybody. From then on, the `latest` time of any node is beyond that of the
    /// moment.
    ///
    /// So that writes of several nodes have an order without any exchange between them, stamp each with the `latest` time that it may
    /// be, and wait until that has passed before you say that it is done. Whoever writes after that gets a greater stamp.
    ///
    /// That takes as long as the bounds of the moment are wide, and as this node's are. Where the time is not known, the call waits until
    /// it is: use a timeout.
    ///
    /// # Errors
    ///
    /// [`Stopped`] if the node no longer runs.
    ///
    /// # Cancel safety
    ///
    /// Cancel safe: nothing depends on this call.
    pub async fn wait_past(&self, moment: Bounds) -> Result<(), Stopped> {
        loop {
            let left = match self.now() {
                Some(now) if now.earliest > moment.latest => return Ok(()),
                Some(now) => moment.latest - now.earliest + Duration::from_micros(1),
                None => Self::LOOK_AGAIN,
            };
            // The time may turn out to be another meanwhile: a voter's clock may be set.
            let left = left.min(Duration::from_secs(1));
            if let Ok(reason) = self.node.shared.board.wait(left, self.node.stopped()).await {
                return Err(Stopped(reason));
            }
        }
    }
}
