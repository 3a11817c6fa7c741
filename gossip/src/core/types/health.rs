//! What a node makes of all that it knows about a member.

use std::time::Duration;

/// How long a suspected member stays in a pool by default. With the default detector, a crashed
/// member is out within 2 s.
///
/// With a shorter hold, each brief false suspicion would move keys. With a longer one, requests go
/// to a crashed member for longer.
pub const HOLD_DEFAULT: Duration = Duration::from_millis(500);

/// Whether this node considers a member able to receive requests, and if not, why. If several
/// reasons apply, the strongest one is reported.
///
/// The health is meant for logs and dashboards. To route requests, use a [pool](crate::pool).
///
/// [`Member::takes_work`](crate::Member::takes_work), the pools and the [suspicion
/// level](crate::SuspicionLevel) are all derived from the health. A pool also leaves out a healthy
/// member whose metadata says that it is not ready, is draining or is flapping.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Health {
    /// This node knows of no problem with the member.
    Healthy,
    /// This node hears none of its neighbours, so it may be the one that is cut off. A neighbour
    /// with this health is still routable, and other members are not.
    Unknown,
    /// The member has announced a pause.
    Pausing,
    /// The member has announced that it can reach most members only through others.
    PartiallyConnected,
    /// The member is a new neighbour or was recently suspected, and this node is waiting for a
    /// reply from it.
    Unconfirmed,
    /// Two other nodes that observe the member suspect it, and it has not replied to a probe since.
    Accused,
    /// This node suspects that the member has failed.
    Suspected,
    /// The voters have suspended the member.
    Suspended,
    /// The member is on the other side of a [partial partition](crate::pool#partial-partitions).
    Partitioned,
    /// The member has not replied to several rounds of probes, so this node has stopped exchanging
    /// heartbeats with it.
    Unreachable,
    /// The voters have declared the member dead. Only this node itself can have this health, until
    /// it rejoins, because other dead nodes are removed from the member list.
    Dead,
    /// The voters have recorded the member's leave. This too applies only to this node itself.
    Left,
}
