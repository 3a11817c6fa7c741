//! The checkers of suspicion levels, and of the trust that a node reports.
//!
//! They compare a level with the node's other outputs, and with the state of the world. A member is
//! *absent* for a reader if its process has ended, or if no path leads to it and back, not even
//! through a relay.
//!
//! | rule | kind | says |
//! | --- | --- | --- |
//! | agrees | invariant | The level of a member that the node calls suspected or dead is at the threshold. |
//! | raised | deadline | The level of an absent member is at the threshold a second after it has lost its work. |
//! | lowered | deadline | The level of a running member is below it a second after it has got work. |
//! | replies | invariant | It is below it when the member replies, unless the node still suspects it. |
//! | accrues | invariant | From the threshold on, the level of an absent member does not fall. |
//! | slow | invariant | A node that hears nobody takes 30 intervals to read 3 more than the threshold. |
//! | start | invariant | A process that has just started gives no level from a tombstone. |
//! | trust | invariant | No trust in an unreachable member is reported. |
//! | healthy | invariant | Every member whose health is `Healthy` takes work. |

mod disturbances;
mod reading;

use std::collections::BTreeMap;

use gossip::core::Node;
use gossip::member::Health;
use gossip::{Member, NodeId, Opinion, SuspicionLevel};

use self::disturbances::Disturbances;
use self::reading::{History, Reader, Reading};
use crate::deadlines::Deadlines;
use crate::world::World;

pub use self::reading::THRESHOLD;

/// The level that the application on `host` reads for `target`.
pub fn level(world: &World, host: usize, target: usize) -> Option<SuspicionLevel> {
    let (node, id) = (world.hosts[host].node.as_ref()?, &world.hosts[target].id);
    node.suspicion_level(id, world.hosts[host].now(world.now).boot)
}

#[derive(Debug, Clone, Default)]
pub struct Levels {
    readers: BTreeMap<usize, (Reader, BTreeMap<usize, History>)>,
    disturbances: Disturbances,
}

impl Levels {
    pub fn after(
        &mut self,
        world: &World,
        host: usize,
        deadlines: &mut Deadlines,
    ) -> Result<(), String> {
        self.disturbances.follow(world);
        let own = &world.hosts[host];
        let Some(node) = own.node.as_ref().filter(|node| !node.is_stopped() && !own.leaving) else {
            return Ok(());
        };
        if let Some(id) = own.suspicions.false_trust() {
            return Err(format!("trust: n{host} has reported trust in {id}, which is unreachable"));
        }
        let (reader, histories) = self.readers.entry(host).or_default();
        if reader.starts != own.starts {
            // A rejoin keeps the process and its levels.
            histories.retain(|_, _| reader.process == Some(own.starts - own.rejoins));
            (reader.starts, reader.held_up_at) = (own.starts, world.now);
        } else if reader.revision == node.revision()
            && world.now < reader.read_at + world.interval()
        {
            return Ok(());
        }
        let has_paused = world.awake_since(host, reader.read_at) < world.now - reader.read_at;
        if has_paused || own.paused || own.starved > 0 {
            reader.held_up_at = world.now;
        }
        let members = Vec::from_iter(world.hosts.iter().map(|target| node.member(&target.id)));
        let listed = || members.iter().flatten();
        let all_work = listed().all(Member::takes_work);
        let healths = if all_work { BTreeMap::new() } else { member_health(node) };
        let trusts_any = listed().any(|member| member.opinion == Some(Opinion::Trust));
        for (target, member) in members.iter().enumerate() {
            let (member, health) = (member.as_ref(), healths.get(&world.hosts[target].id).copied());
            if health == Some(Health::Healthy) && member.is_some_and(|it| !it.takes_work()) {
                return Err(format!("healthy: n{host} reports as healthy {member:?}"));
            }
            if target == host {
                continue;
            }
            let history = histories.entry(target).or_default();
            let (before, level) = (history.high, level(world, host, target));
            let disturbances = &self.disturbances;
            let reading = Reading {
                world,
                disturbances,
                host,
                node,
                reader,
                trusts_any,
                target,
                member,
                health,
            };
            reading.check(level, history, deadlines).map_err(|rule| {
                let member = member.map(|it| (it.opinion, it.accusers, it.verdict, it.link));
                let details = format!("after {before:?}; {health:?}, {member:?}");
                format!("{rule}: n{host} reads {level:?} for n{target}, {details}")
            })?;
        }
        reader.process = Some(own.starts - own.rejoins);
        (reader.revision, reader.read_at) = (node.revision(), world.now);
        Ok(())
    }
}

#[cfg(feature = "lasting")]
fn member_health(node: &Node) -> BTreeMap<NodeId, Health> {
    node.member_health()
}

/// The stand-in for a node in a mixed cluster reports no health.
#[cfg(not(feature = "lasting"))]
fn member_health(_: &Node) -> BTreeMap<NodeId, Health> {
    BTreeMap::new()
}
