//! Watches the seed addresses at which there is no member.
//!
//! A seed that starts may know no other member, and serves alone unless one contacts it within a
//! few seconds. The rounds of join requests are too slow for that. They cannot be faster, because a
//! join request is padded to a full datagram, so the seed is probed until it replies.

use std::net::SocketAddr;
use std::time::Duration;

use super::seed_load::is_chosen;
use crate::core::context::{Context, is_same_addr};
use crate::core::failure_detection::probing::{Permit, Prober, Purpose, Reply};
use crate::core::membership::Membership;
use crate::core::types::identity::{InstanceId, Key};
use crate::core::types::record::Record;
use crate::wire::Tag;

/// The time between two rounds of probes. A seed waits for at least ten intervals before it serves
/// alone, so several rounds fall within that wait, and some probes may be lost.
const PROBE_GAP_INTERVALS: u32 = 3;
/// The shortest such time. Two rounds still fit in a second.
const PROBE_GAP_MIN: Duration = Duration::from_millis(400);
/// How many replies of one process lead to a join request. A process that has not joined by then
/// is waiting for its own seeds or to rejoin, and is left to the slow rounds.
const REQUESTS_MAX: u32 = 8;

#[derive(Debug, Clone, Default)]
pub(super) struct AbsentSeeds {
    seeds: Vec<Seed>,
    /// `None` before the first tick.
    next_round: Option<Duration>,
}

#[derive(Debug, Clone)]
struct Seed {
    addr: SocketAddr,
    /// The member that was last found there, and the address that it advertised. That differs from
    /// `addr` if the member has several addresses, or is behind a load balancer.
    member: Option<(Key, SocketAddr)>,
    nonce: Option<Tag>,
    /// The process that has last replied without being a member, and how often it has.
    stranger: Option<(InstanceId, u32)>,
    /// Whether the node there has refused this one. It would only be disturbed by probes.
    has_rejected: bool,
}

impl AbsentSeeds {
    /// Follows a change of the seeds.
    pub(super) fn update(&mut self, addrs: &[SocketAddr]) {
        self.seeds.retain(|seed| addrs.contains(&seed.addr));
        for &addr in addrs {
            if self.seeds.iter().all(|seed| seed.addr != addr) {
                self.seeds.push(Seed {
                    addr,
                    member: None,
                    nonce: None,
                    stranger: None,
                    has_rejected: false,
                });
            }
        }
    }

    pub(super) fn note_join(&mut self, member: &Record) {
        for seed in &mut self.seeds {
            if is_same_addr(seed.addr, member.addr) {
                seed.note_member(member);
            }
        }
    }

    /// Stops the probes of an address until a member has been there.
    pub(super) fn note_rejection(&mut self, addr: SocketAddr) {
        for seed in &mut self.seeds {
            seed.has_rejected |= is_same_addr(seed.addr, addr);
        }
    }

    /// Once an interval: probes the absent seeds, if that is due.
    pub(super) fn tick(&mut self, cx: &mut Context, membership: &Membership) {
        let now = cx.now.boot;
        let gap = PROBE_GAP_MIN.max(PROBE_GAP_INTERVALS * cx.config.interval);
        // The first round waits, because a node that starts sends join requests to all its seeds.
        if now < *self.next_round.get_or_insert(now + gap) {
            return;
        }
        self.next_round = Some(now + gap);
        for seed in &mut self.seeds {
            if !seed.has_rejected
                && seed.is_absent(membership)
                && is_chosen(cx, membership)
                && let Some(permit) = Permit::for_round(cx, Purpose::AbsentSeed)
            {
                let nonce = *seed.nonce.get_or_insert_with(|| Prober::random_nonce(cx));
                Prober::probe(cx, permit, (seed.addr, Tag::default()), nonce);
            }
        }
    }

    /// Sends a join request to a seed that has replied, unless it turns out to be a member.
    pub(super) fn on_reply(&mut self, cx: &mut Context, membership: &Membership, reply: Reply) {
        let Some(seed) = self.seeds.iter_mut().find(|seed| seed.nonce == Some(reply.nonce)) else {
            return;
        };
        let members = &membership.members;
        if let Some(slot) = members.by_instance(reply.from).and_then(|key| members.listed(key)) {
            return seed.note_member(&slot.record);
        }
        let requests = match seed.stranger {
            Some((instance, requests)) if instance == reply.from => requests,
            _ => 0,
        };
        if requests < REQUESTS_MAX {
            seed.stranger = Some((reply.from, requests + 1));
            membership.request_join(cx, seed.addr);
        }
    }
}

impl Seed {
    fn note_member(&mut self, member: &Record) {
        self.member = Some((member.identity.id.key(), member.addr));
        (self.stranger, self.has_rejected) = (None, false);
    }

    /// An unreachable member is still listed, and the checks of such members find it.
    fn is_absent(&self, membership: &Membership) -> bool {
        let is_present = self.member.is_some_and(|(key, addr)| {
            membership.members.listed(key).is_some_and(|slot| slot.record.addr == addr)
        });
        !is_present && !is_same_addr(self.addr, membership.own().addr)
    }
}
