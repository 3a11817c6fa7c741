//! Timestamps in cluster time, and their order.

use std::time::Duration;

use serde::{Deserialize, Serialize};

/// A timestamp in cluster time: guaranteed to lie between `earliest` and `latest`, both since the
/// Unix epoch.
///
/// Timestamps from different nodes are comparable. If two do not overlap, they were taken in that
/// order.
///
/// ```
/// use gossip::clock::{Bounds, Order};
/// use std::time::Duration;
///
/// let at = |earliest, latest| Bounds {
///     earliest: Duration::from_micros(earliest),
///     latest: Duration::from_micros(latest),
/// };
/// assert_eq!(at(100, 200).order(at(300, 400)), Order::Before);
/// assert_eq!(at(100, 200).order(at(150, 400)), Order::Unknown);
/// ```
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Bounds {
    /// The lower bound.
    pub earliest: Duration,
    /// The upper bound.
    pub latest: Duration,
}

/// Which of two timestamps was taken first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Order {
    /// Certainly the first.
    Before,
    /// Certainly the second.
    After,
    /// Their bounds overlap, so the order is unknown.
    Unknown,
}

impl Bounds {
    /// Whether this timestamp was taken before or after `other`.
    #[must_use]
    pub fn order(self, other: Self) -> Order {
        if self.latest < other.earliest {
            Order::Before
        } else if other.latest < self.earliest {
            Order::After
        } else {
            Order::Unknown
        }
    }

    /// The uncertainty: the distance between the bounds.
    pub fn width(self) -> Duration {
        self.latest.saturating_sub(self.earliest)
    }
}
