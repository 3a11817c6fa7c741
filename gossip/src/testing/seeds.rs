//! Runs a test with many seeds.

use std::env;

use super::host::Outcome;
use super::network::Network;
use super::timeline::{Failure, SEED_VARIABLE};

/// Runs `test` on a new network for each seed, until it fails. If the environment variable
/// `GOSSIP_SEED` is set, only that seed runs. [`search`](super::search()) finds more bugs, and
/// shrinks a failure.
///
/// ```
/// use std::time::Duration;
/// use gossip::testing::{Failure, FaultKind, check_seeds};
///
/// # #[tokio::main(flavor = "current_thread", start_paused = true)]
/// # async fn main() -> Result<(), Failure> {
/// check_seeds(0..3, async |network| {
///     let nodes = network.start_cluster(3).await?;
///     network.random_faults(&[FaultKind::Partition], Duration::from_secs(10)).await;
///     assert!(nodes[0].acquire("leader").await?.check().is_ok());
///     Ok(())
/// })
/// .await
/// # }
/// ```
///
/// # Errors
///
/// The first [`Failure`]: the test has returned an error or exceeded its time limit, or a task of a
/// host has returned an error or panicked.
///
/// # Panics
///
/// If `GOSSIP_SEED` is not a number, or if the test itself panics.
pub async fn check_seeds(
    seeds: impl IntoIterator<Item = u64>,
    test: impl AsyncFn(&Network) -> Outcome,
) -> Result<(), Failure> {
    if let Some(seed) = chosen_seed() {
        return check_seed(seed, &test).await;
    }
    for seed in seeds {
        check_seed(seed, &test).await?;
    }
    Ok(())
}

/// The seed that the environment asks for.
pub(super) fn chosen_seed() -> Option<u64> {
    let text = env::var_os(SEED_VARIABLE).filter(|text| !text.is_empty())?;
    let Ok(seed) = text.to_string_lossy().trim().parse() else {
        panic!("{SEED_VARIABLE}={text:?} is not a seed: set it to a number, or unset it");
    };
    Some(seed)
}

async fn check_seed(seed: u64, test: &impl AsyncFn(&Network) -> Outcome) -> Result<(), Failure> {
    let network = Network::new(seed);
    tokio::select! {
        biased;
        () = network.world.failed() => {}
        outcome = test(&network) => outcome.unwrap_or_else(|error| network.world.fail(error)),
    }
    network.world.take_failure().map_or(Ok(()), Err)
}
