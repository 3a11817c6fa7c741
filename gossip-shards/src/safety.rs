//! The rule that keeps two participants from running one shard. `docs/design/shards.md` says why it
//! is enough.

use gossip::lease::Epoch;

use crate::placement::ShardId;
use crate::roster::Roster;

/// Whether the holder of the lease with `token` may start a shard (rule 5).
pub(crate) fn may_start(roster: &Roster, token: Epoch, count: usize, shard: ShardId) -> bool {
    let is_first = roster.ranked(shard).next().is_some_and(|first| first.token == token);
    let mut older = roster.members().iter().take_while(|member| member.token < token);
    is_first
        && older.all(|older| older.count == count && older.has_seen(token) && !older.runs(shard))
}
