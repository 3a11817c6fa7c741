//! Asking the known bearer of a name whether it still lives, when another process claims that name.

use std::net::SocketAddr;
use std::time::Duration;

use super::Watch;
use crate::core::context::Context;
use crate::core::types::identity::Life;
use crate::wire::{Head, Tag};

/// In intervals: a bearer that has answered none of as many questions has ended.
const PATIENCE: u32 = 20;
/// In intervals: after this long without a new claim, what is known of a bearer is forgotten.
const FORGOTTEN: u32 = 200;

#[derive(Debug, Clone, Default)]
pub(super) struct Bearers(Vec<Bearer>);

#[derive(Debug, Clone)]
struct Bearer {
    life: Life,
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

impl Bearers {
    /// The most bearers that are asked. Beyond that, others have to wait until one of them is done.
    const MAX: usize = 64;
}

impl Watch {
    /// What probes show of the bearer of a claimed name. It is probed now, and once an interval until the claims end.
    pub(crate) fn probe_namesake(&mut self, cx: &mut Context, life: Life, addr: SocketAddr) -> Liveness {
        let now = cx.now.boot;
        if let Some(bearer) = self.bearers.0.iter_mut().find(|bearer| bearer.life == life) {
            bearer.claimed = now;
            return match now < bearer.since + PATIENCE * cx.config.interval {
                true if bearer.answered => Liveness::Alive,
                true => Liveness::Unknown,
                false => Liveness::Ended,
            };
        }
        if self.bearers.0.len() < Bearers::MAX {
            self.bearers.0.push(Bearer { life, addr, since: now, answered: false, claimed: now });
            cx.send(addr, life.tag(), &Head::Ping { nonce: Tag::default(), origin: cx.key }, &[]);
        }
        Liveness::Unknown
    }

    /// Asks all bearers whose names are claimed.
    pub(super) fn ask_bearers(&mut self, cx: &mut Context) {
        let (now, interval) = (cx.now.boot, cx.config.interval);
        self.bearers.0.retain(|bearer| now < bearer.claimed + FORGOTTEN * interval);
        for bearer in &self.bearers.0 {
            if now < bearer.since + PATIENCE * interval {
                let ping = Head::Ping { nonce: Tag::default(), origin: cx.key };
                cx.send(bearer.addr, bearer.life.tag(), &ping, &[]);
            }
        }
    }

    /// Notes that a life has answered a question.
    pub(crate) fn has_answered(&mut self, life: Life, now: Duration) {
        self.is_present(life);
        if let Some(bearer) = self.bearers.0.iter_mut().find(|bearer| bearer.life == life) {
            (bearer.since, bearer.answered) = (now, true);
        }
    }
}
