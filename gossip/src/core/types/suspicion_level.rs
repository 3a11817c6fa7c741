//! The one suspicion level that a node has for a member.

use super::identity::Incarnation;

/// How strongly this node suspects a member, at the time of the query.
///
/// The level is low while the member answers. After a crash it reaches the
/// [threshold](crate::ConfigBuilder::threshold), and then gains at least 1 in ten intervals, so it
/// passes any threshold that an application may choose.
#[derive(Debug, Clone, Copy, PartialEq)]
#[non_exhaustive]
pub struct SuspicionLevel {
    /// The level. It is finite and not negative.
    pub value: f64,
    /// Where the value comes from.
    pub source: LevelSource,
    /// The incarnation that it is about.
    pub incarnation: Incarnation,
}

/// Where a [`SuspicionLevel`] comes from.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum LevelSource {
    /// This node's detector has measured it. Only such a level estimates how rare the silence is
    /// for a live member. It is not strictly calibrated, because another observer's suspicion can
    /// raise it to half the threshold. It waits just below the threshold until probes have failed.
    Detector,
    /// This node measures nothing. The level is 0, or rises from the threshold while two observers
    /// suspect the member, or the voters have suspended it.
    Reports,
    /// The level has reached the threshold, and has risen with the time since, or faster with the
    /// φ of this node's detector. It is no probability.
    Extrapolated,
}
