//! What a network and its hosts share, and the tokio task that runs them.

use std::collections::BTreeMap;
use std::fmt;
use std::future::poll_fn;
use std::io::{self, Write as _};
use std::net::{IpAddr, Ipv4Addr};
use std::pin::pin;
use std::sync::{Arc, Mutex};
use std::task::Poll;
use std::time::Duration;

use tokio::sync::watch;
use tokio::time::{Instant, sleep};

use super::links::Links;
use super::lock;
use super::scheduler::{HostState, Scheduler};
use super::timeline::{Failure, Timeline};
use crate::core::context::rng::Rng;

/// Paused time advances for ever while a test waits for something that never happens.
const TIME_LIMIT_DEFAULT: Duration = Duration::from_secs(600);
/// The first host has the address after this one.
const SUBNET: Ipv4Addr = Ipv4Addr::new(10, 0, 0, 0);

/// Spawns a task on a host at each of its starts.
pub(super) type Program = Arc<dyn Fn() + Send + Sync>;

pub(super) struct World {
    seed: u64,
    started: Instant,
    time_limit: Mutex<Duration>,
    rng: Mutex<Rng>,
    /// The names that have an address, in the order of these addresses.
    names: Mutex<Vec<String>>,
    timeline: Mutex<Timeline>,
    pub(super) programs: Mutex<BTreeMap<IpAddr, Vec<Program>>>,
    failure: watch::Sender<Option<Failure>>,
    pub(super) scheduler: Scheduler,
    pub(super) links: Arc<Mutex<Links>>,
}

impl World {
    pub(super) fn new(seed: u64) -> Self {
        let mut rng = Rng::new(seed);
        Self {
            seed,
            started: Instant::now(),
            time_limit: Mutex::new(TIME_LIMIT_DEFAULT),
            links: Arc::new(Mutex::new(Links::new(Rng::new(rng.word())))),
            rng: Mutex::new(rng),
            names: Mutex::default(),
            timeline: Mutex::default(),
            programs: Mutex::default(),
            failure: watch::Sender::new(None),
            scheduler: Scheduler::default(),
        }
    }

    pub(super) fn elapsed(&self) -> Duration {
        self.started.elapsed()
    }

    pub(super) fn set_time_limit(&self, limit: Duration) {
        *lock(&self.time_limit) = limit;
        self.scheduler.wake_runner();
    }

    /// A generator of its own for one part, so that the others' draws do not depend on that part.
    pub(super) fn new_rng(&self) -> Rng {
        Rng::new(lock(&self.rng).word())
    }

    /// The address of a name, which it gets when it is first used.
    pub(super) fn resolve(&self, name: &str) -> IpAddr {
        let mut names = lock(&self.names);
        let index = names.iter().position(|known| known == name).unwrap_or_else(|| {
            names.push(name.to_owned());
            names.len() - 1
        });
        addr_of(index)
    }

    pub(super) fn note(&self, what: impl fmt::Display) {
        let what = what.to_string();
        lock(&self.timeline).push(self.elapsed(), &what);
    }

    /// A report with the timeline up to now.
    pub(super) fn report(&self, reason: impl fmt::Display) -> Failure {
        let reason = reason.to_string();
        lock(&self.timeline).failure(self.seed, reason)
    }

    /// Records the first failure, and ends all tasks, so that the test stops waiting for them.
    pub(super) fn fail(&self, reason: impl fmt::Display) {
        let failure = self.report(reason);
        self.failure.send_modify(|first| _ = first.get_or_insert(failure));
        self.end_all();
    }

    pub(super) fn take_failure(&self) -> Option<Failure> {
        self.failure.send_replace(None)
    }

    pub(super) async fn failed(&self) {
        // The sender outlives this call.
        _ = self.failure.subscribe().wait_for(Option::is_some).await;
    }

    /// Drops all programs and tasks, and with them all that they hold.
    pub(super) fn end_all(&self) {
        let programs = std::mem::take(&mut *lock(&self.programs));
        drop(programs);
        let count = lock(&self.names).len();
        for index in 0..count {
            self.scheduler.set_state(addr_of(index), HostState::Crashed);
        }
    }

    /// Delivers datagrams and runs the hosts' tasks, until it is aborted.
    pub(super) async fn run(self: Arc<Self>) {
        let mut arrival = pin!(sleep(Duration::ZERO));
        let (mut end, mut has_ended) = (pin!(sleep(Duration::ZERO)), false);
        let run = poll_fn(|cx| -> Poll<()> {
            let limit = *lock(&self.time_limit);
            if let Some(deadline) = self.started.checked_add(limit).filter(|_| !has_ended) {
                if end.deadline() != deadline {
                    end.as_mut().reset(deadline);
                }
                has_ended = end.as_mut().poll(cx).is_ready();
                if has_ended {
                    self.time_out(limit);
                }
            }
            loop {
                lock(&self.links).deliver(Instant::now());
                if let Err((host, message)) = self.scheduler.run(cx) {
                    self.fail(format_args!("{}: {message}", self.name_of(host)));
                    continue;
                }
                let Some(next) = lock(&self.links).next_arrival() else { return Poll::Pending };
                if next > Instant::now() {
                    arrival.as_mut().reset(next);
                    if arrival.as_mut().poll(cx).is_pending() {
                        return Poll::Pending;
                    }
                }
            }
        });
        // With tokio's budget, a task's result would depend on how much the others have done.
        tokio::task::unconstrained(run).await;
    }

    fn time_out(&self, limit: Duration) {
        let is_awaited = self.failure.receiver_count() > 0;
        self.fail(format_args!("the test still runs after {limit:?}: see `set_time_limit`"));
        // Only `check_seeds` can end the test. Another one may never end, and the test harness would
        // keep the output of `eprintln!` until then.
        if !is_awaited && let Some(failure) = &*self.failure.borrow() {
            _ = writeln!(io::stderr(), "{failure}");
        }
    }

    fn name_of(&self, host: IpAddr) -> String {
        let names = lock(&self.names);
        let found = names.iter().enumerate().find(|(index, _)| addr_of(*index) == host);
        found.map_or_else(|| host.to_string(), |(_, name)| name.clone())
    }
}

fn addr_of(index: usize) -> IpAddr {
    Ipv4Addr::from_bits(SUBNET.to_bits() + 1 + index as u32).into()
}

impl fmt::Debug for World {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("World").field("seed", &self.seed).finish_non_exhaustive()
    }
}
