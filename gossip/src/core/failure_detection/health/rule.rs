//! The rule that decides a member's health.

use crate::core::failure_detection::reachability::ProbeResults;
use crate::core::membership::reports::ACCUSERS_MIN;
use crate::core::types::health::Health;
use crate::core::types::opinion::Opinion;
use crate::core::types::view::Cause;

/// For how long an answer counts, and how long one may take. A neighbour acknowledges a heartbeat at
/// least this often. With the wait for the next tick, level and routing disagree for less than ten.
pub(super) const ANSWER_INTERVALS: u32 = 8;

/// All that this node has for and against one member.
#[derive(Debug, Clone, Copy)]
pub(super) struct MemberEvidence {
    pub(super) history: History,
    /// It has acknowledged a heartbeat lately, or is excused by the pause that it has announced.
    pub(super) acknowledges: bool,
    pub(super) probes: ProbeResults,
    pub(super) is_unreachable: bool,
    pub(super) heartbeats: Heartbeats,
    /// The credible observers that suspect it, and that it has not answered.
    pub(super) accusers: usize,
    /// Probes have shown it alive, but its process has ended, by an exit notice or by refusals.
    pub(super) has_ended: bool,
    pub(super) is_suspended: bool,
    pub(super) is_pausing: bool,
    /// How its incarnation has ended, if it has. Only this node itself stays listed after that.
    pub(super) end: Option<Cause>,
    /// This node may be cut off, and the member has not answered since.
    pub(super) is_cut_off: bool,
}

/// What this node remembers about a member. The default is that of a member without a record.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct History {
    /// It has replied to a probe lately.
    pub(super) has_replied: bool,
    /// It has done so through other nodes, perhaps somewhat longer ago.
    pub(super) answers_indirectly: bool,
    /// It has not been healthy for longer than an answer takes.
    pub(super) is_overdue: bool,
    /// It was missing until a moment ago, so the voters may be about to evict it.
    pub(super) has_just_returned: bool,
    /// It has been missing, and has not answered since.
    pub(super) was_missing: bool,
    /// It has also failed the check that followed when nothing else spoke against it any more.
    pub(super) has_failed_check: bool,
}

/// What a member's heartbeats show.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Heartbeats {
    /// It is no neighbour, or a change of the rings has only just made it one.
    NotExpected,
    /// The first has not arrived yet.
    Awaited,
    /// They have led to this opinion.
    Judged(Opinion),
}

#[derive(Debug, Clone, Copy)]
pub(crate) struct Assessment {
    pub(crate) health: Health,
    /// The fields of [`Member`](crate::Member) that express the health.
    pub(crate) opinion: Option<Opinion>,
    pub(crate) accusers: usize,
    /// Whether this node's pools route to it, unless it asks to be left out.
    pub(crate) is_routable: bool,
    /// Whether it is dead or has left. Pools then drop it without a hold time.
    pub(crate) is_gone: bool,
    /// Whether it seems to have failed. Its level is then at least the threshold.
    pub(super) is_missing: bool,
}

impl MemberEvidence {
    pub(super) fn assess(self) -> Assessment {
        let (own, mut opinion, accusers) = self.own_finding();
        let health = match own {
            Health::Unreachable | Health::Partitioned | Health::PartiallyConnected => own,
            _ if self.is_suspended => Health::Suspended,
            Health::Suspected => own,
            _ if accusers >= ACCUSERS_MIN => Health::Accused,
            Health::Healthy if self.history.has_failed_check => {
                opinion = Some(match self.heartbeats {
                    Heartbeats::Judged(_) => Opinion::Suspect,
                    _ => Opinion::Unsure,
                });
                Health::Unconfirmed
            }
            Health::Healthy if self.is_pausing => Health::Pausing,
            _ => own,
        };
        let is_routable = match health {
            // The voters may be unable to lift a suspension, so the member's replies can outweigh it.
            Health::Suspended => {
                self.outweighs_suspension() && accusers < ACCUSERS_MIN && self.allows_routing(own)
            }
            _ => self.allows_routing(health),
        };
        let is_missing = self.is_missing(health, opinion);
        Assessment {
            health,
            opinion,
            accusers,
            is_routable,
            is_gone: self.end.is_some(),
            is_missing,
        }
    }

    /// The health by this node's own evidence, its opinion, and the accusers that count beside
    /// these. What the member says of itself is strongest, then probes, and then heartbeats.
    fn own_finding(self) -> (Health, Option<Opinion>, usize) {
        let probes = self.probes;
        if probes.is_partial && !self.has_ended {
            // Its observers keep changing their minds. Pools agree if none heeds them.
            return (Health::PartiallyConnected, None, 0);
        }
        if probes.is_excused && !self.has_ended {
            // This node's own opinions only show its bad links.
            return (Health::Healthy, None, self.accusers);
        }
        let is_reached = probes.link_works == Some(true) && !self.has_ended;
        let (health, opinion) = match self.heartbeats {
            _ if self.is_unreachable && !is_reached => {
                (Health::Unreachable, Some(Opinion::Suspect))
            }
            _ if probes.link_works == Some(false) => (Health::Partitioned, Some(Opinion::Suspect)),
            Heartbeats::Judged(Opinion::Suspect) => (Health::Suspected, Some(Opinion::Suspect)),
            Heartbeats::Judged(opinion) if self.is_cut_off => (Health::Unknown, Some(opinion)),
            Heartbeats::Judged(opinion) => (Health::Healthy, Some(opinion)),
            _ if is_reached => (Health::Healthy, None),
            _ if probes.needs_reply => (Health::Unconfirmed, Some(Opinion::Unsure)),
            _ if probes.is_relayed => (Health::Healthy, None),
            Heartbeats::Awaited => (Health::Unconfirmed, Some(Opinion::Unsure)),
            Heartbeats::NotExpected if self.is_cut_off => (Health::Unknown, Some(Opinion::Unsure)),
            Heartbeats::NotExpected => (Health::Healthy, None),
        };
        // The accusers of a member that this node reaches only have bad links to it.
        (health, opinion, if is_reached { 0 } else { self.accusers })
    }

    /// Whether a member that has this health is routable.
    fn allows_routing(self, health: Health) -> bool {
        let is_usable = match health {
            // Whether a partially connected member stays in a pool is for that pool to decide.
            Health::Healthy | Health::PartiallyConnected => true,
            // A node that may be cut off keeps its neighbours, but does not rely on hearsay.
            Health::Unknown => matches!(self.heartbeats, Heartbeats::Judged(_)),
            _ => false,
        };
        is_usable && !self.is_pausing && self.end.is_none()
    }

    fn outweighs_suspension(self) -> bool {
        // Only some nodes get answers from a partially connected member, but all pools must agree.
        (self.probes.outweighs_suspension && !self.history.has_just_returned)
            || self.probes.is_partial
    }

    fn is_missing(self, health: Health, opinion: Option<Opinion>) -> bool {
        let is_suspected =
            opinion.is_some() && self.heartbeats == Heartbeats::Judged(Opinion::Suspect);
        match health {
            Health::Healthy | Health::Pausing => mutant!(BelievesOneObserver) && self.accusers > 0,
            _ if self.history.was_missing || is_suspected => true,
            _ if self.acknowledges || self.history.has_replied => false,
            // These may not have been asked yet, or are asked only once in a while.
            Health::Unconfirmed => self.history.is_overdue,
            Health::Partitioned => self.history.is_overdue && !self.history.answers_indirectly,
            Health::PartiallyConnected => !self.history.answers_indirectly,
            Health::Suspended => !self.probes.outweighs_suspension,
            Health::Unknown => self.heartbeats != Heartbeats::NotExpected,
            Health::Accused | Health::Suspected | Health::Unreachable => true,
        }
    }
}
