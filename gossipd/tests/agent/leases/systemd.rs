//! The agent under systemd, which this test plays.

use std::os::unix::net::UnixDatagram;
use std::time::Duration;

use crate::process::{Process, unshare};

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
