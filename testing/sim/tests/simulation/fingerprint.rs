//! Detects whether a code change alters the nodes' behaviour in any way.
//!
//! `SIM_FINGERPRINT=1 cargo test -p gossip-sim --test simulation fingerprint -- --nocapture` prints
//! a fingerprint of everything that the nodes send, write and report in 300 random schedules. It
//! stays the same as long as the nodes do exactly the same.
//!
//! - `SIM_FINGERPRINT=seeds` also prints the fingerprint of each seed, to find one that differs.
//! - `SIM_FINGERPRINT=` and a fingerprint: the test fails if it gets another.
//! - `SIM_FIRST`, `SIM_SEEDS` and `SIM_THREADS` as for `seeds`.

use gossip_sim::fault::Scenario;
use gossip_sim::fingerprint::Fingerprint;
use gossip_sim::run::env;

/// The fingerprint of each of these seeds. The threads only share the work.
fn fingerprints(first: u64, count: u64, threads: u64) -> Vec<Fingerprint> {
    let every_nth = |thread: u64| {
        let seeds = (first + thread..first + count).step_by(threads as usize);
        seeds.map(|seed| (seed, Fingerprint::of(&Scenario::random(seed)))).collect::<Vec<_>>()
    };
    let mut all: Vec<(u64, Fingerprint)> = std::thread::scope(|scope| {
        let running: Vec<_> =
            (0..threads).map(|thread| scope.spawn(move || every_nth(thread))).collect();
        running.into_iter().flat_map(|thread| thread.join().expect("it does not panic")).collect()
    });
    all.sort_unstable_by_key(|(seed, _)| *seed);
    all.into_iter().map(|(_, fingerprint)| fingerprint).collect()
}

/// A run has the same fingerprint on any thread, and a different run has a different one.
#[test]
fn a_fingerprint_replays() {
    let (once, again) = (fingerprints(1, 4, 1), fingerprints(1, 4, 3));
    assert_eq!(once, again);
    assert!((1..4).all(|n| once[n] != once[0]), "{once:?}");
    assert_ne!(
        Fingerprint::joined(once.iter().copied()),
        Fingerprint::joined(once.into_iter().rev())
    );
}

/// Prints the fingerprint, if asked to.
#[test]
fn fingerprint_on_request() {
    let Ok(wanted) = std::env::var("SIM_FINGERPRINT") else { return };
    let (first, count) = (env("SIM_FIRST", 1), env("SIM_SEEDS", 300));
    let all = fingerprints(first, count, env("SIM_THREADS", 2).max(1));
    if wanted == "seeds" {
        (first..).zip(&all).for_each(|(seed, one)| println!("seed {seed}: {one}"));
    }
    let joined = Fingerprint::joined(all);
    println!("fingerprint of seeds {first} to {}: {joined}", first + count - 1);
    if wanted.contains('-') {
        assert_eq!(joined.to_string(), wanted, "the nodes do something else than they did");
    }
}
