//! Checks of the host: CPU and socket buffers.

use std::fs;

use super::disk;
use super::finding::Finding;
use super::input::AgentState;

/// The largest acceptable share of its uptime for which the agent was stalled.
const PAUSED_MAX: f64 = 0.01;

pub(super) fn check(state: &AgentState) -> Vec<Finding> {
    let mut findings = vec![cpu(state)];
    findings.extend(disk::check(state));
    findings.extend(datagrams(state));
    findings
}

fn cpu(state: &AgentState) -> Finding {
    const CHECK: &str = "processor";
    let paused = state.counters.paused_us as f64 / 1e6;
    let share = paused / state.own.uptime.max(1.0);
    match throttled(state.own.pid) {
        Some(times) if times > 0 => Finding::wrong(
            CHECK,
            format!(
                "a limit has stopped the agent {times} times: remove the CPU limit of its cgroup"
            ),
        ),
        _ if share > PAUSED_MAX => {
            let message = format!(
                "the agent was stalled for {paused:.1} s in all: the host is too busy, give it \
                 priority (Nice=-10)"
            );
            Finding::wrong(CHECK, message)
        }
        _ => Finding::good(CHECK, format!("the agent was stalled for {paused:.1} s in all")),
    }
}

/// How often the limit of its cgroup has stopped a process.
fn throttled(pid: u32) -> Option<u64> {
    let groups = fs::read_to_string(format!("/proc/{pid}/cgroup")).ok()?;
    let group = groups.lines().find_map(|line| line.strip_prefix("0::"))?;
    let counts = fs::read_to_string(format!("/sys/fs/cgroup{group}/cpu.stat")).ok()?;
    counts.lines().find_map(|line| line.strip_prefix("nr_throttled "))?.parse().ok()
}

fn datagrams(state: &AgentState) -> Option<Finding> {
    const CHECK: &str = "datagrams";
    let table = if state.own.addr.is_ipv4() { "udp" } else { "udp6" };
    let table = fs::read_to_string(format!("/proc/{}/net/{table}", state.own.pid)).ok()?;
    let lost = lost(&table, state.own.addr.port())?;
    let buffer = state.setting("socket-buffer").unwrap_or("4194304");
    Some(if lost > 0 {
        let message = format!(
            "{lost} were lost as the socket's buffer was full: `sysctl \
             net.core.rmem_max={buffer}`, and restart the agent"
        );
        Finding::wrong(CHECK, message)
    } else {
        Finding::good(CHECK, "none was dropped by a full receive buffer")
    })
}

/// How many datagrams the kernel has dropped at the socket with this port.
fn lost(table: &str, port: u16) -> Option<u64> {
    let sockets = table.lines().skip(1).map(|line| line.split_whitespace().collect::<Vec<_>>());
    let mine = |socket: &Vec<&str>| {
        let local = socket.get(1).and_then(|local| local.rsplit(':').next());
        local.is_some_and(|local| u16::from_str_radix(local, 16) == Ok(port))
    };
    sockets.filter(mine).filter_map(|socket| socket.last()?.parse::<u64>().ok()).max()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_kernel_is_read_as_it_writes() {
        let table = "  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  \
             timeout inode ref pointer drops\n  127: 0100007F:1B59 00000000:0000 07 \
             00000000:00000000 00:00000000 00000000     0        0 81 2 0000000000000000 12\n";
        assert_eq!(lost(table, 7001), Some(12));
        assert_eq!(lost(table, 7002), None);
    }
}
