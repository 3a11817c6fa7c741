//! `gossipd handover`

use std::time::Duration;

use axum::http::Method;
use tokio::time::sleep;

use super::Shell;
use crate::answer::{Leases, Own};
use crate::failure::Failure;

/// The leases are running out while this command waits.
const POLL_INTERVAL: Duration = Duration::from_millis(10);

/// Asks the agent to hand over, and waits until the next one can be started.
pub(crate) async fn run(shell: &Shell) -> Result<(), Failure> {
    let uptime = async || {
        Ok::<_, Failure>(shell.agent().await?.get("/v1/self").await?.parse::<Own>()?.uptime)
    };
    let before = uptime().await?;
    let Leases { leases, .. } = shell.agent().await?.get("/v1/leases").await?.parse()?;
    let answer = shell.agent().await?.call(Method::POST, "/v1/handover", None::<&()>).await?;
    loop {
        match uptime().await {
            Err(Failure::NoAgent { .. }) => break,
            // A supervisor has started the next agent already.
            Ok(uptime) if uptime < before => break,
            Err(Failure::Refused(problem)) if problem.error == "starting" => break,
            Ok(_) | Err(Failure::Refused(_) | Failure::Disconnected { .. }) => {
                sleep(POLL_INTERVAL).await;
            }
            Err(failure) => return Err(failure),
        }
    }
    shell.explain(if leases.iter().any(|lease| lease.held_here) {
        "The agent has stopped. Start the next one now, before the leases of this host expire."
    } else {
        "The agent held no leases to hand over, so it has left the cluster and stopped."
    });
    shell.done(&answer)
}
