//! Collects what was said and done in a scenario, and draws conclusions from it.
//!
//! The input is lines of processes and actions of the harness, the results are beliefs and figures.
//! Everything here is a function of the log, so tests can use hand-written logs to show that a
//! claim catches what it should.

mod belief;
mod exclusion;
mod line;
mod log;
mod lossy_join;
mod metrics;
mod pools;
mod presence;
mod quorum;
mod recovery;
mod removals;
mod sick_member;
#[cfg(test)]
pub(crate) mod synthetic;
mod traffic;

pub(crate) use belief::{Beliefs, Held};
pub(crate) use exclusion::{List, exclusions};
pub(crate) use line::{LeaseState, Line, View, parse, parse_of_peer, parse_write};
pub(crate) use log::{
    Action, BareLoops, Fault, LINKS_ARE_SET, LINKS_CHANGE, LONG_PAUSE_S, Log, Sample, Sent, What,
    name,
};
pub(crate) use lossy_join::LossyJoin;
pub(crate) use metrics::{
    Cost, DeathReports, accusations, costs, death_reports, detections, mistakes, notices,
};
pub(crate) use pools::{COUNTING_BEGINS, COUNTING_ENDS, POOLS_WATCHED, Pools};
pub(crate) use presence::Presence;
pub(crate) use quorum::{Quorum, deaths, holder, survivors_declared_dead};
pub(crate) use recovery::{known_by_all, recoveries};
pub(crate) use removals::Removals;
pub(crate) use sick_member::SickMember;
pub(crate) use traffic::Traffic;
