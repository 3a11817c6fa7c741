//! An agent without clients uses no CPU beyond its member's.

use std::fs;
use std::io::{BufRead as _, BufReader};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use crate::agents::Agent;

/// How often the threads around the member have slept and woken up. The member's own is called
/// `gossip`.
fn wakeups(agent: &Agent) -> u64 {
    let threads = fs::read_dir(format!("/proc/{}/task", agent.pid())).expect("the process runs");
    let others = threads.map(|thread| thread.expect("readable").path()).filter(|thread| {
        fs::read_to_string(thread.join("comm")).is_ok_and(|name| !name.starts_with("gossip\n"))
    });
    let switches = |status: String| {
        let line = status.lines().find_map(|line| line.strip_prefix("voluntary_ctxt_switches:"))?;
        line.trim().parse::<u64>().ok()
    };
    others.filter_map(|thread| switches(fs::read_to_string(thread.join("status")).ok()?)).sum()
}

#[test]
fn an_idle_agent_has_no_timer_of_its_own() {
    let [n1, n2, n3] = Agent::three();
    for agent in [&n1, &n2, &n3] {
        assert!(wakeups(agent) > 0, "it has just answered");
    }
    let heard = || n1.get("/v1/counters")["heartbeats"].as_u64().expect("a number");
    let before = heard();
    // Idle connections are closed, and clocks are compared, in the first seconds.
    let quiet = (0..30).any(|_| {
        let before = wakeups(&n1);
        std::thread::sleep(Duration::from_secs(1));
        wakeups(&n1) == before
    });
    assert!(quiet, "something wakes the agent up each second");
    assert!(heard() > before + 10, "meanwhile the member has worked");
}

/// Members without an agent around them: the `node` program. They are killed when this is dropped.
struct Nodes(Vec<Child>);

impl Nodes {
    fn start(disks: &Path) -> Self {
        let program = Path::new(env!("CARGO_BIN_EXE_gossipd")).with_file_name("examples/node");
        assert!(
            program.exists(),
            "build it first, with the same profile: cargo build --example node"
        );
        let (mut nodes, mut seed) = (Self(Vec::new()), String::new());
        for name in ["n1", "n2", "n3"] {
            let mut node = Command::new(&program);
            node.args([
                "--cluster",
                "idle",
                "--name",
                name,
                "--bind",
                "127.0.0.1:0",
                "--voters",
                "n1,n2,n3",
            ]);
            node.arg("--data").arg(disks.join(name)).stdin(Stdio::null()).stdout(Stdio::piped());
            if !seed.is_empty() {
                node.args(["--seed", &seed]);
            }
            let mut node = node.spawn().expect("the program can be started");
            let mut first = String::new();
            // An idle node says so little that the pipe has room for the rest.
            BufReader::new(node.stdout.as_mut().expect("it is piped"))
                .read_line(&mut first)
                .expect("its first line");
            let first: serde_json::Value = serde_json::from_str(&first).expect("JSON");
            seed = first["addr"].as_str().expect("an address").to_owned();
            nodes.0.push(node);
        }
        nodes
    }
}

impl Drop for Nodes {
    fn drop(&mut self) {
        for node in &mut self.0 {
            // It may have ended by itself.
            _ = node.kill();
            _ = node.wait();
        }
    }
}

/// The CPU time of all threads of some processes, in nanoseconds.
fn work(pids: &[u32]) -> f64 {
    let threads =
        pids.iter().flat_map(|pid| fs::read_dir(format!("/proc/{pid}/task")).expect("it runs"));
    let time = |thread: fs::DirEntry| {
        let text = fs::read_to_string(thread.path().join("schedstat")).ok()?;
        text.split(' ').next()?.parse::<f64>().ok()
    };
    threads.filter_map(|thread| time(thread.ok()?)).sum()
}

/// The memory of a process, in megabytes.
fn memory(pid: u32) -> f64 {
    let status = fs::read_to_string(format!("/proc/{pid}/status")).expect("it runs");
    let line =
        status.lines().find_map(|line| line.strip_prefix("VmRSS:")).expect("the kernel counts it");
    line.trim().trim_end_matches(" kB").parse::<f64>().expect("a number") / 1024.0
}

#[test]
#[ignore = "it measures for a minute, and needs the `node` program beside it"]
fn an_idle_agent_costs_what_its_member_costs() {
    let disks = tempfile::tempdir().expect("a directory");
    let (agents, nodes) = (Agent::three(), Nodes::start(disks.path()));
    let agents: Vec<u32> = agents.iter().map(Agent::pid).collect();
    let nodes: Vec<u32> = nodes.0.iter().map(Child::id).collect();
    std::thread::sleep(Duration::from_secs(5));
    let mut ratios: Vec<f64> = Vec::new();
    for _ in 0..10 {
        let before = (work(&agents), work(&nodes));
        std::thread::sleep(Duration::from_secs(6));
        ratios.push((work(&agents) - before.0) / (work(&nodes) - before.1));
    }
    ratios.sort_by(f64::total_cmp);
    let median = (ratios[4] + ratios[5]) / 2.0;
    let more = memory(agents[0]) - memory(nodes[0]);
    println!("CPU time: {median:.2} times that of the `node` program; {more:.1} MB more memory");
    assert!(median < 1.05, "{ratios:?}");
    assert!(more < 3.0);
}
