//! Converts events and query results to lines. Other crates cannot construct lines, so lines can
//! gain fields.

use std::net::SocketAddr;

use super::{Counters, Member, Opinion, QuorumStatus, Report, Storage, View, rounded};
use crate::core::events::voter_health::VoterHealth;
use crate::core::exports::ClusterVersion;
use crate::core::exports::StorageState;
use crate::core::types::quorum_status::LeaseState;
use crate::core::types::view::{Epoch, LeaseName};
#[cfg(feature = "tokio")]
use crate::driver::error::StopReason;
use crate::output::deciding_epoch;
use crate::wire::Minor;
use crate::{Event, Incarnation, NodeId};

/// Events.
impl Report {
    /// The line of the node `own` for an event. `None` if there is none, or if it needs more than
    /// the event says: see [`started`](Self::started), [`ready`](Self::ready) and
    /// [`metadata`](Self::metadata).
    ///
    /// The `message` of a line is the event's text. For `founders_missing`, `founders_differ`,
    /// `lease_length_unfit` and `key_unknown`, `advise` writes it instead, so that it can name the
    /// program's own options. Pass `ToString::to_string` to use the event's text.
    #[deny(clippy::wildcard_enum_match_arm)]
    pub fn of(own: &NodeId, event: &Event, advise: impl FnOnce(&Event) -> String) -> Option<Self> {
        Some(match event {
            // Membership and failure detection.
            Event::Joined { id, incarnation, addr } => {
                Self::Joined { node: id.clone(), incarnation: *incarnation, addr: *addr }
            }
            Event::Left { id, incarnation } => {
                Self::Left { node: id.clone(), incarnation: *incarnation }
            }
            Event::Unreachable { id, incarnation } => {
                Self::Unreachable { node: id.clone(), incarnation: *incarnation }
            }
            Event::Reachable { id, incarnation } => {
                Self::Reachable { node: id.clone(), incarnation: *incarnation }
            }
            Event::Forgotten { id, incarnation } => {
                Self::Forgotten { node: id.clone(), incarnation: *incarnation }
            }
            Event::Unobserved { id, incarnation } => {
                Self::Unobserved { node: id.clone(), incarnation: *incarnation }
            }
            Event::MetadataChanged { id, changes } => Self::MetadataChanged {
                node: id.clone(),
                changes: changes.iter().map(Into::into).collect(),
            },
            Event::Told { from, topic, body } => Self::Told {
                node: from.clone(),
                topic: topic.clone().into(),
                body: String::from_utf8_lossy(body).into_owned(),
            },
            Event::AddrChanged { id, addr } => Self::Moved { node: id.clone(), addr: *addr },
            Event::Opinion { observer, target, incarnation, opinion, phi } if observer != own => {
                Self::Opinion {
                    observer: observer.clone(),
                    node: target.clone(),
                    incarnation: *incarnation,
                    opinion: Opinion::from(*opinion),
                    phi: rounded(*phi),
                }
            }
            // This node's own opinions each have a kind of line of their own.
            Event::Opinion { target, incarnation, opinion, phi, .. } => {
                let (node, incarnation, phi) = (target.clone(), *incarnation, rounded(*phi));
                match opinion {
                    crate::Opinion::Suspect => Self::Suspected { node, incarnation, phi },
                    crate::Opinion::Trust => Self::Trusted { node, incarnation, phi },
                    crate::Opinion::Unsure => Self::Unsure { node, incarnation, phi },
                }
            }
            Event::SuspicionReason { observer, target, incarnation, reason } => {
                Self::SuspicionReason {
                    observer: observer.clone(),
                    node: target.clone(),
                    incarnation: *incarnation,
                    reason: (*reason).into(),
                }
            }
            Event::ProcessPaused { length } => {
                Self::Paused { node: own.clone(), seconds: length.as_secs_f64() }
            }
            Event::SeedOfOtherCluster { addr } => Self::SeedOfOtherCluster { addr: *addr },
            Event::SeedsSilent { rounds } => Self::SeedsSilent { rounds: *rounds },
            Event::Refused { by, reason } => {
                Self::Refused { by: *by, reason: (*reason).into(), highest: reason.highest() }
            }
            Event::NameConflict { id, incarnation, .. } => {
                Self::Conflict { node: id.clone(), incarnation: *incarnation }
            }
            Event::Superseded { incarnation } => {
                Self::Superseded { node: own.clone(), incarnation: *incarnation }
            }
            #[cfg(feature = "crypto")]
            Event::KeyUnknown { from, entry } => {
                Self::KeyUnknown { from: *from, key: entry.to_string(), message: advise(event) }
            }
            Event::Lagged { lost } => Self::lagged(*lost),

            // Clocks.
            Event::ClockOff { id, ahead } => Self::ClockOff {
                node: id.clone(),
                ahead: super::seconds(*ahead),
                message: event.to_string(),
            },
            Event::ClockGood { id } => Self::ClockGood { node: id.clone() },
            Event::ClockStepped { id, by } => {
                Self::ClockStepped { node: id.clone(), by: *by as f64 / 1e6 }
            }
            Event::ClockDrifts { ppm } => {
                Self::ClockDrifts { rate: *ppm as f64 / 1e6, message: event.to_string() }
            }
            Event::ClocksDisagree => Self::ClocksDisagree { message: event.to_string() },
            Event::ClocksAgree => Self::ClocksAgree {},

            // Voters, leases and the store.
            Event::Verdict { id, incarnation, verdict } => {
                let epoch = deciding_epoch(*verdict);
                Self::Verdict {
                    node: id.clone(),
                    incarnation: *incarnation,
                    verdict: (*verdict).into(),
                    epoch,
                }
            }
            Event::View { view } => Self::view(view),
            Event::Standing { standing, epoch } => {
                let (standing, epoch) = (QuorumStatus::from(*standing), Some(*epoch));
                Self::Standing { node: own.clone(), standing, epoch, storage: None }
            }
            Event::Lease { lease, token, state } => Self::lease(lease, *token, *state),
            Event::LeaseSafe { lease, token } => Self::Lease {
                name: lease.clone(),
                token: Some(*token),
                state: super::LeaseState::Safe,
                remaining: None,
                reason: None,
            },
            Event::Votes { votes } => Self::votes(votes),
            Event::HistoryAbandoned { view } => Self::HistoryAbandoned(View::from(&**view)),
            Event::DuplicateCluster { .. } => Self::DuplicateCluster { message: event.to_string() },
            Event::OtherHistory { id } => {
                Self::OtherHistory { node: id.clone(), message: event.to_string() }
            }
            Event::FetchAbandoned { epoch } => {
                Self::FetchAbandoned { epoch: *epoch, message: event.to_string() }
            }
            Event::StoreFailed { .. } => Self::StoreFailed { message: event.to_string() },
            Event::StoreRecovered => Self::StoreRecovered {},
            Event::TakeoverPending { by, wait, record_lost } => Self::TakeoverPending {
                node: by.clone(),
                wait: wait.map(|wait| rounded(wait.as_secs_f64())),
                record_lost: *record_lost,
                message: event.to_string(),
            },
            Event::TakeoverCancelled { by } => {
                Self::TakeoverCancelled { node: by.clone(), message: event.to_string() }
            }
            Event::TakenOver { epoch } => Self::TakenOver { epoch: *epoch },
            Event::VoteNotHandedOver { has_store } => {
                Self::VoteNotHandedOver { has_store: *has_store, message: event.to_string() }
            }
            Event::StateNotHandedOver { version } => {
                Self::StateNotHandedOver { version: *version, message: event.to_string() }
            }
            Event::HistoryAwaited => Self::HistoryAwaited { message: event.to_string() },
            Event::Outdated { id, reads } => {
                Self::Outdated { node: id.clone(), reads: reads.get(), message: event.to_string() }
            }
            Event::VotersAwaited { names } => {
                Self::VotersAwaited { names: names.clone(), message: event.to_string() }
            }
            Event::FoundersDiffer { by, theirs, ours, their_lease, our_lease } => {
                Self::FoundersDiffer {
                    by: format!("{by:?}"),
                    theirs: theirs.clone(),
                    ours: ours.clone(),
                    their_lease: their_lease.map(|length| length.as_secs_f64()),
                    our_lease: our_lease.as_secs_f64(),
                    message: advise(event),
                }
            }
            Event::FoundersMissing { names } => {
                Self::FoundersMissing { names: names.clone(), message: advise(event) }
            }
            Event::LeaseLengthUnfit { length, .. } => {
                Self::LeaseLengthUnfit { length: length.as_secs_f64(), message: advise(event) }
            }
            Event::RequestDenied { reason } => Self::RequestDenied { reason: (*reason).into() },
            Event::StorageFailed => Self::StorageFailed { node: own.clone() },

            // These lines need more than the event says, so `started`, `ready` and `metadata` make
            // them.
            Event::Started { .. } | Event::Ready | Event::Updated { .. } => return None,
            // The node stops after this event, and the line of `stopped` reports the leave.
            Event::LeaveDone { .. } => return None,
        })
    }

    fn lease(name: &LeaseName, token: Option<Epoch>, state: LeaseState) -> Self {
        let (remaining, reason) = match state {
            LeaseState::Endangered { remaining } => (Some(remaining.as_secs_f64()), None),
            LeaseState::Denied(denial) => (None, Some(denial.into())),
            _ => (None, None),
        };
        Self::Lease { name: name.clone(), token, state: state.into(), remaining, reason }
    }

    /// The node starts an incarnation ([`Event::Started`]), in the process `pid`.
    pub fn started(own: &NodeId, incarnation: Incarnation, addr: SocketAddr, pid: u32) -> Self {
        Self::Started { node: own.clone(), incarnation, addr, pid }
    }

    /// The node knows the cluster ([`Event::Ready`]), which has this many members.
    pub fn ready(own: &NodeId, members: usize) -> Self {
        Self::Ready { node: own.clone(), members }
    }

    /// A member's status and metadata ([`Event::Updated`]).
    pub fn metadata(member: &crate::Member) -> Self {
        let Member { node, status, metadata, .. } = member.into();
        Self::Metadata { node, status, metadata }
    }

    /// This many events or lines were lost on this node ([`Event::Lagged`]).
    pub fn lagged(lost: u64) -> Self {
        Self::Lagged { lost }
    }

    /// The node has stopped.
    #[cfg(feature = "tokio")]
    pub fn stopped(own: &NodeId, reason: &StopReason) -> Self {
        let unconfirmed = matches!(reason, StopReason::Left { acknowledged: 0, .. });
        let reason = match reason {
            StopReason::Left { .. } => "left".to_owned(),
            StopReason::Shutdown => "quit".to_owned(),
            other => other.to_string(),
        };
        Self::Stopped { node: own.clone(), reason, unconfirmed }
    }
}

/// Answers.
impl Report {
    /// All members, in any order.
    pub fn members(members: &[crate::Member]) -> Self {
        let mut members: Vec<_> = members.iter().map(Member::from).collect();
        members.sort_by(|a, b| a.node.cmp(&b.node));
        Self::Members { members }
    }

    /// The opinions of all observers, in any order.
    #[cfg(feature = "tokio")]
    pub fn suspicions(matrix: &[crate::handle::HeldOpinion]) -> Self {
        let mut suspicions: Vec<_> = matrix.iter().map(super::Suspicion::from).collect();
        suspicions.sort_by(|a, b| (&a.observer, &a.node).cmp(&(&b.observer, &b.node)));
        Self::Suspicions { suspicions }
    }

    /// The cluster's keys, and which members use each.
    #[cfg(feature = "tokio")]
    pub fn keys(in_use: &crate::driver::command::KeysInUse) -> Self {
        let mut keys = Vec::new();
        for (entry, members) in &in_use.entries {
            keys.push(super::KeyUse { key: entry.to_string(), members: members.clone() });
        }
        Self::Keys {
            keys,
            unheard: in_use.unheard.clone(),
            problem: in_use.problem.as_ref().map(crate::driver::error::KeyFileError::in_full),
        }
    }

    /// The cluster time, this host's clock, and its neighbours' clocks, in any order.
    #[cfg(feature = "tokio")]
    pub fn clocks(
        clock: &crate::handle::Clock,
        members: &[crate::core::exports::MemberClock],
    ) -> Self {
        let mut members: Vec<_> = members.iter().map(super::MemberClock::from).collect();
        members.sort_by(|a, b| a.node.cmp(&b.node));
        let time = clock.now().map(|time| [time.earliest, time.latest].map(|at| at.as_secs_f64()));
        Self::Clocks { time, ahead: clock.ahead().map(super::seconds), members }
    }

    /// The node's counters.
    pub fn counters(counters: &crate::core::events::counters::Counters) -> Self {
        Self::Counters(Counters::from(counters))
    }

    /// The newest view.
    pub fn view(view: &crate::core::types::view::View) -> Self {
        Self::View(View::from(view))
    }

    /// The cluster version, and the nodes that prevent a higher one.
    pub fn level(level: &ClusterVersion) -> Self {
        Self::Level {
            level: level.decided.get(),
            next: level.next.map(Minor::get),
            behind: level.behind.clone(),
        }
    }

    /// The health of the voters.
    pub fn votes(votes: &VoterHealth) -> Self {
        let voters = votes.voters.iter().map(|(node, condition)| super::Voter {
            node: node.clone(),
            condition: (*condition).into(),
        });
        Self::Votes {
            voters: voters.collect(),
            may_fail: votes.may_fail(),
            lost: votes.is_lost(),
            message: votes.to_string(),
        }
    }

    /// The node's quorum status, the epoch of the newest view that it has stored, and whether it
    /// can store its hard state.
    pub fn standing(
        own: &NodeId,
        standing: crate::core::types::quorum_status::QuorumStatus,
        epoch: Option<Epoch>,
        storage: StorageState,
    ) -> Self {
        let (standing, storage) = (standing.into(), Some(Storage::from(storage)));
        Self::Standing { node: own.clone(), standing, epoch, storage }
    }

    /// The faults that a test has set on the links.
    pub fn fault(fault: impl Into<String>) -> Self {
        Self::Fault { fault: fault.into() }
    }

    /// All commands with their arguments.
    pub fn help(commands: &[&str]) -> Self {
        Self::Help { commands: commands.iter().map(ToString::to_string).collect() }
    }

    /// What went wrong, and what to do.
    pub fn error(message: impl Into<String>) -> Self {
        Self::Error { message: message.into() }
    }
}
