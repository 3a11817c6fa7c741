//! Tower's `Hedge` over `Retry` over a balancer that picks the better of two by peak EWMA.

use std::cell::RefCell;
use std::convert::Infallible;
use std::future::{Ready, ready};
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Waker};
use std::time::Duration;

use rand::rngs::Xoshiro256PlusPlus;
use rand::{RngExt as _, SeedableRng as _};
use tower::balance::p2c::Balance;
use tower::buffer::Buffer;
use tower::discover::ServiceList;
use tower::load::{PeakEwmaDiscover, TrackCompletion};
use tower::retry::budget::{Budget as _, TpsBudget};
use tower::util::rng::Rng;
use tower::{BoxError, Service as _, ServiceExt as _, hedge, retry, service_fn};

use crate::cases::Reply;
use crate::simulation::{Client, World};

const SECOND: Duration = Duration::from_secs(1);

/// Counts a refusal as one second. Otherwise the balancer would prefer the upstream that refuses.
#[derive(Clone)]
struct Penalty;

impl<H: Send + 'static> TrackCompletion<H, Reply> for Penalty {
    type Output = Reply;

    fn track_completion(&self, handle: H, reply: Reply) -> Reply {
        if reply == Reply::Refused {
            tokio::spawn(async move {
                tokio::time::sleep(SECOND).await;
                drop(handle);
            });
        }
        reply
    }
}

struct Seeded(Xoshiro256PlusPlus);

impl Rng for Seeded {
    fn next_u64(&mut self) -> u64 {
        self.0.random()
    }
}

/// Retries and hedges share a budget.
#[derive(Clone)]
struct Policy {
    budget: Arc<TpsBudget>,
    retries: u8,
    hedges: bool,
}

impl retry::Policy<(), Reply, BoxError> for Policy {
    type Future = Ready<()>;

    fn retry(&mut self, (): &mut (), result: &mut Result<Reply, BoxError>) -> Option<Ready<()>> {
        self.retries = self.retries.checked_sub(1)?;
        (matches!(result, Ok(Reply::Refused)) && self.budget.withdraw()).then(|| ready(()))
    }

    fn clone_request(&mut self, (): &()) -> Option<()> {
        Some(())
    }
}

impl hedge::Policy<()> for Policy {
    fn clone_request(&self, (): &()) -> Option<()> {
        self.budget.deposit();
        self.hedges.then_some(())
    }

    fn can_retry(&self, (): &()) -> bool {
        self.budget.withdraw()
    }
}

/// A client that hedges from this percentile on, if there is one.
pub(crate) fn client(world: Arc<World>, seed: u64, percentile: Option<f32>) -> Client {
    // It does not hedge until its histogram has rotated, which it does twice in the warm-up.
    let period = Duration::from_secs_f64(world.case.warm_up * 0.4);
    let upstreams = Vec::from_iter((0..world.case.upstreams).map(move |number| {
        let world = world.clone();
        service_fn(move |()| {
            let reply = world.send(number);
            async move { Ok::<_, Infallible>(reply.await) }
        })
    }));
    let (first_guess, decay) = (Duration::from_millis(30), SECOND * 10);
    let loads =
        PeakEwmaDiscover::new::<()>(ServiceList::new(upstreams), first_guess, decay, Penalty);
    let random = Seeded(Xoshiro256PlusPlus::seed_from_u64(seed));
    let balance = Buffer::new(Balance::from_rng(loads, random), 100_000);
    let budget = Arc::new(TpsBudget::new(SECOND * 10, 10, 0.1));
    let policy = Policy { budget, retries: 2, hedges: percentile.is_some() };
    let retrying = retry::Retry::new(policy.clone(), balance);
    let retrying = service_fn(move |()| retrying.clone().oneshot(()));
    let hedge = hedge::Hedge::new(retrying, policy, 10, percentile.unwrap_or(1.0), period);
    let hedge = RefCell::new(hedge);
    Box::new(move || {
        let mut hedge = hedge.borrow_mut();
        // A `service_fn` is always ready.
        assert!(hedge.poll_ready(&mut Context::from_waker(Waker::noop())).is_ready());
        let call: Pin<Box<dyn Future<Output = Result<Reply, BoxError>> + Send>> =
            Box::pin(hedge.call(()));
        Box::pin(async move { call.await.unwrap_or(Reply::Refused) })
    })
}
