//! `gossipd why`: who suspects a node, since when and how strongly, and what was decided about it.

use std::fmt::Write as _;

use gossip::Metadata;
use gossip::report::{Health, LevelSource, Opinion, Report, Verdict};

use super::Shell;
use crate::answer::{About, DescribedEvent, ObserverOpinion};
use crate::client::in_path;
use crate::failure::Failure;
use crate::print::{Table, plain};
use crate::time;

#[derive(Debug, clap::Args)]
pub(crate) struct Why {
    /// Name of the node. It may be dead, or have left
    name: String,
}

impl Why {
    pub(crate) async fn run(&self, shell: &Shell) -> Result<(), Failure> {
        let path = format!("/v1/members/{}", in_path(&self.name));
        let answer = shell.agent().await?.get(&path).await?;
        shell.print(&answer, |about: About| describe(&about))
    }
}

fn describe(about: &About) -> String {
    let mut text = verdict(about);
    let mut say = |line: String| {
        // Writing to a string does not fail.
        _ = write!(text, "\n{line}");
    };
    if let Some(level) = about.level.suspicion_level {
        let source = match about.level.suspicion_source {
            Some(LevelSource::Detector) => ", as this agent's detector measures it",
            Some(LevelSource::Reports) => ", by the reports of other members",
            Some(LevelSource::Extrapolated) => ", extrapolated since it reached the threshold",
            _ => "",
        };
        say(format!("Its suspicion level is {level:.1}{source}."));
    }
    if about.addr.is_some() && about.verdict == Verdict::Undecided {
        say("There is no verdict: the cluster has no voters, too few are heard, or they do not \
             agree."
            .to_owned());
    }
    if about.addr.is_some() && !about.usable {
        say(format!("It is not routable: {}.", why_unusable(about)));
    }
    if let Some(pause) = about.pause {
        say(format!("It has announced to be silent for up to {pause} s."));
    }
    if let Some(rtt) = about.rtt {
        say(format!("A round trip to it takes {:.1} ms.", rtt * 1e3));
    }
    if let Some(clock) = &about.clock {
        let [least, most] = clock.ahead.map(|seconds| seconds * 1e3);
        say(format!(
            "Its wall clock is ahead of this host's by {least:.1} ms at least, and {most:.1} ms \
             at most."
        ));
    }
    if let Some(vote) = about.vote {
        say(format!("It votes, and is {}.", vote.to_string().replace('_', " ")));
    }
    if !about.suspicions.is_empty() {
        say(format!("\n{}", opinions(&about.suspicions)));
    }
    if !about.events.is_empty() {
        say("\nWhat happened:".to_owned());
    }
    for DescribedEvent { record, text } in &about.events {
        say(format!("  {}  {}", time::show(record.time), plain(text)));
    }
    text
}

fn verdict(about: &About) -> String {
    // Any other event shows that this agent has seen the node run.
    let is_unseen =
        about.events.iter().all(|it| matches!(it.record.line.report, Report::Verdict { .. }));
    if about.verdict == Verdict::Dead
        && about.vote.is_some()
        && about.addr.is_none()
        && is_unseen
        && let Some((incarnation, epoch)) = about.incarnation.zip(about.epoch)
    {
        return format!(
            "{} is not a member, and this agent has no record of how its last run ended.\nThe \
             voters declared incarnation {incarnation} dead in view {epoch}. A later one may have \
             left gracefully, which is not recorded for a voter.",
            plain(about.node.as_str())
        );
    }
    let mut text = format!("{} is {}", plain(about.node.as_str()), about.verdict);
    let mut add = |part: String| text.push_str(&part);
    if let Some(epoch) = about.epoch {
        add(format!(", as the voters have decided in view {epoch}"));
    }
    if let Some(incarnation) = about.incarnation {
        add(format!(", incarnation {incarnation}"));
    }
    match about.addr {
        Some(addr) => add(format!(", at {addr}.")),
        None => add(". It is not a member.".to_owned()),
    }
    text
}

fn why_unusable(about: &About) -> String {
    let says = |key: &str, value: &str| about.metadata.get(key).is_some_and(|is| is == value);
    let reason = match about.health {
        Some(Health::Dead) => "the voters have declared it dead",
        Some(Health::Left) => "it has left",
        Some(Health::Partitioned) => "it is on the other side of a partial partition",
        _ if about.unreachable => "it is unreachable",
        _ if says(Metadata::DRAINING, "true") => "it is draining",
        _ if says(Metadata::READY, "false") => "it is not ready",
        _ if let Some(exclusion) = &about.exclusion => return exclusion.explanation(),
        Some(Health::PartiallyConnected) => "it reaches most of its neighbours only through others",
        Some(Health::Pausing) => "it is pausing",
        Some(Health::Suspended) => "it is suspended",
        Some(Health::Suspected) => "this member suspects it",
        Some(Health::Accused) => return format!("{} members suspect it", about.accusers),
        Some(Health::Unconfirmed) => "it has not answered this member yet",
        Some(Health::Unknown) => "this member hears nobody, and may be cut off itself",
        // The agent runs another release, or the member's health has only just changed.
        _ => "see its verdict and its observers",
    };
    reason.to_owned()
}

/// Observers that do not trust the node come first.
fn opinions(suspicions: &[ObserverOpinion]) -> Table {
    let mut table = Table::new(&["observer", "opinion", "φ", "since", "reason"]);
    let mut sorted: Vec<&ObserverOpinion> = suspicions.iter().collect();
    sorted.sort_by_key(|said| (said.opinion == Opinion::Trust, &said.observer));
    for said in sorted {
        let since = said
            .since
            .map_or("-".to_owned(), |since| format!("{}, {}", time::show(since), time::ago(since)));
        let reason = said.reason.map_or("-".to_owned(), |reason| reason.to_string());
        table.row([
            said.observer.to_string(),
            said.opinion.to_string(),
            format!("{:.1}", said.phi),
            since,
            reason,
        ]);
    }
    table
}

#[cfg(test)]
mod tests {
    use gossip::NodeId;
    use gossip::lease::Epoch;

    use super::*;

    #[test]
    fn a_dead_node_is_shown_with_its_view_and_its_observers() {
        let about = About {
            node: NodeId::new("<b>db</b>\u{202e}").expect("a name"),
            verdict: Verdict::Dead,
            epoch: Some(Epoch::FIRST),
            incarnation: None,
            addr: None,
            status: None,
            opinion: None,
            accusers: 0,
            metadata: Default::default(),
            usable: false,
            health: None,
            unreachable: false,
            exclusion: None,
            level: None.into(),
            phi: None,
            timeout: None,
            pause: None,
            rtt: None,
            clock: None,
            vote: None,
            suspicions: vec![
                ObserverOpinion {
                    observer: NodeId::new("a").expect("a name"),
                    opinion: Opinion::Trust,
                    phi: 0.0,
                    reason: None,
                    since: None,
                },
                ObserverOpinion {
                    observer: NodeId::new("b").expect("a name"),
                    opinion: Opinion::Suspect,
                    phi: 5.25,
                    reason: Some(gossip::report::SuspicionReason::Refused),
                    since: Some(0.0),
                },
            ],
            events: Vec::new(),
        };
        let text = describe(&about);
        assert!(text.starts_with(
            r"<b>db</b>\u{202e} is dead, as the voters have decided in view 0. It is not a member."
        ));
        let (suspects, trusts) =
            (text.find("b         suspect  5.2"), text.find("a         trust    0.0"));
        assert!(suspects.is_some() && suspects < trusts, "{text}");
        assert!(
            text.lines().any(|line| line.starts_with("b ") && line.ends_with(" refused")),
            "{text}"
        );
    }
}
