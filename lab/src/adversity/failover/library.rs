//! Kills nodes that link the library and hold a lease for which another waits.

use std::collections::BTreeSet;
use std::path::Path;
use std::time::Duration;

use anyhow::Context as _;
use rustix::process::{Pid, Signal, kill_process};
use serde_json::Value;

use super::site::{Site, name, pause};

/// The times from one kill.
pub(super) struct Sample {
    /// Until the last node suspects the victim, or knows that another does.
    pub(super) known: Duration,
    /// Until the waiter reports its grant.
    pub(super) granted: Duration,
}

/// Kills each node in turn, the voters first. With `wrapper`, they run under `gossipd wrap`.
pub(super) fn measure(
    node: &Path,
    wrapper: Option<&Path>,
    nodes: usize,
    lease_s: u64,
    kills: usize,
) -> anyhow::Result<Vec<Sample>> {
    let start = |site: &mut Site, host: usize| {
        let mut command = site.on(host);
        if let Some(wrapper) = wrapper {
            command
                .arg(wrapper)
                .args(["wrap", "--"])
                .env(gossip::exit::DIR_VARIABLE, site.path(host, "exit"));
        }
        command
            .arg(node)
            .args(["--exit-with-parent", "--opinions"])
            .args(wrapper.map(|_| "--release-on-exit"));
        site.node_options(&mut command, host, lease_s);
        site.fleet.start(host, command)
    };
    let mut site = Site::new(nodes, nodes)?;
    (0..nodes).try_for_each(|host| start(&mut site, host))?;
    await_views(&mut site, (0..nodes).collect())?;
    site.fleet.tell(0, "acquire lock");
    site.until("the first grant", |_, _, line| is_grant(&parse(line)))?;
    let mut samples = Vec::new();
    for kill in 0..kills {
        let (holder, waiter) = (kill % nodes, (kill + 1) % nodes);
        site.fleet.tell(waiter, "acquire lock");
        pause(kill);
        let pid = site.fleet.id(holder).context("the holder has ended")?;
        let pid = if wrapper.is_some() { child_of(pid)? } else { pid };
        let killed = site.now();
        kill_process(Pid::from_raw(pid.cast_signed()).context("no process id")?, Signal::KILL)?;
        samples.push(observe(&mut site, nodes, holder, killed)?);
        site.fleet.await_end(holder, Duration::from_secs(5))?;
        start(&mut site, holder)?;
        await_views(&mut site, [holder].into())?;
    }
    Ok(samples)
}

fn observe(
    site: &mut Site,
    nodes: usize,
    victim: usize,
    killed: Duration,
) -> anyhow::Result<Sample> {
    let mut unaware: BTreeSet<usize> = (0..nodes).filter(|host| *host != victim).collect();
    let (mut known, mut granted, victim) = (killed, None, name(victim));
    site.until("the suspicion and the next grant", |by, at, line| {
        let line = parse(line);
        let suspects = line["event"] == "suspected"
            || (line["event"] == "opinion" && line["opinion"] == "suspect");
        if at >= killed && suspects && line["node"] == victim && unaware.remove(&by) {
            known = known.max(at);
        }
        granted = granted.or(is_grant(&line).then_some(at));
        unaware.is_empty() && granted.is_some()
    })?;
    let granted =
        granted.and_then(|at| at.checked_sub(killed)).context("the lease had two holders")?;
    Ok(Sample { known: known - killed, granted })
}

/// Waits until these nodes have joined and have a view, and then until their neighbours have heard
/// them.
fn await_views(site: &mut Site, hosts: BTreeSet<usize>) -> anyhow::Result<()> {
    let mut missing: BTreeSet<_> =
        hosts.into_iter().flat_map(|host| [(host, "ready"), (host, "view")]).collect();
    site.until("the nodes to join", |by, _, line| {
        let line = parse(line);
        missing.retain(|(host, event)| *host != by || line["event"] != *event);
        missing.is_empty()
    })?;
    pause(0);
    Ok(())
}

fn parse(line: &str) -> Value {
    serde_json::from_str(line).unwrap_or_default()
}

fn is_grant(line: &Value) -> bool {
    line["event"] == "lease" && line["state"] == "granted"
}

fn child_of(parent: u32) -> anyhow::Result<u32> {
    let mut processes =
        procfs::process::all_processes()?.flatten().filter_map(|process| process.stat().ok());
    let child = processes
        .find(|stat| stat.ppid == parent.cast_signed())
        .context("the wrapper has no child")?;
    Ok(child.pid.cast_unsigned())
}
