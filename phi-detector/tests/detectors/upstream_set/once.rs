//! Calls that at most one upstream may carry out.

use super::{Client, HUNG, MS, Set, USUAL, healthy, upstream, warm};
use std::time::Duration;
use tokio::time::{sleep, timeout};

/// The status that stands for a refused connection.
const REFUSED: u16 = 599;

/// Returns where the call was sent, and whether it succeeded.
async fn call_once(set: &Set) -> (Vec<char>, bool) {
    let mut sent = Vec::new();
    let send = |client: Client| {
        sent.push(client.name);
        client.fetch()
    };
    let call = set.call_once(send, Client::is_unavailable, |it| it.status == REFUSED);
    let response = timeout(USUAL * 100, call).await;
    (sent, response.is_ok_and(|response| !response.unwrap().is_unavailable()))
}

#[tokio::test(start_paused = true)]
async fn only_an_unsent_attempt_is_repeated() {
    for (takes, status, attempts) in [(HUNG, 200, 1), (MS, 503, 1), (MS, REFUSED, 2)] {
        let set = warm("ab").await;
        set.set(['a', 'b'].map(|name| upstream(name, takes, status)));
        assert_eq!(call_once(&set).await.0.len(), attempts);
    }
}

#[tokio::test(start_paused = true)]
async fn no_call_fails_because_one_upstream_refuses() {
    let set = Set::new([upstream('a', MS, REFUSED), healthy('b')]).with_seed(1);
    for _ in 0..500 {
        assert!(call_once(&set).await.1);
    }
    assert!(set.counts().retries > 1, "{set:?}");
}

#[tokio::test(start_paused = true)]
async fn trials_fail_at_most_one_call_in_fifty_and_find_the_upstreams_that_recover() {
    for (takes, status) in [(HUNG, 200), (MS, 503)] {
        for pause in [Duration::ZERO, Duration::from_secs(1), Duration::from_mins(1)] {
            let set = warm("abcd").await;
            let bad = "abc".chars().map(|name| upstream(name, takes, status));
            set.set(bad.chain([healthy('d')]));
            let mut failed = 0;
            for _ in 0..1_000 {
                failed += u32::from(!call_once(&set).await.1);
                sleep(pause).await;
            }
            assert!(failed <= 20, "{failed} fail with a pause of {pause:?}");

            set.set("abcd".chars().map(healthy));
            for _ in 0..300 {
                assert!(call_once(&set).await.1);
                sleep(pause).await;
            }
            assert!(set.upstreams().iter().all(|(_, it)| !it.is_suspected()), "{set:?}");
        }
    }
}
