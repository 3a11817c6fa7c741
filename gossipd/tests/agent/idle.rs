//! An agent without clients uses no CPU beyond its member's.

use std::fs;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use fleet::Fleet;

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

/// Members without an agent around them: the `node` program.
fn start_nodes(disks: &Path) -> Fleet {
    let program = Path::new(env!("CARGO_BIN_EXE_gossipd")).with_file_name("examples/node");
    assert!(program.exists(), "build it first, with the same profile: cargo build --example node");
    let (mut nodes, addrs) = (Fleet::new(3), fleet::free_addrs(3).expect("free ports"));
    for (place, name) in ["n1", "n2", "n3"].into_iter().enumerate() {
        let mut node = Command::new(&program);
        node.args(["--cluster", "idle", "--exit-with-parent", "--voters", "n1,n2,n3"]);
        node.args(["--name", name, "--bind", &addrs[place].to_string()]);
        node.args(["--seed", &addrs[0].to_string()]).arg("--data").arg(disks.join(name));
        nodes.start(place, node).expect("the program can be started");
    }
    nodes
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
#[ignore = "measures for a minute: .ci/long runs it"]
fn an_idle_agent_costs_what_its_member_costs() {
    let disks = tempfile::tempdir().expect("a directory");
    let (agents, nodes) = (Agent::three(), start_nodes(disks.path()));
    let agents: Vec<u32> = agents.iter().map(Agent::pid).collect();
    let nodes: Vec<u32> = (0..nodes.len()).map(|place| nodes.id(place).expect("it runs")).collect();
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
