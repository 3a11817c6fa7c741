//! Events, as they stand in a log.

use std::fmt::{self, Display, Formatter};

use super::{Name, Names, count, write_opinion};
use crate::{Event, MetadataChange, NodeId, Verdict};

/// One line that says what happened, and to which life of whom. Where somebody has to act, it says what to do.
///
/// ```
/// # use gossip::{Epoch, Event, Incarnation, NodeId, Verdict};
/// # let (id, incarnation, epoch) = (NodeId::new("n2")?, Incarnation::FIRST, Epoch::GENESIS);
/// let event = Event::Verdict { id, incarnation, verdict: Verdict::Dead { epoch } };
/// assert_eq!(event.to_string(), "n2, incarnation 1: dead (view 0)");
/// # Ok::<(), gossip::IdError>(())
/// ```
impl Display for Event {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Self::Started { incarnation } => write!(f, "this node starts, incarnation {incarnation}"),
            Self::Ready => f.write_str("this node knows the cluster"),
            Self::Joined { id, incarnation, addr } => {
                write!(f, "{}, incarnation {incarnation}: joined at {addr}", Name(id))
            }
            Self::Updated { id } => write!(f, "{} has other metadata or another status", Name(id)),
            Self::MetadataChanged { id, changes } => write_changes(f, id, changes),
            Self::Told { from, topic, body } => {
                let text = String::from_utf8_lossy(body);
                write!(f, "{} tells all about {}: {text:?}", Name(from), topic.escape_debug())
            }
            Self::AddrChanged { id, addr } => write!(f, "{} is now at {addr}", Name(id)),
            Self::Left { id, incarnation } => {
                write!(f, "{}, incarnation {incarnation}: says farewell", Name(id))
            }
            Self::Unreachable { id, incarnation } => {
                write!(f, "{}, incarnation {incarnation}: unreachable", Name(id))
            }
            Self::Reachable { id, incarnation } => {
                write!(f, "{}, incarnation {incarnation}: reachable again", Name(id))
            }
            Self::Forgotten { id, incarnation } => {
                write!(f, "{}, incarnation {incarnation}: forgotten; it rejoins if it is alive", Name(id))
            }
            Self::Opinion { observer, target, opinion, phi, .. } => {
                write_opinion(f, observer, *opinion, &Name(target), *phi)
            }
            Self::Unobserved { id, .. } => write!(f, "{} is no longer observed from here", Name(id)),
            Self::ProcessPaused { length } => write!(f, "this process did not run for {length:?}"),
            Self::SeedsSilent { rounds } => {
                f.write_str("no seed has answered ")?;
                count(f, u64::from(*rounds), "round")?;
                f.write_str(" of calls")
            }
            Self::SeedOfOtherCluster { addr } => {
                write!(f, "the seed at {addr} belongs to a cluster with another name: compare the names")
            }
            Self::Refused { by, reason } => write!(f, "{by} does not take this node in: {reason}"),
            Self::NameConflict { id, incarnation, .. } => {
                write!(
                    f,
                    "two processes are called {}, incarnation {incarnation}: rename or stop one",
                    Name(id)
                )
            }
            Self::Superseded { incarnation } => {
                write!(f, "a later start of this node, incarnation {incarnation}, has taken its place")
            }
            Self::LeaveDone { acknowledged, told } => {
                write!(f, "this node has left: {acknowledged} of {told} neighbours have acknowledged")
            }
            Self::ClockOff { id, ahead } => {
                write!(f, "the clock of {} is wrong, {ahead}: see what sets it", Name(id))
            }
            Self::ClockGood { id } => write!(f, "the clock of {} is right again", Name(id)),
            Self::ClockStepped { id, by } => {
                write!(f, "the clock of {} was set by {:+.4} s", Name(id), *by as f64 / 1e6)
            }
            Self::ClocksDisagree => {
                f.write_str("the voters' clocks differ, and nobody knows which is wrong: compare them")
            }
            Self::ClocksAgree => f.write_str("the clocks of most voters may be right again"),
            Self::Verdict { .. }
            | Self::View { .. }
            | Self::Standing { .. }
            | Self::Lease { .. }
            | Self::LeaseSafe { .. }
            | Self::Votes { .. }
            | Self::HistoryAbandoned { .. }
            | Self::HistoryAwaited
            | Self::DuplicateCluster { .. }
            | Self::Outdated { .. }
            | Self::VotersAwaited { .. }
            | Self::FoundersMissing { .. }
            | Self::FoundersDiffer { .. }
            | Self::LeaseLengthUnfit { .. }
            | Self::RequestDenied { .. }
            | Self::StorageFailed
            | Self::Lagged { .. } => write_decided(f, self),
            #[cfg(feature = "seal")]
            Self::KeyUnknown { from, entry } => {
                write!(
                    f,
                    "{from} speaks with {entry}, which is none of this node's keys, or for another cluster"
                )
            }
        }
    }
}

/// What concerns voters, leases and storage.
fn write_decided(f: &mut Formatter<'_>, event: &Event) -> fmt::Result {
    match event {
        Event::Verdict { id, incarnation, verdict } => {
            write!(f, "{}, incarnation {incarnation}: {verdict}", Name(id))?;
            let epoch = match verdict {
                Verdict::Suspended { epoch } | Verdict::Dead { epoch } | Verdict::Left { epoch } => epoch,
                Verdict::Alive | Verdict::Undecided => return Ok(()),
            };
            write!(f, " (view {epoch})")
        }
        Event::View { view } => view.fmt(f),
        Event::Standing { standing, .. } => write!(f, "this node is {standing}"),
        Event::Lease { lease, token: Some(token), state } => {
            write!(f, "lease {} with token {token}: {state}", Name(lease))
        }
        Event::Lease { lease, token: None, state } => write!(f, "lease {}: {state}", Name(lease)),
        Event::LeaseSafe { lease, token } => {
            write!(f, "lease {} with token {token}: safe again", Name(lease))
        }
        Event::Votes { votes } => write!(f, "voters: {votes}"),
        Event::HistoryAbandoned { view } => write!(f, "history {} is given up, after {view}", view.genesis),
        Event::DuplicateCluster { genesis } => write!(
            f,
            "this node has bootstrapped a second cluster although it is a voter of cluster {genesis}, and has ended its leases: stop it, \
             delete its data directory, and start it without initial voters and with a seed of that cluster"
        ),
        Event::HistoryAwaited => f.write_str(
            "this cluster has voters, and nobody says who they are: start them, or a former member",
        ),
        Event::Outdated { id, .. } => {
            write!(f, "{} runs a release that cannot follow what the voters decide: upgrade it", Name(id))
        }
        Event::VotersAwaited { names } => {
            write!(
                f,
                "voters are awaited: start {}, each with a data directory and a release that can follow",
                Names(names.iter())
            )
        }
        Event::FoundersMissing { names } if names.is_empty() => {
            f.write_str("there are no voters yet, and this node was told of none: start the founders")
        }
        Event::FoundersMissing { names } => {
            write!(f, "there are no voters yet: start {}, each with a data directory", Names(names.iter()))
        }
        Event::FoundersDiffer { theirs, ours, .. } => write!(
            f,
            "founders were told different things ({} and {}): give all the same list and the same lease",
            Names(theirs.iter()),
            Names(ours.iter())
        ),
        Event::LeaseLengthUnfit { problem, .. } => {
            write!(f, "leases do not fit this node's settings: {problem}; change the length for all nodes")
        }
        Event::RequestDenied { reason } => write!(f, "a request to the voters was denied: {reason}"),
        Event::StorageFailed => f.write_str(
            "the disk has failed, so this node neither votes nor vouches: mend it, and start again",
        ),
        Event::Lagged { lost } => {
            count(f, *lost, "event")?;
            let (was, is) = if *lost == 1 { ("was", "is") } else { ("were", "are") };
            write!(f, " {was} not read in time and {is} lost: read the state anew")
        }
        // Those above.
        _ => Ok(()),
    }
}

fn write_changes(f: &mut Formatter<'_>, id: &NodeId, changes: &[MetadataChange]) -> fmt::Result {
    write!(f, "{} changes its metadata", Name(id))?;
    for (at, change) in changes.iter().enumerate() {
        write!(f, "{} {change}", if at > 0 { "," } else { ":" })?;
    }
    Ok(())
}

/// As `role="db" (was "web")`.
impl Display for MetadataChange {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let key = self.key.escape_debug();
        match (&self.before, &self.after) {
            (_, None) => write!(f, "{key} removed"),
            (None, Some(after)) => write!(f, "{key}={after:?}"),
            (Some(before), Some(after)) => write!(f, "{key}={after:?} (was {before:?})"),
        }
    }
}
