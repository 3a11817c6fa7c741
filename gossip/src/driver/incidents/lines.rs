//! Writes the lines of the log, within their quotas.

use std::collections::BTreeMap;
use std::time::Duration;

use tracing::Level;

use super::quota::Quota;
use crate::core::driver_api::LeaseName;
use crate::{Incarnation, NodeId, log};

const TARGET: &str = "gossip::incidents";

/// The kinds of lines. Each has a quota of its own, so that many suspicions cannot hide a death.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    Joins,
    Leaves,
    Suspicions,
    Recoveries,
    Deaths,
    Unreachable,
    OwnState,
    Pauses,
    Voters,
    Clocks,
    Leases,
    Holders,
    LostLeases,
    /// The warnings with this name.
    Problems(&'static str),
}

impl Kind {
    /// How long a quota lasts. A process that stalls tends to do so for hours, and each pause says
    /// little that the last one did not.
    const fn period(self) -> Duration {
        match self {
            Self::Pauses => Duration::from_mins(10),
            _ => Duration::from_mins(1),
        }
    }

    const fn words(self) -> &'static str {
        match self {
            Self::Joins => "members that joined or moved",
            Self::Leaves => "members that left",
            Self::Suspicions => "suspicions",
            Self::Recoveries => "recoveries",
            Self::Deaths => "deaths",
            Self::Unreachable => "unreachable members",
            Self::OwnState => "the state of this node",
            Self::Pauses => "pauses of this process",
            Self::Voters => "the voters",
            Self::Clocks => "clocks",
            Self::Leases => "leases that were acquired or released",
            Self::Holders => "the leases of other nodes",
            Self::LostLeases => "lost leases",
            Self::Problems(name) => name,
        }
    }
}

/// What a line is about.
#[derive(Clone, Copy)]
pub(super) struct Subject<'a> {
    pub(super) member: &'a NodeId,
    pub(super) incarnation: Incarnation,
    pub(super) lease: Option<&'a LeaseName>,
}

#[derive(Debug, Default)]
pub(super) struct Lines {
    /// Warnings have quotas of their own, so that other lines cannot crowd them out.
    quotas: BTreeMap<(Kind, Level), Quota>,
}

impl Lines {
    pub(super) fn write(
        &mut self,
        level: Level,
        kind: Kind,
        subject: Subject<'_>,
        words: std::fmt::Arguments<'_>,
        now: Duration,
    ) {
        let Subject { member, incarnation, lease } = subject;
        if !self.admit(level, kind, lease.unwrap_or(member), now) {
            return;
        }
        let (member, lease, words) = (member.clone(), lease.cloned(), words.to_string());
        log::defer(move || {
            let (member, lease) = (member.as_str(), lease.as_ref().map(LeaseName::as_str));
            if level == Level::WARN {
                tracing::warn!(target: TARGET, member, %incarnation, lease, "{words}");
            } else {
                tracing::info!(target: TARGET, member, %incarnation, lease, "{words}");
            }
        });
    }

    /// Counts a line about `name`, and returns whether to write it.
    pub(super) fn admit(&mut self, level: Level, kind: Kind, name: &NodeId, now: Duration) -> bool {
        self.handle_timeout(now);
        self.quotas.entry((kind, level)).or_default().admit(name, kind.period(), now)
    }

    /// Says how many lines were left out in the periods that have ended by `now`.
    pub(super) fn handle_timeout(&mut self, now: Duration) {
        for (&(kind, level), quota) in &mut self.quotas {
            let Some(left_out) = quota.end_period(now) else { continue };
            let (count, about) = (left_out.count, kind.words());
            let words =
                format!("{count} further lines about {about} were left out, concerning {left_out}");
            log::defer(move || match level == Level::WARN {
                true => tracing::warn!(target: TARGET, count, "{words}"),
                false => tracing::info!(target: TARGET, count, "{words}"),
            });
        }
    }
}

/// A node that stops still says what it has left out.
impl Drop for Lines {
    fn drop(&mut self) {
        self.handle_timeout(Duration::MAX);
    }
}
