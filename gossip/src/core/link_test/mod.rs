//! The link test: while the network lets some running members reach each other and not others, a
//! node finds out at first hand which of them it reaches.
//!
//! Opinions cannot settle that. Observers on each side accuse the other side, and a node that hears
//! both would believe both. So the node probes every member directly, and those that do not answer
//! through the others. A crash or a clean partition starts no test, because nothing shows that the
//! lost members run.
//!
//! | the test finds | the node |
//! | --- | --- |
//! | that it lacks a quarter of the members, and that two of those run | is in a *partial partition*, and tells the others |
//! | that it lacks most members that take work, and that each one that it reaches has a path to them | is *partially connected* |
//! | that it lacks most voters, and that they run | does not rejoin after an eviction |
//!
//! `docs/design/membership-failures.md` has the reasons. All times are counted in this node's
//! ticks, so a local pause expires nothing.

mod link;
mod notice;

use std::collections::BTreeMap;

use self::link::Link;
use self::notice::{Notice, Notices};
use crate::core::context::{Context, Route};
use crate::core::probing::{Prober, Reply};
use crate::core::status::knowledge::Knowledge;
use crate::core::types::identity::{Identity, InstanceId, Key, StorageId};
use crate::core::types::record::Status;
use crate::wire::Tag;

/// The most members that are tested, beside the voters. The first probes to all of them fit into
/// the socket's buffer. In a larger cluster the test is a sample, on which no pool is based.
const MEMBERS_MAX: usize = 128;
/// A member is not reached after this many unanswered probes, or more on a lossy network.
const PROBES_MIN: u32 = 8;
/// A node that lacks less than this share of the members has so many relays that the observers'
/// opinions agree.
const LACKED_SHARE_MIN: usize = 4;
/// The fewest running members that a node must lack, so that one bad link moves no key.
const LACKED_MIN: usize = 2;
/// The members about which a relay is asked in each round. With two, the relays of a partially
/// connected node prove in one round that it lacks more members than it reaches.
const TARGETS_PER_RELAY: usize = 2;
/// The members that a node in a partial partition adds to its neighbours. With two, the ring
/// survives a crash.
const CONTACTS: usize = 2;
/// For how long a node stays the odd one out. A member that joins meanwhile takes a round to show
/// that it has a path to the others.
const ODD_INTERVALS: u64 = 20;
/// For how long a single sign keeps the test running. It is enough to conclude it.
const CAUSE_INTERVALS: u64 = 20;

#[derive(Debug, Clone, Default)]
pub(crate) struct LinkTest {
    /// The number of intervals since this node has started.
    tick: u64,
    /// Empty unless a test is running.
    links: BTreeMap<Key, Link>,
    notices: Notices,
    /// What this node's probes have said since its last tick.
    notice: Notice,
    /// Whether `links` says which members take work.
    decides_pools: bool,
    /// Whether this node lacks so many members that it is in a partial partition.
    lacks_many: bool,
    /// Until which tick the test runs without another cause.
    has_cause_until: u64,
    /// Until which tick this node counts as the odd one out, while it lacks many members.
    odd_until: u64,
    contacts: Vec<Key>,
    /// How many indirect probes this node has sent, so that their targets take turns.
    indirect_probes: usize,
}

/// What an evicted node has found out about its links.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Prospect {
    /// It reaches most voters, or knows of none.
    Connected,
    /// The voters are running, and would evict its next incarnation too.
    CutOff,
    /// The members that it lacks may have crashed or moved.
    Unclear,
}

/// Inputs.
impl LinkTest {
    /// Once an interval: starts, continues or ends the test.
    pub(crate) fn tick(&mut self, cx: &mut Context, known: Knowledge<'_>, is_evicted: bool) {
        self.tick += 1;
        let is_excluded = known.membership.own().metadata.is_partially_connected();
        let is_told = self.notices.is_told(self.tick);
        let has_cause = self.lacks_many
            || self.tick < self.has_cause_until
            || is_told
            || is_excluded
            || is_evicted
            || known.detection.has_indirect_neighbours();
        // A lack of CPU time looks like bad links, and the test would add to it. An evicted or
        // excluded node needs the test to return.
        let is_too_costly =
            known.detection.local_health.is_starved() && !is_evicted && !is_excluded;
        if !has_cause || is_too_costly {
            self.links.clear();
            self.lacks_many = false;
            return self.set_decides_pools(cx, false);
        }
        self.follow_members(known);
        let probes_needed = known.detection.probes_needed().max(PROBES_MIN);
        for link in self.links.values_mut() {
            let is_lost = link.conclude(probes_needed);
            if is_lost {
                cx.note_change();
            }
        }
        let lacked = self.count(Link::is_lacked);
        let running = self.count(|link| link.is_indirect(self.tick));
        self.lacks_many = running >= LACKED_MIN && self.is_many(lacked);

        if self.is_odd_one_out(known) {
            self.odd_until = self.tick + ODD_INTERVALS;
        }

        let is_complete = known.members().iter_listed().nth(MEMBERS_MAX).is_none();
        self.set_decides_pools(cx, is_complete && (self.lacks_many || is_told));
        // The others have no need to test their links for a node that takes no work anyway.
        let is_reportable = !is_excluded && !is_evicted && !self.is_partially_connected();
        let notice = match is_complete {
            true if self.lacks_many && is_reportable => Notice::Found,
            true => self.notices.to_pass_on(self.tick),
            false => Notice::None,
        };
        if notice > std::mem::replace(&mut self.notice, notice) {
            self.links.values_mut().for_each(Link::probe_soon);
        }
        self.probe_directly(cx, known);
        self.probe_indirectly(cx, known, is_evicted);
    }

    /// Sends the first probes of a node that has just learnt of its eviction. It would otherwise
    /// rejoin up to an interval later.
    pub(crate) fn start(&mut self, cx: &mut Context, known: Knowledge<'_>) {
        self.follow_members(known);
        self.links.values_mut().for_each(Link::probe_soon);
        self.probe_directly(cx, known);
    }

    /// Handles a member's direct probe, which may tell of a partial partition. The member's
    /// interval may be `slowness` times this node's.
    pub(crate) fn on_probe(&mut self, nonce: Tag, slowness: u32) {
        self.notices.receive(nonce, self.tick, slowness);
    }

    /// Handles the reply of the member `key` to a probe of any purpose.
    pub(crate) fn on_probe_reply(&mut self, cx: &mut Context, key: Key, reply: Reply) {
        let Some(link) = self.links.get_mut(&key) else { return };
        let may_be_repaired = match reply.relay {
            None => {
                let was_lacked = link.is_lacked();
                let is_new = link.note_reply(self.tick);
                if is_new {
                    cx.note_change();
                }
                was_lacked
            }
            Some((_, tag)) if link.is_silent() => {
                link.note_relayed_reply(self.tick);
                let relay = self.links.values_mut().find(|link| link.instance().tag() == tag);
                relay.is_some_and(|relay| relay.note_relaying(self.tick))
            }
            Some(_) => false,
        };
        if may_be_repaired {
            self.links.values_mut().filter(|link| link.is_lacked()).for_each(Link::probe_soon);
        }
    }

    /// Notes that a relay has reached a member that was unreachable.
    pub(crate) fn note_cause(&mut self) {
        self.has_cause_until = self.tick + CAUSE_INTERVALS;
    }

    /// Chooses the members that this node adds to its neighbours: those that follow it among the
    /// ones that it reaches. They form a ring on each side of a partial partition, so that updates
    /// and views still get to all. Returns whether they have changed.
    pub(crate) fn choose_contacts(&mut self, own: Key, is_evicted: bool) -> bool {
        let ring = self.links.range(own..).chain(self.links.range(..own));
        let reached = ring.filter(|(_, link)| link.is_reached()).map(|(&key, _)| key);
        let count = if self.lacks_many && !is_evicted { CONTACTS } else { 0 };
        let contacts: Vec<Key> = reached.take(count).collect();
        std::mem::replace(&mut self.contacts, contacts) != self.contacts
    }

    /// Makes the links those to the present members.
    fn follow_members(&mut self, known: Knowledge<'_>) {
        let members = known.members();
        let sample = members.iter_listed().take(MEMBERS_MAX).map(|(key, _)| key);
        let mut before = std::mem::take(&mut self.links);
        for key in sample.chain(known.voter_keys()) {
            if key != known.own
                && !self.links.contains_key(&key)
                && let Some(slot) = members.listed(key)
            {
                let instance = slot.record.identity.instance_id();
                let link = before.remove(&key).filter(|link| link.instance() == instance);
                self.links.insert(key, link.unwrap_or(Link::new(instance, self.decides_pools)));
            }
        }
    }

    fn set_decides_pools(&mut self, cx: &mut Context, decides: bool) {
        if std::mem::replace(&mut self.decides_pools, decides) != decides {
            cx.note_change();
        }
    }

    fn probe_directly(&mut self, cx: &mut Context, known: Knowledge<'_>) {
        for (&key, link) in &mut self.links {
            if link.is_probe_due(self.tick)
                && let Some(route) = route(known, key, link.instance())
            {
                link.note_probe(self.tick);
                Prober::probe(cx, route, self.notice.nonce());
            }
        }
    }

    /// Asks each member that this node reaches about some that it does not.
    fn probe_indirectly(&mut self, cx: &mut Context, known: Knowledge<'_>, is_evicted: bool) {
        let silent = self.links.iter().filter(|(_, link)| link.is_silent());
        let mut targets: Vec<Key> = silent.map(|(&key, _)| key).collect();
        if is_evicted && !self.has_voters(cx, known, Link::is_reached) {
            let voters = known.voter_keys();
            targets.retain(|key| voters.contains(key));
        } else if !self.is_many(targets.len()) {
            return;
        }
        for (&key, relay) in &mut self.links {
            if relay.is_request_due(self.tick)
                && let Some(route) = route(known, key, relay.instance())
            {
                for _ in 0..TARGETS_PER_RELAY.min(targets.len()) {
                    relay.note_request(self.tick);
                    let target = targets[self.indirect_probes % targets.len()];
                    self.indirect_probes = self.indirect_probes.wrapping_add(1);
                    Prober::probe_through_unlimited(cx, route, target);
                }
            }
        }
        // Otherwise a relay could be asked about the same members in every round.
        self.indirect_probes = self.indirect_probes.wrapping_add(cx.rng.below(2));
    }
}

/// Findings.
impl LinkTest {
    pub(crate) fn is_running(&self) -> bool {
        !self.links.is_empty()
    }

    /// Whether this node reaches a member. `None` unless that decides whether it takes work.
    pub(crate) fn reaches(&self, own: Key, key: Key, member: &Identity) -> Option<bool> {
        if !self.decides_pools {
            return None;
        }
        if key == own {
            return Some(true);
        }
        match self.links.get(&key).filter(|link| link.instance() == member.instance_id()) {
            Some(link) if !link.is_late() => link.outcome(),
            // A member that joins meanwhile may be on the other side.
            link => Some(link.is_some_and(Link::is_reached)),
        }
    }

    pub(crate) fn contacts(&self) -> &[Key] {
        &self.contacts
    }

    /// Whether every link has been found to work or not.
    pub(crate) fn is_concluded(&self) -> bool {
        self.is_running() && self.links.values().all(|link| link.outcome().is_some())
    }

    pub(crate) fn is_partially_connected(&self) -> bool {
        self.tick < self.odd_until && self.lacks_many
    }

    /// Whether this node is the odd one out. A member that it reaches, and that has no path to the
    /// others either, would show that the fault is that of a zone.
    fn is_odd_one_out(&self, known: Knowledge<'_>) -> bool {
        let (mut reached, mut lacked) = (0, 0);
        for (&key, link) in &self.links {
            if link.is_reached() && !link.is_relaying(self.tick) {
                return false;
            }
            let wants_work = known.members().listed(key).is_some_and(|slot| {
                slot.record.status == Status::Running && slot.record.metadata.load_share() > 0
            });
            reached += usize::from(wants_work && !link.is_lacked());
            lacked += usize::from(wants_work && link.is_indirect(self.tick));
        }
        lacked >= LACKED_MIN && lacked > reached
    }

    /// Whether this node's next incarnation would be evicted too.
    pub(crate) fn prospect(
        &self,
        cx: &Context,
        known: Knowledge<'_>,
        is_repeated: bool,
    ) -> Prospect {
        if known.members().iter_listed().nth(1).is_none() {
            return Prospect::Connected;
        }
        // Beyond a full mesh, the voters also evict a node that its observers lack. That is taken
        // for the cause only if the eviction `is_repeated`. It ends when the observers are evicted
        // themselves, and no relay reaches them any more.
        let lacks_members = is_repeated
            && (!self.is_running() || self.is_many(self.count(|link| !link.is_reached())));
        let reaches_voters = self.has_voters(cx, known, Link::is_reached);
        if reaches_voters && !lacks_members {
            return Prospect::Connected;
        }
        let would_be_evicted =
            !reaches_voters || self.count(|link| link.is_still_indirect(self.tick)) >= LACKED_MIN;
        let is_running = |link: &Link| link.is_reached() || link.is_indirect(self.tick);
        if would_be_evicted && self.has_voters(cx, known, is_running) {
            Prospect::CutOff
        } else {
            Prospect::Unclear
        }
    }

    /// Whether most voters are this node, or have a link for which `condition` holds. True if this
    /// node knows of no voters.
    fn has_voters(
        &self,
        cx: &Context,
        known: Knowledge<'_>,
        condition: impl Fn(&Link) -> bool,
    ) -> bool {
        let counts = |voter: &StorageId| {
            *voter == cx.identity.storage
                || self
                    .links
                    .iter()
                    .any(|(&key, link)| condition(link) && known.membership.runs_from(key, *voter))
        };
        known.view.is_none_or(|view| view.electorate.majority(counts))
    }

    fn is_many(&self, members: usize) -> bool {
        members >= LACKED_MIN && LACKED_SHARE_MIN * members >= self.links.len()
    }

    fn count(&self, condition: impl Fn(&Link) -> bool) -> usize {
        self.links.values().filter(|link| condition(link)).count()
    }
}

fn route(known: Knowledge<'_>, key: Key, instance: InstanceId) -> Option<Route> {
    Some((known.addr_of(key, &known.members().listed(key)?.record), instance.tag()))
}
