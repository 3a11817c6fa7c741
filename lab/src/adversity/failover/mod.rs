//! `adversity --failover`: how soon a lease passes on after its holder is killed, beside
//! `etcdctl lock` in the same run.
//!
//! `library` kills nodes that hold a lease themselves. `commands` kills commands that hold one
//! through a server.

mod commands;
mod library;
mod site;

use std::path::Path;
use std::time::Duration;

use anyhow::Context as _;

use self::commands::Service;
use super::fleet::{find_gossipd, find_node, interrupt};
use super::network::Backend;

/// Cases that take seconds get this fraction of the kills.
const SLOW_SHARE: usize = 6;

/// Measures all cases, prints the table, and writes each sample to `failover.csv` in `out`.
pub(super) fn run(nodes: usize, kills: usize, out: &Path) -> anyhow::Result<()> {
    Backend::namespaces_available().map_err(anyhow::Error::msg).context("--failover")?;
    interrupt::listen()?;
    let (node, gossipd, few) = (find_node()?, find_gossipd()?, kills.div_ceil(SLOW_SHARE));
    println!(
        "| killed | until | kills | median, ms | worst, ms |\n| --- | --- | --- | --- | --- |"
    );
    let mut rows = Vec::new();
    let mut row = |case: &str, until: &str, mut times: Vec<Duration>| {
        let ms = |time: &Duration| format!("{:.1}", time.as_secs_f64() * 1e3);
        rows.extend(times.iter().map(|time| [case.to_owned(), until.to_owned(), ms(time)]));
        times.sort_unstable();
        let [median, worst] =
            [times.get(times.len() / 2), times.last()].map(|time| time.map(ms).unwrap_or_default());
        println!("| {case} | {until} | {} | {median} | {worst} |", times.len());
    };
    const RUNS: &str = "the next holder runs";

    for (lease_s, wrapper, kills) in
        [(1, Some(&*gossipd), kills), (15, Some(&*gossipd), kills), (1, None, few)]
    {
        let case = format!(
            "a node {} an exit notice, lease of {lease_s} s",
            if wrapper.is_some() { "with" } else { "without" }
        );
        let samples =
            library::measure(&node, wrapper, nodes, lease_s, kills).context(case.clone())?;
        row(&case, "all know", samples.iter().map(|sample| sample.known).collect());
        row(&case, RUNS, samples.iter().map(|sample| sample.granted).collect());
    }
    let agents = |lease_s| Service::Gossipd { program: &gossipd, nodes, lease_s };
    let mut cases = vec![
        ("all processes of `lease hold`, lease of 1 s", agents(1), false, kills),
        ("all processes of `lease hold`, lease of 15 s", agents(15), false, kills),
        ("`lease hold` and its agent, lease of 1 s", agents(1), true, few),
    ];
    match Service::etcd_version() {
        Some(version) => {
            eprintln!("{version}");
            cases.push(("all processes of `etcdctl lock --ttl 1`", Service::Etcd, false, few));
            cases.push(("`etcdctl lock --ttl 1` and its server", Service::Etcd, true, few));
        }
        None => eprintln!("etcd is skipped: put `etcd` and `etcdctl` on the PATH"),
    }
    for (case, service, with_server, kills) in cases {
        row(case, RUNS, commands::measure(service, with_server, kills).context(case)?);
    }
    let file = out.join("failover.csv");
    let table = benches::table::table(["killed", "until", "ms"], rows);
    let written = std::fs::create_dir_all(out).and_then(|()| std::fs::write(&file, table));
    written.with_context(|| format!("cannot write {}", file.display()))
}
