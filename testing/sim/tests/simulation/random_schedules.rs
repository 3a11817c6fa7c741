//! Random schedules of faults, and their replay and shrinking.

use gossip_sim::campaign::{Batch, Outcome, fingerprints, run_seeds, shrink};
use gossip_sim::fault::{Fault, Scenario};
use gossip_sim::fingerprint::Fingerprint;
use gossip_sim::mutants;
use gossip_sim::power_failures::{choose, crash_at_writes};
use gossip_sim::run::{Run, run};
use gossip_sim::seeds::{first_seed, seed_count};

use crate::support::{decisive, eventful};

/// Random schedules of faults, with 5 to 30 nodes each.
#[test]
fn seeds() {
    hold(Batch {
        first: first_seed(1),
        // These have each lasting fault. `.ci/slow` runs 60.
        count: seed_count(13),
        hosts_max: u64::MAX,
        recorded: false,
        writes: 0,
        threads: 2,
    });
}

/// The checkers must allow for what these schedules leave behind: a member that is not ready (169,
/// 344), overloaded nodes (263), and a suspension that a restart ends (319) or nothing can end (358).
/// In 446 and 524, a member is killed in a partial partition.
#[test]
#[ignore = "slow: .ci/slow runs it"]
fn rare_schedules_hold() {
    for first in [169, 263, 319, 344, 358, 446, 524] {
        hold(Batch { first, count: 1, hosts_max: 30, recorded: false, writes: 0, threads: 1 });
    }
}

/// A suspension lasts although the voters are heard (10001, 10900, 20059). Most neighbours crash
/// before an outage (10037). A zone's only relay is no neighbour (10014). A member crashes
/// (10184, 10352) or all links fail (2176, 20284, 20506) in a partial partition. A stale incarnation
/// meets a tombstone (20145), and a node with an old view relays the time (770137). A voter
/// learns of a restart before the observers do (20905). A member leaves in a partition (10732).
/// Voters restart around an evicted one (30061), or change while a clock is wrong (40067). A sole voter
/// never hears a holder (30175). A member is suspended behind a bad link (30037), answers just before
/// its eviction (40119), or is evicted by a short outage (40184). The sole voter's disk has failed (40504).
/// An accused member is heard after a failed check (50643). A bridge runs out of budget (50652).
/// Neighbours are not mutual when all links fail (61078). A sole voter restores a member that it lists
/// as unreachable (61387). A node rejoins in a partial partition (61546). A member is cleared and
/// accused again while a node is paused (61777). A mute member is probed for many long intervals
/// (62128). Checks exceed the budget (62227). A member is deaf before it has a view (62275).
/// A node writes two records in one batch of datagrams (880789). An accusation arrives at the
/// moment at which a timer discredits one of the accusers (880425). Probes outweigh a member's
/// announcement that it is partially connected (890181, 890530, 890601, 890608). A member is
/// declared dead long after a node has rejoined without it (890304). Observers forget a paused
/// member (890306). As in 880425, but the accusation and the timer are handled in one step
/// (910936). One batch clears a member and accuses it anew (3101027). A node ignores the first
/// copy of an acknowledgement (3101904). Neighbours whose links broke long ago are added again
/// (3102346). A flapping node has forgotten a member that probes it (3102711). Two members of an
/// evicted zone learn of that late (3103286). Voters recover behind a one-way link (3103715).
/// The end of a one-way outage must not be taken for congestion (3200887). Transfers of state must
/// not keep a shared link so full that the voters stop hearing a member (3300663). A new process
/// learns of a member and of its death in one batch (3300251). A pause makes a round trip seem
/// long, and a pull is then lost (3400051). A member that a pool has admitted by the limit of half
/// stops asking to stay out (3600640).
#[test]
#[ignore = "slow: .ci/slow runs it"]
fn schedules_with_several_rare_faults_hold() {
    let seeds = [
        10_001, 10_900, 20_059, 10_037, 10_014, 10_184, 10_352, 2_176, 20_284, 20_506, 20_145,
        20_905, 770_137, 10_732, 30_061, 40_067, 30_175, 30_037, 40_119, 40_184, 40_504, 50_643,
        50_652, 61_078, 61_387, 61_546, 61_777, 62_128, 62_227, 62_275, 880_789, 880_425, 890_181,
        890_530, 890_601, 890_608, 890_304, 890_306, 910_936, 3_101_027, 3_101_904, 3_102_346,
        3_102_711, 3_103_286, 3_103_715, 3_200_887, 3_300_663, 3_300_251, 3_400_051, 3_600_640,
    ];
    for first in seeds {
        hold(Batch { first, count: 1, hosts_max: 30, recorded: false, writes: 0, threads: 1 });
    }
}

/// Runs seeds, all of which must pass. Returns the number of writes at which there were crashes.
fn hold(batch: Batch) -> u64 {
    let Batch { first, count, .. } = batch;
    let Outcome { seeds, writes, failures } = run_seeds(batch);
    println!(
        "{seeds} of the seeds {first} to {}, with crashes before and after {writes} writes",
        first + count - 1
    );
    let headlines = Vec::from_iter(failures.iter().filter_map(|failure| failure.lines().next()));
    assert!(failures.is_empty(), "{} seeds failed:\n{}", failures.len(), headlines.join("\n"));
    assert!(seeds > 0, "no seed is as wanted");
    writes
}

/// At every write of a short run, the power fails once before the disk has the write, and once
/// right after.
#[test]
#[ignore = "slow: .ci/slow runs it"]
fn the_power_may_fail_at_every_write() {
    for seed in 1..4 {
        let scenario = decisive(seed);
        let mut whole = Run::new(&scenario, false, &|_| {});
        whole.finish().unwrap_or_else(|failure| panic!("{}", failure.what));
        assert!(whole.writes.len() > 20, "only {} writes", whole.writes.len());
        println!("seed {seed}: {} writes", whole.writes.len());
        crash_at_writes(&scenario, &choose(&whole.writes, u64::MAX, seed)).unwrap_or_else(
            |crashed| {
                panic!(
                    "seed {seed}, write {}, after {}: {}",
                    crashed.write, crashed.after, crashed.failure.what
                )
            },
        );
    }
}

/// The same in random schedules with few hosts. `simulate schedules --crashes all` does it in
/// schedules of any size.
#[test]
#[ignore = "slow: .ci/slow runs it"]
fn the_power_may_fail_at_every_write_of_random_schedules() {
    let count = seed_count(10);
    let writes = hold(Batch {
        first: 1,
        count,
        hosts_max: 7,
        recorded: false,
        writes: u64::MAX,
        threads: 2,
    });
    assert!(writes > 10 * count, "only {writes} writes");
}

/// A copy of a run continues exactly as the run itself would: if it crashes at a write, its log is
/// the same, byte for byte, as that of a run from the start that crashes there.
#[test]
#[ignore = "slow: .ci/slow runs it"]
fn a_copy_of_a_run_goes_on_in_the_same_way() {
    let scenario = Scenario::random(3);
    let mut whole = Run::new(&scenario, false, &|_| {});
    whole.finish().unwrap_or_else(|failure| panic!("{}", failure.what));
    let chosen = choose(&whole.writes, 5, 1);
    assert!(!chosen.is_empty());
    for (write, step) in chosen {
        let mut copied = Run::new(&scenario, true, &|_| {});
        while copied.steps < step {
            copied.step().unwrap_or_else(|failure| panic!("{}", failure.what));
        }
        let mut copy = copied.clone();
        copied.finish().unwrap_or_else(|failure| panic!("{}", failure.what));
        copy.world.disks.crash_at = Some((write, true));
        copy.finish().unwrap_or_else(|failure| panic!("{}", failure.what));
        let from_the_start =
            run(&scenario, true, &|world| world.disks.crash_at = Some((write, true)));
        let from_the_start = from_the_start.unwrap_or_else(|failure| panic!("{}", failure.what));
        assert_eq!(copy.world.observers.log, from_the_start.observers.log);
        assert_ne!(copy.world.observers.log, copied.world.observers.log, "nothing crashed");
    }
}

#[test]
fn a_seed_replays_to_the_last_byte() {
    let log = |seed| {
        let world = run(&Scenario::random(seed), true, &|_| {});
        let world = world.unwrap_or_else(|failure| panic!("{}", failure.what));
        (world.observers.log, world.network.stats.bytes, world.network.stats.datagrams)
    };
    for seed in 1..6 {
        assert_eq!(log(seed), log(seed));
    }
    assert_ne!(log(1).0, log(2).0);
}

#[test]
fn shrinking_keeps_what_matters() {
    let scenario = eventful(3);
    let small = shrink(&scenario, &mutants::membership::hides_its_pauses);
    assert_eq!(small.faults.len(), 1, "{:#?}", small.faults);
    assert!(matches!(small.faults[0].fault, Fault::Pause(_)));
}

/// Datagrams that decode but have arbitrary content: nothing panics, and nothing grows without
/// bound.
#[test]
fn nonsense_with_good_checksums_is_survived() {
    for seed in 0..20 {
        let mut scenario = Scenario::calm(seed, 6, 100);
        scenario.end = scenario.calm;
        let outcome = run(&scenario, false, &mutants::membership::garbles_datagrams);
        // Such a cluster cannot be healthy, and the checkers may say so.
        let Ok(world) = outcome else { continue };
        assert!(
            world.hosts.iter().filter_map(|h| h.node.as_ref()).all(|n| n.members().count() < 1000)
        );
    }
}

/// The fingerprint, with which `simulate fingerprint` shows whether a change alters behaviour.
///
/// A run has the same fingerprint on any thread, and a different run has a different one.
#[test]
fn a_fingerprint_replays() {
    let (once, again) = (fingerprints(1, 4, 1), fingerprints(1, 4, 3));
    assert_eq!(once, again);
    assert!((1..4).all(|n| once[n] != once[0]), "{once:?}");
    assert_ne!(
        Fingerprint::joined(once.iter().copied()),
        Fingerprint::joined(once.into_iter().rev())
    );
}
