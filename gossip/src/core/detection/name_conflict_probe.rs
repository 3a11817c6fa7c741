//! Asking the known bearer of a name whether it still lives, when another process claims that name.

use std::net::SocketAddr;
use std::time::Duration;

use super::Detection;
use crate::core::context::Context;
use crate::core::types::identity::InstanceId;
use crate::wire::{Head, Tag};

/// In intervals: a bearer that has answered none of as many questions has ended.
const PATIENCE: u32 = 20;
/// In intervals: after this long without a new claim, what is known of a bearer is forgotten.
const FORGOTTEN: u32 = 200;

#[derive(Debug, Clone, Default)]
pub(super) struct NameProbes(Vec<NameProbe>);

#[derive(Debug, Clone)]
struct NameProbe {
    instance: InstanceId,
    addr: SocketAddr,
    /// When it answered last, or when it was first asked.
    since: Duration,
    answered: bool,
    claimed: Duration,
}

/// Whether the known bearer of a name still runs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Liveness {
    /// It has answered since another process claimed its name.
    Alive,
    Ended,
    /// Its answer is still awaited.
    Unknown,
}

impl NameProbes {
    /// The most bearers that are asked. Beyond that, others have to wait until one of them is done.
    const MAX: usize = 64;
}

impl Detection {
    /// What probes show of the bearer of a claimed name. It is probed now, and once an interval until the claims end.
    pub(crate) fn probe_namesake(
        &mut self,
        cx: &mut Context,
        instance: InstanceId,
        addr: SocketAddr,
    ) -> Liveness {
        let now = cx.now.boot;
        if let Some(bearer) = self.name_probes.0.iter_mut().find(|bearer| bearer.instance == instance) {
            bearer.claimed = now;
            return match now < bearer.since + PATIENCE * cx.config.interval {
                true if bearer.answered => Liveness::Alive,
                true => Liveness::Unknown,
                false => Liveness::Ended,
            };
        }
        if self.name_probes.0.len() < NameProbes::MAX {
            self.name_probes.0.push(NameProbe { instance, addr, since: now, answered: false, claimed: now });
            cx.send(addr, instance.tag(), &Head::Ping { nonce: Tag::default(), origin: cx.key }, &[]);
        }
        Liveness::Unknown
    }

    /// Asks all bearers whose names are claimed.
    pub(super) fn probe_claimed_names(&mut self, cx: &mut Context) {
        let (now, interval) = (cx.now.boot, cx.config.interval);
        self.name_probes.0.retain(|bearer| now < bearer.claimed + FORGOTTEN * interval);
        for bearer in &self.name_probes.0 {
            if now < bearer.since + PATIENCE * interval {
                let ping = Head::Ping { nonce: Tag::default(), origin: cx.key };
                cx.send(bearer.addr, bearer.instance.tag(), &ping, &[]);
            }
        }
    }

    /// Notes that a life has answered a question.
    pub(crate) fn has_answered(&mut self, instance: InstanceId, now: Duration) {
        self.is_present(instance);
        if let Some(bearer) = self.name_probes.0.iter_mut().find(|bearer| bearer.instance == instance) {
            (bearer.since, bearer.answered) = (now, true);
        }
    }
}
