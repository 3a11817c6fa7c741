//! What the metrics show beyond the public API.

use std::time::Duration;

use crate::core::node::Node;
use crate::core::types::identity::NodeId;

#[derive(Debug)]
pub(crate) struct Gauges<'a> {
    /// How many credible observers suspect this node.
    pub(crate) accusers: usize,
    /// The highest φ of any neighbour.
    pub(crate) phi_max: f64,
    /// The suspicion levels that get a metric, sorted by name.
    pub(crate) levels: Vec<(&'a NodeId, f64)>,
}

impl Node {
    pub(crate) fn gauges(&self, now: Duration) -> Gauges<'_> {
        let known = self.known_cluster();
        let accusers = known.members().suspicion_counts(|observer| known.is_credible(observer));
        let neighbours = self.detection.peers().neighbours();
        let monitored = self.health.monitored(&self.evidence_reader()).into_iter();
        let levels = monitored.filter_map(|id| Some((id, self.suspicion_level(id, now)?.value)));
        Gauges {
            accusers: accusers.get(&self.cx.key).copied().unwrap_or_default(),
            phi_max: neighbours.map(|peer| peer.silence.detector.phi(now)).fold(0.0, f64::max),
            levels: levels.collect(),
        }
    }
}
