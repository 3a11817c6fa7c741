//! X1–X4: exit notices, under all checkers.

use std::time::Duration;

use gossip::lease::LeaseState;
use gossip::member::SuspicionReason;
use gossip::{Event, Verdict};
use gossip_sim::fault::{Fault, Scenario};
use gossip_sim::network::Rule;
use gossip_sim::run::{Mutation, Run, run};
use gossip_sim::seeds::{first_seed, seed_count};
use gossip_sim::world::World;
use gossip_sim::{MS, Nanos, SECOND};

/// The interval at which the holder ends. The voters' wait after their start (V3) is over by then.
const EXIT: u64 = 170;

/// How long after the exit the last node knew of it, the rival got the lease, and the last node had
/// the verdict.
#[derive(Debug, Default)]
struct Times {
    known: Nanos,
    granted: Nanos,
    dead: Nanos,
}

/// `holder` has a lease for which the last host waits, and `exit` ends it.
fn contest(seed: u64, hosts: usize, holder: usize, until: u64, exit: Fault) -> Scenario {
    let scenario = Scenario { full_mesh_max: 16, ..Scenario::calm(seed, hosts, 100).voters(3) };
    let scenario =
        scenario.with(140, 400, Fault::Lease(holder, 0)).with(150, 400, Fault::Lease(hosts - 1, 0));
    scenario.with(EXIT, until, exit)
}

fn exit(host: usize) -> Fault {
    Fault::Exit { host, commands: false, restart: false }
}

/// Runs until all other nodes have the verdict about `holder`, and the last host has the lease.
fn measure(scenario: &Scenario, holder: usize, lease: Duration) -> Times {
    let set_lease = |world: &mut World| {
        let config = gossip_sim::world::config(100).full_mesh_max(16).voters(["n0", "n1", "n2"]);
        world.config = config.lease(lease).build().expect("valid");
    };
    let mut run = Run::new(scenario, false, &set_lease);
    run.end = EXIT * 100 * MS - 1;
    while run.advance().is_some() {}
    let (start, name, others) = (run.end, run.world.hosts[holder].id.clone(), scenario.hosts - 1);
    let (mut known, mut dead, mut times) = (vec![holder], vec![holder], Times::default());
    run.end = start + 20 * SECOND;
    while dead.len() <= others || times.granted == 0 {
        let touched =
            run.advance().unwrap_or_else(|| panic!("seed {}: only {times:?}", scenario.seed));
        let since = run.world.now - start;
        for (host, event) in
            touched.iter().flat_map(|(host, events)| events.iter().map(|event| (*host, event)))
        {
            let (hosts, time) = match event {
                Event::SuspicionReason { target, reason: SuspicionReason::Exited, .. }
                    if *target == name =>
                {
                    (&mut known, &mut times.known)
                }
                Event::Verdict { id, verdict: Verdict::Dead { .. }, .. } if *id == name => {
                    (&mut dead, &mut times.dead)
                }
                Event::Lease { state: LeaseState::Granted, .. } => {
                    times.granted = since;
                    continue;
                }
                _ => continue,
            };
            if !hosts.contains(&host) {
                hosts.push(host);
                *time = since;
            }
        }
    }
    times
}

/// Each voter is the holder once, so one of them has rank 0. Writes take up to 5 ms.
#[test]
fn a_lease_of_any_length_passes_on_at_once() {
    for (hosts, holder, lease) in
        [(5, 0, 15), (5, 1, 15), (5, 2, 15), (5, 3, 15), (5, 3, 1), (20, 7, 15)]
    {
        let scenario = contest(1, hosts, holder, 400, exit(holder));
        let times = measure(&scenario, holder, Duration::from_secs(lease));
        println!("n{holder} of {hosts}, {lease} s: {times:?}");
        assert!((1..15 * MS).contains(&times.known), "n{holder} of {hosts}: {times:?}");
        assert!(
            times.granted < 60 * MS && times.dead < 400 * MS,
            "n{holder} of {hosts}: {times:?}"
        );
    }
}

#[test]
fn a_restart_frees_the_lease_if_the_first_notice_is_lost() {
    for holder in 0..4 {
        let restart = Fault::Exit { host: holder, commands: false, restart: true };
        let lost = Fault::Net(Rule::OneWay(vec![holder], (0..5).collect()));
        let scenario = contest(2, 5, holder, EXIT + 10, restart).with(EXIT - 1, EXIT + 1, lost);
        let times = measure(&scenario, holder, Duration::from_secs(15));
        assert!((SECOND..SECOND + 500 * MS).contains(&times.granted), "n{holder}: {times:?}");
    }
}

#[test]
fn a_notice_about_an_agent_with_commands_only_raises_suspicion() {
    let scenario = contest(3, 5, 3, 400, Fault::Exit { host: 3, commands: true, restart: false });
    let times = measure(&scenario, 3, Duration::from_secs(5));
    assert!((1..15 * MS).contains(&times.known), "{times:?}");
    assert!(times.granted > 4_900 * MS && times.dead > 4_900 * MS, "{times:?}");
}

/// A voter that has just restarted may have vouched for an earlier incarnation, so it certifies
/// nothing (V3).
#[test]
fn voters_that_have_just_restarted_free_the_lease_but_do_not_evict() {
    let scenario = (0..3).fold(contest(4, 5, 3, 400, exit(3)), |scenario, host| {
        scenario.with(
            100 + 10 * host as u64,
            101 + 10 * host as u64,
            Fault::Crash { host, disk: true },
        )
    });
    // The usual 60 ms, a ballot timeout, and the phase of a timer that runs once an interval.
    let limit = (60 + 200 + 100) * MS;
    for seed in 0..20 {
        let times = measure(&Scenario { seed, ..scenario.clone() }, 3, Duration::from_secs(10));
        assert!(times.granted < limit && times.dead > 4 * SECOND, "seed {seed}: {times:?}");
    }
}

#[test]
fn false_notices_are_caught() {
    let with_commands =
        contest(5, 5, 3, 200, Fault::Exit { host: 3, commands: true, restart: true });
    // The notice is sent again long after the next process has got the lease.
    let replayed = Scenario::calm(5, 5, 100).voters(3).with(40, 120, exit(3)).with(
        50,
        51,
        Fault::Crash { host: 3, disk: true },
    );
    let replayed = replayed.with(90, 200, Fault::Lease(3, 0)).with(100, 200, Fault::Lease(4, 0));
    // The holder is cut off at that moment, so it does not see the release.
    let replayed = replayed.with(119, 125, Fault::Net(Rule::OneWay(vec![0, 1, 2, 4], vec![3])));
    let cases: [(Scenario, Mutation<'_>, &str); 3] = [
        (
            contest(5, 5, 3, 200, exit(3)),
            &|world| world.mutants.reports_paused_as_exited = true,
            "S5: n3 and n4 both hold",
        ),
        (
            with_commands,
            &|world| world.mutants.notices_ignore_commands = true,
            "S5: n4 holds lease-0 while a command",
        ),
        (replayed, &|world| world.mutants.notices_omit_process = true, "S5: n3 and n4 both hold"),
    ];
    for (scenario, mutation, expected) in cases {
        run(&scenario, false, &|_| {}).unwrap_or_else(|failure| panic!("{}", failure.what));
        // A false notice also makes observers suspect a healthy node, which another checker would
        // report first.
        let mut run = Run::new(&scenario, false, mutation);
        let mut checks = (
            gossip_sim::invariants::leases::NoTwoInQuorum::default(),
            gossip_sim::invariants::commands::CommandsAreAlone,
        );
        let what = std::iter::from_fn(|| {
            let touched = run.advance()?;
            Some(touched.iter().find_map(|(host, events)| {
                use gossip_sim::invariants::Check as _;
                checks
                    .0
                    .after(&run.world, *host, events)
                    .and(checks.1.after(&run.world, *host, events))
                    .err()
            }))
        })
        .flatten()
        .next();
        assert!(
            what.as_ref().is_some_and(|what| what.starts_with(expected)),
            "{what:?}, not {expected}"
        );
    }
}

/// A quarter of the usual schedules have exits. These are small ones with voters, all with exits.
#[test]
fn exits_break_no_invariant_of_the_random_schedules() {
    let scenarios =
        (first_seed(1)..).map(Scenario::random).filter(|s| s.voters > 0 && s.hosts + s.spares < 11);
    for scenario in scenarios.take(seed_count(5) as usize).map(Scenario::with_exits) {
        if let Err(failure) = run(&scenario, false, &|_| {}) {
            panic!("seed {} at {} ms: {}", scenario.seed, failure.at / MS, failure.what);
        }
    }
}
