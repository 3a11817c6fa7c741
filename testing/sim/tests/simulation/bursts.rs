//! Burst loss, independent on each link.

use gossip_sim::SECOND;
use gossip_sim::fault::{Fault, Scenario};
use gossip_sim::network::Rule;
use gossip_sim::run::Run;
use gossip_sim::seeds::seed_range;

/// T4: for seconds at a time, some nodes do not hear a node, and it does not hear others. It is
/// alive, and what matters reaches it through other nodes. With half of W, a node is evicted in two
/// of these ten seeds.
#[test]
#[ignore = "slow: .ci/slow runs it"]
fn no_node_is_dead_because_links_lose_in_long_bursts() {
    let mut dead = 0;
    for seed in seed_range(21, 10) {
        let mut scenario = Scenario::calm(seed, 20, 100).voters(5).with(
            50,
            650,
            Fault::Net(Rule::LongBursts { share: 0.2, slots: 8.0 }),
        );
        scenario.full_mesh_max = 16;
        let mut run = Run::new(&scenario, false, &|_| {});
        while run.world.now < 70 * SECOND {
            run.step().unwrap_or_else(|failure| panic!("seed {seed}: {}", failure.what));
        }
        let gone = crate::support::newest_view(&run.world).tombstones.len();
        if gone > 0 {
            println!("seed {seed}: {gone} dead");
        }
        dead += gone;
    }
    assert_eq!(dead, 0, "no node has crashed");
}
