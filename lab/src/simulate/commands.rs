//! Runs each command's scenario, prints its figures, and checks its bounds.

use std::fmt::Display;
use std::panic;

use anyhow::{Error, Result, anyhow, ensure};
use gossip_sim::MS;
use gossip_sim::campaign::{Batch, fingerprints, run_seeds};
use gossip_sim::cpu::Costs;
use gossip_sim::fault::Scenario;
use gossip_sim::fingerprint::Fingerprint;
use gossip_sim::lasting::pools::{Stage, Timing};
use gossip_sim::rng::Rng;
use gossip_sim::run::Run;
use gossip_sim::scale::zone::Zone;
use gossip_sim::scenarios::churn::CrashedNames;
use gossip_sim::scenarios::clocks::CheckedBounds;
use gossip_sim::scenarios::detection::{Setting, bad_links};
use gossip_sim::scenarios::heartbeat_rate::VerdictTimes;
use gossip_sim::scenarios::mass_failure::MassFailure;
use gossip_sim::scenarios::refusals::Kills;
use gossip_sim::scenarios::{broadcasts, pools, regions, switch};

use super::arguments::{self, Arguments, Command, Schedules, Seeds};
use super::print;

/// Runs the scenario that the arguments name.
///
/// # Errors
///
/// An invariant or a bound does not hold, or the figures cannot be printed.
pub fn run(arguments: &Arguments) -> Result<()> {
    // Scenarios are shared with tests, and so report some failures by a panic.
    panic::catch_unwind(|| run_command(&arguments.command))
        .map_err(|_| anyhow!("the scenario failed an assertion; see above"))?
}

fn run_command(command: &Command) -> Result<()> {
    match command {
        Command::Schedules(options) => schedules(options),
        Command::Fingerprint { seeds, each, expect, threads } => {
            fingerprint(seeds, *each, expect.as_deref(), *threads)
        }
        Command::Detection { intervals, crashes, minutes } => {
            intervals.iter().try_for_each(|setting| detection(*setting, *crashes, *minutes))
        }
        Command::Replay(options) => print(super::replay::table(options)?),
        Command::Kills { kills } => {
            Kills::measure(*kills).iter().try_for_each(|kills| report(kills, Kills::check))
        }
        Command::HeartbeatRate { crashes } => {
            report(&VerdictTimes::measure(*crashes), VerdictTimes::check)
        }
        Command::Switch { nodes, single_crashes } => {
            failed_switch(*nodes as usize, *single_crashes)
        }
        Command::MassFailure { nodes, economy } => mass_failure(*nodes as usize, *economy),
        Command::Scale(options) => super::scale::run(options),
        Command::Zone(options) => zone(options),
        Command::Overload(options) => super::load::overload(options),
        Command::RateLimit(options) => super::load::rate_limit(options),
        Command::LossyPools { loss, seeds } => super::load::lossy_pools(loss, *seeds),
        Command::Networks(options) => super::load::networks(options),
        Command::Regions => lost_regions(),
        Command::CrashedNames { nodes, names } => nodes.iter().try_for_each(|&nodes| {
            report(&CrashedNames::measure(nodes as usize, *names as usize), CrashedNames::check)
        }),
        Command::Pools { nodes, seeds } => {
            nodes.iter().try_for_each(|&nodes| pool_changes(nodes as usize, *seeds))
        }
        Command::Clocks(seeds) => {
            let bounds = CheckedBounds::measure(seeds.range()).map_err(Error::msg)?;
            report(&bounds, CheckedBounds::check)
        }
        Command::Broadcasts { messages } => missed_broadcasts(*messages),
    }
}

fn report<T: Display>(figures: &T, check: fn(&T) -> Result<(), String>) -> Result<()> {
    print(figures)?;
    check(figures).map_err(Error::msg)
}

fn schedules(options: &Schedules) -> Result<()> {
    let Seeds { first, seeds: count } = options.seeds;
    let outcome = run_seeds(Batch {
        first,
        count,
        hosts_max: options.hosts_max,
        recorded: options.with_tombstones,
        writes: options.crashes,
        threads: options.threads,
    });
    print(format_args!(
        "{} of the seeds {first} to {}, with crashes before and after {} writes",
        outcome.seeds,
        first + count - 1,
        outcome.writes
    ))?;
    print(format_args!("{} of them narrowly missed a deadline", outcome.misses.len()))?;
    for (seed, rules) in &outcome.misses {
        print(format_args!("  seed {seed}: {}", Vec::from_iter(rules.iter().copied()).join(", ")))?;
    }
    ensure!(outcome.failures.is_empty(), "{} seeds failed; see above", outcome.failures.len());
    ensure!(!options.judge_deadlines || outcome.keeps_budget(), "too many seeds missed a deadline");
    ensure!(outcome.seeds > 0, "--hosts-max or --with-tombstones left out every seed");
    Ok(())
}

fn fingerprint(seeds: &Seeds, each: bool, expected: Option<&str>, threads: u64) -> Result<()> {
    let all = fingerprints(seeds.first, seeds.seeds, threads);
    if each {
        for (seed, one) in seeds.range().zip(&all) {
            print(format_args!("seed {seed}: {one}"))?;
        }
    }
    let joined = Fingerprint::joined(all).to_string();
    let last = seeds.range().end - 1;
    print(format_args!("fingerprint of seeds {} to {last}: {joined}", seeds.first))?;
    if let Some(expected) = expected {
        ensure!(joined == expected, "the fingerprint is not {expected}; --each shows each seed's");
    }
    Ok(())
}

fn detection(setting: Setting, crashes: u64, minutes: u64) -> Result<()> {
    report(&setting.measure(crashes), |detection| detection.check())?;
    for (what, rule) in bad_links() {
        let (mistakes, dead) = setting.mistakes(&rule, minutes);
        print(format_args!(
            "{:10}{what}: {mistakes:.1} false suspicions a minute, {dead} dead",
            ""
        ))?;
        ensure!(dead == 0, "a healthy node was evicted");
    }
    Ok(())
}

fn failed_switch(nodes: usize, single_crashes: u64) -> Result<()> {
    let single = (1..=single_crashes).map(|seed| (1, seed));
    for (count, seed) in single.chain([(switch::RACK, 1)]) {
        report(&switch::crash_together(nodes, count, seed), |failure| failure.check())?;
    }
    Ok(())
}

fn mass_failure(nodes: usize, economy: bool) -> Result<()> {
    let mut rng = Rng::new(1);
    let failure = if economy {
        MassFailure::measure_economy(nodes, nodes / 2, &mut rng)
    } else {
        MassFailure::measure(nodes, nodes / 2, 1, &mut rng)
    };
    report(&failure.map_err(Error::msg)?, MassFailure::check)
}

fn zone(options: &arguments::Zone) -> Result<()> {
    let arguments::Zone { nodes, voters, .. } = *options;
    let victims = options.victims.unwrap_or(nodes / 3);
    // The voters survive, and so do the three holders of leases.
    let victims_max = nodes - voters - 3;
    ensure!(victims <= victims_max, "--victims is {victims}; give at most {victims_max}");
    for seed in 1..=options.seeds {
        let zone = Zone {
            nodes: nodes as usize,
            victims: victims as usize,
            killed: options.killed,
            voters: voters as usize,
            raised: options.raised,
            cores: options.cores.into(),
            costs: Costs {
                wakeup: options.wakeup_ns.into(),
                datagram: options.datagram_ns.into(),
                byte: options.byte_ns.into(),
            },
            loss: f64::from(options.loss) / 100.0,
            seed,
        };
        let outcome = zone.measure().map_err(Error::msg)?;
        print(format_args!("{victims} of {nodes}, {voters} voters, seed {seed}:\n{outcome}"))?;
        ensure!(outcome.harmed.is_empty(), "survivors were harmed: {:?}", outcome.harmed);
    }
    Ok(())
}

fn lost_regions() -> Result<()> {
    for region in 0..3 {
        let took = [0, 1, 2].map(|seed| regions::failover_ms(seed, region));
        print(format_args!("region {region}: {took:?} ms"))?;
        let limit = regions::FAILOVER_MAX_MS;
        ensure!(took.iter().all(|&ms| ms <= limit), "a failover took more than {limit} ms");
    }
    Ok(())
}

fn pool_changes(nodes: usize, seeds: u64) -> Result<()> {
    for seed in 0..seeds {
        for voters in [0, 3] {
            let cluster = pools::Cluster::new(nodes, voters, seed);
            print(format_args!(
                "{}: offered for {} ms if killed, {} ms with one path, {:?} ms with one path one \
                 way; {} changes if flapping",
                cluster.name,
                pools::kill(cluster.clone()) / MS,
                pools::keep_one_path(cluster.clone()) / MS,
                pools::keep_one_path_one_way(&cluster).map(|until| until / MS),
                pools::flap(cluster.clone()),
            ))?;
            let scenario =
                Scenario { voters, full_mesh_max: 16, ..Scenario::calm(seed, nodes, 100) };
            let mut run = Run::new(&scenario, false, &|_| {});
            let Timing { settled, back, datagrams_per_second } = run
                .finish()
                .and_then(|()| Stage::new(&mut run, seed)?.two_zones())
                .map_err(|failure| anyhow!(failure.what))?;
            print(format_args!(
                "  two zones and a bridge: settled after {} ms, complete {} ms after the repair, \
                 at most {datagrams_per_second} datagrams a second meanwhile",
                settled / MS,
                back / MS,
            ))?;
        }
    }
    Ok(())
}

fn missed_broadcasts(messages: u64) -> Result<()> {
    for (hosts, loss) in [(2, 0.0), (2, 0.3), (5, 0.3), (20, 0.3), (100, 0.3)] {
        report(&broadcasts::broadcast(hosts, loss, messages), |deliveries| deliveries.check())?;
    }
    Ok(())
}
