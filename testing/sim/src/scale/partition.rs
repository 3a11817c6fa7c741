//! A long partition of a cluster, and the merge after it heals.

use gossip::core::quorum::TOMBSTONES_MAX;

use super::acquainted::{INTERVAL, acquainted};
use super::watch::{INTRODUCTION, Watch, run};
use crate::invariants::membership;
use crate::network::Rule;
use crate::world::World;
use crate::{Nanos, SECOND};

/// How long the partition lasts before both sides change, and again afterwards. `BEFORE` is the
/// time before the partition.
const APART: Nanos = 60 * SECOND;
const BEFORE: Nanos = 10 * SECOND;
/// If the parts are not one cluster by then, the measurement fails.
const LIMIT: Nanos = 60 * SECOND;
/// How many nodes a rack has.
pub const RACK: usize = 100;

/// How the two sides of a partition merged. The partition lasted two minutes; each side changed
/// meanwhile, and the side with the voters evicted the other.
#[derive(Debug, Clone)]
pub struct Partition {
    pub nodes: usize,
    /// How many of the nodes were cut off from the voters.
    pub cut_off: usize,
    /// From healing until all nodes know each other, with their newest records, and have the same
    /// view. Virtual time.
    pub one_again: Nanos,
    /// How many tombstones there were when the partition healed.
    pub dead: usize,
}

impl Partition {
    /// Roughly how much progress, as reported to `Watch`, a measurement of this many nodes makes in
    /// all.
    pub fn takes(nodes: usize) -> Nanos {
        INTRODUCTION * nodes as Nanos + BEFORE + 2 * APART + 4 * SECOND
    }

    /// Cuts off half of the nodes. Fails if the halves do not become one cluster again.
    pub fn halves(nodes: usize, seed: u64, watch: Watch<'_>) -> Result<Self, String> {
        Self::measure(nodes, nodes - nodes / 2, seed, watch)
    }

    /// Cuts off a rack of nodes. Fails if they do not rejoin the others.
    pub fn rack(nodes: usize, seed: u64, watch: Watch<'_>) -> Result<Self, String> {
        Self::measure(nodes, RACK, seed, watch)
    }

    fn measure(nodes: usize, cut_off: usize, seed: u64, watch: Watch<'_>) -> Result<Self, String> {
        let mut world = acquainted(nodes, seed, watch);
        run(&mut world, BEFORE, "settling", watch);
        world.network.rules.push((0, Rule::Partition((nodes - cut_off..nodes).collect())));
        run(&mut world, APART, "apart", watch);
        change(&mut world, nodes, cut_off);
        run(&mut world, APART, "apart, each with changes", watch);
        let dead = world.view(0).map_or(0, |view| view.tombstones.len());
        world.network.rules.clear();
        let healed = world.now;
        let mut asking = Asking::default();
        while let Err(what) = asking.all_are_one(&world) {
            if world.now - healed >= LIMIT {
                return Err(format!(
                    "{cut_off} of {nodes} cut off: not one again within a minute: {what}"
                ));
            }
            run(&mut world, INTERVAL, "healed, becoming one again", watch);
        }
        Ok(Self { nodes, cut_off, one_again: world.now - healed, dead })
    }

    /// Checks the bounds that must hold at every cluster size.
    pub fn check(&self) -> Result<(), String> {
        // A view holds at most `TOMBSTONES_MAX` tombstones.
        let kept = self.one_again <= 20 * SECOND && self.dead >= self.cut_off.min(TOMBSTONES_MAX);
        kept.then_some(())
            .ok_or_else(|| format!("parts took more than 20 s, or not all of one died: {self:?}"))
    }
}

/// Changes both parts alike: in each, as many nodes change their metadata, one for every ten that
/// are cut off. One node restarts.
fn change(world: &mut World, nodes: usize, cut_off: usize) {
    for index in (0..nodes - cut_off).take(cut_off).chain(nodes - cut_off..nodes).step_by(10) {
        let now = world.hosts[index].now(world.now);
        let node = world.hosts[index].node.as_mut().expect("it runs");
        node.set_metadata(now, "seen", "both sides").expect("fits");
        world.drain(index);
    }
    world.crash(13);
    world.start(13, 2);
    world.drain(13);
}

/// The host to be checked next. A host that passes is checked again only once all have passed.
#[derive(Default)]
struct Asking {
    next: usize,
}

impl Asking {
    /// Checks that all nodes have the same view, and know and trust each other.
    fn all_are_one(&mut self, world: &World) -> Result<(), String> {
        let up = world.hosts.iter().enumerate().filter(|(_, host)| host.is_up());
        let epoch = |host| world.view(host).map(|view| view.epoch);
        if let Some((index, _)) = up.into_iter().find(|&(index, _)| epoch(index) != epoch(0)) {
            return Err(format!("n{index} is at view {:?}, not {:?}", epoch(index), epoch(0)));
        }
        while self.next < world.hosts.len() {
            membership::converged_at(world, self.next)?;
            self.next += 1;
        }
        self.next = 0;
        membership::converged(world)
    }
}
