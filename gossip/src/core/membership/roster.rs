//! An initial member list that many nodes share.

use std::sync::Arc;
use std::time::Duration;

use super::Membership;
use super::members::Members;
use crate::core::context::Context;
use crate::core::types::record::{Record, Status};

/// A list of members that many nodes know from the start, such as those of a deployment. The nodes
/// share its memory.
///
/// ```
/// use gossip::core::Roster;
///
/// assert!(Roster::new([]).is_empty());
/// ```
#[derive(Debug, Clone)]
pub struct Roster {
    members: Members,
}

impl Roster {
    /// Creates a roster from the newest record of each name. Records with [`Status::Left`] are
    /// skipped.
    pub fn new(records: impl IntoIterator<Item = Arc<Record>>) -> Self {
        let mut members = Members::new(usize::MAX);
        for record in records.into_iter().filter(|record| record.status != Status::Left) {
            members.learn(record, Duration::ZERO);
        }
        Self { members }
    }

    /// The number of members on the roster.
    pub fn len(&self) -> usize {
        self.members.len()
    }

    pub(crate) fn records(&self) -> impl Iterator<Item = Arc<Record>> {
        self.members.iter().map(|(_, slot)| slot.record.clone())
    }

    /// Whether the roster is empty.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }
}

impl Membership {
    /// Adopts a roster, copy-on-write. Returns false and changes nothing if this node knows others,
    /// or it does not fit.
    pub(crate) fn take_over(&mut self, cx: &Context, roster: &Roster) -> bool {
        let agrees =
            roster.members.record(self.own).is_none_or(|record| record.identity == cx.identity);
        // One slot must remain for this node's own record.
        let fits = roster.members.len() < cx.config.members_max;
        if !self.members.is_untouched() || !agrees || !fits {
            return false;
        }
        let own = self.own().clone();
        self.members.take_over(&roster.members, own, cx.now.boot);
        for key in self.members.keys() {
            if key != self.own {
                self.rings.add(key);
            }
        }
        true
    }
}
