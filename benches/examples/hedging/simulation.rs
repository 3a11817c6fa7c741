//! Runs a case with one kind of client, on tokio's paused time.

use std::io;
use std::ops::RangeInclusive;
use std::pin::Pin;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use rand::SeedableRng as _;
use rand::rngs::Xoshiro256PlusPlus;
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep, sleep_until, timeout};

use crate::cases::{Case, Load, Reply, Request, exponential};

/// A call that takes longer has failed.
const DEADLINE: Duration = Duration::from_secs(10);

/// Makes one call.
pub(crate) type Client = Box<dyn Fn() -> Pin<Box<dyn Future<Output = Reply> + Send>>>;

/// The calls after the warm-up, with all seeds together.
#[derive(Default)]
pub(crate) struct Outcome {
    /// In ascending order, once the runs are over.
    latencies: Vec<Duration>,
    pub(crate) failed: usize,
    requests: usize,
}

impl Outcome {
    pub(crate) fn calls(&self) -> usize {
        self.latencies.len()
    }

    /// The 99.9th percentile of the calls' times.
    pub(crate) fn tail(&self) -> Duration {
        self.latencies[self.calls() * 999 / 1_000]
    }

    /// The requests beyond one for each call, as a share of the calls.
    pub(crate) fn extra_load(&self) -> f64 {
        self.requests as f64 / self.calls() as f64 - 1.0
    }
}

/// The upstreams of one run.
pub(crate) struct World {
    pub(crate) case: &'static Case,
    seed: u64,
    start: Instant,
    state: Mutex<State>,
}

struct State {
    random: Xoshiro256PlusPlus,
    /// For each thread of each upstream. An upstream without a queue has no entries.
    busy_until: Vec<Vec<f64>>,
    outcome: Outcome,
}

impl World {
    /// The seconds since the end of the warm-up.
    fn now(&self) -> f64 {
        self.start.elapsed().as_secs_f64() - self.case.warm_up
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn send(&self, upstream: usize) -> impl Future<Output = Reply> + use<> {
        let (now, state) = (self.now(), &mut *self.state());
        state.outcome.requests += usize::from(now >= 0.0);
        let request = Request { upstream, now, random: &mut state.random };
        let (mut latency, reply) = (self.case.behaviour)(request);
        let first_free = state.busy_until[upstream].iter_mut().min_by(|a, b| a.total_cmp(b));
        if let Some(busy_until) = first_free {
            *busy_until = busy_until.max(now) + latency;
            latency = *busy_until - now;
        }
        let done = sleep(Duration::from_secs_f64(latency));
        async move {
            done.await;
            reply
        }
    }

    fn call(self: &Arc<Self>, client: &Client) -> impl Future<Output = ()> + use<> {
        let (world, began, is_counted) = (self.clone(), Instant::now(), self.now() >= 0.0);
        let call = timeout(DEADLINE, client());
        async move {
            let has_failed = call.await != Ok(Reply::Response);
            if is_counted {
                let outcome = &mut world.state().outcome;
                outcome.latencies.push(began.elapsed());
                outcome.failed += usize::from(has_failed);
            }
        }
    }

    async fn load(self: &Arc<Self>, clients: &[Client]) {
        let (mut random, mut calls) =
            (Xoshiro256PlusPlus::seed_from_u64(!self.seed), JoinSet::new());
        let mut next = self.start;
        for client in clients.iter().cycle().take_while(|_| self.now() < self.case.length) {
            match self.case.load {
                Load::PerSecond(rate) => {
                    calls.spawn(self.call(client));
                    next += Duration::from_secs_f64(exponential(&mut random, 1.0 / rate));
                }
                Load::Pause(pause) => {
                    self.call(client).await;
                    next = Instant::now() + Duration::from_secs_f64(pause);
                }
            }
            // Timers are rounded up to a millisecond, in which several calls may be due.
            if next > Instant::now() {
                sleep_until(next).await;
            }
        }
        calls.join_all().await;
    }
}

/// `client` also gets a seed for its own random choices.
pub(crate) fn run(
    case: &'static Case,
    seeds: RangeInclusive<u64>,
    client: impl Fn(Arc<World>, u64) -> Client,
) -> io::Result<Outcome> {
    let mut outcome = Outcome::default();
    for seed in seeds {
        let mut runtime = tokio::runtime::Builder::new_current_thread();
        outcome = runtime.enable_time().start_paused(true).build()?.block_on(async {
            let state = Mutex::new(State {
                random: Xoshiro256PlusPlus::seed_from_u64(seed),
                busy_until: vec![vec![f64::MIN; case.threads.unwrap_or(0)]; case.upstreams],
                outcome,
            });
            let world = Arc::new(World { case, seed, start: Instant::now(), state });
            let clients = (0..case.clients).map(|it| client(world.clone(), seed << 32 | it));
            world.load(&Vec::from_iter(clients)).await;
            std::mem::take(&mut world.state().outcome)
        });
    }
    outcome.latencies.sort_unstable();
    Ok(outcome)
}
