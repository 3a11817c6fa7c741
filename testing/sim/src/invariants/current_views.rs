//! The checkers of S11 and S12: a node does not take an old view for the present.

use std::collections::BTreeMap;

use gossip::Event;
use gossip::core::quorum::majority;
use gossip::lease::{ClusterId, Epoch};
use gossip::member::StorageId;

use super::check::Check;
use crate::Nanos;
use crate::world::World;

/// News counts for twenty intervals (E3), on a clock that may be slewed by 3 %.
const NEWS_INTERVALS: Nanos = 21;

/// S11: while its view is current, a node has every view that a majority of its voters had stored
/// twenty intervals earlier. Beyond a full mesh, the news comes through neighbours, so it need have
/// only those that all other running nodes had too.
#[derive(Debug, Clone, Default)]
pub struct CurrentViewsAreRecent {
    hosts: BTreeMap<usize, Timeline>,
}

#[derive(Debug, Clone, Default)]
struct Timeline {
    /// The views that a host has had since it last went back, each with the time at which it came.
    views: Vec<(ClusterId, Epoch, Nanos)>,
    last_step: Nanos,
}

impl Timeline {
    fn had_later_view(&self, (cluster_id, epoch): (ClusterId, Epoch), by: Nanos) -> bool {
        let mut later = self.views.iter().rev().take_while(|it| it.0 == cluster_id && it.1 > epoch);
        later.any(|&(.., at)| at <= by)
    }
}

impl Check for CurrentViewsAreRecent {
    fn after(&mut self, world: &World, host: usize, _: &[Event]) -> Result<(), String> {
        let Some(node) = &world.hosts[host].node else { return Ok(()) };
        let timeline = self.hosts.entry(host).or_default();
        timeline.last_step = world.now;
        let Some(view) = node.view() else {
            timeline.views.clear();
            return Ok(());
        };
        let own = (view.cluster_id, view.epoch);
        while timeline.views.pop_if(|it| it.0 != own.0 || it.1 > own.1).is_some() {}
        if timeline.views.last().is_none_or(|it| it.1 < own.1) {
            timeline.views.push((own.0, own.1, world.now));
        }

        let then = world.now.saturating_sub(NEWS_INTERVALS * world.interval());
        let was_ahead = |voter: &StorageId| {
            let host = world.hosts.iter().position(|host| host.disk == *voter);
            host.and_then(|host| self.hosts.get(&host))
                .is_some_and(|it| it.had_later_view(own, then))
        };
        if !majority(&view.voter_config.voters, was_ahead)
            || !node.has_current_view(world.hosts[host].now(world.now).boot)
        {
            return Ok(());
        }
        let mut others =
            self.hosts.iter().filter(|(other, it)| **other != host && it.last_step > then);
        let is_mesh = world.hosts.len() <= world.full_mesh_max;
        if is_mesh || others.all(|(_, it)| it.had_later_view(own, then)) {
            return Err(format!("S11: n{host} takes the old view {} for current", view.epoch));
        }
        Ok(())
    }
}

/// S12: a process does not go back to an earlier view, except at a rejoin after a failed write.
/// Scenarios in which histories diverge have another checker.
#[derive(Debug, Clone, Default)]
pub struct ProcessesKeepViews {
    seen: BTreeMap<usize, Seen>,
}

#[derive(Debug, Clone, Copy)]
struct Seen {
    process: u64,
    epoch: Option<Epoch>,
    has_failed_write: bool,
}

impl Check for ProcessesKeepViews {
    fn after(&mut self, world: &World, index: usize, _: &[Event]) -> Result<(), String> {
        let host = &world.hosts[index];
        let Some(node) = &host.node else { return Ok(()) };
        let now = Seen {
            process: host.starts - host.rejoins,
            epoch: node.view().map(|view| view.epoch),
            has_failed_write: host.write_failed,
        };
        match self.seen.insert(index, now) {
            Some(before)
                if before.process == now.process
                    && now.epoch < before.epoch
                    && !before.has_failed_write =>
            {
                Err(format!("S12: n{index} went back from {:?} to {:?}", before.epoch, now.epoch))
            }
            _ => Ok(()),
        }
    }
}
