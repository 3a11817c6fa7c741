//! This member's status, and what the voters have decided. Most answers are those of
//! `docs/reference/events.md`.

use gossip::error::Stopped;
use gossip::pool::Exclusion;
use gossip::report::{Report, View};
use gossip::voters::{QuorumStatus, VoterCondition};
use gossip::{Metadata, Node};

use super::json::Json;
use crate::access::ToRead;
use crate::agent::Agent;
use crate::answer::{Own, Problem};
use crate::settings::Settings;

pub(super) async fn own(ToRead(agent): ToRead) -> Result<Json<Own>, Problem> {
    let node = agent.node();
    let identity = node.identity().await?;
    let metadata = own_metadata(node).await?;
    let seconds = |[least, most]: [i64; 2]| [least as f64 / 1e6, most as f64 / 1e6];
    let ready = agent.is_ready().await?;
    Ok(Json(Own {
        cluster: agent.settings().value("cluster").unwrap_or_default().to_owned(),
        release: env!("CARGO_PKG_VERSION").to_owned(),
        pid: std::process::id(),
        incarnation: identity.incarnation,
        addr: node.addr(),
        addr_lost: is_lost(node.addr()),
        uptime: agent.started().elapsed().as_secs_f64(),
        ready,
        alone: ready && !node.has_joined(),
        cut_off: node.is_cut_off(),
        not_ready: !metadata.is_ready(),
        draining: metadata.is_draining(),
        partially_connected: own_exclusion(&agent).await? == Some(Exclusion::PartiallyConnected),
        leaving: agent.is_leaving(),
        standing: node.quorum_status().into(),
        quorum: has_quorum(&agent).await?,
        quorum_left: node.quorum_left().map(|left| left.as_secs_f64()),
        epoch: node.view().await?.map(|view| view.epoch()),
        storage: node.storage().into(),
        clock_ahead: node.clock().ahead().map(|ahead| seconds([ahead.at_least, ahead.at_most])),
        node: identity.id,
    }))
}

/// Whether the host no longer has the IP address of a bound socket, which itself shows no sign of
/// that.
fn is_lost(mut bound: std::net::SocketAddr) -> bool {
    bound.set_port(0);
    std::net::UdpSocket::bind(bound)
        .is_err_and(|error| error.kind() == std::io::ErrorKind::AddrNotAvailable)
}

pub(super) async fn own_metadata(node: &Node) -> Result<Metadata, Stopped> {
    Ok(node
        .member(node.id())
        .await?
        .map(|member| member.record.metadata.clone())
        .unwrap_or_default())
}

/// Why the member's own default pool keeps it out, if it does.
pub(super) async fn own_exclusion(agent: &Agent) -> Result<Option<Exclusion>, Stopped> {
    Ok(agent.exclusions().await?.remove(agent.node().id()))
}

/// Whether a lease could be granted here. In a large cluster, no majority vouches for a member
/// without a vote before it wants one.
pub(super) async fn has_quorum(agent: &Agent) -> Result<bool, Stopped> {
    let Some(votes) = agent.node().voter_health().await? else { return Ok(false) };
    let may = match agent.node().quorum_status() {
        QuorumStatus::Unvoted => {
            !votes.voters.contains(&(agent.node().id().clone(), VoterCondition::Healthy))
        }
        standing => standing == QuorumStatus::InQuorum,
    };
    Ok(may && votes.may_fail().is_some())
}

pub(super) async fn view(ToRead(agent): ToRead) -> Result<Json<View>, Problem> {
    agent.node().view().await?.map(|view| Json(View::from(&*view))).ok_or_else(Problem::no_voters)
}

pub(super) async fn votes(ToRead(agent): ToRead) -> Result<Json<Report>, Problem> {
    agent
        .node()
        .voter_health()
        .await?
        .map(|votes| Json(Report::votes(&votes)))
        .ok_or_else(Problem::no_voters)
}

pub(super) async fn keys(ToRead(agent): ToRead) -> Result<Json<Report>, Problem> {
    let keys = agent.node().keys().await?;
    let none = || {
        Problem::not_found(
            "this member has no keys, so anybody can read and forge: start it with --keys",
        )
    };
    keys.map(|keys| Json(Report::keys(&keys))).ok_or_else(none)
}

pub(super) async fn clocks(ToRead(agent): ToRead) -> Result<Json<Report>, Problem> {
    let clock = agent.node().clock();
    let members = clock.members().await?;
    Ok(Json(Report::clocks(&clock, &members)))
}

pub(super) async fn counters(ToRead(agent): ToRead) -> Result<Json<Report>, Problem> {
    Ok(Json(Report::counters(&agent.node().counters().await?)))
}

pub(super) async fn settings(ToRead(agent): ToRead) -> Result<Json<Settings>, Problem> {
    let mut settings = agent.current_settings().await;
    if let Some(view) = agent.node().view().await? {
        settings.replace_lease_length(view.lease_length());
    }
    Ok(Json(settings))
}
