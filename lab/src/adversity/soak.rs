//! A long run under random faults.

use std::time::Duration;

use rand::RngExt as _;
use rand::rngs::SmallRng;

use super::claim::Claim;
use super::fleet::{State, interrupt};
use super::network::{Backend, Impairment, Links};
use super::observe::holder;
use super::scenario::{Scenario, Stage};

pub(crate) const NAME: &str = "soak";
pub(crate) const NODES: usize = 9;
/// The node that is never killed, so that one process can be measured for the whole time.
const SPARED: usize = NODES - 1;
/// The extra time for starting the cluster and for the last recovery.
pub(crate) const MARGIN: Duration = Duration::from_mins(5);

/// The scenario. Its length is the time limit of the setting less the margin.
pub(crate) fn scenario() -> Scenario {
    Scenario {
        name: NAME,
        about: "faults drawn at random, one after another, each followed by recovery",
        claims: vec![
            // A node that could hardly hear any node a moment ago is slow to suspect, and hears of
            // the verdict first.
            Claim::declared_dead_within_s(3.0),
            Claim::wakes_without_accusing(),
            Claim::mistakes_end_within_s(6.0),
            // A node that is evicted twice in a row waits for 40 intervals if a quarter of the
            // members that it knows have new incarnations, because the old ones do not answer.
            Claim::recovers_within_s(5.0),
            // A regression bound: the measured median is 0.08 s.
            Claim::usually_recovers_within_s(0.15),
            Claim::memory_growth_kb(2_000),
            // The connection of a lease holder to the storage is one more descriptor.
            Claim::descriptor_growth(1),
            Claim::lease_used(5),
        ],
        needs: Vec::new(),
        nodes: Some(NODES),
        default_nodes: None,
        quick: false,
        long: true,
        economy: false,
        settings: |system| vec![system.clone()],
        peers: false,
        contested: false,
        launch: |_| {},
        play,
    }
}

fn play(stage: &mut Stage) -> anyhow::Result<()> {
    stage.form_cluster()?;
    stage.measure("soak from");
    let length = stage.setting.longest.saturating_sub(MARGIN).as_secs_f64();
    let begun = stage.now();
    while stage.now() - begun < length && !interrupt::happened() {
        // All nodes want the same lease all the time.
        if stage.has_verdicts() {
            for node in stage.fleet().in_state(State::Running) {
                stage.want_lease(node);
            }
        }
        one_fault(stage)?;
        stage.settle()?;
        // Without a fault the holder would keep the lease, so make it release it.
        if let Some(held_by) = holder(stage.log()) {
            stage.release_lease(held_by);
        }
        stage.measure("soak");
    }
    Ok(())
}

fn one_fault(stage: &mut Stage) -> anyhow::Result<()> {
    let nodes = stage.nodes();
    let (one, seconds) = (stage.any()?, stage.rng.random_range(3.0..12.0));
    let other = (one + stage.rng.random_range(1..nodes)) % nodes;
    let fine = Links::fine(nodes);
    let backend = stage.backend();
    let (text, links) = match draw(&mut stage.rng, backend) {
        Drawn::Kill => {
            let victim = if one == SPARED { other } else { one };
            stage.kill(victim)?;
            stage.wait(seconds);
            return stage.start(victim);
        }
        Drawn::Stop => {
            stage.stop(one)?;
            stage.wait(seconds);
            return stage.go_on(one);
        }
        Drawn::Everywhere(impairment) => (word(impairment), fine.everywhere(impairment)),
        Drawn::Towards(impairment) => {
            (format!("{} to n{}", word(impairment), one + 1), fine.towards(one, impairment))
        }
        Drawn::Partition => {
            let sides = two_sides(&mut stage.rng, nodes, [one, other]);
            ("partition".to_owned(), fine.apart(|node| sides[node]))
        }
        Drawn::BadLink => {
            let cut = fine.both_ways(one, other, Impairment::Cut);
            stage.fault_excusing("bad link", cut, Default::default())?;
            stage.wait(seconds);
            return stage.heal("bad link");
        }
    };
    stage.fault(&text, links)?;
    stage.wait(seconds);
    stage.heal(&text)
}

/// The next random fault.
#[derive(Debug, Clone, Copy, PartialEq)]
enum Drawn {
    Kill,
    Stop,
    /// A fault on all links.
    Everywhere(Impairment),
    /// A fault on everything that is sent to one node.
    Towards(Impairment),
    Partition,
    BadLink,
}

fn word(impairment: Impairment) -> String {
    match impairment {
        Impairment::Loss(p) => format!("loss {p:.2}"),
        Impairment::Burst { .. } => "bursts".to_owned(),
        Impairment::Delay(delay) => format!("delay {delay:?}"),
        other => format!("{other:?}"),
    }
}

/// Assigns each node to one of two sides. The nodes in `apart` are on different sides, so that
/// something is cut.
fn two_sides(rng: &mut SmallRng, nodes: usize, apart: [usize; 2]) -> Vec<usize> {
    let mut sides: Vec<usize> = (0..nodes).map(|_| rng.random_range(0..2)).collect();
    sides[apart[1]] = 1 - sides[apart[0]];
    sides
}

/// Draws a random fault that the network can cause.
fn draw(rng: &mut SmallRng, backend: Backend) -> Drawn {
    loop {
        let drawn = match rng.random_range(0..10) {
            0 | 1 => Drawn::Kill,
            2 => Drawn::Stop,
            3 => Drawn::Everywhere(Impairment::Loss(rng.random_range(0.1..0.4))),
            4 => Drawn::Towards(Impairment::Loss(0.8)),
            5 => Drawn::Everywhere(Impairment::Burst { loss: 0.15, length: 6.0 }),
            6 => Drawn::Partition,
            7 => Drawn::BadLink,
            8 => Drawn::Everywhere(Impairment::Delay(Duration::from_millis(
                rng.random_range(20..200),
            ))),
            _ => Drawn::Everywhere(Impairment::Duplicate(0.4)),
        };
        match drawn {
            Drawn::Everywhere(impairment) if !backend.can(impairment) => {}
            drawn => return drawn,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use rand::SeedableRng as _;

    #[test]
    fn a_partition_has_two_sides() {
        let mut rng = SmallRng::seed_from_u64(1);
        for _ in 0..200 {
            let sides = two_sides(&mut rng, 3, [2, 0]);
            assert_ne!(sides[2], sides[0]);
        }
    }

    #[test]
    fn only_what_the_network_can_do_is_drawn_and_all_of_that() {
        let drawn = |backend| {
            let mut rng = SmallRng::seed_from_u64(1);
            (0..200).map(|_| draw(&mut rng, backend)).collect::<Vec<_>>()
        };
        let delay = |d: &Drawn| matches!(d, Drawn::Everywhere(Impairment::Delay(_)));
        let (loopback, filter) = (drawn(Backend::Emulator), drawn(Backend::Namespaces));
        assert!(loopback.iter().any(delay) && !filter.iter().any(delay));
        for all in [&loopback, &filter] {
            let lossy = |d: &Drawn| matches!(d, Drawn::Everywhere(Impairment::Loss(_)));
            assert!(
                all.iter().any(lossy)
                    && all.contains(&Drawn::Partition)
                    && all.contains(&Drawn::Stop)
            );
        }
        let cannot = |d: &Drawn| matches!(d, Drawn::Everywhere(i) if !Backend::Namespaces.can(*i));
        assert!(!filter.iter().any(cannot));
    }
}
