//! The system's resolver, in a network namespace that has no name server.

use crate::agents::lines_of;
use crate::process::{Process, unshare};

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
