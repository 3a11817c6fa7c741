//! The checkers of what the pools of all nodes do during one unchanging network fault.
//! `docs/reference/pools.md` states the rules, under the names that the violations have here.

use std::collections::{BTreeMap, BTreeSet};

use gossip::core::Node;
use gossip::member::StorageId;
use gossip::pool::{Filter, Tracker};
use gossip::{Member, Metadata, NodeId, Verdict};

use crate::host::Host;
use crate::pool_keeper::PoolKeeper;
use crate::world::World;

/// The metadata key that the second pool of each host requires.
pub const ROLE: &str = "role";

/// Two pools of each running host, and the first violation of each rule.
#[derive(Clone)]
pub struct PoolRules {
    hosts: Vec<usize>,
    pools: Vec<Pool>,
    violations: BTreeMap<&'static str, String>,
}

#[derive(Clone)]
struct Pool {
    host: usize,
    filter: Filter,
    keeper: PoolKeeper,
    /// The members that have left it and were declared dead.
    out: BTreeSet<NodeId>,
}

impl Pool {
    fn new(world: &World, host: usize, filter: Filter) -> Self {
        let tracker = Tracker::with_default_hold(world.hosts[host].id.clone(), filter.clone());
        let mut keeper = PoolKeeper::with(&world.hosts[host], tracker);
        keeper.bug = world.mutants.pools;
        keeper.update(&world.hosts[host], world.now);
        Self { host, filter, keeper, out: BTreeSet::new() }
    }

    /// The hosts that pass the filter, and that this pool's node has no verdict against.
    fn candidates<'a>(&self, world: &'a World) -> impl Iterator<Item = (usize, &'a Node)> {
        let own = world.hosts[self.host].node.as_ref();
        active(world).filter(move |(_, node)| {
            let verdict = own.map(|own| own.verdict(&node.identity().id));
            self.filter.matches(&node.record().metadata)
                && matches!(verdict, Some(Verdict::Alive | Verdict::Undecided))
        })
    }
}

impl PoolRules {
    pub fn new(world: &World) -> Self {
        let hosts: Vec<usize> = active(world).map(|(host, _)| host).collect();
        let mut pools = Vec::new();
        for filter in [Filter::default(), Filter::default().with_key(ROLE)] {
            pools.extend(hosts.iter().map(|&host| Pool::new(world, host, filter.clone())));
        }
        Self { hosts, pools, violations: BTreeMap::new() }
    }

    pub fn update(&mut self, world: &World) {
        for pool in &mut self.pools {
            pool.keeper.update(&world.hosts[pool.host], world.now);
        }
    }

    /// Builds a host's pools anew, as after a restart of its process.
    pub fn rebuild(&mut self, world: &World, host: usize) {
        for pool in self.pools.iter_mut().filter(|pool| pool.host == host) {
            *pool = Pool::new(world, host, pool.filter.clone());
        }
    }

    /// All violations so far, one for each rule.
    pub fn result(&self) -> Result<(), String> {
        let lines: Vec<String> =
            self.violations.iter().map(|(rule, what)| format!("{rule}: {what}")).collect();
        if lines.is_empty() { Ok(()) } else { Err(lines.join("; ")) }
    }

    pub fn violate(&mut self, rule: &'static str, what: Option<String>) {
        if let Some(what) = what {
            self.violations.entry(rule).or_insert(what);
        }
    }

    /// How often each pool has changed.
    pub fn changes(&self) -> Vec<u32> {
        self.pools.iter().map(|pool| pool.keeper.changes()).collect()
    }

    /// The pools of the nodes that are not evicted.
    fn active_pools(&self, world: &World) -> impl Iterator<Item = &Pool> {
        self.pools.iter().filter(|pool| is_active(&world.hosts[pool.host]))
    }

    /// The rules for the time when no member's status has changed for long enough.
    pub fn check_settled(&mut self, world: &World) {
        self.violate("agreement", self.disagreement(world));
        self.violate("half", self.excess(world));
        self.violate("reason", self.unexplained(world));
    }

    fn disagreement(&self, world: &World) -> Option<String> {
        let mut first: Vec<(Vec<bool>, Pool)> = Vec::new();
        for pool in self.active_pools(world) {
            if metadata(world, pool.host).is_partially_connected() {
                continue;
            }
            let reach: Vec<bool> =
                self.hosts.iter().map(|&to| world.network.connects(pool.host, to)).collect();
            let at = first.iter().position(|(its, it)| *its == reach && it.filter == pool.filter);
            // The first pool of each group is compared with one that is built now.
            let at = at.unwrap_or_else(|| {
                first.push((reach, Pool::new(world, pool.host, pool.filter.clone())));
                first.len() - 1
            });
            let (ours, other) = (pool.keeper.names(), &first[at].1);
            if let Some(id) = ours.symmetric_difference(other.keeper.names()).next() {
                return Some(format!(
                    "n{} and a new pool of n{} differ in {}",
                    pool.host,
                    other.host,
                    seen(world, pool.host, id.as_str()[1..].parse().ok()?)
                ));
            }
        }
        None
    }

    fn excess(&self, world: &World) -> Option<String> {
        for pool in self.active_pools(world) {
            let names = pool.keeper.names();
            let (mut kept_in, mut kept_out) = (0, 0);
            for (host, node) in pool.candidates(world) {
                let weight = node.record().metadata.weight();
                if names.contains(&node.identity().id) {
                    kept_in += weight;
                } else if asks_to_stay_out(node) && world.network.connects(pool.host, host) {
                    kept_out += weight;
                }
            }
            if kept_out > kept_in {
                return Some(format!("n{} keeps weight {kept_out} out, {kept_in} in", pool.host));
            }
        }
        None
    }

    fn unexplained(&self, world: &World) -> Option<String> {
        for pool in self.active_pools(world).filter(|pool| pool.filter == Filter::default()) {
            let node = world.hosts[pool.host].node.as_ref()?;
            let (names, exclusions) = (pool.keeper.names(), node.exclusions());
            for member in node.members() {
                let id = &member.record.identity.id;
                let should_be_in = pool.filter.admits(&member) && !exclusions.contains_key(id);
                if should_be_in != names.contains(id) {
                    return Some(format!(
                        "the pool of n{} contradicts what it says of {id}",
                        pool.host
                    ));
                }
            }
        }
        None
    }

    /// A node that excludes itself lacks at least two members that take work.
    pub fn check_self_exclusion(&mut self, world: &World) {
        for (host, node) in active(world) {
            if !node.record().metadata.is_partially_connected() {
                continue;
            }
            let lacked = self.hosts.iter().filter(|&&other| {
                let metadata = metadata(world, other);
                !world.network.connects(host, other) && metadata.is_ready() && metadata.weight() > 0
            });
            if lacked.count() < 2 {
                self.violate("idle members", Some(format!("n{host} excludes itself")));
            }
        }
    }

    /// Names a pool that has changed since it had these [`changes`](Self::changes).
    pub fn has_changed(&self, world: &World, changes: &[u32]) -> Option<String> {
        let changed = self.pools.iter().zip(changes).find(|(pool, before)| {
            is_active(&world.hosts[pool.host]) && pool.keeper.changes() != **before
        });
        changed.map(|(pool, _)| format!("the pool of n{} still changes", pool.host))
    }

    /// Names a pool of the `observers` that lacks one of the `members`, although the voters have
    /// not decided so and it is not flapping.
    pub fn lacks(&self, world: &World, observers: &[usize], members: &[usize]) -> Option<String> {
        for pool in self.active_pools(world).filter(|pool| observers.contains(&pool.host)) {
            let names = pool.keeper.names();
            for (host, node) in pool.candidates(world) {
                let is_flapping = node.record().metadata.value(Metadata::FLAPPING).is_some();
                if members.contains(&host) && !is_flapping && !names.contains(&node.identity().id) {
                    return Some(format!(
                        "the pool of n{} lacks {}",
                        pool.host,
                        seen(world, pool.host, host)
                    ));
                }
            }
        }
        None
    }

    /// The first of the `observers` whose default pool has the member.
    pub fn offers(&self, world: &World, observers: &[usize], member: usize) -> Option<usize> {
        let mut pools = self.active_pools(world).filter(|pool| pool.filter == Filter::default());
        let id = &world.hosts[member].id;
        let offering =
            pools.find(|pool| observers.contains(&pool.host) && pool.keeper.names().contains(id));
        offering.map(|pool| pool.host)
    }

    /// A member that was evicted does not return to a pool, unless it reaches most voters. The
    /// observers that had it evicted may have been evicted themselves since.
    pub fn check_stays_out(&mut self, world: &World) {
        let Some(view) = self.hosts.iter().find_map(|&host| world.view(host)) else { return };
        let reaches = |host: usize, disk: &StorageId| {
            let mut voters = self.hosts.iter().filter(|&&voter| world.hosts[voter].disk == *disk);
            voters.any(|&voter| world.network.connects(host, voter))
        };
        let mut cut_off = self.hosts.clone();
        cut_off.retain(|&host| !view.electorate.majority(|disk| reaches(host, disk)));
        let mut returned = None;
        for pool in &mut self.pools {
            let host = &world.hosts[pool.host];
            let Some(node) = host.node.as_ref().filter(|_| is_active(host)) else { continue };
            let names = pool.keeper.names();
            if let Some(id) = pool.out.intersection(names).next() {
                returned = Some(format!("{id} is back in the pool of n{}", pool.host));
            }
            let others = cut_off.iter().map(|&other| &world.hosts[other].id);
            let dead = others.filter(|id| {
                !names.contains(*id) && matches!(node.verdict(id), Verdict::Dead { .. })
            });
            pool.out.extend(dead.cloned());
        }
        self.violate("return", returned);
    }

    /// What keeps any pool from having all members that pass its filter and are not flapping.
    pub fn incomplete(&self, world: &World) -> Option<String> {
        for &host in &self.hosts {
            let is_back = active(world).all(|(_, node)| {
                matches!(node.verdict(&world.hosts[host].id), Verdict::Alive | Verdict::Undecided)
            });
            if !is_back || !is_active(&world.hosts[host]) {
                return Some(format!("n{host} has not rejoined"));
            }
        }
        self.lacks(world, &self.hosts, &self.hosts)
    }
}

/// Whether a host runs a node that is not evicted.
pub fn is_active(host: &Host) -> bool {
    host.is_up() && host.node.as_ref().is_some_and(|node| node.must_rejoin().is_none())
}

fn active(world: &World) -> impl Iterator<Item = (usize, &Node)> {
    let hosts = world.hosts.iter().enumerate().filter(|(_, host)| is_active(host));
    hosts.filter_map(|(index, host)| Some((index, host.node.as_ref()?)))
}

fn metadata(world: &World, host: usize) -> &Metadata {
    let host = &world.hosts[host];
    host.node.as_ref().map_or(&host.metadata, |node| &node.record().metadata)
}

/// What one host knows of another, for a message.
fn seen(world: &World, by: usize, host: usize) -> String {
    let member = world.hosts[by].node.as_ref().and_then(|node| node.member(&world.hosts[host].id));
    let Some(Member { record, opinion, accusers, verdict, .. }) = member else {
        return format!("n{host} (not listed)");
    };
    format!("n{host} ({opinion:?}, {accusers} accusers, {verdict}, {:?})", record.metadata)
}

fn asks_to_stay_out(node: &Node) -> bool {
    let metadata = &node.record().metadata;
    metadata.is_partially_connected() || metadata.value(Metadata::FLAPPING).is_some()
}
