//! The moments at which a fault can be aimed, and who waits for them.

use std::collections::BTreeMap;
use std::net::IpAddr;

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
}

/// A wait for a moment on one of some hosts.
#[derive(Debug)]
pub(super) struct Wait {
    pub(super) moment: Moment,
    pub(super) hosts: Vec<IpAddr>,
    /// Whether only the latest holder of a lease counts, if there is one.
    pub(super) needs_holder: bool,
    /// If set, only the grant of a lease counts that this host had before.
    pub(super) previous_holder: Option<IpAddr>,
    /// Whether the host must do nothing more until the fault has begun.
    pub(super) stops_host: bool,
}

#[derive(Debug, Default)]
pub(super) struct Moments {
    /// The host that was last granted a lease, or has last checked one.
    holder: Option<IpAddr>,
    /// The host that each lease was last granted to.
    holders: BTreeMap<LeaseName, IpAddr>,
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

    pub(super) fn has_seen(&self, moment: Moment) -> bool {
        self.seen.contains(&moment)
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

    /// Ends the waits for this moment. Returns whether the host must stop, if there were any.
    pub(super) fn note(
        &mut self,
        host: IpAddr,
        moment: Moment,
        previous_holder: Option<IpAddr>,
    ) -> Option<bool> {
        if !self.has_seen(moment) {
            self.seen.push(moment);
        }
        if matches!(moment, Moment::Grant | Moment::Check) {
            self.holder = Some(host);
        }
        let is_holder = self.holder.is_none_or(|holder| holder == host);
        let mut must_stop = None;
        for (wait, ended_by) in self.waits.values_mut().filter(|(_, host)| host.is_none()) {
            if wait.moment == moment
                && wait.hosts.contains(&host)
                && (is_holder || !wait.needs_holder)
                && (wait.previous_holder.is_none() || wait.previous_holder == previous_holder)
            {
                must_stop = must_stop.max(Some(wait.stops_host));
                *ended_by = Some(host);
            }
        }
        must_stop
    }
}
