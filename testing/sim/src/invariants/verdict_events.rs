//! Checks that a table of verdicts that is kept from the events agrees with the query.

use std::collections::BTreeMap;
use std::time::Duration;

use gossip::{Event, NodeId};

use super::check::Check;
use crate::world::World;

/// Within an interval, the last `Event::Verdict` about each name equals `Node::verdict`. Exempt are
/// a stopped node, and what was reported before `Event::Lagged`.
#[derive(Debug, Clone, Default)]
pub struct EventsFollowVerdicts {
    hosts: BTreeMap<usize, Comparison>,
}

/// The last comparison on one host. Times are on its `boot` clock.
#[derive(Debug, Clone, Default)]
struct Comparison {
    next: Duration,
    /// The process that was compared.
    starts: u64,
    /// The names that differed, and since when.
    differing: BTreeMap<NodeId, Duration>,
}

impl Check for EventsFollowVerdicts {
    fn after(&mut self, world: &World, index: usize, events: &[Event]) -> Result<(), String> {
        let (host, last) = (&world.hosts[index], self.hosts.entry(index).or_default());
        let (Some(node), Some(table)) = (&host.node, &host.verdicts) else { return Ok(()) };
        let Some(timeout) = node.poll_timeout() else { return Ok(()) };
        if last.starts != host.starts {
            *last = Comparison { starts: host.starts, ..Comparison::default() };
        }
        for event in events {
            if let Event::Verdict { id, .. } = event {
                last.differing.remove(id);
            }
        }
        let (now, interval) = (host.now(world.now).boot, node.config().interval());
        if now < last.next && last.differing.is_empty() {
            return Ok(());
        }
        last.next = now + interval / 2;
        let before = std::mem::take(&mut last.differing);
        for (id, reported) in table.iter() {
            let verdict = node.verdict(id);
            if verdict == reported {
                continue;
            }
            let since = before.get(id).copied().unwrap_or(now);
            // A process that is late has until it runs its timers.
            if now.min(timeout) > since + interval {
                return Err(format!(
                    "verdict events: n{index} last reported {reported:?} of {id}, and reads \
                     {verdict:?}"
                ));
            }
            last.differing.insert(id.clone(), since);
        }
        Ok(())
    }
}
