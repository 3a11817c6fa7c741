//! Leases: who holds them, and holding them.

use std::time::Duration;

use axum::Json;
use axum::http::StatusCode;
use axum::response::Response;
use gossip::{LeaseName, View};
use serde::Deserialize;
use tokio::time::timeout;

use super::request::{Flag, Named, Params};
use crate::access::{ToRead, ToUse};
use crate::agent::Agent;
use crate::answer::{Lease, Leases, Problem, Released};
use crate::args::value::duration;
use crate::holds::{self, Holder};
use crate::stream;

/// The longest word by which a program can call itself.
const ID_MAX: usize = 64;

pub(super) async fn leases(ToRead(agent): ToRead) -> Result<Json<Leases>, Problem> {
    let Some(view) = agent.node().view().await? else {
        return Ok(Json(Leases { leases: Vec::new(), length: None }));
    };
    let leases = view.leases.keys().filter_map(|name| describe(&agent, &view, name)).collect();
    Ok(Json(Leases { leases, length: Some(holds::length(&view).as_secs_f64()) }))
}

pub(super) async fn lease(ToRead(agent): ToRead, Named(name): Named) -> Result<Json<Lease>, Problem> {
    let name = parse(&name)?;
    let view = agent.node().view().await?;
    view.and_then(|view| describe(&agent, &view, &name)).map(Json).ok_or_else(|| nobody(&name))
}

fn describe(agent: &Agent, view: &View, name: &LeaseName) -> Option<Lease> {
    let grant = view.leases.get(name)?;
    let hold = agent.holds().get(name).filter(|hold| hold.token() == grant.token);
    let recalled = hold.as_ref().is_some_and(|hold| hold.is_recalled());
    let good_for =
        hold.and_then(|hold| hold.promise()).map(|(good_for, _)| good_for.as_micros() as f64 / 1e6);
    Some(Lease {
        lease: name.clone(),
        owner: grant.owner.id.clone(),
        token: grant.token,
        genesis: view.genesis.to_string(),
        held_here: good_for.is_some(),
        good_for,
        recalled,
    })
}

/// How a lease is asked for, or given back.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Ask {
    /// What the program calls itself.
    id: Option<String>,
    /// How long to wait for others.
    wait: Option<String>,
    /// Whether the program reads how the lease is renewed.
    #[serde(default)]
    renewals: Flag,
}

impl Ask {
    fn wait(&self) -> Result<Option<Duration>, Problem> {
        let read =
            |wait: &String| duration(wait).map_err(|problem| Problem::invalid(format!("wait: {problem}")));
        self.wait.as_ref().map(read).transpose()
    }
}

/// Answers once the lease is granted. It is held until the connection ends.
pub(super) async fn hold(
    ToUse(agent): ToUse,
    Named(name): Named,
    Params(ask): Params<Ask>,
) -> Result<Response, Problem> {
    let (name, wait) = (parse(&name)?, ask.wait()?);
    if ask.id.as_ref().is_some_and(|id| id.is_empty() || id.len() > ID_MAX) {
        return Err(Problem::invalid(format!(
            "id: choose a word of 1 to {ID_MAX} bytes that nobody else knows"
        )));
    }
    let granted = agent.holds().ask(&agent, name, wait).await?;
    let holder = Holder { id: ask.id, reads_renewals: ask.renewals.0 };
    let serving = agent.clone();
    Ok(stream::open("application/x-ndjson", |out| granted.serve(serving, holder, out)))
}

/// With the id of the holder, gives the lease back. Without one, asks the holder to do so, and waits until it has.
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
    let hold = agent.holds().get(&name);
    if let Some(id) = &ask.id {
        if let Some(hold) = hold.filter(|hold| hold.finish(id)) {
            hold.over().await;
        }
        // If it is another's by now, the one with this id is over.
        return answer(true);
    }
    let Some(hold) = hold else {
        let view = agent.node().view().await?;
        let grant = view.as_ref().and_then(|view| view.leases.get(&name)).ok_or_else(|| nobody(&name))?;
        let message = format!("lease \"{name}\" is held on {}: ask the agent there", grant.owner.id);
        return Err(Problem::new(StatusCode::CONFLICT, "elsewhere", message));
    };
    hold.recall();
    answer(timeout(wait.unwrap_or(Duration::MAX), hold.over()).await.is_ok())
}

fn parse(name: &str) -> Result<LeaseName, Problem> {
    LeaseName::new(name).map_err(|error| Problem::invalid(format!("the name of the lease: {error}")))
}

fn nobody(name: &LeaseName) -> Problem {
    Problem::not_found(format!("nobody holds lease \"{name}\""))
}

/// Waits until nobody here works under a lease any more. The agent calls this before it leaves the cluster, once
/// [`Agent::left`] has told everybody that it is going to.
pub(crate) async fn ended(agent: &Agent) {
    agent.holds().end().await;
}
