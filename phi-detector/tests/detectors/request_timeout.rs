//! Timeouts that adapt to response times.

use phi_detector::RequestTimeout;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use rand::rngs::Xoshiro256PlusPlus;
use rand::{RngExt, SeedableRng};
use std::cmp::Reverse;
use std::collections::BinaryHeap;
use std::ops::Range;
use std::time::Duration;

const MS: Duration = Duration::from_millis(1);
const LONGEST: Duration = Duration::from_secs(10);

fn new(threshold: f64) -> RequestTimeout {
    RequestTimeout::new(MS..=LONGEST, threshold).unwrap()
}

struct Random(Xoshiro256PlusPlus);

impl Random {
    fn new(seed: u64) -> Self {
        Self(Xoshiro256PlusPlus::seed_from_u64(seed))
    }

    fn exponential(&mut self, mean: Duration) -> Duration {
        mean.mul_f64(-(1.0 - self.0.random::<f64>()).ln())
    }

    /// The response time of a service that takes 20 ms on average.
    fn response(&mut self) -> Duration {
        MS * 15 + self.exponential(MS * 5)
    }
}

/// What became of requests that were sent one at a time.
struct Outcome {
    /// The share of requests that timed out although their response was coming.
    cancelled: f64,
    median_timeout: Duration,
}

fn send(
    timeout: &mut RequestTimeout,
    requests: usize,
    mut response: impl FnMut() -> Option<Duration>,
) -> Outcome {
    let (mut waits, mut cancelled) = (Vec::new(), 0);
    for _ in 0..requests {
        let wait = timeout.current();
        waits.push(wait);
        match response() {
            Some(elapsed) if elapsed <= wait => timeout.answered(elapsed),
            late => {
                cancelled += u32::from(late.is_some());
                timeout.timed_out(wait);
            }
        }
    }
    let median_timeout = *waits.select_nth_unstable(requests / 2).1;
    Outcome { cancelled: f64::from(cancelled) / requests as f64, median_timeout }
}

#[test]
fn the_threshold_says_how_many_healthy_requests_are_cancelled() {
    for (threshold, nominal) in [(2.0, 0.01), (3.0, 0.001)] {
        let mut random = Random::new(1);
        let outcome = send(&mut new(threshold), 100_000, || Some(random.response()));
        let ratio = outcome.cancelled / nominal;
        assert!((0.3..1.5).contains(&ratio), "{threshold}: {ratio} times the nominal rate");
        assert!(outcome.median_timeout < MS * 60, "{:?}", outcome.median_timeout);
    }
}

#[test]
fn no_request_is_cancelled_if_every_response_takes_the_same_time() {
    for threshold in [2.0, 3.0] {
        for time in (1..=120).step_by(7).map(|ms| MS * ms) {
            let mut timeout = new(threshold);
            let outcome = send(&mut timeout, 30_000, || Some(time));
            assert_eq!(outcome.cancelled, 0.0, "{threshold}, {time:?}");
            let wait = timeout.current();
            assert!(time < wait && wait <= time * 2, "{threshold}, {time:?}: {wait:?}");
            assert!(timeout.phi(time) < threshold, "{threshold}, {time:?}");
        }
    }
}

#[test]
fn a_mix_of_fast_and_slow_requests_gets_a_timeout_for_the_slow_ones() {
    let (mut random, mut timeout) = (Random::new(2), new(2.0));
    send(&mut timeout, 5_000, || Some(random.response()));
    let mut mixed = || Some(random.response() * if random.0.random_bool(0.1) { 25 } else { 1 });
    let outcome = send(&mut timeout, 20_000, &mut mixed);
    assert!(outcome.cancelled < 0.015, "{}", outcome.cancelled);
    assert!((MS * 500..MS * 1_500).contains(&outcome.median_timeout));
}

#[test]
fn it_follows_a_service_that_becomes_twenty_times_slower_and_recovers() {
    for threshold in [2.0, 3.0] {
        let (mut random, mut timeout) = (Random::new(3), new(threshold));
        let before = send(&mut timeout, 20_000, || Some(random.response())).median_timeout;
        let slow = send(&mut timeout, 1_000, || Some(random.response() * 20));
        assert!(slow.cancelled < 0.05, "{threshold}: {}", slow.cancelled);
        send(&mut timeout, 6_000, || Some(random.response()));
        let after = send(&mut timeout, 1_000, || Some(random.response())).median_timeout;
        assert!(after < before * 3, "{threshold}: {before:?}, then {after:?}");
    }
}

#[test]
fn lost_requests_are_not_learnt_as_slow_ones() {
    for loss in [0.005, 0.02, 0.1] {
        let (mut random, mut timeout) = (Random::new(4), new(3.0));
        let mut response = || (!random.0.random_bool(loss)).then(|| random.response());
        send(&mut timeout, 50_000, &mut response);
        let outcome = send(&mut timeout, 100_000, &mut response);
        assert!(outcome.median_timeout < LONGEST / 4, "{loss}: {:?}", outcome.median_timeout);
        assert!(outcome.cancelled < 0.0015, "{loss}: {}", outcome.cancelled);
    }
}

/// What becomes of the requests that are sent during an outage.
#[derive(Debug, Clone, Copy, PartialEq)]
enum Fate {
    Lost,
    /// The client waits beyond the timeout, and they are answered when the outage ends.
    AnsweredLate,
}

/// Sends a request every 5 ms for two minutes. Returns the timeout of each request, with its time.
fn timeouts_around(
    mut timeout: RequestTimeout,
    outage: &Range<Duration>,
    fate: Fate,
) -> Vec<(Duration, Duration)> {
    let mut random = Random::new(5);
    let mut pending = BinaryHeap::<Reverse<(Duration, Duration, bool)>>::new();
    let times = (0..24_000).map(|request| MS * 5 * request);
    Vec::from_iter(times.map(|now| {
        while let Some(&Reverse((_, took, is_answered))) = pending.peek().filter(|it| it.0.0 <= now)
        {
            pending.pop();
            if is_answered { timeout.answered(took) } else { timeout.timed_out(took) }
        }
        let (wait, response) = (timeout.current(), random.response());
        let (took, is_answered) = match (outage.contains(&now), fate) {
            (true, Fate::AnsweredLate) => (outage.end - now + response, true),
            (false, _) if response <= wait => (response, true),
            _ => (wait, false),
        };
        pending.push(Reverse((now + took, took, is_answered)));
        (now, wait)
    }))
}

/// The timeout 50 responses after an outage, as a multiple of the one before it.
fn growth_by_outage(timeout: RequestTimeout, seconds: u64, fate: Fate) -> f64 {
    let outage = Duration::from_mins(1)..Duration::from_secs(60 + seconds);
    let timeouts = timeouts_around(timeout, &outage, fate);
    let at = |time| timeouts.iter().find(|(at, _)| *at >= time).unwrap().1;
    // A response takes about 20 ms.
    at(outage.end + MS * 20 + MS * 5 * 50).div_duration_f64(at(outage.start))
}

#[test]
fn an_outage_is_forgotten_within_fifty_responses() {
    for threshold in [2.0, 3.0] {
        for (seconds, fate) in [1, 3, 9]
            .map(|it| (it, Fate::AnsweredLate))
            .into_iter()
            .chain([1, 3, 30].map(|it| (it, Fate::Lost)))
        {
            let growth = growth_by_outage(new(threshold), seconds, fate);
            assert!(growth <= 2.5, "{threshold}, {seconds} s, {fate:?}: {growth}");
        }
    }
}

#[test]
fn an_outage_is_forgotten_after_the_service_has_become_slower_for_good() {
    let (mut random, mut timeout) = (Random::new(7), new(2.0));
    send(&mut timeout, 5_000, || Some(random.response() / 5));
    let growth = growth_by_outage(timeout, 3, Fate::AnsweredLate);
    assert!(growth <= 2.5, "{growth}");
}

#[test]
fn the_timeout_falls_after_a_period_in_which_some_requests_were_slow() {
    let (mut random, mut timeout) = (Random::new(8), new(3.0));
    let before = send(&mut timeout, 20_000, || Some(random.response())).median_timeout;
    let mixed = || Some(random.response() * if random.0.random_bool(0.2) { 20 } else { 1 });
    send(&mut timeout, 2_000, mixed);
    send(&mut timeout, 6_000, || Some(random.response()));
    assert!(timeout.current() < before * 3, "{before:?}, then {:?}", timeout.current());
}

#[test]
fn after_an_outage_with_concurrent_requests_the_timeout_is_short_again_within_two_seconds() {
    for seconds in [1, 5, 30] {
        let outage = MS * 60_000..MS * 1_000 * (60 + seconds);
        let timeouts = timeouts_around(new(3.0), &outage, Fate::Lost);
        let after = timeouts.iter().filter(|(at, _)| *at >= outage.end + MS * 2_000);
        let longest = after.map(|(_, wait)| *wait).max().unwrap();
        assert!(longest < MS * 250, "{seconds} s: {longest:?}");
    }
}

#[test]
fn an_upstream_that_is_down_at_the_start_does_not_count_as_lossy() {
    let timeouts = timeouts_around(new(3.0), &(Duration::ZERO..MS * 30_000), Fate::Lost);
    let longest = timeouts[20_000..].iter().map(|(_, wait)| *wait).max().unwrap();
    assert!(longest < MS * 250, "{longest:?}");
}

#[test]
fn the_level_reaches_the_threshold_at_the_timeout() {
    let (mut random, mut timeout) = (Random::new(6), new(3.0));
    assert_eq!((timeout.phi(LONGEST - MS), timeout.phi(LONGEST)), (0.0, f64::MAX));
    send(&mut timeout, 10_000, || Some(random.response()));
    assert!(timeout.phi(timeout.current() - MS) < 3.0 && timeout.phi(timeout.current()) >= 3.0);
    assert_eq!(timeout.phi(Duration::ZERO), 0.0);
}

#[test]
fn an_error_names_the_argument() {
    let error = |range, threshold| RequestTimeout::new(range, threshold).unwrap_err().to_string();
    assert_eq!(error(LONGEST..=MS, 3.0), "`shortest` is 10s; set it to between 1ns and 1ms");
    assert!(error(MS..=Duration::MAX, 3.0).starts_with("`longest` is"));
    assert!(error(MS..=LONGEST, f64::NAN).starts_with("`threshold` is NaN"));
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn it_stays_within_its_range_whatever_it_is_told(
        longest_bits in 10..54_u32,
        ratio_bits in 0..40_u32,
        threshold in prop_oneof![Just(0.01), 0.5..8.0, Just(1e6)],
        calls in prop::collection::vec((any::<bool>(), any::<u64>(), 0..64_u32), 0..300),
    ) {
        let longest = Duration::from_nanos(1 << longest_bits);
        let range = Duration::from_nanos(1 << longest_bits.saturating_sub(ratio_bits))..=longest;
        let mut timeout = RequestTimeout::new(range.clone(), threshold).unwrap();
        prop_assert_eq!(timeout.current(), longest);
        for (is_answered, ns, shift) in calls {
            let time = Duration::from_nanos(ns >> shift);
            if is_answered { timeout.answered(time) } else { timeout.timed_out(time) }
            prop_assert!(range.contains(&timeout.current()));
            prop_assert!(timeout.phi(time) >= 0.0 && timeout.phi(time).is_finite());
        }
    }
}
