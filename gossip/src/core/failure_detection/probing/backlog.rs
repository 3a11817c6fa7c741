//! The replies to probes that wait while much else is being sent.
//!
//! All members probe an accused node. If it is short of CPU time and answered them all at once, its
//! heartbeats would be late again, until it is evicted. So replies leave in batches, between which
//! the driver receives datagrams and runs timers.

use std::collections::{BTreeSet, VecDeque};
use std::net::SocketAddr;
use std::time::Duration;

use crate::core::context::Context;
use crate::core::context::timers::Timer;
use crate::core::types::identity::{InstanceId, Key};
use crate::wire::Tag;

/// A reply waits while the driver has so many datagrams to send. They take about as long as the
/// heartbeats of one interval.
const BATCH: usize = 16;
/// The time between two batches: the shortest that most timers can keep.
const BATCH_GAP: Duration = Duration::from_millis(1);
/// Beyond so many, the oldest replies are dropped. Their probes have been repeated or given up.
const WAITING_MAX: usize = 1024;

/// A probe that this node has yet to answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Unanswered {
    pub(crate) nonce: Tag,
    pub(crate) origin: Key,
    /// The prober or its relay.
    pub(crate) sender: InstanceId,
    pub(crate) addr: SocketAddr,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Backlog {
    /// These wait only until the driver sends, so that repeated probes get one reply.
    urgent: Waiting,
    others: Waiting,
}

impl Backlog {
    pub(crate) fn is_batch_full(cx: &Context) -> bool {
        cx.outbox.len() >= BATCH
    }

    /// Adds a probe, unless an equal one waits.
    pub(crate) fn push(&mut self, cx: &mut Context, probe: Unanswered, is_urgent: bool) {
        let waiting = if is_urgent { &mut self.urgent } else { &mut self.others };
        waiting.push(cx, probe);
        self.set_timer(cx);
    }

    pub(crate) fn pop_urgent(&mut self) -> Option<Unanswered> {
        self.urgent.pop()
    }

    /// Takes the newest probe, whose sender is the most likely to wait still. If the batch is full, it
    /// sets the timer for the next instead.
    pub(crate) fn pop(&mut self, cx: &mut Context) -> Option<Unanswered> {
        if Self::is_batch_full(cx) {
            self.set_timer(cx);
            return None;
        }
        self.others.pop()
    }

    fn set_timer(&self, cx: &mut Context) {
        if !self.others.all.is_empty() && !cx.timers.are_stopped() {
            cx.timers.set(Timer::Replies, cx.now.boot + BATCH_GAP);
        }
    }
}

/// A bounded stack without duplicates.
#[derive(Debug, Clone, Default)]
struct Waiting {
    oldest_first: VecDeque<Unanswered>,
    all: BTreeSet<Unanswered>,
}

impl Waiting {
    fn push(&mut self, cx: &mut Context, probe: Unanswered) {
        if self.all.insert(probe) {
            self.oldest_first.push_back(probe);
        }
        if self.all.len() > WAITING_MAX
            && let Some(oldest) = self.oldest_first.pop_front()
        {
            self.all.remove(&oldest);
            cx.counters.sends_dropped += 1;
        }
    }

    fn pop(&mut self) -> Option<Unanswered> {
        let newest = self.oldest_first.pop_back()?;
        self.all.remove(&newest);
        Some(newest)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::Config;
    use crate::core::context::tests::{addr, context, identity};

    #[test]
    fn the_oldest_probes_are_dropped_and_counted_but_repeated_ones_are_merged() {
        let (mut cx, mut backlog) = (context(1, &Config::builder("test")), Backlog::default());
        let (sender, probes) = (identity(2).instance_id(), WAITING_MAX as u32 + 3);
        for nonce in (0..probes).flat_map(|number| [Tag(number); 2]) {
            let probe = Unanswered { nonce, origin: Key(2), sender, addr: addr(2) };
            backlog.push(&mut cx, probe, false);
        }
        let answered = std::iter::from_fn(|| backlog.pop(&mut cx)).map(|probe| probe.nonce.0);
        assert!(answered.eq((3..probes).rev()));
        assert_eq!(cx.counters.sends_dropped, 3);
    }
}
