//! Checkers of membership and opinions.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use gossip::core::Node;
use gossip::member::Version;
use gossip::{Event, Identity, Incarnation, NodeId, Opinion, Record, Suspicion};

use super::check::Check;
use crate::host::Host;
use crate::world::World;
use crate::{MS, Nanos};

/// S6: only its owner changes a node's record, and versions never decrease.
///
/// Every record on any host must be, field by field, one that its owner wrote. Within one
/// incarnation, a node never replaces a record by an older one.
#[derive(Debug, Clone, Default)]
pub struct OwnerWrites {
    written: BTreeMap<(Identity, Version), Arc<Record>>,
    /// The records last seen on each host.
    seen: Vec<Option<Seen>>,
}

#[derive(Debug, Clone)]
struct Seen {
    starts: u64,
    revision: u64,
    records: BTreeMap<NodeId, Arc<Record>>,
}

impl Check for OwnerWrites {
    fn after(&mut self, world: &World, host: usize, _: &[Event]) -> Result<(), String> {
        let Some(node) = &world.hosts[host].node else { return Ok(()) };
        let starts = world.hosts[host].starts;
        let key = |r: &Record| (r.identity.clone(), r.version);
        let fresh = || Seen { starts, revision: u64::MAX, records: BTreeMap::new() };
        if self.seen.len() <= host {
            self.seen.resize_with(host + 1, || None);
        }
        let seen = self.seen[host].get_or_insert_with(fresh);
        // The previous incarnation may have written and sent a last record that this checker has
        // not seen on the host.
        let mut last = None;
        if seen.starts != starts {
            *seen = fresh();
            last = world.hosts[host].last_record.as_ref();
        }
        if seen.revision == node.revision() {
            return Ok(());
        }
        seen.revision = node.revision();
        let earlier = world.hosts[host].records_in_batches.iter().chain(last);
        for own in earlier.chain([node.record()]) {
            if let Some(before) = self.written.insert(key(own), own.clone())
                && before != *own
            {
                return Err(format!(
                    "S6: n{host} wrote two records of the same version: {before:?} and {own:?}"
                ));
            }
        }
        for member in node.members() {
            let record = member.record;
            let id = &record.identity.id;
            let known = seen.records.get(id);
            if known.is_some_and(|known| Arc::ptr_eq(known, &record)) {
                continue;
            }
            match self.written.get(&key(&record)) {
                None => {
                    return Err(format!(
                        "S6: n{host} has a record that its owner never wrote: {record:?}"
                    ));
                }
                Some(written) if *written != record => {
                    return Err(format!(
                        "S6: n{host} has {record:?}, but its owner wrote {written:?}"
                    ));
                }
                Some(_) => {}
            }
            if known.is_some_and(|known| known.stamp() > record.stamp()) {
                return Err(format!("S6: at n{host} the record of {id} went back to {record:?}"));
            }
            seen.records.insert(id.clone(), record);
        }
        Ok(())
    }
}

/// S6 for opinions: if a node reports that an observer suspects a target, that observer really did.
#[derive(Debug, Clone, Default)]
pub struct HonestOpinions {
    held: BTreeSet<(NodeId, NodeId, Incarnation, Opinion)>,
}

impl Check for HonestOpinions {
    fn after(&mut self, world: &World, host: usize, events: &[Event]) -> Result<(), String> {
        let own = &world.hosts[host].id;
        for event in events {
            let Event::Opinion { observer, target, incarnation, opinion, .. } = event else {
                continue;
            };
            let claim = (observer.clone(), target.clone(), *incarnation, *opinion);
            if observer == own {
                self.held.insert(claim);
            } else if *opinion == Opinion::Suspect && !self.held.contains(&claim) {
                return Err(format!(
                    "S6: n{host} was told that {observer} suspects {target}, who never did"
                ));
            }
        }
        Ok(())
    }
}

/// S8: an observer never withdraws trust because of its own local pause.
///
/// Before it withdraws trust, the observer must have run without a fresh heartbeat for longer than
/// a punctual sender ever makes it wait: an interval and a half, or an interval and 50 ms if that
/// is less. A suspicion that has another reason than silence is exempt, and so is its end.
#[derive(Debug, Clone)]
pub struct OwnPause {
    pub silence_min: Nanos,
    /// The hosts whose last opinion of a member was such a suspicion.
    reasoned: BTreeSet<(usize, NodeId)>,
}

impl OwnPause {
    pub fn new(interval: Nanos) -> Self {
        Self { silence_min: interval + (interval / 2).min(50 * MS), reasoned: BTreeSet::new() }
    }
}

impl Check for OwnPause {
    fn after(&mut self, world: &World, host: usize, events: &[Event]) -> Result<(), String> {
        let own = &world.hosts[host].id;
        for event in events {
            let Event::Opinion { observer, target, opinion, incarnation, .. } = event else {
                continue;
            };
            let gives_reason = |event: &Event| match event {
                Event::SuspicionReason { observer: by, target: of, .. } => {
                    by == own && of == target
                }
                _ => false,
            };
            if observer != own {
                continue;
            }
            let had_reason = self.reasoned.remove(&(host, target.clone()));
            if events.iter().any(gives_reason) {
                self.reasoned.insert((host, target.clone()));
                continue;
            }
            if *opinion == Opinion::Trust || (had_reason && *opinion == Opinion::Unsure) {
                continue;
            }
            let Some(target) = world.hosts.iter().position(|h| h.id == *target) else { continue };
            if !same_incarnation(world, host, target)
                || !world.hosts[target].runs_incarnation(*incarnation)
            {
                // The observer's opinion is about an incarnation that has ended.
                continue;
            }
            let heard = world.heard(host, target);
            let awake = world.awake_since(host, heard);
            if awake < self.silence_min {
                return Err(format!(
                    "S8: n{host} no longer trusts n{target} after {:.3} s awake without a \
                     heartbeat: {event:?}",
                    awake as f64 / 1e9
                ));
            }
        }
        Ok(())
    }
}

/// Whether `host` knows the incarnation that currently runs on `target`.
fn same_incarnation(world: &World, host: usize, target: usize) -> bool {
    let known =
        world.hosts[host].node.as_ref().and_then(|node| node.member(&world.hosts[target].id));
    let running = world.hosts[target].node.as_ref().map(|node| node.identity().clone());
    known.map(|member| member.record.identity.clone()) == running
}

/// L2 and L4: every running node knows and trusts all running nodes, has their newest records, and
/// sees no published suspicion of them.
pub fn converged(world: &World) -> Result<(), String> {
    (0..world.hosts.len()).try_for_each(|host| converged_at(world, host))
}

/// Whether some node lists a running member as flapping that no longer says so.
pub fn misses_end_of_flapping(world: &World) -> bool {
    let nodes = || world.hosts.iter().filter(|host| host.is_up()).flat_map(|host| &host.node);
    let flaps = |metadata: &gossip::Metadata| metadata.value("gossip.flapping").is_some();
    nodes().filter(|node| !flaps(&node.record().metadata)).any(|node| {
        let mut copies = nodes().filter_map(|other| other.member(&node.identity().id));
        copies.any(|copy| flaps(&copy.record.metadata))
    })
}

/// [`converged`] for one host's knowledge.
pub fn converged_at(world: &World, host: usize) -> Result<(), String> {
    match &world.hosts[host].node {
        Some(node) if world.hosts[host].is_up() => {
            trusts_all(world, host, node)?;
            knows_no_other(world, host, node)
        }
        _ => Ok(()),
    }
}

/// Checks that a node has the newest record of every running node, and sees no *suspect* or
/// *unsure* opinion of them from a running node.
fn trusts_all(world: &World, host: usize, node: &Node) -> Result<(), String> {
    let now = world.hosts[host].now(world.now).boot;
    for other in world.hosts.iter().filter(|other| other.is_up()) {
        let id = &other.id;
        let Some(member) = node.member(id) else {
            return Err(format!("n{host} does not know {id}"));
        };
        let owned = other.node.as_ref().map(Node::record);
        if owned != Some(&member.record) {
            return Err(format!(
                "n{host} has an old record of {id}: {:?}, not {owned:?}",
                member.record
            ));
        }
        if member.opinion.is_some_and(|opinion| opinion != Opinion::Trust) || member.accusers > 0 {
            return Err(format!("n{host} does not trust {id}: {member:?}"));
        }
        let of_live = |observer: &NodeId| world.host_called(observer).is_some_and(Host::is_up);
        let doubts = |suspicion: &&Suspicion| {
            suspicion.opinion != Opinion::Trust && of_live(&suspicion.observer)
        };
        if let Some(suspicion) = node.suspicion(id, now).iter().find(doubts) {
            return Err(format!("n{host} still sees a published suspicion of {id}: {suspicion:?}"));
        }
    }
    Ok(())
}

/// Checks that a node lists no member that never existed, knows which members left, and trusts no
/// crashed member.
fn knows_no_other(world: &World, host: usize, node: &Node) -> Result<(), String> {
    for member in node.members() {
        let id = &member.record.identity.id;
        let Some(other) = world.host_called(id) else {
            return Err(format!("n{host} has a ghost: {id}"));
        };
        if other.left && !other.is_up() {
            return Err(format!("n{host} has not noticed that {id} left"));
        }
        if other.node.is_none() && member.opinion == Some(Opinion::Trust) {
            return Err(format!("n{host} still trusts {id}, which is dead"));
        }
    }
    Ok(())
}

/// L6: every suspicion that an event announced is withdrawn by an event, unless the node still
/// holds it or has removed the member.
pub fn suspicions_are_withdrawn(world: &World) -> Result<(), String> {
    for host in world.hosts.iter().filter(|host| host.is_up()) {
        let Some(node) = &host.node else { continue };
        for (id, incarnation) in host.suspicions.iter() {
            let member =
                node.member(id).filter(|member| member.record.identity.incarnation == *incarnation);
            if member.is_some_and(|member| {
                member.opinion.is_none_or(|opinion| opinion == Opinion::Trust)
            }) {
                return Err(format!(
                    "L6: {} has announced a suspicion of {id}, and never withdrawn it",
                    host.id
                ));
            }
        }
    }
    Ok(())
}
