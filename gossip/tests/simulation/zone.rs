//! A zone fails: what that costs the survivors, also if they share a CPU.
//!
//! `SIM_ZONE=400 SIM_ZONE_CORES=2 cargo test -p gossip --test simulation zone::any -- --nocapture` prints the figures of one failure.
//!
//! | variable | meaning | default |
//! | --- | --- | --- |
//! | `SIM_ZONE` | nodes | 60 |
//! | `SIM_ZONE_VICTIMS` | nodes that fail | a third |
//! | `SIM_ZONE_VOTERS` | voters | 3 |
//! | `SIM_ZONE_RAISED` | 1 raises the cluster version first | 0 |
//! | `SIM_ZONE_CORES` | cores that all nodes share; 0 for no limit | 0 |
//! | `SIM_ZONE_WAKEUP_NS`, `SIM_ZONE_DATAGRAM_NS`, `SIM_ZONE_BYTE_NS` | what work costs | as measured |
//! | `SIM_ZONE_LOSS` | datagrams lost, in percent | 0 |
//! | `SIM_ZONE_SEEDS` | runs | 1 |

use gossip_sim::cpu::Costs;
use gossip_sim::run::env;
use gossip_sim::scale::zone::{Outcome, Zone};

fn harmless(zone: Zone) -> Outcome {
    let outcome = zone.measure().unwrap_or_else(|error| panic!("{zone:?}: {error}"));
    println!("{} of {}, {} voters, seed {}:\n{outcome}", zone.victims, zone.nodes, zone.voters, zone.seed);
    assert!(outcome.harmed.is_empty(), "{zone:?}: {:?}", outcome.harmed);
    outcome
}

#[test]
fn any_zone_is_removed_and_no_survivor_is_harmed() {
    let nodes = env("SIM_ZONE", 60);
    for seed in 1..=env("SIM_ZONE_SEEDS", 1) {
        harmless(Zone {
            voters: env("SIM_ZONE_VOTERS", 3) as usize,
            raised: env("SIM_ZONE_RAISED", 0) == 1,
            cores: env("SIM_ZONE_CORES", 0),
            costs: Costs {
                wakeup: env("SIM_ZONE_WAKEUP_NS", Costs::MEASURED.wakeup),
                datagram: env("SIM_ZONE_DATAGRAM_NS", Costs::MEASURED.datagram),
                byte: env("SIM_ZONE_BYTE_NS", Costs::MEASURED.byte),
            },
            loss: env("SIM_ZONE_LOSS", 0) as f64 / 100.0,
            seed,
            ..Zone::new(nodes as usize, env("SIM_ZONE_VICTIMS", nodes / 3) as usize)
        });
    }
}
