//! The checkers of what the pools of all nodes do during a network fault and a second event.
//! `docs/design/pools.md` states the rules, under the names that the violations have here.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use gossip::core::Node;
use gossip::member::StorageId;
use gossip::pool::{Filter, HOLD_DEFAULT, Tracker};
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
    /// The hosts that must not enter it, each with the start of its node to which that applies.
    forbidden: Vec<(usize, u64)>,
    /// The hosts that the limit of half has let in although they asked to stay out. For one that
    /// has stopped asking, the value is the end of its hold time, on the pool's clock.
    admitted: BTreeMap<usize, Option<Duration>>,
    /// How many incarnations its own host had started at the last update.
    starts: u64,
}

impl Pool {
    fn new(world: &World, host: usize, filter: Filter) -> Self {
        let tracker = Tracker::with_default_hold(world.hosts[host].id.clone(), filter.clone());
        let mut keeper = PoolKeeper::with(&world.hosts[host], tracker);
        keeper.bug = world.mutants.pools;
        keeper.update(&world.hosts[host], world.now);
        Self {
            host,
            filter,
            keeper,
            out: BTreeSet::new(),
            forbidden: Vec::new(),
            admitted: BTreeMap::new(),
            starts: world.hosts[host].starts,
        }
    }

    /// The pools of an evicted or partially connected node promise nothing.
    fn is_judged(&self, world: &World) -> bool {
        is_active(&world.hosts[self.host]) && !metadata(world, self.host).is_partially_connected()
    }

    /// Forbids the present processes of those `hosts` that the pool does not have.
    fn forbid(&mut self, world: &World, hosts: &[usize]) {
        for &host in hosts {
            let process = (host, world.hosts[host].starts);
            if !self.keeper.names().contains(&world.hosts[host].id)
                && !self.forbidden.contains(&process)
            {
                self.forbidden.push(process);
                self.admitted.remove(&host);
            }
        }
    }

    /// A forbidden member that asks to stay out, as far as the pool's node knows, may enter by the
    /// limit of half. If it stops asking, it may stay for the hold time, as any other member would.
    fn follow_admitted(&mut self, world: &World) {
        let own = &world.hosts[self.host];
        let now = own.now(world.now).boot;
        for &(index, _) in &self.forbidden {
            let host = &world.hosts[index];
            let known = || own.node.as_ref()?.member(&host.id);
            if !self.keeper.names().contains(&host.id) || !host.is_up() {
                self.admitted.remove(&index);
            } else if known().is_some_and(|it| asks_to_stay_out(&it.record.metadata)) {
                self.admitted.insert(index, None);
            } else if let Some(end) = self.admitted.get_mut(&index) {
                end.get_or_insert(now + HOLD_DEFAULT);
            }
        }
        self.admitted.retain(|_, end| end.is_none_or(|end| now < end));
    }

    /// Names a forbidden member that the limit of half does not explain.
    fn unfounded_member(&self, world: &World) -> Option<String> {
        let &(host, _) = self.forbidden.iter().find(|&&(index, starts)| {
            let host = &world.hosts[index];
            host.starts == starts
                && self.keeper.names().contains(&host.id)
                && !self.admitted.contains_key(&index)
                && !host.node.as_ref().is_some_and(|it| asks_to_stay_out(&it.record().metadata))
                && (self.is_judged(world) || !host.is_up())
        })?;
        Some(format!("the pool of n{} has gained {}", self.host, seen(world, self.host, host)))
    }

    /// The hosts that pass the filter, and that this pool's node has no final verdict against.
    fn candidates<'a>(&self, world: &'a World) -> impl Iterator<Item = (usize, &'a Node)> {
        let own = world.hosts[self.host].node.as_ref();
        active(world).filter(move |(_, node)| {
            let verdict = own.map(|own| own.verdict(&node.identity().id));
            self.filter.matches(&node.record().metadata)
                && matches!(
                    verdict,
                    Some(Verdict::Alive | Verdict::Undecided | Verdict::Suspended { .. })
                )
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
        let crashed: Vec<usize> =
            self.hosts.iter().copied().filter(|&host| !world.hosts[host].is_up()).collect();
        let mut unfounded = None;
        for pool in &mut self.pools {
            pool.keeper.update(&world.hosts[pool.host], world.now);
            if pool.starts != world.hosts[pool.host].starts {
                // A new incarnation learns the running members anew, and has yet to test its links.
                pool.starts = world.hosts[pool.host].starts;
                pool.forbidden.retain(|&(host, _)| !world.hosts[host].is_up());
            }
            pool.follow_admitted(world);
            unfounded = unfounded.or(pool.unfounded_member(world));
            if !pool.is_judged(world) {
                // What it may take back now stays for the hold time when it is judged again.
                let names = pool.keeper.names();
                pool.forbidden.retain(|&(host, _)| !names.contains(&world.hosts[host].id));
            }
            // A running member that its node has forgotten returns as a new one.
            let node = world.hosts[pool.host].node.as_ref();
            pool.forbidden.retain(|&(host, _)| {
                let host = &world.hosts[host];
                !host.is_up()
                    || node.is_none_or(|node| {
                        node.quorum().view().is_some() || node.member(&host.id).is_some()
                    })
            });
            pool.forbid(world, &crashed);
        }
        self.violate("evidence", unfounded);
    }

    /// From now on, no pool may gain a process that its node has no link to.
    pub fn forbid_unreached(&mut self, world: &World) {
        for pool in &mut self.pools {
            let mut unreached = self.hosts.clone();
            unreached.retain(|&host| !world.network.connects(pool.host, host));
            pool.forbid(world, &unreached);
        }
    }

    pub fn allow_all(&mut self) {
        self.pools.iter_mut().for_each(|pool| pool.forbidden.clear());
    }

    /// Names a member that a pool has gained or lost since `before`, other than the `exempt` ones.
    pub fn differs_from(&self, world: &World, before: &Self, exempt: &[NodeId]) -> Option<String> {
        self.has_shrunk(world, before, exempt).or(before.has_shrunk(world, self, exempt))
    }

    /// The same for a member that a pool has lost.
    pub fn has_shrunk(&self, world: &World, before: &Self, exempt: &[NodeId]) -> Option<String> {
        let mut pairs =
            self.pools.iter().zip(&before.pools).filter(|(pool, _)| pool.is_judged(world));
        pairs.find_map(|(pool, before)| {
            let mut lost = before.keeper.names().difference(pool.keeper.names());
            let id = lost.find(|id| !exempt.contains(id))?;
            let member = seen(world, pool.host, id.as_str()[1..].parse().ok()?);
            Some(format!("the pool of n{} has changed in {member}", pool.host))
        })
    }

    /// The nodes that say that they are flapping.
    pub fn flapping(&self, world: &World) -> Vec<NodeId> {
        let records = active(world).map(|(_, node)| node.record());
        let flapping = records.filter(|it| it.metadata.value(Metadata::FLAPPING).is_some());
        flapping.map(|record| record.identity.id.clone()).collect()
    }

    /// Whether a host has links to most voters, if there are any.
    pub fn reaches_voters(&self, world: &World, host: usize) -> bool {
        let reaches = |disk: &StorageId| {
            let mut voters = self.hosts.iter().filter(|&&voter| world.hosts[voter].disk == *disk);
            voters.any(|&voter| world.network.connects(host, voter))
        };
        let view = self.hosts.iter().find_map(|&host| world.view(host));
        view.is_none_or(|view| view.voter_config.majority(reaches))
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
        self.violate("precedence", self.cancelled_exclusion(world));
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
                } else if asks_to_stay_out(&node.record().metadata)
                    && world.network.connects(pool.host, host)
                {
                    kept_out += weight;
                }
            }
            if kept_out > kept_in {
                return Some(format!("n{} keeps weight {kept_out} out, {kept_in} in", pool.host));
            }
        }
        None
    }

    /// Names a pool that has partially connected members, although it could spare them all.
    fn cancelled_exclusion(&self, world: &World) -> Option<String> {
        self.active_pools(world).find_map(|pool| {
            let (mut partial, mut others) = (0, 0);
            for host in pool.keeper.names().iter().filter_map(|id| world.host_called(id)) {
                let metadata = &host.node.as_ref()?.record().metadata;
                if metadata.is_partially_connected() {
                    partial += metadata.weight();
                } else {
                    others += metadata.weight();
                }
            }
            (1..=others).contains(&partial).then(|| format!("n{} keeps such a member", pool.host))
        })
    }

    fn unexplained(&self, world: &World) -> Option<String> {
        for pool in self.active_pools(world).filter(|pool| pool.filter == Filter::default()) {
            let node = world.hosts[pool.host].node.as_ref()?;
            let (names, exclusions) = (pool.keeper.names(), node.exclusions());
            for member in node.members() {
                let id = &member.record.identity.id;
                let should_be_in = pool.filter.admits(&member) && !exclusions.contains_key(id);
                // A suspension is a reason, but does not keep out a member that answers.
                let answers = |(host, it): (usize, &Host)| {
                    let is_path = |&relay: &usize| {
                        world.network.connects(pool.host, relay)
                            && world.network.connects(relay, host)
                    };
                    it.id == *id && it.is_up() && self.hosts.iter().any(is_path)
                };
                let may_return = matches!(member.verdict, Verdict::Suspended { .. })
                    && world.hosts.iter().enumerate().any(answers);
                if should_be_in != names.contains(id) && !may_return {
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

    /// Names one of the `hosts` that the default pool of another lacks, for whatever reason.
    pub fn drops(&self, world: &World, hosts: &[usize]) -> Option<String> {
        let pools = self.pools.iter().filter(|pool| pool.filter == Filter::default());
        pools.filter(|pool| hosts.contains(&pool.host)).find_map(|pool| {
            let names = pool.keeper.names();
            let &host = hosts.iter().find(|&&host| !names.contains(&world.hosts[host].id))?;
            Some(format!("the pool of n{} lacks {}", pool.host, seen(world, pool.host, host)))
        })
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
        let mut cut_off = self.hosts.clone();
        cut_off.retain(|&host| !self.reaches_voters(world, host));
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
            let is_back =
                active(world).all(|(_, node)| match node.verdict(&world.hosts[host].id) {
                    Verdict::Alive | Verdict::Undecided => true,
                    // Only a majority of the voters can end a suspension.
                    Verdict::Suspended { .. } => !world.can_decide(),
                    _ => false,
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
    let (metadata, ms) = (&record.metadata, world.now / crate::MS);
    format!("n{host} at {ms} ms ({opinion:?}, {accusers} accusers, {verdict}, {metadata:?})")
}

fn asks_to_stay_out(metadata: &Metadata) -> bool {
    metadata.is_partially_connected() || metadata.value(Metadata::FLAPPING).is_some()
}
