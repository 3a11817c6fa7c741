//! The time until a lease is granted when there are no voters to begin with. The gate checks that
//! tokens grow.

use std::time::{Duration, Instant};

use anyhow::Result;

use super::subject::Row;
use crate::deployment::Deployment;

const DEFAULT_GRACE: u64 = 60;
const MARGIN: Duration = Duration::from_secs(5);

pub(super) fn all_voters(mut deployment: Deployment) -> Result<Vec<Row>> {
    deployment.scale_up(7)?;
    let voters = deployment.voters()?;
    let time = crash(&mut deployment, &voters)?;
    Ok(vec![healed("all 5 voters of 7 pods are lost at once", time)])
}

pub(super) fn all_pods(mut deployment: Deployment) -> Result<Vec<Row>> {
    deployment.scale_up(3)?;
    let all = deployment.voters()?;
    let time = crash(&mut deployment, &all)?;
    Ok(vec![healed("all 3 pods are lost at once", time)])
}

/// `grace` is in seconds.
pub(super) fn only_voter(
    mut deployment: Deployment,
    replicas: usize,
    grace: Option<u64>,
) -> Result<Vec<Row>> {
    if let Some(grace) = grace {
        deployment.set_option("--store-grace", &format!("{grace}s"));
    }
    deployment.scale_up(replicas)?;
    let voter = deployment.voters()?;
    let time = crash(&mut deployment, &voter)?;
    let grace = grace.unwrap_or(DEFAULT_GRACE);
    let case = format!(
        "the voter of {replicas} {} crashes, grace {grace} s",
        if replicas == 1 { "pod" } else { "pods" }
    );
    Ok(vec![Row::times(case, vec![time], Some(Duration::from_secs(grace) + MARGIN))])
}

pub(super) fn start(mut deployment: Deployment, rounds: usize) -> Result<Vec<Row>> {
    let mut once = || {
        let start = Instant::now();
        deployment.scale_up(3)?;
        let time = deployment.holder()?.first_write - start;
        deployment.voters()?;
        deployment.scale_to_zero().map(|()| time)
    };
    let first = once()?;
    let later = (0..rounds).map(|_| once()).collect::<Result<_>>()?;
    Ok(vec![
        Row::times("first start of 3 pods", vec![first], Some(MARGIN)),
        Row::times("scaling from 0 to 3 pods", later, Some(MARGIN)),
    ])
}

/// Crashes the hosts of these pods, and starts as many new pods. Returns the time until the first
/// write of a new term.
fn crash(deployment: &mut Deployment, names: &[String]) -> Result<Duration> {
    let (before, replicas) = (deployment.holder()?, deployment.pods.len());
    let start = Instant::now();
    drop(deployment.cut_off(|pod| names.contains(&pod.name))?);
    deployment.scale_up(replicas)?;
    // A holder that is no voter goes on until its lease ends.
    let next = deployment.holder_other_than(Some(&before))?;
    deployment.voters()?;
    Ok(next.first_write - start)
}

fn healed(case: &str, time: Duration) -> Row {
    Row {
        target: Some(("heals, and tokens grow".to_owned(), true)),
        ..Row::times(case, vec![time], None)
    }
}
