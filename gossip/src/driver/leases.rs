//! The task's side of leases: who is waiting for a grant, and which handles there are.
//!
//! Once a round, before anything is sent, the task compares the core's leases with the handles, in both directions. A
//! handle whose lease is over is killed before the request that gives the lease back leaves (T1). A lease whose handle
//! is dead is given back.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use tokio::sync::{mpsc, oneshot};

use super::command::{Command, ask};
use crate::core::Node as Core;
use crate::core::quorum::{LEASES_MAX, Wanted};
use crate::driver::shared_status::{LeaseCell, SharedStatus};
use crate::{CommandError, Denial, Epoch, LeaseName};

/// The owner's end of a grant. Dropping it gives the lease back.
#[derive(Debug)]
pub(crate) struct Owned {
    grip: Arc<LeaseCell>,
    /// Weak, because a handle to a lease does not keep the node running.
    commands: mpsc::WeakSender<Command>,
}

impl Owned {
    pub(crate) fn grip(&self) -> &LeaseCell {
        &self.grip
    }

    /// From now on, the lease is given back once its owner has not checked it for that long.
    pub(crate) fn end_unless_checked(&self, within: Duration) {
        self.grip.end_unless_checked(within);
        self.nudge();
    }

    /// Has the task look at the handles soon. It does so in its next round anyway. If there is no room for this command, that round
    /// is about to begin.
    fn nudge(&self) {
        if let Some(commands) = self.commands.upgrade() {
            _ = commands.try_send(Command::Settle(None));
        }
    }

    /// Kills the handle at once, and returns when the task has noted it.
    pub(crate) async fn release(self) {
        self.grip.kill();
        if let Some(commands) = self.commands.upgrade() {
            // Without an answer, the task has ended, and all leases with it.
            _ = ask(&commands, |done| Command::Settle(Some(done))).await;
        }
    }
}

impl Drop for Owned {
    fn drop(&mut self) {
        self.grip.kill();
        self.nudge();
    }
}

/// Why a lease was not granted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Ungranted {
    /// There is a handle to the lease already, or somebody is waiting for one.
    Busy,
    /// This node has too many leases.
    TooMany,
    /// A voter has refused the request.
    Denied(Denial),
    /// The lease was released by its name before it was granted.
    Released,
    /// The node has left.
    Command(CommandError),
}

pub(crate) type Answer = oneshot::Sender<Result<Owned, Ungranted>>;

/// The handles of all leases, and everybody who is waiting for one. Dropping this kills the handles.
#[derive(Debug)]
pub(super) struct Leases {
    board: Arc<SharedStatus>,
    commands: mpsc::WeakSender<Command>,
    waiting: BTreeMap<LeaseName, Answer>,
    grips: BTreeMap<LeaseName, Arc<LeaseCell>>,
    /// Whether this node may have no leases now. Those who ask wait until it may.
    barred: bool,
    /// The handles of the leases of the previous process, until the user fetches them.
    pub(super) inherited: Vec<Owned>,
}

impl Leases {
    pub(super) fn new(board: Arc<SharedStatus>, commands: mpsc::WeakSender<Command>) -> Self {
        let (waiting, grips) = (BTreeMap::new(), BTreeMap::new());
        Self { board, commands, waiting, grips, barred: false, inherited: Vec::new() }
    }

    /// Makes handles for the leases that a new core holds already, because it continues another process.
    pub(super) fn inherit(mut self, core: &Core) -> Self {
        for (lease, _) in core.quorum().leases() {
            if let Some(token) = core.quorum().holds(lease) {
                let (answer, mut answered) = oneshot::channel();
                self.waiting.insert(lease.clone(), answer);
                self.hand_over_one(core, lease.clone(), token);
                self.inherited.extend(answered.try_recv().into_iter().flatten());
            }
        }
        self
    }

    /// Asks for a lease. `answer` gets the handle, or the reason why there is none.
    pub(super) fn acquire(&mut self, core: &mut Core, lease: LeaseName, answer: Answer) {
        // Otherwise a handle that was dropped a moment ago would still count.
        self.settle(core);
        let refusal = if self.waiting.contains_key(&lease) || self.grips.contains_key(&lease) {
            Ungranted::Busy
        } else if self.barred && self.waiting.len() < LEASES_MAX {
            self.waiting.insert(lease, answer);
            return;
        } else {
            match core.acquire(self.board.now(), &lease) {
                Ok(new) if new || wanted(core, &lease).is_some() => {
                    self.waiting.insert(lease, answer);
                    return;
                }
                Ok(_) => Ungranted::TooMany,
                Err(error) => Ungranted::Command(error),
            }
        };
        // The caller may have stopped waiting.
        _ = answer.send(Err(refusal));
    }

    /// Gives a lease back by its name. The handle is dead before the core is told.
    pub(super) fn release(&mut self, core: &mut Core, lease: &LeaseName) -> Result<bool, CommandError> {
        if let Some(grip) = self.grips.remove(lease) {
            grip.kill();
        }
        if let Some(answer) = self.waiting.remove(lease) {
            _ = answer.send(Err(Ungranted::Released));
        }
        core.release(self.board.now(), lease)
    }

    /// Handles a voter's refusal of a lease. If the core still wants the lease, the refusal was about an earlier request.
    pub(super) fn on_denied(&mut self, core: &Core, lease: &LeaseName, denial: Denial) {
        if !self.barred
            && wanted(core, lease).is_none()
            && let Some(answer) = self.waiting.remove(lease)
        {
            _ = answer.send(Err(Ungranted::Denied(denial)));
        }
    }

    /// Ends all leases, and asks for none while `barred`. Those who wait for one go on waiting.
    pub(super) fn bar(&mut self, core: &mut Core, barred: bool) {
        if std::mem::replace(&mut self.barred, barred) == barred {
            return;
        }
        if barred {
            self.grips.values().for_each(|grip| grip.kill());
        } else {
            self.insist(core);
        }
    }

    /// Brings the handles and the core's leases into agreement, and publishes until when the leases are good.
    pub(super) fn settle(&mut self, core: &mut Core) {
        // What the core is told may make it decide something else at once, so this repeats until nothing changes. That
        // comes to an end: each step ends something that no other step brings back.
        while self.bury(core) || self.give_up(core) || self.hand_over(core) || self.reclaim(core) {}
        self.board.publish_storage(core.quorum().storage());
        self.board.publish_clock(core.clock());
        self.board.publish(core.quorum().standing(), core.quorum().lease_until());
    }

    /// Kills handles whose lease is over, and gives back leases whose handle is dead. Returns whether the core was told
    /// anything.
    fn bury(&mut self, core: &mut Core) -> bool {
        let mut told = false;
        let now = self.next_neglect().map(|_| self.board.now().boot);
        self.grips.retain(|lease, grip| {
            if grip.neglected_at().is_some_and(|at| Some(at) <= now) {
                grip.kill();
                let advice =
                    "its owner has not checked it for as long as it allowed itself: see whether it hangs";
                tracing::warn!(%lease, advice, "gossip.lease_neglected");
            }
            let held = core.quorum().holds(lease) == Some(grip.token());
            if held && !grip.is_dead() {
                return true;
            }
            grip.kill();
            // An error means that the node has left, and all its leases are over.
            told |= held && core.release(self.board.now(), lease).is_ok();
            false
        });
        told
    }

    /// When the first lease is over unless its owner checks it, on the `boot` clock.
    pub(super) fn next_neglect(&self) -> Option<Duration> {
        self.grips.values().filter_map(|grip| grip.neglected_at()).min()
    }

    /// Stops asking for leases that nobody is waiting for any more. Returns whether the core was told anything.
    fn give_up(&mut self, core: &mut Core) -> bool {
        let mut told = false;
        self.waiting.retain(|lease, answer| {
            if answer.is_closed() {
                told |= core.release(self.board.now(), lease).is_ok();
                return false;
            }
            true
        });
        told
    }

    /// Hands granted leases to those who are waiting for them. Returns whether the core was told anything.
    fn hand_over(&mut self, core: &mut Core) -> bool {
        if self.barred {
            return false;
        }
        let mut told = false;
        let names: Vec<LeaseName> = self.waiting.keys().cloned().collect();
        for lease in names {
            match (core.quorum().holds(&lease), wanted(core, &lease)) {
                (Some(token), _) => self.hand_over_one(core, lease, token),
                // This grant came too late to be used. The core is giving it back, and has to ask for the lease anew.
                (None, Some(Wanted::Return { again: false, .. })) => {
                    told |= core.acquire(self.board.now(), &lease).is_ok_and(|new| new);
                }
                _ => {}
            }
        }
        told
    }

    fn hand_over_one(&mut self, core: &Core, lease: LeaseName, token: Epoch) {
        let (Some(answer), Some(view)) = (self.waiting.remove(&lease), core.quorum().view()) else { return };
        // The bound must be published before the owner can check the handle.
        self.board.publish(core.quorum().standing(), core.quorum().lease_until());
        let grip = Arc::new(LeaseCell::new(self.board.clone(), lease.clone(), token, view.genesis));
        self.grips.insert(lease, grip.clone());
        // If the caller has stopped waiting, the handle is dropped here, and the next round gives the lease back.
        _ = answer.send(Ok(Owned { grip, commands: self.commands.clone() }));
    }

    /// Gives back one lease that the core holds or asks for, although there is no handle and nobody is waiting, or although this
    /// node may have none. Returns whether there was one.
    fn reclaim(&mut self, core: &mut Core) -> bool {
        let stray = core.quorum().leases().find(|(lease, wanted)| {
            let returned = matches!(wanted, Wanted::Return { again: false, .. });
            let waits = !self.barred && self.waiting.contains_key(*lease);
            !returned && !self.grips.contains_key(*lease) && !waits
        });
        let Some(lease) = stray.map(|(lease, _)| lease.clone()) else { return false };
        tracing::debug!(%lease, "gossip.stray_lease");
        // False, or an error, means that there is nothing left to give back.
        core.release(self.board.now(), &lease).is_ok_and(|released| released)
    }

    /// Starts anew after the core has begun another life: kills the handles of the former life, and repeats the
    /// requests of those who are still waiting.
    pub(super) fn begin_again(&mut self, core: &mut Core) {
        self.kill_all();
        self.waiting.retain(|lease, _| core.acquire(self.board.now(), lease).is_ok());
        self.settle(core);
    }

    /// Repeats requests that the core has dropped although somebody is still waiting. The events that said so may have
    /// been lost.
    pub(super) fn insist(&mut self, core: &mut Core) {
        for lease in self.waiting.keys() {
            if wanted(core, lease).is_none() {
                _ = core.acquire(self.board.now(), lease);
            }
        }
    }

    /// Kills all handles.
    pub(super) fn kill_all(&mut self) {
        std::mem::take(&mut self.grips).values().for_each(|grip| grip.kill());
    }
}

impl Drop for Leases {
    fn drop(&mut self) {
        // This runs however the task ends. Without the task, nobody would notice that a lease is over.
        self.kill_all();
        self.board.close();
    }
}

fn wanted(core: &Core, lease: &LeaseName) -> Option<Wanted> {
    core.quorum().leases().find(|(name, _)| *name == lease).map(|(_, wanted)| wanted)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::core::Setup;
    use crate::core::quorum::Durable;
    use crate::driver::clock::Clocks;
    use crate::{BootId, Config, Identity, Incarnation, Metadata, NodeId, StorageId};

    fn name() -> LeaseName {
        LeaseName::new("db").expect("a name")
    }

    fn leases() -> (Leases, Core) {
        let board = Arc::new(SharedStatus::new(None, Clocks::start()));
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
        let core = Core::new(board.now(), setup);
        (Leases::new(board, mpsc::channel(1).0.downgrade()), core)
    }

    #[test]
    fn a_denial_of_an_earlier_request_takes_nobody_s_place() {
        let (mut leases, mut core) = leases();
        let (answer, given_up) = oneshot::channel();
        leases.acquire(&mut core, name(), answer);
        drop(given_up);
        let (answer, mut answered) = oneshot::channel();
        leases.acquire(&mut core, name(), answer);
        leases.on_denied(&core, &name(), Denial::Full);
        leases.settle(&mut core);
        assert!(matches!(answered.try_recv(), Err(oneshot::error::TryRecvError::Empty)));
        assert!(matches!(wanted(&core, &name()), Some(Wanted::Grant { .. })));

        // A denial of the present request: the core has given up the request by the time it reports the denial.
        assert!(core.release(leases.board.now(), &name()).expect("runs"));
        leases.on_denied(&core, &name(), Denial::Full);
        assert!(matches!(answered.try_recv(), Ok(Err(Ungranted::Denied(Denial::Full)))));
    }

    #[test]
    fn while_leases_are_barred_nobody_asks_for_them_and_afterwards_all_who_wait_do() {
        let (mut leases, mut core) = leases();
        let (answer, mut before) = oneshot::channel();
        leases.acquire(&mut core, name(), answer);
        leases.bar(&mut core, true);
        leases.settle(&mut core);
        assert_eq!(wanted(&core, &name()), None);
        // That the voters have denied an earlier request does not matter, either.
        leases.on_denied(&core, &name(), Denial::Full);
        let other = LeaseName::new("other").expect("a name");
        let (answer, mut during) = oneshot::channel();
        leases.acquire(&mut core, other.clone(), answer);
        leases.settle(&mut core);
        assert_eq!(core.quorum().leases().count(), 0);
        leases.bar(&mut core, false);
        leases.settle(&mut core);
        for lease in [name(), other] {
            assert!(matches!(wanted(&core, &lease), Some(Wanted::Grant { .. })), "{lease}");
        }
        for waits in [&mut before, &mut during] {
            assert!(matches!(waits.try_recv(), Err(oneshot::error::TryRecvError::Empty)));
        }
    }

    #[test]
    fn what_nobody_has_or_waits_for_is_given_back() {
        let (mut leases, mut core) = leases();
        assert!(core.acquire(leases.board.now(), &name()).expect("runs"));
        leases.settle(&mut core);
        assert_eq!(wanted(&core, &name()), None);
    }
}
