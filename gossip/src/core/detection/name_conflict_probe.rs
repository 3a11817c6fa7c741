//! Probes the known process of a name when another process claims that name.

use std::net::SocketAddr;
use std::time::Duration;

use super::Detection;
use crate::core::context::Context;
use crate::core::types::identity::InstanceId;
use crate::wire::{Head, Tag};

/// A known process that answers no probe for this long has ended.
const TIMEOUT_INTERVALS: u32 = 20;
/// A probe is dropped after this long without a new claim.
const KEPT_INTERVALS: u32 = 200;

#[derive(Debug, Clone, Default)]
pub(super) struct NameProbes(Vec<NameProbe>);

#[derive(Debug, Clone)]
struct NameProbe {
    instance: InstanceId,
    addr: SocketAddr,
    /// The time of the last reply, or else of the first probe.
    since: Duration,
    answered: bool,
    claimed: Duration,
}

/// Whether the known process of a name still runs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Liveness {
    /// It has replied since another process claimed its name.
    Alive,
    Ended,
    /// Its reply is outstanding.
    Unknown,
}

impl NameProbes {
    /// The most processes probed at a time. Further claims wait.
    const MAX: usize = 64;
}

impl Detection {
    /// The result of probing the known process of a claimed name. It is probed now, and once per interval until the claims end.
    pub(crate) fn probe_claimed_name(
        &mut self,
        cx: &mut Context,
        instance: InstanceId,
        addr: SocketAddr,
    ) -> Liveness {
        let now = cx.now.boot;
        if let Some(probe) = self.name_probes.0.iter_mut().find(|probe| probe.instance == instance) {
            probe.claimed = now;
            return match now < probe.since + TIMEOUT_INTERVALS * cx.config.interval {
                true if probe.answered => Liveness::Alive,
                true => Liveness::Unknown,
                false => Liveness::Ended,
            };
        }
        if self.name_probes.0.len() < NameProbes::MAX {
            self.name_probes.0.push(NameProbe { instance, addr, since: now, answered: false, claimed: now });
            cx.counters.probes += 1;
            cx.send(addr, instance.tag(), &Head::Ping { nonce: Tag::default(), origin: cx.key }, &[]);
        }
        Liveness::Unknown
    }

    /// Probes the known process of every claimed name.
    pub(super) fn probe_claimed_names(&mut self, cx: &mut Context) {
        let (now, interval) = (cx.now.boot, cx.config.interval);
        self.name_probes.0.retain(|probe| now < probe.claimed + KEPT_INTERVALS * interval);
        for probe in &self.name_probes.0 {
            if now < probe.since + TIMEOUT_INTERVALS * interval {
                let ping = Head::Ping { nonce: Tag::default(), origin: cx.key };
                cx.counters.probes += 1;
                cx.send(probe.addr, probe.instance.tag(), &ping, &[]);
            }
        }
    }

    /// Records a pong, for name conflicts.
    pub(crate) fn on_pong(&mut self, instance: InstanceId, now: Duration) {
        if let Some(probe) = self.name_probes.0.iter_mut().find(|probe| probe.instance == instance) {
            (probe.since, probe.answered) = (now, true);
        }
    }
}
