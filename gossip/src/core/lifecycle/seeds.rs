//! The seeds, and when to send join requests: to the seeds until one answers, then periodically to
//! lost members, so that partitions heal.

use std::collections::VecDeque;
use std::net::{IpAddr, SocketAddr};
use std::time::Duration;

use super::absent_seeds::AbsentSeeds;
use super::dead_member_addrs::DeadAddrs;
use super::seed_load::is_chosen;
use super::unmet_seeds::UnmetSeeds;
use crate::core::context::Context;
use crate::core::context::timers::Timer;
use crate::core::events::event::Event;
use crate::core::failure_detection::heartbeats::Detection;
use crate::core::failure_detection::probing::Reply;
use crate::core::membership::Membership;
use crate::core::types::identity::Key;
use crate::core::types::record::Record;

#[derive(Debug, Clone, Default)]
pub(crate) struct Seeds {
    addrs: Vec<SocketAddr>,
    /// How many addresses at the end of `addrs` come from the record in a store.
    stored: usize,
    pub(crate) dead: DeadAddrs,
    /// The latest addresses that were contacted to reach a specific member, oldest first.
    expected: VecDeque<(SocketAddr, Key)>,
    /// The last node whose request this one has ignored, because it was waiting for its own seeds.
    deferred: Option<SocketAddr>,
    unmet: UnmetSeeds,
    absent: AbsentSeeds,
    /// When this incarnation started, and when its youth last caused a lookup of the seeds' names.
    started: Duration,
    looked_up: Duration,
    rounds: u32,
    answered: bool,
    /// Whether a node has refused this one since the last round, which shows that the cluster is
    /// reachable.
    refused: bool,
    /// Whether a member may be missing, so that the driver should resolve the seeds' names again.
    outdated: bool,
    /// Whether this node has caught up with another one, or is the first.
    ready: bool,
    /// Whether it has had the same members as another node.
    caught_up: bool,
}

impl Seeds {
    /// Seeds beyond this number are ignored. It is far above what a cluster needs. It bounds the
    /// burst of padded requests in a round that contacts all seeds.
    const SEEDS_MAX: usize = 64;
    /// A new node waits this many times `seed_retry_max` for its seeds. After that any cluster may
    /// admit it, because its seeds may be gone while it is a seed of the others. With fewer, a few
    /// lost requests could put it into a foreign cluster. With more, it stays alone for longer.
    pub(crate) const AWAITED_RETRIES: u32 = 3;

    pub(crate) fn new(addrs: Vec<SocketAddr>, now: Duration) -> Self {
        let mut seeds = Self { started: now, looked_up: now, ..Self::default() };
        seeds.replace(addrs);
        seeds
    }

    /// Notes that a node has replied to a join request. From now on, requests only serve to heal a
    /// partition.
    pub(crate) fn note_join_reply(&mut self) {
        self.answered = true;
    }

    /// Notes a reply that did not admit this node, so that the seeds are not reported as silent.
    pub(crate) fn note_refusal(&mut self) {
        self.refused = true;
    }

    /// Notes that the node at `addr` will not admit this one, so that only the rounds try it again.
    pub(crate) fn note_rejection(&mut self, addr: SocketAddr) {
        self.unmet.give_up_on(addr);
        self.absent.note_rejection(addr);
    }

    /// Notes a member of some cluster, to which this node turns if its own seeds stay silent.
    pub(crate) fn defer(&mut self, addr: SocketAddr) {
        self.deferred = Some(addr);
    }

    /// Notes that a member has joined.
    pub(crate) fn note_join(&mut self, member: &Record) {
        self.dead.forget(member.addr);
        self.absent.note_join(member);
    }

    pub(crate) fn on_probe_reply(
        &mut self,
        cx: &mut Context,
        membership: &Membership,
        reply: Reply,
    ) {
        self.absent.on_reply(cx, membership, reply);
    }

    /// Runs once per interval.
    pub(crate) fn tick(
        &mut self,
        cx: &mut Context,
        membership: &Membership,
        detection: &Detection,
    ) {
        let now = cx.now.boot;
        if now < self.started + YOUTH && now >= self.looked_up + YOUNG_LOOKUP_GAP {
            (self.outdated, self.looked_up) = (true, now);
        }
        if let Some(addr) = self.deferred.take_if(|_| !membership.awaits_seeds(cx))
            && membership.members.len() == 1
        {
            membership.request_join(cx, addr);
        }
        self.unmet.tick(cx, membership, detection);
        self.absent.tick(cx, membership);
    }

    /// Whether the driver should resolve the seeds' names again. True once for each cause.
    pub(crate) fn poll_refresh(&mut self) -> bool {
        std::mem::take(&mut self.outdated)
    }

    pub(crate) fn is_ready(&self) -> bool {
        self.ready
    }

    /// Whether this incarnation is not ready yet, and has not waited long for that.
    pub(crate) fn is_catching_up(&self, cx: &Context, now: Duration) -> bool {
        !self.ready && now < self.started + cx.config.seed_retry_max
    }

    pub(crate) fn has_caught_up(&self) -> bool {
        self.caught_up
    }

    /// Whether this incarnation is ready without another node, and has waited long for one.
    pub(crate) fn seems_first(&self, cx: &Context, now: Duration) -> bool {
        self.ready && now >= self.started + cx.config.seed_retry_max
    }

    pub(crate) fn mark_caught_up(&mut self) {
        self.caught_up = true;
    }

    pub(crate) fn mark_ready(&mut self) {
        self.ready = true;
    }

    /// Sends a join request to a member's last address. Only that member may answer: another
    /// cluster may use it now.
    pub(crate) fn contact_member(
        &mut self,
        cx: &mut Context,
        membership: &Membership,
        (addr, key): (SocketAddr, Key),
    ) {
        self.expected.retain(|(known, _)| *known != addr);
        if self.expected.len() >= DeadAddrs::MAX {
            self.expected.pop_front();
        }
        self.expected.push_back((addr, key));
        membership.request_join(cx, addr);
    }

    /// The member that this node expects at `addr`, unless that is a seed's address.
    pub(crate) fn expected_at(&self, addr: SocketAddr) -> Option<Key> {
        let &(_, key) = self.expected.iter().find(|(known, _)| *known == addr)?;
        // Any node at a seed's address may answer, whichever member was there before.
        if self.has(addr) { None } else { Some(key) }
    }

    pub(crate) fn has(&self, addr: SocketAddr) -> bool {
        self.addrs.contains(&addr)
    }

    pub(crate) fn has_ip(&self, ip: IpAddr) -> bool {
        self.configured().iter().any(|seed| seed.ip() == ip)
    }

    /// Whether there is a seed at another address than `own`.
    pub(crate) fn has_other_than(&self, own: SocketAddr) -> bool {
        self.addrs.iter().any(|&addr| addr != own)
    }

    /// The seeds that the driver gave, without those from a store.
    pub(crate) fn configured(&self) -> &[SocketAddr] {
        &self.addrs[..self.addrs.len() - self.stored]
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.addrs.is_empty()
    }

    pub(crate) fn replace(&mut self, mut addrs: Vec<SocketAddr>) {
        addrs.truncate(Self::SEEDS_MAX);
        debug_assert!(
            self.stored <= self.addrs.len(),
            "the seeds from the store are part of the list"
        );
        let before = self.addrs.clone();
        self.absent.update(&addrs);
        self.addrs.splice(..self.addrs.len() - self.stored, addrs);
        self.unmet.update(&before, &self.addrs);
    }

    /// Replaces the seeds that come from the record in a store, and keeps the configured ones.
    pub(crate) fn replace_stored(&mut self, addrs: Vec<SocketAddr>) {
        let before = self.addrs.clone();
        self.addrs.truncate(self.addrs.len() - self.stored);
        self.stored = addrs.len();
        self.addrs.extend(addrs);
        self.unmet.update(&before, &self.addrs);
    }

    /// Contacts all seeds until one answers. Later rounds are slower and never end: each contacts
    /// one seed, one missing member and occasionally an evicted node. They are more frequent while
    /// a voter is absent.
    pub(crate) fn contact(
        &mut self,
        cx: &mut Context,
        membership: &Membership,
        detection: &Detection,
        voter_is_absent: bool,
    ) {
        let own = membership.own().addr;
        let cap = if voter_is_absent {
            ABSENT_RETRY_INTERVALS * cx.config.interval
        } else {
            Duration::MAX
        };
        let delay = cx.config.seed_retry_max.min(cap);
        if let Some(member) = self.dead.next_due() {
            self.outdated = true;
            self.contact_member(cx, membership, member);
        }
        let reachable = membership.members.len();
        let has_lost_any = membership.members.unreachable().has_marks();
        if (reachable > 1 && is_alone(detection))
            || (reachable == 1 && membership.has_unreachable())
        {
            // All other members have moved or are gone, or this node has moved. Any seed may know
            // more.
            self.outdated = true;
            self.contact_all(cx, membership);
            if let Some((addr, key)) = pick_doubted(cx, membership, detection)
                && addr != own
            {
                self.contact_member(cx, membership, (addr, key));
            }
            schedule_round(cx, delay.min(ALONE_RETRY_INTERVALS * cx.config.interval));
            return;
        }
        if self.answered || reachable > 1 || has_lost_any {
            // This node has joined, so the requests only serve to heal a partition.
            let seed = self.pick_seed(cx, membership, detection);
            let doubted = pick_doubted(cx, membership, detection);
            self.outdated |= doubted.is_some() || membership.has_unreachable();
            let due = doubted.is_some() || is_chosen(cx, membership);
            if due && let Some(addr) = seed {
                membership.request_join(cx, addr);
            }
            if let Some(member) = doubted {
                self.contact_member(cx, membership, member);
            }
            let asked = ask_own_addr(cx, membership, detection);
            let delay = if asked {
                delay.min(OWN_ADDR_RETRY_INTERVALS * cx.config.interval)
            } else {
                delay
            };
            schedule_round(cx, delay);
            return;
        }
        self.contact_all(cx, membership);
        // A seed that has refused this node is not silent, and before the first round none could
        // have answered.
        let refused = std::mem::take(&mut self.refused);
        if !refused && self.rounds > 0 && !self.addrs.is_empty() {
            cx.events.push(Event::SeedsSilent { rounds: self.rounds });
        }
        let doubled = 1 << self.rounds.min(DOUBLINGS_MAX);
        self.rounds = self.rounds.saturating_add(1);
        schedule_round(cx, delay.min(FIRST_RETRY_INTERVALS * cx.config.interval * doubled));
    }

    /// Sends a join request to every seed but this node.
    fn contact_all(&self, cx: &mut Context, membership: &Membership) {
        for &addr in &self.addrs {
            if addr != membership.own().addr {
                membership.request_join(cx, addr);
            }
        }
    }

    /// A random seed. `None` if it is this node or a trusted peer.
    fn pick_seed(
        &self,
        cx: &mut Context,
        membership: &Membership,
        detection: &Detection,
    ) -> Option<SocketAddr> {
        if self.addrs.is_empty() {
            return None;
        }
        let addr = self.addrs[cx.rng.below(self.addrs.len())];
        let trusted = detection.peers().iter().any(|p| p.addr == addr && p.is_trusted());
        (addr != membership.own().addr && !trusted).then_some(addr)
    }
}

/// For how long after its start a node expects the seeds' names to lag behind the nodes that have
/// started with it. It is ten times the 30 s for which Kubernetes' DNS caches an answer.
const YOUTH: Duration = Duration::from_mins(5);
/// The time between two lookups meanwhile. With more, clusters that have formed apart would not
/// merge within 10 s. With less, a large deployment would load the name servers.
const YOUNG_LOOKUP_GAP: Duration = Duration::from_secs(5);
/// The time between two rounds while a voter is absent. A voter that has moved is found only by
/// these requests, so with more, the majority stays weak for longer. With less, every node loads
/// the seeds during a long outage.
const ABSENT_RETRY_INTERVALS: u32 = 20;
/// The time between two rounds while this node hears no peer. It equals the default lease length.
/// With more, a node that has moved stays cut off for longer. With less, it floods the seeds,
/// because each such round contacts all of them.
const ALONE_RETRY_INTERVALS: u32 = 10;
/// The time between two rounds while this node does not know its own address. It is short because
/// no other node can pass the address on meanwhile, but leaves time for a reply.
const OWN_ADDR_RETRY_INTERVALS: u32 = 4;
/// The time after the first round. With less, the request would be repeated before a distant seed
/// can reply. With more, nodes that start together find each other later.
const FIRST_RETRY_INTERVALS: u32 = 2;
/// How often that time doubles at most. This only prevents an overflow: the default
/// `seed_retry_max` is reached much sooner.
const DOUBLINGS_MAX: u32 = 16;
/// The share of a delay by which it varies in each direction. It spreads the rounds within a few
/// periods, and keeps each close to its setting.
const JITTER: f64 = 0.25;
/// How many members a round samples in search of a doubted one. It nearly always finds one if half
/// are missing, as in a partition, and seldom if one of many has crashed.
const DOUBTED_SAMPLES: usize = 8;

/// Whether this node has heard from neighbours before, but trusts none of them now.
fn is_alone(detection: &Detection) -> bool {
    let mut neighbours = detection.peers().neighbours().filter(|peer| peer.is_heard()).peekable();
    neighbours.peek().is_some() && neighbours.all(|peer| !peer.is_trusted())
}

/// Schedules the next round with jitter, so that nodes that started together do not stay
/// synchronized.
fn schedule_round(cx: &mut Context, delay: Duration) {
    let delay = delay.mul_f64(1.0 - JITTER + 2.0 * JITTER * cx.rng.unit());
    cx.timers.set(Timer::Join, cx.now.boot + delay);
}

/// If this node's address is unknown, asks a peer for it and returns true. Other nodes cannot pass
/// the address on until a reply reveals it. The first node of a cluster has no peer to ask until
/// another node joins.
fn ask_own_addr(cx: &mut Context, membership: &Membership, detection: &Detection) -> bool {
    let unknown = membership.own().addr.ip().is_unspecified();
    if unknown && detection.peers().len() > 0 {
        let at = cx.rng.below(detection.peers().len());
        membership.request_join(cx, detection.peers()[at].addr);
    }
    unknown
}

/// A member that this or another node doubts. Only a few are sampled, so the rate grows with the
/// share missing.
fn pick_doubted(
    cx: &mut Context,
    membership: &Membership,
    detection: &Detection,
) -> Option<(SocketAddr, Key)> {
    for _ in 0..DOUBTED_SAMPLES {
        // Keys are hashes, so the member after a random key is a roughly uniform sample.
        let start = Key(cx.rng.word());
        let Some((key, slot)) = membership.members.at_or_after(start) else { continue };
        let doubted = detection.peers().get(key).is_some_and(|peer| !peer.is_trusted());
        if key != cx.key && (doubted || slot.suspected_by > 0) {
            return Some((slot.record.addr, key));
        }
    }
    None
}
