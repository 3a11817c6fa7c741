//! Measures what an idle node costs: the CPU time of clusters of the `node` example, beside a bare loop.

use std::fmt;
use std::fs;
use std::io::Read;
use std::net::{Ipv4Addr, SocketAddr};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::thread;
use std::time::{Duration, Instant};

use anyhow::Context as _;
use benches::cost::bare_loop;
use clap::Parser;

/// The distance between the first ports of two clusters.
const PORTS: u16 = 100;
/// How many intervals nodes may take to find each other and to become calm, before the measurement begins.
const SETTLE: u32 = 50;

/// Measures what an idle node costs: runs a cluster of each given program and one of bare loops at the same time, and compares
/// their CPU times
///
/// A bare loop sends and receives as many datagrams with tokio, and does nothing with them. How closely datagrams arrive together
/// depends on when each process happened to start, so every round starts new clusters. Linux only: it reads /proc.
#[derive(Debug, Parser)]
#[command(name = "idle")]
struct Arguments {
    /// Paths of builds of the `node` example to compare. Ratios are relative to the first
    #[arg(required_unless_present = "bare")]
    programs: Vec<PathBuf>,
    /// Number of processes in each cluster, 2 to 99
    #[arg(long, default_value_t = 20, value_parser = clap::value_parser!(u16).range(2..100))]
    nodes: u16,
    /// Length of the measurement in each round, in seconds
    #[arg(long, default_value_t = 30)]
    seconds: u64,
    /// Number of rounds. Each starts new clusters; more rounds give steadier figures
    #[arg(long, default_value_t = 4)]
    rounds: u32,
    /// First UDP port of the first cluster. Each cluster uses the next 100 ports
    #[arg(long, default_value_t = 30_000)]
    port: u16,
    /// Number of others that each bare loop exchanges heartbeats with, an even number. For a fair comparison, use the number of
    /// neighbours of a node, nine on average among twenty nodes. The default means all others
    #[arg(long, default_value_t = 100)]
    partners: u16,
    /// Number of nodes in each cluster that vote
    #[arg(long, default_value_t = 0, value_parser = clap::value_parser!(u16).range(0..10))]
    voters: u16,
    /// Run the nodes in the economy profile. The bare loops stay as they are
    #[arg(long)]
    economy: bool,
    /// Run as a bare loop on this port, among --nodes others from --port on
    #[arg(long, hide = true)]
    bare: Option<u16>,
}

impl Arguments {
    fn interval_ms(&self) -> u64 {
        if self.economy { 800 } else { 100 }
    }
}

fn main() -> anyhow::Result<()> {
    let arguments = Arguments::parse();
    if let Some(port) = arguments.bare {
        return bare(port, &arguments);
    }
    let Arguments { voters, nodes, .. } = arguments;
    anyhow::ensure!(voters <= nodes, "--voters {voters} is more than --nodes {nodes}");
    let own = std::env::current_exe().context("this program's own path")?;
    let programs = arguments.programs.iter().map(|path| (path.clone(), false)).chain([(own, true)]);
    let mut contenders: Vec<Contender> = programs.map(Contender::new).collect();
    for round in 0..arguments.rounds {
        measure(&arguments, &mut contenders, round as usize)?;
    }
    let base = contenders[0].total().cpu;
    println!(
        "\nall {} rounds of {} s, {} processes each:",
        arguments.rounds, arguments.seconds, arguments.nodes
    );
    for contender in &contenders {
        let sum = contender.total();
        println!("{} ratio {:.3}  {}", sum.over(arguments.rounds), sum.cpu / base, contender.name());
    }
    Ok(())
}

/// Runs one round: starts all clusters, in another order each time, lets them settle, and reads their usage twice.
fn measure(arguments: &Arguments, contenders: &mut [Contender], round: usize) -> anyhow::Result<()> {
    let count = contenders.len();
    let order = (0..count).map(|at| (at + round) % count);
    let mut clusters = Vec::new();
    for at in order {
        let port = arguments.port + PORTS * at as u16;
        clusters.push((at, Cluster::start(&contenders[at], port, arguments)?));
    }
    thread::sleep(SETTLE * Duration::from_millis(arguments.interval_ms()));
    let began = Instant::now();
    let before = clusters.iter().map(|(_, c)| c.usage()).collect::<anyhow::Result<Vec<_>>>()?;
    thread::sleep(Duration::from_secs(arguments.seconds));
    let lasted = began.elapsed().as_secs_f64();
    for ((at, cluster), before) in clusters.iter().zip(before) {
        let usage = cluster.usage()?.since(before).over_time(lasted * f64::from(arguments.nodes));
        contenders[*at].rounds.push(usage);
    }
    let load = fs::read_to_string("/proc/loadavg").unwrap_or_default();
    let said: Vec<String> = contenders.iter().filter_map(|c| c.rounds.last()).map(Usage::to_string).collect();
    println!("round {round}, load {}: {}", load.split(' ').next().unwrap_or_default(), said.join(" |"));
    Ok(())
}

/// A program, and what it cost in each round.
struct Contender {
    program: PathBuf,
    bare: bool,
    rounds: Vec<Usage>,
}

impl Contender {
    fn new((program, bare): (PathBuf, bool)) -> Self {
        Self { program, bare, rounds: Vec::new() }
    }

    fn name(&self) -> String {
        if self.bare { "bare loop".to_owned() } else { self.program.display().to_string() }
    }

    fn total(&self) -> Usage {
        let sum = |of: fn(&Usage) -> f64| self.rounds.iter().map(of).sum();
        Usage { cpu: sum(|u| u.cpu), wakeups: sum(|u| u.wakeups) }
    }
}

/// The processes of a cluster, and the folder for its voters' state. Dropping it ends them.
struct Cluster(Vec<Child>, tempfile::TempDir);

impl Cluster {
    fn start(contender: &Contender, first: u16, arguments: &Arguments) -> anyhow::Result<Self> {
        let mut cluster = Self(Vec::new(), tempfile::tempdir().context("cannot make a temporary folder")?);
        let voters: Vec<String> = (0..arguments.voters).map(|number| format!("n{number}")).collect();
        let interval = format!("{}ms", arguments.interval_ms());
        for number in 0..arguments.nodes {
            let addr = |port| SocketAddr::from((Ipv4Addr::LOCALHOST, port)).to_string();
            let (own, seed) = (first + number, addr(first));
            let mut command = Command::new(&contender.program);
            if contender.bare {
                command.args(["--bare", &own.to_string(), "--port", &first.to_string()]);
                command.args(["--nodes", &arguments.nodes.to_string()]);
                command.args(["--partners", &arguments.partners.to_string()]);
            } else {
                command.args(["--cluster", &format!("idle-{first}"), "--name", &format!("n{number}")]);
                command.args(["--bind", &addr(own), "--interval", &interval, "--exit-with-parent"]);
                command.args(arguments.economy.then_some("--economy"));
                if let Some(name) = voters.get(usize::from(number)) {
                    command.args(["--voters", &voters.join(","), "--data"]).arg(cluster.1.path().join(name));
                }
                command.args(["--seed", &seed].iter().take(if number == 0 { 0 } else { 2 }));
            }
            let child = command.stdin(Stdio::piped()).stdout(Stdio::null()).spawn();
            cluster.0.push(child.with_context(|| format!("cannot start {}", contender.program.display()))?);
        }
        Ok(cluster)
    }

    fn usage(&self) -> anyhow::Result<Usage> {
        self.0.iter().map(|child| Usage::of(child.id())).try_fold(Usage::default(), |sum, usage| {
            let usage = usage?;
            Ok(Usage { cpu: sum.cpu + usage.cpu, wakeups: sum.wakeups + usage.wakeups })
        })
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        for child in &mut self.0 {
            // An error here means that the process has already ended.
            _ = child.kill();
            _ = child.wait();
        }
    }
}

/// CPU seconds, and how often threads got a CPU.
#[derive(Debug, Clone, Copy, Default)]
struct Usage {
    cpu: f64,
    wakeups: f64,
}

impl Usage {
    fn of(pid: u32) -> anyhow::Result<Self> {
        let unreadable = || format!("cannot read /proc/{pid}/task/*/schedstat: has the process ended?");
        let mut sum = Self::default();
        for thread in fs::read_dir(format!("/proc/{pid}/task")).with_context(unreadable)? {
            let text = fs::read_to_string(thread?.path().join("schedstat")).with_context(unreadable)?;
            // Nanoseconds on a CPU, nanoseconds of waiting for one, and how often it got one.
            let field = |at| text.split_whitespace().nth(at)?.parse::<f64>().ok();
            sum.cpu += field(0).with_context(unreadable)? / 1e9;
            sum.wakeups += field(2).with_context(unreadable)?;
        }
        Ok(sum)
    }

    fn since(self, before: Self) -> Self {
        Self { cpu: self.cpu - before.cpu, wakeups: self.wakeups - before.wakeups }
    }

    fn over_time(self, seconds: f64) -> Self {
        Self { cpu: self.cpu / seconds, wakeups: self.wakeups / seconds }
    }

    fn over(self, rounds: u32) -> Self {
        self.over_time(f64::from(rounds))
    }
}

impl fmt::Display for Usage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:6.3} % {:4.0} wake-ups/s", 100.0 * self.cpu, self.wakeups)
    }
}

/// Runs as a bare loop until standard input ends. Its partners are those with the nearest ports on both sides.
fn bare(port: u16, arguments: &Arguments) -> anyhow::Result<()> {
    thread::spawn(|| {
        _ = std::io::stdin().read(&mut [0]);
        std::process::exit(0);
    });
    let addr = |port| SocketAddr::from((Ipv4Addr::LOCALHOST, port));
    let (first, count) = (arguments.port, arguments.nodes);
    let is_partner = |&to: &u16| {
        let apart = to.abs_diff(port);
        to != port && apart.min(count.saturating_sub(apart)) <= arguments.partners / 2
    };
    let others: Vec<SocketAddr> = (first..first + count).filter(is_partner).map(addr).collect();
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    match runtime.block_on(bare_loop::exchange(addr(port), &others))? {}
}
