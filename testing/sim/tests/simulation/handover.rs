//! H1: lease holders hand their incarnation over to another process, again and again, in the random
//! schedules and under all checkers.

use std::time::Duration;

use gossip::core::{Handover, Node, Setup};
use gossip::lease::LeaseName;
use gossip::voters::QuorumStatus;
use gossip::wire::{pack, unpack};
use gossip_sim::Nanos;
use gossip_sim::fault::{Fault, Scenario};
use gossip_sim::rng::Rng;
use gossip_sim::run::Run;
use gossip_sim::seeds::{first_seed, seed_count};
use gossip_sim::world::World;

/// A handover on its way. The old node stays in its host, paused, because commands rely on its
/// leases until they run out.
struct Pending {
    host: usize,
    process: u64,
    pauses: usize,
    state: Handover,
    due: Nanos,
}

fn hand_over(world: &mut World, host: usize, away: Nanos) -> Option<Pending> {
    let (now, lease) =
        (world.hosts[host].now(world.now), LeaseName::new("lease-9").expect("a name"));
    let idle = !world.hosts[host].paused && world.hosts[host].writing.is_none();
    let node = world.hosts[host]
        .node
        .as_mut()
        .filter(|node| idle && node.quorum().holds(&lease).is_some())?;
    if node.quorum().quorum_status() != QuorumStatus::InQuorum {
        return None;
    }
    let state = unpack(&pack(&node.handover(now)?)).expect("it is readable");
    world.pause(host);
    world.faults.last_disturbance = world.now;
    Some(Pending {
        host,
        process: world.hosts[host].starts,
        pauses: world.observers.pauses[host].len(),
        state,
        due: world.now + away,
    })
}

/// Returns whether a successor has started. None does if another fault has ended or resumed the old
/// process meanwhile.
fn take_over(
    world: &mut World,
    Pending { host: index, process, pauses, state, .. }: Pending,
) -> bool {
    let (seeds, rng_seed) = (world.seeds(), world.rng.word());
    let host = &mut world.hosts[index];
    let stopped =
        host.paused && host.starts == process && world.observers.pauses[index].len() == pauses;
    let Some(record) = host.node.as_ref().filter(|_| stopped).map(|node| node.record().clone())
    else {
        return false;
    };
    let setup = Setup {
        config: world.config.clone(),
        identity: record.identity.clone(),
        addr: record.addr,
        seeds,
        metadata: record.metadata.clone(),
        durable: host.durable.clone(),
        rng_seed,
    };
    let successor = Node::take_over(host.now(world.now), setup, state);
    let started = successor.is_some();
    if started {
        // Subscriptions end with their process.
        host.verdicts = Some(Default::default());
        (host.node, host.last_record, host.starts, host.started) =
            (successor, Some(record), process + 1, world.now);
        (host.wake, host.excused) = (Nanos::MAX, 0);
        host.inbox.clear();
    }
    world.faults.last_disturbance = world.now;
    world.unpause(index);
    started
}

#[test]
fn handovers_break_no_invariant_of_the_random_schedules() {
    let mut handovers = 0;
    let scenarios = (first_seed(1)..)
        .map(Scenario::random)
        .filter(|scenario| scenario.voters > 0 && scenario.hosts < 12);
    for scenario in scenarios.take(seed_count(8) as usize) {
        // A voter and a node that may have no vote compete for the lease.
        let (seed, rivals, interval) =
            (scenario.seed, [0, scenario.hosts - 1], scenario.interval_ms * gossip_sim::MS);
        let (calm, end) = (scenario.calm, scenario.end);
        let scenario = rivals
            .iter()
            .fold(scenario, |scenario, &host| scenario.with(15, 220, Fault::Lease(host, 9)));
        let scenario = Scenario { calm, end, ..scenario };
        let (mut run, mut rng) = (Run::new(&scenario, false, &|_| {}), Rng::new(seed));
        let (mut pending, mut next): (Option<Pending>, Nanos) = (None, 0);
        while run.step().unwrap_or_else(|failure| {
            panic!("seed {seed} at {:?}: {}", Duration::from_nanos(failure.at), failure.what)
        }) {
            let world = &mut run.world;
            if let Some(due) = pending.take_if(|pending| world.now >= pending.due) {
                handovers += u32::from(take_over(world, due));
            } else if pending.is_none() && (next..calm).contains(&world.now) {
                next = world.now + rng.between(interval, 30 * interval);
                // Most successors are in time. Some start after the lease has run out.
                let away = rng.between(0, 3 * interval)
                    + if rng.chance(0.2) { rng.between(0, 15 * interval) } else { 0 };
                pending = rivals.iter().find_map(|&host| hand_over(world, host, away));
            }
        }
        run.finish().unwrap_or_else(|failure| panic!("seed {seed}: {}", failure.what));
    }
    println!("{handovers} handovers");
    assert!(handovers > 20, "only {handovers} handovers");
}
