//! With default settings, the agent gives no outdated answer, leaks nothing, and needs no log.

use std::fs::{self, File, Permissions};
use std::io::{Read as _, Write as _};
use std::net::{TcpStream, UdpSocket};
use std::os::fd::OwnedFd;
use std::os::unix::fs::PermissionsExt as _;
use std::os::unix::net::UnixStream;
use std::process::Stdio;

use crate::process::Process;

use crate::agents::{Agent, eventually, gossipd, gossipd_at, lines_of};

fn status(agent: &Agent, args: &[&str]) -> Option<i32> {
    agent.run(args).status.code()
}

#[test]
fn an_agent_works_while_its_log_is_blocked_or_closed() {
    let n1 = Agent::start("n1", None, &[]);
    for is_closed in [false, true] {
        let (mut log, reader) = UnixStream::pair().expect("sockets");
        log.set_nonblocking(true).expect("a socket");
        while log.write(b"x").is_ok() {}
        log.set_nonblocking(false).expect("a socket");
        let _reader = (!is_closed).then_some(reader);
        let dir = tempfile::tempdir().expect("a directory");
        let mut run = Agent::command_to_run(dir.path(), "n2", Some(&n1), &[]);
        let _n2 = Process::spawn(run.stderr(OwnedFd::from(log)));
        for args in [&["wait", "member", "n1", "--timeout", "60s"][..], &["leave"]] {
            let output = gossipd_at(&dir.path().join("api.sock")).args(args).output();
            assert!(output.expect("it starts").status.success(), "{args:?}");
        }
    }
}

#[test]
fn a_node_is_not_gone_because_the_agent_has_not_joined_or_the_name_is_misspelt() {
    let n1 = Agent::start("n1", None, &[]);
    assert_eq!(status(&n1, &["wait", "gone", "misspelt"]), Some(68));
    let silent = UdpSocket::bind("127.0.0.1:0").expect("a socket");
    let seed = silent.local_addr().expect("an address").to_string();
    let late = Agent::launch("late", None, &["--seeds", &seed]);
    eventually("the start", || status(&late, &["settings"]) == Some(0));
    assert_eq!(status(&late, &["wait", "gone", "n1", "--timeout", "0s"]), Some(75));
}

#[test]
fn an_agent_that_has_been_in_a_cluster_is_joining_until_it_gets_its_seeds() {
    let n1 = Agent::start("n1", None, &[]);
    let mut n2 = Agent::start("n2", Some(&n1), &[]);
    eventually("the file", || n2.dir().join("data/joined").exists());
    n2.kill();
    n2.process = Process::spawn(&mut Agent::command_to_run(n2.dir(), "n2", None, &[]));
    eventually("the start", || status(&n2, &["settings"]) == Some(0));
    assert_eq!(n2.status("GET", "/v1/pool"), (503, "joining".to_owned()));
    n2.ask(&["seeds", &n1.addr()]);
    n2.ask(&["wait", "ready", "--timeout", "20s"]);
    assert!(n2.ask(&["pool"]).contains("n1"));
}

#[test]
fn the_value_of_a_member_that_has_left_needs_an_option() {
    let n1 = Agent::start("n1", None, &[]);
    let n2 = Agent::start("n2", Some(&n1), &[]);
    n2.ask(&["state", "set", "endpoint", "here", "--wait"]);
    n1.until(&["state", "get", "n2", "endpoint"], "here");
    n2.ask(&["leave"]);
    eventually("a failure", || status(&n1, &["state", "get", "n2", "endpoint"]) == Some(1));
    assert_eq!(n1.status("GET", "/v1/members/n2/state/endpoint"), (410, "gone".to_owned()));
    assert_eq!(n1.ask(&["state", "get", "n2", "endpoint", "--include-gone"]), "here");
}

#[test]
fn the_watching_commands_fail_when_the_agent_stops() {
    let agent = Agent::start("n1", None, &[]);
    agent.ask(&["state", "set", "key", "value"]);
    let commands = [
        &["pool", "--watch"][..],
        &["holder", "job", "--watch"],
        &["state", "watch"],
        &["watch", "--all"],
    ];
    let watches = commands.map(|args| {
        let mut command = agent.command(args);
        let mut watch =
            command.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().expect("it starts");
        let mut lines = lines_of(&mut watch);
        assert!(lines.next().is_some());
        (watch, lines)
    });
    agent.ask(&["leave"]);
    for (mut watch, _lines) in watches {
        assert_eq!(watch.wait().expect("it ends").code(), Some(69));
    }
}

#[test]
fn past_events_can_start_after_an_id() {
    let agent = Agent::start("n1", None, &[]);
    let ids = |query: &str| {
        let answer = agent
            .send(format!("GET /v1/events?{query} HTTP/1.0\r\nHost: localhost\r\n\r\n").as_bytes());
        let events =
            answer.lines().filter_map(|line| serde_json::from_str::<serde_json::Value>(line).ok());
        Vec::from_iter(events.filter_map(|event| Some(event["id"].as_str()?.to_owned())))
    };
    eventually("two events", || ids("past").len() >= 2);
    let all = ids("past");
    assert_eq!(ids(&format!("past&after={}", all[0]))[0], all[1]);
}

#[test]
fn a_handover_keeps_readiness_and_a_drain_and_another_start_does_not() {
    let mut agent = Agent::start("n1", None, &["--not-ready"]);
    let hand_over = |agent: &mut Agent| {
        agent.ask(&["handover"]);
        // Neither the leases nor the data directory are needed.
        agent.kill();
        fs::remove_dir_all(agent.dir().join("data")).expect("it is ours");
        agent.restart("n1", &["--not-ready"]);
        let own = agent.get("/v1/self");
        (own["not_ready"] == false, own["draining"] == true)
    };
    agent.ask(&["set-ready", "true"]);
    agent.ask(&["drain"]);
    assert_eq!(hand_over(&mut agent), (true, true));
    // The agent stores in the background what it has inherited.
    let file = agent.dir().join("data/metadata.json");
    eventually("the drain is stored", || {
        fs::read_to_string(&file).is_ok_and(|text| text.contains("gossip.draining"))
    });
    agent.restart("n1", &["--not-ready"]);
    assert_eq!(agent.get("/v1/self")["not_ready"], true);

    assert_eq!(agent.status("POST", "/v1/ready?ttl=5s").0, 200);
    assert_eq!(hand_over(&mut agent), (true, true));
    eventually("the end of the time limit", || agent.get("/v1/self")["not_ready"] == true);
}

#[test]
fn the_port_shows_the_size_of_the_state_but_no_values() {
    let agent = Agent::start("n1", None, &["--http", "127.0.0.1:0"]);
    agent.ask(&["state", "set", "dsn", "private"]);
    for (path, expected) in [
        ("/v1/state", "200"),
        ("/v1/state?watch", "403"),
        ("/v1/members/n1/state", "403"),
        ("/v1/members/n1/state/dsn", "403"),
    ] {
        let (mut port, mut answer) =
            (TcpStream::connect(agent.http_addr()).expect("it listens"), String::new());
        write!(port, "GET {path} HTTP/1.0\r\nHost: localhost\r\n\r\n").expect("it reads");
        port.read_to_string(&mut answer).expect("it answers");
        assert_eq!(answer.split(' ').nth(1), Some(expected), "{path}");
    }
}

#[test]
fn a_new_key_is_closed_to_others_but_not_to_the_group() {
    let dir = tempfile::tempdir().expect("a directory");
    let file = File::create(dir.path().join("keys")).expect("a file");
    file.set_permissions(Permissions::from_mode(0o644)).expect("it is ours");
    let output = file.try_clone().expect("a file");
    assert!(gossipd().args(["keys", "new"]).stdout(output).status().expect("it starts").success());
    assert_eq!(file.metadata().expect("a file").permissions().mode() & 0o777, 0o640);
}

#[test]
fn a_password_for_etcd_is_neither_shown_nor_sent_in_the_clear() {
    let dir = tempfile::tempdir().expect("a directory");
    let password = dir.path().join("password");
    fs::write(&password, "secret").expect("writable");
    let said = |command: &str, store: &str, user: &str| {
        let mut gossipd = gossipd_at(&dir.path().join("api.sock"));
        gossipd.args([command, "--cluster", "c", "--store", store, "--etcd-user", user]);
        let output =
            gossipd.arg("--etcd-password-file").arg(&password).output().expect("it starts");
        String::from_utf8([output.stdout, output.stderr].concat()).expect("text")
    };
    for command in ["settings", "run"] {
        let said = said(command, "etcd://127.0.0.1:1/key", "root:secret");
        assert!(said.contains("password") && !said.contains("secret"), "{said}");
    }
    // The agent refuses before it looks the name up.
    assert!(said("run", "etcd://etcd.invalid:2379/key", "root").contains("in the clear"));
}
