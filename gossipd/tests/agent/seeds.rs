//! An agent waits for its seeds, which can be replaced while it runs.

use crate::agents::{Agent, eventually, lines_of};
use crate::process::{Process, unshare};

#[test]
fn agents_that_started_apart_meet_through_a_new_seed() {
    let [n1, n2] = ["n1", "n2"].map(|name| Agent::start(name, None, &[]));
    let addr = n1.get("/v1/self")["addr"].as_str().unwrap().to_owned();
    let seed = format!("[{}", addr.replace(':', "]:"));
    assert_eq!(n2.ask(&["seeds", &seed]).trim(), "changed");
    n2.ask(&["wait", "member", "n1", "--timeout", "60s"]);
    assert_eq!(n2.ask(&["seeds", &seed]).trim(), "it is so already");

    let refused = n2.run(&["seeds", "127.0.0.1:1,no-port"]);
    assert_eq!(refused.status.code(), Some(1));
    assert!(String::from_utf8_lossy(&refused.stderr).contains("no-port"), "{refused:?}");
    assert_eq!(n2.run(&["seeds", ""]).status.code(), Some(2));

    let settings = n2.ask(&["settings"]);
    let line = settings.lines().find(|line| line.starts_with("seeds")).unwrap();
    assert_eq!(line.split_whitespace().collect::<Vec<_>>(), ["seeds", &seed, "request"]);
    let doctor = String::from_utf8(n2.run(&["doctor"]).stdout).unwrap();
    assert!(doctor.contains(&format!("✓ seeds: {seed}")), "{doctor}");
}

#[test]
fn the_first_member_says_why_it_is_not_ready() {
    let silent = std::net::UdpSocket::bind("127.0.0.1:0").unwrap();
    let n1 = Agent::launch("n1", None, &["--seeds", &silent.local_addr().unwrap().to_string()]);
    eventually("its events say so", || {
        String::from_utf8_lossy(&n1.run(&["watch", "--past"]).stdout).contains("start a seed")
    });
    let waited = n1.run(&["wait", "ready", "--timeout", "0"]);
    assert!(String::from_utf8_lossy(&waited.stderr).contains("start the first seed"), "{waited:?}");
}

/// The system's resolver, in a network namespace that has no name server.
#[test]
fn the_log_has_the_resolvers_error_for_a_seed() {
    let Some(mut command) = unshare(&["--net"]) else { return };
    let dir = tempfile::tempdir().expect("a directory");
    command.args(["sh", "-c", r#"exec "$0" "$@" 2>&1"#, env!("CARGO_BIN_EXE_gossipd")]);
    command.arg("--socket").arg(dir.path().join("api.sock"));
    command.args(["run", "--cluster", "test", "--bind", "0.0.0.0:0", "--insecure"]);
    let mut agent = Process::start(command.args(["--seeds", "seed.invalid:7001"]));
    let line = lines_of(&mut agent.0).take(20).find(|line| line.contains("gossip.lookup_failed"));
    let line = line.expect("it is among the first lines");
    assert!(line.contains("seed.invalid:7001") && line.contains("failed to lookup"), "{line}");
}
