//! What has happened, in words. What several nodes say of the same member together is one piece of news.

use std::collections::{BTreeSet, VecDeque};
use std::time::Duration;

use gossip::NodeId;
use gossip::report::{LeaseState, Opinion, Report, Standing, Verdict, View};

use crate::gossip_page::lanes::WINDOW;
use crate::gossip_page::phrase::Phrase;
use crate::gossip_page::picture::{self, News};

const ENTRIES_MAX: usize = 200;
/// Opinions of one member that come within this time belong together.
const TOGETHER: Duration = Duration::from_secs(3);
/// So many suspicions are remembered, to tell who trusts a member *again*.
const SUSPICIONS_MAX: usize = 1_024;

#[derive(Debug)]
struct Entry {
    at: Duration,
    what: What,
}

#[derive(Debug)]
enum What {
    /// These observers have begun to suspect a member, or have stopped.
    Opinion {
        by: Vec<NodeId>,
        node: NodeId,
        suspects: bool,
    },
    Said(Phrase),
}

#[derive(Debug, Default)]
pub(crate) struct Newspaper {
    entries: VecDeque<Entry>,
    /// Who suspects whom.
    suspicions: BTreeSet<(NodeId, NodeId)>,
}

impl Newspaper {
    /// The newest first.
    pub(crate) fn read(&self, now: Duration) -> Vec<News> {
        let recent = self.entries.iter().rev().filter(|entry| now.saturating_sub(entry.at) < WINDOW);
        recent.map(|entry| News { at: picture::seconds(entry.at), text: entry.what.text() }).collect()
    }

    /// Takes in an event of the node `own`.
    pub(crate) fn hear(&mut self, at: Duration, own: &NodeId, report: &Report) {
        match report {
            Report::Suspected { node, .. } => self.opinion(at, own, node, true),
            Report::Trusted { node, .. } | Report::Unsure { node, .. } => self.opinion(at, own, node, false),
            Report::Opinion { observer, node, opinion, .. } => {
                self.opinion(at, observer, node, *opinion == Opinion::Suspect);
            }
            Report::Joined { node, .. } => {
                // Nobody has an opinion of the new life yet.
                self.suspicions.retain(|(_, suspected)| suspected != node);
                self.say(at, tell(own, report));
            }
            Report::Verdict { node, verdict: Verdict::Dead | Verdict::Left, .. } => {
                // Those who have heard of it before do not suspect it any more. That is no good news.
                self.suspicions.retain(|(_, suspected)| suspected != node);
                self.entries.retain(|entry| {
                    let of = |what: &What| matches!(what, What::Opinion { node: of, suspects: false, .. } if of == node);
                    at.saturating_sub(entry.at) >= TOGETHER || !of(&entry.what)
                });
                self.say(at, tell(own, report));
            }
            _ => self.say(at, tell(own, report)),
        }
    }

    /// Takes in a view that has followed another.
    pub(crate) fn decided(&mut self, at: Duration, before: &View, now: &View) {
        for grant in &now.leases {
            if !before.leases.iter().any(|old| old.name == grant.name && old.token == grant.token) {
                let phrase = Phrase::default().name(&grant.owner).say(" holds lease ").name(&grant.name);
                self.say(at, Some(phrase.say(&format!(", with token {}", grant.token))));
            }
        }
        for old in &before.leases {
            if !now.leases.iter().any(|grant| grant.name == old.name) {
                self.say(at, Some(Phrase::default().say("lease ").name(&old.name).say(" is free")));
            }
        }
        if before.voters != now.voters {
            self.say(at, Some(Phrase::default().say("the voters are now ").names(&now.voters)));
        }
        if before.lease != now.lease {
            self.say(at, Some(Phrase::default().say(&format!("leases now last {} s", now.lease))));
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
        let recent = self.entries.iter_mut().rev().take_while(|entry| at.saturating_sub(entry.at) < TOGETHER);
        for entry in recent {
            if let What::Opinion { by, node: of, suspects: how } = &mut entry.what
                && of == node
                && *how == suspects
            {
                if !by.contains(observer) {
                    by.push(observer.clone());
                }
                return;
            }
        }
        self.add(at, What::Opinion { by: vec![observer.clone()], node: node.clone(), suspects });
    }

    fn say(&mut self, at: Duration, phrase: Option<Phrase>) {
        if let Some(phrase) = phrase {
            self.add(at, What::Said(phrase));
        }
    }

    fn add(&mut self, at: Duration, what: What) {
        self.entries.push_back(Entry { at, what });
        if self.entries.len() > ENTRIES_MAX {
            self.entries.pop_front();
        }
    }
}

impl What {
    fn text(&self) -> Phrase {
        match self {
            Self::Said(phrase) => phrase.clone(),
            Self::Opinion { by, node, suspects } => {
                let verb = match (suspects, by.len()) {
                    (true, 1) => " suspects ",
                    (true, _) => " suspect ",
                    (false, 1) => " no longer suspects ",
                    (false, _) => " no longer suspect ",
                };
                Phrase::default().names(by).say(verb).name(node)
            }
        }
    }
}

/// An event in words. `None` if it is no news to people, or is told in another way.
fn tell(own: &NodeId, report: &Report) -> Option<Phrase> {
    let about = |node: &NodeId, text: &str| Some(Phrase::default().name(node).say(text));
    let note = |text: &str| Some(Phrase::default().say(text));
    match report {
        Report::Started { incarnation, .. } => about(own, &format!(" starts, incarnation {incarnation}")),
        Report::Joined { node, incarnation, .. } => {
            about(node, &format!(" joins, incarnation {incarnation}"))
        }
        Report::Left { node, .. } => about(node, " says farewell"),
        Report::Moved { node, addr, .. } => about(node, &format!(" is now at {addr}")),
        Report::Verdict { node, incarnation, verdict, epoch: Some(epoch), .. } => {
            let what = match verdict {
                Verdict::Suspended => "is suspended",
                Verdict::Dead => "is dead",
                Verdict::Left => "has left",
                _ => return None,
            };
            about(node, &format!(", incarnation {incarnation}, {what}: decided in view {epoch}"))
        }
        Report::Standing { standing, .. } => match standing {
            Standing::InQuorum => about(own, " has the word of a majority"),
            Standing::Isolated => about(own, " has lost the majority, and holds no lease"),
            Standing::Evicted => about(own, " was declared dead"),
            _ => None,
        },
        Report::Lease { name, state, .. } => {
            let what = match state {
                LeaseState::Endangered => " runs out soon, unless a majority is heard",
                LeaseState::Safe => " is safe again",
                LeaseState::Expired => " has run out here",
                LeaseState::Lost => " is lost here",
                LeaseState::Denied => " is denied: there are too many",
                _ => return None,
            };
            Some(Phrase::default().say("lease ").name(name).say(what))
        }
        Report::Paused { seconds, .. } => about(own, &format!(" did not run for {seconds:.1} s")),
        Report::StorageFailed { .. } => about(own, " has a disk that fails, and votes no more"),
        Report::Superseded { incarnation, .. } => {
            about(own, &format!(" was started again elsewhere, incarnation {incarnation}"))
        }
        Report::Conflict { node, .. } => about(node, " is the name of two processes: rename or stop one"),
        Report::Outdated { node, .. } => about(node, " runs too old a release: upgrade it"),
        Report::Refused { by, reason, .. } => {
            note(&format!("{by} does not take this node in: {}", reason.to_string().replace('_', " ")))
        }
        Report::ClockOff { node, ahead: [least, most], .. } => {
            about(node, &format!(" has a wrong clock, {least:.3} to {most:.3} s ahead"))
        }
        Report::ClockGood { node, .. } => about(node, " has a right clock again"),
        Report::ClockStepped { node, by, .. } => about(node, &format!(" has set its clock by {by:+.3} s")),
        Report::SeedsSilent { rounds, .. } => {
            note(&format!("no seed answers (called {rounds} times): see that one runs and is in reach"))
        }
        Report::SeedOfOtherCluster { addr, .. } => {
            note(&format!("the seed at {addr} belongs to a cluster of another name"))
        }
        Report::KeyUnknown { from, key, .. } => note(&format!("{from} speaks with another key, {key}")),
        Report::FoundersMissing { message, .. }
        | Report::FoundersDiffer { message, .. }
        | Report::HistoryAwaited { message, .. }
        | Report::VotersAwaited { message, .. }
        | Report::LeaseLengthUnfit { message, .. }
        | Report::ClocksDisagree { message, .. } => note(message),
        Report::RequestDenied { reason, .. } => {
            note(&format!("a request is denied: {}", reason.to_string().replace('_', " ")))
        }
        Report::Lagged { lost, .. } => note(&format!("{lost} events were lost here")),
        _ => None,
    }
}
