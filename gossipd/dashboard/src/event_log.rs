//! The event log, as sentences. Simultaneous opinions of several observers about one member are
//! merged into one entry.

use std::collections::{BTreeSet, VecDeque};
use std::time::Duration;

use gossip::NodeId;
use gossip::report::{LeaseState, Opinion, QuorumStatus, Report, SuspicionReason, Verdict, View};

use crate::overview::News;
use crate::phrase::Phrase;
use crate::timeline::{WINDOW, seconds};

const ENTRIES_MAX: usize = 200;
/// Opinions about one member that arrive within this time are merged.
const MERGE_WINDOW: Duration = Duration::from_secs(3);
/// The maximum number of suspicions that are tracked in order to report when they end.
const SUSPICIONS_MAX: usize = 1_024;

#[derive(Debug)]
struct Entry {
    at: Duration,
    content: Content,
}

#[derive(Debug)]
enum Content {
    /// These observers have begun to suspect a member, or have stopped.
    Opinion {
        by: Vec<NodeId>,
        node: NodeId,
        suspects: bool,
        /// The latest reason other than silence that one of them gave.
        reason: Option<SuspicionReason>,
    },
    Text(Phrase),
}

#[derive(Debug, Default)]
pub(crate) struct EventLog {
    entries: VecDeque<Entry>,
    /// The current suspicions, as (observer, target).
    suspicions: BTreeSet<(NodeId, NodeId)>,
}

impl EventLog {
    /// The entries of the last ten minutes, newest first.
    pub(crate) fn read(&self, now: Duration) -> Vec<News> {
        let recent =
            self.entries.iter().rev().filter(|entry| now.saturating_sub(entry.at) < WINDOW);
        recent.map(|entry| News { at: seconds(entry.at), text: entry.content.text() }).collect()
    }

    /// Records an event of the node `own`.
    pub(crate) fn record(&mut self, at: Duration, own: &NodeId, report: &Report) {
        match report {
            Report::Suspected { node, .. } => self.opinion(at, own, node, true),
            Report::Trusted { node, .. } | Report::Unsure { node, .. } => {
                self.opinion(at, own, node, false);
            }
            Report::Opinion { observer, node, opinion, .. } => {
                self.opinion(at, observer, node, *opinion == Opinion::Suspect);
            }
            Report::SuspicionReason { observer, node, reason: given, .. } => {
                let latest =
                    self.entries.iter_mut().rev().find_map(|entry| match &mut entry.content {
                        Content::Opinion { by, node: of, suspects: true, reason }
                            if of == node && by.contains(observer) =>
                        {
                            Some(reason)
                        }
                        _ => None,
                    });
                latest.into_iter().for_each(|reason| *reason = Some(*given));
            }
            Report::Joined { node, .. } => {
                // No observer has an opinion of the new incarnation yet.
                self.suspicions.retain(|(_, suspected)| suspected != node);
                self.add_text(at, describe(own, report));
            }
            Report::Verdict { node, verdict: Verdict::Dead | Verdict::Left, .. }
            | Report::Unreachable { node, .. }
            | Report::Forgotten { node, .. } => {
                // Observers that learnt this earlier have dropped their suspicion. Do not show that
                // as a recovery.
                self.suspicions.retain(|(_, suspected)| suspected != node);
                self.entries.retain(|entry| {
                    let of = |content: &Content| matches!(
                        content, Content::Opinion { node: of, suspects: false, .. } if of == node
                    );
                    at.saturating_sub(entry.at) >= MERGE_WINDOW || !of(&entry.content)
                });
                self.add_text(at, describe(own, report));
            }
            _ => self.add_text(at, describe(own, report)),
        }
    }

    /// Records what changed between two views.
    pub(crate) fn record_view_change(&mut self, at: Duration, before: &View, now: &View) {
        for grant in &now.leases {
            if !before.leases.iter().any(|old| old.name == grant.name && old.token == grant.token) {
                let phrase =
                    Phrase::default().name(&grant.owner).say(" holds lease ").name(&grant.name);
                self.add_text(at, Some(phrase.say(&format!(", with token {}", grant.token))));
            }
        }
        for old in &before.leases {
            if !now.leases.iter().any(|grant| grant.name == old.name) {
                self.add_text(
                    at,
                    Some(Phrase::default().say("lease ").name(&old.name).say(" is free")),
                );
            }
        }
        if before.voters != now.voters {
            self.add_text(
                at,
                Some(Phrase::default().say("the voters are now ").names(&now.voters)),
            );
        }
        if before.lease != now.lease {
            self.add_text(
                at,
                Some(Phrase::default().say(&format!("leases now last {} s", now.lease))),
            );
        }
    }

    fn opinion(&mut self, at: Duration, observer: &NodeId, node: &NodeId, suspects: bool) {
        let pair = (observer.clone(), node.clone());
        let changed = match suspects {
            true => self.suspicions.len() < SUSPICIONS_MAX && self.suspicions.insert(pair),
            false => self.suspicions.remove(&pair),
        };
        if !changed {
            return;
        }
        let recent = self
            .entries
            .iter_mut()
            .rev()
            .take_while(|entry| at.saturating_sub(entry.at) < MERGE_WINDOW);
        for entry in recent {
            if let Content::Opinion { by, node: of, suspects: how, .. } = &mut entry.content
                && of == node
                && *how == suspects
            {
                if !by.contains(observer) {
                    by.push(observer.clone());
                }
                return;
            }
        }
        self.add(
            at,
            Content::Opinion {
                by: vec![observer.clone()],
                node: node.clone(),
                suspects,
                reason: None,
            },
        );
    }

    fn add_text(&mut self, at: Duration, phrase: Option<Phrase>) {
        if let Some(phrase) = phrase {
            self.add(at, Content::Text(phrase));
        }
    }

    fn add(&mut self, at: Duration, content: Content) {
        self.entries.push_back(Entry { at, content });
        if self.entries.len() > ENTRIES_MAX {
            self.entries.pop_front();
        }
    }
}

impl Content {
    fn text(&self) -> Phrase {
        match self {
            Self::Text(phrase) => phrase.clone(),
            Self::Opinion { by, node, suspects, reason } => {
                let verb = match (suspects, by.len()) {
                    (true, 1) => " suspects ",
                    (true, _) => " suspect ",
                    (false, 1) => " no longer suspects ",
                    (false, _) => " no longer suspect ",
                };
                let phrase = Phrase::default().names(by).say(verb).name(node);
                match reason {
                    Some(SuspicionReason::Refused) => {
                        phrase.say(": its port is closed (ICMP port unreachable)")
                    }
                    Some(SuspicionReason::Exited) => phrase.say(": its process has exited"),
                    _ => phrase,
                }
            }
        }
    }
}

/// Describes an event. `None` if it does not interest an operator, or another entry covers it.
fn describe(own: &NodeId, report: &Report) -> Option<Phrase> {
    let about = |node: &NodeId, text: &str| Some(Phrase::default().name(node).say(text));
    let note = |text: &str| Some(Phrase::default().say(text));
    match report {
        Report::Started { incarnation, .. } => {
            about(own, &format!(" starts, incarnation {incarnation}"))
        }
        Report::Joined { node, incarnation, .. } => {
            about(node, &format!(" joins, incarnation {incarnation}"))
        }
        Report::Left { node, .. } => about(node, " leaves gracefully"),
        Report::Unreachable { node, .. } => about(node, " is unreachable"),
        Report::Reachable { node, .. } => about(node, " is reachable again"),
        Report::Forgotten { node, .. } => about(node, " is forgotten, and rejoins if it is alive"),
        Report::Moved { node, addr, .. } => about(node, &format!(" is now at {addr}")),
        Report::Verdict { node, incarnation, verdict, epoch: Some(epoch), .. } => {
            let content = match verdict {
                Verdict::Suspended => "is suspended",
                Verdict::Dead => "is dead",
                Verdict::Left => "has left",
                _ => return None,
            };
            about(node, &format!(", incarnation {incarnation}, {content}: decided in view {epoch}"))
        }
        Report::Standing { standing, .. } => match standing {
            QuorumStatus::InQuorum => about(own, " is in quorum"),
            QuorumStatus::Isolated => about(own, " has lost the majority, and holds no lease"),
            QuorumStatus::Evicted => about(own, " was declared dead"),
            _ => None,
        },
        Report::Lease { name, state, .. } => {
            let content = match state {
                LeaseState::Endangered => " expires soon, unless a majority of the voters responds",
                LeaseState::Safe => " is safe again",
                LeaseState::Expired => " has expired on this node",
                LeaseState::Lost => " is lost by this node",
                LeaseState::Denied => " is denied: there are too many leases",
                _ => return None,
            };
            Some(Phrase::default().say("lease ").name(name).say(content))
        }
        Report::Paused { seconds, .. } => about(own, &format!(" did not run for {seconds:.1} s")),
        Report::StorageFailed { .. } => about(own, " has a failing disk, and no longer votes"),
        Report::Superseded { incarnation, .. } => {
            about(own, &format!(" was started again elsewhere, incarnation {incarnation}"))
        }
        Report::Conflict { node, .. } => {
            about(node, " is the name of two processes: rename or stop one")
        }
        Report::Outdated { node, .. } => about(node, " runs too old a release: upgrade it"),
        Report::Refused { by, reason, .. } => note(&format!(
            "{by} refuses to let this node join: {}",
            reason.to_string().replace('_', " ")
        )),
        Report::ClockOff { node, ahead: [least, most], .. } => {
            about(node, &format!(" has a wrong clock, {least:.3} to {most:.3} s ahead"))
        }
        Report::ClockGood { node, .. } => about(node, " has a correct clock again"),
        Report::ClockStepped { node, by, .. } => {
            about(node, &format!(" has set its clock by {by:+.3} s"))
        }
        Report::SeedsSilent { rounds, .. } => note(&format!(
            "no seed answers (tried {rounds} times): check that one is running and reachable"
        )),
        Report::SeedOfOtherCluster { addr, .. } => {
            note(&format!("the seed at {addr} belongs to a cluster with another name"))
        }
        Report::KeyUnknown { from, key, .. } => note(&format!("{from} uses an unknown key, {key}")),
        Report::RequestDenied { reason, .. } => {
            note(&format!("a request is denied: {}", reason.to_string().replace('_', " ")))
        }
        Report::Lagged { lost, .. } => note(&format!("{lost} events were lost on this node")),
        // Routine events, and those that another part of the page shows.
        Report::Ready { .. }
        | Report::Unobserved { .. }
        | Report::Told { .. }
        | Report::Stopped { .. } => None,
        Report::Metadata { .. } | Report::MetadataChanged { .. } | Report::ClocksAgree {} => None,
        Report::Verdict { .. }
        | Report::View(_)
        | Report::HistoryAbandoned(_)
        | Report::Votes { .. } => None,
        // Answers to commands.
        Report::Members { .. }
        | Report::Suspicions { .. }
        | Report::Keys { .. }
        | Report::Clocks { .. } => None,
        Report::Counters(_)
        | Report::Level { .. }
        | Report::Fault { .. }
        | Report::Help { .. }
        | Report::Error { .. } => None,
        _ => describe_generically(report),
    }
}

/// Describes any other event by its `message`, or else by its name and its `node`.
fn describe_generically(report: &Report) -> Option<Phrase> {
    let line = serde_json::to_value(report).ok()?;
    let event = line["event"].as_str()?;
    let text = line["message"].as_str().map_or_else(|| event.replace('_', " "), str::to_owned);
    Some(match line["node"].as_str().and_then(|node| NodeId::new(node).ok()) {
        Some(node) => Phrase::default().name(&node).say(": ").say(&text),
        None => Phrase::default().say(&text),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_suspicion_shows_its_reason() {
        let (mut log, own) = (EventLog::default(), NodeId::new("n1").unwrap());
        for line in [
            r#"{"event":"suspected","node":"n2","incarnation":1,"phi":5.0}"#,
            r#"{"event":"suspicion_reason","observer":"n1","node":"n2","incarnation":1,"reason":"refused"}"#,
        ] {
            log.record(Duration::ZERO, &own, &serde_json::from_str(line).unwrap());
        }
        let texts: Vec<_> =
            log.read(Duration::ZERO).iter().map(|news| news.text.to_string()).collect();
        assert_eq!(texts, ["n1 suspects n2: its port is closed (ICMP port unreachable)"]);
    }

    #[test]
    fn an_event_without_its_own_sentence_shows_its_message_or_its_name() {
        let text = |line| {
            describe_generically(&serde_json::from_str(line).unwrap()).map(|text| text.to_string())
        };
        assert_eq!(
            text(r#"{"event":"history_awaited","message":"start a voter"}"#).unwrap(),
            "start a voter"
        );
        assert_eq!(text(r#"{"event":"clock_good","node":"n2"}"#).unwrap(), "n2: clock good");
        assert_eq!(text(r#"{"event":"of_a_later_release"}"#), None);
    }
}
