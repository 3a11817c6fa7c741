//! Measures what an idle node costs: the CPU time of clusters of the `node` example, beside a bare
//! loop.

use std::fmt;
use std::fs;
use std::io::{Read as _, Write as _};
use std::net::{Ipv4Addr, SocketAddr};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::thread;
use std::time::{Duration, Instant};

use anyhow::Context as _;
use clap::Parser;
use lab::cost::bare_loop;
use serde_json::Value;

/// The distance between the first ports of two clusters.
const PORTS: u16 = 100;
/// How many intervals nodes may take to find each other and to become calm, before the measurement
/// begins.
const SETTLE: u32 = 50;
/// How long a node may take to print its counters.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(5);

/// Measures what an idle node costs: runs a cluster of each given program and one of bare loops at
/// the same time, and compares their CPU times and their traffic
///
/// A bare loop sends and receives as many datagrams with tokio, and does nothing with them. How
/// closely datagrams arrive together depends on when each process happened to start, so every round
/// starts new clusters. Linux only: it reads /proc.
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
    #[arg(long, default_value_t = 4, value_parser = clap::value_parser!(u32).range(1..))]
    rounds: u32,
    /// First UDP port of the first cluster. Each cluster uses the next 100 ports
    #[arg(long, default_value_t = 30_000)]
    port: u16,
    /// Number of others that each bare loop exchanges heartbeats with, an even number. For a fair
    /// comparison, use the number of neighbours of a node, nine on average among twenty nodes. The
    /// default means all others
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
    println!(
        "\nall {} rounds of {} s, {nodes} processes each:\n",
        arguments.rounds, arguments.seconds
    );
    print_table(&contenders);
    Ok(())
}

/// Prints the means over all rounds as a Markdown table.
fn print_table(contenders: &[Contender]) {
    println!("| program | CPU | ratio | wake-ups/s | payload | ratio | datagrams/s |");
    println!("| --- | --- | --- | --- | --- | --- | --- |");
    let base = contenders[0].mean();
    for contender in contenders {
        let Usage { cpu, wakeups, bytes, datagrams } = contender.mean();
        let traffic = match contender.bare {
            true => " |  | ".to_owned(),
            false => {
                format!("{:.2} kB/s | {:.2} | {datagrams:.1}", bytes / 1e3, bytes / base.bytes)
            }
        };
        let (name, percent, ratio) = (contender.name(), 100.0 * cpu, cpu / base.cpu);
        println!("| {name} | {percent:.3} % | {ratio:.2} | {wakeups:.0} | {traffic} |");
    }
}

/// Runs one round: starts all clusters, in another order each time, lets them settle, and reads
/// their usage twice.
fn measure(
    arguments: &Arguments,
    contenders: &mut [Contender],
    round: usize,
) -> anyhow::Result<()> {
    let count = contenders.len();
    let order = (0..count).map(|at| (at + round) % count);
    let mut clusters = Vec::new();
    for at in order {
        let port = arguments.port + PORTS * at as u16;
        clusters.push((at, Cluster::start(&contenders[at], port, arguments)?));
    }
    thread::sleep(SETTLE * Duration::from_millis(arguments.interval_ms()));
    let began = Instant::now();
    let before = clusters.iter_mut().map(|(_, c)| c.usage()).collect::<anyhow::Result<Vec<_>>>()?;
    thread::sleep(Duration::from_secs(arguments.seconds).saturating_sub(began.elapsed()));
    let lasted = began.elapsed().as_secs_f64();
    for ((at, cluster), before) in clusters.iter_mut().zip(before) {
        let usage = cluster.usage()?.since(before).over_time(lasted * f64::from(arguments.nodes));
        contenders[*at].rounds.push(usage);
    }
    let load = fs::read_to_string("/proc/loadavg").unwrap_or_default();
    let said: Vec<String> =
        contenders.iter().filter_map(|c| c.rounds.last()).map(Usage::to_string).collect();
    println!(
        "round {round}, load {}: {}",
        load.split(' ').next().unwrap_or_default(),
        said.join(" |")
    );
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

    fn mean(&self) -> Usage {
        let sum = self.rounds.iter().fold(Usage::default(), |sum, round| sum.plus(*round));
        sum.over_time(self.rounds.len() as f64)
    }
}

/// The processes of a cluster, and the folder for its voters' state. Dropping it ends them.
struct Cluster {
    children: Vec<Child>,
    /// The files that the nodes print to, in the order of `children`. Bare loops have none.
    outputs: Vec<PathBuf>,
    folder: tempfile::TempDir,
}

impl Cluster {
    fn start(contender: &Contender, first: u16, arguments: &Arguments) -> anyhow::Result<Self> {
        let folder = tempfile::tempdir().context("cannot make a temporary folder")?;
        let mut cluster = Self { children: Vec::new(), outputs: Vec::new(), folder };
        let voters: Vec<String> =
            (0..arguments.voters).map(|number| format!("n{number}")).collect();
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
                command.args([
                    "--cluster",
                    &format!("idle-{first}"),
                    "--name",
                    &format!("n{number}"),
                ]);
                command.args(["--bind", &addr(own), "--interval", &interval, "--exit-with-parent"]);
                command.args(arguments.economy.then_some("--economy"));
                if let Some(name) = voters.get(usize::from(number)) {
                    command
                        .args(["--voters", &voters.join(","), "--data"])
                        .arg(cluster.folder.path().join(name));
                }
                command.args(["--seed", &seed].iter().take(if number == 0 { 0 } else { 2 }));
                let output = cluster.folder.path().join(format!("n{number}.jsonl"));
                command.stdout(
                    fs::File::create(&output).context("cannot make a file for a node's output")?,
                );
                cluster.outputs.push(output);
            }
            let child = command.stdin(Stdio::piped()).spawn();
            cluster.children.push(
                child.with_context(|| format!("cannot start {}", contender.program.display()))?,
            );
        }
        Ok(cluster)
    }

    fn usage(&mut self) -> anyhow::Result<Usage> {
        let mut sum = Usage::default();
        for (number, child) in self.children.iter_mut().enumerate() {
            sum = sum.plus(Usage::of(child.id())?);
            if let Some(output) = self.outputs.get(number) {
                sum = sum.plus(traffic(child, output)?);
            }
        }
        Ok(sum)
    }
}

/// Asks a node for what it has sent so far.
fn traffic(node: &mut Child, output: &Path) -> anyhow::Result<Usage> {
    let (earlier, asked) = (fs::read(output)?.len(), Instant::now());
    node.stdin
        .as_mut()
        .context("a node has no input")?
        .write_all(b"counters\n")
        .context("a node has ended")?;
    while asked.elapsed() < ANSWER_TIMEOUT {
        thread::sleep(Duration::from_millis(1));
        let text = fs::read(output)?;
        let lines = text[earlier..].split(|byte| *byte == b'\n');
        let mut lines = lines.filter_map(|line| serde_json::from_slice::<Value>(line).ok());
        let sent = lines.find_map(|line| line["sent_bytes"].as_f64().zip(line["sent"].as_f64()));
        if let Some((bytes, datagrams)) = sent {
            return Ok(Usage { bytes, datagrams, ..Usage::default() });
        }
    }
    anyhow::bail!("a node has not printed its counters within {ANSWER_TIMEOUT:?}")
}

impl Drop for Cluster {
    fn drop(&mut self) {
        for child in &mut self.children {
            // An error here means that the process has already ended.
            _ = child.kill();
            _ = child.wait();
        }
    }
}

/// CPU seconds, how often threads got a CPU, and what was sent, without headers.
#[derive(Debug, Clone, Copy, Default)]
struct Usage {
    cpu: f64,
    wakeups: f64,
    bytes: f64,
    datagrams: f64,
}

impl Usage {
    fn of(pid: u32) -> anyhow::Result<Self> {
        let unreadable =
            || format!("cannot read /proc/{pid}/task/*/schedstat: has the process ended?");
        let mut sum = Self::default();
        for thread in fs::read_dir(format!("/proc/{pid}/task")).with_context(unreadable)? {
            let text =
                fs::read_to_string(thread?.path().join("schedstat")).with_context(unreadable)?;
            // Nanoseconds on a CPU, nanoseconds of waiting for one, and how often it got one.
            let field = |at| text.split_whitespace().nth(at)?.parse::<f64>().ok();
            sum.cpu += field(0).with_context(unreadable)? / 1e9;
            sum.wakeups += field(2).with_context(unreadable)?;
        }
        Ok(sum)
    }

    fn zip(self, other: Self, combine: impl Fn(f64, f64) -> f64) -> Self {
        Self {
            cpu: combine(self.cpu, other.cpu),
            wakeups: combine(self.wakeups, other.wakeups),
            bytes: combine(self.bytes, other.bytes),
            datagrams: combine(self.datagrams, other.datagrams),
        }
    }

    fn plus(self, other: Self) -> Self {
        self.zip(other, |own, other| own + other)
    }

    fn since(self, before: Self) -> Self {
        self.zip(before, |now, before| now - before)
    }

    fn over_time(self, seconds: f64) -> Self {
        self.zip(self, |total, _| total / seconds)
    }
}

impl fmt::Display for Usage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:6.3} % {:4.0} wake-ups/s", 100.0 * self.cpu, self.wakeups)
    }
}

/// Runs as a bare loop until standard input ends. Its partners are those with the nearest ports on
/// both sides.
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
