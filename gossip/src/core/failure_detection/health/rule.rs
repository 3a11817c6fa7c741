//! The rule that decides a member's health.

use crate::core::failure_detection::reachability::ProbeResults;
use crate::core::membership::reports::ACCUSERS_MIN;
use crate::core::types::health::Health;
use crate::core::types::opinion::Opinion;
use crate::core::types::view::Cause;

/// For how long a reply is recent, and how long one may take. A neighbour acknowledges a heartbeat
/// at least this often. With the wait for the next tick, level and routing disagree for less than
/// ten.
pub(super) const RECENT_REPLY_INTERVALS: u32 = 8;

/// All that this node has for and against one member.
#[derive(Debug, Clone, Copy)]
pub(super) struct MemberEvidence {
    pub(super) history: History,
    /// It has acknowledged a heartbeat lately, or is excused by the pause that it has announced.
    pub(super) acknowledges: bool,
    pub(super) probes: ProbeResults,
    pub(super) is_unreachable: bool,
    pub(super) heartbeats: Heartbeats,
    /// The credible observers that suspect it, and that it has not rebutted.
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
    pub(super) has_recent_reply: bool,
    /// It has done so through other nodes, perhaps somewhat longer ago.
    pub(super) replies_indirectly: bool,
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
            _ if self.end == Some(Cause::Dead) => Health::Dead,
            _ if self.end == Some(Cause::Left) => Health::Left,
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
            // The voters may be unable to lift a suspension, so the member's replies can outweigh
            // it.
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
            // It sends heartbeats only once it has made the same change to the rings.
            Heartbeats::Awaited if self.history.has_recent_reply => (Health::Healthy, None),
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
        is_usable && !self.is_pausing
    }

    fn outweighs_suspension(self) -> bool {
        // Only some nodes get answers from a partially connected member, but all pools must agree.
        mark!(reply_outweighs_suspension if self.probes.outweighs_suspension);
        (self.probes.outweighs_suspension && !self.history.has_just_returned)
            || self.probes.is_partial
    }

    fn is_missing(self, health: Health, opinion: Option<Opinion>) -> bool {
        let is_suspected = opinion.is_some()
            && self.heartbeats == Heartbeats::Judged(Opinion::Suspect)
            && !mutant!(OverlooksSuspicion);
        match health {
            Health::Healthy | Health::Pausing => mutant!(BelievesOneObserver) && self.accusers > 0,
            // The table of the dead has the level of a dead node, and one that has left has none.
            Health::Dead | Health::Left => false,
            _ if mutant!(WaitsForDeath) && self.heartbeats == Heartbeats::NotExpected => false,
            _ if self.history.was_missing || is_suspected => true,
            _ if self.acknowledges || self.history.has_recent_reply => false,
            // These may not have been asked yet, or are asked only once in a while.
            Health::Unconfirmed => self.history.is_overdue,
            Health::Partitioned => self.history.is_overdue && !self.history.replies_indirectly,
            Health::PartiallyConnected => !self.history.replies_indirectly,
            Health::Suspended => !self.probes.outweighs_suspension,
            Health::Unknown => self.heartbeats != Heartbeats::NotExpected,
            Health::Accused | Health::Suspected | Health::Unreachable => true,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// One way to change the evidence.
    type Fact = fn(&mut MemberEvidence);

    const DEAD: Fact = |it| it.end = Some(Cause::Dead);
    const LEFT: Fact = |it| it.end = Some(Cause::Left);
    const STRANGER: Fact = |it| it.heartbeats = Heartbeats::NotExpected;
    const NEW: Fact = |it| it.heartbeats = Heartbeats::Awaited;
    const SILENT: Fact = |it| it.heartbeats = Heartbeats::Judged(Opinion::Suspect);
    const CUT_OFF: Fact = |it| it.is_cut_off = true;
    const PAUSING: Fact = |it| it.is_pausing = true;
    const SUSPENDED: Fact = |it| it.is_suspended = true;
    const UNREACHABLE: Fact = |it| it.is_unreachable = true;
    const ONE_ACCUSER: Fact = |it| it.accusers = 1;
    const ACCUSED: Fact = |it| it.accusers = 2;
    const EXITED: Fact = |it| it.has_ended = true;
    const PARTIAL: Fact = |it| it.probes.is_partial = true;
    const EXCUSED: Fact = |it| it.probes.is_excused = true;
    const LINK_WORKS: Fact = |it| it.probes.link_works = Some(true);
    const LINK_BROKEN: Fact = |it| it.probes.link_works = Some(false);
    const RELAYED: Fact = |it| it.probes.is_relayed = true;
    const NEEDS_REPLY: Fact = |it| it.probes.needs_reply = true;
    const KEEPS_REPLYING: Fact = |it| it.probes.outweighs_suspension = true;
    const REPLIED: Fact = |it| it.history.has_recent_reply = true;
    const REPLIED_INDIRECTLY: Fact = |it| it.history.replies_indirectly = true;
    const OVERDUE: Fact = |it| it.history.is_overdue = true;
    const JUST_RETURNED: Fact = |it| it.history.has_just_returned = true;
    const WAS_MISSING: Fact = |it| it.history.was_missing = true;
    const FAILED_CHECK: Fact = |it| it.history.has_failed_check = true;

    /// A trusted neighbour, but for these facts.
    fn evidence(facts: &[Fact]) -> MemberEvidence {
        let mut evidence = MemberEvidence {
            history: History::default(),
            acknowledges: false,
            probes: ProbeResults {
                is_partial: false,
                is_excused: false,
                link_works: None,
                is_relayed: false,
                needs_reply: false,
                outweighs_suspension: false,
            },
            is_unreachable: false,
            heartbeats: Heartbeats::Judged(Opinion::Trust),
            accusers: 0,
            has_ended: false,
            is_suspended: false,
            is_pausing: false,
            end: None,
            is_cut_off: false,
        };
        for fact in facts {
            fact(&mut evidence);
        }
        evidence
    }

    #[derive(Debug, PartialEq, Eq)]
    enum Effect {
        Routable,
        /// Not routable, but its level stays low.
        Withheld,
        /// Not routable, and its level is raised.
        Missing,
        /// Routable, although its level is raised.
        RoutableButMissing,
    }

    #[test]
    fn each_outcome_has_its_effect_on_routing_and_on_the_level() {
        use Effect::{Missing, Routable, RoutableButMissing, Withheld};
        let cases: &[(&[Fact], Health, Effect)] = &[
            (&[], Health::Healthy, Routable),
            (&[STRANGER], Health::Healthy, Routable),
            (&[ONE_ACCUSER], Health::Healthy, Routable),
            (&[WAS_MISSING], Health::Healthy, Routable),
            (&[NEW, RELAYED], Health::Healthy, Routable),
            (&[CUT_OFF], Health::Unknown, RoutableButMissing),
            (&[CUT_OFF, STRANGER], Health::Unknown, Withheld),
            (&[PAUSING], Health::Pausing, Withheld),
            (&[PARTIAL], Health::PartiallyConnected, RoutableButMissing),
            (&[PARTIAL, REPLIED_INDIRECTLY], Health::PartiallyConnected, Routable),
            (&[NEW], Health::Unconfirmed, Withheld),
            (&[NEW, REPLIED], Health::Healthy, Routable),
            (&[NEW, OVERDUE], Health::Unconfirmed, Missing),
            (&[STRANGER, NEEDS_REPLY, RELAYED], Health::Unconfirmed, Withheld),
            (&[FAILED_CHECK, WAS_MISSING], Health::Unconfirmed, Missing),
            (&[ACCUSED], Health::Accused, Missing),
            (&[ACCUSED, REPLIED], Health::Accused, Withheld),
            (&[SILENT], Health::Suspected, Missing),
            (&[SILENT, REPLIED], Health::Suspected, Missing),
            (&[SUSPENDED], Health::Suspended, Missing),
            (&[SUSPENDED, KEEPS_REPLYING], Health::Suspended, Routable),
            (&[SUSPENDED, KEEPS_REPLYING, JUST_RETURNED], Health::Suspended, Withheld),
            (&[SUSPENDED, KEEPS_REPLYING, ACCUSED], Health::Suspended, Withheld),
            (&[SUSPENDED, KEEPS_REPLYING, SILENT], Health::Suspended, Missing),
            (&[LINK_BROKEN], Health::Partitioned, Withheld),
            (&[LINK_BROKEN, OVERDUE], Health::Partitioned, Missing),
            (&[LINK_BROKEN, OVERDUE, REPLIED_INDIRECTLY], Health::Partitioned, Withheld),
            (&[STRANGER, UNREACHABLE], Health::Unreachable, Missing),
            (&[STRANGER, DEAD], Health::Dead, Withheld),
            (&[STRANGER, LEFT], Health::Left, Withheld),
            // Probes that reach the member outweigh other evidence, unless its process has exited.
            (&[LINK_WORKS, ACCUSED, UNREACHABLE], Health::Healthy, Routable),
            (&[LINK_WORKS, ACCUSED, EXITED], Health::Accused, Missing),
            (&[EXCUSED, SILENT], Health::Healthy, Routable),
            (&[EXCUSED, SILENT, EXITED], Health::Suspected, Missing),
            (&[PARTIAL, ACCUSED, EXITED], Health::Accused, Missing),
        ];
        for (number, (facts, health, effect)) in cases.iter().enumerate() {
            let found = evidence(facts).assess();
            let found_effect = match (found.is_routable, found.is_missing) {
                (true, false) => Routable,
                (false, false) => Withheld,
                (false, true) => Missing,
                (true, true) => RoutableButMissing,
            };
            assert_eq!((&found.health, &found_effect), (health, effect), "case {number}");
        }
    }

    #[test]
    fn of_any_two_reasons_the_stronger_is_reported() {
        let strongest_first = [
            (DEAD, Health::Dead),
            (LEFT, Health::Left),
            (PARTIAL, Health::PartiallyConnected),
            (UNREACHABLE, Health::Unreachable),
            (LINK_BROKEN, Health::Partitioned),
            (SUSPENDED, Health::Suspended),
            (SILENT, Health::Suspected),
            (ACCUSED, Health::Accused),
            (NEW, Health::Unconfirmed),
            (CUT_OFF, Health::Unknown),
            (PAUSING, Health::Pausing),
        ];
        for (place, &(stronger, health)) in strongest_first.iter().enumerate() {
            for &(weaker, other) in &strongest_first[place..] {
                assert_eq!(evidence(&[weaker, stronger]).assess().health, health, "{other:?}");
            }
        }
    }

    /// Pools follow the rule, and programs may follow `Member::takes_work`.
    #[test]
    fn routing_agrees_with_the_fields_of_a_member_except_for_an_outweighed_suspension() {
        let facts = [
            STRANGER,
            NEW,
            SILENT,
            CUT_OFF,
            PAUSING,
            SUSPENDED,
            UNREACHABLE,
            ACCUSED,
            EXITED,
            PARTIAL,
            EXCUSED,
            LINK_WORKS,
            LINK_BROKEN,
            RELAYED,
            NEEDS_REPLY,
            KEEPS_REPLYING,
            FAILED_CHECK,
        ];
        for choice in 0..1_u32 << facts.len() {
            let mut evidence = evidence(&[]);
            for (_, fact) in facts.iter().enumerate().filter(|(bit, _)| choice >> bit & 1 == 1) {
                fact(&mut evidence);
            }
            let found = evidence.assess();
            let has_link = matches!(evidence.heartbeats, Heartbeats::Judged(_));
            let fields_allow = found.opinion.is_none_or(|it| has_link && it != Opinion::Suspect)
                && found.accusers < ACCUSERS_MIN
                && !evidence.is_pausing;
            let is_barred = evidence.is_suspended && !evidence.outweighs_suspension();
            assert_eq!(found.is_routable, fields_allow && !is_barred, "{evidence:?}");
        }
    }
}
