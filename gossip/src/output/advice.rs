//! Log messages for problems that an operator has to solve: the node may run where nobody reads its events.

use crate::Event;

/// Logs a warning, with advice, if the event reports a problem that keeps the cluster from working until somebody acts.
pub(crate) fn warn_of(event: &Event) {
    match event {
        Event::FoundersDiffer { by, theirs, ours, their_lease, our_lease } => {
            let advice = "give all founders the same voters and the same lease, which is ten intervals by default; if this comes \
                again, start each of them once with abandon_founding";
            tracing::warn!(?by, ?theirs, ?ours, ?their_lease, ?our_lease, advice, "gossip.founders_differ");
        }
        Event::FoundersMissing { names } if names.is_empty() => {
            let advice = "no history has begun, and this node was told of no voters: see what those say that were, or tell some";
            tracing::warn!(advice, "gossip.founders_missing");
        }
        Event::FoundersMissing { names } => {
            let advice = "start them, each with a data directory and the same voters: there is no lease before all have met";
            tracing::warn!(?names, advice, "gossip.founders_missing");
        }
        Event::LeaseLengthUnfit { problem, .. } => {
            let advice = "change the length with change_lease_length, or configure this node as it was";
            tracing::warn!(%problem, advice, "gossip.lease_length_unfit");
        }
        Event::Votes { votes } if !votes.all_well() => tracing::warn!(%votes, "gossip.votes"),
        Event::SeedOfOtherCluster { addr } => {
            let advice =
                "this seed belongs to a cluster with another name: compare the names, or give another seed";
            tracing::warn!(%addr, advice, "gossip.seed_of_other_cluster");
        }
        Event::DuplicateCluster { .. } => tracing::error!(advice = %event, "gossip.duplicate_cluster"),
        Event::HistoryAwaited => {
            let advice = "start the voters, or a node that was a member before. If all disks are new, give all nodes another key: somebody \
                          repeats old datagrams";
            tracing::warn!(advice, "gossip.history_awaited");
        }
        Event::Outdated { id, reads } => {
            let advice =
                "upgrade this node: its release cannot follow what the voters decide, and it gets no lease";
            tracing::warn!(?id, reads = reads.get(), advice, "gossip.outdated");
        }
        Event::VotersAwaited { names } => {
            let advice = "start them, each with a data directory and a release that can follow: the voters change when all are there";
            tracing::warn!(?names, advice, "gossip.voters_awaited");
        }
        Event::HistoryAbandoned { view } => {
            let (genesis, epoch, dead) = (view.genesis, view.epoch, view.gone.len());
            let leases: Vec<_> = view.leases.keys().collect();
            tracing::warn!(%genesis, %epoch, ?leases, dead, "gossip.history_abandoned");
        }
        Event::ClockOff { id, ahead } => {
            let advice = "see what sets that host's clock: its time daemon, the servers that it asks, or the host of its virtual machine";
            tracing::warn!(%id, %ahead, advice, "gossip.clock_off");
        }
        Event::ClocksDisagree => {
            let advice = "the voters' clocks are so far apart that nobody can say which is wrong: compare each with a clock you trust";
            tracing::warn!(advice, "gossip.clocks_disagree");
        }
        Event::KeyUnknown { from, entry } => {
            let advice = "a node there has other keys than this one, none, or another cluster name. Compare both, unless keys are \
                          being replaced";
            tracing::warn!(%from, %entry, advice, "gossip.key_unknown");
        }
        _ => {}
    }
}
