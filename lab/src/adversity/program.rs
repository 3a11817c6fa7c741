//! The command line, and the course of a run.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::bail;
use clap::Parser;
use indicatif::{ProgressBar, ProgressStyle};
use rayon::prelude::*;

use super::fleet::{self, Helper, Peer, System, interrupt};
use super::load::LoadGate;
use super::network::Backend;
use super::report;
use super::run::{End, NODES, Outcome, Run};
use super::scenario::{self, Scenario};
use super::soak;
use benches::command_line::command_line;

/// The time limits of an ordinary and of a long scenario.
const LONGEST: Duration = Duration::from_secs(700);
const LONGEST_LONG: Duration = Duration::from_secs(1200);
/// How often in a row `--discard-at-load` discards an outcome. The next one is kept.
const DISCARDS_MAX: usize = 4;

/// Tests real processes under faults: starts a cluster, breaks its nodes and its network, and
/// checks what the nodes report
///
/// Without --scenario, all scenarios except the long ones are played. --list describes each
/// scenario and its claims. Writes summary.md, claims.csv, figures.csv, verdicts.csv, charts (SVG)
/// and all lines of all processes (gzip) into --out.
///
/// No privileges are needed, but with them more is possible. As root, with the programs ip and nft,
/// each node gets its own network namespace. Then the kernel's packet filter cuts links and drops
/// datagrams, and a relay causes bursts, delays, duplicates and reordering, if /dev/net/tun exists.
/// Otherwise, and in quick runs and soaks, all nodes are on loopback and break their own links when
/// told to. The report says which way was used.
///
/// A scenario is skipped if something it needs is missing, and the report says so: disk-full needs
/// root, and those about clocks need the library libfaketime. cpu-quota uses control groups if it
/// may create them, which usually takes root; otherwise it stops and continues the nodes.
///
/// Exit status: 0 if all claims held, 1 if one did not or the run failed, 2 for bad arguments.
#[derive(Debug, Parser)]
#[command(name = "adversity", version)]
pub struct Arguments {
    /// Play only this scenario, even if it is a long one; may be repeated. See --list for the names
    #[arg(long = "scenario", value_name = "NAME")]
    scenarios: Vec<String>,

    /// Print all scenarios with their claims, and exit
    #[arg(long)]
    list: bool,

    /// Number of nodes, 3 to 500, for scenarios without a fixed number [default: 20; 5 with
    /// --quick; 60 for a zone]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(3..=500))]
    nodes: Option<u16>,

    /// Play each scenario this many times, each time with other random choices
    #[arg(long, value_name = "K", default_value_t = 1)]
    repeat: usize,

    /// Number the repetitions from this one on, to continue an earlier run with the same seed
    #[arg(long, value_name = "N", default_value_t = 1)]
    first_repeat: usize,

    /// Play so many scenarios at the same time, 1 to 32, each with nodes of its own. They start
    /// two seconds apart, and compete for the CPU, which delays all of them
    #[arg(
        long,
        value_name = "N",
        value_parser = clap::value_parser!(u8).range(1..=32),
        default_value_t = 1
    )]
    #[arg(conflicts_with = "soak")]
    at_once: u8,

    /// Start each scenario only when the machine's load average is below this, and two seconds
    /// after the previous one
    #[arg(long, value_name = "LOAD")]
    load_max: Option<f64>,

    /// If the load average reaches this during a scenario, discard the outcome and play it again,
    /// up to four times. An outcome in which our nodes failed is always kept
    #[arg(long, value_name = "LOAD", requires = "load_max")]
    discard_at_load: Option<f64>,

    /// Start and end the nodes of a cluster one after the other. Nodes that start at the same time
    /// have timers that fire together, and so compete for the CPU even on an idle machine
    #[arg(long)]
    stagger: bool,

    /// Play only six scenarios, shortened and with five nodes, all of them voters. Takes two and a
    /// half minutes, or under a minute with --at-once 6
    #[arg(long)]
    quick: bool,

    /// Also play the long scenarios
    #[arg(long)]
    long: bool,

    /// Compare with other systems: also play the scenarios with our economy profile, foca,
    /// chitchat, memberlist and serf
    ///
    /// Each of the other projects runs with its defaults, and tuned to detect failures within about
    /// a second. Serf cannot be tuned and runs with its fastest profile; it must be installed.
    /// Builds the agents of these projects first. Scenarios that break links need network
    /// namespaces for them.
    #[arg(long)]
    peers: bool,

    /// With --peers, play only the system with this label, such as "gossip" or "foca, tuned"; may
    /// be repeated. If no system has exactly this label, all whose labels begin with it are played.
    /// Systems start in the order given
    #[arg(long = "system", value_name = "LABEL", requires = "peers")]
    systems: Vec<String>,

    /// Use only network namespaces, and skip scenarios that cannot run there. Needs root, ip and
    /// nft, and for some scenarios /dev/net/tun
    #[arg(long)]
    netns: bool,

    /// Use only loopback, even if network namespaces are available
    #[arg(long, conflicts_with = "netns")]
    loopback: bool,

    /// Instead of scenarios, run nine nodes under random faults for this long, such as 90s, 30m or
    /// 8h [default without a value: 30m]
    #[arg(
        long,
        value_name = "DURATION",
        value_parser = duration,
        num_args = 0..=1,
        default_missing_value = "30m"
    )]
    #[arg(conflicts_with_all = ["scenarios", "quick", "peers"])]
    soak: Option<Duration>,

    /// Instead of scenarios, kill lease holders this many times in each case, and measure how soon
    /// the next one runs: with and without exit notices, and with `etcdctl lock` if etcd is on the
    /// PATH. Needs root, ip, nft, nsenter, setpriv and cgroup v2 [default without a value: 30]
    #[arg(
        long,
        value_name = "KILLS",
        value_parser = clap::value_parser!(u16).range(1..),
        num_args = 0..=1
    )]
    #[arg(
        default_missing_value = "30",
        conflicts_with_all = ["scenarios", "quick", "peers", "soak", "list", "loopback"]
    )]
    failover: Option<u16>,

    /// Play nothing, but draw the comparison chart of the report in DIR again, from its
    /// figures.csv
    #[arg(
        long,
        value_name = "DIR",
        conflicts_with_all = ["scenarios", "quick", "peers", "soak", "list"]
    )]
    redraw: Option<PathBuf>,

    /// Seed for the random choice of the nodes that are killed, stopped or cut off
    #[arg(long, value_name = "N", default_value_t = 1)]
    seed: u64,

    /// Directory to write the report to
    #[arg(long, value_name = "DIR", default_value = "adversity-report")]
    out: PathBuf,

    /// For internal use: run a helper process that causes trouble, or that nodes are compared with.
    #[arg(long, hide = true, value_parser = fleet::parse_helper)]
    helper: Option<Helper>,
}

/// Plays what the arguments ask for, and writes the report. Returns whether all claims held.
///
/// # Errors
///
/// A scenario does not exist, a program cannot be built, or the report cannot be written. Errors
/// within a scenario are part of the report.
pub fn run(arguments: &Arguments) -> anyhow::Result<bool> {
    if let Some(helper) = &arguments.helper {
        return fleet::run_helper(helper.clone()).map(|()| true);
    }
    if let Some(report) = &arguments.redraw {
        return report::redraw(report).map(|()| true);
    }
    if let Some(kills) = arguments.failover {
        let nodes = arguments.nodes.map_or(NODES, usize::from);
        return super::failover::run(nodes, kills.into(), &arguments.out).map(|()| true);
    }
    let scenarios = choose(arguments)?;
    if arguments.list {
        print!("{}", list(&scenarios));
        return Ok(true);
    }
    let systems = systems(arguments)?;
    let long = scenarios.iter().any(|scenario| scenario.long);
    let run = Run {
        nodes: arguments.nodes.map(usize::from),
        quick: arguments.quick,
        stagger: arguments.stagger,
        backends: backends(arguments),
        seed: arguments.seed,
        longest: match arguments.soak {
            Some(length) => length + soak::MARGIN,
            None if long => LONGEST_LONG,
            None => LONGEST,
        },
    };
    println!("seed {}; {}", run.seed, run.network());
    interrupt::listen()?;
    let outcomes = play_all(arguments, &run, &scenarios, &systems)?;
    let context = report::Context {
        command: command_line(
            "--manifest-path lab/Cargo.toml --bin adversity",
            std::env::args().skip(1),
        ),
        seed: run.seed,
        network: run.network(),
    };
    report::summary(&outcomes, &context, &arguments.out)?;
    let failures = outcomes.iter().filter(|outcome| outcome.is_failure()).count();
    println!("{} of {} failed; written to {}", failures, outcomes.len(), arguments.out.display());
    Ok(failures == 0 && !interrupt::happened())
}

/// The number of a repetition, a scenario and the system that plays it.
type Part<'a> = (usize, &'a Scenario, System);

/// Plays every scenario with every system. Returns the outcomes of those that were played to the
/// end.
fn play_all(
    arguments: &Arguments,
    run: &Run,
    scenarios: &[Scenario],
    systems: &[System],
) -> anyhow::Result<Vec<Outcome>> {
    // All systems play a scenario one after the other, so that they find the machine in about the
    // same state.
    let mut parts = Vec::new();
    for repeat in (arguments.first_repeat..).take(arguments.repeat) {
        for scenario in scenarios {
            let settings = systems.iter().flat_map(scenario.settings);
            parts.extend(settings.map(|system| (repeat, scenario, system)));
        }
    }
    let progress = progress_bar(parts.len() as u64);
    let gate = LoadGate::new(arguments.load_max, arguments.at_once);
    let play = |&(repeat, scenario, ref system): &Part<'_>| -> anyhow::Result<Option<Outcome>> {
        let mut discards = 0;
        let outcome = loop {
            if let Some(gate) = &gate {
                gate.pass()?;
            }
            if interrupt::happened() {
                return Ok(None);
            }
            progress.set_prefix(format!("{} ({})", scenario.name, system.label));
            let outcome = run.play(scenario, system, repeat, &progress);
            // An interrupted scenario has no result, but those before it do.
            if interrupt::happened() {
                return Ok(None);
            }
            let discard =
                arguments.discard_at_load.is_some_and(|load| outcome.is_discarded_at(load));
            if !discard || discards == DISCARDS_MAX {
                break outcome;
            }
            discards += 1;
            progress.suspend(|| print!("discarded for high load: {}", line(&outcome)));
        };
        progress.suspend(|| print!("{}", line(&outcome)));
        // Write the details at once, so that an interrupted run keeps its results.
        report::details(&outcome, &arguments.out)?;
        progress.inc(1);
        Ok(Some(outcome))
    };
    let players = rayon::ThreadPoolBuilder::new().num_threads(arguments.at_once.into()).build()?;
    // The bridge hands out the parts in their order, but returns the outcomes in any.
    let numbered = parts.iter().enumerate().par_bridge();
    let outcomes: anyhow::Result<BTreeMap<usize, Option<Outcome>>> =
        players.install(|| numbered.map(|(number, part)| Ok((number, play(part)?))).collect());
    progress.finish_and_clear();
    if interrupt::happened() {
        println!("interrupted");
    }
    Ok(outcomes?.into_values().flatten().collect())
}

/// The lines printed on the terminal for one outcome.
fn line(outcome: &Outcome) -> String {
    let head = format!("{:<21} {:<20}", outcome.scenario.name, outcome.system);
    let network = outcome.backend.word();
    match &outcome.end {
        End::Skipped(why) => format!("{head} skipped: {why}\n"),
        End::Failed(why) => format!("{head} FAILED: {why}\n"),
        End::Played { judgements, .. } => {
            let (seconds, machine) = (outcome.seconds, outcome.machine());
            let mut text = format!("{head} {seconds:.0} s, {machine}; {network}\n");
            for (claim, judgement) in judgements {
                let (word, measured) = judgement.words();
                text += &format!("    {word:<10} {}: {measured}\n", claim.text());
            }
            text
        }
    }
}

fn choose(arguments: &Arguments) -> anyhow::Result<Vec<Scenario>> {
    if arguments.soak.is_some() {
        return Ok(vec![soak::scenario()]);
    }
    let all = scenario::all();
    if arguments.scenarios.is_empty() {
        let wanted = |s: &Scenario| {
            arguments.list || (!arguments.quick || s.quick) && (!s.long || arguments.long)
        };
        return Ok(all.into_iter().filter(wanted).collect());
    }
    let mut chosen = Vec::new();
    for name in &arguments.scenarios {
        match all.iter().find(|scenario| scenario.name == name) {
            Some(scenario) => chosen.push(scenario.clone()),
            None => {
                let known: Vec<&str> = all.iter().map(|scenario| scenario.name).collect();
                bail!("--scenario: none is named `{name}`; choose from {}", known.join(", "));
            }
        }
    }
    Ok(chosen)
}

fn systems(arguments: &Arguments) -> anyhow::Result<Vec<System>> {
    let mut systems = vec![System::ours(fleet::find_node()?)?];
    if arguments.peers {
        systems.push(systems[0].in_economy());
        systems.extend(fleet::PEERS.iter().flat_map(System::of_peer));
    }
    let labels: Vec<String> = systems.iter().map(|system| system.label.clone()).collect();
    for wanted in &arguments.systems {
        if !labels.iter().any(|label| label.starts_with(wanted.as_str())) {
            bail!("--system: none begins with `{wanted}`; choose from {}", labels.join("; "));
        }
    }
    systems.retain(|system| is_wanted(&system.label, &arguments.systems, &labels));
    let place = |system: &System| {
        arguments.systems.iter().position(|wanted| system.label.starts_with(wanted))
    };
    systems.sort_by_key(place);
    let wanted = |peer: &Peer| systems.iter().any(|system| system.peer() == Some(peer));
    // Systems that cannot run here are skipped later, and the report says why.
    for peer in fleet::PEERS.iter().filter(|peer| wanted(peer) && peer.obstacle().is_none()) {
        fleet::build_agent(peer)?;
    }
    Ok(systems)
}

/// Whether a system is among those asked for: the one with exactly this label, or all whose labels
/// begin with it. If none is asked for, all are.
fn is_wanted(label: &str, wanted: &[String], labels: &[String]) -> bool {
    wanted.is_empty()
        || wanted.iter().any(|wanted| {
            if labels.contains(wanted) {
                label == wanted
            } else {
                label.starts_with(wanted.as_str())
            }
        })
}

/// The kinds of network to use. Each scenario takes the first that can cause its faults.
fn backends(arguments: &Arguments) -> Vec<Backend> {
    let whole = arguments.loopback || arguments.quick || arguments.soak.is_some();
    match (arguments.netns, Backend::namespaces_available()) {
        (true, Ok(())) => in_namespaces(),
        (true, Err(why)) => {
            eprintln!("--netns: {why}; going on without");
            vec![Backend::Emulator]
        }
        (false, Ok(())) if !whole => [in_namespaces(), vec![Backend::Emulator]].concat(),
        (false, _) => vec![Backend::Emulator],
    }
}

/// Network namespaces, and a relay for what the packet filter cannot do, if one can run here.
fn in_namespaces() -> Vec<Backend> {
    match Backend::relay_available() {
        Ok(()) => vec![Backend::Namespaces, Backend::Relay],
        Err(why) => {
            eprintln!("no relay between network namespaces: {why}; going on without");
            vec![Backend::Namespaces]
        }
    }
}

fn list(scenarios: &[Scenario]) -> String {
    let mut text = String::new();
    for scenario in scenarios {
        let tags = [
            (scenario.quick, "quick"),
            (scenario.long, "long: only when named, or with --long"),
            (!scenario.contested, "without the usual contest for a lease"),
        ];
        let tags: Vec<&str> = tags.iter().filter(|(has, _)| *has).map(|(_, tag)| *tag).collect();
        let tags = if tags.is_empty() { String::new() } else { format!(" ({})", tags.join(", ")) };
        text += &format!("{}{tags}: {}\n", scenario.name, scenario.about);
        for claim in &scenario.claims {
            text += &format!("    {}\n", claim.text());
        }
    }
    text += "in all of them:\n";
    for claim in super::claim::Claim::always() {
        text += &format!("    {}\n", claim.text());
    }
    text
}

fn duration(text: &str) -> Result<Duration, String> {
    // The limit of one week keeps the arithmetic far from overflow.
    let range = Duration::from_secs(1)..=Duration::from_hours(7 * 24);
    humantime::parse_duration(text).ok().filter(|length| range.contains(length)).ok_or_else(|| {
        format!("`{text}` is not a time from 1s to a week: write for instance 90s, 30m or 8h")
    })
}

/// A progress bar on standard error. Invisible if that is not a terminal.
fn progress_bar(steps: u64) -> ProgressBar {
    let bar = ProgressBar::new(steps);
    if let Ok(style) =
        ProgressStyle::with_template("{bar:20} {pos}/{len} {elapsed} {prefix}: {msg}")
    {
        bar.set_style(style);
    }
    bar.tick();
    bar
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::CommandFactory as _;

    fn parsed(more: &[&str]) -> Arguments {
        Arguments::try_parse_from(["adversity"].iter().chain(more)).unwrap()
    }

    #[test]
    fn arguments_are_well_formed_and_refused_with_advice() {
        Arguments::command().debug_assert();
        assert_eq!(duration("30m"), Ok(Duration::from_mins(30)));
        for text in ["30", "m", "3 moons", "8 days", "0s", "9999999h"] {
            assert!(duration(text).unwrap_err().contains("write for instance"), "{text}");
        }
        let error = choose(&parsed(&["--scenario", "meteor"])).unwrap_err().to_string();
        assert!(
            error.starts_with("--scenario: none is named `meteor`; choose from crash, dark"),
            "{error}"
        );
    }

    #[test]
    fn a_whole_label_is_one_system_and_its_beginning_all_that_have_it() {
        let labels =
            ["gossip", "gossip, economy", "foca, tuned", "foca, default"].map(String::from);
        for (wanted, expected) in [
            (&[][..], &[0, 1, 2, 3][..]),
            (&["gossip"], &[0]),
            (&["foca"], &[2, 3]),
            (&["gossip, e", "foca, tuned"], &[1, 2]),
        ] {
            let wanted: Vec<String> = wanted.iter().map(|wanted| (*wanted).to_owned()).collect();
            let chosen: Vec<usize> =
                (0..labels.len()).filter(|at| is_wanted(&labels[*at], &wanted, &labels)).collect();
            assert_eq!(chosen, expected, "{wanted:?}");
        }
    }

    #[test]
    fn long_scenarios_run_only_when_asked_for() {
        let names = |more: &[&str]| -> Vec<&str> {
            choose(&parsed(more)).unwrap().iter().map(|scenario| scenario.name).collect()
        };
        assert!(!names(&[]).contains(&"partition-10min"));
        assert!(names(&["--long"]).contains(&"partition-10min"));
        assert_eq!(names(&["--scenario", "partition-10min"]), ["partition-10min"]);
        assert_eq!(names(&["--soak", "1h"]), ["soak"]);
        assert_eq!(names(&["--soak", "--netns"]), ["soak"]);
        assert_eq!(parsed(&["--soak"]).soak, Some(Duration::from_mins(30)));
        assert_eq!(names(&["--quick"]).len(), 6);
    }

    #[test]
    fn the_list_says_what_is_claimed() {
        let text = list(&scenario::all());
        assert!(
            text.contains("crash (quick): SIGKILL")
                && text.contains("    no node suspects a node that leaves")
                && text.contains("idle-50 (without the usual contest for a lease): ")
        );
    }
}
