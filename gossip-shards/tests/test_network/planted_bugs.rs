//! The search finds each bug of the [service](super::service), and none where there is none.

use std::cell::Cell;
use std::time::Duration;

use gossip::testing::{Failure, search};

use super::service::{Bug, check, explore};

/// Each bug, with a part of the message that shows it.
const BUGS: [(Bug, &str); 5] = [
    (Bug::NoFencing, "has the number"),
    (Bug::ReadBeforeFence, "has the number"),
    (Bug::NoDeduplication, "is logged twice"),
    (Bug::ForwardingWithoutTimeout, "no answer to"),
    (Bug::EarlyAcknowledgement, "is lost"),
];

/// Finds a bug within twenty seeds, and checks that the faults of the report repeat it.
async fn find((bug, symptom): (Bug, &str)) -> Failure {
    let seeds = 0..20;
    let found = search(seeds.clone(), async |network| explore(network, Some(bug)).await).await;
    let Err(failure) = found else { panic!("{bug:?} is not found in the seeds {seeds:?}") };
    assert!(failure.reason.contains(symptom), "{bug:?}: {failure}");
    assert!((1..=3).contains(&failure.faults.len()), "{bug:?}: {failure}");

    let repeated = search([failure.seed], async |network| {
        let faults = network.play(Duration::from_secs(30), failure.faults.clone());
        check(network, Some(bug), faults).await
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
async fn the_correct_service_passes() -> Result<(), Failure> {
    search([0], async |network| explore(network, None).await).await
}

#[tokio::test(start_paused = true)]
#[ignore = "needs an optimised build: .ci/long runs it"]
async fn each_bug_is_shrunk_to_a_few_faults_that_repeat_it() {
    for bug in BUGS {
        let Failure { seed, faults, .. } = find(bug).await;
        println!("{:?}: found with seed {seed}, shrunk to {} faults", bug.0, faults.len());
    }
}

#[tokio::test(start_paused = true)]
#[ignore = "needs an optimised build: .ci/long runs it"]
async fn the_correct_service_passes_500_seeds() -> Result<(), Failure> {
    search(0..500, async |network| explore(network, None).await).await
}
