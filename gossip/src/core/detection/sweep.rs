//! The probe sweep, which detects a mass failure.
//!
//! In a large cluster, a node may crash together with all its observers, whose replacements have never heard it. So when many members
//! are doubted, each voter probes all members that it does not hear, and asks the other voters about those that do not reply.

use std::collections::BTreeMap;
use std::time::Duration;

use super::Detection;
use crate::core::context::Context;
use crate::core::membership::members::Members;
use crate::core::types::identity::{InstanceId, Key};
use crate::wire::{Head, Tag};

/// A sweep starts when one member in this many is doubted. Below that, hardly any node has lost all its observers.
const DOUBTED_ONE_IN: usize = 8;
const DOUBTED_MIN: usize = 4;
/// How long a sweep continues after too many members were last doubted.
const SWEEP_INTERVALS: u32 = 40;
const PROBES_PER_INTERVAL: usize = 256;
/// A member that has missed this many probes is absent.
const MISSES_MAX: u32 = 3;
/// The time between two probes of one member.
const GAP_INTERVALS: u32 = 2;

#[derive(Debug, Clone, Default)]
pub(super) struct Sweep {
    until: Duration,
    /// The key at which the sweep continues.
    next: Option<Key>,
    /// Members that have not replied since they were probed.
    probed: BTreeMap<Key, Probed>,
}

#[derive(Debug, Clone)]
struct Probed {
    instance: InstanceId,
    /// When the first and the last unanswered probe were sent.
    since: Duration,
    last: Duration,
    probes: u32,
}

impl Detection {
    /// Probes members if many are doubted. A voter in a large cluster calls this once per interval.
    pub(crate) fn sweep_members(&mut self, cx: &mut Context, members: &Members) {
        let (now, interval) = (cx.now.boot, cx.config.interval);
        let many = (members.len() / DOUBTED_ONE_IN).max(DOUBTED_MIN);
        if members.doubt_targets().len() >= many {
            self.sweep.until = now + SWEEP_INTERVALS * interval;
        }
        if now >= self.sweep.until {
            self.sweep = Sweep::default();
            return;
        }
        let current = |key: Key| members.of(key).map(|slot| slot.record.identity.instance_id());
        self.sweep.probed.retain(|key, probed| current(*key) == Some(probed.instance));
        let mut probes = PROBES_PER_INTERVAL;
        self.probe_again(cx, members, &mut probes, |probed| probed.probes < MISSES_MAX, GAP_INTERVALS);
        for _ in 0..members.len() {
            let from = self.sweep.next.unwrap_or(Key(0));
            let Some((key, slot)) = members.at_or_after(from).filter(|_| probes > 0) else { break };
            self.sweep.next = Some(Key(key.0.wrapping_add(1)));
            let heard = self.neighbour(key).is_some_and(|peer| peer.heard.is_some());
            if key == cx.key || heard || self.sweep.probed.contains_key(&key) {
                continue;
            }
            let probed =
                Probed { instance: slot.record.identity.instance_id(), since: now, last: now, probes: 1 };
            self.sweep.probed.insert(key, probed);
            probes -= 1;
            ping(cx, members, key);
        }
        // Absent members are probed rarely, to notice their return, and last, so that thousands of them do not delay the others.
        self.probe_again(cx, members, &mut probes, |probed| probed.probes >= MISSES_MAX, 4 * GAP_INTERVALS);
    }

    /// Probes the `wanted` members again whose last probe is at least `gap` intervals old.
    fn probe_again(
        &mut self,
        cx: &mut Context,
        members: &Members,
        probes: &mut usize,
        wanted: impl Fn(&Probed) -> bool,
        gap: u32,
    ) {
        let (now, gap) = (cx.now.boot, gap * cx.config.interval);
        for (key, probed) in &mut self.sweep.probed {
            if *probes > 0 && wanted(probed) && now >= probed.last + gap {
                (probed.last, probed.probes, *probes) = (now, probed.probes + 1, *probes - 1);
                ping(cx, members, *key);
            }
        }
    }

    pub(super) fn on_sweep_reply(&mut self, instance: InstanceId) {
        self.sweep.probed.retain(|_, probed| probed.instance != instance);
    }

    /// The members that do not reply to the sweep.
    pub(crate) fn absent(&self, now: Duration, interval: Duration) -> impl Iterator<Item = Key> {
        let absent = move |probed: &Probed| probed.is_unanswered(now, interval);
        self.sweep.probed.iter().filter(move |(_, probed)| absent(probed)).map(|(key, _)| *key)
    }

    /// Since when a member has not replied to the sweep. `None` if it has not missed enough probes.
    pub(crate) fn absent_since(&self, key: Key, now: Duration, interval: Duration) -> Option<Duration> {
        let probed = self.sweep.probed.get(&key)?;
        probed.is_unanswered(now, interval).then_some(probed.since)
    }
}

impl Sweep {
    /// Subtracts a local pause from every member's silence.
    pub(super) fn stall(&mut self, late: Duration) {
        for probed in self.probed.values_mut() {
            probed.since += late;
            probed.last += late;
        }
    }
}

impl Probed {
    /// Whether enough probes were sent, and the last one has timed out.
    fn is_unanswered(&self, now: Duration, interval: Duration) -> bool {
        self.probes >= MISSES_MAX && now >= self.last + interval / 2
    }
}

fn ping(cx: &mut Context, members: &Members, key: Key) {
    if let Some(slot) = members.of(key) {
        let ping = Head::Ping { nonce: Tag::default(), origin: cx.key };
        cx.send(slot.record.addr, slot.record.identity.instance_id().tag(), &ping, &[]);
    }
}
