//! The rules that keep two participants from running one shard. `docs/design/shards.md` says why they
//! are enough. Tests remove each of them in turn.

use gossip::lease::Epoch;

use crate::ShardId;
use crate::roster::{Member, Roster};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Rule {
    /// A shard's handle is valid only while the lease is under which it started.
    HandleNeedsLease,
    /// A shard's order of the slots does not depend on which are occupied.
    FixedRanking,
    /// A record counts only for the lease that it names.
    RecordOfLease,
    /// A shard's handle is invalid before a record without that shard is published.
    InvalidBeforeRecord,
    /// A participant starts a shard only if its present lease ranks first, …
    RanksFirst,
    /// … every older participant has the same shard count, …
    SameCount,
    /// … has seen its lease, …
    HasSeen,
    /// … and does not run the shard.
    NotRunning,
    /// The shard's token is the epoch of the view in which it starts.
    TokenOfView,
}

#[cfg(not(test))]
pub(crate) const fn applies(_: Rule) -> bool {
    true
}

#[cfg(test)]
thread_local! {
    pub(crate) static REMOVED: std::cell::Cell<Option<Rule>> = const { std::cell::Cell::new(None) };
}

#[cfg(test)]
pub(crate) fn applies(rule: Rule) -> bool {
    REMOVED.get() != Some(rule)
}

/// Whether the holder of the lease with `token` may start a shard.
pub(crate) fn may_start(roster: &Roster, token: Epoch, count: usize, shard: ShardId) -> bool {
    let is_first = roster.ranked(shard).next().is_some_and(|first| first.token == token);
    let makes_way = |older: &Member| {
        if older.count != count {
            return !applies(Rule::SameCount);
        }
        older.record.is_some()
            && (older.has_seen(token) || !applies(Rule::HasSeen))
            && (!older.runs(shard) || !applies(Rule::NotRunning))
    };
    let mut older = roster.members().iter().take_while(|member| member.token < token);
    (is_first || !applies(Rule::RanksFirst)) && older.all(makes_way)
}
