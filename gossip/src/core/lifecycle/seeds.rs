//! Whom to call: seeds until one answers, then now and then whoever seems to be gone, so that parts of a cluster that
//! have lost each other meet again.

use std::collections::VecDeque;
use std::net::SocketAddr;
use std::time::Duration;

use crate::core::context::Context;
use crate::core::context::timers::Timer;
use crate::core::detection::Detection;
use crate::core::events::event::Event;
use crate::core::membership::Membership;
use crate::core::types::identity::Key;
use crate::core::types::opinion::Opinion;

/// The addresses to call, and how the calls have gone so far.
#[derive(Debug, Clone)]
pub(crate) struct Seeds {
    addrs: Vec<SocketAddr>,
    /// Addresses of nodes whose deaths were decided.
    buried: VecDeque<DeadAddr>,
    /// The latest addresses that were called because a certain member ran there, oldest first.
    expected: VecDeque<(SocketAddr, Key)>,
    /// Rounds of calls so far.
    calls: u64,
    rounds: u32,
    pub(crate) answered: bool,
    /// Whether a node has refused this one since the last round. So somebody is there.
    pub(crate) refused: bool,
    /// Whether somebody is missing, so that it is worth looking up the seeds' names again.
    pub(crate) outdated: bool,
    /// Whether this node has caught up with another one, or is the first.
    pub(crate) ready: bool,
}

/// An address at which a node was declared dead.
#[derive(Debug, Clone)]
struct DeadAddr {
    addr: SocketAddr,
    key: Key,
    called: u32,
    /// The round in which to call it next.
    due: u64,
}

impl Seeds {
    /// How many seeds are kept. The rest of a longer list is never called.
    const MAX: usize = 64;
    /// How many addresses of dead nodes are remembered (the latest), and how often each is called. The time between two
    /// calls doubles: at ten seconds a round, the last call comes after a week.
    const DEAD_MAX: usize = 32;
    const CALLS_TO_DEAD: u32 = 16;
    /// How many of all members call a seed in a round, on average, while no member seems to be gone.
    const CALLERS: usize = 8;
    /// A new node waits this many times `seed_retry_max` for its seeds. After that it lets any cluster take it in, because its seeds
    /// may be gone while it is a seed of the others.
    pub(crate) const AWAITED_RETRIES: u32 = 3;

    pub(crate) fn new(addrs: Vec<SocketAddr>) -> Self {
        let mut seeds = Self {
            addrs: Vec::new(),
            buried: VecDeque::new(),
            expected: VecDeque::new(),
            calls: 0,
            rounds: 0,
            answered: false,
            refused: false,
            outdated: false,
            ready: false,
        };
        seeds.replace(addrs);
        seeds
    }

    /// Remembers where a node lived that was declared dead. It may be well, and only cut off. Then it begins another
    /// life there, and may know no node that is left.
    pub(crate) fn remember_dead(&mut self, addr: SocketAddr, key: Key) {
        self.forget_dead(addr);
        self.buried.push_back(DeadAddr { addr, key, called: 0, due: self.calls + 1 });
        if self.buried.len() > Self::DEAD_MAX {
            self.buried.pop_front();
        }
    }

    /// Forgets an address, because a node lives there again.
    pub(crate) fn forget_dead(&mut self, addr: SocketAddr) {
        self.buried.retain(|known| known.addr != addr);
    }

    /// Begins a round. Returns the address of a dead node to call in it, if one is due.
    fn next_dead(&mut self) -> Option<(SocketAddr, Key)> {
        self.calls += 1;
        let index = self.buried.iter().position(|known| known.due <= self.calls)?;
        let mut known = self.buried.remove(index)?;
        let member = (known.addr, known.key);
        known.called += 1;
        if known.called < Self::CALLS_TO_DEAD {
            known.due = self.calls + (1 << known.called);
            self.buried.push_back(known);
        }
        Some(member)
    }

    /// Calls the address at which a member ran. Only that member is welcome to answer: the address may have gone to another cluster.
    pub(crate) fn call_member(
        &mut self,
        cx: &mut Context,
        membership: &Membership,
        (addr, key): (SocketAddr, Key),
    ) {
        self.expected.retain(|(known, _)| *known != addr);
        if self.expected.len() >= Self::DEAD_MAX {
            self.expected.pop_front();
        }
        self.expected.push_back((addr, key));
        membership.call(cx, addr);
    }

    /// The member for which this address was called, unless it is a seed.
    pub(crate) fn expected_at(&self, addr: SocketAddr) -> Option<Key> {
        self.expected.iter().find(|(known, _)| *known == addr && !self.has(addr)).map(|(_, key)| *key)
    }

    /// Whether this is the address of a seed.
    pub(crate) fn has(&self, addr: SocketAddr) -> bool {
        self.addrs.contains(&addr)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.addrs.is_empty()
    }

    pub(crate) fn replace(&mut self, mut addrs: Vec<SocketAddr>) {
        addrs.truncate(Self::MAX);
        self.addrs = addrs;
    }
}

/// Calling.
impl Seeds {
    /// Calls all seeds until one has answered. After that, at a slower pace and for ever, it calls one member that
    /// seems to be gone and one seed, so that parts of a cluster that have lost each other meet again. Now and then it
    /// also calls the address of a dead node. The rounds are more frequent while a voter is absent.
    pub(crate) fn call(
        &mut self,
        cx: &mut Context,
        membership: &Membership,
        detection: &Detection,
        voter_is_absent: bool,
    ) {
        let own = membership.own().addr;
        let often = if voter_is_absent { ABSENT * cx.config.interval } else { Duration::MAX };
        let pace = cx.config.seed_retry_max.min(often);
        if let Some(member) = self.next_dead() {
            self.outdated = true;
            self.call_member(cx, membership, member);
        }
        let (reachable, unreachable) = (membership.members.len(), membership.members.unreachable());
        let has_lost_any = unreachable.newest().is_some();
        if (reachable > 1 && is_alone(detection)) || (reachable == 1 && unreachable.len() > 0) {
            // All others have moved or are gone, or this node has moved. Any seed may know more.
            self.outdated = true;
            self.addrs.iter().filter(|addr| **addr != own).for_each(|addr| membership.call(cx, *addr));
            if let Some(member) = pick_doubted(cx, membership, detection).filter(|(addr, _)| *addr != own) {
                self.call_member(cx, membership, member);
            }
            call_again(cx, pace.min(ALONE * cx.config.interval));
            return;
        }
        if self.answered || reachable > 1 || has_lost_any {
            let seed = self.pick_seed(cx, membership, detection);
            let doubted = pick_doubted(cx, membership, detection);
            self.outdated |= doubted.is_some() || unreachable.len() > 0;
            let due = doubted.is_some() || calls_for_all(cx, membership);
            seed.filter(|_| due).into_iter().for_each(|addr| membership.call(cx, addr));
            doubted.into_iter().for_each(|member| self.call_member(cx, membership, member));
            let pace =
                if ask_own_addr(cx, membership, detection) { pace.min(4 * cx.config.interval) } else { pace };
            call_again(cx, pace);
            return;
        }
        for addr in self.addrs.clone() {
            if addr != own {
                membership.call(cx, addr);
            }
        }
        if !std::mem::take(&mut self.refused) && self.rounds > 0 && !self.addrs.is_empty() {
            cx.events.push(Event::SeedsSilent { rounds: self.rounds });
        }
        let doubled = 1 << self.rounds.min(16);
        self.rounds = self.rounds.saturating_add(1);
        call_again(cx, pace.min(2 * cx.config.interval * doubled));
    }

    /// A random seed. None if it is this node's own address, or that of a trusted peer.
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
        let well = detection.peers.iter().any(|p| p.addr == addr && p.opinion == Opinion::Trust);
        (addr != membership.own().addr && !well).then_some(addr)
    }
}

/// In intervals: the time between two rounds of calls while a voter is absent.
const ABSENT: u32 = 20;

/// In intervals: the time between two rounds of calls while this node hears nobody.
const ALONE: u32 = 10;

/// Whether this node has heard others, and hears none of them now.
fn is_alone(detection: &Detection) -> bool {
    let mut neighbours =
        detection.peers.iter().filter(|peer| peer.neighbour && peer.heard.is_some()).peekable();
    neighbours.peek().is_some() && neighbours.all(|peer| peer.opinion != Opinion::Trust)
}

/// Sets the time of the next call, with some jitter, so that nodes started together do not call together.
fn call_again(cx: &mut Context, pace: Duration) {
    let pace = pace.mul_f64(0.75 + 0.5 * cx.rng.unit());
    cx.timers.set(Timer::Call, cx.now.boot + pace);
}

/// Asks a peer for this node's own address, if that is unknown. Returns whether it is.
///
/// A node that is bound to all addresses learns its own from whoever answers a call. Until then, nobody can tell others
/// where it is. The first node of a cluster has nobody to ask until others have called it.
fn ask_own_addr(cx: &mut Context, membership: &Membership, detection: &Detection) -> bool {
    let unknown = membership.own().addr.ip().is_unspecified();
    if unknown && detection.peers.len() > 0 {
        let index = cx.rng.below(detection.peers.len());
        let addr = detection.peers.iter().nth(index).map(|peer| peer.addr);
        addr.into_iter().for_each(|addr| membership.call(cx, addr));
    }
    unknown
}

/// Whether it is this node's turn to call a seed although all seems well. In each round only some members do so, on
/// average as many in a large cluster as in a small one. Otherwise the load on the seeds would grow with the cluster, and
/// one call is enough for two parts to meet.
fn calls_for_all(cx: &mut Context, membership: &Membership) -> bool {
    let members = membership.members.len();
    members <= Seeds::CALLERS || cx.rng.below(members) < Seeds::CALLERS
}

/// A member that this node or others cannot reach. Only a few random members are looked at, so calls are more frequent
/// the more members are gone.
fn pick_doubted(
    cx: &mut Context,
    membership: &Membership,
    detection: &Detection,
) -> Option<(SocketAddr, Key)> {
    (0..8).find_map(|_| {
        let start = Key(cx.rng.word());
        let (key, slot) = membership.members.at_or_after(start)?;
        let doubted = detection.peers.iter().any(|p| p.key == key && p.opinion != Opinion::Trust);
        (key != cx.key && (doubted || slot.accusers > 0)).then_some((slot.record.addr, key))
    })
}
