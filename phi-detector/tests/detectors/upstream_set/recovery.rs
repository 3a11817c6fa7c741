//! Healthy upstreams get calls again, and are not given up for faults that are not their own.

use super::traffic::World;
use super::{Client, MS, USUAL, call, healthy, upstream, warm};
use std::cell::Cell;
use std::time::Duration;
use tokio::time::{sleep, timeout};

const QUIET: Duration = Duration::from_secs(3);

#[tokio::test(start_paused = true)]
async fn trials_warm_an_upstream_that_has_restarted_cold() {
    let (set, cold_requests) = (warm("abc").await, Cell::new(20));
    let mut served = 0;
    for _ in 0..6_000 {
        let send = |client: Client| {
            let is_cold = client.name == 'a' && cold_requests.get() > 0;
            cold_requests.update(|left| left - u32::from(is_cold));
            Client { takes: if is_cold { USUAL * 8 } else { USUAL }, ..client }.fetch()
        };
        served += u32::from(set.call_hedged(send, |_| false).await.unwrap().name == 'a');
    }
    assert!(served > 600, "{served}");
}

#[tokio::test(start_paused = true)]
async fn a_quiet_client_soon_uses_an_upstream_that_was_down_for_an_hour() {
    let set = warm("abc").await;
    set.set([upstream('a', MS, 503), healthy('b'), healthy('c')]);
    call(&set, 1_200, QUIET).await;
    set.set("abc".chars().map(healthy));
    assert!(call(&set, 30, QUIET).await.sent_to('a') > 2);
}

#[tokio::test(start_paused = true)]
async fn after_an_outage_of_all_upstreams_no_call_fails_once_one_is_back() {
    for seed in 0..10 {
        let set = warm("abc").await.with_seed(seed);
        set.set("abc".chars().map(|name| upstream(name, MS, 503)));
        call(&set, 100, QUIET).await;
        set.set([upstream('a', MS, 503), upstream('b', MS, 503), healthy('c')]);
        assert_eq!(call(&set, 100, QUIET).await.failed, 0);
    }
}

#[tokio::test(start_paused = true)]
async fn a_page_that_fails_everywhere_does_not_fail_the_others() {
    // What the first upstream takes to fail, from the tenth second on.
    for failure_takes in [MS, Duration::from_hours(1)] {
        let world = World::new(1);
        let sets = [world.set(4)];
        let calls = world.drive(&sets, 200.0, 40.0, |set| {
            let (world, is_broken) = (world.clone(), world.draw(0.0..1.0) < 0.1);
            async move {
                let fails = async |number| {
                    if number == 0 && world.now() > 10.0 {
                        sleep(failure_takes).await;
                        return true;
                    }
                    world.sleep(world.draw(0.005..0.015)).await;
                    is_broken
                };
                let result = timeout(USUAL * 100, set.call_hedged(fails, |failed| *failed)).await;
                !is_broken && result != Ok(Ok(false))
            }
        });
        let calls = calls.await;
        let failed = calls.iter().filter(|(_, failed)| *failed).count();
        assert!(failed * 1_000 <= calls.len(), "{failed} of {} fail", calls.len());
    }
}
