//! The steps of a drain. Participants that drain together stop together, so that their shards go
//! straight to those that stay.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use gossip::lease::Epoch;
use tokio::time::Instant;

use crate::placement::ShardId;
use crate::roster::{Member, Roster};

/// For how long a shard stays without an owner before a leaver starts it. Leavers that stop together
/// have all released their leases by then.
const START_DELAY: Duration = Duration::from_millis(300);

pub(super) struct Drain {
    /// When the shards are stopped even if their successors have not prepared them.
    deadline: Instant,
    /// The shards that this leaver had when it began to stop, once it has.
    stopped: Option<BTreeSet<ShardId>>,
    /// From when it may start the shards that have fallen to it since the drain began.
    starts: BTreeMap<ShardId, Instant>,
}

impl Drain {
    pub(super) fn new(deadline: Instant) -> Self {
        Self { deadline, stopped: None, starts: BTreeMap::new() }
    }

    /// Whether it is time to stop: each shard of any leaver has been prepared by the member that gets
    /// it in the end, if there is one.
    pub(super) fn must_stop(
        &self,
        roster: &Roster,
        (own, count): (Epoch, usize),
        runs: impl Fn(ShardId) -> bool,
        now: Instant,
    ) -> bool {
        let leaves = |member: &&Member| member.token == own || member.is_draining();
        let is_ready = |id| {
            let moves = runs(id) || roster.ranked(id).take_while(leaves).any(|it| it.runs(id));
            let successor = roster.ranked(id).find(|member| !leaves(member));
            !moves || successor.is_none_or(|it| it.has_prepared(id) || it.runs(id))
        };
        self.stopped.is_none()
            && (now >= self.deadline || (0..count).map(ShardId::new).all(is_ready))
    }

    pub(super) fn note_stopped(&mut self, shards: BTreeSet<ShardId>) {
        self.stopped = Some(shards);
    }

    /// Keeps those of the shards without an owner that this leaver is to start.
    ///
    /// Once it has begun to stop its own shards, it normally starts no others. The exception is when
    /// a few of them are slow to stop, because it can serve others meanwhile. If most are slow, the
    /// new shards would probably be slow to stop too, and would prolong the drain.
    pub(super) fn filter_starts(
        &mut self,
        shards: &mut Vec<ShardId>,
        runs: impl Fn(ShardId) -> bool,
        now: Instant,
    ) {
        if let Some(stopped) = &self.stopped {
            let slow = stopped.iter().filter(|&&id| runs(id)).count();
            let is_held_up_by_few = (1..=stopped.len() / 2).contains(&slow);
            shards.retain(|id| is_held_up_by_few && !stopped.contains(id));
        }
        let start = |id| self.starts.get(&id).copied().unwrap_or(now + START_DELAY);
        self.starts = shards.iter().map(|&id| (id, start(id))).collect();
        shards.retain(|id| self.starts.get(id).is_some_and(|&at| now >= at));
    }

    pub(super) fn is_done(&self, runs: impl Fn(ShardId) -> bool) -> bool {
        self.stopped.as_ref().is_some_and(|stopped| !stopped.iter().copied().any(runs))
    }

    pub(super) fn next_deadline(&self, now: Instant) -> Option<Instant> {
        self.starts.values().copied().chain([self.deadline]).filter(|&at| at > now).min()
    }
}
