//! The external store: its status, and an operator's takeover.

use axum::http::StatusCode;

use super::json::Json;
use crate::access::{ToManage, ToRead};
use crate::answer::{Changed, Problem, Store};

pub(super) async fn status(ToRead(agent): ToRead) -> Result<Json<Store>, Problem> {
    let status = agent.node().store_status().await?;
    let status =
        status.ok_or_else(|| Problem::not_found("this member was started without --store"))?;
    Ok(Json(Store::new(agent.settings().value("store").unwrap_or_default(), &status)))
}

/// The outcome is an event.
pub(super) async fn take_over(
    ToManage(agent): ToManage,
) -> Result<(StatusCode, Json<Changed>), Problem> {
    agent.refuse_if_leaving()?;
    agent.node().force_takeover().await?;
    Ok((StatusCode::ACCEPTED, Json(Changed { changed: true })))
}
