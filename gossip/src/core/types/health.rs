//! What a node makes of all that it knows about a member.

use std::time::Duration;

/// How long a suspected member stays in a pool by default. With the default detector, a crashed
/// member is out within 2 s.
///
/// With a shorter hold, each brief false suspicion would move keys. With a longer one, requests go
/// to a crashed member for longer.
pub const HOLD_DEFAULT: Duration = Duration::from_millis(500);

/// Whether a member can work, as far as this node knows, or else the strongest reason why not.
///
/// [`Member::takes_work`](crate::Member::takes_work), the pools and the [suspicion
/// level](crate::SuspicionLevel) follow from it. Pools also heed the member's metadata, which says
/// whether it is ready, draining or flapping.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Health {
    /// Nothing speaks against it.
    Healthy,
    /// This node hears no neighbour, and may be cut off itself. Only its neighbours still take work.
    Unknown,
    /// It has announced a pause.
    Pausing,
    /// It says that it reaches most members only through others.
    PartiallyConnected,
    /// It is a new neighbour or was doubted, and has not answered yet.
    Unconfirmed,
    /// Two observers suspect it, and it has answered no probe since.
    Accused,
    /// This node suspects it.
    Suspected,
    /// The voters have suspended it.
    Suspended,
    /// It is on the other side of a partial partition.
    Partitioned,
    /// It has answered no probe, so this node has stopped observing it.
    Unreachable,
}
