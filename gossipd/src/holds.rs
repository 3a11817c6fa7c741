//! The leases that programs on this host hold through the agent.
//!
//! A program holds a lease for as long as its connection is open. If that ends without a word, the program may go on for as long as it
//! was promised, so the agent keeps the lease that long. Only who says that it has finished gives it back at once.
//!
//! A node can hold a lease once. So programs on one host take turns here, before the first of them asks the voters.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};
use std::time::Duration;

use axum::http::StatusCode;
use gossip::{LeaseName, View};
use tokio::sync::{OwnedMutexGuard, watch};
use tokio::time::{Instant, sleep};

use crate::agent::Agent;
use crate::answer::{Held, HeldState, Problem};
use crate::clock::Moment;
use crate::stream::Out;

/// The least time that the agent keeps a lease whose holder has gone without a word: what it started may die a little later.
const KEEP_MIN: Duration = Duration::from_secs(2);
/// How often to look whether somebody else was faster, once the time to wait for others is over.
const POLL_INTERVAL: Duration = Duration::from_millis(20);

/// A slot for each lease that somebody here holds or waits for.
#[derive(Debug, Default)]
pub(crate) struct Holds(Mutex<BTreeMap<LeaseName, Weak<Slot>>>);

#[derive(Debug, Default)]
struct Slot {
    /// Whoever has it may ask the voters.
    turn: Arc<tokio::sync::Mutex<()>>,
    hold: Mutex<Option<Arc<Hold>>>,
}

impl Holds {
    fn slots(&self) -> MutexGuard<'_, BTreeMap<LeaseName, Weak<Slot>>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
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

    /// Who holds this lease here.
    pub(crate) fn get(&self, lease: &LeaseName) -> Option<Arc<Hold>> {
        let slot = self.slots().get(lease).and_then(Weak::upgrade)?;
        slot.hold().clone()
    }

    fn all(&self) -> Vec<Arc<Hold>> {
        let slots: Vec<_> = self.slots().values().filter_map(Weak::upgrade).collect();
        slots.iter().filter_map(|slot| slot.hold().clone()).collect()
    }

    /// Wants all leases back, and waits until nobody works under one any more. Nobody may ask for new ones by then.
    pub(crate) async fn end(&self) {
        loop {
            let holds = self.all();
            if holds.is_empty() {
                return;
            }
            for hold in &holds {
                tracing::info!(lease = %hold.lease.name(), "this agent leaves once the holder of the lease has finished");
                hold.recall();
            }
            for hold in &holds {
                hold.over().await;
            }
        }
    }

    /// Waits for a lease, at most that long while somebody else holds it.
    pub(crate) async fn ask(
        &self,
        agent: &Agent,
        lease: LeaseName,
        wait: Option<Duration>,
    ) -> Result<Granted, Problem> {
        let slot = self.slot(&lease);
        let time = sleep(wait.unwrap_or(Duration::MAX));
        tokio::pin!(time);
        let turn = tokio::select! {
            biased;
            () = agent.left() => return Err(Problem::leaving()),
            turn = slot.turn.clone().lock_owned() => turn,
            () = time.as_mut() => return Err(late("another program on this host holds it, or was the first to ask")),
        };
        let patience = async {
            time.await;
            why_late(agent, &lease).await
        };
        let lease = tokio::select! {
            biased;
            () = agent.left() => return Err(Problem::leaving()),
            granted = agent.node().acquire(lease.as_str()) => granted?,
            problem = patience => return Err(problem),
        };
        Ok(Granted { slot, turn, lease })
    }
}

impl Slot {
    fn hold(&self) -> MutexGuard<'_, Option<Arc<Hold>>> {
        self.hold.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Returns when somebody else has the lease, or when the voters have had their time to decide. They need some even if it is free.
async fn why_late(agent: &Agent, lease: &LeaseName) -> Problem {
    let begun = Instant::now();
    loop {
        let view = match agent.node().view().await {
            Ok(Some(view)) => view,
            Ok(None) => return late("there are no voters yet: start all nodes of --voters"),
            Err(stopped) => return stopped.into(),
        };
        match view.leases.get(lease) {
            Some(grant) if grant.owner.id != *agent.node().id() => {
                return late(&format!("{} holds it", grant.owner.id));
            }
            _ if begun.elapsed() > length(&view) => return late("no majority of the voters has decided"),
            _ => sleep(POLL_INTERVAL).await,
        }
    }
}

fn late(why: &str) -> Problem {
    Problem::new(StatusCode::CONFLICT, Problem::LATE, format!("the lease was not granted in time: {why}"))
}

/// How long leases last.
pub(crate) fn length(view: &View) -> Duration {
    view.vouch_for.get()
}

/// A lease that was granted a moment ago. Dropping it gives the lease back.
#[derive(Debug)]
pub(crate) struct Granted {
    lease: gossip::Lease,
    turn: OwnedMutexGuard<()>,
    slot: Arc<Slot>,
}

impl Granted {
    /// Lets the program at the other end hold the lease, until it has gone, and what it was promised has ended.
    pub(crate) async fn serve(self, agent: Agent, holder: Holder, out: Out) {
        let Self { slot, turn, lease } = self;
        let hold = Arc::new(Hold { lease, holder, stage: watch::Sender::new(Stage::Held) });
        *slot.hold() = Some(hold.clone());
        let ending = tokio::select! {
            ending = hold.tell(&agent, &out) => ending,
            () = hold.reached(Stage::Finished) => Ending::Said,
        };
        if ending == Ending::None {
            hold.outlast().await;
        }
        // This fails if the node has stopped. Then all leases are over.
        _ = agent.node().release(hold.lease.name().as_str()).await;
        *slot.hold() = None;
        hold.enter(Stage::Over);
        drop(turn);
    }
}

/// What a program has said when it asked for a lease.
#[derive(Debug)]
pub(crate) struct Holder {
    /// What it calls itself. Whoever says the same can give the lease back.
    pub(crate) id: Option<String>,
    /// Whether it reads how its lease is renewed. Otherwise it is told only what it has to do something about.
    pub(crate) reads_renewals: bool,
}

/// A program that holds a lease.
#[derive(Debug)]
pub(crate) struct Hold {
    lease: gossip::Lease,
    holder: Holder,
    stage: watch::Sender<Stage>,
}

/// How the connection of a program has ended.
#[derive(Debug, PartialEq, Eq)]
enum Ending {
    /// It has given the lease back, or lost it.
    Said,
    /// Without a word. It may still work.
    None,
}

/// These follow one another, and some are left out.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Stage {
    Held,
    Recalled,
    /// The program has gone without a word. It is promised nothing more.
    Gone,
    /// The program has said that it has finished.
    Finished,
    /// The lease was given back, or lost.
    Over,
}

impl Hold {
    fn enter(&self, stage: Stage) {
        self.stage.send_if_modified(|now| {
            let follows = *now < stage;
            *now = stage.max(*now);
            follows
        });
    }

    /// Asks the program to finish.
    pub(crate) fn recall(&self) {
        self.enter(Stage::Recalled);
    }

    /// Whether the program was asked to finish.
    pub(crate) fn is_recalled(&self) -> bool {
        *self.stage.borrow() == Stage::Recalled
    }

    /// Notes that nobody works under the lease any more, if that comes from whoever holds it. False if it does not.
    pub(crate) fn finish(&self, id: &str) -> bool {
        let known = self.holder.id.as_deref() == Some(id);
        if known {
            self.enter(Stage::Finished);
        }
        known
    }

    /// Waits until the lease was given back, or lost.
    pub(crate) async fn over(&self) {
        self.reached(Stage::Over).await;
    }

    async fn reached(&self, stage: Stage) {
        // The sender lives as long as this.
        _ = self.stage.subscribe().wait_for(|now| *now >= stage).await;
    }

    /// For how long the program can rely on the lease from now on, and until when. `None` if it cannot any more.
    pub(crate) fn promise(&self) -> Option<(Duration, Moment)> {
        let listens = *self.stage.borrow() < Stage::Gone;
        listens.then(|| self.good_for()).flatten()
    }

    fn good_for(&self) -> Option<(Duration, Moment)> {
        // Before the check, so that the promise ends no later than the lease.
        let now = Moment::now();
        let good_for = self.lease.check().ok()?.good_for();
        Some((good_for, now.plus(good_for)))
    }

    /// The token of the lease.
    pub(crate) fn token(&self) -> gossip::Epoch {
        self.lease.token()
    }

    /// Says until when the lease is good: when it is granted, when it is wanted back, and to whoever reads that four times in the length
    /// of a lease. Returns when the lease is over, or the connection.
    async fn tell(&self, agent: &Agent, out: &Out) -> Ending {
        let mut stage = self.stage.subscribe();
        let mut length = KEEP_MIN;
        loop {
            if let Ok(Some(view)) = agent.node().view().await {
                length = self::length(&view);
            }
            let recalled = *stage.borrow_and_update() >= Stage::Recalled;
            let state = if recalled { HeldState::Recalled } else { HeldState::Held };
            let Some((good_for, until)) = self.promise() else {
                out.send(self.word(HeldState::Lost, length, Duration::ZERO, Moment::now())).await;
                return Ending::Said;
            };
            if !out.send(self.word(state, length, good_for, until)).await {
                return Ending::None;
            }
            tokio::select! {
                () = sleep(length / 4), if self.holder.reads_renewals => {}
                () = out.closed() => return Ending::None,
                _ = self.lease.expired() => {}
                _ = stage.changed() => {}
            }
        }
    }

    fn word(&self, state: HeldState, length: Duration, good_for: Duration, until: Moment) -> Vec<u8> {
        let (lease, token, genesis) =
            (self.lease.name().clone(), self.token(), self.lease.genesis().to_string());
        let word = Held { state, lease, token, genesis, length, good_for, until };
        let mut line = serde_json::to_vec(&word).unwrap_or_default();
        line.push(b'\n');
        line
    }

    /// Keeps the lease for as long as the program may still work under it.
    async fn outlast(&self) {
        self.enter(Stage::Gone);
        // Nothing that it was told promises more than this.
        let Some((_, promised)) = self.good_for() else { return };
        let until = promised.latest(Moment::now().plus(KEEP_MIN));
        let keep = async {
            loop {
                let left = until.until_last(Moment::now());
                if left.is_zero() {
                    return;
                }
                sleep(left).await;
            }
        };
        tokio::select! {
            () = keep => {}
            () = self.reached(Stage::Finished) => {}
            _ = self.lease.expired() => {}
        }
    }
}
