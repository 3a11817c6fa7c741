//! Earlier names of the methods of settings and plain data.

use crate::codec::Minor;
use crate::config::{Config, ConfigBuilder};
use crate::core::types::identity::{Identity, InstanceId, NodeId};
use crate::core::types::view::View;
use crate::wire::Hint;

#[doc(hidden)]
impl Config {
    pub fn founders(&self) -> &[NodeId] {
        self.voters()
    }
}

#[doc(hidden)]
impl ConfigBuilder {
    pub fn founders(self, names: impl IntoIterator<Item = impl Into<String>>) -> Self {
        self.voters(names)
    }

    pub fn probe_relays(self, count: usize) -> Self {
        self.indirect_probes(count)
    }
}

#[doc(hidden)]
impl Identity {
    pub fn life(&self) -> InstanceId {
        self.instance_id()
    }
}

#[doc(hidden)]
impl Hint {
    pub fn life(&self) -> InstanceId {
        self.instance_id()
    }
}

#[doc(hidden)]
impl View {
    pub fn level(&self) -> Minor {
        self.cluster_version()
    }
}
