//! What a node costs in a cluster of a given size, and how fast updates spread there.

use std::collections::BTreeSet;

use gossip::{Event, NodeId, Opinion, Verdict};

use super::acquainted::{INTERVAL, acquainted};
use super::watch::{self, INTRODUCTION, Watch, run};
use crate::world::{Step, World};
use crate::{Nanos, SECOND};

/// How long the nodes settle, and for how long what they send while idle is then counted.
const SETTLE: Nanos = 12 * SECOND;
const IDLE: Nanos = 10 * SECOND;
/// From this many nodes on, both times are a fifth, and the measurement does not wait until a new
/// node knows all members: a virtual second of 100,000 nodes takes minutes.
const MANY: usize = 50_000;
/// The measurement fails if an update has not reached all nodes by then.
const LIMIT: Nanos = 60 * SECOND;
const LIMIT_NEWCOMER: Nanos = 120 * SECOND;

/// The measurements for one cluster size. All times are virtual.
#[derive(Debug, Clone)]
pub struct Size {
    pub nodes: usize,
    /// What a node sends per second while nothing happens, in bytes of UDP payload and in
    /// datagrams.
    pub bytes: f64,
    pub datagrams: f64,
    /// The longest datagram of the whole run, in bytes.
    pub longest: usize,
    /// From the common start until every node had the first view.
    pub founded: Nanos,
    /// From the start of a newcomer until every node knew of it, and until it knew every node, if
    /// that was awaited.
    pub joined: Nanos,
    pub newcomer: Option<Nanos>,
    /// From a crash until every node knew that an observer suspects the victim, and the part of
    /// that time since the first node knew.
    pub suspected: Nanos,
    pub spread: Nanos,
    /// From the crash until every node knew the verdict that the victim is dead.
    pub dead: Nanos,
}

impl Size {
    /// Roughly how much progress, as reported to `Watch`, a measurement of this many nodes makes in
    /// all.
    pub fn takes(nodes: usize) -> Nanos {
        let (settle, idle) = pace(nodes);
        INTRODUCTION * nodes as Nanos + settle + idle + 3 * SECOND
    }

    /// Measures a cluster of this many nodes. Fails if an update does not reach all nodes.
    pub fn measure(nodes: usize, seed: u64, watch: Watch<'_>) -> Result<Self, String> {
        let mut world = acquainted(nodes, seed, watch);
        let view = |event: &Event| matches!(event, Event::View { .. });
        let [(_, founded)] = spread(&mut world, nodes, [&view], "founding", watch)?;
        let (settle, idle) = pace(nodes);
        run(&mut world, settle, "settling", watch);
        let before = world.network.stats;
        run(&mut world, idle, "counting what idle nodes send", watch);
        let after = world.network.stats;
        all_read_as_alive(&world)?;
        let per_node = |sent: u64| sent as f64 / (idle / SECOND) as f64 / nodes as f64;
        let joined = join(&mut world, nodes, watch)?;
        let newcomer =
            if nodes < MANY { Some(learn_of_all(&mut world, nodes, watch)?) } else { None };
        let [(first, suspected), (_, dead)] = crash(&mut world, nodes, watch)?;
        Ok(Self {
            nodes,
            bytes: per_node(after.bytes - before.bytes),
            datagrams: per_node(after.datagrams - before.datagrams),
            longest: world.network.stats.longest,
            founded,
            joined,
            newcomer,
            suspected,
            spread: suspected - first,
            dead,
        })
    }

    /// Checks the bounds that must hold at every cluster size, by comparison with a smaller
    /// cluster.
    pub fn check(&self, smaller: &Self) -> Result<(), String> {
        let near = |a: f64, b: f64| (a / b - 1.0).abs() <= 0.2;
        // The number of rounds grows with the logarithm of the size.
        let rounds = (2.0 * (self.nodes as f64).log2() * INTERVAL as f64) as Nanos;
        let promises = [
            (near(self.bytes, smaller.bytes), "bytes a node grow with the cluster"),
            (near(self.datagrams, smaller.datagrams), "datagrams a node grow with the cluster"),
            (self.longest <= gossip::core::DATAGRAM_MAX, "a datagram is too long"),
            (self.founded <= 10 * SECOND, "the first view takes more than 10 s"),
            (self.dead <= 3 * SECOND, "a verdict takes more than 3 s"),
            (self.joined <= rounds, "disseminating a join takes more than 2 log2(n) intervals"),
            (
                self.spread <= rounds,
                "disseminating a suspicion takes more than 2 log2(n) intervals",
            ),
        ];
        match promises.iter().find(|(kept, _)| !kept) {
            Some((_, broken)) => {
                Err(format!("{} nodes: {broken}: {self:?}, {smaller:?}", self.nodes))
            }
            None => Ok(()),
        }
    }
}

/// How long this many nodes settle, and are then left idle.
fn pace(nodes: usize) -> (Nanos, Nanos) {
    if nodes < MANY { (SETTLE, IDLE) } else { (SETTLE / 5, IDLE / 5) }
}

/// How many members each node is asked about, at most.
const ASKED: usize = 1_000;

/// E3: every node reads healthy members as alive, even if it hears no voter itself. In a large
/// cluster each node is asked about a sample; together the samples cover all members.
fn all_read_as_alive(world: &World) -> Result<(), String> {
    let up: Vec<_> = world
        .hosts
        .iter()
        .filter_map(|host| host.node.as_ref().map(|node| (&host.id, node)))
        .collect();
    let step = up.len().div_ceil(ASKED);
    for (index, (reader, node)) in up.iter().enumerate() {
        let mut asked = up.iter().skip(index % step).step_by(step);
        if let Some((of, _)) = asked.find(|(of, _)| node.verdict(of) != Verdict::Alive) {
            return Err(format!("{reader} reads {:?} of {of}, which is healthy", node.verdict(of)));
        }
    }
    Ok(())
}

/// Starts the last host, and returns how long it takes until all nodes know it.
fn join(world: &mut World, nodes: usize, watch: Watch<'_>) -> Result<Nanos, String> {
    let id = world.hosts[nodes].id.clone();
    world.start(nodes, 1);
    world.drain(nodes);
    let joined = |event: &Event| matches!(event, Event::Joined { id: who, .. } if *who == id);
    let [(_, joined)] = spread(world, nodes, [&joined], "a node joins", watch)?;
    Ok(joined)
}

/// How long it takes the last host, from its start, to know all others.
fn learn_of_all(world: &mut World, nodes: usize, watch: Watch<'_>) -> Result<Nanos, String> {
    let known =
        |world: &World| world.hosts[nodes].node.as_ref().map_or(0, |node| node.members().count());
    let started = world.hosts[nodes].started;
    while known(world) <= nodes {
        if world.now - started >= LIMIT_NEWCOMER {
            return Err(format!("the newcomer knows {} of {nodes} nodes", known(world)));
        }
        run(world, INTERVAL, "the newcomer learns of all", watch);
    }
    Ok(world.now - started)
}

/// Crashes a host in the middle. Returns when the first and the last node knew that it is
/// suspected, and that it is dead.
fn crash(world: &mut World, nodes: usize, watch: Watch<'_>) -> Result<[(Nanos, Nanos); 2], String> {
    let victim: NodeId = world.hosts[nodes / 2].id.clone();
    world.crash(nodes / 2);
    // A decision may arrive before the opinions that led to it.
    let suspected = |event: &Event| match event {
        Event::Opinion { target, opinion, .. } => *target == victim && *opinion == Opinion::Suspect,
        Event::Verdict {
            id, verdict: Verdict::Suspended { .. } | Verdict::Dead { .. }, ..
        } => *id == victim,
        _ => false,
    };
    let dead = |event: &Event| {
        matches!(
            event, Event::Verdict { id, verdict: Verdict::Dead { .. }, .. } if *id == victim
        )
    };
    spread(world, nodes, [&suspected, &dead], "a node crashes", watch)
}

/// Runs until each condition in `done` has held on `expected` nodes. Returns when it held on the first
/// and on the last of them.
fn spread<const N: usize>(
    world: &mut World,
    expected: usize,
    done: [&dyn Fn(&Event) -> bool; N],
    doing: &'static str,
    watch: Watch<'_>,
) -> Result<[(Nanos, Nanos); N], String> {
    let (start, until) = (world.now, world.now + LIMIT);
    let mut informed: [BTreeSet<usize>; N] = std::array::from_fn(|_| BTreeSet::new());
    let mut when = [(None, 0); N];
    let mut shown = 0;
    while informed.iter().any(|informed| informed.len() < expected) {
        let Some(step) = world.step(until) else {
            let informed = informed.map(|informed| informed.len());
            return Err(format!(
                "{doing}: only {informed:?} of {expected} nodes were told within a minute"
            ));
        };
        if world.now >= shown {
            watch(doing, watch::done(world));
            shown = world.now + INTERVAL;
        }
        let Step::Host(host, events) = step else { continue };
        for (of, done) in done.iter().enumerate() {
            if events.iter().any(done) && informed[of].insert(host) {
                when[of].0.get_or_insert(world.now);
                when[of].1 = world.now;
            }
        }
    }
    Ok(when.map(|(first, last)| (first.unwrap_or(start) - start, last - start)))
}
