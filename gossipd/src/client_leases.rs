//! The leases that clients on this host hold through the agent.
//!
//! A node can hold a lease once. So clients on one host queue here, and only the first of them asks
//! the voters. [`lease`] serves one client that has been granted a lease, and [`handover`] passes
//! all of them to the next agent.

pub(crate) mod handover;
mod lease;
mod watchdog;

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};
use std::time::Duration;

use axum::http::StatusCode;
use gossip::Node;
use gossip::error::Stopped;
use gossip::exit::{ExternalWork, Handover};
use gossip::lease::LeaseName;
use gossip::log;
use tokio::sync::{Notify, OwnedMutexGuard, watch};
use tokio::time::{sleep, timeout};

use self::handover::Holder;
pub(crate) use self::lease::{ClientLease, Stream};
use self::lease::{Phase, sleep_until};
use self::watchdog::Watchdog;
use crate::answer::Problem;
use crate::clock::Moment;
use crate::task::spawn;

/// How long after the time limit the voters may still grant a free lease, so that a limit of zero
/// can succeed.
pub(crate) const DECISION_TIME: Duration = Duration::from_millis(750);
/// How often the agent checks during that time whether another node has been granted the lease.
const POLL_INTERVAL: Duration = Duration::from_millis(20);

/// A slot for each lease that a client holds or waits for.
#[derive(Debug, Default)]
pub(crate) struct ClientLeases {
    slots: Mutex<BTreeMap<LeaseName, Weak<Slot>>>,
    phase: watch::Sender<Phase>,
    handover_request: Notify,
}

#[derive(Debug, Default)]
struct Slot {
    /// The client that has this lock may ask the voters. Clients get it in the order of their
    /// requests.
    turn: Arc<tokio::sync::Mutex<()>>,
    held: Mutex<Option<Arc<ClientLease>>>,
}

impl Slot {
    fn held(&self) -> MutexGuard<'_, Option<Arc<ClientLease>>> {
        self.held.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// A lease that was granted a moment ago. Dropping it releases the lease.
#[derive(Debug)]
pub(crate) struct Granted {
    lease: gossip::lease::Lease,
    /// Keeps an exit of this agent from freeing its leases. An agent that has inherited leases
    /// needs none.
    work: Option<ExternalWork>,
    watchdog: Option<Watchdog>,
    turn: OwnedMutexGuard<()>,
    slot: Arc<Slot>,
}

impl ClientLeases {
    fn slots(&self) -> MutexGuard<'_, BTreeMap<LeaseName, Weak<Slot>>> {
        self.slots.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn slot(&self, lease: &LeaseName) -> Arc<Slot> {
        let mut slots = self.slots();
        slots.retain(|_, slot| slot.strong_count() > 0);
        if let Some(slot) = slots.get(lease).and_then(Weak::upgrade) {
            return slot;
        }
        let slot = Arc::new(Slot::default());
        slots.insert(lease.clone(), Arc::downgrade(&slot));
        slot
    }

    /// The client that holds this lease here.
    pub(crate) fn get(&self, lease: &LeaseName) -> Option<Arc<ClientLease>> {
        let slot = self.slots().get(lease).and_then(Weak::upgrade)?;
        slot.held().clone()
    }

    /// The leases that a client waits for, and that none holds here.
    pub(crate) fn awaited(&self) -> Vec<LeaseName> {
        let is_awaited = |slot: &Weak<Slot>| slot.upgrade().is_some_and(|it| it.held().is_none());
        self.slots()
            .iter()
            .filter(|(_, slot)| is_awaited(slot))
            .map(|(name, _)| name.clone())
            .collect()
    }

    fn all(&self) -> Vec<Arc<ClientLease>> {
        let slots: Vec<_> = self.slots().values().filter_map(Weak::upgrade).collect();
        slots.iter().filter_map(|slot| slot.held().clone()).collect()
    }

    /// Waits for a lease, for at most `wait` and [`DECISION_TIME`]. From the grant on, the client
    /// has to check it at least once per `watchdog`.
    pub(crate) async fn acquire(
        &self,
        node: &Node,
        lease: &LeaseName,
        wait: Option<Duration>,
        watchdog: Option<Duration>,
    ) -> Result<Granted, Problem> {
        let slot = self.slot(lease);
        let limit = sleep(wait.unwrap_or(Duration::MAX));
        tokio::pin!(limit);
        let turn = tokio::select! {
            biased;
            turn = slot.turn.clone().lock_owned() => turn,
            () = limit.as_mut() => return Err(late("another program on this host holds it, or was \
                the first to ask")),
        };
        let late = async {
            limit.await;
            let why = timeout(DECISION_TIME, why_late(node, lease)).await;
            why.unwrap_or_else(|_| late("no majority of the voters has decided"))
        };
        let lease = tokio::select! {
            biased;
            granted = node.acquire(lease.as_str()) => granted?,
            problem = late => return Err(problem),
        };
        let work = node.begin_external_work().await.map_err(|error| {
            let message = format!(
                "the agent cannot write its exit file: {error}: check its disk, and restart it"
            );
            Problem::new(StatusCode::INTERNAL_SERVER_ERROR, "storage", message)
        })?;
        let watchdog = watchdog.map(|period| Watchdog::start(period, Moment::now()));
        Ok(Granted { lease, work: Some(work), watchdog, turn, slot })
    }

    /// Registers the holder of a lease, and returns the task that serves it until the lease is
    /// over. Without a stream, the lease was inherited, and its holder has yet to resume it.
    pub(crate) fn serve(
        &self,
        node: &Node,
        Granted { lease, work, watchdog, turn, slot }: Granted,
        id: Option<String>,
        stream: Option<Stream>,
    ) -> impl Future<Output = ()> + use<> {
        let (held, serve) =
            ClientLease::new(node.clone(), lease, id, watchdog, stream, self.phase.subscribe());
        *slot.held() = Some(held.clone());
        async move {
            serve.await;
            *slot.held() = None;
            let works_until = held.works_until();
            held.mark_over();
            drop(turn);
            spawn(async move {
                sleep_until(works_until).await;
                work.into_iter().for_each(ExternalWork::finish);
            });
        }
    }

    /// Recalls all leases, and waits until their holders have finished. New requests must be
    /// refused by then.
    pub(crate) async fn end(&self) {
        loop {
            let leases = self.all();
            if leases.is_empty() {
                return;
            }
            for held in &leases {
                let lease = held.name().clone();
                log::defer(move || {
                    tracing::info!(%lease, "this agent leaves once the holder of the \
                    lease has finished");
                });
                held.recall();
            }
            for held in &leases {
                held.over().await;
            }
        }
    }
}

/// Passing the leases to the next agent.
impl ClientLeases {
    pub(crate) fn request_handover(&self) {
        self.handover_request.notify_one();
    }

    /// Waits for [`request_handover`](Self::request_handover). Cancel safe.
    pub(crate) async fn handover_requested(&self) {
        self.handover_request.notified().await;
    }

    /// During a handover the handles here are dead although the leases are not, so this agent must
    /// not answer for them.
    pub(crate) fn refuse_if_handing_over(&self) -> Result<(), Problem> {
        if matches!(*self.phase.borrow(), Phase::Serving) {
            Ok(())
        } else {
            Err(Problem::leaving())
        }
    }

    /// Stops the node without releasing its leases, and ends the holders' streams. `None` if it
    /// holds none, and keeps running.
    pub(crate) async fn hand_over(
        &self,
        node: &Node,
    ) -> Result<Option<(Handover, Vec<Holder>)>, Stopped> {
        let Some(length) = node.view().await?.map(|view| view.lease_length()) else {
            return Ok(None);
        };
        // A last renewal gives each holder all the time that the voters have promised.
        let renewals = self
            .all()
            .iter()
            .filter_map(|held| Some((held.name().clone(), held.renewal(length)?)))
            .collect();
        self.phase.send_replace(Phase::HandingOver);
        let handover = node.hand_over(length / 3).await;
        let Ok(Some(handover)) = handover else {
            self.phase.send_replace(Phase::Serving);
            return handover.map(|_| None);
        };
        let holder = |held: &Arc<ClientLease>| Holder {
            lease: held.name().clone(),
            id: held.id().map(str::to_owned),
            recalled: held.is_recalled(),
            watchdog_period: held.watchdog_period(),
            watchdog_expired: held.has_watchdog_expired(),
        };
        let holders = self.all().iter().map(holder).collect();
        self.phase.send_replace(Phase::HandedOver(renewals));
        Ok(Some((handover, holders)))
    }

    /// Keeps the leases that the node has taken over for their holders, who have until the present
    /// expiry to resume them.
    pub(crate) async fn inherit(&self, node: &Node, holders: &[Holder]) {
        // If the node has stopped, there are no leases.
        for lease in node.inherited_leases().await.unwrap_or_default() {
            let (name, slot) = (lease.name().clone(), self.slot(lease.name()));
            let (inherited, token) = (name.clone(), lease.token());
            log::defer(move || {
                tracing::info!(lease = %inherited, %token, "this agent has taken over the \
                lease");
            });
            let holder = holders.iter().find(|holder| holder.lease == name);
            let watchdog = holder.and_then(|holder| holder.watchdog(Moment::now()));
            let turn = slot.turn.clone().lock_owned().await;
            let granted = Granted { lease, work: None, watchdog, turn, slot };
            spawn(self.serve(node, granted, holder.and_then(|holder| holder.id.clone()), None));
            if let Some(held) =
                self.get(&name).filter(|_| holder.is_some_and(|holder| holder.recalled))
            {
                held.recall();
            }
        }
    }
}

/// Returns once it is known that the lease is not about to be granted.
async fn why_late(node: &Node, lease: &LeaseName) -> Problem {
    loop {
        let view = match node.view().await {
            Ok(Some(view)) => view,
            Ok(None) => match node.why_waiting(lease.as_str()).await {
                Ok(Some(why)) => return late(&why.to_string()),
                // The view has just arrived, or the node has stopped.
                _ => continue,
            },
            Err(stopped) => return stopped.into(),
        };
        match view.holder(lease) {
            Some((holder, _)) if holder.id != *node.id() => {
                return late(&format!("{} holds it", holder.id));
            }
            _ => sleep(POLL_INTERVAL).await,
        }
    }
}

fn late(why: &str) -> Problem {
    Problem::new(
        StatusCode::CONFLICT,
        Problem::LATE,
        format!("the lease was not granted in time: {why}"),
    )
}
