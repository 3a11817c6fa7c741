//! Which shards a participant prepares, starts and stops.
//!
//! Nothing here waits, so no other view can come between the test of a shard and its start.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::task::Poll;
use std::time::Duration;

use gossip::lease::Epoch;
use gossip::lease::Lease;
use gossip::log;
use tokio::sync::futures::Notified;
use tokio::time::Instant;

use super::context::Context;
use super::drain::Drain;
use super::failures::Failures;
use super::preparations::Preparations;
use super::tasks::{Call, Tasks};
use crate::handler::{Deadlines, Handler};
use crate::placement::ShardId;
use crate::record::Record;
use crate::roster::{Member, Roster};
use crate::safety::may_start;
use crate::shard::Shard;
use crate::shard_set::ShardSet;

pub(super) struct Assignment<'a, H: Handler> {
    context: &'a Context,
    handler: &'a Arc<H>,
    lease: Arc<Lease>,
    tasks: Tasks,
    /// The time of the last update.
    now: Instant,
    ranks: Ranks,
    running: BTreeMap<ShardId, Running>,
    preparations: Preparations<H::Prepared>,
    /// The token with which each shard has last started under this lease.
    tokens: BTreeMap<ShardId, Epoch>,
    /// Whether some shard waits for nothing but a higher token.
    needs_new_view: bool,
    failures: Failures,
    /// Since when the handler has been failing for most of the shards.
    failing_since: Option<Instant>,
    /// Since when each shard for which this participant ranks first has waited for another.
    blocked: BTreeMap<ShardId, Instant>,
    /// Since when no record has come from each of these members, by their tokens.
    unheard: BTreeMap<Epoch, Instant>,
    drain: Option<Drain>,
}

struct Running {
    shard: Shard,
    call: Call<()>,
    began: Instant,
    /// When the handle becomes invalid, if the shard has been stopped.
    stop_ends: Option<Instant>,
}

impl Running {
    fn stop(&mut self, deadline: Instant) {
        if self.stop_ends.is_none() {
            self.stop_ends = Some(deadline);
            self.shard.stop();
        }
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        // This comes before any record without the shard (rule 4).
        self.shard.invalidate();
    }
}

impl<'a, H: Handler> Assignment<'a, H> {
    pub(super) fn new(context: &'a Context, handler: &'a Arc<H>, lease: Arc<Lease>) -> Self {
        Self {
            context,
            handler,
            lease,
            tasks: Tasks::new(context.spawner.clone()),
            ranks: Ranks::default(),
            running: BTreeMap::new(),
            now: Instant::now(),
            preparations: Preparations::new(),
            tokens: BTreeMap::new(),
            needs_new_view: false,
            failures: Failures::default(),
            failing_since: None,
            blocked: BTreeMap::new(),
            unheard: BTreeMap::new(),
            drain: None,
        }
    }

    /// Does all that is due. The roster's view must list this participant's lease.
    pub(super) fn update(&mut self, roster: &Roster, epoch: Epoch) {
        let (now, count) = (Instant::now(), self.context.group.count());
        self.collect_results(now);
        self.ranks.update(roster, count, self.lease.token(), self.is_draining());
        self.hand_over(roster, now);
        self.advance_drain(roster, now);
        for id in self.choose_starts(roster, epoch, now) {
            self.start(id, epoch, now);
        }
        self.judge_failures(now);
        self.prepare(now);
    }

    pub(super) fn begin_drain(&mut self) {
        self.drain = Some(Drain::new(Instant::now() + self.context.deadlines.prepare));
    }

    /// Stops all shards. No update may follow.
    pub(super) fn close(&mut self) {
        self.preparations = Preparations::new();
        self.stop_all(Instant::now());
    }

    fn stop_all(&mut self, now: Instant) {
        let deadline = now + self.context.deadlines.stop;
        self.running.values_mut().for_each(|running| running.stop(deadline));
    }

    /// Notes the calls that have ended, and drops the shards that have missed their deadline.
    pub(super) fn collect_results(&mut self, now: Instant) {
        self.now = now;
        self.preparations.collect_results(now);
        let group = self.context.group.label();
        self.running.retain(|&id, running| match (running.call.try_take(), running.stop_ends) {
            (Poll::Ready(_), Some(_)) => false,
            (Poll::Ready(returned), None) => {
                // A handler returns early if it notices the end of the lease first.
                if self.lease.peek().is_some() {
                    let (shard, has_panicked) = (id.index(), returned.is_none());
                    let group = group.to_owned();
                    log::defer(move || {
                        tracing::warn!(group, shard, has_panicked, "gossip_shards.handler_ended");
                    });
                }
                self.failures.note(id, running.began, now);
                false
            }
            (Poll::Pending, Some(deadline)) if now >= deadline => {
                let (group, shard) = (group.to_owned(), id.index());
                log::defer(move || {
                    tracing::warn!(group, shard, "gossip_shards.stop_deadline_missed");
                });
                false
            }
            (Poll::Pending, _) => true,
        });
    }

    /// Stops the shards for which another member ranks first, once it has prepared them. If its
    /// records do not arrive, it has had the time for that, or else has given up its lease.
    fn hand_over(&mut self, roster: &Roster, now: Instant) {
        let Deadlines { prepare, stop, stall } = self.context.deadlines;
        let unheard = roster.members().iter().filter(|member| !member.is_heard());
        let since = |token| self.unheard.get(&token).copied().unwrap_or(now);
        self.unheard = unheard.map(|member| (member.token, since(member.token))).collect();
        for (&id, running) in &mut self.running {
            if !self.ranks.first.contains(&id)
                && let Some(first) = roster.ranked(id).next()
                && (first.has_prepared(id)
                    || self
                        .unheard
                        .get(&first.token)
                        .is_some_and(|&at| now >= at + prepare + stall))
            {
                running.stop(now + stop);
            }
        }
    }

    fn advance_drain(&mut self, roster: &Roster, now: Instant) {
        let own = (self.lease.token(), self.context.group.count());
        if let Some(drain) = &mut self.drain
            && drain.must_stop(roster, own, |id| self.running.contains_key(&id), now)
        {
            drain.note_stopped(self.running.keys().copied().collect());
            self.stop_all(now);
        }
    }

    /// Returns the shards to start now, and notes what the others wait for.
    fn choose_starts(&mut self, roster: &Roster, epoch: Epoch, now: Instant) -> Vec<ShardId> {
        let (mut blocked, mut free) = (BTreeMap::new(), Vec::new());
        for &id in &self.ranks.first {
            if self.running.contains_key(&id) || self.failures.is_delayed(id, now) {
                continue;
            }
            if may_start(roster, self.lease.token(), self.context.group.count(), id) {
                free.push(id);
            } else {
                blocked.insert(id, self.blocked.get(&id).copied().unwrap_or(now));
            }
        }
        self.blocked = blocked;
        if let Some(drain) = &mut self.drain {
            drain.filter_starts(&mut free, |id| self.running.contains_key(&id), now);
        }
        let has_higher_token = |id: &ShardId| self.tokens.get(id).is_none_or(|&last| epoch > last);
        self.needs_new_view = !free.iter().all(has_higher_token);
        free.retain(has_higher_token);
        free
    }

    fn start(&mut self, id: ShardId, token: Epoch, now: Instant) {
        let shard = Shard::new(id, token, self.context.group.clone(), self.lease.clone());
        let prepared = self.preparations.take(id);
        let (handler, handle) = (self.handler.clone(), shard.clone());
        let call = self.tasks.spawn(async move { handler.serve(handle, prepared).await });
        self.running.insert(id, Running { shard, call, began: now, stop_ends: None });
        self.tokens.insert(id, token);
    }

    fn judge_failures(&mut self, now: Instant) {
        self.failures.retain(|id| self.ranks.first.contains(id));
        self.preparations.retain(&self.ranks.next);
        let running_for = |id| self.running.get(&id).map_or(Duration::ZERO, |it| now - it.began);
        let failed = self.failures.unrecovered(running_for) + self.preparations.panics();
        let is_failing = failed > self.failures_max() && !self.is_draining();
        self.failing_since = is_failing.then(|| self.failing_since.unwrap_or(now));
    }

    fn prepare(&mut self, now: Instant) {
        for &id in &self.ranks.next {
            if !self.running.contains_key(&id) && !self.failures.contains(id) {
                self.preparations.begin(id, now + self.context.deadlines.prepare, || {
                    let handler = self.handler.clone();
                    self.tasks.spawn(async move { handler.prepare(id).await })
                });
            }
        }
    }
}

/// Queries.
impl<H: Handler> Assignment<'_, H> {
    pub(super) fn record(&self, roster: &Roster) -> Record {
        let count = self.context.group.count();
        // A participant that does not get the others' records could start nothing, and must not
        // make them stop.
        let own = self.lease.token();
        let is_known = roster.members().iter().all(|it| it.token >= own || it.has_seen(own));
        let ready = self.preparations.ready(self.failures_max());
        Record {
            lease: self.lease.token().get(),
            seen: roster.members().last().map_or(0, |youngest| youngest.token.get()),
            is_draining: self.is_draining(),
            is_failing: self.failing_since.is_some(),
            running: ShardSet::of(count, self.running.keys().copied()),
            prepared: ShardSet::of(count, ready.filter(|_| is_known)),
        }
    }

    /// For how many shards the handler of a sound participant may fail: half of them.
    fn failures_max(&self) -> usize {
        self.ranks.next.len() / 2
    }

    /// Whether the handler has been failing for the whole deadline, and is not merely recovering.
    pub(super) fn keeps_failing(&self) -> bool {
        self.failing_ends().is_some_and(|deadline| self.now >= deadline)
            && (self.failures.next_restart(self.now).is_some()
                || self.needs_new_view
                || self.preparations.panics() > 0)
    }

    fn failing_ends(&self) -> Option<Instant> {
        Some(self.failing_since? + self.context.deadlines.stall)
    }

    pub(super) fn needs_new_view(&self) -> bool {
        self.needs_new_view
    }

    pub(super) fn is_draining(&self) -> bool {
        self.drain.is_some()
    }

    pub(super) fn has_drained(&self) -> bool {
        self.drain.as_ref().is_some_and(|drain| drain.is_done(|id| self.running.contains_key(&id)))
    }

    pub(super) fn runs_nothing(&self) -> bool {
        self.running.is_empty()
    }

    /// Since when some shard has waited for another participant.
    pub(super) fn blocked_since(&self) -> Option<Instant> {
        self.blocked.values().copied().min()
    }

    /// When time alone calls for the next update.
    pub(super) fn next_deadline(&self) -> Option<Instant> {
        let stops = self.running.values().filter_map(|running| running.stop_ends);
        let others = [
            self.preparations.next_deadline(),
            self.failures.next_restart(self.now),
            self.failing_ends().filter(|&deadline| deadline > self.now),
            self.drain.as_ref().and_then(|drain| drain.next_deadline(self.now)),
        ];
        stops.chain(others.into_iter().flatten()).min()
    }

    /// Waits until a call of the handler has ended. Cancel safe.
    pub(super) fn call_ended(&self) -> Notified<'_> {
        self.tasks.ended()
    }
}

/// The shards for which a participant ranks first. Finding them takes a look at every shard, so
/// they are kept until the members change.
#[derive(Default)]
struct Ranks {
    /// The token of each member, and whether it drains.
    members: Vec<(Epoch, bool)>,
    /// The shards for which this participant ranks first.
    first: BTreeSet<ShardId>,
    /// The same among the members that do not drain.
    next: BTreeSet<ShardId>,
}

impl Ranks {
    fn update(&mut self, roster: &Roster, count: usize, own: Epoch, is_draining: bool) {
        let drains =
            |member: &Member| if member.token == own { is_draining } else { member.is_draining() };
        let members: Vec<_> = roster.members().iter().map(|it| (it.token, drains(it))).collect();
        if members == self.members {
            return;
        }
        *self = Self { members, ..Self::default() };
        let is_own = |member: Option<&Member>| member.is_some_and(|member| member.token == own);
        for id in (0..count).map(ShardId::new) {
            if is_own(roster.ranked(id).next()) {
                self.first.insert(id);
            }
            if is_own(roster.ranked(id).find(|member| !drains(member))) {
                self.next.insert(id);
            }
        }
    }
}
