//! Queries about views and disks that checkers and tests share.

use super::World;
use crate::host::Host;
use gossip::core::quorum::{Durable, Moment, VoterConfig, majority};
use gossip::lease::ClusterId;
use gossip::member::StorageId;
use gossip::voters::View;
use std::sync::Arc;

impl World {
    pub fn view(&self, host: usize) -> Option<&Arc<View>> {
        self.hosts[host].node.as_ref()?.quorum().view()
    }

    /// Whether a host may consider itself in quorum at this moment, by its own clocks, even if it
    /// is paused.
    pub fn in_quorum(&self, host: usize) -> bool {
        let Some(node) = &self.hosts[host].node else { return false };
        let now = Moment::from(self.hosts[host].now(self.now));
        !node.is_stopped() && !node.quorum().lease_until().passed_on_either(now)
    }

    /// Whether any host, running or not, still has this cluster id in memory or on disk. If none
    /// has, the voters may bootstrap a new cluster (I1).
    pub fn remembers(&self, cluster_id: ClusterId) -> bool {
        let on_disk = |disk: &Durable| {
            let list = disk.initial_voters.as_ref().map(|initial_voters| initial_voters.id());
            disk.view.as_ref().map(|view| view.cluster_id) == Some(cluster_id)
                || list == Some(cluster_id)
        };
        (0..self.hosts.len()).any(|host| {
            let shown = self.view(host).is_some_and(|view| view.cluster_id == cluster_id);
            let host = &self.hosts[host];
            shown || on_disk(&host.durable) || host.writing.as_ref().is_some_and(on_disk)
        })
    }

    /// The contents of a disk, including one that has been replaced.
    pub fn disk(&self, id: &StorageId) -> Option<&Durable> {
        self.hosts
            .iter()
            .find(|host| host.disk == *id)
            .map(|host| &host.durable)
            .or_else(|| self.disks.replaced.get(id))
    }

    pub fn host_of(&self, disk: &StorageId) -> Option<&Host> {
        self.hosts.iter().find(|host| host.disk == *disk)
    }

    /// Whether enough of the current voters are up, with working disks, to decide a view.
    pub fn can_decide(&self) -> bool {
        let newest =
            (0..self.hosts.len()).filter_map(|host| self.view(host)).max_by_key(|view| view.epoch);
        let up = |voter: &StorageId| {
            let well = |host: &Host| host.is_up() && !host.leaving && !host.disk_fails;
            self.host_of(voter)
                .is_some_and(|host| well(host) && !newest.is_some_and(|view| host.is_behind(view)))
        };
        newest.is_some_and(|view| {
            let VoterConfig { voters, next, .. } = &view.voter_config;
            majority(voters, up) && next.as_ref().is_none_or(|next| majority(next, up))
        })
    }
}
