//! The search finds each bug of the [service](super::service), and none where there is none.
//! `gossip-shards` runs these tests with a server of its own.

use std::cell::Cell;
use std::time::Duration;

use gossip::testing::{Failure, FaultKind, Network, Outcome, search};

use super::server::{SEARCHES, TestedServer};
use super::service::{Bug, check};

/// Each bug, with a part of the message that shows it.
const BUGS: [(Bug, &str); 5] = [
    (Bug::NoFencing, "has the number"),
    (Bug::ReadBeforeFence, "has the number"),
    (Bug::NoDeduplication, "is logged twice"),
    (Bug::ForwardingWithoutTimeout, "no answer to"),
    (Bug::EarlyAcknowledgement, "is lost"),
];

/// Checks the service under the default search.
async fn explore(network: &Network, bug: Option<Bug>) -> Outcome {
    let faults = network.explore(FaultKind::ALL, Duration::from_secs(30));
    check::<TestedServer>(network, bug, faults).await
}

/// Finds a bug within twenty seeds, and checks that the faults of the report repeat it.
async fn find((bug, symptom): (Bug, &str), first_seed: u64) -> Failure {
    let seeds = first_seed..first_seed + 20;
    let found = search(seeds.clone(), async |network| explore(network, Some(bug)).await).await;
    let Err(failure) = found else { panic!("{bug:?} is not found in the seeds {seeds:?}") };
    assert!(failure.reason.contains(symptom), "{bug:?}: {failure}");
    assert!((1..=3).contains(&failure.faults.len()), "{bug:?}: {failure}");

    let repeated = search([failure.seed], async |network| {
        let faults = network.play(Duration::from_secs(30), failure.faults.clone());
        check::<TestedServer>(network, Some(bug), faults).await
    });
    assert_eq!(repeated.await.expect_err("it fails again").timeline, failure.timeline);
    failure
}

/// Whether a seed shows a bug. Only the first run is played, which saves the time of shrinking.
async fn shows((bug, symptom): (Bug, &str), seed: u64) -> bool {
    let has_run = Cell::new(false);
    let found = search([seed], async |network| {
        let is_shrinking = has_run.replace(true);
        if is_shrinking { Ok(()) } else { explore(network, Some(bug)).await }
    });
    found.await.is_err_and(|failure| failure.reason.contains(symptom))
}

#[tokio::test(start_paused = true)]
#[ignore = "needs an optimised build: .ci/long runs it"]
async fn each_bug_shows_in_one_seed_of_five() {
    let seeds = std::env::var("SEEDS").map_or(200, |seeds| seeds.parse().expect("a number"));
    let mut fewest = seeds;
    for bug in BUGS {
        let mut count = 0;
        for seed in 0..seeds {
            count += u64::from(shows(bug, seed).await);
        }
        println!("{:?}: shows in {count} of {seeds} seeds", bug.0);
        fewest = fewest.min(count);
    }
    assert!(5 * fewest >= seeds, "a bug shows in only {fewest} of {seeds} seeds");
}

#[tokio::test(start_paused = true)]
#[ignore = "slow: .ci/slow runs it"]
async fn a_lack_of_fencing_is_found_and_shrunk() {
    println!("{}", find(BUGS[0], 0).await);
}

#[tokio::test(start_paused = true)]
async fn the_correct_service_passes() -> Result<(), Failure> {
    search(0..2, async |network| explore(network, None).await).await
}

#[tokio::test(start_paused = true)]
#[ignore = "needs an optimised build: .ci/long runs it"]
async fn each_bug_is_found_within_twenty_seeds_from_any_first_one() {
    for bug in BUGS {
        let (mut seeds, mut faults) = (Vec::new(), Vec::new());
        for first_seed in (0..SEARCHES).map(|round| 1000 * round) {
            let failure = find(bug, first_seed).await;
            seeds.push(failure.seed - first_seed + 1);
            faults.push(failure.faults.len());
        }
        println!("{:?}: found with seed number {seeds:?}, shrunk to {faults:?} faults", bug.0);
    }
}

#[tokio::test(start_paused = true)]
#[ignore = "needs an optimised build: .ci/long runs it"]
async fn the_correct_service_passes_500_seeds() -> Result<(), Failure> {
    search(0..500, async |network| explore(network, None).await).await
}
