//! The sentence for each event in the event log.

use gossip::report::{LeaseState, QuorumStatus, RefusalReason, Report, Verdict};
use gossip::{Incarnation, NodeId};

use crate::phrase::Phrase;

/// The last digits of an incarnation, which are enough to tell the runs of one node apart. The
/// whole number usually has thirteen, because it starts at the wall clock.
pub fn short_incarnation(incarnation: Incarnation) -> String {
    match incarnation.get() {
        number @ ..10_000 => number.to_string(),
        number => format!("…{:04}", number % 10_000),
    }
}

/// Describes an event. `None` if it does not interest an operator, or another entry covers it.
pub(crate) fn describe(own: &NodeId, report: &Report) -> Option<Phrase> {
    let about = |node: &NodeId, text: &str| Some(Phrase::default().name(node).say(text));
    let note = |text: &str| Some(Phrase::default().say(text));
    match report {
        Report::Started { incarnation, .. } => {
            about(own, &format!(" starts, incarnation {}", short_incarnation(*incarnation)))
        }
        Report::Joined { node, incarnation, .. } => {
            about(node, &format!(" joins, incarnation {}", short_incarnation(*incarnation)))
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
            let incarnation = short_incarnation(*incarnation);
            about(node, &format!(", incarnation {incarnation}, {content}: decided in view {epoch}"))
        }
        Report::Standing { standing, .. } => match standing {
            QuorumStatus::InQuorum => about(own, " is in quorum"),
            QuorumStatus::Isolated => about(own, " has lost quorum, and cannot hold leases"),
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
        Report::Superseded { incarnation, .. } => about(
            own,
            &format!(
                " was started again elsewhere, incarnation {}",
                short_incarnation(*incarnation)
            ),
        ),
        Report::Conflict { node, .. } => {
            about(node, " is the name of two processes: rename or stop one")
        }
        Report::Outdated { node, .. } => about(node, " runs too old a release: upgrade it"),
        Report::Refused { by, reason, .. } => {
            let why = match reason {
                // This is how a node learns that it was declared dead. Its rejoin has an entry.
                RefusalReason::Incarnation | RefusalReason::BelowFloor => return None,
                RefusalReason::NameConflict => "another running process has its name",
                RefusalReason::Rewound => "its data directory is a copy or a restored backup",
                RefusalReason::Full => "the member list is full",
                RefusalReason::OtherCluster => "the two belong to different clusters",
                _ => "it gives a reason that this release does not know",
            };
            note(&format!("{by} refuses to let this node join, because {why}"))
        }
        Report::ClockOff { node, ahead, .. } => {
            about(node, &format!(" has a wrong clock, {}", clock_offset(*ahead)))
        }
        Report::ClockGood { node, .. } => about(node, " has a correct clock again"),
        Report::ClockStepped { node, by, .. } => {
            about(node, &format!(" has set its clock by {by:+.3} s"))
        }
        Report::ClockDrifts { rate, .. } => {
            about(own, &format!(" has a wall clock that drifts by {:+.1} ms a second", 1e3 * rate))
        }
        Report::SeedsSilent { rounds, .. } => note(&format!(
            "no seed answers (attempt {rounds}): check that one is running and reachable"
        )),
        Report::SeedOfOtherCluster { addr, .. } => {
            note(&format!("the seed at {addr} belongs to a cluster with another name"))
        }
        Report::OtherHistory { message, .. } | Report::FetchAbandoned { message, .. } => {
            note(message)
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

/// Describes the bounds on how many seconds a clock is ahead, such as `1.000 s ahead` or `0.250 to
/// 0.300 s behind`.
pub fn clock_offset([least, most]: [f64; 2]) -> String {
    let (from, to, side) =
        if most < 0.0 { (-most, -least, "behind") } else { (least, most, "ahead") };
    let (from, to) = (format!("{from:.3}"), format!("{to:.3}"));
    if from == to { format!("{from} s {side}") } else { format!("{from} to {to} s {side}") }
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
    fn only_a_refusal_that_needs_an_operator_is_shown() {
        let text = |reason| {
            let line = format!(r#"{{"event":"refused","by":"10.0.0.1:7001","reason":"{reason}"}}"#);
            describe(&NodeId::new("n1").unwrap(), &serde_json::from_str(&line).unwrap())
        };
        assert_eq!((text("incarnation"), text("below_floor")), (None, None));
        assert!(text("name_conflict").unwrap().to_string().ends_with("process has its name"));
    }

    #[test]
    fn equal_bounds_of_a_clock_are_shown_once() {
        assert_eq!(clock_offset([0.9999, 1.0001]), "1.000 s ahead");
        assert_eq!(clock_offset([0.25, 0.3]), "0.250 to 0.300 s ahead");
        assert_eq!(clock_offset([-0.3, -0.25]), "0.250 to 0.300 s behind");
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
