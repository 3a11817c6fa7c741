use std::sync::Barrier;
use std::sync::atomic::{AtomicBool, Ordering};

use tokio::sync::mpsc;
use tokio::time::{Instant, sleep};

use super::*;

#[test]
fn a_seed_is_an_address_or_a_name_with_a_port() {
    for good in ["10.0.0.1:7001", "[::1]:7001", "db-1.internal:7001", "localhost:1"] {
        assert!(good.parse::<Seed>().is_ok(), "{good}");
    }
    for bad in [
        "",
        "10.0.0.1",
        "10.0.0.1:0",
        "0.0.0.0:7001",
        "::1:7001",
        "db-1",
        ":7001",
        "a b:1",
        "db:70000",
    ] {
        let error = bad.parse::<Seed>().expect_err(bad);
        assert!(error.to_string().contains(&format!("\"{bad}\"")), "{error}");
    }
}

fn of(list: &[&str], bound: SocketAddr) -> Result<Seeds, StartError> {
    Seeds::new(list.iter().map(|s| s.parse().expect("a seed")).collect(), bound, bound)
}

#[test]
fn an_address_of_the_other_family_is_refused() {
    let error =
        of(&["10.0.0.1:7001", "[fd00::7]:7003"], "0.0.0.0:7001".parse().expect("an address"));
    let error = error.expect_err("two families").to_string();
    assert!(error.starts_with("seed [fd00::7]:7003 cannot be called from 0.0.0.0:7001"), "{error}");
    assert!(error.contains("the seed's IPv4 address"), "{error}");
}

/// The resolver answers this name without asking a server.
#[tokio::test]
async fn a_name_of_the_other_family_only_has_not_been_resolved() {
    if !skip::resolves_short_addrs() {
        return;
    }
    for (bound, others, failed) in
        [("[::1]:7001", 0, 1), ("127.0.0.1:7001", 1, 0), ("127.0.0.1:7002", 0, 0)]
    {
        let seeds = of(&["127.1:7002"], bound.parse().expect("an address")).expect("a name");
        seeds.look_up();
        let resolved =
            seeds.wait_until(Duration::MAX, |resolved| resolved.pending.is_empty()).await;
        assert_eq!(
            (resolved.others.len(), resolved.failed.len()),
            (others, failed),
            "{bound}: {resolved:?}"
        );
        let started = seeds.resolve_some().await;
        assert_eq!(started.is_err(), failed > 0, "{bound}: waiting would not help");
        if let Err(error) = started {
            assert_eq!(
                error.to_string(),
                "seed \"127.1:7002\" has only IPv4 addresses, such as 127.0.0.1:7002, and this \
                 node listens on IPv6, at [::1]:7001: bind an IPv4 address, or give that host an \
                 IPv6 address"
            );
        }
    }
}

#[tokio::test]
async fn names_resolve_and_the_node_itself_is_left_out() {
    let bound = "127.0.0.1:7001".parse().expect("an address");
    let seeds = |list: &[&str]| of(list, bound).expect("one family");
    let both = seeds(&["127.0.0.1:7001", "localhost:7002"]);
    assert_eq!(
        both.resolve_some().await.expect("one"),
        ["127.0.0.1:7002".parse().expect("an address")]
    );
    assert!(both.can_change());

    let alone = seeds(&["127.0.0.1:7001"]);
    assert!(alone.resolve_some().await.expect("none").is_empty());
    assert!(!alone.can_change());
}

/// The resolver answers the last of these names without asking a server.
#[tokio::test]
async fn the_node_itself_is_left_out_where_others_reach_it_too() {
    let [bound, advertised] =
        ["127.0.0.1:7001", "127.0.0.2:7002"].map(|s| s.parse().expect("an address"));
    for seed in
        ["127.0.0.2:7002"].into_iter().chain(skip::resolves_short_addrs().then_some("127.2:7002"))
    {
        let seeds =
            Seeds::new(vec![seed.parse().expect("a seed")], bound, advertised).expect("one family");
        assert!(seeds.resolve_some().await.expect("none").is_empty(), "{seed}");
    }
}

#[test]
fn a_name_that_is_not_resolved_this_time_keeps_its_addresses() {
    let [bound, a, b, c] = [1, 2, 3, 4].map(|n| SocketAddr::from(([10, 0, 0, n], 7001)));
    let seeds = of(&["a:7001", "b:7001"], bound).expect("names");
    let learn = |a: &[SocketAddr], b: &[SocketAddr]| {
        let answers = [("a:7001".to_owned(), a.to_vec()), ("b:7001".to_owned(), b.to_vec())];
        let resolved = seeds.learn(answers.into());
        (resolved.others, resolved.failed)
    };
    assert_eq!(learn(&[a], &[b]), (vec![a, b], vec![]));
    assert_eq!(
        learn(&[c], &[]),
        (vec![b, c], vec!["b:7001".to_owned()]),
        "one has moved, one is unknown"
    );
    assert_eq!(learn(&[c], &[c]), (vec![c], vec![]));
}

fn local(port: u16) -> SocketAddr {
    SocketAddr::from(([127, 0, 0, 1], port))
}

/// The seeds of a node at port 7001, with a fake resolver.
fn resolved_by(list: &[&str], look_up: fn(&str) -> Vec<SocketAddr>) -> Seeds {
    Seeds { names: Names::with(look_up), ..of(list, local(7001)).expect("names") }
}

/// As when the first name server is down: the resolver answers only after its own timeouts.
#[tokio::test(start_paused = true)]
async fn a_node_starts_with_an_answer_however_late_it_comes() {
    static SLOW: Barrier = Barrier::new(2);
    let seeds = resolved_by(&["slow:7002"], |_| {
        // One answer only, so a node that discards it never starts.
        SLOW.wait();
        vec![local(7002)]
    });
    let mut start = std::pin::pin!(seeds.resolve_some());
    assert!(
        timeout(Duration::from_secs(100), &mut start).await.is_err(),
        "it must not start alone"
    );
    tokio::time::resume();
    SLOW.wait();
    let started = timeout(Duration::from_secs(30), start).await.expect("the answer is used");
    assert_eq!(started.expect("one family"), [local(7002)]);
}

#[tokio::test(start_paused = true)]
async fn a_slow_name_does_not_delay_the_start_and_its_answer_reaches_the_running_node() {
    static SLOW: Barrier = Barrier::new(2);
    let seeds = resolved_by(&["127.0.0.1:7003", "slow:7002"], |_| {
        SLOW.wait();
        vec![local(7002)]
    });
    let began = Instant::now();
    let first = seeds.resolve_some().await.expect("one family");
    assert_eq!((&*first, began.elapsed()), (&[local(7003)][..], ALL_NAMES_WAIT));

    let (task, mut commands) = mpsc::channel(1);
    tokio::spawn(seeds.clone().forward_changes(first, task.downgrade()));
    sleep(Duration::from_secs(100)).await;
    assert!(commands.is_empty());
    tokio::time::resume();
    SLOW.wait();
    let command =
        timeout(Duration::from_secs(30), commands.recv()).await.expect("the answer is used");
    assert!(matches!(command, Some(Command::SeedsResolved)));
    assert_eq!(seeds.addrs(), [local(7002), local(7003)]);
}

#[tokio::test]
async fn replaced_seeds_keep_the_addresses_of_the_names_that_stay() {
    let seeds = resolved_by(&["a:7002", "b:7003"], |name| {
        vec![local(if name == "a:7002" { 7002 } else { 7003 })]
    });
    seeds.look_up();
    seeds.wait_until(Duration::MAX, |resolved| resolved.pending.is_empty()).await;
    let list = vec![Seed::Name("b:7003".to_owned()), Seed::Addr(local(7004))];
    let next = seeds.replaced_by(list).expect("one family");
    assert_eq!(next.addrs(), [local(7003), local(7004)]);
    assert_eq!(next.names.answers().borrow().len(), 1);
}

#[tokio::test]
async fn a_failed_name_is_retried_while_another_lookup_hangs() {
    static HUNG: Barrier = Barrier::new(2);
    static FAILED_ONCE: AtomicBool = AtomicBool::new(false);
    let seeds = resolved_by(&["hung:7002", "flaky:7003"], |name| {
        if name == "hung:7002" {
            HUNG.wait();
            return Vec::new();
        }
        Vec::from_iter(FAILED_ONCE.swap(true, Ordering::SeqCst).then_some(local(7003)))
    });
    let started = timeout(Duration::from_secs(30), seeds.resolve_some()).await.expect("retried");
    assert_eq!(started.expect("one family"), [local(7003)]);
    HUNG.wait();
}

#[test]
fn a_loopback_address_is_a_problem_only_with_a_seed_on_the_network() {
    let [local, real, any] =
        [[127, 0, 1, 1], [10, 0, 0, 1], [0; 4]].map(|ip| SocketAddr::from((ip, 7001)));
    let problem = |bound, advertised, seed| {
        Seeds::new(Vec::new(), bound, advertised).expect("no seeds").loopback_problem(&[seed])
    };
    assert!(problem(local, local, real).is_some_and(|said| said.contains("--bind")));
    assert!(problem(any, local, real).is_some_and(|said| said.contains("--advertise")));
    assert_eq!(problem(local, local, local), None);
    assert_eq!(problem(any, any, real), None);
}
