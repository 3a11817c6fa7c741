//! The worst command there is: it writes all the time, and ignores all signals that it can.

use std::env;
use std::io::{Read as _, Write as _};
use std::os::unix::net::UnixStream;
use std::path::Path;
use std::process::Command;
use std::thread::sleep;
use std::time::Duration;

use tokio::signal::unix::{SignalKind, signal};

const STORAGE: &str = "HOLD_TEST_STORAGE";

/// Not a test, but the program of such a command: the tests start this very file again.
#[tokio::test]
#[ignore = "the other tests start it"]
async fn writes_under_a_lease() {
    let storage = env::var(STORAGE).expect("started by a test");
    let ignored = [
        SignalKind::terminate(),
        SignalKind::hangup(),
        SignalKind::interrupt(),
        SignalKind::quit(),
    ];
    let _ignored = ignored.map(|kind| signal(kind).expect("a signal that can be ignored"));
    let line = ["GOSSIP_GENESIS", "GOSSIP_TOKEN"]
        .map(|name| env::var(name).expect("set by the guard"))
        .join(" ")
        + "\n";
    let mut storage = UnixStream::connect(storage).expect("the storage listens");
    while storage.write_all(line.as_bytes()).is_ok() && storage.read_exact(&mut [0]).is_ok() {
        sleep(Duration::from_millis(2));
    }
}

/// Appends the command to that of its guard. Unless it is `alone`, it starts all that a guard may
/// fail to find or to end: a daemon in a session of its own, and programs that fill the output.
pub(crate) fn append(guard: &mut Command, storage: &Path, alone: bool) {
    // On a busy host SIGTERM may come before a writer has its handlers, and the round would wait
    // for that writer for ever.
    let script = r#"trap "" TERM; yes & yes >&2 & setsid "$0" "$@" >/dev/null 2>&1 & exec "$0" "$@" >/dev/null 2>&1"#;
    if !alone {
        guard.args(["sh", "-c", script]);
    }
    guard.arg(env::current_exe().expect("this file"));
    guard
        .args(["--ignored", "--exact", "--nocapture", "leases::writer::writes_under_a_lease"])
        .env(STORAGE, storage);
}
