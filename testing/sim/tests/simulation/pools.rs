//! Pools with their hold time, between a clean crash and a clean partition: members that only some
//! can reach, members that flap, and killed processes.

use std::time::Duration;

use gossip::Metadata;
use gossip::pool::{Filter, HOLD_DEFAULT, Tracker};
use gossip_sim::network::Rule;
use gossip_sim::pool_keeper::PoolKeeper;
use gossip_sim::run::env;
use gossip_sim::world::{World, config};
use gossip_sim::{MS, Nanos, SECOND};

/// A cluster in which each node has a pool, kept as the driver keeps it.
#[derive(Clone)]
struct Cluster {
    world: World,
    pools: Vec<PoolKeeper>,
    /// Says which cluster this is if an assertion fails.
    name: String,
}

impl Cluster {
    fn new(nodes: usize, voters: usize, seed: u64) -> Self {
        let names = (0..voters).map(|number| format!("n{number}"));
        let mut world = World::new(config(100).voters(names).build().expect("valid"), nodes, seed);
        (world.driver.backs_off, world.observers.records_heartbeats) = (true, false);
        if voters > 0 {
            world.give_disks();
        }
        world.start_all();
        world.run_for(Duration::from_secs(8));
        let pools = world.hosts.iter().map(PoolKeeper::of).collect();
        let name = format!("{nodes} nodes, {voters} voters, seed {seed}");
        let mut cluster = Self { world, pools, name };
        cluster.run_for(100 * MS);
        assert!(cluster.pools.iter().all(|pool| pool.names().len() == nodes));
        cluster
    }

    /// The last host, which is the one with the fault in all tests.
    fn last(&self) -> usize {
        self.pools.len() - 1
    }

    fn run_for(&mut self, length: Nanos) {
        for _ in 0..length / (10 * MS) {
            self.world.run_for(Duration::from_millis(10));
            for (host, pool) in self.world.hosts.iter().zip(&mut self.pools) {
                pool.update(host, self.world.now);
            }
        }
    }

    fn set_rules(&mut self, rules: impl IntoIterator<Item = Rule>) {
        self.world.network.rules = rules.into_iter().enumerate().collect();
    }

    /// In how many of the other hosts' pools the last host is. No other may be missing from any.
    fn pools_with_last(&self) -> usize {
        let mut count = 0;
        for (host, pool) in self.pools[..self.last()].iter().enumerate() {
            let names = pool.names();
            let has_last = names.contains(&self.world.hosts[self.last()].id);
            let healthy = names.len() - usize::from(has_last);
            assert_eq!(healthy, self.last(), "{}: the pool of n{host}", self.name);
            count += usize::from(has_last);
        }
        count
    }

    /// The most changes of any pool but the last host's.
    fn changes(&self) -> u32 {
        self.pools[..self.last()].iter().map(PoolKeeper::changes).max().unwrap_or_default()
    }
}

/// Runs a test on clusters of 6 and 20 nodes, with and without voters. `SIM_POOL_SEEDS` asks for
/// more seeds, and `SIM_POOL_NODES` for another size than 20.
fn for_each_cluster(test: impl Fn(Cluster)) {
    for seed in 0..env("SIM_POOL_SEEDS", 1) {
        for nodes in [6, env("SIM_POOL_NODES", 20) as usize] {
            for voters in [0, 3] {
                test(Cluster::new(nodes, voters, seed));
            }
        }
    }
}

/// Nothing passes between these hosts and those, in either direction.
fn cut(these: Vec<usize>, those: Vec<usize>) -> [Rule; 2] {
    [Rule::OneWay(these.clone(), those.clone()), Rule::OneWay(those, these)]
}

/// Applies the rules for 40 s. Returns when the last host was last in another's pool.
fn offered_until(cluster: &mut Cluster, rules: impl IntoIterator<Item = Rule>) -> Nanos {
    cluster.set_rules(rules);
    let mut until = 0;
    for tenths in 1..=400 {
        cluster.run_for(100 * MS);
        if cluster.pools_with_last() > 0 {
            until = tenths * 100 * MS;
        }
    }
    until
}

#[test]
fn a_member_with_a_path_to_one_other_leaves_all_pools_and_returns_with_its_links() {
    for_each_cluster(|mut cluster| {
        let last = cluster.last();
        let until = offered_until(&mut cluster, cut(vec![last], (1..last).collect()));
        println!("{}: offered for {} ms", cluster.name, until / MS);
        assert!(until < 5 * SECOND, "{}: {} ms", cluster.name, until / MS);

        cluster.set_rules([]);
        cluster.run_for(60 * SECOND);
        assert_eq!(cluster.pools_with_last(), last, "{}", cluster.name);
    });
}

#[test]
fn a_member_that_hears_one_other_or_is_heard_by_one_leaves_all_pools() {
    for_each_cluster(|cluster| {
        let last = cluster.last();
        for rule in cut(vec![last], (1..last).collect()) {
            let until = offered_until(&mut cluster.clone(), [rule]);
            println!("{}, one way: offered for {} ms", cluster.name, until / MS);
            // The voters may evict it before it has judged its links. It then returns once.
            assert!(until < 10 * SECOND, "{}: {} ms", cluster.name, until / MS);
        }
    });
}

#[test]
fn one_bad_link_moves_no_key() {
    for_each_cluster(|cluster| {
        let last = cluster.last();
        let rejects = [Rule::Reject(vec![3], vec![last]), Rule::Reject(vec![last], vec![3])];
        for rules in [cut(vec![3], vec![last]), rejects] {
            let mut cluster = cluster.clone();
            cluster.set_rules(rules);
            cluster.run_for(10 * SECOND);
            assert_eq!(cluster.changes(), 0, "{}", cluster.name);
        }
    });
}

#[test]
fn loss_partitions_and_crashes_make_no_member_partially_connected() {
    for_each_cluster(|cluster| {
        let most: Vec<usize> = (2..cluster.last()).collect();
        let mut faults = [cluster.clone(), cluster.clone(), cluster];
        faults[0].set_rules([Rule::Loss(0.5)]);
        faults[1].set_rules([Rule::Partition(most.clone())]);
        for host in most {
            faults[2].world.crash(host);
        }
        for (number, Cluster { world, name, .. }) in faults.iter_mut().enumerate() {
            for second in 0..20 {
                if second == 15 {
                    world.network.rules.clear();
                }
                world.run_for(Duration::from_secs(1));
                for node in world.hosts.iter().filter_map(|host| host.node.as_ref()) {
                    let is_partial = node.record().metadata.is_partially_connected();
                    assert!(!is_partial, "{name}, fault {number}, after {second} s");
                }
            }
        }
    });
}

#[test]
fn partially_connected_members_stay_if_they_are_half_or_more() {
    let mut cluster = Cluster::new(6, 0, 0);
    // Only the links of the first host work.
    let spokes: Vec<usize> = (1..6).collect();
    cluster.set_rules([Rule::OneWay(spokes.clone(), spokes)]);
    cluster.run_for(45 * SECOND);
    let members = cluster.world.hosts[0].node.as_ref().expect("it runs").members();
    assert_eq!(members.filter(|member| member.record.metadata.is_partially_connected()).count(), 5);
    assert_eq!(cluster.pools[0].names().len(), 6);
}

#[test]
fn a_flapping_member_stays_out_until_it_has_settled() {
    for_each_cluster(|mut cluster| {
        let last = cluster.last();
        // Nodes drop void opinions every 5 s. After this delay they do so between the cuts, so the
        // suspicions last from one flap to the next.
        cluster.run_for(2 * SECOND);
        for _ in 0..12 {
            cluster.set_rules([Rule::Partition(vec![last])]);
            cluster.run_for(2 * SECOND);
            cluster.set_rules([]);
            cluster.run_for(3 * SECOND);
        }
        println!("{}: {} changes", cluster.name, cluster.changes());
        assert!(cluster.changes() <= 4, "{}: {} changes", cluster.name, cluster.changes());
        assert_eq!(cluster.pools_with_last(), 0, "{}", cluster.name);
        // The member itself has lost all others each time, and holds it against none of them.
        assert!(cluster.pools[last].names().len() >= last, "{}", cluster.name);

        // Its observers have not trusted it between the later flaps, which count all the same.
        cluster.run_for(20 * SECOND);
        assert_eq!(cluster.pools_with_last(), 0, "{}", cluster.name);
        cluster.run_for(10 * SECOND);
        assert_eq!(cluster.pools_with_last(), last, "{}", cluster.name);
    });
}

#[test]
fn damping_does_not_empty_a_pool() {
    let mut cluster = Cluster::new(6, 0, 0);
    let last = cluster.last();
    let now = cluster.world.hosts[last].now(cluster.world.now);
    let node = cluster.world.hosts[last].node.as_mut().expect("it runs");
    node.set_metadata(now, "role", "db").expect("fits");
    let first = cluster.world.hosts[0].id.clone();
    let tracker = Tracker::with_default_hold(first, Filter::default().with_key("role"));
    cluster.pools[0] = PoolKeeper::with(&cluster.world.hosts[0], tracker);
    for _ in 0..3 {
        cluster.run_for(3 * SECOND);
        assert_eq!(cluster.pools[0].names().len(), 1);
        cluster.set_rules([Rule::Partition(vec![last])]);
        cluster.run_for(2 * SECOND);
        assert!(cluster.pools[0].names().is_empty());
        cluster.set_rules([]);
    }
}

#[test]
fn a_partially_connected_member_can_still_drain() {
    let mut cluster = Cluster::new(6, 0, 0);
    let last = cluster.last();
    let set = |cluster: &mut Cluster, key: &str| {
        let now = cluster.world.hosts[last].now(cluster.world.now);
        cluster.world.hosts[last].node.as_mut().expect("it runs").set_metadata(now, key, "true")
    };
    // One of the 16 entries stays free.
    for number in 0..15 {
        set(&mut cluster, &format!("k{number}")).expect("fits");
    }
    cluster.set_rules(cut(vec![last], (1..last).collect()));
    cluster.run_for(5 * SECOND);
    assert!(set(&mut cluster, Metadata::DRAINING).is_ok());
}

#[test]
fn a_process_that_is_killed_again_and_again_returns_at_once() {
    for_each_cluster(|mut cluster| {
        let last = cluster.last();
        for _ in 0..3 {
            cluster.world.kill(last);
            cluster.run_for(2 * SECOND);
            let incarnation = cluster.world.hosts[last].stored + 1;
            cluster.world.start(last, incarnation);
            cluster.world.drain(last);
            cluster.run_for(3 * SECOND);
            assert_eq!(cluster.pools_with_last(), last, "{}", cluster.name);
        }
    });
}

#[test]
fn a_killed_process_skips_the_default_hold_time_and_no_other() {
    for_each_cluster(|mut cluster| {
        let last = cluster.last();
        let first = cluster.world.hosts[0].id.clone();
        let tracker = Tracker::new(first, Filter::default(), HOLD_DEFAULT);
        cluster.pools[0] = PoolKeeper::with(&cluster.world.hosts[0], tracker);
        cluster.run_for(10 * MS);

        cluster.world.kill(last);
        let mut elapsed = 0;
        while cluster.pools_with_last() > 1 && elapsed < SECOND {
            cluster.run_for(10 * MS);
            elapsed += 10 * MS;
        }
        println!("{}: out of all pools after {} ms", cluster.name, elapsed / MS);
        assert!(elapsed < 400 * MS, "{}: {} ms", cluster.name, elapsed / MS);
        assert_eq!(cluster.pools[0].names().len(), last + 1, "{}", cluster.name);
    });
}
