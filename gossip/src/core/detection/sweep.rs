//! Calling everybody, when many seem to have failed together.
//!
//! In a large cluster a node is missed by its observers. If they have died with it, nobody misses it: others take their place,
//! and they have never heard it. So once a good part of the members is missing, each voter calls all that it does not hear
//! itself. Who does not answer is a reason to ask the other voters.

use std::collections::BTreeMap;
use std::time::Duration;

use super::Detection;
use crate::core::context::Context;
use crate::core::membership::members::Members;
use crate::core::types::identity::{InstanceId, Key};
use crate::wire::{Head, Tag};

/// The roll is called once one in so many members is doubted, and so many at least. If fewer are, hardly anybody has lost all
/// observers.
const MISSING: usize = 8;
const MISSING_MIN: usize = 4;
/// In intervals: how long the roll is called after that was last so.
const LASTS: u32 = 40;
/// The most calls in one interval.
const CALLS_MAX: usize = 256;
/// Who has not answered this many calls in time is absent.
const CALLS: u32 = 3;
/// In intervals: the time between two calls to a member.
const PAUSE: u32 = 2;

#[derive(Debug, Clone, Default)]
pub(super) struct Sweep {
    until: Duration,
    /// Where to go on.
    next: Option<Key>,
    /// Members that were called and have not answered since.
    called: BTreeMap<Key, Called>,
}

#[derive(Debug, Clone)]
struct Called {
    instance: InstanceId,
    /// When the first call that was not answered was made, and when the last one was.
    since: Duration,
    last: Duration,
    calls: u32,
}

impl Detection {
    /// As a voter in a large cluster, once an interval: calls members if many are missing.
    pub(crate) fn sweep_members(&mut self, cx: &mut Context, members: &Members) {
        let (now, interval) = (cx.now.boot, cx.config.interval);
        let many = (members.len() / MISSING).max(MISSING_MIN);
        if members.doubt_targets().len() >= many {
            self.sweep.until = now + LASTS * interval;
        }
        if now >= self.sweep.until {
            self.sweep = Sweep::default();
            return;
        }
        let lives = |key: Key| members.of(key).map(|slot| slot.record.identity.instance_id());
        self.sweep.called.retain(|key, called| lives(*key) == Some(called.instance));
        let mut calls = CALLS_MAX;
        self.call_again(cx, members, &mut calls, |called| called.calls < CALLS, PAUSE);
        for _ in 0..members.len() {
            let from = self.sweep.next.unwrap_or(Key(0));
            let Some((key, slot)) = members.at_or_after(from).filter(|_| calls > 0) else { break };
            self.sweep.next = Some(Key(key.0.wrapping_add(1)));
            let heard = self.neighbour(key).is_some_and(|peer| peer.heard.is_some());
            if key == cx.key || heard || self.sweep.called.contains_key(&key) {
                continue;
            }
            let called =
                Called { instance: slot.record.identity.instance_id(), since: now, last: now, calls: 1 };
            self.sweep.called.insert(key, called);
            calls -= 1;
            call(cx, members, key);
        }
        // Who is absent is called now and then, to notice who returns. With thousands of them, that must not keep others waiting.
        self.call_again(cx, members, &mut calls, |called| called.calls >= CALLS, 4 * PAUSE);
    }

    /// Calls those again that are `wanted` and were called last so many intervals ago.
    fn call_again(
        &mut self,
        cx: &mut Context,
        members: &Members,
        calls: &mut usize,
        wanted: impl Fn(&Called) -> bool,
        pause: u32,
    ) {
        let (now, pause) = (cx.now.boot, pause * cx.config.interval);
        for (key, called) in &mut self.sweep.called {
            if *calls > 0 && wanted(called) && now >= called.last + pause {
                (called.last, called.calls, *calls) = (now, called.calls + 1, *calls - 1);
                call(cx, members, *key);
            }
        }
    }

    /// Notes that a life has answered a call.
    pub(super) fn is_present(&mut self, instance: InstanceId) {
        self.sweep.called.retain(|_, called| called.instance != instance);
    }

    /// The members that do not answer this node's calls.
    pub(crate) fn absent(&self, now: Duration, interval: Duration) -> impl Iterator<Item = Key> {
        let absent = move |called: &Called| called.is_unanswered(now, interval);
        self.sweep.called.iter().filter(move |(_, called)| absent(called)).map(|(key, _)| *key)
    }

    /// Since when a member has not answered this node's calls. None if it was not called often enough.
    pub(crate) fn absent_since(&self, key: Key, now: Duration, interval: Duration) -> Option<Duration> {
        let called = self.sweep.called.get(&key)?;
        called.is_unanswered(now, interval).then_some(called.since)
    }
}

impl Sweep {
    /// Takes a pause of this process out of everybody's silence.
    pub(super) fn stall(&mut self, late: Duration) {
        for called in self.called.values_mut() {
            called.since += late;
            called.last += late;
        }
    }
}

impl Called {
    /// Whether enough calls were made, and the last one could have been answered.
    fn is_unanswered(&self, now: Duration, interval: Duration) -> bool {
        self.calls >= CALLS && now >= self.last + interval / 2
    }
}

fn call(cx: &mut Context, members: &Members, key: Key) {
    if let Some(slot) = members.of(key) {
        let ping = Head::Ping { nonce: Tag::default(), origin: cx.key };
        cx.send(slot.record.addr, slot.record.identity.instance_id().tag(), &ping, &[]);
    }
}
