//! Where to send work: the pool of usable members, the placement of a key on it, and the holder of
//! a lease.

use std::num::NonZeroUsize;
use std::time::Duration;

use axum::response::{IntoResponse as _, Response};
use gossip::Node;
use gossip::lease::LeaseName;
use gossip::pool::{self, Filter};
use serde::Deserialize;
use tokio::time::timeout;

use super::json::Json;
use super::request::{Flag, Named, Params, metadata_filter};
use super::watch::Watcher;
use crate::access::ToRead;
use crate::answer::{LeaseHolder, Peer, Peers, Problem};

type Pairs = Vec<(String, String)>;

/// `meta.KEY=VALUE` any number of times, `zone=ZONE`, `include-unready`; `watch` and `keepalive`.
pub(super) async fn pool(
    ToRead(agent): ToRead,
    Params(mut params): Params<Pairs>,
    watcher: Watcher,
) -> Result<Response, Problem> {
    let (watch, keepalive) =
        (take_flag(&mut params, "watch")?, take_flag(&mut params, "keepalive")?);
    let filter = filter(params, "watch, keepalive")?;
    agent.require_ready().await?;
    let pool = agent.pool().await?.clone();
    let mut members = pool.snapshot().select(&filter);
    if !watch {
        return Ok(Json(peers(agent.node(), members.iter())).into_response());
    }
    let format = watcher.format;
    // Each item is the whole pool, so a client that reconnects or reads slowly needs no earlier
    // one.
    watcher.stream(keepalive, async move |out| {
        // The pool of a stopped node is empty, but the other members are still there: the stream
        // ends without saying so.
        while pool.node().identity().await.is_ok() {
            out.send(format.item(&peers(pool.node(), members.iter()))).await;
            let changed = pool.wait_for(|all| all.select(&filter).as_slice() != members.as_slice());
            let Ok(all) = changed.await else { return };
            members = all.select(&filter);
        }
    })
}

/// `key=KEY`, `replicas=COUNT`, `across-zones`, and the filter of [`pool()`].
pub(super) async fn placement(
    ToRead(agent): ToRead,
    Params(mut params): Params<Pairs>,
) -> Result<Json<Peers>, Problem> {
    let key = take(&mut params, "key")?
        .ok_or_else(|| Problem::invalid("the parameter key is missing: write ?key=KEY"))?;
    let count = take(&mut params, "replicas")?.map_or(Ok(NonZeroUsize::MIN), |count| {
        count.parse().map_err(|_| {
            Problem::invalid(format!("replicas is {count:?}: write a whole number from 1"))
        })
    })?;
    let across_zones = take_flag(&mut params, "across-zones")?;
    let filter = filter(params, "key=KEY, replicas=COUNT, across-zones")?;
    agent.require_ready().await?;
    let members = agent.pool().await?.snapshot().select(&filter);
    Ok(Json(if across_zones {
        peers(agent.node(), members.replicas_across_zones(key).take(count.get()))
    } else {
        peers(agent.node(), members.replicas(key).take(count.get()))
    }))
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct HolderParams {
    #[serde(default)]
    watch: Flag,
    #[serde(default)]
    keepalive: Flag,
}

pub(super) async fn holder(
    ToRead(agent): ToRead,
    Named(name): Named,
    Params(params): Params<HolderParams>,
    watcher: Watcher,
) -> Result<Response, Problem> {
    let lease = LeaseName::new(&name)
        .map_err(|error| Problem::invalid(format!("the name of the lease: {error}")))?;
    agent.require_joined().await?;
    let describe = move |holder: Option<gossip::lease::Holder>, unknown| LeaseHolder {
        lease: lease.clone(),
        holder: holder.map(Into::into),
        unknown,
    };
    if !params.watch.0 {
        agent.require_current_view().await?;
        let holder = agent.node().holder(&name).await?;
        agent.require_current_view().await?;
        return Ok(Json(describe(holder, false)).into_response());
    }
    let (mut holders, format) = (agent.node().watch_holder(&name).await?, watcher.format);
    watcher.stream(params.keepalive.0, async move |out| {
        let mut sent = None;
        while !matches!(timeout(CONTACT_CHECK_PERIOD, holders.next()).await, Ok(Err(_))) {
            let unknown = !agent.node().has_current_view();
            let latest = (holders.current().filter(|_| !unknown), unknown);
            if sent.as_ref() == Some(&latest) {
                continue;
            }
            // A stopped node knows no holder, which does not mean that the lease is free.
            if agent.node().identity().await.is_err() {
                return;
            }
            out.send(format.item(&describe(latest.0.clone(), unknown))).await;
            sent = Some(latest);
        }
    })
}

/// How often a watch on a holder looks whether the view is current, which no event reports.
const CONTACT_CHECK_PERIOD: Duration = Duration::from_millis(250);

fn peers<'a>(node: &Node, peers: impl Iterator<Item = &'a pool::Peer>) -> Peers {
    let members: Vec<Peer> = peers.map(Peer::from).collect();
    Peers { rank: members.iter().position(|peer| peer.node == *node.id()), members }
}

/// Reads the parameters that are left. `others` names those that the route has taken before.
fn filter(mut params: Pairs, others: &str) -> Result<Filter, Problem> {
    let mut filter = Filter::default();
    if take_flag(&mut params, "include-unready")? {
        filter = filter.include_unready();
    }
    if let Some(zone) = take(&mut params, "zone")? {
        filter = filter.in_zone(zone);
    }
    for (name, value) in params {
        let Some((key, value)) = metadata_filter(&name, &value)? else {
            let known = "meta.KEY=VALUE, zone=ZONE, include-unready";
            return Err(Problem::invalid(format!(
                "there is no parameter {name:?}: write {known}, {others}"
            )));
        };
        filter = filter.with(key, value);
    }
    filter
        .check()
        .map_err(|error| Problem::invalid(format!("no member can match the filter: {error}")))?;
    Ok(filter)
}

fn take(params: &mut Pairs, name: &str) -> Result<Option<String>, Problem> {
    let mut values = params.extract_if(.., |(given, _)| given == name).map(|(_, value)| value);
    match (values.next(), values.next()) {
        (value, None) => Ok(value),
        _ => Err(Problem::invalid(format!("the parameter {name} is given twice: give it once"))),
    }
}

fn take_flag(params: &mut Pairs, name: &str) -> Result<bool, Problem> {
    let flag = take(params, name)?.map_or(Ok(Flag(false)), |value| value.parse());
    flag.map(|flag| flag.0).map_err(|problem| Problem::invalid(format!("{name}: {problem}")))
}
