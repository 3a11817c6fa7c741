//! The one suspicion level that a node has for a member.

use super::identity::Incarnation;

/// How strongly this node suspects that a member has failed, at the time of the query.
///
/// The level is near 0 while the member responds. After a crash, it reaches the
/// [threshold](crate::ConfigBuilder::threshold), which is 5 by default, and then keeps rising. So
/// it eventually passes any value that your application waits for.
///
/// - **Below the threshold**, the level of a neighbour (a member whose heartbeats this node
///   receives) is the value φ of the failure detector. It estimates how rare the current silence
///   would be for a live member: at most about one heartbeat in 10,000 is late enough for level 4.
/// - **Above the threshold**, the level is not a probability. It grows by at least 1 every ten
///   heartbeat intervals (1 s by default), so read it as a measure of how long the member has been
///   silent.
///
/// Each node computes its own levels, so two nodes can have different levels for the same member.
#[derive(Debug, Clone, Copy, PartialEq)]
#[non_exhaustive]
pub struct SuspicionLevel {
    /// The level, which is always finite and never negative.
    pub value: f64,
    /// How the value was computed.
    pub source: LevelSource,
    /// The incarnation of the member that the level refers to.
    pub incarnation: Incarnation,
}

/// How a [`SuspicionLevel`] was computed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum LevelSource {
    /// The level is the φ of this node's failure detector. Only this kind of level estimates how
    /// rare the silence would be for a live member. The estimate is not exact, because another
    /// node's suspicion can raise it to half the threshold, and because it is capped just below the
    /// threshold until the probes have failed too.
    Detector,
    /// This node has no measurement of its own, and relies on what other nodes report. The level is
    /// normally 0. While two observers suspect the member or the voters have suspended it, the
    /// level starts at the threshold and rises with time.
    Reports,
    /// The level has reached the threshold. Since then it has risen with the elapsed time, or with
    /// the φ of this node's detector if that is higher.
    Extrapolated,
}
