//! Metrics and health probes.
//!
//! No probe fails for a lost majority unless it asks for `?quorum`: restarts would take away the
//! voters that are left.

use axum::http::{StatusCode, header};
use axum::response::IntoResponse;
use gossip::voters::{QuorumStatus, StorageState, VoterCondition};
use serde::Deserialize;

use super::request::{Flag, Params};
use super::status::{has_quorum, own_exclusion, own_metadata};
use crate::access::ToProbe;
use crate::answer::{Exclusion, Problem};

pub(super) async fn metrics(ToProbe(agent): ToProbe) -> Result<impl IntoResponse, Problem> {
    let metrics = agent.node().metrics().await?.to_string();
    Ok(([(header::CONTENT_TYPE, "text/plain; version=0.0.4; charset=utf-8")], metrics))
}

/// Fails when the thread of the member has not answered for some seconds: only a restart helps
/// then.
pub(super) async fn live(agent: Result<ToProbe, Problem>) -> Result<&'static str, Problem> {
    // A member that waits for DNS is healthy.
    let Ok(ToProbe(agent)) = agent else { return Ok("starting\n") };
    if agent.liveness().check(agent.node()).await {
        return Ok("alive\n");
    }
    let message = "the member does not answer: restart its process";
    Err(Problem::new(StatusCode::SERVICE_UNAVAILABLE, "stuck", message))
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Demands {
    /// Also whether leases can be held here. It makes a rolling update stop one voter at a time. It
    /// ignores draining and readiness: a drained voter still votes, and must not hold up the
    /// update.
    #[serde(default)]
    quorum: Flag,
}

pub(super) async fn ready(
    ToProbe(agent): ToProbe,
    Params(demands): Params<Demands>,
) -> Result<&'static str, Problem> {
    let node = agent.node();
    agent.refuse_if_leaving()?;
    let not =
        |word, message: &str| Err(Problem::new(StatusCode::SERVICE_UNAVAILABLE, word, message));
    // A member whose voters are lost has nobody to catch up with, and its application need not wait
    // for the takeover.
    if !agent.is_ready().await?
        && !node.store_status().await?.is_some_and(|store| store.voters_lost)
    {
        return Err(Problem::joining());
    }
    if node.quorum_status() == QuorumStatus::Evicted {
        return not("evicted", "this member was declared dead, and is coming back");
    }
    if demands.quorum.0 {
        if node.storage() == StorageState::Failed {
            return not("storage", "the data directory cannot be written: the log says why");
        }
        let lost = (node.id().clone(), VoterCondition::DiskLost);
        if node.voter_health().await?.is_some_and(|votes| votes.voters.contains(&lost)) {
            return not(
                "storage",
                "this disk has no vote yet: give `gossipd voters` the names of all voters",
            );
        }
        if !has_quorum(&agent).await? {
            let has_voters = node.view().await?.is_some();
            return not(
                "isolated",
                if has_voters {
                    "no majority of the voters is in reach"
                } else {
                    "there are no voters, so no majority is in reach"
                },
            );
        }
    } else {
        if let Some(exclusion) = own_exclusion(&agent).await? {
            let explanation = Exclusion::from(exclusion).explanation();
            return not(exclusion.reason(), &format!("this member is in no pool: {explanation}"));
        }
        let metadata = own_metadata(node).await?;
        if metadata.is_draining() {
            return not("draining", "this member is draining: `gossipd undrain` ends that");
        }
        if !metadata.is_ready() {
            return not(
                "not_ready",
                "this member is not ready for work: `gossipd set-ready true` changes that",
            );
        }
    }
    Ok("ready\n")
}
