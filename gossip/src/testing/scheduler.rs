//! Runs the tasks of all hosts.
//!
//! tokio can neither pause a task nor promise an order: its channels wake their readers in a random
//! one. So all tasks run within one tokio task, and of those that are ready, the oldest runs first.
//! In a search, the seed chooses.

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::{Arc, Mutex};
use std::task::{Context, Poll, Wake, Waker};

use tokio::task::coop;
use tokio::time::Instant;

use super::lock::lock;
use super::mistakes::{PollWatch, text_of};
use crate::core::driver_api::Rng;
use crate::driver::platform::BoxFuture;

/// Paused time advances only when all tasks wait, so a busy loop would never reach the time limit.
/// The number is far above any burst of work, and is reached within seconds.
const POLLS_AT_ONCE_MAX: u32 = 1_000_000;
/// The operations after which tokio's budget interrupts a task. Each counts like a poll.
const BUDGET: u32 = 128;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(super) enum HostState {
    #[default]
    Running,
    Paused,
    Crashed,
}

pub(super) struct Scheduler {
    poll_watch: PollWatch,
    tasks: Mutex<Tasks>,
    ready: Arc<Mutex<Ready>>,
}

#[derive(Default)]
struct Tasks {
    by_id: BTreeMap<u64, Task>,
    last_id: u64,
    /// The moment of the last poll, and the number of polls at that moment.
    polls: Option<(Instant, u32)>,
    hosts: BTreeMap<IpAddr, HostState>,
    /// The tasks that wait for a socket of a paused host, without being tasks of that host.
    waiting_for_resume: Vec<Waker>,
}

struct Task {
    host: IpAddr,
    /// `None` while it is being polled.
    future: Option<BoxFuture<'static, ()>>,
    waker: Waker,
}

#[derive(Default)]
struct Ready {
    ids: BTreeSet<u64>,
    /// Wakes the tokio task, if it waits.
    runner: Option<Waker>,
    /// Chooses the next task. Without it, that is the oldest.
    order: Option<Rng>,
}

struct TaskWaker {
    id: u64,
    ready: Arc<Mutex<Ready>>,
}

impl Wake for TaskWaker {
    fn wake(self: Arc<Self>) {
        let mut ready = lock(&self.ready);
        ready.ids.insert(self.id);
        if let Some(runner) = ready.runner.take() {
            runner.wake();
        }
    }
}

impl Scheduler {
    pub(super) fn new(order: Option<Rng>) -> Self {
        let ready = Arc::new(Mutex::new(Ready { order, ..Ready::default() }));
        Self { poll_watch: PollWatch::start(), tasks: Mutex::default(), ready }
    }

    /// Waits while a host is paused, and returns whether it runs.
    pub(super) fn poll_running(&self, cx: &Context<'_>, host: IpAddr) -> Poll<bool> {
        let mut tasks = lock(&self.tasks);
        let state = tasks.hosts.get(&host).copied().unwrap_or_default();
        if state != HostState::Paused {
            return Poll::Ready(state == HostState::Running);
        }
        if !tasks.waiting_for_resume.iter().any(|waker| waker.will_wake(cx.waker())) {
            tasks.waiting_for_resume.push(cx.waker().clone());
        }
        Poll::Pending
    }

    /// A crashed host drops the task.
    pub(super) fn spawn(&self, host: IpAddr, future: BoxFuture<'static, ()>) {
        if self.state(host) == HostState::Crashed {
            return;
        }
        let mut tasks = lock(&self.tasks);
        tasks.last_id += 1;
        let id = tasks.last_id;
        let waker = Waker::from(Arc::new(TaskWaker { id, ready: self.ready.clone() }));
        waker.wake_by_ref();
        tasks.by_id.insert(id, Task { host, future: Some(future), waker });
    }

    pub(super) fn state(&self, host: IpAddr) -> HostState {
        lock(&self.tasks).hosts.get(&host).copied().unwrap_or_default()
    }

    pub(super) fn set_state(&self, host: IpAddr, state: HostState) {
        let mut tasks = lock(&self.tasks);
        tasks.hosts.insert(host, state);
        tasks.waiting_for_resume.drain(..).for_each(Waker::wake);
        match state {
            HostState::Paused => {}
            // Wake-ups during the pause were dropped.
            HostState::Running => {
                for task in tasks.by_id.values().filter(|task| task.host == host) {
                    task.waker.wake_by_ref();
                }
            }
            HostState::Crashed => {
                let ended: Vec<_> =
                    tasks.by_id.extract_if(.., |_, task| task.host == host).collect();
                // Their destructors may use the scheduler.
                drop(tasks);
                drop(ended);
            }
        }
    }

    pub(super) fn wake_runner(&self) {
        if let Some(runner) = lock(&self.ready).runner.take() {
            runner.wake();
        }
    }

    /// Polls tasks until none is ready, or tokio's budget is used up.
    ///
    /// # Errors
    ///
    /// The host of a task that has panicked or never waits, and a message.
    pub(super) fn run(&self, cx: &Context<'_>) -> Result<(), (IpAddr, String)> {
        let now = Instant::now();
        while let Some(id) = self.next_ready(cx) {
            let Some((host, future, waker)) = self.take(id) else { continue };
            let poll = AssertUnwindSafe(|| self.poll(id, future, &waker));
            let polled = self.poll_watch.during(|| catch_unwind(poll));
            polled.map_err(|panic| (host, text_of(&*panic).to_owned()))?;
            let has_budget = coop::has_budget_remaining();
            if self.count_polls(now, if has_budget { 1 } else { BUDGET }) > POLLS_AT_ONCE_MAX {
                let message = "tasks run on and on while no time passes: add a sleep, or end the \
                               loop when its channel is closed";
                return Err((host, message.to_owned()));
            }
            if !has_budget {
                cx.waker().wake_by_ref();
                break;
            }
        }
        Ok(())
    }

    /// Polls a task, and puts it back unless it has ended or has crashed its own host.
    fn poll(&self, id: u64, mut future: BoxFuture<'static, ()>, waker: &Waker) {
        let is_done = future.as_mut().poll(&mut Context::from_waker(waker)).is_ready();
        let mut tasks = lock(&self.tasks);
        if is_done {
            tasks.by_id.remove(&id);
        } else if let Some(task) = tasks.by_id.get_mut(&id) {
            task.future = Some(future);
        }
    }

    /// Returns the number of polls at this moment.
    fn count_polls(&self, now: Instant, count: u32) -> u32 {
        let polls = &mut lock(&self.tasks).polls;
        let before = polls.filter(|(at, _)| *at == now).map_or(0, |(_, count)| count);
        polls.insert((now, before.saturating_add(count))).1
    }

    fn next_ready(&self, cx: &Context<'_>) -> Option<u64> {
        let mut ready = lock(&self.ready);
        let Ready { ids, order, .. } = &mut *ready;
        let id = match order {
            Some(order) if ids.len() > 1 => {
                let id = ids.iter().nth(order.below(ids.len())).copied();
                id.and_then(|id| ids.take(&id))
            }
            _ => ids.pop_first(),
        };
        ready.runner = id.is_none().then(|| cx.waker().clone());
        id
    }

    /// Takes a task out for a poll, unless it has ended or its host is paused.
    fn take(&self, id: u64) -> Option<(IpAddr, BoxFuture<'static, ()>, Waker)> {
        let Tasks { by_id, hosts, .. } = &mut *lock(&self.tasks);
        let task = by_id.get_mut(&id)?;
        if hosts.get(&task.host) == Some(&HostState::Paused) {
            return None;
        }
        Some((task.host, task.future.take()?, task.waker.clone()))
    }
}
