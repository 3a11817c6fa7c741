//! The event log, as sentences. Simultaneous opinions of several observers about one member are
//! merged into one entry, and a repeated event replaces its earlier entry.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use gossip::report::{Opinion, Report, SuspicionReason, Verdict, View};
use gossip::{Incarnation, NodeId};

use crate::describe::describe;
use crate::overview::News;
use crate::phrase::Phrase;
use crate::shorten::keep_newest;
use crate::timeline::{WINDOW, seconds};

const ENTRIES_MAX: usize = 100;
/// Opinions about one member that arrive within this time are merged.
const MERGE_WINDOW: Duration = Duration::from_secs(3);
/// The maximum number of suspicions that are tracked in order to report when they end.
const SUSPICIONS_MAX: usize = 1_024;

#[derive(Debug)]
struct Entry {
    at: Duration,
    content: Content,
    /// How many earlier entries it has replaced.
    repeats: u64,
}

impl Entry {
    fn news(&self) -> News {
        let mut text = self.content.text();
        if self.repeats > 0 {
            text = text.say(&format!(" (and {} like it)", self.repeats));
        }
        News { at: seconds(self.at), text, is_important: self.content.is_important() }
    }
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
    /// A verdict, or a change of the members.
    Membership(Phrase),
    Text(Phrase),
}

#[derive(Debug, Default)]
pub(crate) struct EventLog {
    entries: Vec<Entry>,
    /// The current suspicions, as (observer, target).
    suspicions: BTreeSet<(NodeId, NodeId)>,
    /// The members whose latest verdict in this log is a suspension, and the incarnation that it
    /// concerns.
    suspended: BTreeMap<NodeId, Incarnation>,
}

impl EventLog {
    /// The entries of the last ten minutes, newest first.
    pub(crate) fn read(&self, now: Duration) -> Vec<News> {
        let recent =
            self.entries.iter().rev().filter(|entry| now.saturating_sub(entry.at) < WINDOW);
        recent.map(Entry::news).collect()
    }

    /// Records an event of the node `own`.
    pub(crate) fn record(&mut self, at: Duration, own: &NodeId, report: &Report) {
        self.follow_suspensions(at, report);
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
                self.add_change(at, describe(own, report));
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
                self.add_change(at, describe(own, report));
            }
            Report::Verdict { .. } | Report::Left { .. } | Report::Reachable { .. } => {
                self.add_change(at, describe(own, report));
            }
            _ => self.add_text(at, describe(own, report)),
        }
    }

    /// Records the end of a suspension. Any other verdict that a member is alive is not news.
    fn follow_suspensions(&mut self, at: Duration, report: &Report) {
        let Report::Verdict { node, incarnation, verdict, .. } = report else { return };
        match verdict {
            Verdict::Suspended if self.suspended.len() < SUSPICIONS_MAX => {
                self.suspended.insert(node.clone(), *incarnation);
            }
            Verdict::Alive if self.suspended.get(node) == Some(incarnation) => {
                self.suspended.remove(node);
                let phrase = Phrase::default().name(node).say(" is no longer suspended");
                self.add_change(at, Some(phrase));
            }
            // If a later incarnation is alive, the suspended one has not recovered.
            Verdict::Alive | Verdict::Dead | Verdict::Left => _ = self.suspended.remove(node),
            _ => {}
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
                // The observer has changed its opinion twice since, so this is news again.
                if by.contains(observer) {
                    break;
                }
                by.push(observer.clone());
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

    fn add_change(&mut self, at: Duration, phrase: Option<Phrase>) {
        if let Some(phrase) = phrase {
            self.add(at, Content::Membership(phrase));
        }
    }

    fn add(&mut self, at: Duration, content: Content) {
        let repeats = self.take_repeated(&content).map_or(0, |earlier| earlier.repeats + 1);
        self.entries.push(Entry { at, content, repeats });
        keep_newest(&mut self.entries, ENTRIES_MAX, |_| 1, |entry| entry.content.is_important());
    }

    /// Removes the entry that `content` repeats. What led up to a verdict stays where it is.
    fn take_repeated(&mut self, content: &Content) -> Option<Entry> {
        let newest_first = self.entries.iter().enumerate().rev();
        let (index, _) = newest_first
            .take_while(|(_, entry)| !matches!(entry.content, Content::Membership(_)))
            .find(|(_, entry)| content.repeats(&entry.content))?;
        Some(self.entries.remove(index))
    }
}

impl Content {
    fn is_important(&self) -> bool {
        !matches!(self, Self::Text(_))
    }

    fn repeats(&self, earlier: &Self) -> bool {
        match (self, earlier) {
            (Self::Text(new), Self::Text(old)) => new.is_like(old),
            (
                Self::Opinion { by, node, suspects, .. },
                Self::Opinion { by: before, node: of, suspects: how, .. },
            ) => node == of && suspects == how && by.iter().all(|it| before.contains(it)),
            _ => false,
        }
    }

    fn text(&self) -> Phrase {
        match self {
            Self::Membership(phrase) | Self::Text(phrase) => phrase.clone(),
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
    fn a_suspension_is_shown_to_end_unless_the_member_dies() {
        let (mut log, own) = (EventLog::default(), NodeId::new("n1").unwrap());
        for verdict in ["alive", "suspended", "alive", "alive", "suspended", "dead", "alive"] {
            let line = format!(
                r#"{{"event":"verdict","node":"n2","incarnation":1,"verdict":"{verdict}","epoch":2}}"#
            );
            log.record(Duration::ZERO, &own, &serde_json::from_str(&line).unwrap());
        }
        let texts: Vec<_> =
            log.read(Duration::ZERO).iter().rev().map(|news| news.text.to_string()).collect();
        let suspended = "n2, incarnation 1, is suspended: decided in view 2";
        let dead = "n2, incarnation 1, is dead: decided in view 2";
        assert_eq!(texts, [suspended, "n2 is no longer suspended", suspended, dead]);
    }

    #[test]
    fn a_later_incarnation_does_not_end_a_suspension() {
        let (mut log, own) = (EventLog::default(), NodeId::new("n1").unwrap());
        for (incarnation, verdict) in [(1, "suspended"), (2, "alive"), (1, "dead")] {
            let line = serde_json::json!({"event": "verdict", "node": "n2",
                "incarnation": incarnation, "verdict": verdict, "epoch": 2});
            log.record(Duration::ZERO, &own, &serde_json::from_value(line).unwrap());
        }
        let texts: Vec<_> =
            log.read(Duration::ZERO).iter().rev().map(|news| news.text.to_string()).collect();
        let suspended = "n2, incarnation 1, is suspended: decided in view 2";
        assert_eq!(texts, [suspended, "n2, incarnation 1, is dead: decided in view 2"]);
    }

    #[test]
    fn repeats_are_collapsed_and_push_out_no_verdict() {
        let (mut log, own) = (EventLog::default(), NodeId::new("n1").unwrap());
        let mut record = |at, line: &str| {
            log.record(Duration::from_secs(at), &own, &serde_json::from_str(line).unwrap());
            log.read(Duration::ZERO).iter().map(|news| news.text.to_string()).collect::<Vec<_>>()
        };
        let step = |node, by| format!(r#"{{"event":"clock_stepped","node":"n{node}","by":{by}}}"#);
        let dead = "n2, incarnation 1, is dead: decided in view 2";
        record(0, r#"{"event":"verdict","node":"n2","incarnation":1,"verdict":"dead","epoch":2}"#);
        for at in (0..1_000).step_by(5) {
            record(at, r#"{"event":"suspected","node":"n4","incarnation":1,"phi":5.0}"#);
            record(at, r#"{"event":"trusted","node":"n4","incarnation":1,"phi":0.0}"#);
            record(at, &step(3, at));
        }
        assert_eq!(
            record(1_000, &step(3, 1)),
            [
                "n3 has set its clock by +1.000 s (and 200 like it)",
                "n1 no longer suspects n4 (and 199 like it)",
                "n1 suspects n4 (and 199 like it)",
                dead
            ]
        );
        for node in 10..300 {
            assert_eq!(record(1_000, &step(node, 1)).last().unwrap(), dead);
        }
    }
}
