//! Key/value state: writing this member's, and reading and following that of all members.

use std::sync::Arc;
use std::time::Duration;

use axum::body::Bytes;
use axum::extract::rejection::PathRejection;
use axum::extract::{FromRequest, Path, Request};
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse as _, Response};
use gossip::NodeId;
use gossip::state::{Batch, Change, FlushOutcome, MemberState, Status, Subscription, VALUE_MAX};
use http_body_util::{BodyExt as _, LengthLimitError, Limited};
use hyper::body::Body as _;
use serde::Deserialize;
use serde_json::json;
use tokio::sync::OwnedSemaphorePermit;
use tokio::time::timeout;

use super::json::Json;
use super::limits::Quota;
use super::parts::Parts;
use super::request::{Flag, Named, Params, REQUEST_MAX, in_time};
use super::watch::{Format, Watcher};
use crate::access::{ToRead, ToUse};
use crate::agent::Agent;
use crate::answer::{Problem, StateChange, StateSize, StateSizes, Written};
use crate::args::value::duration;
use crate::streamed_response;

/// The body, as a value. A large one counts against the caller's quota for as long as this lives.
pub(super) struct ValueBody(Bytes, Option<OwnedSemaphorePermit>);

impl<S: Send + Sync> FromRequest<S> for ValueBody {
    type Rejection = Problem;

    async fn from_request(request: Request, _: &S) -> Result<Self, Problem> {
        let too_large = || {
            let message =
                format!("the value has more than {VALUE_MAX} bytes: split it over several keys");
            Problem::new(StatusCode::PAYLOAD_TOO_LARGE, "invalid", message)
        };
        let len = request.body().size_hint();
        if len.lower() > VALUE_MAX as u64 {
            return Err(too_large());
        }
        let is_large = len.upper().is_none_or(|len| len > REQUEST_MAX as u64);
        let quota = request.extensions().get::<Arc<Quota>>().filter(|_| is_large);
        let permit = quota.map(|quota| quota.large_body()).transpose()?;
        match in_time(Limited::new(request.into_body(), VALUE_MAX).collect()).await? {
            Ok(body) => Ok(Self(body.to_bytes(), permit)),
            Err(error) if error.is::<LengthLimitError>() => Err(too_large()),
            Err(error) => Err(Problem::invalid(format!("the value cannot be read: {error}"))),
        }
    }
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct SetParams {
    ttl: Option<String>,
    /// How long to wait for other members to confirm the write.
    wait: Option<String>,
}

pub(super) async fn set(
    ToUse(agent): ToUse,
    Named(key): Named,
    Params(SetParams { ttl, wait }): Params<SetParams>,
    ValueBody(value, _permit): ValueBody,
) -> Result<Json<Written>, Problem> {
    let batch = match ttl.as_deref().map(duration) {
        None => Batch::new().set(key, value),
        Some(Ok(ttl)) => Batch::new().set_with_ttl(key, value, ttl),
        Some(Err(problem)) => return Err(Problem::invalid(format!("ttl: {problem}"))),
    };
    let wait = wait.as_deref().map(duration).transpose();
    let wait = wait.map_err(|problem| Problem::invalid(format!("wait: {problem}")))?;
    let mut written = write(&agent, batch).await?;
    if let Some(wait) = wait {
        let flushed = timeout(wait, agent.node().state().flush_with_outcome()).await;
        let outcome = flushed.map_err(|_| unconfirmed(wait))??;
        if outcome == FlushOutcome::PeersLost {
            return Err(peers_lost());
        }
        written.0.copied = Some(outcome == FlushOutcome::Copied);
    }
    Ok(written)
}

fn peers_lost() -> Problem {
    let message = "the key is set here, but has no copy, because this member's last peers were \
                   lost without leaving: set it again once a member has joined, or run `gossipd \
                   doctor`";
    Problem::new(StatusCode::GATEWAY_TIMEOUT, Problem::PEERS_LOST, message)
}

fn unconfirmed(wait: Duration) -> Problem {
    let message = format!(
        "the key is set here, but too few members have confirmed it within {wait:?}: wait longer, \
         or run `gossipd doctor`"
    );
    Problem::new(StatusCode::GATEWAY_TIMEOUT, Problem::LATE, message)
}

pub(super) async fn remove(
    ToUse(agent): ToUse,
    Named(key): Named,
) -> Result<Json<Written>, Problem> {
    write(&agent, Batch::new().remove(key)).await
}

async fn write(agent: &Agent, batch: Batch) -> Result<Json<Written>, Problem> {
    Ok(Json(Written { version: agent.node().state().write(batch).await?, copied: None }))
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct AllParams {
    #[serde(default)]
    watch: Flag,
    #[serde(default)]
    keepalive: Flag,
    prefix: Option<String>,
}

/// The size of each member's state, or with `watch` the stream of all changes.
pub(super) async fn all(
    ToRead(agent): ToRead,
    may_read_values: Result<ToUse, Problem>,
    Params(params): Params<AllParams>,
    watcher: Watcher,
) -> Result<Response, Problem> {
    let state = agent.node().state();
    if params.watch.0 {
        may_read_values?;
        let (changes, format) =
            (state.subscribe(params.prefix.unwrap_or_default()), watcher.format);
        return watcher.stream(params.keepalive.0, async move |out| {
            _ = follow(changes, format, Parts::new(out)).await;
        });
    }
    if params.prefix.is_some() {
        return Err(Problem::invalid(
            "prefix needs watch here: to list keys, get /v1/members/NAME/state?prefix=…",
        ));
    }
    require_caught_up(&agent).await?;
    let members =
        state.snapshot().iter().map(|(node, state)| StateSize::new(node, state)).collect();
    Ok(Json(StateSizes { members }).into_response())
}

async fn follow(mut changes: Subscription, format: Format, mut parts: Parts) -> Option<()> {
    let item = |change: StateChange| String::from_utf8_lossy(&format.item(&change)).into_owned();
    loop {
        match changes.next().await? {
            Change::Set { member: node, key, value, .. } => {
                parts
                    .push_entry(&key, &value, |entry| item(StateChange::Set { node, entry }))
                    .await?;
            }
            Change::Removed { member: node, key, .. } => {
                parts.push(&item(StateChange::Removed { node, key })).await?;
            }
            Change::Status { member: node, status, .. } => {
                parts.push(&item(StateChange::Status { node, status: status.to_string() })).await?;
            }
            _ => {}
        }
        parts.flush().await?;
    }
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct EntriesParams {
    #[serde(default)]
    prefix: String,
}

/// One member's keys and values, from one version.
pub(super) async fn entries(
    ToUse(agent): ToUse,
    Named(name): Named,
    Params(EntriesParams { prefix }): Params<EntriesParams>,
) -> Result<Response, Problem> {
    let (node, state) = state_of(&agent, &name).await?;
    Ok(streamed_response::open("application/json", async move |out| {
        _ = list(&node, &state, &prefix, Parts::new(out)).await;
    }))
}

async fn list(node: &NodeId, state: &MemberState, prefix: &str, mut parts: Parts) -> Option<()> {
    let (node, status, version) = (json!(node), state.status(), state.version());
    parts
        .push(&format!(r#"{{"node":{node},"status":"{status}","version":{version},"entries":["#))
        .await?;
    for (at, (key, value)) in state.with_prefix(prefix).enumerate() {
        parts.push(if at > 0 { "," } else { "" }).await?;
        parts
            .push_entry(key, value, |entry| serde_json::to_string(&entry).unwrap_or_default())
            .await?;
    }
    parts.push("]}").await?;
    parts.flush().await
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub(super) struct ValueParams {
    #[serde(default)]
    include_gone: Flag,
}

/// One value, as its bytes.
pub(super) async fn value(
    ToUse(agent): ToUse,
    Params(params): Params<ValueParams>,
    path: Result<Path<(String, String)>, PathRejection>,
) -> Result<Response, Problem> {
    /// Lends the value to the response, so that it is not copied for each reader.
    struct Lent(MemberState, String);

    impl AsRef<[u8]> for Lent {
        fn as_ref(&self) -> &[u8] {
            self.0.get(&self.1).unwrap_or_default()
        }
    }

    let Path((name, key)) = path.map_err(|rejection| Problem::invalid(rejection.body_text()))?;
    let (node, state) = state_of(&agent, &name).await?;
    let status = state.status().to_string();
    if state.get(&key).is_none() {
        return Err(Problem::not_found(format!(
            "{node} has no key {key:?} in this member's copy, which is {status}"
        )));
    }
    if state.status() == Status::Gone && !params.include_gone.0 {
        let message = format!(
            "the process of {node} that wrote the key {key:?} is gone, so the value may be out of \
             date: to read it all the same, add --include-gone, or ?include-gone"
        );
        return Err(Problem::new(StatusCode::GONE, "gone", message));
    }
    // Another member chose these bytes, so a browser must not take them for a page or a script.
    let headers = [
        (header::CONTENT_TYPE.as_str(), "application/octet-stream"),
        (header::X_CONTENT_TYPE_OPTIONS.as_str(), "nosniff"),
        (header::CACHE_CONTROL.as_str(), "no-store"),
        ("gossip-state-status", &status),
    ];
    Ok((headers, Bytes::from_owner(Lent(state, key))).into_response())
}

/// The state of a member, which is empty if the member is listed and has written none.
async fn state_of(agent: &Agent, name: &str) -> Result<(NodeId, MemberState), Problem> {
    let node = NodeId::new(name)
        .map_err(|error| Problem::invalid(format!("the name of the member: {error}")))?;
    // A copy without a version only shows that the state has not arrived.
    if let Some(state) = agent.node().state().of(&node).filter(|state| state.version() > 0) {
        return Ok((node, state));
    }
    if node != *agent.node().id() {
        require_caught_up(agent).await?;
    }
    // The copy may have arrived just before the node caught up.
    if let Some(state) = agent.node().state().of(&node) {
        return Ok((node, state));
    }
    match agent.node().member(&node).await? {
        Some(_) => Ok((node, MemberState::default())),
        None => Err(Problem::not_found(format!(
            "{node} is not a member, and has left no state: see `gossipd members`"
        ))),
    }
}

/// Until then, "there is none" might only mean that it has not arrived.
async fn require_caught_up(agent: &Agent) -> Result<(), Problem> {
    agent.require_ready().await?;
    // The answer is there at once, or not yet.
    Ok(timeout(Duration::ZERO, agent.node().state().caught_up())
        .await
        .map_err(|_| Problem::joining())??)
}
