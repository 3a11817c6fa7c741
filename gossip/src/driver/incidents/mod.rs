//! Logs what an operator needs to reconstruct an incident: what happened to the members, to this
//! node and to its leases. A program that reads no events still gets these lines.
//!
//! This file chooses the events and their words, as do `decisions` and `problems`. `lines` writes
//! them, and `quota` bounds how many.

mod decisions;
mod lines;
mod problems;
mod quota;

use std::collections::BTreeSet;
use std::time::Duration;

use tracing::Level;

use self::decisions::Decisions;
use self::lines::{Kind, Lines, Subject};
use self::problems::{Circumstances, log_problem, name_of_problem};
use crate::core::Node as Core;
use crate::core::driver_api::{
    Epoch, LeaseName, LeaseState, Opinion, QuorumStatus, SuspicionReason,
};
use crate::{Event, NodeId, Verdict, log};

#[derive(Debug, Default)]
pub(super) struct IncidentLog {
    lines: Lines,
    decisions: Decisions,
    has_started: bool,
    /// Whether this incarnation has the member list. Until then, all members are new to it.
    is_ready: bool,
    has_lost_quorum: bool,
    /// The epoch of the first view of this process. The verdicts up to it are history.
    first_epoch: Option<Epoch>,
    /// The members that were logged as suspected or suspended, and are still members.
    suspects: BTreeSet<NodeId>,
    /// Those whose suspension was logged, but not its end.
    suspended: BTreeSet<NodeId>,
    /// A suspicion by this node, whose reason may be the next event.
    unexplained: Option<Event>,
    held: BTreeSet<LeaseName>,
}

impl IncidentLog {
    /// A log for a new core, which may have inherited leases from the previous process.
    pub(super) fn new(core: &Core) -> Self {
        let leases = core.own_leases().map(|(lease, _)| lease);
        let mut log = Self::default();
        log.held.extend(leases.filter(|lease| core.held_lease(lease).is_some()).cloned());
        log
    }

    /// Logs an event if it is an incident. Call [`end_events`](Self::end_events) after the last
    /// one.
    pub(super) fn handle_event(&mut self, core: &Core, event: &Event, now: Duration) {
        if tracing::level_enabled!(Level::DEBUG) {
            let event = event.clone();
            log::defer(move || tracing::debug!(?event, "gossip.event"));
        }
        self.first_epoch = self.first_epoch.or(core.view().map(|view| view.epoch));
        let reason = match event {
            Event::SuspicionReason { reason, .. } => *reason,
            _ => SuspicionReason::Silence,
        };
        self.log_suspicion(reason, now);
        self.handle_member_event(core, event, now);
        self.handle_own_event(core, event, now);
        self.handle_problem(core, event, now);
        self.decisions.handle_event(&mut self.lines, own_subject(core), event, now);
    }

    pub(super) fn end_events(&mut self, clock: impl FnOnce() -> Duration) {
        if self.unexplained.is_some() {
            self.log_suspicion(SuspicionReason::Silence, clock());
        }
    }

    /// Says how many lines were left out in the periods that have ended by `now`.
    pub(super) fn handle_timeout(&mut self, now: Duration) {
        self.lines.handle_timeout(now);
    }

    /// Logs an event if it needs an operator.
    pub(super) fn handle_problem(&mut self, core: &Core, event: &Event, now: Duration) {
        let Some(name) = name_of_problem(event) else { return };
        let member = match event {
            Event::OtherHistory { id }
            | Event::Outdated { id, .. }
            | Event::ClockOff { id, .. } => id,
            _ => &core.identity().id,
        };
        if self.lines.admit(Level::WARN, Kind::Problems(name), member, now) {
            let (event, circumstances) = (event.clone(), Circumstances::of(core));
            log::defer(move || log_problem(&event, &circumstances));
        }
    }

    fn log_suspicion(&mut self, reason: SuspicionReason, now: Duration) {
        if let Some(event) = self.unexplained.take()
            && let Event::Opinion { target, incarnation, .. } = &event
        {
            let subject = Subject { member: target, incarnation: *incarnation, lease: None };
            let words = format_args!("{event}, because {reason}");
            self.lines.write(Level::INFO, Kind::Suspicions, subject, words, now);
        }
    }

    fn handle_member_event(&mut self, core: &Core, event: &Event, now: Duration) {
        let own = &core.identity().id;
        let (member, incarnation, level, kind) = match *event {
            Event::Joined { ref id, incarnation, .. } if self.is_ready => {
                (id, incarnation, Level::INFO, Kind::Joins)
            }
            Event::Left { ref id, incarnation } => (id, incarnation, Level::INFO, Kind::Leaves),
            Event::Unreachable { ref id, incarnation }
            | Event::Forgotten { ref id, incarnation } => {
                (id, incarnation, Level::WARN, Kind::Unreachable)
            }
            Event::Reachable { ref id, incarnation } => {
                (id, incarnation, Level::INFO, Kind::Recoveries)
            }
            Event::Opinion { ref observer, ref target, incarnation, opinion, .. }
                if observer == own =>
            {
                if opinion == Opinion::Suspect {
                    self.suspects.insert(target.clone());
                    self.unexplained = Some(event.clone());
                }
                if opinion != Opinion::Trust || !self.suspects.contains(target) {
                    return;
                }
                (target, incarnation, Level::INFO, Kind::Recoveries)
            }
            Event::Verdict { ref id, incarnation, verdict } if id != own => match verdict {
                Verdict::Suspended { epoch } if Some(epoch) > self.first_epoch => {
                    (id, incarnation, Level::INFO, Kind::Suspicions)
                }
                Verdict::Dead { epoch } if Some(epoch) > self.first_epoch => {
                    (id, incarnation, Level::WARN, Kind::Deaths)
                }
                Verdict::Alive if self.suspended.contains(id) => {
                    (id, incarnation, Level::INFO, Kind::Recoveries)
                }
                _ => return,
            },
            _ => return,
        };
        if kind == Kind::Suspicions {
            self.suspects.insert(member.clone());
        } else {
            self.suspects.remove(member);
        }
        match event {
            Event::Verdict { verdict: Verdict::Suspended { .. }, .. } => {
                _ = self.suspended.insert(member.clone());
            }
            Event::Opinion { .. } | Event::Reachable { .. } => {}
            _ => _ = self.suspended.remove(member),
        }
        let subject = Subject { member, incarnation, lease: None };
        let remark = match event {
            Event::Opinion { .. } => ", because it is heard again",
            Event::Unreachable { .. } => ", because it replies to no probe",
            Event::Verdict { verdict: Verdict::Alive, .. } => ", because the voters hear it again",
            Event::Verdict { .. } => ", by a decision of the voters",
            _ => "",
        };
        self.lines.write(level, kind, subject, format_args!("{event}{remark}"), now);
    }

    fn handle_own_event(&mut self, core: &Core, event: &Event, now: Duration) {
        let own = own_subject(core);
        let mut log = |level, kind, words: std::fmt::Arguments<'_>| {
            self.lines.write(level, kind, own, words, now);
        };
        let (level, words) = match *event {
            Event::Started { .. } => {
                self.is_ready = false;
                self.suspects.clear();
                self.suspended.clear();
                if !std::mem::replace(&mut self.has_started, true) {
                    let (version, addr) = (env!("CARGO_PKG_VERSION"), core.record().addr);
                    let cluster = core.config().cluster();
                    let words = format_args!(
                        "this node starts at {addr} in {cluster:?}, with version {version}"
                    );
                    return log(Level::INFO, Kind::OwnState, words);
                }
                (Level::INFO, "this node rejoins the cluster as a new incarnation")
            }
            Event::Ready => {
                self.is_ready = true;
                // Without another member, it may yet wait for one, or serve alone.
                if !core.join_progress().has_caught_up {
                    return;
                }
                (Level::INFO, "this node has joined, and knows the cluster")
            }
            Event::Standing { standing: QuorumStatus::Isolated, .. } => {
                self.has_lost_quorum = true;
                (
                    Level::WARN,
                    "this node has lost its quorum, because no majority of the voters replies to it",
                )
            }
            Event::Standing { standing: QuorumStatus::Evicted, .. } if !core.is_leaving() => {
                self.has_lost_quorum = true;
                (Level::WARN, "the voters have declared this node dead")
            }
            Event::Standing { standing: QuorumStatus::InQuorum, .. } if self.has_lost_quorum => {
                self.has_lost_quorum = false;
                (Level::INFO, "this node has regained its quorum")
            }
            Event::ProcessPaused { length } => {
                // A shorter pause costs no lease.
                let is_long = core.view().is_some_and(|view| 2 * length >= view.lease_length());
                let level = if is_long || length >= core.config().silence_max {
                    Level::WARN
                } else {
                    Level::INFO
                };
                return log(level, Kind::Pauses, format_args!("{event}"));
            }
            Event::ClockGood { .. } | Event::ClockStepped { .. } | Event::ClocksAgree => {
                return log(Level::INFO, Kind::Clocks, format_args!("{event}"));
            }
            Event::AddrChanged { .. } => {
                return log(Level::INFO, Kind::Joins, format_args!("{event}"));
            }
            Event::NameConflict { ref id, incarnation, .. } => {
                let subject = Subject { member: id, incarnation, lease: None };
                return self.lines.write(
                    Level::WARN,
                    Kind::OwnState,
                    subject,
                    format_args!("{event}"),
                    now,
                );
            }
            Event::Lease { ref lease, state, .. } => {
                return self.log_lease(
                    core,
                    event,
                    state,
                    Subject { lease: Some(lease), ..own },
                    now,
                );
            }
            _ => return,
        };
        self.lines.write(level, Kind::OwnState, own, format_args!("{words}"), now);
    }

    fn log_lease(
        &mut self,
        core: &Core,
        event: &Event,
        state: LeaseState,
        subject: Subject<'_>,
        now: Duration,
    ) {
        let Some(lease) = subject.lease else { return };
        let is_evicted = core.standing().quorum_status == QuorumStatus::Evicted;
        let (level, kind, remark) = match state {
            LeaseState::Granted => (Level::INFO, Kind::Leases, " to this node"),
            LeaseState::Released => (Level::INFO, Kind::Leases, " by this node"),
            LeaseState::Lost | LeaseState::Expired if core.is_leaving() => {
                (Level::INFO, Kind::Leases, ", because this node leaves")
            }
            LeaseState::Expired => (
                Level::WARN,
                Kind::LostLeases,
                ", because no majority of the voters has renewed it in time",
            ),
            LeaseState::Lost if is_evicted => {
                (Level::WARN, Kind::LostLeases, ", because the voters have declared this node dead")
            }
            LeaseState::Lost => (
                Level::WARN,
                Kind::LostLeases,
                ", because the voters no longer grant it to this node",
            ),
            LeaseState::Endangered { .. } | LeaseState::Denied(_) => return,
        };
        // A lease that has expired is also released later, which is not worth a line.
        let has_changed = match state {
            LeaseState::Granted => self.held.insert(lease.clone()),
            _ => self.held.remove(lease),
        };
        if has_changed {
            self.lines.write(level, kind, subject, format_args!("{event}{remark}"), now);
        }
    }
}

fn own_subject(core: &Core) -> Subject<'_> {
    let identity = core.identity();
    Subject { member: &identity.id, incarnation: identity.incarnation, lease: None }
}
