//! The time from when the holder's host goes silent to the first write of the next holder.

use std::thread::sleep;
use std::time::{Duration, Instant};

use anyhow::Result;

use super::subject::Row;
use crate::deployment::Deployment;

const CASE: &str = "the holder's host goes silent, 3 pods";
/// The time for all rounds of another system. Those with long leases get fewer rounds.
const PEER_TIME: Duration = Duration::from_mins(4);

pub(super) fn ours(mut deployment: Deployment, rounds: usize) -> Result<Vec<Row>> {
    let mut times = Vec::new();
    for round in 0..rounds {
        deployment.scale_up(3)?;
        deployment.voters()?;
        times.push(once(&mut deployment, Duration::from_secs(1), round, rounds)?);
    }
    Ok(vec![Row::times(CASE, times, Some(Duration::from_millis(1500)))])
}

pub(super) fn peer(mut deployment: Deployment, rounds: usize, ttl: Duration) -> Result<Vec<Row>> {
    let rounds = rounds.min(PEER_TIME.div_duration_f64(ttl + Duration::from_secs(5)) as usize);
    let mut times = Vec::new();
    for round in 0..rounds {
        deployment.scale_up(3)?;
        times.push(once(&mut deployment, ttl, round, rounds)?);
    }
    Ok(vec![Row::times(CASE, times, None)])
}

/// The rounds spread the failure evenly over the first `ttl` after the grant, so that they meet
/// every phase of the renewals.
fn once(
    deployment: &mut Deployment,
    ttl: Duration,
    round: usize,
    rounds: usize,
) -> Result<Duration> {
    deployment.holder()?;
    sleep(ttl.mul_f64((round as f64 + 0.5) / rounds as f64));
    let holder = deployment.holder()?;
    let start = Instant::now();
    // It keeps running, so that the gate sees whether it stops writing in time.
    let _silent = deployment.cut_off(|pod| pod.name == holder.pod)?;
    Ok(deployment.holder()?.first_write - start)
}
