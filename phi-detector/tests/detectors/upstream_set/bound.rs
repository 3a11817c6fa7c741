//! The bound on repeats holds under random faults, and the counts are true.

use super::traffic::{Set, World};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use std::cell::Cell;
use std::rc::Rc;
use std::time::Duration;
use tokio::time::timeout;

const CALLS: f64 = 400.0;

/// How an upstream behaves for a while.
#[derive(Debug, Clone, Copy)]
struct Phase {
    /// The longest time of an attempt, in seconds.
    takes: f64,
    share_failing: f64,
}

#[derive(Debug, Clone)]
struct Case {
    seed: u64,
    rate: f64,
    /// The phases of each upstream, which are equally long.
    upstreams: Vec<[Phase; 5]>,
}

fn cases() -> impl Strategy<Value = Case> {
    let power = |exponent: f64| 10_f64.powf(exponent);
    let phase = ((-3.0..2.0).prop_map(power), prop_oneof![Just(0.0), Just(1.0), 0.0..1.0])
        .prop_map(|(takes, share_failing)| Phase { takes, share_failing });
    let upstreams = prop::collection::vec(prop::array::uniform5(phase), 1..10);
    (any::<u64>(), (-1.5..3.0).prop_map(power), upstreams)
        .prop_map(|(seed, rate, upstreams)| Case { seed, rate, upstreams })
}

/// Makes a call of either kind, and checks the bound whenever it sends a request.
async fn call(world: World, case: Rc<Case>, set: Set, requests: Rc<Cell<u64>>) {
    let carried_out = Cell::new(0);
    let send = |number: usize| {
        requests.update(|count| count + 1);
        let counts = set.counts();
        let calls = counts.calls as f64;
        assert_eq!(requests.get(), counts.calls + counts.hedges + counts.retries);
        assert!(counts.hedges as f64 <= 2.0 + calls / 20.0, "{counts:?}");
        assert!(counts.retries as f64 <= 10.0 + calls / 5.0 + world.now(), "{counts:?}");

        let phases = &case.upstreams[number];
        let phase = phases[(world.now() * case.rate / CALLS * 5.0) as usize % 5];
        let is_refused = world.draw(0.0..1.0) < phase.share_failing;
        carried_out.update(|count| count + u32::from(!is_refused));
        let sleep = world.sleep(world.draw(phase.takes / 2.0..phase.takes));
        async move {
            sleep.await;
            is_refused
        }
    };
    let deadline = Duration::from_secs_f64(world.draw(0.0..20.0));
    let is_refused = |is_refused: &bool| *is_refused;
    if world.draw(0.0..1.0) < 0.8 {
        _ = timeout(deadline, set.call_hedged(send, is_refused)).await;
    } else {
        _ = timeout(deadline, set.call_once(send, is_refused, is_refused)).await;
        assert!(carried_out.get() <= 1);
    }
}

async fn run(case: Case) {
    let (world, case, requests) = (World::new(case.seed), Rc::new(case), Rc::new(Cell::new(0)));
    let sets = [world.set(case.upstreams.len())];
    let calls = world.drive(&sets, case.rate, CALLS / case.rate, |set| {
        if world.draw(0.0..1.0) < 0.02 {
            // The list changes its order, and loses some upstreams or gets them back.
            let kept = (1..case.upstreams.len()).rev().filter(|_| world.draw(0.0..1.0) < 0.7);
            set.set(kept.chain([0]).map(|number| (number, number)));
        }
        call(world.clone(), case.clone(), set, requests.clone())
    });
    assert_eq!(calls.await.len() as u64, sets[0].counts().calls);
    assert!(sets[0].upstreams().iter().all(|(_, status)| status.waiting == 0), "{sets:?}");
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::with_cases(64) })]

    #[test]
    fn repeats_stay_within_the_bound(case in cases()) {
        let mut runtime = tokio::runtime::Builder::new_current_thread();
        runtime.enable_time().start_paused(true).build().unwrap().block_on(run(case));
    }
}
