//! Whatever changes something, except leases. The outcome of what the voters decide is an event.

use std::collections::BTreeSet;
use std::time::Duration;

use axum::http::StatusCode;
use axum::routing::{get, post, put};
use axum::{Json, Router};
use gossip::report::Report;

use super::request::{JsonBody, Named, Text};
use crate::access::{AppState, ToManage, ToRead, ToUse};
use crate::answer::{Changed, Length, Problem, Voters};
use crate::args::value::duration;

/// It has been asked for, and may take a while.
const ASKED: (StatusCode, Json<Changed>) = (StatusCode::ACCEPTED, Json(Changed { changed: true }));

/// The longest pause that a member can announce.
const PAUSE_MAX: Duration = Duration::from_secs(3600);

type Asked = Result<(StatusCode, Json<Changed>), Problem>;

pub(super) fn routes() -> Router<AppState> {
    Router::new()
        .route("/v1/metadata/{key}", put(set_metadata).delete(remove_metadata))
        .route("/v1/voters", put(change_voters))
        .route("/v1/lease-length", put(change_lease_length))
        .route("/v1/level", get(level).put(raise_level))
        .route("/v1/pause", post(pause).delete(resume))
        .route("/v1/leave", post(leave))
}

/// The body is the value.
async fn set_metadata(
    ToUse(agent): ToUse,
    Named(key): Named,
    Text(value): Text,
) -> Result<Json<Changed>, Problem> {
    agent.refuse_if_leaving()?;
    Ok(Json(Changed { changed: agent.node().set_metadata(key, value).await? }))
}

async fn remove_metadata(ToUse(agent): ToUse, Named(key): Named) -> Result<Json<Changed>, Problem> {
    agent.refuse_if_leaving()?;
    Ok(Json(Changed { changed: agent.node().remove_metadata(key).await? }))
}

async fn change_voters(ToManage(agent): ToManage, JsonBody(Voters { voters }): JsonBody<Voters>) -> Asked {
    agent.refuse_if_leaving()?;
    let mut named = BTreeSet::new();
    if let Some(twice) = voters.iter().find(|name| !named.insert(*name)) {
        return Err(Problem::invalid(format!("voters: {twice:?} is named twice: name each voter once")));
    }
    agent.node().change_voters(voters).await?;
    Ok(ASKED)
}

async fn change_lease_length(
    ToManage(agent): ToManage,
    JsonBody(Length { length }): JsonBody<Length>,
) -> Asked {
    agent.refuse_if_leaving()?;
    agent.node().change_lease_length(duration(&length).map_err(Problem::invalid)?).await?;
    Ok(ASKED)
}

async fn level(ToRead(agent): ToRead) -> Result<Json<Report>, Problem> {
    agent.node().level().await?.map(|level| Json(Report::level(&level))).ok_or_else(Problem::no_voters)
}

async fn raise_level(ToManage(agent): ToManage) -> Asked {
    agent.refuse_if_leaving()?;
    agent.node().raise_level().await?;
    Ok(ASKED)
}

async fn pause(ToManage(agent): ToManage, JsonBody(Length { length }): JsonBody<Length>) -> Asked {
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

async fn resume(ToManage(agent): ToManage) -> Asked {
    agent.node().resume().await?;
    Ok(ASKED)
}

async fn leave(ToManage(agent): ToManage) -> Asked {
    agent.leave();
    Ok(ASKED)
}
