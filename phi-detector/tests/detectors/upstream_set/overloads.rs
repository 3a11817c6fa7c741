//! A short fault must not become a lasting collapse. The upstreams have queues, and serve a request
//! even if its caller has given up. Times are in seconds.

use super::traffic::World;
use std::cell::RefCell;
use std::ops::Range;
use std::rc::Rc;
use std::time::Duration;
use tokio::time::timeout;

const FAULT_BEGINS: f64 = 30.0;
/// The calls are judged from so long after the start of the fault, for `JUDGED` seconds. The slowest
/// queues to drain are those to which 200 clients have added their reserves, and take a minute.
const RECOVERY: f64 = 75.0;
const JUDGED: f64 = 15.0;
const DEADLINE: Duration = Duration::from_secs(10);

#[derive(Debug, Clone, Copy, PartialEq)]
enum Fault {
    /// All upstreams take three times as long for 5 s.
    Slowdown,
    /// All upstreams stop for 4 s.
    Stall,
    /// Every other upstream refuses for 10 s.
    HalfRefuse,
}

#[derive(Debug, Clone)]
struct Case {
    upstreams: usize,
    /// How many requests an upstream serves at once.
    workers: usize,
    service_time: Range<f64>,
    /// The share of the capacity that the calls need.
    load: f64,
    /// The caller's own timeout for each attempt is drawn from this range.
    own_timeout: Range<f64>,
    fault: Fault,
}

struct Upstreams {
    world: World,
    case: Case,
    /// When each worker of each upstream has served its queue.
    free_at: RefCell<Vec<Vec<f64>>>,
}

impl Upstreams {
    fn new(world: &World, case: &Case) -> Rc<Self> {
        let free_at = RefCell::new(vec![vec![0.0; case.workers]; case.upstreams]);
        Rc::new(Self { world: world.clone(), case: case.clone(), free_at })
    }

    /// Returns whether the request has failed.
    async fn send(&self, number: usize) -> bool {
        let now = self.world.now();
        let has = |fault, seconds| {
            self.case.fault == fault && (FAULT_BEGINS..FAULT_BEGINS + seconds).contains(&now)
        };
        if has(Fault::HalfRefuse, 10.0) && number.is_multiple_of(2) {
            return true;
        }
        let earliest = if has(Fault::Stall, 4.0) { FAULT_BEGINS + 4.0 } else { now };
        let factor = if has(Fault::Slowdown, 5.0) { 3.0 } else { 1.0 };
        let served_at = {
            let workers = &mut self.free_at.borrow_mut()[number];
            let free_at = workers.iter_mut().min_by(|a, b| a.total_cmp(b)).unwrap();
            let takes = factor * self.world.draw(self.case.service_time.clone());
            *free_at = free_at.max(earliest) + takes;
            *free_at
        };
        let timeout_at = now + self.world.draw(self.case.own_timeout.clone());
        self.world.sleep_until(served_at.min(timeout_at)).await;
        served_at > timeout_at
    }
}

/// Checks that, after the recovery, at most one call in a hundred fails.
async fn recovers(case: &Case, clients: usize) {
    let world = World::new(1);
    let sets = Vec::from_iter((0..clients).map(|_| world.set(case.upstreams)));
    let upstreams = Upstreams::new(&world, case);
    let mean_time = case.service_time.start.midpoint(case.service_time.end);
    let rate = case.load * (case.upstreams * case.workers) as f64 / mean_time;

    let calls = world.drive(&sets, rate, FAULT_BEGINS + RECOVERY + JUDGED, |set| {
        let upstreams = upstreams.clone();
        async move {
            let call = set.call_hedged(|number| upstreams.send(number), |failed| *failed);
            timeout(DEADLINE, call).await != Ok(Ok(false))
        }
    });
    let calls = calls.await;
    let share_failed = |from: f64| {
        let judged = calls.iter().filter(|(began, _)| (from..from + JUDGED).contains(began));
        judged.clone().filter(|(_, failed)| *failed).count() as f64 / judged.count() as f64
    };
    let (during, after) = (share_failed(FAULT_BEGINS), share_failed(FAULT_BEGINS + RECOVERY));
    assert!(after <= 0.01, "{after} fail after {during}, with {clients} clients and {case:?}");
}

/// A time that is always the same.
fn exactly(seconds: f64) -> Range<f64> {
    seconds..seconds.next_up()
}

const SLOWDOWN: Case = Case {
    upstreams: 8,
    workers: 1,
    service_time: 0.02..0.06,
    load: 0.7,
    own_timeout: 1e3..2e3,
    fault: Fault::Slowdown,
};

#[tokio::test(start_paused = true)]
async fn a_fleet_of_new_clients_does_not_overload_busy_upstreams() {
    let (world, case) =
        (World::new(1), Case { upstreams: 3, service_time: exactly(0.01), ..SLOWDOWN });
    let sets = Vec::from_iter((0..300).map(|_| world.set(case.upstreams)));
    let upstreams = Upstreams::new(&world, &case);
    let calls = world.drive(&sets, 250.0, 12.0, |set| {
        let upstreams = upstreams.clone();
        async move {
            let call = set.call_hedged(|number| upstreams.send(number), |failed| *failed);
            timeout(DEADLINE / 10, call).await != Ok(Ok(false))
        }
    });
    assert_eq!(calls.await.iter().filter(|(_, failed)| *failed).count(), 0);
}

#[tokio::test(start_paused = true)]
async fn a_slowdown_passes() {
    recovers(&Case { upstreams: 20, service_time: 0.025..0.075, ..SLOWDOWN }, 20).await;
}

#[tokio::test(start_paused = true)]
async fn a_slowdown_passes_although_the_attempts_have_a_timeout() {
    for clients in [1, 20, 200] {
        recovers(&Case { own_timeout: exactly(0.5), ..SLOWDOWN }, clients).await;
    }
}

#[tokio::test(start_paused = true)]
async fn a_slowdown_passes_although_the_timeouts_of_the_attempts_vary() {
    let case = Case { upstreams: 20, service_time: 0.05..0.15, own_timeout: 1.0..3.0, ..SLOWDOWN };
    recovers(&case, 100).await;
}

#[tokio::test(start_paused = true)]
async fn a_stall_of_all_upstreams_passes() {
    let case = Case {
        upstreams: 24,
        workers: 1,
        service_time: 0.025..0.075,
        load: 0.8,
        own_timeout: exactly(1.0),
        fault: Fault::Stall,
    };
    for clients in [1, 10, 300] {
        recovers(&case, clients).await;
    }
}

#[tokio::test(start_paused = true)]
async fn the_overload_from_an_outage_of_half_the_upstreams_passes() {
    for (upstreams, clients) in [(6, 1), (6, 100), (40, 3)] {
        let case = Case {
            upstreams,
            workers: 4,
            service_time: 0.12..0.2,
            load: 0.75,
            own_timeout: exactly(1.0),
            fault: Fault::HalfRefuse,
        };
        recovers(&case, clients).await;
    }
}
