//! `gossipd handover`

use std::time::Duration;

use axum::http::Method;
use tokio::time::sleep;

use super::Shell;
use super::outage::{self, Stakes};
use crate::answer::{Own, StateSizes};
use crate::failure::Failure;

/// The leases are running out while this command waits.
const POLL_INTERVAL: Duration = Duration::from_millis(10);

/// Asks the agent to hand over, and waits until the next one can be started.
pub(crate) async fn run(shell: &Shell) -> Result<(), Failure> {
    let uptime = async || {
        Ok::<_, Failure>(shell.agent().await?.get("/v1/self").await?.parse::<Own>()?.uptime)
    };
    let before = uptime().await?;
    let stakes = Stakes::read(shell).await?;
    if stakes.has_store {
        for lease in &stakes.leases {
            outage::warn(&format!(
                "An agent with --store cannot hand its leases over, so it ends the holder of the \
                 lease {:?}, as `gossipd leave` does.",
                lease.as_str()
            ));
        }
    }
    if has_state(shell).await {
        outage::warn(
            "A handover does not keep this member's keys in `gossipd state`: set them again.",
        );
    }
    let keeps_leases = !stakes.leases.is_empty() && !stakes.has_store;
    if keeps_leases {
        stakes.warn_of_majority("If the next agent does not start within the lease length");
    } else if !stakes.hands_vote_over {
        stakes.warn_of_majority("Until the next agent runs");
    }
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
    if keeps_leases {
        shell.explain(
            "The agent has stopped. Start the next one now, before the leases of this host expire.",
        );
    } else {
        shell.explain(
            "The agent had no leases to hand over, so it has left the cluster and stopped.",
        );
        stakes.explain_released_leases(shell);
    }
    shell.done(&answer)
}

/// Whether this member has set any keys, as far as the agent can tell now.
async fn has_state(shell: &Shell) -> bool {
    let ask = async {
        let mut agent = shell.agent().await?;
        let own: Own = agent.get("/v1/self").await?.parse()?;
        let StateSizes { members } = agent.get("/v1/state").await?.parse()?;
        Ok::<_, Failure>(members.iter().any(|of| of.node == own.node && of.keys > 0))
    };
    ask.await.unwrap_or(false)
}
