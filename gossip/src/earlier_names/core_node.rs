//! Earlier names of the methods of [`core::Node`](Node).

use crate::core::{Node, Now, Rejoin};
use crate::error::{BroadcastError, CommandError};
use crate::metrics::Counters;
use crate::voters::{ClusterVersion, VoterHealth};

#[doc(hidden)]
impl Node {
    pub fn tell_all(&mut self, now: Now, topic: &str, body: &[u8]) -> Result<(), BroadcastError> {
        self.broadcast(now, topic, body)
    }

    pub fn takes_seeds(&mut self) -> bool {
        self.poll_seed_refresh()
    }

    pub fn follow_place(&mut self) {
        self.set_address_learnt();
    }

    pub fn follows_place(&self) -> bool {
        self.is_address_learnt()
    }

    pub fn count_on(&mut self, earlier: Counters) {
        self.inherit_counters(earlier);
    }

    pub fn over(&self) -> Option<Rejoin> {
        self.must_rejoin()
    }

    pub fn is_rewound(&self) -> bool {
        self.is_rolled_back()
    }

    pub fn votes(&self) -> Option<VoterHealth> {
        self.voter_health()
    }

    pub fn level(&self) -> Option<ClusterVersion> {
        self.cluster_version()
    }

    pub fn raise_level(&mut self, now: Now) -> Result<(), CommandError> {
        self.raise_cluster_version(now)
    }
}
