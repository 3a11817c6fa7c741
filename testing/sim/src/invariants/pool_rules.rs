//! What the pools of all nodes have during a network fault, and the ways in which that can be
//! wrong.
//!
//! `docs/design/pools.md` states the rules, and `lasting/pools` says when each applies. Links and
//! crashes are those of the world. Of a node, the checks read only its pools and what it has told
//! the others: that it is partially connected, flapping or evicted.

use std::collections::{BTreeMap, BTreeSet};

use gossip::core::Node;
use gossip::member::StorageId;
use gossip::pool::{Filter, Tracker};
use gossip::{Member, Metadata, Verdict};

use crate::Nanos;
use crate::host::Host;
use crate::pool_keeper::PoolKeeper;
use crate::world::World;

/// The metadata key that the second pool of each host requires.
pub const ROLE: &str = "role";

/// For so many intervals, a partially connected member that has crashed counts as running. That is
/// five renewals of its record.
const RENEWED_INTERVALS: Nanos = 100;

/// A rule and how it is broken.
pub type Violation = (&'static str, String);

/// Two pools of each running host.
#[derive(Clone)]
pub struct PoolRules {
    hosts: Vec<usize>,
    pools: Vec<Pool>,
    /// The hosts that were down at the last update, and since when.
    crashed: BTreeMap<usize, Nanos>,
    /// The pairs of a pool and a host that it must not gain, because its node has no link there.
    barred: BTreeSet<(usize, usize)>,
}

#[derive(Clone)]
struct Pool {
    host: usize,
    filter: Filter,
    keeper: PoolKeeper,
    members: BTreeSet<usize>,
    /// The members that have left it and were declared dead.
    out: BTreeSet<usize>,
}

impl Pool {
    fn new(world: &World, host: usize, filter: Filter) -> Self {
        let tracker = Tracker::with_default_hold(world.hosts[host].id.clone(), filter.clone());
        let mut keeper = PoolKeeper::with(&world.hosts[host], tracker);
        keeper.bug = world.mutants.pools;
        let mut pool =
            Self { host, filter, keeper, members: BTreeSet::new(), out: BTreeSet::new() };
        pool.update(world);
        pool
    }

    /// Returns the members that it has gained.
    fn update(&mut self, world: &World) -> BTreeSet<usize> {
        let changes = self.keeper.changes();
        self.keeper.update(&world.hosts[self.host], world.now);
        if changes == self.keeper.changes() && !self.members.is_empty() {
            return BTreeSet::new();
        }
        let has = |host: &usize| self.keeper.names().contains(&world.hosts[*host].id);
        let before =
            std::mem::replace(&mut self.members, (0..world.hosts.len()).filter(has).collect());
        &self.members - &before
    }

    /// Whether a host that crashed at `crashed` was partially connected, and its last record is still
    /// valid. The limit of half may then let it in.
    fn counts_as_running(&self, world: &World, host: usize, crashed: Nanos) -> bool {
        let node = world.hosts[self.host].node.as_ref();
        let member = node.and_then(|node| node.member(&world.hosts[host].id));
        member.is_some_and(|member| member.record.metadata.is_partially_connected())
            && world.now <= crashed + RENEWED_INTERVALS * world.interval()
    }

    fn is_default(&self) -> bool {
        self.filter == Filter::default()
    }

    /// The hosts that pass the filter, and that this pool's node has no final verdict against.
    fn candidates(&self, world: &World) -> impl Iterator<Item = usize> {
        let own = world.hosts[self.host].node.as_ref();
        active(world).filter(move |&host| {
            let verdict = own.map(|own| own.verdict(&world.hosts[host].id));
            self.filter.matches(metadata(world, host))
                && !matches!(verdict, Some(Verdict::Dead { .. } | Verdict::Left { .. }))
        })
    }

    /// A message about one of its members, with what its node knows of that.
    fn says(&self, world: &World, verb: &str, host: usize) -> String {
        let node = world.hosts[self.host].node.as_ref();
        let known = match node.and_then(|node| node.member(&world.hosts[host].id)) {
            Some(Member { record, opinion, accusers, verdict, .. }) => {
                format!("{opinion:?}, {accusers} accusers, {verdict}, {:?}", record.metadata)
            }
            None => "not listed".into(),
        };
        let ms = world.now / crate::MS;
        format!("the pool of n{} {verb} n{host} at {ms} ms ({known})", self.host)
    }
}

impl PoolRules {
    pub fn new(world: &World) -> Self {
        let (hosts, mut pools) = (Vec::from_iter(active(world)), Vec::new());
        for filter in [Filter::default(), Filter::default().with_key(ROLE)] {
            pools.extend(hosts.iter().map(|&host| Pool::new(world, host, filter.clone())));
        }
        Self { hosts, pools, crashed: BTreeMap::new(), barred: BTreeSet::new() }
    }

    /// Updates the pools, and names one that has gained a crashed or a barred member.
    pub fn update(&mut self, world: &World) -> Option<String> {
        // The limit of half may let in a member that asks to stay out, and the pools of such a node
        // promise nothing. Neither do those of an evicted node.
        let is_exempt = |host: usize| !is_judged(world, host) || is_flapping(world, host);
        let pools = &self.pools;
        self.barred.retain(|&(pool, host)| is_judged(world, pools[pool].host) && !is_exempt(host));
        let mut unfounded = None;
        for (place, pool) in self.pools.iter_mut().enumerate() {
            let gained = pool.update(world);
            let is_down = |&host: &usize| {
                let since = self.crashed.get(&host).filter(|_| !world.hosts[host].is_up());
                since.is_some_and(|&since| !pool.counts_as_running(world, host, since))
            };
            let is_wrong = |host: &usize| is_down(host) || self.barred.contains(&(place, *host));
            let gained = gained.into_iter().find(is_wrong);
            unfounded = unfounded.or(gained.map(|host| pool.says(world, "has gained", host)));
        }
        self.crashed.retain(|&host, _| !world.hosts[host].is_up());
        for &host in self.hosts.iter().filter(|&&host| !world.hosts[host].is_up()) {
            self.crashed.entry(host).or_insert(world.now);
        }
        unfounded
    }

    /// From now on, no pool may gain a process that its node has no link to.
    pub fn bar_unreached(&mut self, world: &World) {
        for (place, pool) in self.pools.iter().enumerate() {
            let absent = self.hosts.iter().filter(|host| !pool.members.contains(host));
            let unreached = absent.filter(|&&host| !world.network.connects(pool.host, host));
            self.barred.extend(unreached.map(|&host| (place, host)));
        }
    }

    pub fn allow_all(&mut self) {
        self.barred.clear();
    }

    /// Builds a host's pools anew, as after a restart of its process.
    pub fn rebuild(&mut self, world: &World, host: usize) {
        for pool in self.pools.iter_mut().filter(|pool| pool.host == host) {
            *pool = Pool::new(world, host, pool.filter.clone());
        }
        self.barred.retain(|&(pool, barred)| self.pools[pool].host != host && barred != host);
    }

    /// Names a member that a pool has lost since `before`, other than the `exempt` ones.
    pub fn has_shrunk(&self, world: &World, before: &Self, exempt: &[usize]) -> Option<String> {
        let pairs = self.pools.iter().zip(&before.pools);
        pairs.filter(|(pool, _)| is_judged(world, pool.host)).find_map(|(pool, before)| {
            let lost = before.members.difference(&pool.members).find(|it| !exempt.contains(it))?;
            Some(pool.says(world, "has changed in", *lost))
        })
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

    /// How often each pool has changed, with its host. The default pools come first.
    pub fn changes(&self) -> Vec<(usize, u32)> {
        self.pools.iter().map(|pool| (pool.host, pool.keeper.changes())).collect()
    }

    /// The pools of the nodes that are not evicted.
    fn active_pools(&self, world: &World) -> impl Iterator<Item = &Pool> {
        self.pools.iter().filter(|pool| !is_evicted(world, pool.host))
    }

    /// The rules for the time when no member's status has changed for long enough.
    pub fn unsettled(&self, world: &World) -> Vec<Violation> {
        let of_any = |check: fn(&Pool, &World) -> Option<String>| {
            self.active_pools(world).find_map(|pool| check(pool, world))
        };
        let all = [
            ("agreement", self.disagreement(world)),
            ("half", of_any(excess)),
            ("precedence", of_any(cancelled_exclusion)),
            ("reason", of_any(unexplained)),
        ];
        all.into_iter().filter_map(|(rule, what)| Some((rule, what?))).collect()
    }

    /// Compares each pool with one that is built now, on the first node that has the same links.
    fn disagreement(&self, world: &World) -> Option<String> {
        let links =
            |host| Vec::from_iter(self.hosts.iter().map(|&to| world.network.connects(host, to)));
        let mut fresh: Vec<(Vec<bool>, Pool)> = Vec::new();
        self.pools.iter().filter(|pool| is_judged(world, pool.host)).find_map(|pool| {
            let links = links(pool.host);
            let at = fresh.iter().position(|(its, it)| *its == links && it.filter == pool.filter);
            let at = at.unwrap_or_else(|| {
                fresh.push((links, Pool::new(world, pool.host, pool.filter.clone())));
                fresh.len() - 1
            });
            let &host = pool.members.symmetric_difference(&fresh[at].1.members).next()?;
            Some(pool.says(
                world,
                &format!("differs from a new one of n{} in", fresh[at].1.host),
                host,
            ))
        })
    }

    /// Names a node that excludes itself, although it lacks fewer than two members that take work.
    pub fn needless_exclusion(&self, world: &World) -> Option<String> {
        let works =
            |host: usize| metadata(world, host).is_ready() && metadata(world, host).weight() > 0;
        let mut partial = active(world).filter(|&host| is_partial(world, host));
        let host = partial.find(|&host| {
            let lacked = |other: &&usize| works(**other) && !world.network.connects(host, **other);
            self.hosts.iter().filter(lacked).count() < 2
        })?;
        Some(format!("n{host} excludes itself"))
    }

    /// Names a pool of the `observers` that lacks one of the `members`, although the voters have
    /// not decided so and it is not flapping.
    pub fn lacks(&self, world: &World, observers: &[usize], members: &[usize]) -> Option<String> {
        self.active_pools(world).filter(|pool| observers.contains(&pool.host)).find_map(|pool| {
            let mut absent = pool.candidates(world).filter(|host| !pool.members.contains(host));
            let host = absent.find(|host| members.contains(host) && !is_flapping(world, *host))?;
            Some(pool.says(world, "lacks", host))
        })
    }

    /// Names one of the `hosts` that the default pool of another lacks, for whatever reason.
    pub fn drops(&self, world: &World, hosts: &[usize]) -> Option<String> {
        self.pools.iter().filter(|it| it.is_default() && hosts.contains(&it.host)).find_map(
            |pool| {
                Some(pool.says(
                    world,
                    "lacks",
                    *hosts.iter().find(|it| !pool.members.contains(it))?,
                ))
            },
        )
    }

    /// Names a default pool of the `observers` that has the member.
    pub fn offers(&self, world: &World, observers: &[usize], member: usize) -> Option<String> {
        let mut pools = self.active_pools(world).filter(|pool| pool.is_default());
        let pool = pools.find(|it| observers.contains(&it.host) && it.members.contains(&member))?;
        Some(pool.says(world, "offers", member))
    }

    /// Names an evicted member that has returned to a pool, although it does not reach most voters.
    pub fn returned(&mut self, world: &World) -> Option<String> {
        let mut cut_off = self.hosts.clone();
        cut_off.retain(|&host| !self.reaches_voters(world, host));
        self.pools.iter_mut().filter(|pool| !is_evicted(world, pool.host)).find_map(|pool| {
            let node = world.hosts[pool.host].node.as_ref()?;
            let is_dead = |host: &&usize| {
                matches!(node.verdict(&world.hosts[**host].id), Verdict::Dead { .. })
            };
            pool.out.extend(cut_off.iter().filter(|it| !pool.members.contains(it)).filter(is_dead));
            Some(pool.says(world, "has taken back", *pool.out.intersection(&pool.members).next()?))
        })
    }

    /// What keeps any pool from having all members that pass its filter and are not flapping.
    /// Those that have been `flapping` have longer to return.
    pub fn incomplete(&self, world: &World, flapping: &[usize]) -> Option<String> {
        let is_back = |host: usize| {
            let counts_it = |node: &Node| match node.verdict(&world.hosts[host].id) {
                Verdict::Alive | Verdict::Undecided => true,
                // Only a majority of the voters can end a suspension.
                Verdict::Suspended { .. } => !world.can_decide(),
                _ => false,
            };
            is_active(&world.hosts[host])
                && active(world).all(|other| world.hosts[other].node.as_ref().is_none_or(counts_it))
        };
        let absent = self.hosts.iter().find(|&&host| !is_back(host));
        let absent = absent.map(|host| format!("n{host} has not rejoined"));
        let due = Vec::from_iter(self.hosts.iter().copied().filter(|it| !flapping.contains(it)));
        absent.or_else(|| self.lacks(world, &self.hosts, &due))
    }
}

/// Whether a pool keeps out more weight that asks for it than it has.
fn excess(pool: &Pool, world: &World) -> Option<String> {
    let (present, mut absent): (Vec<_>, Vec<_>) =
        pool.candidates(world).partition(|host| pool.members.contains(host));
    absent.retain(|&host| is_partial(world, host) || is_flapping(world, host));
    absent.retain(|&host| world.network.connects(pool.host, host));
    let [kept_in, kept_out] = [present, absent].map(|hosts| weight(world, &hosts));
    (kept_out > kept_in)
        .then(|| format!("n{} keeps weight {kept_out} out, {kept_in} in", pool.host))
}

/// Whether a pool has partially connected members, although it could spare them all.
fn cancelled_exclusion(pool: &Pool, world: &World) -> Option<String> {
    let (partial, others): (Vec<_>, Vec<_>) =
        pool.members.iter().partition(|&&host| is_partial(world, host));
    let can_spare = (1..=weight(world, &others)).contains(&weight(world, &partial));
    can_spare.then(|| pool.says(world, "keeps", partial[0]))
}

/// Whether a default pool lacks a member against which its node reports nothing.
fn unexplained(pool: &Pool, world: &World) -> Option<String> {
    let node = world.hosts[pool.host].node.as_ref().filter(|_| pool.is_default())?;
    let exclusions = node.exclusions();
    let host = active(world).filter(|host| !pool.members.contains(host)).find(|&host| {
        let id = &world.hosts[host].id;
        node.member(id).is_some_and(|it| pool.filter.admits(&it)) && !exclusions.contains_key(id)
    })?;
    Some(pool.says(world, "cannot say why it lacks", host))
}

/// Whether a host runs a node that does not know of an eviction.
pub fn is_active(host: &Host) -> bool {
    host.is_up() && host.node.as_ref().is_some_and(|node| node.must_rejoin().is_none())
}

/// Whether a host is down, or the voters have evicted its node. Behind a bridge, it can learn of
/// that long afterwards.
pub fn is_evicted(world: &World, host: usize) -> bool {
    let own = &world.hosts[host];
    let Some(node) = own.node.as_ref().filter(|_| is_active(own)) else { return true };
    let newest = (0..world.hosts.len()).filter_map(|it| world.view(it)).max_by_key(|it| it.epoch);
    newest.is_some_and(|view| view.has_tombstone(&own.id, node.identity().incarnation))
}

pub fn is_flapping(world: &World, host: usize) -> bool {
    metadata(world, host).value(Metadata::FLAPPING).is_some()
}

fn is_partial(world: &World, host: usize) -> bool {
    metadata(world, host).is_partially_connected()
}

/// The pools of an evicted or partially connected node promise nothing.
fn is_judged(world: &World, host: usize) -> bool {
    !is_evicted(world, host) && !is_partial(world, host)
}

fn active(world: &World) -> impl Iterator<Item = usize> {
    (0..world.hosts.len()).filter(|&host| is_active(&world.hosts[host]))
}

fn weight(world: &World, hosts: &[usize]) -> u64 {
    hosts.iter().map(|&host| u64::from(metadata(world, host).weight())).sum()
}

fn metadata(world: &World, host: usize) -> &Metadata {
    let host = &world.hosts[host];
    host.node.as_ref().map_or(&host.metadata, |node| &node.record().metadata)
}
