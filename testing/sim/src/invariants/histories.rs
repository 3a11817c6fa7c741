//! The checker of S10: two histories do not stay hidden.

use std::collections::BTreeMap;
use std::sync::Arc;

use gossip::Event;
use gossip::core::quorum::majority;
use gossip::lease::Epoch;
use gossip::member::StorageId;
use gossip::voters::View;

use super::check::Check;
use super::leases::one_holder;
use crate::Nanos;
use crate::world::World;

/// For how many intervals after the last fault the histories may still be hidden. Lost members are
/// contacted only every few seconds, and may have to rejoin.
const NOTICE_INTERVALS: Nanos = 100;
/// For how many intervals a node may lack a decision.
const LAG_INTERVALS: Nanos = 20;

/// S10: once the faults are over, no lease has two holders. A node has the view of most voters,
/// or has reported that it has another history. It reports that only if some epoch has two views.
#[derive(Debug, Clone, Default)]
pub struct HistoriesSurface {
    /// Since when each host has had another view without reporting it.
    hidden_since: BTreeMap<usize, Nanos>,
    /// The first view of each epoch that any host has had, and whether there was ever a second.
    /// Two histories can lead to the same view again, so the present views do not show that.
    first_views: BTreeMap<Epoch, Arc<View>>,
    has_forked: bool,
}

impl Check for HistoriesSurface {
    fn after(&mut self, world: &World, host: usize, events: &[Event]) -> Result<(), String> {
        for event in events {
            if let Event::View { view } = event {
                self.has_forked |=
                    self.first_views.entry(view.epoch).or_insert(view.clone()) != view;
            }
        }
        let is_diverged = world.hosts[host].is_diverged;
        if is_diverged && !self.has_forked {
            return Err(format!("S10: n{host} reports another history, but there is only one"));
        }
        if world.now < world.last_fault() + NOTICE_INTERVALS * world.interval() {
            self.hidden_since.clear();
            return Ok(());
        }
        one_holder(world)?;
        let (Some(view), Some(common)) = (world.view(host), view_of_most_voters(world)) else {
            return Ok(());
        };
        if is_diverged || **view == *common {
            self.hidden_since.remove(&host);
            return Ok(());
        }
        let since = *self.hidden_since.entry(host).or_insert(world.now);
        if world.now > since + LAG_INTERVALS * world.interval() {
            return Err(format!("S10: n{host} has {view:?}, and most voters have {common:?}"));
        }
        Ok(())
    }
}

fn view_of_most_voters(world: &World) -> Option<&View> {
    let mut views = (0..world.hosts.len()).filter_map(|host| world.view(host)).map(AsRef::as_ref);
    views.find(|view: &&View| {
        let has_it = |voter: &StorageId| {
            let host = world.hosts.iter().position(|host| host.disk == *voter);
            host.and_then(|host| world.view(host)).is_some_and(|stored| **stored == **view)
        };
        majority(&view.voter_config.voters, has_it)
    })
}
