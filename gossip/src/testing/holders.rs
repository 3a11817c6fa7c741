//! Which hosts have leases, by the newest view of a cluster.

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;

use crate::NodeId;
use crate::core::types::view::{Epoch, View};

#[derive(Debug, Default)]
pub(super) struct Holders {
    /// A node need not have the name of its host.
    hosts: BTreeMap<NodeId, IpAddr>,
    epoch: Option<Epoch>,
    with_leases: BTreeSet<IpAddr>,
}

impl Holders {
    /// Takes the view of a node on `host`. Returns the hosts whose last lease it has freed.
    pub(super) fn update(&mut self, host: IpAddr, node: &NodeId, view: &View) -> Vec<IpAddr> {
        if self.hosts.get(node) != Some(&host) {
            self.hosts.insert(node.clone(), host);
        }
        if self.epoch >= Some(view.epoch) {
            return Vec::new();
        }
        self.epoch = Some(view.epoch);
        let hosts = view.leases.iter().filter_map(|(_, grant)| self.hosts.get(&grant.owner.id));
        let before = std::mem::replace(&mut self.with_leases, hosts.copied().collect());
        before.difference(&self.with_leases).copied().collect()
    }
}
