//! Checkers for message storms, flapping and rejected datagrams. What nodes send and what voters
//! decide must depend on time and on faults, and must not feed back on other nodes' replies.

use std::collections::{BTreeMap, VecDeque};

use gossip::lease::Epoch;
use gossip::{Event, Incarnation, NodeId};

use super::check::Check;
use crate::host::Host;
use crate::world::World;
use crate::{Nanos, SECOND};

/// No node sends more per second than its heartbeats and probes account for. Two nodes that reply
/// to each other's replies exceed this limit at once, however rarely such an exchange begins.
#[derive(Debug, Clone, Default)]
pub struct FewDatagrams {
    /// For each host: when its current window began, and how many datagrams it had sent before.
    windows: Vec<Option<(Nanos, u64)>>,
}

impl FewDatagrams {
    /// Allowed datagrams for each other host: a burst, as when a partition heals, plus a number per
    /// interval.
    const ONCE: u64 = 80;
    const PER_INTERVAL: u64 = 10;
}

impl Check for FewDatagrams {
    fn after(&mut self, world: &World, host: usize, _: &[Event]) -> Result<(), String> {
        let sent = world.hosts[host].sent;
        if self.windows.len() <= host {
            self.windows.resize(host + 1, None);
        }
        let window = self.windows[host].get_or_insert((world.now, sent));
        if world.now >= window.0 + SECOND.max(world.interval()) {
            *window = (world.now, sent);
        }
        let (sent, each) =
            (sent - window.1, Self::ONCE + Self::PER_INTERVAL * SECOND.div_ceil(world.interval()));
        if sent > each * world.hosts.len() as u64 {
            let since = (world.now - window.0) as f64 / 1e9;
            return Err(format!("storm: n{host} has sent {sent} datagrams in {since:.3} s"));
        }
        Ok(())
    }
}

/// Nodes accept the datagrams that other nodes send, whichever release those run.
#[derive(Debug, Clone, Default)]
pub struct NothingRefused;

impl Check for NothingRefused {
    fn after(&mut self, world: &World, host: usize, _: &[Event]) -> Result<(), String> {
        let Host { node: Some(node), excused, .. } = &world.hosts[host] else { return Ok(()) };
        let refused = node.counters().rejected_all();
        if refused > *excused {
            return Err(format!(
                "refused: n{host} rejected {refused} datagrams, but may reject only {excused}"
            ));
        }
        Ok(())
    }
}

/// No incarnation is suspended and restored repeatedly: verdicts follow a node's faults, and do not
/// flap.
#[derive(Debug, Clone, Default)]
pub struct FewSuspensions {
    /// The times of each incarnation's recent suspensions.
    suspended: BTreeMap<(NodeId, Incarnation), VecDeque<Nanos>>,
    newest: Option<Epoch>,
}

impl FewSuspensions {
    /// This many suspensions within this many intervals are too many.
    const MAX: usize = 4;
    const WITHIN: Nanos = 50;
}

impl Check for FewSuspensions {
    fn after(&mut self, world: &World, host: usize, _: &[Event]) -> Result<(), String> {
        let Some(view) = world.view(host).filter(|view| Some(view.epoch) > self.newest) else {
            return Ok(());
        };
        self.newest = Some(view.epoch);
        let since = world.now.saturating_sub(Self::WITHIN * world.interval());
        for (id, suspension) in view.suspended.iter().filter(|(_, s)| s.since == view.epoch) {
            let times = self.suspended.entry((id.clone(), suspension.incarnation)).or_default();
            times.retain(|&at| at >= since);
            times.push_back(world.now);
            if times.len() >= Self::MAX {
                return Err(format!(
                    "flapping: view {} suspends {id} once more: {times:?}",
                    view.epoch
                ));
            }
        }
        Ok(())
    }
}
