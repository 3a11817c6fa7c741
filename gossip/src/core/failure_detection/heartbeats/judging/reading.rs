//! What the detector of one link shows at a moment. Reading it changes nothing.

use std::time::Duration;

use crate::core::types::opinion::Opinion;

/// The state of this node's failure detector for one neighbour, at the time of the query.
#[derive(Debug, Clone, Copy, PartialEq)]
#[non_exhaustive]
pub struct DetectorReading {
    /// This node's opinion of the neighbour.
    pub opinion: Opinion,
    /// The suspicion level φ that is compared with the threshold. Unlike
    /// [`Suspicion::phi`](crate::Suspicion::phi), it keeps rising while the neighbour answers
    /// probes but its heartbeats are missing.
    pub phi: f64,
    /// The [threshold](crate::ConfigBuilder::threshold), raised while this process is often late
    /// itself.
    pub threshold: f64,
    /// The time since the neighbour's newest heartbeat arrived.
    pub silence: Duration,
    /// The silence from which this node doubts the neighbour, if no heartbeat arrives and no probe
    /// is answered: φ has then reached the threshold, and the neighbour is later than scheduling
    /// or a slow network explains. [`silence_max`](crate::ConfigBuilder::silence_max) limits it.
    ///
    /// It is a forecast. The opinion changes sooner if another observer suspects the neighbour
    /// first, or its port is closed. It changes later while probes are under way, which takes
    /// longer on a slow or lossy network.
    pub timeout: Duration,
}
