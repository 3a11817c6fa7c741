//! The readings of single links, and the opinions of single observers.

use std::collections::BTreeMap;

use super::{Core, Node, Now};
use crate::error::Stopped;
use crate::member::DetectorReading;
use crate::{NodeId, Opinion, Suspicion};

/// # Diagnostics of links and observers
///
/// These show what a level or a verdict rests on. To decide about a member, use
/// [`suspicion_level`](Self::suspicion_level) or [`verdict`](Self::verdict).
impl Node {
    /// Every observer's opinion of `target`, or none if it is not a member. This node's own φ is
    /// computed during the call.
    pub async fn suspicion(&self, target: &NodeId) -> Result<Vec<Suspicion>, Stopped> {
        let target = target.clone();
        self.ask(move |core, now| core.suspicion(&target, now.boot)).await
    }

    /// The level, silence and timeout of this node's detector for `target`, computed during the
    /// call. `None` if this node does not observe `target`, or has never heard it.
    pub async fn detector(&self, target: &NodeId) -> Result<Option<DetectorReading>, Stopped> {
        let target = target.clone();
        self.ask(move |core, now| core.detector(&target, now.boot)).await
    }

    /// The [`detector`](Self::detector) of each member that this node observes and has heard, all
    /// read at the same moment. The cost grows with the neighbours, not with the cluster.
    pub async fn detectors(&self) -> Result<BTreeMap<NodeId, DetectorReading>, Stopped> {
        self.ask(|core, now| core.detectors(now.boot)).await
    }

    /// The opinions that `observer` holds of the nodes that it observes. The call scans all members
    /// once.
    pub async fn opinions(&self, observer: &NodeId) -> Result<Vec<HeldOpinion>, Stopped> {
        let observer = observer.clone();
        self.ask(move |core, now| {
            let opinions = core.opinions(&observer, now.boot);
            opinions
                .into_iter()
                .map(|(target, suspicion)| HeldOpinion::new(target, suspicion))
                .collect()
        })
        .await
    }

    /// Every observer's opinion of every node that it observes, sorted by target.
    ///
    /// For small clusters and dashboards. The call blocks the node, which with thousands of members
    /// may cause suspicions.
    pub async fn matrix(&self) -> Result<Vec<HeldOpinion>, Stopped> {
        self.ask(|core, now| matrix(core, now)).await
    }
}

/// One observer's opinion of one target: a cell in the matrix of observers and targets.
#[derive(Debug, Clone, PartialEq)]
pub struct HeldOpinion {
    /// The node that holds the opinion.
    pub observer: NodeId,
    /// The node that the opinion is about.
    pub target: NodeId,
    /// The opinion itself.
    pub opinion: Opinion,
    /// The suspicion level behind the opinion, as in [`Suspicion::phi`].
    pub phi: f64,
}

impl HeldOpinion {
    fn new(target: NodeId, suspicion: Suspicion) -> Self {
        Self {
            observer: suspicion.observer,
            target,
            opinion: suspicion.opinion,
            phi: suspicion.phi,
        }
    }
}

fn matrix(core: &Core, now: Now) -> Vec<HeldOpinion> {
    let mut cells = Vec::new();
    for member in core.members() {
        let target = &member.record.identity.id;
        for suspicion in core.suspicion(target, now.boot) {
            cells.push(HeldOpinion::new(target.clone(), suspicion));
        }
    }
    cells
}
