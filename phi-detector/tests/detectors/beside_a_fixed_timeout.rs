//! A `ConnectionSet` and a fixed timeout watch the same clients, through slow logins, outages,
//! pauses of the server, slow handlers and cancelled waits.
#![allow(clippy::expect_used, reason = "helpers of tests are tests")]

use phi_detector::{Config, ConnectionSet};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use std::ops::Range;
use std::time::Duration;
use tokio::runtime::Builder;
use tokio::task::JoinSet;
use tokio::time::{self, Instant};

const INTERVAL_MS: u64 = 1_000;
const CLIENTS: u64 = 120;
/// The clients crash one after another, from this time on.
const CRASHES_FROM_MS: u64 = 200_000;

#[derive(Debug, Clone)]
struct Scenario {
    timeout_max_ms: u64,
    /// The longest login, the length of an outage, and that of a handler, in percent of the time by
    /// which a heartbeat may be late.
    login: u64,
    outage: u64,
    handler: u64,
    outage_at_ms: u64,
    /// The outage affects so many clients in ten.
    affected: u64,
    pause: Range<u64>,
    /// How often the wait is cancelled for other work.
    tick_ms: u64,
}

impl Scenario {
    fn part_of_margin(&self, percent: u64) -> u64 {
        (self.timeout_max_ms - INTERVAL_MS) * percent / 100
    }

    /// When the heartbeats of a client arrive.
    fn arrivals(&self, client: u64) -> Vec<u64> {
        let first = client * 389 % INTERVAL_MS * self.part_of_margin(self.login).max(INTERVAL_MS)
            / INTERVAL_MS;
        let outage = self.outage_at_ms..self.outage_at_ms + self.part_of_margin(self.outage);
        let delayed = |sent| {
            if client % 10 < self.affected && outage.contains(&sent) { outage.end } else { sent }
        };
        (first..CRASHES_FROM_MS + client * INTERVAL_MS)
            .step_by(INTERVAL_MS as usize)
            .map(delayed)
            .collect()
    }
}

fn scenarios() -> impl Strategy<Value = Scenario> {
    let lengths =
        (prop::sample::select(vec![1_800, 4_000, 8_000]), 0..95_u64, 0..95_u64, 0..300_u64);
    let times =
        (60_000..90_000_u64, 7..=10_u64, 120_000..150_000_u64, 0..30_000_u64, 100..3_000_u64);
    (lengths, times).prop_map(
        |(
            (timeout_max_ms, login, outage, handler),
            (outage_at_ms, affected, pause_at, pause, tick_ms),
        )| {
            Scenario {
                timeout_max_ms,
                login,
                outage,
                handler,
                outage_at_ms,
                affected,
                pause: pause_at..pause_at + pause,
                tick_ms,
            }
        },
    )
}

/// Returns how long after its last heartbeat the client was reported, or `None` if it was still
/// alive.
async fn serve(
    clients: ConnectionSet,
    scenario: Scenario,
    number: u64,
    start: Instant,
) -> Option<Duration> {
    let ms = Duration::from_millis;
    let (mut client, mut arrivals) = (clients.watch().ok()?, scenario.arrivals(number).into_iter());
    let (mut next, mut heard, mut count) = (arrivals.next(), start, number);
    let mut ticks = time::interval(ms(scenario.tick_ms));
    loop {
        tokio::select! {
            biased;
            () = time::sleep_until(start + ms(next.unwrap_or_default())), if next.is_some() => {
                client.heartbeat();
                (next, heard, count) = (arrivals.next(), Instant::now(), count + 1);
                if count % 97 == 0 && heard < start + ms(CRASHES_FROM_MS - 30_000) {
                    time::sleep(ms(scenario.part_of_margin(scenario.handler))).await;
                }
            }
            () = client.suspected() => return next.is_none().then(|| heard.elapsed()),
            _ = ticks.tick() => {}
        }
    }
}

async fn run(scenario: &Scenario) -> Vec<Option<Duration>> {
    let ms = Duration::from_millis;
    let config = Config::recommended(ms(INTERVAL_MS)).timeout_max(ms(scenario.timeout_max_ms));
    let clients = ConnectionSet::new(config, 4.0).expect("valid settings");
    let start = Instant::now();
    let servers = JoinSet::from_iter(
        (0..CLIENTS).map(|number| serve(clients.clone(), scenario.clone(), number, start)),
    );
    time::sleep_until(start + ms(scenario.pause.start)).await;
    time::advance(ms(scenario.pause.end - scenario.pause.start)).await;
    time::timeout(ms(2 * CRASHES_FROM_MS), servers.join_all())
        .await
        .expect("every crash is reported")
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), cases: 24, ..ProptestConfig::default() })]

    /// The fixed timeout drops no live client in these scenarios, and reports each crash after
    /// exactly its length.
    #[test]
    #[ignore = "costly: .ci/costly runs it"]
    fn the_set_is_never_slower_and_hardly_less_accurate(scenario in scenarios()) {
        let runtime = Builder::new_current_thread().enable_time().start_paused(true).build()?;
        let reports = runtime.block_on(run(&scenario));
        let fixed = Duration::from_millis(scenario.timeout_max_ms);
        // tokio rounds a timer up to the next millisecond.
        let slowest = reports.iter().flatten().max();
        prop_assert!(slowest <= Some(&(fixed + Duration::from_millis(1))), "{slowest:?}");
        // There are about 30,000 heartbeats, so the threshold allows three false suspicions.
        let dropped = reports.iter().filter(|report| report.is_none()).count();
        prop_assert!(dropped <= 3, "{dropped} live clients were dropped");
        prop_assert!(reports.iter().flatten().any(|after| *after < fixed), "nothing was learnt");
    }
}
