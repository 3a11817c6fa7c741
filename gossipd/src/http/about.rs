//! Everything about one node: who suspects it and since when, what was decided, how it can be
//! reached.

use std::collections::BTreeMap;
use std::sync::Arc;

use gossip::report::{self, Report};
use gossip::voters::View;
use gossip::{Incarnation, NodeId, Status, Suspicion, Verdict};

use super::json::Json;
use super::request::Named;
use crate::access::{ToRead, ToUse};
use crate::answer::{About, DescribedEvent, Member, ObserverOpinion, Problem, finite_phi};
use crate::event_log::Entry;

/// The largest number of events in an answer.
const EVENTS_MAX: usize = 40;

pub(super) async fn about(
    ToRead(agent): ToRead,
    to_use: Result<ToUse, Problem>,
    Named(name): Named,
) -> Result<Json<About>, Problem> {
    let id = NodeId::new(&name).map_err(|error| Problem::invalid(error.to_string()))?;
    let node = agent.node();
    if node.member(&id).await?.is_none() {
        agent.require_member_list(&id).await?;
    }
    let (member, verdict, view) =
        (node.member(&id).await?, node.verdict(&id).await?, node.view().await?);
    let mut entries = agent.event_log().entries();
    entries.retain(|entry| entry.subject.as_ref() == Some(&id));
    if to_use.is_err() {
        entries = entries.into_iter().map(Entry::without_body).collect();
    }
    let voters = node.voter_health().await?.map(|health| health.voters).unwrap_or_default();
    let vote = voters.into_iter().find(|(voter, _)| *voter == id);
    if member.is_none() && vote.is_none() && entries.is_empty() && verdict == Verdict::Undecided {
        agent.require_joined().await?;
        return Err(Problem::not_found(format!(
            "this agent knows no node called \"{}\"",
            crate::print::plain(&name)
        )));
    }
    let suspicions = node.suspicion(&id).await?;
    let clock = node.clock().members().await?.into_iter().find(|clock| clock.id == id);
    let exclusions = agent.exclusions().await?;
    let reading = node.detector(&id).await?;
    let health = node.member_health().await?.remove(&id);
    let level = node.suspicion_level(&id).await?.into();
    let reached_at = node.fallback_addrs().await?.remove(&id);
    let described_member = member.as_ref().map(|member| {
        Member::new(member, &exclusions, reading.as_ref(), (health, level), reached_at)
    });
    let (usable, unreachable, phi, timeout) = described_member
        .as_ref()
        .map(|member| (member.usable, member.unreachable, member.phi, member.timeout))
        .unwrap_or_default();
    let listed = described_member.map(|member| member.member);
    let record = member.as_ref().map(|member| &member.record);
    let held = |said: Suspicion| {
        let since = since(&entries, node.id(), &said);
        ObserverOpinion {
            reason: since.and_then(|since| reason(&entries, &said, since)),
            since,
            observer: said.observer,
            opinion: said.opinion.into(),
            phi: finite_phi(said.phi),
        }
    };
    Ok(Json(About {
        verdict: verdict.into(),
        epoch: match verdict {
            Verdict::Suspended { epoch } | Verdict::Dead { epoch } | Verdict::Left { epoch } => {
                Some(epoch)
            }
            Verdict::Alive | Verdict::Undecided => None,
        },
        incarnation: record
            .map(|record| record.identity.incarnation)
            .or_else(|| view.and_then(|view| last_incarnation(&view, &id))),
        addr: listed.as_ref().map(|member| member.addr),
        status: listed.as_ref().map(|member| member.status),
        opinion: listed.as_ref().and_then(|member| member.opinion),
        accusers: listed.as_ref().map_or(0, |member| member.accusers),
        usable,
        health: health.map(Into::into),
        unreachable,
        exclusion: exclusions.get(&id).copied().map(Into::into),
        level,
        phi,
        timeout,
        pause: record.and_then(|record| match record.status {
            Status::Pausing { max } => Some(max.get().as_secs_f64()),
            _ => None,
        }),
        rtt: member.as_ref().and_then(|member| Some(member.link?.rtt?.as_secs_f64())),
        clock: clock.as_ref().map(report::MemberClock::from),
        vote: vote.map(|(_, condition)| condition.into()),
        suspicions: suspicions.into_iter().map(held).collect(),
        events: latest_events(&entries),
        metadata: listed.map_or_else(BTreeMap::new, |member| member.metadata),
        node: id,
    }))
}

/// The voters' decisions and the newest changes of opinion go before other events.
fn latest_events(entries: &[Arc<Entry>]) -> Vec<DescribedEvent> {
    let mut opinions = 0;
    let mut latest = Vec::new();
    for entry in entries.iter().rev() {
        let is_important = match entry.record.line.report {
            Report::Verdict { epoch: Some(_), .. } => true,
            Report::Suspected { .. } | Report::Unsure { .. } | Report::Trusted { .. } => {
                opinions += 1;
                opinions <= EVENTS_MAX / 3
            }
            _ => false,
        };
        latest.push((entry, is_important));
    }
    latest.reverse();
    gossip_page::keep_newest(&mut latest, EVENTS_MAX, |_| 1, |&(_, is_important)| is_important);
    latest.into_iter().map(|(entry, _)| described(entry)).collect()
}

fn described(entry: &Entry) -> DescribedEvent {
    DescribedEvent { record: entry.record.clone(), text: entry.text.clone() }
}

/// The last incarnation of a former member that is on record.
fn last_incarnation(view: &View, id: &NodeId) -> Option<Incarnation> {
    let view = report::View::from(view);
    view.dead
        .iter()
        .chain(&view.left)
        .find(|ended| ended.node == *id)
        .map(|ended| ended.incarnation)
}

/// When an observer came to its opinion, if its latest change is that.
fn since(entries: &[Arc<Entry>], own: &NodeId, said: &Suspicion) -> Option<f64> {
    let latest = entries.iter().rev().find_map(|entry| {
        let (observer, opinion) = match &entry.record.line.report {
            Report::Suspected { .. } => (own, report::Opinion::Suspect),
            Report::Trusted { .. } => (own, report::Opinion::Trust),
            Report::Unsure { .. } => (own, report::Opinion::Unsure),
            Report::Opinion { observer, opinion, .. } => (observer, *opinion),
            _ => return None,
        };
        (*observer == said.observer).then_some((opinion, entry.record.time))
    });
    latest.filter(|(opinion, _)| *opinion == said.opinion.into()).map(|(_, time)| time)
}

/// Why an observer suspects the node, as it has done `since` then.
fn reason(entries: &[Arc<Entry>], said: &Suspicion, since: f64) -> Option<report::SuspicionReason> {
    let mut recent = entries.iter().rev().take_while(|entry| entry.record.time >= since);
    let given = recent.find_map(|entry| match &entry.record.line.report {
        Report::SuspicionReason { observer, reason, .. } if *observer == said.observer => {
            Some(*reason)
        }
        _ => None,
    });
    (said.opinion == gossip::Opinion::Suspect)
        .then(|| given.unwrap_or(report::SuspicionReason::Silence))
}
