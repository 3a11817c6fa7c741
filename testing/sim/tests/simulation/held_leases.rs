//! Which leases survive faults around their owners, and which pass to others.

use gossip_sim::fault::{Fault, Scenario};
use gossip_sim::network::Rule;
use gossip_sim::run::{Run, run};
use gossip_sim::scenarios::regions::{FAILOVER_MAX_MS, failover_ms};
use gossip_sim::world::{World, config};
use gossip_sim::{MS, SECOND};

/// The owner of the lease after this many intervals.
fn owner_at(run: &mut Run<'_>, seed: u64, intervals: u64) -> Option<String> {
    while run.world.now < intervals * 100 * MS {
        run.step().unwrap_or_else(|failure| panic!("seed {seed}: {}", failure.what));
    }
    let view = crate::support::newest_view(&run.world);
    view.leases.iter().next().map(|(_, grant)| grant.owner.id.to_string())
}

/// V5: all voters are replaced, and all nodes are reachable. The old voters' vouchers hold until
/// they expire, and by then the new voters have given theirs.
#[test]
fn a_lease_outlives_a_change_of_voters() {
    for seed in 1..21 {
        let scenario = Scenario::calm(seed, 7, 100).voters(3);
        let scenario =
            scenario.with(30, 150, Fault::Lease(6, 0)).with(60, 140, Fault::Voters(vec![3, 4, 5]));
        let mut run = Run::new(&scenario, false, &|_| {});
        while run.world.now < 13 * SECOND {
            run.step().unwrap_or_else(|failure| panic!("seed {seed}: {}", failure.what));
        }
        let view = crate::support::newest_view(&run.world);
        let voters: Vec<&str> =
            view.voter_config.voters.iter().map(|(_, name)| name.as_str()).collect();
        assert_eq!(voters.len(), 3, "{voters:?}");
        assert!(
            ["n3", "n4", "n5"].iter().all(|name| voters.contains(name)),
            "seed {seed}: {voters:?}"
        );
        let grant = view.leases.iter().next().map(|(_, grant)| grant.token);
        assert_eq!(
            grant,
            Some(gossip::lease::Epoch::FIRST.next()),
            "seed {seed}: it was lost, and granted again"
        );
    }
}

/// P4: each phase of a ballot waits for a write of every voter, and here a write takes longer than
/// the initial ballot timeout. The owner of the lease crashes, and the lease still passes on.
#[test]
fn voters_with_slow_disks_decide_too() {
    for (seed, write) in (1..21).zip([250, 450, 900].map(|length| length * MS).into_iter().cycle())
    {
        let scenario = Scenario::calm(seed, 5, 100)
            .voters(3)
            .with(20, 299, Fault::Lease(4, 0))
            .with(250, 900, Fault::Lease(0, 0))
            .with(300, 301, Fault::Kill(4));
        let mut run = Run::new(&scenario, false, &|world| {
            world.disks.write_latency = (write, write + 20 * MS);
        });
        assert_eq!(owner_at(&mut run, seed, 290).as_deref(), Some("n4"), "seed {seed}, {write} ns");
        assert_eq!(owner_at(&mut run, seed, 800).as_deref(), Some("n0"), "seed {seed}, {write} ns");
    }
}

/// T4, E1: the owner of a lease and the voters cannot reach each other, but its neighbours hear it
/// well. It has stepped down, so another node must get the lease during the fault.
#[test]
fn the_lease_of_an_owner_that_only_its_neighbours_hear_passes_on() {
    let (owner, other, voters) = (20, 10, Vec::from_iter(0..5));
    for seed in 1..6 {
        let mut scenario = Scenario::calm(seed, 24, 100)
            .voters(voters.len())
            .with(20, 420, Fault::Lease(owner, 0))
            .with(40, 420, Fault::Lease(other, 0))
            .with(80, 400, Fault::Net(Rule::OneWay(vec![owner], voters.clone())))
            .with(80, 400, Fault::Net(Rule::OneWay(voters.clone(), vec![owner])));
        scenario.full_mesh_max = 8;
        let mut run = Run::new(&scenario, false, &|_| {});
        assert_eq!(owner_at(&mut run, seed, 75).as_deref(), Some("n20"));
        assert_eq!(owner_at(&mut run, seed, 390).as_deref(), Some("n10"), "seed {seed}");
        assert!(run.world.in_quorum(other) && !run.world.in_quorum(owner));
        run.finish().unwrap_or_else(|failure| panic!("{}", failure.what));
    }
}

/// L3: the same in a full mesh. An indirect probe always reaches the owner, so at first no voter
/// suspects it. But such a long silence would keep the lease from all other nodes, so it counts
/// even if other nodes hear the owner.
#[test]
fn in_a_full_mesh_the_lease_of_an_owner_that_no_voter_hears_passes_on() {
    let (owner, other, voters) = (5, 4, vec![0, 1, 2]);
    for seed in 1..11 {
        let scenario = Scenario::calm(seed, 6, 100)
            .voters(voters.len())
            .with(20, 420, Fault::Lease(owner, 0))
            .with(40, 420, Fault::Lease(other, 0))
            .with(80, 400, Fault::Net(Rule::OneWay(vec![owner], voters.clone())))
            .with(80, 400, Fault::Net(Rule::OneWay(voters.clone(), vec![owner])));
        let mut run = Run::new(&scenario, false, &|_| {});
        assert_eq!(owner_at(&mut run, seed, 75).as_deref(), Some("n5"));
        assert_eq!(owner_at(&mut run, seed, 200).as_deref(), Some("n4"), "seed {seed}");
        run.finish().unwrap_or_else(|failure| panic!("{}", failure.what));
    }
}

/// L1, L3: all nodes but the only voter crash together. The voter cannot tell that from being cut
/// off, but it is a majority by itself, and evicts the others.
#[test]
fn a_voter_that_is_left_alone_declares_the_others_dead_and_takes_their_lease() {
    for seed in 1..6 {
        let scenario = (1..5).fold(Scenario::calm(seed, 5, 100).voters(1), |scenario, host| {
            scenario.with(80, 81, Fault::Kill(host))
        });
        let scenario = scenario.with(20, 79, Fault::Lease(4, 0)).with(30, 300, Fault::Lease(0, 0));
        let mut run = Run::new(&scenario, false, &|_| {});
        assert_eq!(owner_at(&mut run, seed, 75).as_deref(), Some("n4"));
        assert_eq!(owner_at(&mut run, seed, 200).as_deref(), Some("n0"), "seed {seed}");
        run.finish().unwrap_or_else(|failure| panic!("{}", failure.what));
    }
}

/// E1: the same as in the larger cluster above, but the voters reach the owner again as soon as it
/// is suspended, on a network that loses nearly every third datagram. All its observers hear it and
/// are *unsure*, and its vouchers expired long ago. If one lost probe counted, a majority of voters
/// that each lose one would evict it.
#[test]
#[ignore = "slow: .ci/slow runs it"]
fn an_owner_that_voters_reach_again_is_not_lost_with_a_few_datagrams() {
    let (owner, voters) = (20, Vec::from_iter(0..5));
    let name = gossip::NodeId::new("n20").expect("a name");
    let cut = |seed, until| {
        let mut scenario = Scenario::calm(seed, 24, 100)
            .voters(voters.len())
            .with(20, 420, Fault::Lease(owner, 0))
            .with(75, 420, Fault::Net(Rule::Loss(0.3)))
            .with(80, until, Fault::Net(Rule::OneWay(vec![owner], voters.clone())))
            .with(80, until, Fault::Net(Rule::OneWay(voters.clone(), vec![owner])));
        scenario.full_mesh_max = 8;
        scenario
    };
    let mut lost = 0;
    for seed in 1..21 {
        let scenario = cut(seed, 300);
        let mut run = Run::new(&scenario, false, &|_| {});
        while crate::support::newest_view_if_any(&run.world)
            .is_none_or(|view| !view.suspended.contains(&name))
        {
            assert!(
                run.step().unwrap_or_else(|failure| panic!("{}", failure.what)),
                "it is suspended"
            );
        }
        let at = run.world.now / (100 * MS) + 1;
        let scenario = cut(seed, at);
        let mut run = Run::new(&scenario, false, &|_| {});
        while run.world.now < (at + 30) * 100 * MS {
            run.step().unwrap_or_else(|failure| panic!("{}", failure.what));
        }
        let view = crate::support::newest_view(&run.world);
        assert!(!view.suspended.contains(&name), "seed {seed}: it is let in again, or dead");
        lost += u32::from(view.tombstones.contains(&name));
    }
    println!("{lost} of 20 were lost");
    assert!(lost <= 5, "{lost} of 20 were lost");
}

/// L1, L3: the power fails everywhere, and the host that owns a lease also loses its disk. It
/// restarts as if for the first time, with the same incarnation number that owns the lease. Only
/// the view remembers the owner, and other nodes must not wait for the lease for ever.
#[test]
fn the_lease_of_an_owner_that_restarts_while_no_node_remembers_it_passes_on() {
    for seed in 1..21 {
        let mut scenario = Scenario::calm(seed, 6, 100)
            .voters(3)
            .with(20, 60, Fault::Lease(5, 0))
            .with(70, 190, Fault::Lease(4, 0));
        for host in 0..6 {
            scenario = scenario.with(50, 65, Fault::Crash { host, disk: host != 5 });
        }
        let mut run = Run::new(&scenario, false, &|_| {});
        assert_eq!(owner_at(&mut run, seed, 49).as_deref(), Some("n5"));
        assert_eq!(owner_at(&mut run, seed, 150).as_deref(), Some("n4"), "seed {seed}");
        run.finish().unwrap_or_else(|failure| panic!("seed {seed}: {}", failure.what));
    }
}

/// E4: an announced pause does not count as silence, even for voters that have started since and
/// never heard the node.
#[test]
fn a_node_that_has_announced_a_pause_is_not_declared_dead_by_voters_that_start_meanwhile() {
    for seed in 1..11 {
        let owner = 4;
        let scenario = Scenario::calm(seed, 5, 100)
            .voters(3)
            .with(20, 160, Fault::Lease(owner, 0))
            .with(50, 150, Fault::Announced(owner));
        let scenario = (0..3).fold(scenario, |scenario, voter| {
            let at = 60 + 10 * voter as u64;
            scenario.with(at, at + 2, Fault::Crash { host: voter, disk: true })
        });
        let world =
            run(&scenario, false, &|_| {}).unwrap_or_else(|failure| panic!("{}", failure.what));
        let view = crate::support::newest_view(&world);
        let name = gossip::NodeId::new("n4").expect("a name");
        assert!(!view.tombstones.contains(&name), "seed {seed}: {:?}", view.tombstones);
    }
}

/// L1, L3: a process crashes repeatedly, each time before its vouchers expire. Its first
/// incarnation owned a lease, and is evicted once that incarnation's vouchers have expired,
/// whatever happens to the later ones.
#[test]
fn the_lease_of_a_process_that_crashes_again_and_again_becomes_free() {
    for seed in 1..11 {
        let voters = (0..3).map(|n| format!("n{n}"));
        let config = config(100).voters(voters).lease(std::time::Duration::from_secs(5));
        let mut world = World::new(config.build().expect("valid"), 6, seed);
        world.give_disks();
        world.start_all();
        world.run_for(std::time::Duration::from_secs(10));
        let (owner, other) = (5, 4);
        for host in [owner, other] {
            let now = world.hosts[host].now(world.now);
            let node = world.hosts[host].node.as_mut().expect("it runs");
            node.acquire(now, &gossip::lease::LeaseName::new("lock").expect("a name"))
                .expect("it can be asked for");
            world.drain(host);
            world.run_for(std::time::Duration::from_secs(2));
        }
        let granted = |world: &World| {
            let view = world.view(0).expect("a view");
            view.leases.iter().next().map(|(_, grant)| grant.owner.id.to_string())
        };
        assert_eq!(granted(&world).as_deref(), Some("n5"));
        for _ in 0..8 {
            world.crash(owner);
            world.run_for(std::time::Duration::from_millis(700));
            let incarnation = world.hosts[owner].stored + 1;
            world.start(owner, incarnation);
            world.drain(owner);
            world.run_for(std::time::Duration::from_millis(1300));
        }
        assert_eq!(granted(&world).as_deref(), Some("n4"), "seed {seed}: after sixteen seconds");
    }
}

/// A cluster in three distant regions, with one voter in each and default settings.
///
/// Without region 0, the two remaining voters are 230 ms apart, which is more than the default
/// ballot timeout.
#[test]
fn the_lease_passes_on_when_the_holder_s_region_is_lost() {
    for region in 0..3 {
        let took = Vec::from_iter((0..3).map(|seed| failover_ms(seed, region)));
        assert!(took.iter().all(|&ms| ms <= FAILOVER_MAX_MS), "region {region}: {took:?} ms");
    }
}
