//! The moments at which a fault can be aimed, and who waits for them.

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;

use crate::NodeId;
use crate::core::driver_api::{ClusterId, Epoch, View};
use crate::lease::LeaseName;

/// Something that a host does, for [`Fault::after`](super::Fault::after).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Moment {
    /// Its node is granted a lease.
    Grant,
    /// A check of one of its leases passes.
    Check,
    /// The application writes to one of its sockets.
    Send,
    /// The application reads from one of its sockets.
    Receive,
    /// A check by [`Lease::peek`](crate::lease::Lease::peek) passes, as that of a shard does. This
    /// leaves out the task that only keeps the lease. Until any host has had one, every check
    /// counts.
    WorkerCheck,
}

impl Moment {
    fn counts_as(self, other: Self) -> bool {
        self == other || (self, other) == (Self::WorkerCheck, Self::Check)
    }

    fn shows_holder(self) -> bool {
        matches!(self, Self::Grant | Self::Check | Self::WorkerCheck)
    }
}

/// What a fault waits for, in order to begin or to end.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Awaited {
    Moment(Moment),
    /// The grant of a lease that this host had before.
    GrantAfter(IpAddr),
    /// A view that frees the last lease of this host, or of any, and then `UseOfLease`.
    Takeover(Option<IpAddr>),
    /// A grant or a check.
    UseOfLease,
}

impl Awaited {
    fn is_met(self, moment: Moment, previous_holder: Option<IpAddr>) -> bool {
        match self {
            Self::Moment(awaited) => moment.counts_as(awaited),
            Self::GrantAfter(host) => moment == Moment::Grant && previous_holder == Some(host),
            Self::Takeover(_) => false,
            Self::UseOfLease => moment.shows_holder(),
        }
    }
}

/// A wait for a moment on one of some hosts.
#[derive(Debug)]
pub(super) struct Wait {
    pub(super) awaited: Awaited,
    pub(super) hosts: Vec<IpAddr>,
    /// Whether only the latest holder of a lease counts, if there is one.
    pub(super) needs_holder: bool,
    /// Whether the host must do nothing more until the fault has begun.
    pub(super) stops_host: bool,
}

#[derive(Debug, Default)]
pub(super) struct Moments {
    /// The host that was last granted a lease, or has last checked one.
    holder: Option<IpAddr>,
    /// The host that each lease was last granted to.
    holders: BTreeMap<LeaseName, IpAddr>,
    clusters: BTreeMap<ClusterId, Holders>,
    /// The kinds of moments that any host has had.
    seen: Vec<Moment>,
    /// By their ids. One that has ended has its host.
    waits: BTreeMap<u64, (Wait, Option<IpAddr>)>,
    last_id: u64,
}

impl Moments {
    pub(super) fn holder(&self) -> Option<IpAddr> {
        self.holder
    }

    /// What a fault that is aimed at `moment` waits for. `None` if no host has had such a moment.
    pub(super) fn worth_awaiting(&self, moment: Moment) -> Option<Moment> {
        match moment {
            _ if self.seen.iter().any(|seen| seen.counts_as(moment)) => Some(moment),
            Moment::WorkerCheck => self.worth_awaiting(Moment::Check),
            _ => None,
        }
    }

    /// Returns the previous holder.
    pub(super) fn replace_holder(&mut self, lease: &LeaseName, host: IpAddr) -> Option<IpAddr> {
        self.holders.insert(lease.clone(), host)
    }

    /// Adds a wait, and returns its id.
    pub(super) fn add(&mut self, wait: Wait) -> u64 {
        self.last_id += 1;
        self.waits.insert(self.last_id, (wait, None));
        self.last_id
    }

    /// Ends a wait. If its moment has come, returns the host and whether that is stopped.
    pub(super) fn remove(&mut self, id: u64) -> Option<(IpAddr, bool)> {
        let (wait, host) = self.waits.remove(&id)?;
        Some((host?, wait.stops_host))
    }

    pub(super) fn has_ended(&self, id: u64) -> bool {
        self.waits.get(&id).is_some_and(|(_, host)| host.is_some())
    }

    pub(super) fn note_view(&mut self, host: IpAddr, node: &NodeId, view: &View) {
        for loser in self.clusters.entry(view.cluster_id).or_default().update(host, node, view) {
            for (wait, _) in self.waits.values_mut() {
                if let Awaited::Takeover(from) = wait.awaited
                    && from.is_none_or(|from| from == loser)
                {
                    wait.awaited = Awaited::UseOfLease;
                }
            }
        }
    }

    /// Ends the waits for this moment. Returns whether the host must stop, if there were any.
    pub(super) fn note(
        &mut self,
        host: IpAddr,
        moment: Moment,
        previous_holder: Option<IpAddr>,
    ) -> Option<bool> {
        if !self.seen.contains(&moment) {
            self.seen.push(moment);
        }
        if moment.shows_holder() {
            self.holder = Some(host);
        }
        let is_holder = self.holder.is_none_or(|holder| holder == host);
        let mut must_stop = None;
        for (wait, ended_by) in self.waits.values_mut().filter(|(_, host)| host.is_none()) {
            if wait.awaited.is_met(moment, previous_holder)
                && wait.hosts.contains(&host)
                && (is_holder || !wait.needs_holder)
            {
                must_stop = must_stop.max(Some(wait.stops_host));
                *ended_by = Some(host);
            }
        }
        must_stop
    }
}

/// Which hosts have leases, by the newest view of a cluster.
#[derive(Debug, Default)]
struct Holders {
    /// A node need not have the name of its host.
    hosts: BTreeMap<NodeId, IpAddr>,
    epoch: Option<Epoch>,
    with_leases: BTreeSet<IpAddr>,
}

impl Holders {
    /// Takes the view of a node on `host`. Returns the hosts whose last lease it has freed.
    fn update(&mut self, host: IpAddr, node: &NodeId, view: &View) -> Vec<IpAddr> {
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
