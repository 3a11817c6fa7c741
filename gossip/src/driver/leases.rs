//! The task's side of leases: pending requests and the handles of granted leases.
//!
//! In each iteration, before anything is sent, the task reconciles the core's leases with the
//! handles. It invalidates the handle of a lease that has ended before the release request is sent
//! (T1), and releases a lease whose handle is invalid. If the node itself has revoked the handle,
//! the release waits while the owner may be working under a permit.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use tokio::sync::{mpsc, oneshot};

use super::command::{AcquireError, Command, LeaseReply, OwnedLease};
use crate::core::Node as Core;
use crate::core::consensus::quorum::{LEASES_MAX, Wanted};
use crate::core::types::quorum_status::Denial;
use crate::core::types::view::{Epoch, LeaseName};
use crate::driver::shared_status::{EndCause, LeaseCell, SharedStatus};
use crate::input_error::CommandError;
use crate::log;

/// A leave waits for a permit that ends within this time, because abandoning its lease would delay
/// the next holder more than a crash. A supervisor would kill the process during a longer wait.
const PERMIT_WAIT_MAX: Duration = Duration::from_secs(10);

/// All lease handles and pending requests. Dropping this invalidates the handles.
#[derive(Debug)]
pub(super) struct Leases {
    status: Arc<SharedStatus>,
    commands: mpsc::WeakSender<Command>,
    waiting: BTreeMap<LeaseName, LeaseReply>,
    cells: BTreeMap<LeaseName, Arc<LeaseCell>>,
    /// Requests whose caller has stopped waiting, and until when the next call can continue them.
    /// The core keeps such a request, and its grant, until then (T1).
    cancelled: BTreeMap<LeaseName, Duration>,
    /// Handles that this node has invalidated while their leases were valid. The core holds such a
    /// lease while it is in use.
    revoked: BTreeMap<LeaseName, Arc<LeaseCell>>,
    /// Whether this node must hold no leases for now. Pending requests wait meanwhile.
    barred: bool,
    leave: Option<Leave>,
    /// The handles of the leases of the previous process, until the user fetches them.
    inherited: Vec<OwnedLease>,
}

/// How long a leave waits for revoked handles. Times are on the `boot` clock.
#[derive(Debug, Clone, Copy)]
struct Leave {
    /// It waits for any handle until then.
    timeout: Duration,
    /// It also waits for the permits that end by then.
    permits_until: Duration,
}

impl Leases {
    pub(super) fn new(status: Arc<SharedStatus>, commands: mpsc::WeakSender<Command>) -> Self {
        Self {
            status,
            commands,
            waiting: BTreeMap::new(),
            cells: BTreeMap::new(),
            cancelled: BTreeMap::new(),
            revoked: BTreeMap::new(),
            barred: false,
            leave: None,
            inherited: Vec::new(),
        }
    }

    /// Creates handles for the leases that a new core has inherited from the previous process.
    pub(super) fn inherit(mut self, core: &Core) -> Self {
        for (lease, _) in core.quorum().leases() {
            if let Some(token) = core.quorum().holds(lease) {
                let (answer, mut answered) = oneshot::channel();
                self.waiting.insert(lease.clone(), answer);
                self.deliver(core, lease.clone(), token);
                self.inherited.extend(answered.try_recv().into_iter().flatten());
            }
        }
        self
    }

    /// Passes the handles of the inherited leases to the user.
    pub(super) fn send_inherited(&mut self, answer: oneshot::Sender<Vec<OwnedLease>>) {
        // If the caller has stopped waiting, keep the handles, because dropping them would release
        // the leases.
        if let Err(unsent) = answer.send(std::mem::take(&mut self.inherited)) {
            self.inherited = unsent;
        }
    }

    /// Requests a lease. `answer` receives the handle or the error.
    pub(super) fn acquire(&mut self, core: &mut Core, lease: LeaseName, answer: LeaseReply) {
        // Otherwise a handle that was dropped a moment ago would still count.
        self.reconcile(core);
        self.cancelled.remove(&lease);
        if wanted(core, &lease).is_none() && core.quorum().leases().count() >= LEASES_MAX {
            self.drop_cancelled(core);
        }
        let refusal = if self.leave.is_some() {
            AcquireError::Command(CommandError::Left)
        } else if self.waiting.contains_key(&lease) || self.cells.contains_key(&lease) {
            AcquireError::Busy
        } else if self.barred && self.waiting.len() < LEASES_MAX {
            // The request reaches the core when the bar is lifted.
            self.waiting.insert(lease, answer);
            return;
        } else {
            match core.acquire(self.status.now(), &lease) {
                Ok(new) if new || wanted(core, &lease).is_some() => {
                    self.waiting.insert(lease, answer);
                    return;
                }
                Ok(_) => AcquireError::TooMany,
                Err(error) => AcquireError::Command(error),
            }
        };
        // The caller may have stopped waiting.
        _ = answer.send(Err(refusal));
    }

    /// Releases a lease by name. The handle is invalidated before the core is told.
    pub(super) fn release(
        &mut self,
        core: &mut Core,
        lease: &LeaseName,
    ) -> Result<bool, CommandError> {
        if let Some(cell) = self.cells.remove(lease) {
            cell.invalidate(EndCause::Released);
        }
        self.revoked.remove(lease);
        if let Some(answer) = self.waiting.remove(lease) {
            _ = answer.send(Err(AcquireError::Released));
        }
        let was_cancelled = self.cancelled.remove(lease).is_some();
        Ok(core.release(self.status.now(), lease)? && !was_cancelled)
    }

    /// Withdraws the cancelled requests now.
    pub(super) fn drop_cancelled(&mut self, core: &mut Core) {
        self.note_cancelled(core);
        self.cancelled.clear();
        self.reconcile(core);
    }

    /// Handles a voter's refusal of a lease. If the core still wants the lease, the refusal was
    /// about an earlier request.
    pub(super) fn on_denied(&mut self, core: &Core, lease: &LeaseName, denial: Denial) {
        if !self.barred
            && wanted(core, lease).is_none()
            && let Some(answer) = self.waiting.remove(lease)
        {
            _ = answer.send(Err(AcquireError::Denied(denial)));
        }
    }

    /// While `barred`, ends all leases and requests none. Pending requests keep waiting.
    pub(super) fn bar(&mut self, core: &mut Core, barred: bool) {
        if self.barred == barred || self.leave.is_some() {
            return;
        }
        if barred {
            self.revoke_all(core, EndCause::WrongClock);
        } else {
            self.barred = false;
            self.repeat_requests(core);
        }
    }

    /// Ends all leases. A reconciliation lets the core leave once none of them is in use.
    pub(super) fn begin_leave(&mut self, core: &mut Core) {
        self.revoke_all(core, EndCause::NodeStopped);
        let now = self.status.now().boot;
        self.leave.get_or_insert(Leave {
            timeout: now + core.config().leave_timeout,
            permits_until: now + PERMIT_WAIT_MAX,
        });
    }

    /// During a leave: when it abandons the leases that are still in use.
    fn leave_by(&self) -> Option<Duration> {
        let Leave { timeout, permits_until } = self.leave?;
        let ends = self.revoked.values().map(|cell| cell.in_use_until());
        Some(ends.filter(|end| *end <= permits_until).fold(timeout, Duration::max))
    }

    fn revoke_all(&mut self, core: &mut Core, cause: EndCause) {
        // A lease that its watchdog has ended already is released without a wait.
        self.remove_ended(core);
        self.barred = true;
        self.cancelled.clear();
        for (lease, cell) in std::mem::take(&mut self.cells) {
            cell.invalidate(cause);
            self.revoked.insert(lease, cell);
        }
    }

    /// Reconciles the handles with the core's leases, and publishes the lease deadline.
    pub(super) fn reconcile(&mut self, core: &mut Core) {
        self.note_cancelled(core);
        self.forget_due(core);
        if let Some(by) = self.leave_by()
            && (self.revoked.is_empty() || self.status.now().boot >= by)
        {
            self.leave(core);
        }
        // One change to the core may cause another, so repeat. This terminates, because no step
        // undoes another.
        while self.remove_ended(core) || self.deliver_grants(core) || self.release_stray(core) {}
        self.status.publish_storage(core.quorum().storage());
        self.status.publish_clock(core.clock());
        self.status.publish(core.quorum().quorum_status(), core.quorum().lease_until());
    }

    /// Forgets the cancelled requests that no call has continued in time, which makes them stray.
    /// Releases the leases of revoked handles that are no longer in use.
    fn forget_due(&mut self, core: &mut Core) {
        if self.cancelled.is_empty() && self.revoked.is_empty() {
            return;
        }
        let now = self.status.now().boot;
        self.cancelled.retain(|_, until| now < *until);
        self.revoked.retain(|lease, cell| {
            let is_held = core.quorum().holds(lease) == Some(cell.token());
            let is_in_use = now < cell.in_use_until();
            if is_held && !is_in_use {
                // A call that waits for this lease needs a new grant.
                _ = core.release(self.status.now(), lease);
            }
            is_held && is_in_use
        });
    }

    /// Lets the core leave. A lease that is still in use is left to expire.
    fn leave(&mut self, core: &mut Core) {
        for lease in std::mem::take(&mut self.revoked).into_keys() {
            core.abandon(self.status.now(), &lease);
            let advice = "work may still rely on a permit, so the next holder waits as after a \
                          crash: release or drop the lease before Node::leave";
            log::defer(move || tracing::warn!(%lease, advice, "gossip.lease_not_released"));
        }
        // An error means that the core is leaving already.
        _ = core.leave(self.status.now());
    }

    /// Invalidates handles whose lease has ended, and releases leases whose handle is invalid.
    /// Returns whether the core changed.
    fn remove_ended(&mut self, core: &mut Core) -> bool {
        let mut changed = false;
        // Most leases have no watchdog, and then the clocks are not read.
        let now = self.next_watchdog_deadline().map(|_| self.status.now().boot);
        self.cells.retain(|lease, cell| {
            let held = core.quorum().holds(lease) == Some(cell.token());
            if held && cell.watchdog_deadline().is_some_and(|at| Some(at) <= now) {
                cell.invalidate(EndCause::NotChecked);
                let advice = "its owner did not check the lease in time: see whether it hangs";
                let lease = lease.clone();
                log::defer(move || tracing::warn!(%lease, advice, "gossip.lease_neglected"));
            }
            if held && !cell.is_invalid() {
                return true;
            }
            // Reading the remaining time records an expiry as such.
            if cell.remaining().is_some() {
                cell.invalidate(EndCause::Revoked);
            }
            // An error means that the node has left, which ends all its leases.
            if held {
                let released = core.release(self.status.now(), lease);
                changed |= released.is_ok();
            }
            false
        });
        changed
    }

    /// When to reconcile at the latest, on the `boot` clock.
    pub(super) fn due(&self) -> Option<Duration> {
        let leave_by = self.leave_by().unwrap_or(Duration::MAX);
        let in_use = self.revoked.values().map(|cell| cell.in_use_until().min(leave_by));
        in_use.chain(self.cancelled.values().copied()).chain(self.next_watchdog_deadline()).min()
    }

    fn next_watchdog_deadline(&self) -> Option<Duration> {
        self.cells.values().filter_map(|cell| cell.watchdog_deadline()).min()
    }

    /// Keeps the requests whose caller has stopped waiting for one more ballot timeout. A caller
    /// that polls with a timeout shorter than a decision would otherwise never get the lease.
    fn note_cancelled(&mut self, core: &Core) {
        for (lease, _) in self.waiting.extract_if(.., |_, answer| answer.is_closed()) {
            if !self.barred {
                self.cancelled.insert(lease, self.status.now().boot + core.config().ballot_timeout);
            }
        }
    }

    /// Delivers granted leases to their callers. Returns whether the core changed.
    fn deliver_grants(&mut self, core: &mut Core) -> bool {
        if self.barred {
            return false;
        }
        let mut changed = false;
        let names: Vec<LeaseName> = self.waiting.keys().cloned().collect();
        for lease in names {
            match (core.quorum().holds(&lease), wanted(core, &lease)) {
                // That grant has had its handle.
                (Some(_), _) if self.revoked.contains_key(&lease) => {}
                (Some(token), _) => self.deliver(core, lease, token),
                // The grant came too late to be used. The core is releasing it, and must request
                // the lease again.
                (None, Some(Wanted::Return { again: false, .. })) => {
                    let is_new = core.acquire(self.status.now(), &lease);
                    changed |= is_new == Ok(true);
                }
                _ => {}
            }
        }
        changed
    }

    fn deliver(&mut self, core: &Core, lease: LeaseName, token: Epoch) {
        let (Some(answer), Some(view)) = (self.waiting.remove(&lease), core.quorum().view()) else {
            return;
        };
        // The deadline must be published before the owner can check the handle.
        self.status.publish(core.quorum().quorum_status(), core.quorum().lease_until());
        let cell =
            Arc::new(LeaseCell::new(self.status.clone(), lease.clone(), token, view.cluster_id));
        self.cells.insert(lease, cell.clone());
        // If the caller has stopped waiting, the handle is dropped here, and the next iteration
        // releases the lease.
        _ = answer.send(Ok(OwnedLease { cell, commands: self.commands.clone() }));
    }

    /// Releases one lease that the core holds or requests without a handle or a caller, or while
    /// barred. True if it did.
    fn release_stray(&mut self, core: &mut Core) -> bool {
        let stray = core.quorum().leases().find(|(lease, wanted)| {
            let has_ended =
                matches!(wanted, Wanted::Return { again: false, .. } | Wanted::Abandoned { .. });
            let has_handle = self.cells.contains_key(*lease) || self.revoked.contains_key(*lease);
            let is_awaited =
                self.waiting.contains_key(*lease) || self.cancelled.contains_key(*lease);
            !(has_ended || has_handle || (is_awaited && !self.barred))
        });
        let Some(lease) = stray.map(|(lease, _)| lease.clone()) else { return false };
        // False or an error means that there is nothing left to release.
        core.release(self.status.now(), &lease) == Ok(true)
    }

    /// Invalidates the previous incarnation's handles, and repeats the pending requests in the new
    /// one.
    pub(super) fn handle_rejoin(&mut self, core: &mut Core) {
        self.invalidate_all(EndCause::Revoked);
        self.cancelled.clear();
        self.waiting.retain(|lease, _| core.acquire(self.status.now(), lease).is_ok());
        self.reconcile(core);
    }

    /// Repeats pending requests that the core has dropped, in case the events that reported this
    /// were lost.
    pub(super) fn repeat_requests(&mut self, core: &mut Core) {
        for lease in self.waiting.keys() {
            if wanted(core, lease).is_none() {
                _ = core.acquire(self.status.now(), lease);
            }
        }
    }

    pub(super) fn invalidate_all(&mut self, cause: EndCause) {
        for cell in std::mem::take(&mut self.cells).values() {
            cell.invalidate(cause);
        }
    }
}

impl Drop for Leases {
    fn drop(&mut self) {
        // This runs however the task ends. Without the task, nothing would detect that a lease has
        // ended.
        self.invalidate_all(EndCause::NodeStopped);
        self.status.close();
    }
}

fn wanted(core: &Core, lease: &LeaseName) -> Option<Wanted> {
    core.quorum().leases().find(|(name, _)| *name == lease).map(|(_, wanted)| wanted)
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use super::*;
    use crate::core::Setup;
    use crate::core::consensus::quorum::Durable;
    use crate::core::types::identity::{BootId, StorageId};
    use crate::driver::clock::Clocks;
    use crate::{Config, Identity, Incarnation, Metadata, NodeId};

    fn name() -> LeaseName {
        LeaseName::new("db").expect("a name")
    }

    fn leases() -> (Leases, Core) {
        let status = Arc::new(SharedStatus::new(None, Clocks::start()));
        let setup = Setup {
            config: Config::builder("leases").build().expect("valid"),
            identity: Identity {
                id: NodeId::new("n1").expect("a name"),
                storage: StorageId::default(),
                incarnation: Incarnation::FIRST,
                boot: BootId([1; 16]),
            },
            addr: "10.0.0.1:7000".parse().expect("an address"),
            seeds: Vec::new(),
            metadata: Metadata::default(),
            durable: Durable::default(),
            rng_seed: 1,
        };
        let core = Core::new(status.now(), setup);
        (Leases::new(status, mpsc::channel(1).0.downgrade()), core)
    }

    #[test]
    fn a_denial_of_an_earlier_request_does_not_fail_the_current_one() {
        let (mut leases, mut core) = leases();
        let (answer, given_up) = oneshot::channel();
        leases.acquire(&mut core, name(), answer);
        drop(given_up);
        let (answer, mut answered) = oneshot::channel();
        leases.acquire(&mut core, name(), answer);
        leases.on_denied(&core, &name(), Denial::Full);
        leases.reconcile(&mut core);
        assert_matches!(answered.try_recv(), Err(oneshot::error::TryRecvError::Empty));
        assert_matches!(wanted(&core, &name()), Some(Wanted::Grant { .. }));

        // A denial of the current request: the core has already dropped the request when it reports
        // the denial.
        assert!(core.release(leases.status.now(), &name()).expect("runs"));
        leases.on_denied(&core, &name(), Denial::Full);
        assert_matches!(answered.try_recv(), Ok(Err(AcquireError::Denied(Denial::Full))));
    }

    #[test]
    fn requests_are_withheld_while_barred_and_repeated_afterwards() {
        let (mut leases, mut core) = leases();
        let (answer, mut before) = oneshot::channel();
        leases.acquire(&mut core, name(), answer);
        leases.bar(&mut core, true);
        leases.reconcile(&mut core);
        assert_eq!(wanted(&core, &name()), None);
        // A denial of an earlier request has no effect either.
        leases.on_denied(&core, &name(), Denial::Full);
        let other = LeaseName::new("other").expect("a name");
        let (answer, mut during) = oneshot::channel();
        leases.acquire(&mut core, other.clone(), answer);
        leases.reconcile(&mut core);
        assert_eq!(core.quorum().leases().count(), 0);
        leases.bar(&mut core, false);
        leases.reconcile(&mut core);
        for lease in [name(), other] {
            assert_matches!(wanted(&core, &lease), Some(Wanted::Grant { .. }), "{lease}");
        }
        for waits in [&mut before, &mut during] {
            assert_matches!(waits.try_recv(), Err(oneshot::error::TryRecvError::Empty));
        }
    }

    #[test]
    fn a_lease_without_handle_or_waiter_is_released() {
        let (mut leases, mut core) = leases();
        assert!(core.acquire(leases.status.now(), &name()).expect("runs"));
        leases.reconcile(&mut core);
        assert_eq!(wanted(&core, &name()), None);
    }
}
