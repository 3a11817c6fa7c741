//! The warnings about events that need an operator. Their names and fields are documented.

use tracing::{error, warn};

use crate::core::Node as Core;
use crate::core::driver_api::VoterCondition;
use crate::output::{advice, routine_event};
use crate::{Event, NodeId};

/// How many members are listed beside missing initial voters.
const PRESENT_MAX: usize = 20;

const RESTARTED_ADVICE: &str = "these voters have restarted, and their votes ended with their \
     processes. The wait ends early if they have found the exit files of those processes, for \
     which their exit_dir must survive a restart";

/// What a warning says about the cluster, beyond its event.
pub(super) struct Circumstances {
    /// A few members, which may be missing initial voters under other names.
    present: Vec<NodeId>,
    /// The voters that this node does not hear.
    lost: Vec<NodeId>,
    /// Whether new processes have joined under all their names, which rules out the network.
    have_restarted: bool,
}

impl Circumstances {
    pub(super) fn of(core: &Core) -> Self {
        let members = || core.members().map(|it| it.record.identity.clone());
        let mut present = Vec::from_iter(members().take(PRESENT_MAX).map(|it| it.id));
        present.sort_unstable();
        let voters = core.voter_health().into_iter().flat_map(|health| health.voters);
        let lost = voters.filter(|(_, condition)| *condition != VoterCondition::Healthy);
        let lost = Vec::from_iter(lost.map(|(name, _)| name));
        let has_restarted = |name: &NodeId| {
            let process = members().find(|it| it.id == *name);
            let view = core.view();
            process.zip(view).is_some_and(|(it, view)| !view.voter_config.vouches(&it.storage))
        };
        let have_restarted = !lost.is_empty() && lost.iter().all(has_restarted);
        Self { present, lost, have_restarted }
    }
}

/// Whether the event needs an operator. If so, this is a name for its kind, by which the lines are
/// counted.
#[deny(clippy::wildcard_enum_match_arm)]
pub(super) fn name_of_problem(event: &Event) -> Option<&'static str> {
    Some(match event {
        Event::FoundersDiffer { .. } => "founders_differ",
        Event::FoundersMissing { .. } => "founders_missing",
        Event::LeaseLengthUnfit { .. } => "lease_length_unfit",
        Event::Votes { votes } if !votes.all_well() => "votes",
        Event::SeedOfOtherCluster { .. } => "seed_of_other_cluster",
        Event::DuplicateCluster { .. } => "duplicate_cluster",
        Event::OtherHistory { .. } => "other_history",
        Event::FetchAbandoned { .. } => "fetch_abandoned",
        Event::StoreFailed { .. } => "store_failed",
        Event::TakeoverPending { .. } => "takeover_pending",
        Event::TakeoverCancelled { .. } => "takeover_cancelled",
        Event::VoteNotHandedOver { .. } => "vote_not_handed_over",
        Event::StateNotHandedOver { .. } => "state_not_handed_over",
        Event::HistoryAwaited => "history_awaited",
        Event::Outdated { .. } => "outdated",
        Event::VotersAwaited { .. } => "voters_awaited",
        Event::HistoryAbandoned { .. } => "history_abandoned",
        Event::ClockOff { .. } => "clock_off",
        Event::ClockDrifts { .. } => "clock_drifts",
        Event::ClocksDisagree => "clocks_disagree",
        Event::KeyUnknown { .. } => "key_unknown",
        // These are part of normal operation, in which members fail and the voters stay healthy.
        routine_event!() | Event::Votes { .. } | Event::NameConflict { .. } => return None,
        // The driver reacts to these itself, and logs a failed join or write, rolled-back storage
        // or the reason to stop.
        Event::SeedsSilent { .. }
        | Event::Refused { .. }
        | Event::Superseded { .. }
        | Event::StorageFailed
        | Event::Lagged { .. } => return None,
        // This is left to the program that reads the events.
        Event::RequestDenied { .. } => return None,
    })
}

/// Logs the event if it [is a problem](name_of_problem).
pub(super) fn log_problem(event: &Event, circumstances: &Circumstances) {
    let Circumstances { present, lost, have_restarted } = circumstances;
    let advice = advice(event);
    match event {
        Event::FoundersDiffer { by, theirs, ours, their_lease, our_lease } => {
            warn!(?by, ?theirs, ?ours, ?their_lease, ?our_lease, advice, "gossip.founders_differ");
        }
        Event::FoundersMissing { names } if names.is_empty() => {
            warn!(advice, "gossip.founders_missing");
        }
        Event::FoundersMissing { names } => {
            warn!(?names, ?present, advice, "gossip.founders_missing");
        }
        Event::LeaseLengthUnfit { problem, .. } => {
            warn!(%problem, advice, "gossip.lease_length_unfit");
        }
        Event::Votes { votes } => warn!(%votes, "gossip.votes"),
        Event::SeedOfOtherCluster { addr } => warn!(%addr, advice, "gossip.seed_of_other_cluster"),
        Event::DuplicateCluster { .. } => error!(advice = %event, "gossip.duplicate_cluster"),
        Event::OtherHistory { id } => error!(?id, advice = %event, "gossip.other_history"),
        Event::FetchAbandoned { epoch } => warn!(%epoch, advice = %event, "gossip.fetch_abandoned"),
        Event::StoreFailed { error } => warn!(%error, "gossip.store_failed"),
        Event::TakeoverPending { by, wait, record_lost } => {
            let is_restart = *have_restarted && wait.is_some() && !record_lost;
            let advice = if is_restart { Some(RESTARTED_ADVICE) } else { advice };
            warn!(?by, ?lost, ?wait, record_lost, advice, "gossip.takeover_pending");
        }
        Event::TakeoverCancelled { by } => warn!(?by, advice, "gossip.takeover_cancelled"),
        Event::VoteNotHandedOver { has_store: false } => {
            warn!(advice, "gossip.vote_not_handed_over");
        }
        Event::VoteNotHandedOver { has_store: true } => {
            tracing::info!("gossip.vote_not_handed_over");
        }
        Event::StateNotHandedOver { version } => {
            warn!(version, advice, "gossip.state_not_handed_over");
        }
        Event::HistoryAwaited => warn!(advice, "gossip.history_awaited"),
        Event::Outdated { id, reads } => warn!(?id, reads = reads.get(), advice, "gossip.outdated"),
        Event::VotersAwaited { names } => warn!(?names, advice, "gossip.voters_awaited"),
        Event::HistoryAbandoned { view } => {
            let leases: Vec<_> = view.leases.keys().collect();
            warn!(
                genesis = %view.cluster_id,
                epoch = %view.epoch,
                ?leases,
                dead = view.tombstones.len(),
                "gossip.history_abandoned"
            );
        }
        Event::ClockOff { id, ahead } => warn!(%id, %ahead, advice, "gossip.clock_off"),
        Event::ClockDrifts { ppm } => warn!(ppm, advice, "gossip.clock_drifts"),
        Event::ClocksDisagree => warn!(advice, "gossip.clocks_disagree"),
        Event::KeyUnknown { from, entry } => warn!(%from, %entry, advice, "gossip.key_unknown"),
        _ => {}
    }
}
