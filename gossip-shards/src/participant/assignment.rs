//! Which shards a participant prepares, starts and stops.
//!
//! Nothing here waits, so no other view can come between the test of a shard and its start.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::task::Poll;
use std::time::Duration;

use gossip::Lease;
use gossip::lease::Epoch;
use tokio::sync::futures::Notified;
use tokio::time::Instant;

use super::Context;
use super::tasks::{Call, Tasks};
use crate::record::Record;
use crate::roster::{Member, Roster};
use crate::safety::{Rule, applies, may_start};
use crate::shard_set::ShardSet;
use crate::{Deadlines, Handler, Shard, ShardId};

/// A shard whose handler has ended by itself starts again after this long. With less, a handler
/// that always fails would flood the log.
const RESTART_DELAY: Duration = Duration::from_secs(1);

pub(super) struct Assignment<'a, H: Handler> {
    context: &'a Context,
    handler: &'a Arc<H>,
    lease: Arc<Lease>,
    tasks: Tasks,
    ranks: Ranks,
    running: BTreeMap<ShardId, Running>,
    preparing: BTreeMap<ShardId, Preparation<H::Prepared>>,
    /// When the shards whose handlers have ended by themselves may start again.
    restarts: BTreeMap<ShardId, Instant>,
    /// Since when each shard for which this participant ranks first has waited for another.
    blocked: BTreeMap<ShardId, Instant>,
    /// Since when no record has come from each of these members, by their tokens.
    unheard: BTreeMap<Epoch, Instant>,
    /// Whether all shards are being stopped, and none is started.
    is_closing: bool,
}

/// What follows from the ranking. It takes a look at every shard, so it is kept until the members
/// change.
#[derive(Default)]
struct Ranks {
    /// The token of each member, and whether it drains.
    members: Vec<(Epoch, bool)>,
    /// The shards for which this participant ranks first.
    first: BTreeSet<ShardId>,
    /// The same among the members that do not drain.
    next: BTreeSet<ShardId>,
}

struct Running {
    shard: Shard,
    call: Call<()>,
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
        if applies(Rule::InvalidBeforeRecord) {
            self.shard.invalidate();
        }
    }
}

enum Preparation<T> {
    /// With its deadline.
    Begun(Call<T>, Instant),
    /// `None` if it has panicked or missed its deadline, which must not hold up the move.
    Done(Option<T>),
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
            preparing: BTreeMap::new(),
            restarts: BTreeMap::new(),
            blocked: BTreeMap::new(),
            unheard: BTreeMap::new(),
            is_closing: false,
        }
    }

    /// Does all that is due. The roster's view must list this participant's lease.
    pub(super) fn update(&mut self, roster: &Roster, epoch: Epoch, is_draining: bool) {
        let now = Instant::now();
        self.collect_results(now);
        if self.is_closing {
            return;
        }
        self.rank(roster, is_draining);
        self.hand_over(roster, now);
        self.start(roster, epoch, now);
        self.prepare(now);
    }

    /// Stops all shards, and starts no more.
    pub(super) fn close(&mut self) {
        self.is_closing = true;
        (self.preparing, self.restarts, self.blocked) = Default::default();
        let deadline = Instant::now() + self.context.deadlines.stop;
        self.running.values_mut().for_each(|running| running.stop(deadline));
    }

    /// Notes the calls that have ended, and drops the shards that have missed their deadline.
    pub(super) fn collect_results(&mut self, now: Instant) {
        for preparation in self.preparing.values_mut() {
            let Preparation::Begun(call, deadline) = preparation else { continue };
            match call.try_take() {
                Poll::Ready(prepared) => *preparation = Preparation::Done(prepared),
                Poll::Pending if now >= *deadline => *preparation = Preparation::Done(None),
                Poll::Pending => {}
            }
        }
        self.restarts.retain(|_, at| now < *at);
        let group = self.context.group.label();
        self.running.retain(|&id, running| match (running.call.try_take(), running.stop_ends) {
            (Poll::Ready(_), Some(_)) => false,
            (Poll::Ready(returned), None) => {
                // A handler returns early if it notices the end of the lease first.
                if self.lease.peek().is_some() {
                    let (shard, has_panicked) = (id.index(), returned.is_none());
                    tracing::warn!(group, shard, has_panicked, "gossip_shards.handler_ended");
                }
                self.restarts.insert(id, now + RESTART_DELAY);
                false
            }
            (Poll::Pending, Some(deadline)) if now >= deadline => {
                tracing::warn!(group, shard = id.index(), "gossip_shards.stop_deadline_missed");
                false
            }
            (Poll::Pending, _) => true,
        });
    }

    fn rank(&mut self, roster: &Roster, is_draining: bool) {
        let own = self.lease.token();
        let drains =
            |member: &Member| if member.token == own { is_draining } else { member.is_draining() };
        let members: Vec<_> = roster.members().iter().map(|it| (it.token, drains(it))).collect();
        if members == self.ranks.members {
            return;
        }
        self.ranks = Ranks { members, ..Ranks::default() };
        let is_own = |member: Option<&Member>| member.is_some_and(|member| member.token == own);
        for id in (0..self.context.group.count()).map(ShardId::new) {
            if is_own(roster.ranked(id).next()) || !applies(Rule::RanksFirst) {
                self.ranks.first.insert(id);
            }
            if is_own(roster.ranked(id).find(|member| !drains(member))) {
                self.ranks.next.insert(id);
            }
        }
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

    fn start(&mut self, roster: &Roster, epoch: Epoch, now: Instant) {
        let group = &self.context.group;
        let mut blocked = BTreeMap::new();
        for &id in &self.ranks.first {
            if self.running.contains_key(&id) || self.restarts.contains_key(&id) {
                continue;
            }
            if !may_start(roster, self.lease.token(), group.count(), id) {
                blocked.insert(id, self.blocked.get(&id).copied().unwrap_or(now));
                continue;
            }
            let token = if applies(Rule::TokenOfView) { epoch } else { self.lease.token() };
            let shard = Shard::new(id, token, group.clone(), self.lease.clone());
            let prepared = match self.preparing.remove(&id) {
                Some(Preparation::Done(prepared)) => prepared,
                Some(Preparation::Begun(..)) | None => None,
            };
            let (handler, handle) = (self.handler.clone(), shard.clone());
            let call = self.tasks.spawn(async move { handler.serve(handle, prepared).await });
            self.running.insert(id, Running { shard, call, stop_ends: None });
        }
        self.blocked = blocked;
    }

    fn prepare(&mut self, now: Instant) {
        self.preparing.retain(|id, _| self.ranks.next.contains(id));
        for &id in &self.ranks.next {
            if !self.running.contains_key(&id) && !self.restarts.contains_key(&id) {
                self.preparing.entry(id).or_insert_with(|| {
                    let handler = self.handler.clone();
                    let call = self.tasks.spawn(async move { handler.prepare(id).await });
                    Preparation::Begun(call, now + self.context.deadlines.prepare)
                });
            }
        }
    }
}

/// Queries.
impl<H: Handler> Assignment<'_, H> {
    pub(super) fn record(&self, roster: &Roster, is_draining: bool) -> Record {
        let count = self.context.group.count();
        // A participant that does not get the others' records could start nothing, and must not
        // make them stop.
        let own = self.lease.token();
        let is_known = roster.members().iter().all(|it| it.token >= own || it.has_seen(own));
        let done = self.preparing.iter().filter(|(_, it)| matches!(it, Preparation::Done(_)));
        Record {
            lease: self.lease.token().get(),
            seen: roster.members().last().map_or(0, |youngest| youngest.token.get()),
            is_draining,
            running: ShardSet::of(count, self.running.keys().copied()),
            prepared: ShardSet::of(count, done.map(|(&id, _)| id).filter(|_| is_known)),
        }
    }

    /// Whether each running shard has been prepared by the member that gets it after a drain, if
    /// there is one.
    pub(super) fn has_ready_successors(&self, roster: &Roster) -> bool {
        self.running.keys().all(|&id| {
            let stays =
                |member: &&Member| member.token != self.lease.token() && !member.is_draining();
            roster.ranked(id).find(stays).is_none_or(|successor| successor.has_prepared(id))
        })
    }

    pub(super) fn is_closed(&self) -> bool {
        self.is_closing && self.running.is_empty()
    }

    /// Since when some shard has waited for another participant.
    pub(super) fn blocked_since(&self) -> Option<Instant> {
        self.blocked.values().copied().min()
    }

    /// When time alone calls for the next update.
    pub(super) fn next_deadline(&self) -> Option<Instant> {
        let stops = self.running.values().filter_map(|running| running.stop_ends);
        let preparations = self.preparing.values().filter_map(|preparation| match preparation {
            Preparation::Begun(_, deadline) => Some(*deadline),
            Preparation::Done(_) => None,
        });
        stops.chain(preparations).chain(self.restarts.values().copied()).min()
    }

    /// Waits until a call of the handler has ended. Cancel safe.
    pub(super) fn call_ended(&self) -> Notified<'_> {
        self.tasks.ended()
    }
}
