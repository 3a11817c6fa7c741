//! The example `service` with real processes. Its demonstration checks each stage itself.

use std::io::{Read as _, Write as _};
use std::net::{Shutdown, SocketAddr, TcpStream};
use std::path::PathBuf;
use std::process::Command;
use std::time::{Duration, Instant};

use fleet::{Fleet, Printed};
use serde_json::{Value, json};

fn program() -> PathBuf {
    crate::nodes::current_program().with_file_name("service")
}

#[test]
fn it_keeps_its_jobs_and_requests_through_a_rolling_restart_a_crash_and_pauses() {
    let output = Command::new(program()).output().expect("starts");
    let text = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success(), "{text}{}", String::from_utf8_lossy(&output.stderr));
    assert_eq!(text.matches("has left").count(), 5, "{text}");
    assert!(text.contains("✓ 0 of ") && text.contains(": Dead"), "{text}");
    assert!(text.contains("✓ no job is lost"), "{text}");
}

/// Starts a node that would drain for an hour, and signals it until it ends. Returns its log.
fn log_of_an_interrupted_drain(filter: &str) -> String {
    let addrs =
        Vec::from_iter(fleet::free_addrs(3).expect("ports").iter().map(|it| it.to_string()));
    let mut command = Command::new(program());
    command.env("RUST_LOG", filter).args(["node", "--name", "n1", "--drain-ms", "3600000"]);
    command.args(["--bind", &addrs[0], "--api", &addrs[1], "--ledger", &addrs[2]]);
    let mut fleet = Fleet::new(1);
    fleet.start(0, command).expect("starts");

    let deadline = Instant::now() + Duration::from_secs(20);
    let mut get = Command::new(program());
    get.args(["get", &addrs[1], "key"]);
    while !get.output().expect("starts").status.success() {
        assert!(Instant::now() < deadline, "the node does not serve");
    }

    let mut log = String::new();
    while !log.contains("stopped by a second signal") {
        assert!(Instant::now() < deadline, "{log}");
        match fleet.hear(Duration::from_millis(50)).map(|heard| heard.what) {
            Some(Printed::Complaint(line)) => log += &line,
            Some(_) => {}
            // Signals that arrive together count as one, so keep sending them. Sending fails once
            // the node has ended, which is expected.
            None => _ = fleet.terminate(0),
        }
    }
    log
}

#[test]
fn a_second_signal_ends_the_drain_and_rust_log_filters_the_log() {
    assert!(log_of_an_interrupted_drain("gossip=info").contains("INFO"));
    assert!(!log_of_an_interrupted_drain("error").contains("INFO"));
}

/// Sends a request to the ledger, as soon as that listens.
fn ask(ledger: SocketAddr, request: &Value) -> Value {
    let deadline = Instant::now() + Duration::from_secs(20);
    let mut stream = loop {
        match TcpStream::connect(ledger) {
            Ok(stream) => break stream,
            Err(error) => assert!(Instant::now() < deadline, "{error}"),
        }
        std::thread::sleep(Duration::from_millis(10));
    };
    stream.write_all(request.to_string().as_bytes()).expect("sends");
    stream.shutdown(Shutdown::Write).expect("closes");
    let mut reply = String::new();
    stream.read_to_string(&mut reply).expect("a reply");
    serde_json::from_str(&reply).expect("JSON")
}

#[test]
fn its_ledger_rejects_a_former_leader_even_after_a_crash() {
    let dir = tempfile::tempdir().expect("a directory");
    let addr = fleet::free_addrs(1).expect("a free port")[0];
    let mut fleet = Fleet::new(1);
    let command = |words: &[&str]| {
        let mut command = Command::new(program());
        command.args(words).args(["--cluster-id", "1", "--data"]).arg(dir.path());
        command
    };
    let succeeds = |words: &[&str]| command(words).output().expect("starts").status.success();
    let listen = addr.to_string();
    let run = ["ledger", "--listen", &listen];
    assert!(!succeeds(&run) && succeeds(&["create-ledger"]));
    let mut restart = || fleet.start(0, command(&run)).expect("starts");
    let assignee = |worker| json!({ "worker": worker, "incarnation": 1 });
    let assign = |token, worker| {
        let fence = json!({ "cluster_id": 1, "token": token });
        ask(addr, &json!({ "Assign": [fence, "orders", assignee(worker)] }))
    };
    let table = json!({ "Ok": { "orders": assignee("n2") } });
    restart();
    let stranger = json!({ "TakeOver": { "cluster_id": 2, "token": 9 } });
    assert!(ask(addr, &stranger)["Err"].is_string(), "the first client does not name the cluster");
    assert_eq!(assign(7, "n2"), table);
    restart();
    assert!(assign(6, "n1")["Err"].is_string());
    assert_eq!(ask(addr, &json!("Read")), table);
    fleet.kill(0).expect("ends");
    std::fs::remove_file(dir.path().join("gate")).expect("the gate");
    assert!(!succeeds(&run) && !succeeds(&["create-ledger"]), "a lost gate must not be replaced");
}
