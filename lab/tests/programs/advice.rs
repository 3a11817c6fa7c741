//! `accuracy` advises settings for `gossip` without depending on it.

use std::time::Duration;

use benches::accuracy::answer::cluster::{ClusterAdvice, ClusterSettings, INTERVAL};
use benches::accuracy::replay::Replay;
use benches::accuracy::report::GOSSIP_INTERVALS;
use benches::accuracy::trace::{Nature, Row, Trace};
use gossip_sim::gossip::{Config, ConfigBuilder, Verdict};
use gossip_sim::world::World;

#[test]
fn the_advised_intervals_are_those_that_gossip_accepts() {
    let accepted = |interval| gossip::Config::builder("demo").interval(interval).build().is_ok();
    let (least, most) = GOSSIP_INTERVALS.into_inner();
    let step = Duration::from_millis(1);
    assert_eq!([least - step, least, most, most + step].map(accepted), [false, true, true, false]);
}

fn config(ClusterSettings { threshold, silence_max, lease }: ClusterSettings) -> ConfigBuilder {
    Config::builder("demo")
        .interval(INTERVAL)
        .threshold(threshold)
        .silence_max(silence_max)
        .lease(lease)
}

/// The advice for a link with one outage.
fn advised(outage_ms: u64, limit: Option<Duration>) -> ClusterSettings {
    let row = |seq| {
        let sent_ns = (100 * seq + seq / 50 * outage_ms) * 1_000_000;
        Row { seq, sent_ns, received_ns: Some(sent_ns) }
    };
    let rows = (0..100).map(row).collect();
    let trace = Trace { name: "link".into(), nature: Nature::Recorded, rows, nominal_ns: None };
    ClusterAdvice::new(&Replay::of_recording(&trace, 0, 1).unwrap(), None, limit).settings
}

#[test]
fn gossip_accepts_the_advice_and_has_its_defaults() {
    let text = |config: ConfigBuilder| format!("{:?}", config.build().unwrap());
    assert_eq!(text(config(advised(0, None))), text(Config::builder("demo")));
    for outage_ms in [0, 777, 4_999, 1_234_567, 100_000_000] {
        for limit in [1, 1_234_567, 5_000_000, u64::MAX].map(Duration::from_micros) {
            config(advised(outage_ms, Some(limit))).build().unwrap();
        }
    }
}

#[test]
fn a_failover_takes_about_as_long_as_is_printed() {
    for settings in [0, 2_000, 5_000].map(|outage_ms| advised(outage_ms, None)) {
        let config = config(settings).voters(["n0", "n1", "n2"]).build().unwrap();
        let mut world = World::new(config, 5, 1);
        world.give_disks();
        world.start_all();
        world.run_for(Duration::from_secs(30));
        world.crash(4);
        let margin = Duration::from_millis(500);
        for (wait, is_dead) in [(settings.failover()[0] - margin, false), (margin, true)] {
            world.run_for(wait);
            let verdict = world.hosts[0].node.as_ref().unwrap().verdict(&world.hosts[4].id);
            assert_eq!(matches!(verdict, Verdict::Dead { .. }), is_dead, "{settings:?}");
        }
    }
}
