//! Watches for the return of seeds that have left.
//!
//! A seed that restarts may know no other member, and is a cluster of its own until one contacts it.
//! It is probed first, as a join request is padded to a full datagram.

use std::net::SocketAddr;
use std::time::Duration;

use super::seed_load::is_chosen;
use crate::core::context::{Context, is_same_addr};
use crate::core::failure_detection::probing::{Permit, Prober, Purpose};
use crate::core::membership::Membership;
use crate::wire::Tag;

/// Long enough for a reboot. After that, the slow rounds of join requests find the seed.
const AWAITED_FOR: Duration = Duration::from_secs(300);
/// Two rounds fit in a second, so one probe may be lost.
const PROBE_GAP: Duration = Duration::from_millis(400);

#[derive(Debug, Clone, Default)]
pub(super) struct DepartedSeeds {
    seeds: Vec<Seed>,
    next_round: Duration,
}

#[derive(Debug, Clone)]
struct Seed {
    addr: SocketAddr,
    nonce: Tag,
    until: Duration,
}

impl DepartedSeeds {
    pub(super) fn insert(&mut self, cx: &mut Context, addr: SocketAddr) {
        self.remove(addr);
        let (nonce, until) = (Prober::random_nonce(cx), cx.now.boot + AWAITED_FOR);
        self.seeds.push(Seed { addr, nonce, until });
    }

    pub(super) fn remove(&mut self, addr: SocketAddr) {
        self.seeds.retain(|seed| !is_same_addr(seed.addr, addr));
    }

    /// Once an interval: probes those that are still among the seeds' `addrs`, if that is due.
    pub(super) fn tick(&mut self, cx: &mut Context, membership: &Membership, addrs: &[SocketAddr]) {
        let now = cx.now.boot;
        self.seeds.retain(|seed| now < seed.until && addrs.contains(&seed.addr));
        if self.seeds.is_empty() || now < self.next_round {
            return;
        }
        self.next_round = now + PROBE_GAP;
        for seed in &self.seeds {
            if is_chosen(cx, membership)
                && let Some(permit) = Permit::for_round(cx, Purpose::DepartedSeed)
            {
                Prober::probe(cx, permit, (seed.addr, Tag::default()), seed.nonce);
            }
        }
    }

    /// The seed whose probe had this nonce.
    pub(super) fn probed_with(&self, nonce: Tag) -> Option<SocketAddr> {
        self.seeds.iter().find(|seed| seed.nonce == nonce).map(|seed| seed.addr)
    }
}
