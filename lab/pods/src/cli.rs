//! The command line, and the move into namespaces.

use std::env;
use std::os::unix::process::CommandExt as _;
use std::path::PathBuf;
use std::process::{self, Command};

use anyhow::{Context as _, Result, ensure};
use clap::Parser;

use crate::{gate, network, rows, show};

/// Runs the pods of gossipd/deploy/kubernetes.yaml against a real API server and etcd
///
/// Needs user namespaces, iproute2, util-linux and openssl, and etcd, etcdctl, kube-apiserver and
/// kubectl on PATH. It uses the gossipd in its own folder. Everything runs in namespaces of its
/// own, and ends with it.
#[derive(Debug, Parser)]
enum Args {
    /// Take a Deployment through a rolling update, a restart of the API server and the loss of a
    /// zone
    Show {
        /// The number of pods, in three zones
        #[arg(long, default_value_t = 6, value_parser = clap::value_parser!(u8).range(3..=30))]
        replicas: u8,
    },
    /// Measure failover, load on the store, outages, recovery and rolling updates. Status 1 if a
    /// target is missed
    Measure(rows::Options),
    /// The program that runs under the lease
    #[command(hide = true)]
    Write { gate: PathBuf },
}

pub(crate) fn run() -> Result<()> {
    match Args::parse() {
        Args::Write { gate } => gate::write(&gate),
        Args::Show { replicas } => isolate().and_then(|()| show::run(replicas.into())),
        Args::Measure(options) => isolate().and_then(|()| rows::run(&options)),
    }
}

/// Starts this program again as the first process of new namespaces. When that process ends, the
/// kernel kills all others.
fn isolate() -> Result<()> {
    const MARK: &str = "PODS_IN_NAMESPACES";
    if process::id() == 1 && env::var_os(MARK).is_some() {
        // The first process ignores signals for which it has no handler.
        fleet::interrupt::exit()?;
        return network::create_bridge();
    }
    let own = env::current_exe()?;
    let folder = own.parent().context("this program has no folder")?;
    ensure!(
        folder.join("gossipd").is_file(),
        "there is no gossipd in {}: build it too",
        folder.display()
    );
    let path = env::var_os("PATH").unwrap_or_default();
    let path =
        [folder.to_owned()].into_iter().chain(env::split_paths(&path)).chain(["/usr/sbin".into()]);
    let mut command = Command::new("unshare");
    command.args(["--map-root-user", "--net", "--mount", "--pid", "--mount-proc", "--kill-child"]);
    command
        .arg(&own)
        .args(env::args_os().skip(1))
        .env("PATH", env::join_paths(path)?)
        .env(MARK, "1");
    Err(command.exec()).context("cannot start unshare: install util-linux")
}
