//! Calls to a set of upstreams, on paused time. The benchmark `hedging` tests its targets.

mod bound;
mod once;
mod overloads;
#[cfg(unix)]
mod processes;
mod recovery;
mod traffic;

use phi_detector::{NoUpstream, UpstreamSet};
use std::cell::{Cell, RefCell};
use std::time::Duration;
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep, timeout};

const MS: Duration = Duration::from_millis(1);
const USUAL: Duration = Duration::from_millis(20);
const HUNG: Duration = Duration::from_hours(1);

/// A client that responds with a status after a time.
#[derive(Debug, Clone, Copy, PartialEq)]
struct Client {
    name: char,
    takes: Duration,
    status: u16,
}

impl Client {
    async fn fetch(self) -> Self {
        sleep(self.takes).await;
        self
    }

    fn is_unavailable(&self) -> bool {
        self.status >= 500
    }
}

fn upstream(name: char, takes: Duration, status: u16) -> (char, Client) {
    (name, Client { name, takes, status })
}

fn healthy(name: char) -> (char, Client) {
    upstream(name, USUAL, 200)
}

type Set = UpstreamSet<char, Client>;

/// What became of calls that were made one after another.
#[derive(Debug, Default)]
struct Outcome {
    sent: Vec<char>,
    failed: usize,
    slowest: Duration,
}

impl Outcome {
    fn sent_to(&self, name: char) -> usize {
        self.sent.iter().filter(|it| **it == name).count()
    }
}

async fn call(set: &Set, calls: usize, pause: Duration) -> Outcome {
    let mut outcome = Outcome::default();
    for _ in 0..calls {
        let send = |client: Client| {
            outcome.sent.push(client.name);
            client.fetch()
        };
        let began = Instant::now();
        let response = set.call_hedged(send, Client::is_unavailable).await.unwrap();
        outcome.failed += usize::from(response.is_unavailable());
        outcome.slowest = outcome.slowest.max(began.elapsed());
        sleep(pause).await;
    }
    outcome
}

async fn warm(names: &str) -> Set {
    let set = UpstreamSet::new(names.chars().map(healthy)).with_seed(1);
    call(&set, 1_000, Duration::ZERO).await;
    set
}

#[tokio::test(start_paused = true)]
async fn an_empty_set_fails_at_once() {
    let (set, began) = (Set::new([]), Instant::now());
    assert_eq!(set.call_hedged(Client::fetch, Client::is_unavailable).await, Err(NoUpstream));
    set.set([healthy('a')]);
    set.set([]);
    assert_eq!(set.call_hedged(Client::fetch, Client::is_unavailable).await, Err(NoUpstream));
    assert_eq!(began.elapsed(), Duration::ZERO);
}

#[tokio::test(start_paused = true)]
async fn a_bad_upstream_gets_only_trials_and_the_others_share_its_calls() {
    for (takes, status) in [(HUNG, 200), (MS, 503), (USUAL * 25, 200)] {
        for pause in [Duration::ZERO, Duration::from_secs(15)] {
            let set = warm("abc").await;
            set.set([upstream('a', takes, status), healthy('b'), healthy('c')]);
            let outcome = call(&set, 2_000, pause).await;
            assert_eq!(outcome.failed, 0);
            let [a, b, c] = ['a', 'b', 'c'].map(|name| outcome.sent_to(name));
            // A busy client has a trial every 5 s. For a quiet one, the budget sets the limit.
            let trials_max = match (pause.is_zero(), status) {
                (true, _) => 20,
                (false, 200) => 2 + 2_000 / 20,
                (false, _) => 2_000 / 3 + 50,
            };
            assert!((2..=trials_max).contains(&a) && b.abs_diff(c) < 400, "{a}, {b} and {c}");
            assert!(outcome.slowest <= USUAL * 5, "one delay and one response: {outcome:?}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn a_result_that_the_predicate_accepts_is_not_repeated() {
    let set = Set::new(['a', 'b'].map(|name| upstream(name, USUAL, 404)));
    assert_eq!(call(&set, 100, Duration::ZERO).await.sent.len(), 100);
}

#[tokio::test(start_paused = true)]
async fn if_all_fail_the_last_failure_is_returned_and_repeats_stay_within_the_budget() {
    for names in ["a", "abc"] {
        let set = Set::new(names.chars().map(|name| upstream(name, MS, 503))).with_seed(1);
        assert_eq!(call(&set, 2_000, Duration::ZERO).await.failed, 2_000);
        let counts = set.counts();
        assert!((400..420).contains(&counts.retries) && counts.hedges == 0, "{counts:?}");
        assert!(counts.denied > 1_500, "{counts:?}");
    }
}

#[tokio::test(start_paused = true)]
async fn if_all_fail_the_repeats_are_spread_like_the_calls() {
    let names = "abcdefghijklmnopqrst";
    let set = warm(names).await;
    set.set(names.chars().map(|name| upstream(name, MS, 503)));
    let outcome = call(&set, 10_000, Duration::ZERO).await;
    assert!(set.counts().retries > 2_000, "{set:?}");
    let shares = Vec::from_iter(names.chars().map(|name| outcome.sent_to(name)));
    let mean = outcome.sent.len() / names.len();
    assert!(shares.iter().all(|share| share.abs_diff(mean) < mean / 4), "{shares:?}");
}

#[tokio::test(start_paused = true)]
async fn a_trial_waits_until_the_budget_can_rescue_it() {
    let set = warm("ab").await;
    let hung = ('c'..='z').map(|name| upstream(name, HUNG, 200));
    set.set([healthy('a'), healthy('b')].into_iter().chain(hung));
    for _ in 0..300 {
        _ = timeout(USUAL * 50, call(&set, 1, Duration::ZERO)).await;
    }
    let outcome = call(&set, 2_000, Duration::ZERO).await;
    assert!(outcome.sent.len() > 2_020 && outcome.slowest <= USUAL * 5, "{:?}", outcome.slowest);
}

#[tokio::test(start_paused = true)]
async fn a_known_key_gets_its_new_client_and_a_suspect_has_a_trial_within_seconds() {
    let set = warm("abc").await;
    set.set([upstream('a', HUNG, 200), healthy('b'), healthy('c')]);
    call(&set, 5_000, Duration::ZERO).await;
    set.set([healthy('c'), upstream('a', MS, 503), healthy('b'), healthy('a')]);
    assert!(call(&set, 270, Duration::ZERO).await.sent_to('a') > 0);
    let outcome = call(&set, 900, Duration::ZERO).await;
    assert!(outcome.sent_to('a') > 250 && outcome.sent.len() == 900, "{}", outcome.sent_to('a'));
}

#[tokio::test(start_paused = true)]
async fn a_call_that_is_dropped_early_is_held_against_no_upstream() {
    let set = warm("abc").await;
    for _ in 0..100 {
        assert!(timeout(MS, call(&set, 1, Duration::ZERO)).await.is_err());
    }
    let outcome = call(&set, 300, Duration::ZERO).await;
    assert!("abc".chars().all(|name| outcome.sent_to(name) > 70), "{outcome:?}");
}

#[tokio::test(start_paused = true)]
async fn a_hung_upstream_is_avoided_although_the_callers_give_up_before_the_delay() {
    let set = warm("abc").await.with_delays(USUAL * 2..=HUNG).unwrap();
    set.set([upstream('a', HUNG, 200), healthy('b'), healthy('c')]);
    let mut failed = 0;
    for _ in 0..1_000 {
        failed += u32::from(timeout(USUAL * 3 / 2, call(&set, 1, Duration::ZERO)).await.is_err());
    }
    assert!(failed < 30, "{failed}");
}

#[tokio::test(start_paused = true)]
async fn a_call_to_an_only_upstream_keeps_an_attempt_for_its_replacement() {
    let set = warm("a").await;
    set.set([upstream('a', HUNG, 200)]);
    let replace = async {
        sleep(USUAL * 50).await;
        set.set([healthy('b')]);
    };
    let (outcome, ()) = tokio::join!(call(&set, 1, Duration::ZERO), replace);
    assert_eq!(outcome.sent, ['a', 'a', 'b']);
    assert!(outcome.slowest < USUAL * 110, "{outcome:?}");
}

#[tokio::test(start_paused = true)]
async fn a_waiting_call_moves_to_the_upstreams_of_a_new_list() {
    let set = Set::new([upstream('a', HUNG, 200)]).with_delays(MS..=USUAL * 5).unwrap();
    let replace = async {
        sleep(USUAL).await;
        set.set([healthy('b')]);
    };
    let (outcome, ()) = tokio::join!(call(&set, 1, Duration::ZERO), replace);
    assert_eq!((outcome.sent, outcome.slowest), (vec!['a', 'b'], USUAL * 6));
}

#[tokio::test(start_paused = true)]
async fn a_burst_is_rescued_only_as_far_as_the_budget_goes() {
    let set = warm("ab").await;
    set.set([upstream('a', HUNG, 200), healthy('b')]);
    let mut calls = JoinSet::new();
    for _ in 0..1_000 {
        let set = set.clone();
        calls.spawn(async move { timeout(USUAL * 50, call(&set, 1, Duration::ZERO)).await });
    }
    let failed = calls.join_all().await.iter().filter(|outcome| outcome.is_err()).count() as u64;
    let counts = set.counts();
    assert!((50..100).contains(&counts.hedges), "{counts:?}");
    assert_eq!((failed, counts.denied), (500 - counts.hedges, failed));
}

#[tokio::test(start_paused = true)]
async fn one_very_slow_response_does_not_keep_a_quiet_client_at_a_hung_upstream() {
    let (set, pause) = (warm("ab").await, Duration::from_secs(15));
    call(&set, 10, pause).await;
    set.set(['a', 'b'].map(|name| upstream(name, Duration::from_mins(1), 200)));
    call(&set, 1, pause).await;
    let is_first = Cell::new(true);
    let send = |_| sleep(if is_first.replace(false) { HUNG } else { USUAL });
    assert_eq!(timeout(USUAL * 5, set.call_hedged(send, |()| false)).await, Ok(Ok(())));
}

#[tokio::test(start_paused = true)]
async fn responses_that_take_half_a_minute_are_not_hedged_by_default() {
    let set = Set::new(['a', 'b'].map(|name| upstream(name, Duration::from_secs(30), 200)));
    call(&set, 10, Duration::ZERO).await;
    assert_eq!(call(&set, 500, Duration::ZERO).await.sent.len(), 500);
}

#[tokio::test(start_paused = true)]
async fn the_set_shows_its_upstreams_its_delay_and_its_counts() {
    let set = warm("ba").await;
    set.set([healthy('b'), upstream('a', MS, 503)]);
    while set.counts().retries == 0 {
        call(&set, 1, Duration::ZERO).await;
    }
    let look = async {
        sleep(MS * 10).await;
        set.upstreams()
    };
    let (_, upstreams) = tokio::join!(call(&set, 1, Duration::ZERO), look);
    let seen = Vec::from_iter(upstreams.iter().map(|(key, it)| (*key, it.strikes, it.waiting)));
    assert_eq!(seen, [('b', 0, 1), ('a', 1, 0)]);
    assert!(upstreams[0].1.latency.abs_diff(USUAL) < MS, "{upstreams:?}");
    assert!((USUAL..USUAL * 2).contains(&set.delay()), "{set:?}");

    let shown = format!("{set:?}");
    let parts =
        ["{'b': UpstreamStatus { strikes: 0,", "delay: 2", "hedges: 0, retries: 1, denied: 0"];
    assert!(parts.iter().all(|part| shown.contains(part)), "{shown}");
}

#[tokio::test(start_paused = true)]
async fn the_losers_are_dropped_with_the_call_and_send_may_use_the_set() {
    struct Guard<'a>(&'a Cell<u32>);
    impl Drop for Guard<'_> {
        fn drop(&mut self) {
            self.0.set(self.0.get() + 1);
        }
    }
    let (set, dropped) = (Set::new([upstream('a', HUNG, 200)]), Cell::new(0));
    let next = RefCell::new(vec![healthy('c'), upstream('b', HUNG, 200)]);
    let send = |client: Client| {
        set.set(next.borrow_mut().pop());
        let guard = Guard(&dropped);
        async move { (client.fetch().await, guard).0 }
    };
    let response = set.call_hedged(send, Client::is_unavailable).await.unwrap();
    assert_eq!((response.name, dropped.get()), ('c', 3));
}

#[test]
fn a_range_of_delays_is_checked() {
    let error = Set::new([]).with_delays(HUNG..=MS).unwrap_err().to_string();
    assert!(error.starts_with("`shortest` is 3600s"), "{error}");
}
