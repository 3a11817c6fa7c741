//! Requests that change something, except leases. The outcome of what the voters decide is an
//! event.

use std::collections::BTreeSet;
use std::time::Duration;

use axum::http::{Method, StatusCode};
use gossip::Metadata;
use gossip::report::Report;
use serde::Deserialize;

use super::json::Json;
use super::request::{JsonBody, Named, Params, Text, positive_duration};
use crate::access::{ToManage, ToRead, ToUse};
use crate::agent::Agent;
use crate::answer::{Changed, Length, Problem, Seeds, Voters};
use crate::args::value::duration;

/// It has been asked for, and may take a while.
const ASKED: (StatusCode, Json<Changed>) = (StatusCode::ACCEPTED, Json(Changed { changed: true }));

/// The longest pause that a member can announce.
const PAUSE_MAX: Duration = Duration::from_hours(1);

type Done = Result<Json<Changed>, Problem>;
type Asked = Result<(StatusCode, Json<Changed>), Problem>;

/// The body is the value.
pub(super) async fn set_metadata(
    ToUse(agent): ToUse,
    Named(key): Named,
    Text(value): Text,
) -> Done {
    change(&agent, &key, Some(&value)).await
}

pub(super) async fn remove_metadata(ToUse(agent): ToUse, Named(key): Named) -> Done {
    change(&agent, &key, None).await
}

/// The parameters for readiness.
#[derive(Debug, Deserialize)]
pub(super) struct Readiness {
    /// How long it lasts.
    ttl: Option<String>,
}

/// Says that the member is ready for a limited time.
pub(super) async fn set_ready_for(
    ToUse(agent): ToUse,
    Params(Readiness { ttl }): Params<Readiness>,
) -> Done {
    let ttl = ttl.ok_or_else(|| {
        Problem::invalid("ttl is missing: add for instance ?ttl=10s, or use PUT for no limit")
    })?;
    Ok(Json(Changed { changed: agent.set_ready_for(positive_duration("ttl", &ttl)?).await? }))
}

/// `PUT` says that the member is ready, and `DELETE` that it is not.
pub(super) async fn set_ready(
    ToUse(agent): ToUse,
    method: Method,
    Params(Readiness { ttl }): Params<Readiness>,
) -> Done {
    if let Some(ttl) = ttl {
        return Err(Problem::invalid(format!("ttl: {method} takes no ttl={ttl}: use POST")));
    }
    change(&agent, Metadata::READY, (method == Method::DELETE).then_some("false")).await
}

/// `PUT` starts draining, and `DELETE` ends it.
pub(super) async fn set_draining(ToUse(agent): ToUse, method: Method) -> Done {
    change(&agent, Metadata::DRAINING, (method == Method::PUT).then_some("true")).await
}

async fn change(agent: &Agent, key: &str, value: Option<&str>) -> Done {
    Ok(Json(Changed { changed: agent.set_metadata(key, value).await? }))
}

pub(super) async fn forget(ToManage(agent): ToManage, Named(name): Named) -> Done {
    agent.refuse_if_leaving()?;
    agent.node().forget(name).await?;
    Ok(Json(Changed { changed: true }))
}

pub(super) async fn set_seeds(
    ToManage(agent): ToManage,
    JsonBody(Seeds { seeds }): JsonBody<Seeds>,
) -> Done {
    Ok(Json(Changed { changed: agent.set_seeds(seeds).await? }))
}

pub(super) async fn change_voters(
    ToManage(agent): ToManage,
    JsonBody(Voters { voters }): JsonBody<Voters>,
) -> Asked {
    agent.refuse_if_leaving()?;
    let mut named = BTreeSet::new();
    if let Some(twice) = voters.iter().find(|name| !named.insert(*name)) {
        return Err(Problem::invalid(format!(
            "voters: {twice:?} is named twice: name each voter once"
        )));
    }
    agent.node().change_voters(voters).await?;
    Ok(ASKED)
}

pub(super) async fn change_lease_length(
    ToManage(agent): ToManage,
    JsonBody(Length { length }): JsonBody<Length>,
) -> Asked {
    agent.refuse_if_leaving()?;
    agent.node().change_lease_length(duration(&length).map_err(Problem::invalid)?).await?;
    Ok(ASKED)
}

pub(super) async fn level(ToRead(agent): ToRead) -> Result<Json<Report>, Problem> {
    agent
        .node()
        .cluster_version()
        .await?
        .map(|level| Json(Report::level(&level)))
        .ok_or_else(Problem::no_voters)
}

pub(super) async fn raise_level(ToManage(agent): ToManage) -> Asked {
    agent.refuse_if_leaving()?;
    agent.node().raise_cluster_version().await?;
    Ok(ASKED)
}

pub(super) async fn pause(
    ToManage(agent): ToManage,
    JsonBody(Length { length }): JsonBody<Length>,
) -> Asked {
    agent.refuse_if_leaving()?;
    let longest = duration(&length).map_err(Problem::invalid)?;
    if longest > PAUSE_MAX {
        return Err(Problem::invalid(format!(
            "a pause of {longest:?} is above {PAUSE_MAX:?}: leave, and join again afterwards"
        )));
    }
    agent.node().announce_pause(longest).await?;
    Ok(ASKED)
}

pub(super) async fn resume(ToManage(agent): ToManage) -> Asked {
    agent.node().resume().await?;
    Ok(ASKED)
}

pub(super) async fn leave(ToManage(agent): ToManage) -> Asked {
    agent.leave();
    Ok(ASKED)
}
