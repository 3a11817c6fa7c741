//! The shards for which a participant ranks first. Finding them takes a look at every shard, so they
//! are kept until the members change.

use std::collections::BTreeSet;

use gossip::lease::Epoch;

use crate::placement::ShardId;
use crate::roster::{Member, Roster};

#[derive(Default)]
pub(super) struct Ranks {
    /// The token of each member, and whether it drains.
    members: Vec<(Epoch, bool)>,
    /// The shards for which this participant ranks first.
    pub(super) first: BTreeSet<ShardId>,
    /// The same among the members that do not drain.
    pub(super) next: BTreeSet<ShardId>,
}

impl Ranks {
    pub(super) fn update(&mut self, roster: &Roster, count: usize, own: Epoch, is_draining: bool) {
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
