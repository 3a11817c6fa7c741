//! An agent without clients wakes up only for its member.

use std::fs;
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
