//! Passing on accusations without waiting for heartbeats.
//!
//! Whoever learns that a member is accused for the first time tells all its neighbours, so all know within a few steps. When many die
//! together, accusations that come close together travel together.

use std::sync::Arc;
use std::time::Duration;

use super::Detection;
use super::local_health::between_looks;
use crate::core::context::Context;
use crate::core::context::timers::Timer;
use crate::core::types::identity::Key;
use crate::core::types::opinion::Opinions;
use crate::wire::{Head, Item};

/// How many accusations can wait. Others travel with heartbeats, as do those that one datagram has no room for.
const WAITING_MAX: usize = 32;

#[derive(Debug, Clone, Default)]
pub(super) struct SuspicionBroadcast {
    waiting: Vec<Accusation>,
    not_before: Duration,
}

#[derive(Debug, Clone)]
struct Accusation {
    opinions: Arc<Opinions>,
    /// Its author, and the peers that have sent it here.
    known_to: Vec<Key>,
}

impl Detection {
    /// Tells all trusted neighbours of opinions that are the first to accuse somebody.
    pub(crate) fn broadcast_suspicion(&mut self, cx: &mut Context, opinions: &Arc<Opinions>) {
        let waiting = &mut self.suspicions.waiting;
        waiting.retain(|older| older.opinions.observer != opinions.observer);
        if waiting.len() < WAITING_MAX {
            waiting.push(Accusation { opinions: opinions.clone(), known_to: vec![opinions.observer] });
        }
        // A node that has stopped has no timers, and gets none.
        if cx.timers.next().is_some() {
            cx.timers.set(Timer::Warn, self.suspicions.not_before.max(cx.now.boot));
        }
    }

    /// Notes that a peer has sent these opinions, so that it need not be told.
    pub(crate) fn has_told(&mut self, peer: Key, opinions: &Opinions) {
        let same = self.suspicions.waiting.iter_mut().find(|waiting| *waiting.opinions == *opinions);
        if let Some(same) = same.filter(|same| !same.known_to.contains(&peer)) {
            same.known_to.push(peer);
        }
    }

    /// Sends the accusations that wait.
    pub(crate) fn warn(&mut self, cx: &mut Context) {
        let waiting = std::mem::take(&mut self.suspicions.waiting);
        if !self.budget.may_warn() {
            return;
        }
        self.suspicions.not_before = cx.now.boot + between_looks(cx.config.interval) / 4;
        let new_to = |key: Key| waiting.iter().filter(move |accusation| !accusation.known_to.contains(&key));
        for peer in self.trusted() {
            let items: Vec<Item> = new_to(peer.key).map(|new| Item::Opinions(new.opinions.clone())).collect();
            cx.send_all(peer.addr, peer.instance.tag(), &Head::Delta, &items, 1);
        }
    }
}
