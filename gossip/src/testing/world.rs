//! What a network and its hosts share, and the tokio task that runs them.

use std::collections::BTreeMap;
use std::fmt;
use std::future::poll_fn;
use std::io::{self, Write as _};
use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::pin::pin;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::task::{Context, Poll, ready};
use std::time::Duration;

use tokio::sync::{Notify, watch};
use tokio::task::coop;
use tokio::time::{Instant, sleep};

use super::lock::lock;
use super::mistakes::warn;
use super::moments::{Moment, Moments};
use super::net::{Conditions, Links, crashed};
use super::scheduler::{HostState, Scheduler};
use super::timeline::{Failure, Timeline};
use crate::core::driver_api::Rng;
use crate::lease::LeaseName;

/// Paused time advances for ever while a test waits for something that never happens.
const TIME_LIMIT_DEFAULT: Duration = Duration::from_mins(10);
/// The first host has the address after this one.
const SUBNET: Ipv4Addr = Ipv4Addr::new(10, 0, 0, 0);

/// Spawns a task on a host at each of its starts.
pub(super) type Program = Arc<dyn Fn() + Send + Sync>;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Mode {
    /// The oldest task runs first, and mistakes are warned of.
    Plain,
    /// The seed orders the tasks, and mistakes fail the test.
    Search,
}

pub(super) struct World {
    seed: u64,
    mode: Mode,
    /// Whether the network has been dropped.
    is_closed: AtomicBool,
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
    pub(super) moments: Mutex<Moments>,
    pub(super) moment_has_come: Notify,
}

impl World {
    pub(super) fn new(seed: u64, mode: Mode) -> Self {
        let mut rng = Rng::new(seed);
        Self {
            seed,
            mode,
            is_closed: AtomicBool::new(false),
            started: Instant::now(),
            time_limit: Mutex::new(TIME_LIMIT_DEFAULT),
            links: Arc::new(Mutex::new(Links::new(Rng::new(rng.word())))),
            rng: Mutex::new(rng),
            names: Mutex::default(),
            timeline: Mutex::default(),
            programs: Mutex::default(),
            failure: watch::Sender::new(None),
            scheduler: Scheduler::new((mode == Mode::Search).then(|| Rng::new(!seed))),
            moments: Mutex::default(),
            moment_has_come: Notify::new(),
        }
    }

    pub(super) fn seed(&self) -> u64 {
        self.seed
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

    /// The address for `ip:port` or `name:port`, if that of a host.
    pub(super) fn look_up(&self, addr: &str) -> io::Result<SocketAddr> {
        let names = lock(&self.names);
        let found = addr.rsplit_once(':').and_then(|(host, port)| {
            let ip = host.parse().ok();
            let index =
                (0..names.len()).find(|&at| names[at] == host || Some(addr_of(at)) == ip)?;
            Some(SocketAddr::new(addr_of(index), port.parse().ok()?))
        });
        found.ok_or_else(|| {
            let message = format!("{addr:?} is not a host with a port, such as \"n1:80\"");
            io::Error::new(io::ErrorKind::InvalidInput, message)
        })
    }

    pub(super) fn note(&self, what: impl fmt::Display) {
        let what = what.to_string();
        lock(&self.timeline).push(self.elapsed(), &what, false);
    }

    pub(super) fn note_fault(&self, what: impl fmt::Display) {
        let what = what.to_string();
        lock(&self.timeline).push(self.elapsed(), &what, true);
    }

    /// Fails a search, and warns in any other test. The tasks go on, because the caller may be a
    /// panic hook.
    pub(super) fn report_mistake(&self, mistake: &str) {
        match self.mode {
            Mode::Plain => warn(mistake),
            Mode::Search => self.record_failure(mistake),
        }
    }

    /// Fails a search. Any other test may have planned the panic.
    pub(super) fn report_caught_panic(&self, host: &str, message: &str) {
        match self.mode {
            Mode::Plain => self.note(format_args!("{host}: survives a panic: {message}")),
            Mode::Search => self.record_failure(format_args!("{host}: {message}")),
        }
    }

    /// A report with the timeline up to now.
    pub(super) fn report(&self, reason: impl fmt::Display) -> Failure {
        let reason = reason.to_string();
        lock(&self.timeline).failure(self.seed, reason)
    }

    /// Records the first failure, and ends all tasks, so that the test stops waiting for them.
    pub(super) fn fail(&self, reason: impl fmt::Display) {
        self.record_failure(reason);
        self.end_all();
    }

    fn record_failure(&self, reason: impl fmt::Display) {
        let failure = self.report(reason);
        self.failure.send_modify(|first| _ = first.get_or_insert(failure));
    }

    pub(super) fn take_failure(&self) -> Option<Failure> {
        self.failure.send_replace(None)
    }

    pub(super) async fn failed(&self) {
        // The sender outlives this call.
        _ = self.failure.subscribe().wait_for(Option::is_some).await;
    }

    pub(super) fn close(&self) {
        self.is_closed.store(true, Ordering::Relaxed);
        self.end_all();
    }

    /// Drops all programs and tasks, and with them all that they hold.
    fn end_all(&self) {
        let programs = std::mem::take(&mut *lock(&self.programs));
        drop(programs);
        let count = lock(&self.names).len();
        for index in 0..count {
            self.set_state(addr_of(index), HostState::Crashed);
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
                if !coop::has_budget_remaining() {
                    cx.waker().wake_by_ref();
                    return Poll::Pending;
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
        match self.mode {
            // With tokio's budget, a task's result would depend on how much the others have done.
            Mode::Plain => coop::unconstrained(run).await,
            // That is one more order, and only the budget interrupts a loop on a closed channel.
            Mode::Search => run.await,
        }
    }

    fn time_out(&self, limit: Duration) {
        let is_awaited = self.failure.receiver_count() > 0;
        self.fail(format_args!("the test still runs after {limit:?}: see `set_time_limit`"));
        // Only `search` and `check_seeds` can end the test. Another one may never end, and the test
        // harness would keep the output of `eprintln!` until then.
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

/// Hosts, links and sockets.
impl World {
    pub(super) fn set_state(&self, host: IpAddr, state: HostState) {
        // The streams come first, so that the destructors of a crashed host's tasks send nothing.
        if (self.scheduler.state(host) == HostState::Crashed) != (state == HostState::Crashed) {
            self.with_links(|links| links.set_crashed(host, state == HostState::Crashed));
        }
        self.scheduler.set_state(host, state);
    }

    /// Uses the links, after which something may be on its way.
    pub(super) fn with_links<T>(&self, action: impl FnOnce(&mut Links) -> T) -> T {
        let result = action(&mut lock(&self.links));
        self.scheduler.wake_runner();
        result
    }

    pub(super) fn change_conditions(&self, change: impl FnOnce(&mut Conditions)) {
        self.with_links(|links| links.change_conditions(change));
    }

    /// Polls an operation on a socket of `host`, once that runs.
    pub(super) fn poll_socket<T>(
        &self,
        cx: &mut Context<'_>,
        host: IpAddr,
        operation: impl FnOnce(&mut Links, &Context<'_>) -> Poll<io::Result<T>>,
    ) -> Poll<io::Result<T>> {
        // A task that has outlived the network could spin on an error, and so stop tokio's time.
        if self.is_closed.load(Ordering::Relaxed) {
            return Poll::Pending;
        }
        // As with tokio's sockets, so that a loop on a closed stream is interrupted.
        let budget = ready!(coop::poll_proceed(cx));
        let result = match ready!(self.scheduler.poll_running(cx, host)) {
            true => ready!(self.with_links(|links| operation(links, cx))),
            false => Err(crashed()),
        };
        budget.made_progress();
        Poll::Ready(result)
    }

    /// Stops a host if a fault has waited for this moment. The fault begins before any time passes.
    pub(super) fn note_moment(&self, host: IpAddr, moment: Moment) {
        self.note_moment_after(host, moment, None);
    }

    pub(super) fn note_grant(&self, host: IpAddr, lease: &LeaseName) {
        let previous_holder = lock(&self.moments).replace_holder(lease, host);
        self.note_moment_after(host, Moment::Grant, previous_holder);
    }

    fn note_moment_after(&self, host: IpAddr, moment: Moment, previous_holder: Option<IpAddr>) {
        if self.scheduler.state(host) != HostState::Running {
            return;
        }
        let Some(must_stop) = lock(&self.moments).note(host, moment, previous_holder) else {
            return;
        };
        if must_stop {
            self.set_state(host, HostState::Paused);
        }
        self.moment_has_come.notify_waiters();
    }

    /// Ends a wait for a moment. If that has come, returns its host, which runs again.
    pub(super) fn end_wait(&self, id: u64) -> Option<IpAddr> {
        let (host, is_stopped) = lock(&self.moments).remove(id)?;
        if is_stopped && self.scheduler.state(host) == HostState::Paused {
            self.set_state(host, HostState::Running);
        }
        Some(host)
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
