//! The clock checker: every bound that a node reports on a clock contains the true value.
//!
//! A node cannot know how a clock was changed after its host last reported the time, so such
//! changes are exempt. Everything else counts: drift, slewing, earlier clock steps, asymmetric
//! delays and pauses. If all bounds contain the true value, the bounds of any two nodes overlap.

use gossip::core::{Node, Now};
use gossip::{Event, NodeId};

use super::check::Check;
use crate::host::Host;
use crate::world::World;
use crate::{MS, Nanos};

/// C1 and C2: the bounds on neighbours' clocks and on cluster time contain the true value. C3: no
/// correct clock is reported as wrong.
#[derive(Debug, Clone, Default)]
pub struct ClockBounds {
    /// How many intervals pass between two checks of the same host. With 0, every step is checked.
    apart: Nanos,
    due: Vec<Nanos>,
    /// How many bounds contained the true value: on neighbours' clocks, and on cluster time.
    pub neighbours: u64,
    pub times: u64,
    /// The sum of the widths of the latter, in nanoseconds.
    pub width: Nanos,
    /// How often a clock was correctly reported as wrong, long after it had been set.
    pub accused: u64,
}

impl ClockBounds {
    /// In intervals: within this time, a node notices that its clock is slewed faster than others
    /// can allow for.
    const NOTICED: Nanos = 12;
    /// In intervals: the maximum age of the voters' clock readings, at a node that hears the voters
    /// and at one that does not.
    const HEARD: Nanos = 21;
    const TOLD: Nanos = 85;

    /// Checks each host every tenth interval, which is cheap.
    pub fn now_and_then() -> Self {
        Self { apart: 10, ..Self::default() }
    }

    fn neighbours(
        &mut self,
        world: &World,
        index: usize,
        node: &Node,
        now: Now,
    ) -> Result<(), String> {
        let own = &world.hosts[index];
        for clock in node.member_clocks(now) {
            let Some(other) = world.host_called(&clock.id) else { continue };
            let reported_at = world.now.saturating_sub(clock.age.as_nanos() as Nanos);
            if was_set_since(other, reported_at)
                || was_slewed_since(world, [own, other], reported_at)
            {
                continue;
            }
            let truth = other.wall(world.now).cast_signed() - own.wall(world.now).cast_signed();
            if clock.ahead.at_least * 1_000 > truth || clock.ahead.at_most * 1_000 < truth {
                let truth = truth as f64 / 1e9;
                return Err(format!(
                    "C1: n{index} has a wrong bound on a clock that is {truth:.6} s ahead: \
                     {clock:?}"
                ));
            }
            self.neighbours += 1;
        }
        Ok(())
    }

    /// The true cluster time, which is the median of the voters' wall clocks, if this node's bounds
    /// must contain it now.
    fn truth(world: &World, index: usize, node: &Node) -> Option<Nanos> {
        let view = node.quorum().view()?;
        let mesh = world.hosts.len() <= world.full_mesh_max;
        let reported_at = world
            .now
            .saturating_sub(if mesh { Self::HEARD } else { Self::TOLD } * world.interval());
        let own = &world.hosts[index];
        let known = |voter: &&Host| {
            !was_slewed_since(world, [own, voter], reported_at)
                && (std::ptr::eq(*voter, own) || !was_set_since(voter, reported_at))
        };
        let voters =
            view.voter_config.voters.iter().filter_map(|(_, name)| world.host_called(name));
        if !voters.clone().all(|voter| known(&voter)) {
            return None;
        }
        let mut clocks: Vec<Nanos> = voters.map(|voter| voter.wall(world.now)).collect();
        clocks.sort_unstable();
        Some(clocks[(clocks.len() - 1) / 2])
    }

    fn time(&mut self, world: &World, index: usize, node: &Node, now: Now) -> Result<(), String> {
        let Some(time) = node.clock().now(now) else { return Ok(()) };
        let Some(truth) = Self::truth(world, index, node) else { return Ok(()) };
        let (earliest, latest) =
            (time.earliest.as_nanos() as Nanos, time.latest.as_nanos() as Nanos);
        if truth < earliest || latest < truth {
            return Err(format!(
                "C2: n{index} is wrong about the time: it is {truth}, and is said to be \
                 {earliest} to {latest}"
            ));
        }
        self.times += 1;
        self.width += latest - earliest;
        Ok(())
    }

    /// Checks that a clock which is reported as wrong really is wrong.
    fn accused(
        &mut self,
        world: &World,
        index: usize,
        node: &Node,
        id: &NodeId,
    ) -> Result<(), String> {
        let Some(host) = world.host_called(id) else { return Ok(()) };
        let recently = world.now.saturating_sub(Self::TOLD * world.interval());
        let Some(truth) =
            Self::truth(world, index, node).filter(|_| !was_set_since(host, recently))
        else {
            return Ok(());
        };
        let apart = host.wall(world.now).abs_diff(truth);
        if apart < 250 * MS {
            return Err(format!(
                "C3: n{index} says that the clock of {id} is off, by {} µs",
                apart / 1_000
            ));
        }
        self.accused += 1;
        Ok(())
    }
}

impl Check for ClockBounds {
    fn after(&mut self, world: &World, index: usize, events: &[Event]) -> Result<(), String> {
        let host = &world.hosts[index];
        let Some(node) = host.node.as_ref().filter(|node| !node.is_stopped() && !host.paused)
        else {
            return Ok(());
        };
        for event in events {
            if let Event::ClockOff { id, .. } = event {
                self.accused(world, index, node, id)?;
            }
        }
        if self.due.len() < world.hosts.len() {
            self.due.resize(world.hosts.len(), 0);
        }
        if world.now < self.due[index] {
            return Ok(());
        }
        self.due[index] = world.now + self.apart * world.interval();
        let now = host.now(world.now);
        self.neighbours(world, index, node, now)?;
        self.time(world, index, node, now)
    }
}

fn was_set_since(host: &Host, reported_at: Nanos) -> bool {
    host.wall_set > 0 && host.wall_set >= reported_at
}

/// Whether slewing of one of these clocks began after `reported_at`, or so shortly before it that
/// its host may not have noticed.
fn was_slewed_since(world: &World, hosts: [&Host; 2], reported_at: Nanos) -> bool {
    let noticed = ClockBounds::NOTICED * world.interval();
    hosts.iter().any(|host| host.slewed > 0 && host.slewed + noticed >= reported_at)
}
