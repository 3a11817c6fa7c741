//! Members and suspicions.

use gossip::error::Stopped;
use gossip::member::HeldOpinion;
use gossip::report::Report;
use gossip::{Node, NodeId, Opinion};

use super::json::Json;
use super::request::{Params, metadata_filter};
use crate::access::ToRead;
use crate::answer::{Member, Members, Problem};

/// Up to this many members, all opinions are listed; beyond that only suspicions, of at most this
/// many members. The node does nothing else while it collects them.
const MATRIX_MAX: usize = 64;

/// `?usable`, and `meta.KEY=VALUE` any number of times.
pub(super) async fn members(
    ToRead(agent): ToRead,
    Params(params): Params<Vec<(String, String)>>,
) -> Result<Json<Members>, Problem> {
    // The whole list shows what this member knows, but `usable` is for routing.
    if params.iter().any(|(name, value)| name == "usable" && value != "false") {
        agent.require_ready().await?;
    }
    let (listed, exclusions) = (agent.node().members().await?, agent.exclusions().await?);
    let readings = agent.node().detectors().await?;
    let health = agent.node().member_health().await?;
    let mut levels = agent.node().suspicion_levels().await?;
    let fallback_addrs = agent.node().fallback_addrs().await?;
    let mut members = Vec::new();
    for member in &listed {
        let id = &member.record.identity.id;
        let level = match levels.remove(id) {
            // It may have been declared dead since it was listed.
            None => agent.node().suspicion_level(id).await?,
            level => level,
        };
        members.push(Member::new(
            member,
            &exclusions,
            readings.get(id),
            (health.get(id).copied(), level.into()),
            fallback_addrs.get(id).copied(),
        ));
    }
    for (name, value) in &params {
        match (metadata_filter(name, value)?, &**name, &**value) {
            (Some((key, value)), ..) => {
                members
                    .retain(|member| member.member.metadata.get(key).is_some_and(|is| is == value));
            }
            (None, "usable", "" | "true") => members.retain(|member| member.usable),
            _ => {
                let message = format!(
                    "there is no parameter {name}={value}: write usable, or meta.KEY=VALUE"
                );
                return Err(Problem::invalid(message));
            }
        }
    }
    members.sort_by(|a, b| NodeId::cmp(&a.member.node, &b.member.node));
    Ok(Json(Members { members }))
}

pub(super) async fn suspicions(ToRead(agent): ToRead) -> Result<Json<Report>, Problem> {
    Ok(Json(Report::suspicions(&opinions(agent.node()).await?)))
}

/// Who suspects whom.
async fn opinions(node: &Node) -> Result<Vec<HeldOpinion>, Stopped> {
    let members = node.members().await?;
    if members.len() <= MATRIX_MAX {
        return node.matrix().await;
    }
    let doubted = |member: &&gossip::Member| {
        member.accusers > 0 || member.opinion.is_some_and(|opinion| opinion != Opinion::Trust)
    };
    let mut opinions = Vec::new();
    for member in members.iter().filter(doubted).take(MATRIX_MAX) {
        let target = &member.record.identity.id;
        let said =
            node.suspicion(target).await?.into_iter().filter(|said| said.opinion != Opinion::Trust);
        opinions.extend(said.map(|said| HeldOpinion {
            observer: said.observer,
            target: target.clone(),
            opinion: said.opinion,
            phi: said.phi,
        }));
    }
    Ok(opinions)
}
