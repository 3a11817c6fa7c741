//! The search finds each bug of the [service](super::service), and none where there is none.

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
async fn find((bug, symptom): (Bug, &str), first_seed: u64) -> Failure {
    let seeds = first_seed..first_seed + 20;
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
        for first_seed in (0..20).map(|round| 1000 * round) {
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
