//! The text of each event, its advice, and its warning in the log.

use std::fmt::{self, Display, Formatter};

use super::{Name, Names, write_opinion};
use crate::core::events::voter_health::{OTHER_HISTORY_ADVICE, OTHER_HISTORY_CAUSE};
use crate::core::types::metadata::MetadataChange;
use crate::output::deciding_epoch;
use crate::{Event, NodeId};

/// One line that says what happened, and to which incarnation of which node. If action is needed,
/// the line ends with advice.
///
/// ```
/// # use gossip::lease::Epoch;
/// # use gossip::{Event, Incarnation, NodeId, Verdict};
/// # let (id, incarnation, epoch) = (NodeId::new("n2")?, Incarnation::FIRST, Epoch::FIRST);
/// let event = Event::Verdict { id, incarnation, verdict: Verdict::Dead { epoch } };
/// assert_eq!(event.to_string(), "n2, incarnation 1: dead (view 0)");
/// # Ok::<(), gossip::error::IdError>(())
/// ```
impl Display for Event {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        describe(f, self)?;
        if let Some(advice) = advice(self) {
            write!(f, ": {advice}")?;
        }
        Ok(())
    }
}

/// Writes what happened.
#[deny(clippy::wildcard_enum_match_arm)]
fn describe(f: &mut Formatter<'_>, event: &Event) -> fmt::Result {
    let instance = |id, incarnation| {
        fmt::from_fn(move |f| write!(f, "{}, incarnation {incarnation}", Name(id)))
    };
    match event {
        Event::Started { incarnation } => write!(f, "this node starts, incarnation {incarnation}"),
        Event::Ready => f.write_str("this node knows the cluster"),
        Event::Joined { id, incarnation, addr } => {
            write!(f, "{}: joined at {addr}", instance(id, incarnation))
        }
        Event::Updated { id } => write!(f, "{} has changed its metadata or its status", Name(id)),
        Event::MetadataChanged { id, changes } => write_changes(f, id, changes),
        Event::Told { from, topic, body } => {
            let text = String::from_utf8_lossy(body);
            write!(f, "{} broadcasts on {}: {text:?}", Name(from), topic.escape_debug())
        }
        Event::AddrChanged { id, addr } => write!(f, "{} is now at {addr}", Name(id)),
        Event::Left { id, incarnation } => {
            write!(f, "{}: leaves gracefully", instance(id, incarnation))
        }
        Event::Unreachable { id, incarnation } => {
            write!(f, "{}: unreachable", instance(id, incarnation))
        }
        Event::Reachable { id, incarnation } => {
            write!(f, "{}: reachable again", instance(id, incarnation))
        }
        Event::Forgotten { id, incarnation } => {
            write!(f, "{}: forgotten; it rejoins if it is alive", instance(id, incarnation))
        }
        Event::Opinion { observer, target, opinion, phi, .. } => {
            write_opinion(f, observer, *opinion, &Name(target), *phi)
        }
        Event::SuspicionReason { observer, target, reason, .. } => {
            write!(f, "{} suspects {} because {reason}", Name(observer), Name(target))
        }
        Event::Unobserved { id, .. } => write!(f, "this node no longer observes {}", Name(id)),
        Event::ProcessPaused { length } => write!(f, "this process did not run for {length:?}"),
        Event::SeedsSilent { rounds: 1 } => {
            f.write_str("no seed has answered 1 round of join requests")
        }
        Event::SeedsSilent { rounds } => {
            write!(
                f,
                "no seed has answered {rounds} rounds of join requests, so this node may be cut \
                 off: start a seed, or check the seeds' addresses and keys"
            )
        }
        Event::SeedOfOtherCluster { addr } => {
            write!(f, "the seed at {addr} belongs to a cluster with another name")
        }
        Event::Refused { by, reason } => write!(f, "{by} refuses to let this node join: {reason}"),
        Event::NameConflict { id, incarnation, .. } => {
            write!(f, "two processes are called {}", instance(id, incarnation))
        }
        Event::Superseded { incarnation } => {
            write!(f, "a later start of this node, incarnation {incarnation}, has replaced it")
        }
        Event::LeaveDone { acknowledged, told } => {
            write!(f, "this node has left: {acknowledged} of {told} neighbours have acknowledged")
        }
        Event::ClockOff { id, ahead } => write!(f, "the clock of {} is wrong, {ahead}", Name(id)),
        Event::ClockGood { id } => write!(f, "the clock of {} is right again", Name(id)),
        Event::ClockStepped { id, by } => {
            write!(f, "the clock of {} jumped by {:+.4} s", Name(id), *by as f64 / 1e6)
        }
        Event::ClockDrifts { ppm } => {
            write!(f, "this host's wall clock drifts by {:+.1} ms a second", *ppm as f64 / 1e3)
        }
        Event::ClocksDisagree => {
            f.write_str("the voters' clocks differ too much to tell which is wrong")
        }
        Event::ClocksAgree => f.write_str("the clocks of most voters may be right again"),
        Event::Verdict { id, incarnation, verdict } => {
            write!(f, "{}: {verdict}", instance(id, incarnation))?;
            if let Some(epoch) = deciding_epoch(*verdict) {
                write!(f, " (view {epoch})")?;
            }
            Ok(())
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
        Event::HistoryAbandoned { view } => {
            write!(f, "cluster {} is abandoned, after {view}", view.cluster_id)
        }
        Event::OtherHistory { id } => write!(
            f,
            "{} has another history of decisions than most voters, {OTHER_HISTORY_CAUSE}, and can \
             neither vote nor hold a lease",
            Name(id)
        ),
        Event::FetchAbandoned { epoch } => write!(
            f,
            "this voter cannot fetch view {epoch}, which a member has announced, and decides without it"
        ),
        Event::DuplicateCluster { genesis } => write!(
            f,
            "this node has bootstrapped a second cluster although it is a voter of cluster \
             {genesis}, and has ended its leases"
        ),
        Event::StoreFailed { error } => write!(f, "the store cannot be used: {error}"),
        Event::StoreRecovered => f.write_str("the store works again"),
        Event::TakeoverPending { by, wait, record_lost } => {
            let cause = if *record_lost {
                "found the record in the store missing or rolled back"
            } else {
                "hears no majority of the voters"
            };
            match wait {
                Some(wait) => {
                    write!(f, "{} {cause}, so a node takes over in {} s", Name(by), wait.as_secs())
                }
                None => write!(f, "{} {cause}, and the grace period is \"never\"", Name(by)),
            }
        }
        Event::TakeoverCancelled { by } => {
            write!(f, "the voters have cancelled the takeover that {} announced", Name(by))
        }
        Event::TakenOver { epoch } => {
            write!(f, "this node has taken over as the only voter (view {epoch})")
        }
        Event::VoteNotHandedOver { .. } => {
            f.write_str("this voter leaves, and no other member has taken its vote")
        }
        Event::StateNotHandedOver { version } => write!(
            f,
            "this node leaves, and too few members have confirmed version {version} of its state"
        ),
        Event::HistoryAwaited => {
            f.write_str("this cluster has voters, but no node has sent its view")
        }
        Event::Outdated { id, .. } => {
            write!(f, "{} runs a release that is too old for the cluster version", Name(id))
        }
        Event::VotersAwaited { names } => {
            write!(f, "the reconfiguration waits for {}", Names(names.iter()))
        }
        Event::FoundersMissing { names } if names.is_empty() => {
            f.write_str("there are no voters yet, and this node has no list of initial voters")
        }
        Event::FoundersMissing { names } => {
            write!(
                f,
                "there are no voters yet, because the bootstrap waits for {}",
                Names(names.iter())
            )
        }
        Event::FoundersDiffer { theirs, ours, their_lease: Some(other), our_lease, .. }
            if theirs == ours && other != our_lease =>
        {
            write!(
                f,
                "the initial voters disagree about the lease length ({our_lease:?} here, and \
                 {other:?} on another)"
            )
        }
        Event::FoundersDiffer { theirs, ours, .. } => {
            let (theirs, ours) = (Names(theirs.iter()), Names(ours.iter()));
            write!(f, "the initial voters disagree about the bootstrap ({theirs} and {ours})")
        }
        Event::LeaseLengthUnfit { problem, .. } => {
            write!(f, "the lease length does not fit this node's settings ({problem})")
        }
        Event::RequestDenied { reason } => {
            write!(f, "a request to the voters was denied: {reason}")
        }
        Event::StorageFailed => {
            f.write_str("the disk has failed, so this node neither votes nor renews leases")
        }
        Event::Lagged { lost: 1 } => f.write_str("1 event was not read in time and is lost"),
        Event::Lagged { lost } => write!(f, "{lost} events were not read in time and are lost"),
        #[cfg(feature = "crypto")]
        Event::KeyUnknown { from, entry } => {
            write!(
                f,
                "{from} uses {entry}, which is not among this node's keys, or has another cluster \
                 name"
            )
        }
    }
}

/// A pattern for the events of normal operation, which need neither advice nor a warning.
macro_rules! routine_event {
    () => {
        Event::Started { .. }
            | Event::Ready
            | Event::Joined { .. }
            | Event::Updated { .. }
            | Event::MetadataChanged { .. }
            | Event::Told { .. }
            | Event::AddrChanged { .. }
            | Event::Left { .. }
            | Event::LeaveDone { .. }
            | Event::View { .. }
            | Event::Standing { .. }
            | Event::Lease { .. }
            | Event::LeaseSafe { .. }
            | Event::ClockGood { .. }
            | Event::ClockStepped { .. }
            | Event::ClocksAgree
            | Event::StoreRecovered
            | Event::TakenOver { .. }
            | Event::Unreachable { .. }
            | Event::Reachable { .. }
            | Event::Forgotten { .. }
            | Event::Opinion { .. }
            | Event::SuspicionReason { .. }
            | Event::Unobserved { .. }
            | Event::ProcessPaused { .. }
            | Event::Verdict { .. }
    };
}
#[cfg(feature = "tokio")]
pub(crate) use routine_event;

/// What an operator or a program has to do about an event, if anything.
#[deny(clippy::wildcard_enum_match_arm)]
pub(crate) fn advice(event: &Event) -> Option<&'static str> {
    Some(match event {
        Event::SeedOfOtherCluster { .. } => "compare the cluster names, or use another seed",
        Event::NameConflict { .. } => "rename or stop one",
        Event::ClockOff { .. } | Event::ClockDrifts { .. } => {
            "check that host's time daemon, its time servers, and the host of its virtual machine"
        }
        Event::ClocksDisagree => "compare each voter's clock with one that you trust",
        Event::OtherHistory { .. } => OTHER_HISTORY_ADVICE,
        Event::FetchAbandoned { .. } => {
            "check the network, and whether a voter was restored from a backup"
        }
        Event::DuplicateCluster { .. } => {
            "stop it, delete its data directory, and start it without initial voters and with a \
             seed of that cluster"
        }
        Event::HistoryAwaited => {
            "start the voters, or a former member. If all data directories are new, old datagrams \
             are being replayed, so give all nodes another key"
        }
        Event::TakeoverPending { wait: None, .. } => {
            "make sure that the voters' processes have ended, and force a takeover"
        }
        Event::TakeoverPending { record_lost: false, .. } => {
            "if voters have crashed, exit_dir avoids this wait when they restart. If they are \
             still running, check that UDP passes between them and that node"
        }
        Event::VoteNotHandedOver { has_store: false } => {
            "keep its data directory until it runs again or the voters have changed, and stop no \
             other voter meanwhile"
        }
        Event::StateNotHandedOver { .. } => {
            "its last writes may be lost, so flush the state before leaving, or raise leave_timeout"
        }
        Event::TakeoverCancelled { .. } => {
            "if this repeats, check that UDP passes between that node and the voters"
        }
        Event::Outdated { .. } => "upgrade it, because it cannot acquire a lease until then",
        Event::VotersAwaited { .. } => {
            "start them within a minute, each with a data directory and a release that supports \
             the cluster version"
        }
        Event::FoundersMissing { names } if names.is_empty() => {
            "start the initial voters, or read their logs"
        }
        Event::FoundersMissing { .. } => {
            "start them, each with a data directory and the same initial voters. If they are running, \
             list them by their exact node names"
        }
        Event::FoundersDiffer { .. } => {
            "give all of them the same list and the same lease length, whose default depends on \
             the interval. If this still repeats, start each once with abandon_founding"
        }
        Event::LeaseLengthUnfit { .. } => {
            "change the lease length of the cluster, or restore this node's former settings"
        }
        Event::StorageFailed => "free some space or file descriptors, or repair the disk",
        Event::Lagged { .. } => "read the state again",
        #[cfg(feature = "crypto")]
        Event::KeyUnknown { .. } => {
            "compare the keys and cluster names of both nodes, unless keys are being rotated"
        }
        // These report changes and failures that the cluster deals with by itself.
        routine_event!()
        | Event::SeedsSilent { .. }
        | Event::Superseded { .. }
        | Event::HistoryAbandoned { .. }
        | Event::TakeoverPending { record_lost: true, .. }
        | Event::VoteNotHandedOver { has_store: true } => return None,
        // What to do depends on the value in the event, whose own text explains the problem.
        Event::Refused { .. }
        | Event::Votes { .. }
        | Event::StoreFailed { .. }
        | Event::RequestDenied { .. } => return None,
    })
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
