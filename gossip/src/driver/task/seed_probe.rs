//! Looks for other members behind a seed address that may be a load balancer.
//!
//! Connection tracking sends all datagrams from the node's socket to the same backend, so nodes
//! that start together can form several clusters that never meet. A join request from a new port
//! may reach another backend. The reply contains that member's own address, at which the core then
//! joins it from the node's socket.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::time::Duration;

use super::network::Network;
use super::temporary_port::{Outcome, TemporaryPort};
use crate::core::driver_api::is_same_addr;
use crate::core::{Node as Core, Now};
use crate::{Config, log};

/// The first probes are half a `seed_retry_max` apart, 5 s by default, and cover two minutes. Later
/// ones are this many times rarer, because the seed may simply be down.
const EARLY_PROBES: u32 = 24;
const LATE_SLOWDOWN: u32 = 12;
/// In a larger cluster each node probes less often, so that the seeds' load stays the same.
const PROBING_MEMBERS: usize = 8;
/// A member that is listed at a seed's address may be only one of its backends. The address counts
/// as that member's after this many probes in a row that no other node has answered. With two
/// backends, that is wrong for one node in 64.
const CONFIRMING_PROBES: u32 = 6;
/// With a longer heartbeat interval than this, confirming probes are rarer in proportion. Every
/// healthy cluster sends them, and they would take the economy profile above 1 kB/s.
const USUAL_INTERVAL: Duration = Duration::from_millis(100);

#[derive(Debug)]
pub(super) struct SeedProbe {
    bound: SocketAddr,
    /// The probes of seeds that are down or are load balancers, which slow the later ones down.
    probes: u32,
    turn: usize,
    /// When the last probe was sent, or there was no seed to probe.
    last: Duration,
    /// For each seed at which a member is listed, how many probes have found no other node there.
    confirmations: BTreeMap<SocketAddr, u32>,
    /// Whether a member is listed at each seed, and nothing suggests a load balancer.
    is_confirming: bool,
    /// The seed whose reply is awaited.
    running: Option<(SocketAddr, TemporaryPort)>,
}

impl SeedProbe {
    pub(super) const fn new(bound: SocketAddr, now: Duration) -> Self {
        Self {
            bound,
            probes: 0,
            turn: 0,
            last: now,
            confirmations: BTreeMap::new(),
            is_confirming: false,
            running: None,
        }
    }

    /// Reads a reply, or sends the next probe if it is due. Call this about once an interval.
    pub(super) fn tick(&mut self, core: &mut Core, network: &mut Network, now: Now) {
        if let Some((seed, port)) = self.running.take() {
            match port.receive(core, network, now) {
                Outcome::Waiting => self.running = Some((seed, port)),
                Outcome::Unanswered => {}
                Outcome::Answered(reply) => {
                    let is_other = !is_same_addr(reply.sender.addr, seed) || !reply.is_member;
                    if is_other && let Some(count) = self.confirmations.get_mut(&seed) {
                        (*count, self.probes) = (0, self.probes.saturating_add(1));
                        self.is_confirming = false;
                    }
                    core.join_sender_of(now, seed, &reply);
                }
            }
        } else if now.boot >= self.last + self.gap(core.config(), core.join_progress().members) {
            self.last = now.boot;
            let is_rotating = network.encryption().is_some_and(|keys| keys.is_rotating());
            let Some(seed) = self.next_seed(core, is_rotating) else { return };
            match TemporaryPort::open(self.bound, seed, core, now) {
                Ok(port) => {
                    port.send(core, network);
                    self.running = Some((seed, port));
                }
                Err(error) => {
                    log::defer(move || tracing::debug!(%seed, %error, "gossip.seed_probe_failed"));
                }
            }
        }
    }

    /// Chooses a seed that is not known to be one member's address, and counts its probe.
    ///
    /// A probe is sent with each key. So while keys are rotated, members get none, because one that
    /// lacks the new key would warn of it.
    fn next_seed(&mut self, core: &Core, is_rotating: bool) -> Option<SocketAddr> {
        let (listed, mut seeds) = core.listed_and_unlisted_seeds();
        self.is_confirming = seeds.is_empty() && self.probes == 0;
        let before = std::mem::take(&mut self.confirmations);
        for seed in listed.into_iter().filter(|seed| !is_same_addr(*seed, self.bound)) {
            let count = before.get(&seed).copied().unwrap_or_default();
            self.confirmations.insert(seed, count);
            seeds.extend((count < CONFIRMING_PROBES && !is_rotating).then_some(seed));
        }
        let seed = *seeds.get(self.turn % seeds.len().max(1))?;
        self.turn = self.turn.wrapping_add(1);
        let count = self.confirmations.get_mut(&seed).unwrap_or(&mut self.probes);
        *count = count.saturating_add(1);
        Some(seed)
    }

    fn gap(&self, config: &Config, members: usize) -> Duration {
        let for_age = if self.probes < EARLY_PROBES { 1 } else { LATE_SLOWDOWN };
        let for_size = (members / PROBING_MEMBERS).max(1) as u32;
        let slowness = config.interval().div_duration_f64(USUAL_INTERVAL) as u32;
        let for_interval = if self.is_confirming { slowness.max(1) } else { 1 };
        config.seed_retry_max / 2 * for_age * for_size * for_interval
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_economy_profile_confirms_its_seeds_rarely_and_probes_other_addresses_as_usual() {
        let usual = Config::builder("orders").build().unwrap();
        let economy = Config::builder("orders").economy().build().unwrap();
        let mut probe = SeedProbe::new(([127, 0, 0, 1], 7001).into(), Duration::ZERO);
        let gaps = |probe: &SeedProbe| [&usual, &economy].map(|it| probe.gap(it, 20).as_secs());
        assert_eq!(gaps(&probe), [10, 10]);
        probe.is_confirming = true;
        assert_eq!(gaps(&probe), [10, 80]);
    }
}
