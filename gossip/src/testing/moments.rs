//! The moments at which a fault can be aimed, and who waits for them.

use std::net::IpAddr;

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
    pub(super) id: u64,
    pub(super) moment: Moment,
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
    waits: Vec<Wait>,
    /// The waits that have ended, each with its host.
    ended: Vec<(Wait, IpAddr)>,
    last_id: u64,
}

impl Moments {
    pub(super) fn holder(&self) -> Option<IpAddr> {
        self.holder
    }

    /// Adds a wait, and returns the id that it has been given.
    pub(super) fn add(&mut self, wait: Wait) -> u64 {
        self.last_id += 1;
        self.waits.push(Wait { id: self.last_id, ..wait });
        self.last_id
    }

    /// Ends a wait. If its moment has come, returns the host and whether that is stopped.
    pub(super) fn remove(&mut self, id: u64) -> Option<(IpAddr, bool)> {
        self.waits.retain(|wait| wait.id != id);
        let (wait, host) = self.ended.extract_if(.., |(wait, _)| wait.id == id).next()?;
        Some((host, wait.stops_host))
    }

    pub(super) fn has_ended(&self, id: u64) -> bool {
        self.ended.iter().any(|(wait, _)| wait.id == id)
    }

    /// Ends the waits for this moment. Returns whether the host must stop, if there were any.
    pub(super) fn note(&mut self, host: IpAddr, moment: Moment) -> Option<bool> {
        if matches!(moment, Moment::Grant | Moment::Check) {
            self.holder = Some(host);
        }
        let is_holder = self.holder.is_none_or(|holder| holder == host);
        let mut must_stop = None;
        for wait in self.waits.extract_if(.., |wait| {
            wait.moment == moment && wait.hosts.contains(&host) && (is_holder || !wait.needs_holder)
        }) {
            must_stop = must_stop.max(Some(wait.stops_host));
            self.ended.push((wait, host));
        }
        must_stop
    }
}
