//! Three processes link the library as the Rust samples with a store do, and use a real etcd.

use std::fs::{self, File};
use std::io::Write as _;
use std::net::SocketAddr;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};
use std::{env, thread};

use gossip::Node;
use gossip::testing::Outcome;
use gossip_store::Etcd;
use servers::kubelet::list;
use servers::{EtcdCluster, installed, loopback};

use super::{KUBERNETES, manifest};
use crate::agents::{eventually, gossipd};
use crate::process::Process;

const GUIDE: &str = include_str!("../../../../docs/how-to/stores.md");
const README: &str = include_str!("../../../../gossip-store/README.md");
/// Makes a process of this test program a replica. It has the replica's address and that of etcd.
const REPLICA: &str = "TEST_REPLICA";

fn exit_dir(sample: &str) -> Option<&str> {
    Some(sample.split_once(".exit_dir(\"")?.1.split_once('"')?.0)
}

#[test]
fn the_samples_keep_their_exit_files_across_a_restart() {
    assert_eq!(exit_dir(README), exit_dir(GUIDE));
    let (pod, application) = (manifest::pod(KUBERNETES), manifest::application(KUBERNETES));
    let mount = list(&application["volumeMounts"])
        .find(|mount| mount["mountPath"].as_str() == exit_dir(GUIDE))
        .expect("the exit directory is on a volume");
    let volume = list(&pod["volumes"]).find(|volume| volume["name"] == mount["name"]).unwrap();
    assert!(volume["emptyDir"].is_object(), "{volume}");

    let unit = include_str!("../../../../docs/how-to/fail-over-quickly.md");
    assert!(unit.contains("\nRuntimeDirectoryPreserve=restart\n"));
}

/// Runs in a directory of its own, and adds its port to `../leaders` whenever it gets the lease.
#[tokio::main(flavor = "current_thread")]
async fn replica(addr: SocketAddr, etcd: &str) -> Outcome {
    let store = Etcd::new([etcd], "orders")?;
    let mut builder = Node::builder("orders", format!("n{}", addr.port())).bind(addr).store(store);
    if let Some(dir) = exit_dir(GUIDE) {
        builder = builder.exit_dir(format!(".{dir}"));
    }
    let node = builder.start_on_thread().await?;
    tokio::spawn(report_three_voters(node.clone()));
    let mut leaders = File::options().append(true).open("../leaders")?;
    loop {
        let lease = node.acquire("leader").await?;
        leaders.write_all(format!("{}\n", addr.port()).as_bytes())?;
        lease.expired().await;
    }
}

async fn report_three_voters(node: Node) {
    while node.view().await.unwrap().is_none_or(|view| view.voters().count() < 3) {
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    fs::write("three-voters", "").unwrap();
}

/// One bad job crashes the leader, and then the next one, before the first has its vote back. Two
/// of the three voters have then ended, which only their exit files can prove.
#[test]
fn two_crashes_of_the_leader_in_a_row_do_not_cost_the_grace_period() -> Outcome {
    if let Ok(addrs) = env::var(REPLICA) {
        let (addr, etcd) = addrs.split_once(' ').unwrap();
        return replica(addr.parse()?, etcd);
    }
    if !installed("the test of two crashes with etcd", EtcdCluster::PROGRAMS) {
        return Ok(());
    }
    let (ip, dir) = (loopback(), tempfile::tempdir()?);
    let server = EtcdCluster::start(ip, 1, None)?;
    let etcd = server.endpoints().remove(0);
    let store = format!("etcd://{etcd}/orders");
    assert!(gossipd().args(["store", "init", "--store", &store]).output()?.status.success());

    let (program, test) = (env::current_exe()?, thread::current());
    let start = |port: &str| {
        fs::create_dir_all(dir.path().join(port)).unwrap();
        let mut command = Command::new(&program);
        command.args(["--exact", test.name().unwrap(), "--nocapture"]);
        command.env_clear().env(REPLICA, format!("{ip}:{port} {etcd}"));
        Process::spawn(command.current_dir(dir.path().join(port)).stdout(Stdio::null()))
    };
    fs::write(dir.path().join("leaders"), "")?;
    let ports = ["7001", "7002", "7003"];
    let mut replicas = ports.map(start);
    let has_three_voters = |port| dir.path().join(port).join("three-voters").exists();
    eventually("three voters", || {
        assert!(!replicas.iter_mut().any(Process::has_ended), "a replica has ended");
        ports.into_iter().all(has_three_voters)
    });
    eventually("a leader", || !leaders(dir.path()).is_empty());

    for crash in 1..=2 {
        // The time that the job takes to crash the leader.
        thread::sleep(Duration::from_millis(300));
        let before = leaders(dir.path());
        let leader = ports.iter().position(|port| port == before.last().unwrap()).unwrap();
        let crashed = Instant::now();
        replicas[leader].kill();
        // The time that its supervisor takes to restart it.
        thread::sleep(Duration::from_millis(100));
        replicas[leader] = start(ports[leader]);
        eventually("the next leader", || leaders(dir.path()).len() > before.len());
        let gap = crashed.elapsed();
        println!("no leader for {gap:.1?} after crash {crash}");
        // The lease length is 1 s, and the grace period 60 s. The rest is for a busy machine.
        assert!(gap < Duration::from_secs(10));
    }
    Ok(())
}

/// The ports of all leaders so far.
fn leaders(dir: &Path) -> Vec<String> {
    fs::read_to_string(dir.join("leaders")).unwrap().lines().map(str::to_owned).collect()
}
