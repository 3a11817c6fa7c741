//! The agent under systemd, which this test plays.

use std::os::unix::net::UnixDatagram;
use std::time::Duration;

use rustix::process::Signal;

use crate::agents::{Agent, gossipd_at, lines_of};
use crate::process::{Process, signal, unshare};

const GUIDE: &str = include_str!("../../../../docs/how-to/deploy.md");

#[tokio::test]
async fn the_service_of_the_guide_competes_again_after_it_has_lost_its_lease() {
    if !skip::kernel::has_job_control() || !skip::kernel::has_subreapers() {
        return;
    }
    let start = GUIDE.lines().find_map(|line| line.strip_prefix("ExecStart=/usr/bin/gossipd "));
    let args = start.and_then(|start| start.strip_suffix(" /usr/bin/make-reports"));
    let program = "trap 'echo stopped; exit 143' TERM; echo $GOSSIP_TOKEN; sleep 600 & wait";
    let agent = Agent::only_voter("3s").await;
    let mut command = gossipd_at(&agent.socket);
    command.args(args.expect("the sample").split(' ')).args(["sh", "-c", program]);
    let mut service = Process::start(&mut command);
    let mut said = lines_of(&mut service.0);
    let mut next = || said.next().expect("the service has stopped for good");
    let first: u64 = next().parse().expect("a token");

    signal(agent.process.pid(), Signal::STOP);
    assert_eq!(next(), "stopped");
    signal(agent.process.pid(), Signal::CONT);
    assert!(next().parse::<u64>().expect("a token") > first);

    // `systemctl stop` must still end it, with a status that does not count as a failure.
    signal(service.pid(), Signal::TERM);
    assert_eq!(service.end().await, Some(143));
    assert!(GUIDE.contains("\nSuccessExitStatus=143\n"));
}

#[test]
fn an_agent_that_waits_for_dns_feeds_the_watchdog_once_it_has_reported_its_start() {
    // No name resolves without a network.
    let Some(mut run) = unshare(&["--net"]) else { return };
    let dir = tempfile::tempdir().expect("a directory");
    let systemd = UnixDatagram::bind(dir.path().join("notify")).expect("a socket");
    systemd.set_read_timeout(Some(Duration::from_secs(30))).expect("it can wait");
    run.arg(env!("CARGO_BIN_EXE_gossipd")).arg("--socket").arg(dir.path().join("api.sock"));
    run.args([
        "run",
        "--cluster",
        "c",
        "--bind",
        "0.0.0.0:7001",
        "--insecure",
        "--seeds",
        "seed.invalid:7001",
    ]);
    let _agent = Process::start(
        run.env("NOTIFY_SOCKET", dir.path().join("notify")).env("WATCHDOG_USEC", "100000"),
    );
    let next = |_| {
        let mut message = [0; 256];
        let len = systemd.recv(&mut message).expect("a notification");
        String::from_utf8_lossy(&message[..len]).into_owned()
    };
    let expected =
        ["STATUS=waits until a seed can be resolved", "READY=1", "WATCHDOG=1", "WATCHDOG=1"];
    assert_eq!(expected.map(next), expected);
}
