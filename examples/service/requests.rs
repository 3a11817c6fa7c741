//! The service's requests. Any node accepts a key, and passes it on to the member that owns it.

use std::net::SocketAddr;
use std::time::Duration;

use anyhow::{Context as _, anyhow, ensure};
use gossip::pool::Peer;
use gossip::{Node, Pool};
use serde::{Deserialize, Serialize};

use crate::rpc;

/// How many members are tried for one key, and how long each may take.
const ATTEMPTS: usize = 3;
const ATTEMPT_TIMEOUT: Duration = Duration::from_millis(500);
const CLIENT_TIMEOUT: Duration = Duration::from_secs(3);

#[derive(Debug, Serialize, Deserialize)]
pub(crate) enum Request {
    /// From a client.
    Get { key: String },
    /// From the script that restarts the nodes.
    Check,
    /// From the operator who creates the ledger.
    ClusterId,
}

/// A request from the node that has routed the key. It is never passed on, because two nodes can
/// differ about the owner.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Forwarded {
    key: String,
}

pub(crate) async fn get(api: SocketAddr, key: String) -> anyhow::Result<String> {
    rpc::call(api, &Request::Get { key }, CLIENT_TIMEOUT).await
}

pub(crate) async fn check(api: SocketAddr) -> anyhow::Result<String> {
    rpc::call(api, &Request::Check, CLIENT_TIMEOUT).await
}

pub(crate) async fn cluster_id(api: SocketAddr) -> anyhow::Result<String> {
    rpc::call(api, &Request::ClusterId, CLIENT_TIMEOUT).await
}

pub(crate) async fn answer(pool: Pool, request: Request) -> anyhow::Result<String> {
    match request {
        Request::Get { key } => route(&pool, &key).await,
        Request::Check => check_voters(pool.node()).await,
        Request::ClusterId => Ok(pool.node().cluster_id().await?.0.to_string()),
    }
}

/// Your service's real work goes here. It must be safe to repeat on another member.
pub(crate) async fn serve(node: Node, Forwarded { key }: Forwarded) -> anyhow::Result<String> {
    Ok(format!("{key:?} is served by {}", node.id()))
}

/// A crashed member stays in the pool until it is detected, so a failed request goes to the next.
/// Routing needs no majority of the voters.
async fn route(pool: &Pool, key: &str) -> anyhow::Result<String> {
    let mut outcome = Err(anyhow!("no member is available"));
    for peer in pool.snapshot().replicas(key).take(ATTEMPTS) {
        outcome = forward(peer, key).await;
        if outcome.is_ok() {
            break;
        }
    }
    outcome
}

async fn forward(peer: &Peer, key: &str) -> anyhow::Result<String> {
    let addr = peer.value("forward").and_then(|addr| addr.parse().ok());
    let addr =
        addr.with_context(|| format!("{peer} has no valid address for forwarded requests"))?;
    rpc::call(addr, &Forwarded { key: key.to_owned() }, ATTEMPT_TIMEOUT).await
}

/// In a rolling restart, wait until this succeeds on the restarted node before you stop the next.
/// Being in quorum is not enough, because a voter that cannot vote is in quorum through the others.
async fn check_voters(node: &Node) -> anyhow::Result<String> {
    let health = node.voter_health().await?.context("this node does not know the voters yet")?;
    ensure!(health.all_well(), "{health}");
    Ok(health.to_string())
}
