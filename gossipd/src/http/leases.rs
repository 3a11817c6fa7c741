//! Leases: who holds them, and holding them.

use std::time::Duration;

use axum::http::{HeaderMap, StatusCode};
use axum::response::Response;
use gossip::lease::{Epoch, LeaseName};
use gossip::voters::View;
use serde::Deserialize;
use tokio::task::spawn_blocking;
use tokio::time::timeout;

use super::json::Json;
use super::request::{Flag, Named, Params, positive_duration};
use crate::access::{ToManage, ToRead, ToUse};
use crate::agent::Agent;
use crate::answer::{Changed, Lease, Leases, Problem, Released};
use crate::args::value::duration;
use crate::cgroup::{self, Cgroup};
use crate::client_leases::Stream;
use crate::streamed_response;

/// The longest id of a holder.
const ID_MAX: usize = 64;
const LINES: &str = "application/x-ndjson";

pub(super) async fn leases(ToRead(agent): ToRead) -> Result<Json<Leases>, Problem> {
    let awaited_here = agent.client_leases().awaited();
    let last_known = !agent.node().has_current_view();
    let Some(view) = agent.node().view().await? else {
        return Ok(Json(Leases { leases: Vec::new(), last_known, length: None, awaited_here }));
    };
    let mut leases = Vec::new();
    for (name, ..) in view.leases() {
        leases.extend(describe_unless_ended(&agent, &view, name).await?);
    }
    agent.client_leases().refuse_if_handing_over()?;
    Ok(Json(Leases {
        leases,
        last_known,
        length: Some(view.lease_length().as_secs_f64()),
        awaited_here,
    }))
}

/// The parameters for reading a lease.
#[derive(Debug, Deserialize)]
pub(super) struct Check {
    /// The token of the client's own grant. Only a request with it feeds the watchdog, so that a
    /// monitor keeps no hung holder alive.
    token: Option<Epoch>,
}

pub(super) async fn lease(
    ToRead(agent): ToRead,
    may_hold: Result<ToUse, Problem>,
    Named(name): Named,
    Params(check): Params<Check>,
) -> Result<Json<Lease>, Problem> {
    let name = parse(&name)?;
    if let Some(token) = check.token {
        may_hold?;
        if let Some(hold) = agent.client_leases().get(&name).filter(|hold| hold.token() == token) {
            hold.feed_watchdog();
        }
    }
    let is_current = agent.require_current_view().await;
    let lease = match agent.node().view().await? {
        Some(view) => describe_unless_ended(&agent, &view, &name).await?,
        None => None,
    };
    agent.client_leases().refuse_if_handing_over()?;
    // A client's own grant has ended if this member does not know of it.
    if lease.is_none() && check.token.is_none() {
        is_current?;
    }
    lease.map(Json).ok_or_else(|| not_held(&name))
}

/// A member that is cut off does not learn the view in which its own lease has ended.
async fn describe_unless_ended(
    agent: &Agent,
    view: &View,
    name: &LeaseName,
) -> Result<Option<Lease>, Problem> {
    let Some(lease) = describe(agent, view, name) else { return Ok(None) };
    if lease.held_here {
        return Ok(Some(lease));
    }
    Ok(match agent.node().holder(name.as_str()).await? {
        None if lease.owner == *agent.node().id() => None,
        holder => {
            let ended = holder.is_some_and(|it| it.token == lease.token && it.has_ended);
            Some(Lease { ended, ..lease })
        }
    })
}

fn describe(agent: &Agent, view: &View, name: &LeaseName) -> Option<Lease> {
    let (holder, token) = view.holder(name)?;
    let hold = agent.client_leases().get(name).filter(|hold| hold.token() == token);
    let recalled =
        hold.as_ref().is_some_and(|hold| hold.is_recalled() || hold.has_watchdog_expired());
    let good_for =
        hold.and_then(|hold| hold.promise()).map(|(good_for, _)| good_for.as_micros() as f64 / 1e6);
    Some(Lease {
        lease: name.clone(),
        owner: holder.id.clone(),
        token,
        genesis: view.cluster_id().to_string(),
        held_here: good_for.is_some(),
        good_for,
        recalled,
        ended: false,
    })
}

/// The parameters for acquiring, resuming and releasing a lease.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Ask {
    /// A secret that identifies the holder.
    id: Option<String>,
    /// How long to wait for others.
    wait: Option<String>,
    /// Whether the client reads renewals.
    #[serde(default)]
    renewals: Flag,
    /// How often the client checks the lease, at least.
    watchdog: Option<String>,
}

impl Ask {
    fn wait(&self) -> Result<Option<Duration>, Problem> {
        let read = |wait: &String| {
            duration(wait).map_err(|problem| Problem::invalid(format!("wait: {problem}")))
        };
        self.wait.as_ref().map(read).transpose()
    }

    fn watchdog(&self) -> Result<Option<Duration>, Problem> {
        self.watchdog.as_ref().map(|text| positive_duration("watchdog", text)).transpose()
    }
}

/// Answers once the lease is granted. It is held until the connection ends.
pub(super) async fn hold(
    ToUse(agent): ToUse,
    Named(name): Named,
    Params(ask): Params<Ask>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let (name, wait, watchdog) = (parse(&name)?, ask.wait()?, ask.watchdog()?);
    if ask.id.as_ref().is_some_and(|id| id.is_empty() || id.len() > ID_MAX) {
        return Err(Problem::invalid(format!(
            "id: choose a word of 1 to {ID_MAX} bytes that nobody else knows"
        )));
    }
    let cgroup = cgroup_of(&headers).await?;
    let granted = tokio::select! {
        biased;
        () = agent.left() => return Err(Problem::leaving()),
        granted = agent.client_leases().acquire(agent.node(), &name, wait, watchdog) => granted?,
    };
    // The client may have been moved to another group while it waited.
    let (renewals, cgroup) = (ask.renewals.0, cgroup.filter(|cgroup| !cgroup.is_empty()));
    Ok(streamed_response::open(LINES, |out| {
        agent.client_leases().serve(
            agent.node(),
            granted,
            ask.id,
            Some(Stream { out, renewals, cgroup }),
        )
    }))
}

/// Continues a lease on this connection, after the holder's previous one has ended. It never
/// acquires one.
pub(super) async fn resume(
    ToUse(agent): ToUse,
    Named(name): Named,
    Params(ask): Params<Ask>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let (name, watchdog) = (parse(&name)?, ask.watchdog()?);
    let id = ask.id.ok_or_else(|| {
        Problem::invalid("id is missing: give the one with which the lease was acquired")
    })?;
    let cgroup = cgroup_of(&headers).await?;
    agent.client_leases().refuse_if_handing_over()?;
    let hold = agent.client_leases().get(&name).filter(|hold| hold.id() == Some(&id));
    let hold = hold.ok_or_else(|| {
        Problem::not_found(format!("lease \"{name}\" is not held here with this id"))
    })?;
    if let Some(watchdog) = watchdog
        && hold.watchdog_period() != Some(watchdog)
    {
        return Err(Problem::invalid(format!(
            "watchdog: lease \"{name}\" has no watchdog of {watchdog:?}: give the one with which \
             it was acquired"
        )));
    }
    let renewals = ask.renewals.0;
    Ok(streamed_response::open(LINES, async move |out| {
        hold.resume(Stream { out, renewals, cgroup }).await;
    }))
}

/// Asks the agent to end, and to leave its leases for the next one.
pub(super) async fn hand_over(
    ToManage(agent): ToManage,
) -> Result<(StatusCode, Json<Changed>), Problem> {
    if !cfg!(target_os = "linux") {
        let message =
            "a handover needs the clocks of Linux: use `gossipd leave`, and start the agent again";
        return Err(Problem::new(StatusCode::NOT_IMPLEMENTED, "unsupported", message));
    }
    agent.refuse_if_leaving()?;
    agent.client_leases().request_handover();
    Ok((StatusCode::ACCEPTED, Json(Changed { changed: true })))
}

/// With the id of the holder, gives the lease back. Without one, asks the holder to do so, and
/// waits until it has.
pub(super) async fn give_back(
    ToUse(agent): ToUse,
    Named(name): Named,
    Params(ask): Params<Ask>,
) -> Result<(StatusCode, Json<Released>), Problem> {
    let (name, wait) = (parse(&name)?, ask.wait()?);
    let answer = |released| {
        let status = if released { StatusCode::OK } else { StatusCode::ACCEPTED };
        Ok((status, Json(Released { released })))
    };
    agent.client_leases().refuse_if_handing_over()?;
    let hold = agent.client_leases().get(&name);
    if let Some(id) = &ask.id {
        if let Some(hold) = hold.filter(|hold| hold.id() == Some(id)) {
            hold.finish();
            hold.over().await;
        }
        // If it is another's by now, the one with this id is over.
        return answer(true);
    }
    let Some(hold) = hold else {
        let is_current = agent.require_current_view().await;
        let view = agent.node().view().await?;
        let Some((holder, _)) = view.as_ref().and_then(|view| view.holder(&name)) else {
            is_current?;
            return Err(not_held(&name));
        };
        let message = format!("lease \"{name}\" is held on {}: ask the agent there", holder.id);
        return Err(Problem::new(StatusCode::CONFLICT, "elsewhere", message));
    };
    hold.recall();
    let released = timeout(wait.unwrap_or(Duration::MAX), hold.over()).await.is_ok();
    // After a handover the hold is over here, but its command may still run.
    agent.client_leases().refuse_if_handing_over()?;
    answer(released)
}

/// The cgroup that a client has named, if this agent can see it. It is a header, because earlier
/// agents refuse unknown parameters.
async fn cgroup_of(headers: &HeaderMap) -> Result<Option<Cgroup>, Problem> {
    let Some(value) = headers.get(cgroup::HEADER) else { return Ok(None) };
    let inode = value.to_str().ok().and_then(|text| text.parse().ok()).ok_or_else(|| {
        Problem::invalid(format!(
            "Gossip-Cgroup: {value:?} is not the inode number of a cgroup's directory"
        ))
    })?;
    Ok(spawn_blocking(move || Cgroup::find(inode)).await.ok().flatten())
}

fn parse(name: &str) -> Result<LeaseName, Problem> {
    LeaseName::new(name)
        .map_err(|error| Problem::invalid(format!("the name of the lease: {error}")))
}

fn not_held(name: &LeaseName) -> Problem {
    Problem::not_found(format!("nobody holds lease \"{name}\""))
}
