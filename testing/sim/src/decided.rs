//! Checkers of the voters' decisions: S1–S5, S7 and S9. Unlike a node, they see all hosts and disks
//! at once.

use std::collections::BTreeMap;
use std::sync::Arc;

use gossip::core::quorum::{Cause, Delta, Durable, Moment, VoterConfig, majority};
use gossip::lease::{ClusterId, Epoch, LeaseName};
use gossip::member::StorageId;
use gossip::voters::{QuorumStatus, View};
use gossip::{Event, Incarnation, NodeId, Opinion};

use super::Nanos;
use super::check::Check;
use super::host::Host;
use super::world::World;

/// S1, S2, S5, S7 and S9: there is one sequence of views. Each view follows from the previous one,
/// and is on the disks of a majority of its voters.
#[derive(Debug, Clone, Default)]
pub struct OneViewChain {
    views: BTreeMap<(ClusterId, Epoch), Arc<View>>,
    /// The newest view seen on each host, and in which run of its node.
    seen: BTreeMap<usize, (u64, Epoch)>,
    genesis: Option<ClusterId>,
}

impl Check for OneViewChain {
    fn after(&mut self, world: &World, host: usize, _: &[Event]) -> Result<(), String> {
        let Some(view) = world.view(host) else { return Ok(()) };
        let starts = world.hosts[host].starts;
        match self.seen.insert(host, (starts, view.epoch)) {
            Some((before, epoch)) if before == starts && epoch == view.epoch => return Ok(()),
            Some((before, epoch)) if before == starts && epoch > view.epoch => {
                return Err(format!("S1: n{host} went back from view {epoch} to {}", view.epoch));
            }
            _ => {}
        }
        if let Some(former) = self.genesis.replace(view.genesis)
            && former != view.genesis
            && world.remembers(former)
        {
            return Err(format!("S7: n{host} has a second cluster id, {}", view.genesis));
        }
        match self.views.get(&(view.genesis, view.epoch)) {
            Some(known) if **known != **view => {
                return Err(format!(
                    "S1: two views of epoch {}: {known:?} and {view:?}",
                    view.epoch
                ));
            }
            Some(_) => return Ok(()),
            None => {}
        }
        self.first_seen(world, view)?;
        self.views.insert((view.genesis, view.epoch), view.clone());
        Ok(())
    }
}

impl OneViewChain {
    /// Checks a view that no host has had before: it must follow from the previous view.
    fn first_seen(&self, world: &World, view: &Arc<View>) -> Result<(), String> {
        let Some(epoch) = view.epoch.get().checked_sub(1) else { return Ok(()) };
        let before = Epoch::try_from(epoch).expect("smaller than one that was accepted");
        let Some(before) = self.views.get(&(view.genesis, before)) else {
            return Err(format!("S9: view {} appears before the one it follows", view.epoch));
        };
        for (id, gone) in before.gone.iter() {
            let still = view.gone.get(id).is_some_and(|now| now.incarnation >= gone.incarnation);
            if !still && view.floor < Some(gone.incarnation) {
                return Err(format!("S2: view {} drops the tombstone of {id}", view.epoch));
            }
        }
        // A delta that restores a node ends no incarnation. In any other delta, a suspension
        // disappears only because that incarnation has ended.
        let restores = before.gone == view.gone && before.floor == view.floor;
        for (id, suspension) in
            before.suspended.iter().filter(|(id, _)| !view.suspended.contains(id))
        {
            if !restores && !view.is_gone(id, suspension.incarnation) {
                return Err(format!("S2: view {} has no tombstone for {id}", view.epoch));
            }
        }
        for (lease, grant) in view.leases.iter() {
            let known = before.leases.get(lease);
            if known != Some(grant) && (known.is_some() || grant.token != view.epoch) {
                return Err(format!("S5: {lease} passes from {known:?} to {grant:?}"));
            }
        }
        let has =
            |voter: &StorageId| world.disk(voter).is_some_and(|disk| holds(disk, before, view));
        if !majority(&before.electorate.voters, has) {
            return Err(format!(
                "S9: view {} is not on the disks of a majority of its voters",
                view.epoch
            ));
        }
        Ok(())
    }
}

/// Whether a disk holds this view or a later one, or has accepted the delta that leads to this
/// view.
fn holds(disk: &Durable, before: &View, view: &View) -> bool {
    let stored = disk.view.as_ref();
    let accepted = disk.ballots.accepted.as_ref().map(|(_, delta)| delta);
    let steps = |delta: &Delta| before.after(delta).is_ok_and(|after| *after == *view);
    stored.is_some_and(|stored| stored.epoch >= view.epoch)
        || (stored.is_some_and(|stored| stored.epoch == before.epoch)
            && accepted.is_some_and(steps))
}

/// S4 and S5: no node that is in quorum is dead in any view, and no lease has two valid handles.
#[derive(Debug, Clone, Default)]
pub struct NoTwoInQuorum {
    /// The highest incarnation of each name that any view anywhere declares dead.
    gone: BTreeMap<NodeId, (Incarnation, Epoch)>,
    newest: Option<Epoch>,
    /// The highest token granted so far for each lease, and the host that got it.
    granted: BTreeMap<LeaseName, (Epoch, usize)>,
    /// The cluster id to which the other fields belong.
    genesis: Option<ClusterId>,
}

impl Check for NoTwoInQuorum {
    fn after(&mut self, world: &World, host: usize, events: &[Event]) -> Result<(), String> {
        if let Some(view) = world.view(host)
            && self.genesis != Some(view.genesis)
        {
            // `OneViewChain` checks whether a second cluster id is allowed.
            *self = Self { genesis: Some(view.genesis), ..Self::default() };
        }
        if let Some(view) = world.view(host)
            && Some(view.epoch) > self.newest
        {
            self.newest = Some(view.epoch);
            // A leaving node releases everything before it requests `Leave`, so only evictions
            // count here.
            for (id, gone) in view.gone.iter().filter(|(_, gone)| gone.cause == Cause::Dead) {
                self.gone.insert(id.clone(), (gone.incarnation, gone.epoch));
            }
            for other in 0..world.hosts.len() {
                self.not_dead_and_in(world, other)?;
            }
        }
        self.not_dead_and_in(world, host)?;
        for event in events {
            let Event::Lease {
                lease,
                token: Some(token),
                state: gossip::lease::LeaseState::Granted,
            } = event
            else {
                continue;
            };
            if let Some((before, by)) = self.granted.insert(lease.clone(), (*token, host))
                && before >= *token
            {
                return Err(format!(
                    "S5: n{host} got {lease} with token {token}, after n{by} had {before}"
                ));
            }
        }
        // A second valid handle can only appear through a step of its own holder.
        if holds_any(world, host) { one_holder(world) } else { Ok(()) }
    }
}

impl NoTwoInQuorum {
    fn not_dead_and_in(&self, world: &World, host: usize) -> Result<(), String> {
        let Some(node) = &world.hosts[host].node else { return Ok(()) };
        let own = node.identity();
        let Some((highest, epoch)) = self.gone.get(&own.id) else { return Ok(()) };
        if own.incarnation <= *highest && world.in_quorum(host) {
            return Err(format!(
                "S4: n{host} in incarnation {} is dead by view {epoch}, and in quorum",
                own.incarnation
            ));
        }
        Ok(())
    }
}

fn holds_any(world: &World, host: usize) -> bool {
    world.hosts[host].node.as_ref().is_some_and(|node| node.quorum().leases().next().is_some())
}

/// S5: at most one handle of each lease is valid, by its holder's own clock.
fn one_holder(world: &World) -> Result<(), String> {
    let mut holders: BTreeMap<&LeaseName, usize> = BTreeMap::new();
    for (index, host) in world.hosts.iter().enumerate() {
        let Some(node) = &host.node else { continue };
        for (lease, _) in node.quorum().leases() {
            if node.quorum().holds(lease).is_some()
                && world.in_quorum(index)
                && let Some(other) = holders.insert(lease, index)
            {
                return Err(format!("S5: n{other} and n{index} both hold {lease}"));
            }
        }
    }
    Ok(())
}

/// S3: a suspended node was recently suspected by a majority of the voters, each by its own
/// observation.
///
/// A voter also counts if the subject could not hear it, or if the voter never heard the current
/// incarnation and probed it without a reply. The checker skips suspensions with other possible
/// reasons: superseded incarnations, and nodes that may have been isolated. It exempts voters that
/// have just started, since they had to poll other observers.
#[derive(Debug, Clone, Default)]
pub struct SuspectedByMajority {
    /// When each voter last suspected each name; `Nanos::MAX` while it still does.
    suspected: BTreeMap<(StorageId, NodeId), Nanos>,
    newest: Option<Epoch>,
    /// When each host last reported that it was isolated; `Nanos::MAX` while it still is.
    troubled: BTreeMap<NodeId, Nanos>,
    /// When each host was last seen to have missed a voter's heartbeats for a long time, even if
    /// other voters gave it vouchers meanwhile.
    deaf: BTreeMap<(NodeId, StorageId), Nanos>,
    /// The earliest time at which each host can next be deaf to a voter, computed for this view and
    /// this number of replaced disks.
    deaf_from: BTreeMap<usize, (Nanos, Epoch, usize)>,
}

impl SuspectedByMajority {
    /// How many intervals a reply, and the ballot that it leads to, may take.
    const LATELY: Nanos = 30;
    /// For how many intervals a node stays exempt after it was isolated.
    const TROUBLE: Nanos = 120;
    /// After this many intervals without hearing a voter, a host counts as deaf to it (T4). Voters
    /// wait for W, which is longer.
    const DEAF: Nanos = 20;

    fn note(&mut self, world: &World, host: usize, events: &[Event]) {
        let disk = world.hosts[host].disk;
        for event in events {
            match event {
                Event::Opinion { observer, target, opinion, .. }
                    if *observer == world.hosts[host].id =>
                {
                    let until = if *opinion == Opinion::Suspect { Nanos::MAX } else { world.now };
                    self.suspected.insert((disk, target.clone()), until);
                }
                Event::Standing { standing: QuorumStatus::Isolated, .. } => {
                    self.troubled.insert(world.hosts[host].id.clone(), Nanos::MAX);
                }
                Event::Standing { .. } => {
                    self.troubled
                        .entry(world.hosts[host].id.clone())
                        .and_modify(|at| *at = world.now);
                }
                _ => {}
            }
        }
    }
}

impl SuspectedByMajority {
    fn note_deaf(&mut self, world: &World, host: usize) {
        let Some(view) = world.view(host) else { return };
        let (epoch, disks) = (view.epoch, world.old_disks.len());
        // The time of the last heartbeat never decreases, so there is nothing to check before then.
        let known = self.deaf_from.get(&host).filter(|known| (known.1, known.2) == (epoch, disks));
        if known.is_some_and(|known| world.now < known.0) {
            return;
        }
        let mut soonest = Nanos::MAX;
        for voter in view.electorate.voters.keys() {
            let from = world.hosts.iter().position(|h| h.disk == *voter);
            if from == Some(host) {
                continue;
            }
            let heard = from.map_or(0, |from| world.heard(host, from));
            let deaf = heard + Self::DEAF * world.interval();
            soonest = soonest.min(deaf);
            if world.now >= deaf {
                self.deaf.insert((world.hosts[host].id.clone(), *voter), world.now);
            }
        }
        self.deaf_from.insert(host, (soonest, epoch, disks));
    }
}

/// Whether a host was recently paused for long enough to be deaf to all voters. It cannot report
/// that itself.
fn slept(world: &World, host: usize, lately: Nanos) -> bool {
    let deaf = SuspectedByMajority::DEAF * world.interval();
    world.pauses[host]
        .last()
        .is_some_and(|&(from, until)| until >= lately && until.min(world.now) >= from + deaf)
}

impl Check for SuspectedByMajority {
    fn after(&mut self, world: &World, host: usize, events: &[Event]) -> Result<(), String> {
        if world.hosts.len() > world.config_mesh {
            // Beyond a full mesh, voters rely on other observers: see `SuspectedByObservers`.
            return Ok(());
        }
        self.note(world, host, events);
        self.note_deaf(world, host);
        let Some(view) = world.view(host).filter(|view| Some(view.epoch) > self.newest) else {
            return Ok(());
        };
        self.newest = Some(view.epoch);
        let lately = world.now.saturating_sub(Self::LATELY * world.interval());
        for (id, suspension) in view.suspended.iter().filter(|(_, s)| s.since == view.epoch) {
            let trouble = self.troubled.get(id).copied().unwrap_or_default();
            let excepted = trouble.saturating_add(Self::TROUBLE * world.interval()) >= world.now
                && trouble > 0;
            let host = world.hosts.iter().position(|h| h.id == *id);
            let well = |host: usize| {
                world.hosts[host].runs_incarnation(suspension.incarnation)
                    && !slept(world, host, lately)
            };
            let Some(host) = host.filter(|&host| !excepted && well(host)) else { continue };
            let did = |voter: &StorageId| {
                let until = self.suspected.get(&(*voter, id.clone())).copied().unwrap_or_default();
                let deaf = self.deaf.get(&(id.clone(), *voter)).copied().unwrap_or_default();
                let by = world.hosts.iter().position(|h| h.disk == *voter);
                let called =
                    |by: usize| world.hosts[by].is_up() && world.had_not_heard(by, host, lately);
                let asks =
                    |by: usize| called(by) || world.hosts[by].is_young(world.now, world.interval());
                // No voter suspects itself.
                until.max(deaf) >= lately || by.is_none_or(|by| by != host && asks(by))
            };
            if !majority(&view.electorate.voters, did) {
                return Err(format!(
                    "S3: view {} suspends {id}, whom no majority suspected",
                    view.epoch
                ));
            }
        }
        Ok(())
    }
}

/// Queries that the checkers share.
impl World {
    pub fn view(&self, host: usize) -> Option<&Arc<View>> {
        self.hosts[host].node.as_ref()?.quorum().view()
    }

    /// Whether a host may consider itself in quorum at this moment, by its own clocks, even if it
    /// is paused.
    pub fn in_quorum(&self, host: usize) -> bool {
        let Some(node) = &self.hosts[host].node else { return false };
        let now = Moment::from(self.hosts[host].now(self.now));
        !node.is_stopped() && !node.quorum().lease_until().passed_on_either(now)
    }

    /// Whether any host, running or not, still has this cluster id in memory or on disk. If none
    /// has, the voters may bootstrap a new cluster (I1).
    pub fn remembers(&self, genesis: ClusterId) -> bool {
        let on_disk = |disk: &Durable| {
            let list = disk.founders.as_ref().map(|founders| founders.id());
            disk.view.as_ref().map(|view| view.genesis) == Some(genesis) || list == Some(genesis)
        };
        (0..self.hosts.len()).any(|host| {
            let shown = self.view(host).is_some_and(|view| view.genesis == genesis);
            let host = &self.hosts[host];
            shown || on_disk(&host.durable) || host.writing.as_ref().is_some_and(on_disk)
        })
    }

    /// The contents of a disk, including one that has been replaced.
    pub fn disk(&self, id: &StorageId) -> Option<&Durable> {
        self.hosts
            .iter()
            .find(|host| host.disk == *id)
            .map(|host| &host.durable)
            .or_else(|| self.old_disks.get(id))
    }

    pub fn host_of(&self, disk: &StorageId) -> Option<&Host> {
        self.hosts.iter().find(|host| host.disk == *disk)
    }

    /// Whether enough of the current voters are up, with working disks, to decide a view.
    pub fn can_decide(&self) -> bool {
        let newest =
            (0..self.hosts.len()).filter_map(|host| self.view(host)).max_by_key(|view| view.epoch);
        let up = |voter: &StorageId| {
            let well = |host: &Host| host.is_up() && !host.leaving && !host.disk_fails;
            self.host_of(voter)
                .is_some_and(|host| well(host) && !newest.is_some_and(|view| host.is_behind(view)))
        };
        newest.is_some_and(|view| {
            let VoterConfig { voters, next, .. } = &view.electorate;
            majority(voters, up) && next.as_ref().is_none_or(|next| majority(next, up))
        })
    }
}

/// L1–L4: what must hold long enough after the last fault, if a majority of the voters is up.
pub fn settled(world: &World) -> Result<(), String> {
    if let Some(why) = why_not_bootstrapped(world) {
        return Err(why);
    }
    if !world.can_decide() {
        return Ok(());
    }
    let up: Vec<usize> = (0..world.hosts.len()).filter(|&h| world.hosts[h].is_up()).collect();
    let newest =
        up.iter().filter_map(|&host| world.view(host)).max_by_key(|view| view.epoch).cloned();
    let Some(newest) = newest else { return Err("L4: no node has a view".into()) };
    let follows = |host: &usize| !world.hosts[*host].is_behind(&newest);
    let followers: Vec<usize> = up.iter().copied().filter(follows).collect();
    for &host in &followers {
        if world.view(host).map(|view| view.epoch) != Some(newest.epoch) {
            return Err(format!(
                "L4: n{host} is not at view {}, but {:?}",
                newest.epoch,
                world.view(host)
            ));
        }
        let Some(node) = &world.hosts[host].node else { continue };
        let mesh = up.len() <= world.config_mesh;
        if mesh
            && !world.hosts[host].leaving
            && node.quorum().quorum_status() != QuorumStatus::InQuorum
        {
            return Err(format!("L2: n{host} is {:?}", node.quorum().quorum_status()));
        }
        for &other in up.iter().filter(|&&other| !world.hosts[other].leaving) {
            let verdict = node.verdict(&world.hosts[other].id);
            if verdict != gossip::Verdict::Alive {
                return Err(format!("L2: n{host} reads {verdict:?} of n{other}"));
            }
        }
    }
    if let Some((id, suspension)) = newest.suspended.iter().next() {
        return Err(format!("L1, L2: {id} is still suspended: {suspension:?}"));
    }
    crashed_are_dead(world, &followers)?;
    leases_are_granted(world, &up, &newest)
}

/// Reports a bootstrap that has not completed although all initial voters run with their original,
/// working disks.
fn why_not_bootstrapped(world: &World) -> Option<String> {
    let founders = world.config.voters();
    let well = |id: &NodeId| {
        let host = world.hosts.iter().find(|host| host.id == *id);
        host.is_some_and(|host| {
            host.is_up() && !host.leaving && !host.disk_fails && !host.disk_replaced
        })
    };
    let begun = (0..world.hosts.len()).any(|host| world.view(host).is_some());
    (!begun && !founders.is_empty() && founders.iter().all(well))
        .then(|| String::from("L3: the bootstrap never completed"))
}

/// L1: no node lists an incarnation that has ended.
fn crashed_are_dead(world: &World, up: &[usize]) -> Result<(), String> {
    for &host in up {
        let Some(node) = &world.hosts[host].node else { continue };
        for member in node.members() {
            let listed = &member.record.identity;
            let runs =
                |h: &&Host| h.node.as_ref().is_some_and(|n| n.identity() == listed && h.is_up());
            if world.hosts.iter().find(runs).is_none() {
                return Err(format!(
                    "L1: n{host} lists {listed:?}, which no longer runs: {:?}",
                    member.verdict
                ));
            }
        }
    }
    Ok(())
}

fn leases_are_granted(world: &World, up: &[usize], newest: &View) -> Result<(), String> {
    for &host in up {
        let Some(node) =
            world.hosts[host].node.as_ref().filter(|_| !world.hosts[host].is_behind(newest))
        else {
            continue;
        };
        for (lease, wanted) in node.quorum().leases() {
            let waits = matches!(wanted, gossip::core::quorum::Wanted::Grant { .. });
            if waits && newest.leases.get(lease).is_none() {
                return Err(format!("L3: n{host} waits for {lease}, which is free"));
            }
        }
    }
    // Compares whole identities, not names: a lease that a former process of that name owned must
    // be free by now.
    let runs = |owner: &gossip::Identity| {
        up.iter().any(|&host| {
            world.hosts[host].node.as_ref().is_some_and(|node| node.identity() == owner)
        })
    };
    match newest.leases.iter().find(|(_, grant)| !runs(&grant.owner)) {
        Some((lease, grant)) => {
            Err(format!("L1: {lease} belongs to {:?}, which no longer runs", grant.owner))
        }
        None => Ok(()),
    }
}
