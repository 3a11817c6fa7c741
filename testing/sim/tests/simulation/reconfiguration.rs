//! Reconfiguration under faults: whatever happens to the next voters before the change is decided,
//! the old voters keep working.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use gossip::NodeId;
use gossip::core::quorum::Message;
use gossip::lease::LeaseName;
use gossip::wire::{Head, decode};
use gossip_sim::host::Packet;
use gossip_sim::rng::Rng;
use gossip_sim::seeds::{first_seed, seed_count};
use gossip_sim::world::{Next, World, config};
use gossip_sim::{MS, Nanos, SECOND};

const HOSTS: usize = 8;
/// The voters at first are n0, n1 and n2. This host neither votes nor fails, and wants a lease.
const CONTENDER: usize = 7;
/// Faults occur within this time after the reconfiguration was requested.
const FAULTS: Nanos = 2_500 * MS;
/// A ballot normally takes no longer. A crash during the ballot cannot be distinguished from one
/// right after it.
const BALLOT: Nanos = 40 * MS;

#[derive(Debug, Clone, Copy)]
enum Fault {
    Kill,
    Pause(Nanos),
    LoseDisk,
}

#[derive(Debug)]
struct Schedule {
    next: BTreeSet<usize>,
    faults: Vec<(Nanos, usize, Fault)>,
}

impl Schedule {
    /// Some of the next voters fail, and at most one of the old ones.
    fn random(rng: &mut Rng) -> Self {
        let size = 1 + rng.index(5);
        let mut next = BTreeSet::new();
        while next.len() < size {
            next.insert(rng.index(CONTENDER));
        }
        let mut old_fails = rng.chance(0.3);
        let mut faults = Vec::new();
        for host in 0..CONTENDER {
            let fails = if host < 3 {
                std::mem::take(&mut old_fails)
            } else {
                next.contains(&host) && rng.chance(0.7)
            };
            let fault = match rng.index(3) {
                0 => Fault::Kill,
                1 => Fault::Pause(rng.between(200 * MS, 2 * SECOND)),
                _ => Fault::LoseDisk,
            };
            if fails {
                faults.push((rng.between(0, FAULTS), host, fault));
            }
        }
        faults.sort_by_key(|(at, ..)| *at);
        Self { next, faults }
    }
}

fn cluster(seed: u64) -> World {
    let config = config(100).voters(["n0", "n1", "n2"]).build().expect("valid");
    let mut world = World::new(config, HOSTS, seed);
    world.give_disks();
    world.start_all();
    world.run_for(Duration::from_secs(8));
    world
}

/// Whether a view says that these are the voters.
fn is_changed(world: &World, next: &BTreeSet<usize>) -> bool {
    let names: BTreeSet<&NodeId> = next.iter().map(|&host| &world.hosts[host].id).collect();
    let views = (0..HOSTS).filter_map(|host| world.view(host)).max_by_key(|view| view.epoch);
    let voters = views
        .map(|view| view.voter_config.voters.iter().map(|(_, name)| name).collect::<BTreeSet<_>>());
    voters == Some(names)
}

/// The outcome of a schedule.
#[derive(Debug, PartialEq)]
enum Outcome {
    /// The lease was granted this long after the last fault.
    Granted(Nanos),
    /// Most of the new voters died during the ballot that made them voters.
    Unlucky,
    /// The lease is never granted.
    Stuck,
}

/// Runs a schedule. Skips faults that come after the change was decided, since they would hit the
/// current voters. `each` is called throughout.
fn play(world: &mut World, schedule: &Schedule, mut each: impl FnMut(&mut World)) -> Outcome {
    let began = world.now;
    let names: Vec<NodeId> =
        schedule.next.iter().map(|&host| world.hosts[host].id.clone()).collect();
    command(world, CONTENDER, |node, now| node.change_voters(now, &names).is_ok());
    let mut steps: Vec<(Nanos, usize, Option<Fault>)> =
        schedule.faults.iter().map(|&(at, host, fault)| (began + at, host, Some(fault))).collect();
    let (mut last, mut decided) = (began, None);
    while !steps.is_empty() {
        world.run_for(Duration::from_millis(5));
        each(world);
        decided = decided.or(is_changed(world, &schedule.next).then_some(world.now));
        let due: Vec<_> = steps.extract_if(.., |(at, ..)| *at <= world.now).collect();
        for (_, host, fault) in due {
            if decided.is_some() && fault.is_some() {
                continue;
            }
            last = world.now;
            match fault {
                Some(Fault::Kill) => world.crash(host),
                Some(Fault::Pause(length)) => {
                    world.pause(host);
                    steps.push((world.now + length, host, None));
                }
                Some(Fault::LoseDisk) => {
                    world.crash(host);
                    world.replace_disk(host);
                    world.start(host, 1);
                    world.drain(host);
                }
                None => drop(world.unpause(host)),
            }
        }
    }
    let lease = LeaseName::new("lease").expect("a name");
    command(world, CONTENDER, |node, now| node.acquire(now, &lease).is_ok());
    // A fault that comes long after the change would hide that it was too slow.
    let until = last.max(world.now) + 3 * SECOND;
    while world.now < until {
        world.run_for(Duration::from_millis(10));
        each(world);
        decided = decided.or(is_changed(world, &schedule.next).then_some(world.now));
        if world.hosts[CONTENDER]
            .node
            .as_ref()
            .is_some_and(|node| node.quorum().holds(&lease).is_some())
        {
            return Outcome::Granted(world.now.saturating_sub(last));
        }
    }
    match decided {
        Some(decided) if decided >= last && decided <= last + BALLOT => Outcome::Unlucky,
        _ => Outcome::Stuck,
    }
}

fn command(
    world: &mut World,
    host: usize,
    command: impl FnOnce(&mut gossip::core::Node, gossip::core::Now) -> bool,
) {
    let now = world.hosts[host].now(world.now);
    assert!(world.hosts[host].node.as_mut().is_some_and(|node| command(node, now)));
    world.drain(host);
}

#[test]
fn whatever_happens_to_the_next_voters_the_old_voters_go_on() {
    let count = seed_count(100);
    let outcomes = Mutex::new((0_u64, Vec::new(), Vec::new()));
    let first = first_seed(0);
    let next = std::sync::atomic::AtomicU64::new(first);
    std::thread::scope(|scope| {
        for _ in 0..2 {
            scope.spawn(|| {
                let clusters: Vec<World> = (0..4).map(cluster).collect();
                loop {
                    let seed = next.fetch_add(1, std::sync::atomic::Ordering::Relaxed);
                    if seed >= first + count {
                        return;
                    }
                    let mut rng = Rng::new(seed);
                    let schedule = Schedule::random(&mut rng);
                    let mut world = clusters[seed as usize % clusters.len()].clone();
                    world.rng = Rng::new(seed ^ 0x5eed);
                    let outcome = play(&mut world, &schedule, |_| {});
                    let mut outcomes = outcomes.lock().expect("not poisoned");
                    match outcome {
                        Outcome::Granted(after) => outcomes.0 = outcomes.0.max(after),
                        Outcome::Unlucky => outcomes.1.push(seed),
                        Outcome::Stuck => outcomes.2.push((seed, format!("{schedule:?}"))),
                    }
                }
            });
        }
    });
    let (slowest, unlucky, stuck) = outcomes.into_inner().expect("not poisoned");
    println!(
        "{count} schedules: a lease after at most {:.2} s; in {unlucky:?}, most died during the \
         ballot",
        slowest as f64 / 1e9
    );
    assert!(stuck.is_empty(), "{} of {count}, the first: {:?}", stuck.len(), stuck.first());
    assert!(unlucky.len() as u64 <= 1 + count / 100, "{unlucky:?}");
}

/// A datagram, and the host that sent it.
type Said = (usize, Box<[u8]>);

/// The network replays what the next voters sent before they crashed. The old voters cannot detect
/// that, so crashed nodes become voters. This shows that the test above would catch voters that
/// rely on stale replies.
#[test]
fn next_voters_whose_old_word_still_counts_are_caught() {
    let mut world = cluster(1);
    let said: Arc<Mutex<Vec<Said>>> = Arc::default();
    let (config, heard) = (world.config.clone(), said.clone());
    world.mutants.tamper = Some(Box::new(move |from, bytes: Box<[u8]>| {
        let frame = decode(&config, &bytes, &mut Vec::new());
        let counts = |message: &Message| {
            matches!(message, Message::JointProgress { .. } | Message::Enlisted { .. })
        };
        if frame.is_ok_and(
            |frame| matches!(&frame.head, Head::Quorum(envelope) if counts(&envelope.message)),
        ) {
            heard.lock().expect("not poisoned").push((from, bytes.clone()));
        }
        bytes
    }));
    let schedule = Schedule {
        next: [0, 4, 5].into(),
        faults: vec![(700 * MS, 4, Fault::Kill), (701 * MS, 5, Fault::Kill)],
    };
    let repeat = |world: &mut World| {
        let said = said.lock().expect("not poisoned");
        let of_the_dead = said.iter().rev().filter(|(from, _)| [4, 5].contains(from));
        for (from, bytes) in of_the_dead.take(80) {
            for to in (0..3).filter(|to| to != from) {
                let (from, to) = (world.hosts[*from].addr, world.hosts[to].addr);
                let bytes = bytes.clone();
                let packet = Packet {
                    from,
                    to,
                    bytes,
                    sent: 0,
                    stamp: None,
                    damaged: false,
                    sealed: None,
                    repeated: false,
                };
                world.schedule(world.now, Next::Deliver(packet));
            }
        }
    };
    let goes_to_the_dead = |mut world: World, mut each: Box<dyn FnMut(&mut World) + '_>| {
        play(&mut world, &schedule, &mut each);
        for _ in 0..300 {
            world.run_for(Duration::from_millis(10));
            each(&mut world);
        }
        is_changed(&world, &schedule.next)
    };
    assert!(goes_to_the_dead(world.clone(), Box::new(repeat)));
    assert!(!goes_to_the_dead(world, Box::new(|_| {})));
}
