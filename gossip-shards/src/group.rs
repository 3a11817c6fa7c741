//! A group's name and shard count, and the names of leases and keys that follow from them.

use std::sync::Arc;

use crate::error::Error;
use crate::limits::{COUNT_MAX, NAME_LEN_MAX};
use crate::placement::{Ranking, SLOTS, Slot};

#[derive(Debug)]
pub(crate) struct Group {
    /// `<name>/<count>`
    label: String,
    /// `shards/<name>/`: the start of the leases' names, and of the keys.
    prefix: String,
    count: usize,
    ranking: Arc<Ranking>,
}

impl Group {
    pub(crate) fn new(name: &str, count: usize) -> Result<Self, Error> {
        if !(1..=NAME_LEN_MAX).contains(&name.len()) || name.contains('/') {
            return Err(Error::Name(name.to_owned()));
        }
        if !(1..=COUNT_MAX).contains(&count) {
            return Err(Error::Count(count));
        }
        let (label, prefix) = (format!("{name}/{count}"), format!("shards/{name}/"));
        Ok(Self { label, prefix, count, ranking: Ranking::shared(count) })
    }

    pub(crate) fn label(&self) -> &str {
        &self.label
    }

    pub(crate) fn count(&self) -> usize {
        self.count
    }

    pub(crate) fn ranking(&self) -> &Ranking {
        &self.ranking
    }

    /// The key under which each participant publishes its record.
    pub(crate) fn record_key(&self) -> String {
        format!("{}record", self.prefix)
    }

    /// The key under which a node says that it is about to join.
    pub(crate) fn joining_key(&self) -> String {
        format!("{}joining", self.prefix)
    }

    /// The key under which a node says which shard count the group had.
    pub(crate) fn count_key(&self) -> String {
        format!("{}count", self.prefix)
    }

    pub(crate) fn prefix(&self) -> &str {
        &self.prefix
    }

    /// The lease that is acquired only for the sake of a new view.
    pub(crate) fn restart_lease_name(&self) -> String {
        format!("{}restart", self.prefix)
    }

    pub(crate) fn lease_name(&self, slot: Slot) -> String {
        format!("{}{}/{slot}", self.prefix, self.count)
    }

    /// The shard count and the slot, if the lease is one of this group's.
    pub(crate) fn parse_lease(&self, name: &str) -> Option<(usize, Slot)> {
        let (count, slot) = name.strip_prefix(&self.prefix)?.split_once('/')?;
        let parsed: (usize, Slot) = (count.parse().ok()?, slot.parse().ok()?);
        // With `07` beside `7`, two leases would have one slot.
        let is_canonical = parsed.0.to_string() == count && parsed.1.to_string() == slot;
        (is_canonical && usize::from(parsed.1) < SLOTS).then_some(parsed)
    }
}
