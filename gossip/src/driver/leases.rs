//! The task's side of leases: pending requests and the handles of granted leases.
//!
//! In each iteration, before anything is sent, the task reconciles the core's leases with the
//! handles. It invalidates the handle of a lease that has ended before the release request is sent
//! (T1), and releases a lease whose handle is invalid. If the node itself has revoked the handle,
//! the release waits while the owner may be working under a permit.

use std::cell::LazyCell;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use tokio::sync::{mpsc, oneshot};

use super::command::{AcquireError, Command, LeaseReply, OwnedLease};
use crate::core::Node as Core;
use crate::core::driver_api::{Denial, LEASES_MAX, LeaseName, Wanted};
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
    states: BTreeMap<LeaseName, State>,
    mode: Mode,
    /// The handles of the leases of the previous process, until the user fetches them.
    inherited: Vec<OwnedLease>,
}

/// What the user's program has of one lease. Without a state, the lease is released in the core.
#[derive(Debug)]
enum State {
    /// A caller waits for the grant.
    Awaited(LeaseReply),
    /// The caller has stopped waiting. The core keeps the request, and its grant, until this time,
    /// so that the next call can continue it (T1).
    Cancelled { until: Duration },
    /// The program has the handle.
    Held(Arc<LeaseCell>),
    /// This node has invalidated the handle while the lease was valid. The core holds the lease for
    /// as long as it is in use, and the `next` caller needs a new grant.
    Revoked { cell: Arc<LeaseCell>, next: Option<LeaseReply> },
}

impl State {
    fn has_caller(&self) -> bool {
        matches!(self, Self::Awaited(_) | Self::Revoked { next: Some(_), .. })
    }
}

/// Whether this node may hold leases. Times are on the `boot` clock.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Mode {
    Open,
    /// It must hold none for now. Callers keep waiting, but the core has no request.
    Barred,
    /// It leaves once no revoked handle is in use. It waits for any handle until the `timeout`, and
    /// also for the permits that end by `permits_until`.
    Leaving {
        timeout: Duration,
        permits_until: Duration,
    },
}

impl Leases {
    pub(super) fn new(status: Arc<SharedStatus>, commands: mpsc::WeakSender<Command>) -> Self {
        Self { status, commands, states: BTreeMap::new(), mode: Mode::Open, inherited: Vec::new() }
    }

    /// Creates handles for the leases that a new core has inherited from the previous process.
    pub(super) fn inherit(mut self, core: &Core) -> Self {
        for (lease, _) in core.own_leases() {
            let handle = self.create_handle(core, lease);
            self.inherited.extend(handle);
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
        if wanted(core, &lease).is_none() && core.own_leases().count() >= LEASES_MAX {
            self.drop_cancelled(core);
        }
        if let Err(refusal) = self.request(core, &lease) {
            // The caller may have stopped waiting.
            _ = answer.send(Err(refusal));
        } else if let Some(State::Revoked { next, .. }) = self.states.get_mut(&lease) {
            *next = Some(answer);
        } else {
            self.states.insert(lease, State::Awaited(answer));
        }
    }

    /// Passes a new caller's request to the core, unless it has to wait for the end of a bar.
    fn request(&self, core: &mut Core, lease: &LeaseName) -> Result<(), AcquireError> {
        let is_busy = |state: &State| state.has_caller() || matches!(state, State::Held(_));
        let has_room = match self.mode {
            Mode::Leaving { .. } => return Err(AcquireError::Command(CommandError::Left)),
            _ if self.states.get(lease).is_some_and(is_busy) => return Err(AcquireError::Busy),
            Mode::Barred => self.awaited().count() < LEASES_MAX,
            Mode::Open => {
                core.acquire(self.status.now(), lease).map_err(AcquireError::Command)?;
                wanted(core, lease).is_some()
            }
        };
        if has_room { Ok(()) } else { Err(AcquireError::TooMany) }
    }

    /// Releases a lease by name. The handle is invalidated before the core is told.
    pub(super) fn release(
        &mut self,
        core: &mut Core,
        lease: &LeaseName,
    ) -> Result<bool, CommandError> {
        self.refuse(lease, AcquireError::Released);
        let state = self.states.remove(lease);
        if let Some(State::Held(cell)) = &state {
            cell.invalidate(EndCause::Released);
        }
        let was_wanted = core.release(self.status.now(), lease)?;
        Ok(was_wanted && !matches!(state, Some(State::Cancelled { .. })))
    }

    /// Withdraws the cancelled requests now.
    pub(super) fn drop_cancelled(&mut self, core: &mut Core) {
        self.note_cancelled(core);
        self.forget_cancelled();
        self.reconcile(core);
    }

    /// Handles a voter's refusal of a lease. If the core still wants the lease, the refusal was
    /// about an earlier request.
    pub(super) fn on_denied(&mut self, core: &Core, lease: &LeaseName, denial: Denial) {
        if self.mode == Mode::Open && wanted(core, lease).is_none() {
            self.refuse(lease, AcquireError::Denied(denial));
        }
    }

    /// Gives the caller that waits for a lease an error, if there is such a caller.
    fn refuse(&mut self, lease: &LeaseName, error: AcquireError) {
        if let Some(answer) = self.take_caller(lease) {
            _ = answer.send(Err(error));
        }
    }

    fn take_caller(&mut self, lease: &LeaseName) -> Option<LeaseReply> {
        match self.states.remove(lease)? {
            State::Awaited(answer) => Some(answer),
            State::Revoked { cell, next } => {
                self.states.insert(lease.clone(), State::Revoked { cell, next: None });
                next
            }
            other => {
                self.states.insert(lease.clone(), other);
                None
            }
        }
    }

    /// While `barred`, ends all leases and requests none. Pending requests keep waiting.
    pub(super) fn bar(&mut self, core: &mut Core, barred: bool) {
        if barred && self.mode == Mode::Open {
            self.revoke_all(core, EndCause::WrongClock);
            self.mode = Mode::Barred;
        } else if !barred && self.mode == Mode::Barred {
            self.mode = Mode::Open;
            self.repeat_requests(core);
        }
    }

    /// Ends all leases. A reconciliation lets the core leave once none of them is in use.
    pub(super) fn begin_leave(&mut self, core: &mut Core) {
        self.revoke_all(core, EndCause::NodeStopped);
        if !matches!(self.mode, Mode::Leaving { .. }) {
            let now = self.status.now().boot;
            let timeout = now + core.config().leave_timeout;
            self.mode = Mode::Leaving { timeout, permits_until: now + PERMIT_WAIT_MAX };
        }
    }

    /// During a leave: when it abandons the leases that are still in use.
    fn leave_by(&self) -> Option<Duration> {
        let Mode::Leaving { timeout, permits_until } = self.mode else { return None };
        let ends = self.revoked().map(|(_, cell)| cell.in_use_until());
        Some(ends.filter(|end| *end <= permits_until).fold(timeout, Duration::max))
    }

    fn revoke_all(&mut self, core: &mut Core, cause: EndCause) {
        // A lease that its watchdog has ended already is released without a wait.
        self.remove_ended(core);
        self.forget_cancelled();
        for state in self.states.values_mut() {
            if let State::Held(cell) = state {
                cell.invalidate(cause);
                *state = State::Revoked { cell: cell.clone(), next: None };
            }
        }
    }

    /// Reconciles the handles with the core's leases, and publishes the lease deadline.
    pub(super) fn reconcile(&mut self, core: &mut Core) {
        self.note_cancelled(core);
        self.forget_due(core);
        if let Some(by) = self.leave_by()
            && (self.revoked().next().is_none() || self.status.now().boot >= by)
        {
            self.leave(core);
        }
        // A change to the core reads the clocks, and so may end a lease. Its handle must be invalid
        // before anything else is done. The loop ends, because no step undoes another.
        let mut has_changed = true;
        while has_changed {
            has_changed = self.remove_ended(core);
            if !has_changed {
                has_changed = self.deliver_grants(core);
            }
            if !has_changed {
                has_changed = self.release_stray(core);
            }
        }
        let standing = core.standing();
        self.status.publish_storage(standing.storage);
        self.status.publish_clock(core.clock());
        self.status.publish(standing.quorum_status, standing.lease_until);
    }

    /// Forgets the cancelled requests that no call has continued in time, which makes them stray.
    /// Releases the leases of revoked handles that are no longer in use.
    fn forget_due(&mut self, core: &mut Core) {
        self.states.retain(|lease, state| match state {
            State::Awaited(_) | State::Held(_) => true,
            State::Cancelled { until } => self.status.now().boot < *until,
            State::Revoked { cell, next } => {
                if is_held(core, cell) {
                    if self.status.now().boot < cell.in_use_until() {
                        return true;
                    }
                    // An error means that the node has left, which ends all its leases.
                    _ = core.release(self.status.now(), lease);
                }
                let Some(answer) = next.take() else { return false };
                *state = State::Awaited(answer);
                true
            }
        });
    }

    fn forget_cancelled(&mut self) {
        self.states.retain(|_, state| !matches!(state, State::Cancelled { .. }));
    }

    /// Lets the core leave. A lease that is still in use is left to expire.
    fn leave(&mut self, core: &mut Core) {
        for lease in Vec::from_iter(self.revoked().map(|(lease, _)| lease.clone())) {
            if let Some(State::Revoked { next: Some(answer), .. }) = self.states.remove(&lease) {
                self.states.insert(lease.clone(), State::Awaited(answer));
            }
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
        let now = LazyCell::new(|| self.status.now().boot);
        self.states.retain(|lease, state| {
            let State::Held(cell) = state else { return true };
            let held = is_held(core, cell);
            if held && cell.watchdog_deadline().is_some_and(|at| at <= *now) {
                cell.invalidate(EndCause::NotChecked);
                let advice = "its owner did not check the lease in time: see whether it hangs";
                let lease = lease.clone();
                log::defer(move || tracing::warn!(%lease, advice, "gossip.lease_neglected"));
            }
            if held && !cell.is_invalid() {
                return true;
            }
            // If the lease has expired, `remaining` records that as the cause.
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
        let deadlines = self.states.values().filter_map(|state| match state {
            State::Awaited(_) => None,
            State::Cancelled { until } => Some(*until),
            State::Held(cell) => cell.watchdog_deadline(),
            State::Revoked { cell, .. } => Some(cell.in_use_until().min(leave_by)),
        });
        deadlines.min()
    }

    /// Keeps the requests whose caller has stopped waiting for one more ballot timeout. A caller
    /// that polls with a timeout shorter than a decision would otherwise never get the lease.
    fn note_cancelled(&mut self, core: &Core) {
        self.states.retain(|_, state| match state {
            State::Awaited(answer) if answer.is_closed() => {
                let until = self.status.now().boot + core.config().ballot_timeout;
                *state = State::Cancelled { until };
                self.mode == Mode::Open
            }
            State::Revoked { next, .. } => {
                next.take_if(|answer| answer.is_closed());
                true
            }
            _ => true,
        });
    }

    /// Delivers granted leases to their callers. Returns whether the core changed.
    fn deliver_grants(&mut self, core: &mut Core) -> bool {
        if self.mode != Mode::Open {
            return false;
        }
        let mut changed = false;
        let awaited = self.states.iter().filter(|(_, state)| matches!(state, State::Awaited(_)));
        for lease in Vec::from_iter(awaited.map(|(lease, _)| lease.clone())) {
            if core.held_lease(&lease).is_some() {
                let answer = self.take_caller(&lease);
                // If the caller has stopped waiting, the handle is dropped here, and the next
                // iteration releases the lease.
                if let (Some(answer), Some(handle)) = (answer, self.create_handle(core, &lease)) {
                    _ = answer.send(Ok(handle));
                }
            } else if matches!(wanted(core, &lease), Some(Wanted::Return { again: false, .. })) {
                // The grant came too late to be used. The core is releasing it, and must request
                // the lease again.
                let is_new = core.acquire(self.status.now(), &lease);
                changed |= is_new == Ok(true);
            }
        }
        changed
    }

    /// Returns `None` if the core does not hold the lease.
    fn create_handle(&mut self, core: &Core, lease: &LeaseName) -> Option<OwnedLease> {
        let ((token, until), cluster_id) = (core.held_lease(lease)?, core.view()?.cluster_id);
        // The deadline must be published before the owner can check the handle.
        self.status.publish(core.standing().quorum_status, until);
        let cell = Arc::new(LeaseCell::new(self.status.clone(), lease.clone(), token, cluster_id));
        self.states.insert(lease.clone(), State::Held(cell.clone()));
        Some(OwnedLease { cell, commands: self.commands.clone() })
    }

    /// Releases one lease that the core holds or requests without a handle or a caller, or while
    /// barred. True if it did.
    fn release_stray(&mut self, core: &mut Core) -> bool {
        let stray = core.own_leases().find(|(lease, wanted)| {
            let has_ended =
                matches!(wanted, Wanted::Return { again: false, .. } | Wanted::Abandoned { .. });
            let is_needed = match self.states.get(*lease) {
                Some(State::Held(_) | State::Revoked { .. }) => true,
                Some(State::Awaited(_) | State::Cancelled { .. }) => self.mode == Mode::Open,
                None => false,
            };
            !has_ended && !is_needed
        });
        let Some(lease) = stray.map(|(lease, _)| lease.clone()) else { return false };
        // False or an error means that there is nothing left to release.
        core.release(self.status.now(), &lease) == Ok(true)
    }

    /// Invalidates the previous incarnation's handles, and repeats the pending requests in the new
    /// one.
    pub(super) fn handle_rejoin(&mut self, core: &mut Core) {
        self.invalidate_all(EndCause::Revoked);
        self.states.retain(|lease, state| {
            state.has_caller() && core.acquire(self.status.now(), lease).is_ok()
        });
        self.reconcile(core);
    }

    /// Repeats pending requests that the core has dropped, in case the events that reported this
    /// were lost.
    pub(super) fn repeat_requests(&mut self, core: &mut Core) {
        for lease in self.awaited() {
            if wanted(core, lease).is_none() {
                _ = core.acquire(self.status.now(), lease);
            }
        }
    }

    pub(super) fn invalidate_all(&mut self, cause: EndCause) {
        self.states.retain(|_, state| {
            let State::Held(cell) = state else { return true };
            cell.invalidate(cause);
            false
        });
    }

    /// The leases for which a caller waits.
    fn awaited(&self) -> impl Iterator<Item = &LeaseName> {
        self.states.iter().filter(|(_, state)| state.has_caller()).map(|(lease, _)| lease)
    }

    fn revoked(&self) -> impl Iterator<Item = (&LeaseName, &LeaseCell)> {
        self.states.iter().filter_map(|(lease, state)| match state {
            State::Revoked { cell, .. } => Some((lease, &**cell)),
            _ => None,
        })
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

/// Whether the core still holds the grant of this handle.
fn is_held(core: &Core, cell: &LeaseCell) -> bool {
    core.held_lease(cell.lease()).is_some_and(|(token, _)| token == cell.token())
}

fn wanted(core: &Core, lease: &LeaseName) -> Option<Wanted> {
    core.own_leases().find(|(name, _)| *name == lease).map(|(_, wanted)| wanted)
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use super::*;
    use crate::driver::clock::Clocks;

    fn name() -> LeaseName {
        LeaseName::new("db").expect("a name")
    }

    fn leases() -> (Leases, Core) {
        let status = Arc::new(SharedStatus::new(None, Clocks::start()));
        let core = Core::for_test(status.now(), "n1");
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
        assert_eq!(core.own_leases().count(), 0);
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
