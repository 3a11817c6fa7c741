//! What a user does in the first minutes, and what scripts rely on.

use std::os::unix::net::UnixDatagram;
use std::process::Stdio;

use serde_json::Value;

use crate::agents::{Agent, body, gossipd, lines_of};

#[test]
fn three_agents_are_asked_changed_and_left() {
    let [mut n1, n2, mut n3] = Agent::three();

    let mut watch = n1
        .command(&["watch", "--all"])
        .stdout(Stdio::piped())
        .spawn()
        .expect("gossipd can be started");
    let mut lines = lines_of(&mut watch);
    assert!(lines.any(|line| line.ends_with("this node is in quorum")));
    assert_eq!(n2.ask(&["meta", "set", "role", "a b=c,d"]), "changed\n");
    assert_eq!(n2.ask(&["meta", "set", "role", "a b=c,d"]), "it is so already\n");
    assert!(lines.any(|line| line.ends_with(r#"n2 changes its metadata: role="a b=c,d""#)));
    n1.until(&["members", "--usable"], "n2 ");
    let found = n1.json(&["members", "--meta", "role=a b=c,d", "--usable"]);
    let names = |found: &Value| {
        let members = found["members"].as_array().expect("a list");
        members
            .iter()
            .map(|member| member["node"].as_str().expect("a name").to_owned())
            .collect::<Vec<_>>()
    };
    assert_eq!(names(&found), ["n2"]);
    assert_eq!(names(&n1.json(&["members"])), ["n1", "n2", "n3"]);
    n1.until(&["members"], "n3    alive    nobody");
    let incarnation = &n2.get("/v1/self")["incarnation"];
    n1.until(&["why", "n2"], &format!("n2 is alive, incarnation {incarnation}, at 127.0.0.1:"));
    n1.until(&["voters"], "all voters are well\n");
    assert_eq!(n1.run(&["why", "n4"]).status.code(), Some(1));

    // The same voters: there is nothing to wait for.
    n1.ask(&["voters", "n3,n1", "n2"]);
    assert!(
        String::from_utf8_lossy(&n1.run(&["voters", "n1,n1"]).stderr).contains("is named twice")
    );
    assert!(n1.ask(&["voters", "n1 n2"]).contains("all voters are well\nnone may fail"));
    assert_eq!(n1.get("/v1/view")["voters"], serde_json::json!(["n1", "n2"]));

    assert!(!n2.run(&["pause", "2h"]).status.success());
    n2.ask(&["pause", "30s"]);
    assert!(n2.ask(&["why", "n2"]).contains("It has announced to be silent for up to 30 s."));
    assert_eq!(n2.json(&["resume"])["changed"], true);

    // A service manager, and a person.
    assert_eq!(n3.ask(&["leave"]), "n3 has left\n");
    assert!(n3.process.0.wait().expect("it ends").success());
    n1.ask(&["wait", "gone", "n3", "--timeout", "60s"]);
    // Its leave message may arrive before the decision.
    assert!(lines.any(|line| line.contains("n3, incarnation ") && line.contains(": left (view")));
    assert!(n1.ask(&["why", "n3"]).starts_with("n3 is left, as the voters have decided in view"));
    let pid = n1.process.pid();
    rustix::process::kill_process(pid, rustix::process::Signal::HUP).expect("it runs");
    n1.ask(&["members"]);
    rustix::process::kill_process(pid, rustix::process::Signal::TERM).expect("it runs");
    assert!(n1.process.0.wait().expect("it ends").success());
    assert!(!n1.socket.exists());
    assert!(lines.last().is_some_and(|line| line.ends_with("this node has stopped: left")));
    assert_eq!(watch.wait().expect("it ends").code(), Some(69));
}

/// A rolling update stops the next voter when this one is ready.
#[test]
fn a_voter_is_ready_only_if_its_vote_counts() {
    let probe = |agent: &Agent| {
        agent.send(b"GET /readyz?quorum HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")
    };
    assert!(probe(&Agent::start("n1", None, &["--voters", "n1,n2,n3"])).contains("no majority"));
    let [n1, _n2, n3] = Agent::three();
    // The probe also needs a complete member list, which may come after the quorum.
    n3.ask(&["wait", "ready", "--timeout", "60s"]);
    let reply = probe(&n3);
    assert!(reply.starts_with("HTTP/1.1 200 "), "{reply}");
    drop(n3);
    let rebuilt = Agent::start("n3", Some(&n1), &[]);
    rebuilt.ask(&["wait", "quorum", "--timeout", "60s"]);
    rebuilt.ask(&["wait", "ready", "--timeout", "60s"]);
    let reply = probe(&rebuilt);
    assert!(reply.contains("this disk has no vote yet"), "{reply}");
}

#[test]
fn scripts_can_tell_what_went_wrong_by_the_status() {
    let agent = Agent::start("n1", None, &[]);
    let status = |args: &[&str]| agent.run(args).status.code();
    let late = agent.run(&["wait", "member", "n2", "--timeout", "500ms"]);
    assert_eq!(late.status.code(), Some(75));
    assert!(
        String::from_utf8_lossy(&late.stderr).contains("not within 500ms: n2 is not a member"),
        "{late:?}"
    );
    assert_eq!(status(&["voters"]), Some(1), "there are none");
    assert_eq!(status(&["keys", "status"]), Some(1), "there are none");
    assert_eq!(status(&["dance"]), Some(2));
    assert_eq!(status(&["run", "--cluster", "test", "--interval", "1ns"]), Some(2));
    assert_eq!(status(&["run", "--cluster", "test"]), Some(1), "another agent is there");
    let nobody = gossipd()
        .args(["--socket", "/nonexistent", "members"])
        .output()
        .expect("gossipd can be started");
    assert_eq!(nobody.status.code(), Some(69));
    assert!(
        String::from_utf8_lossy(&nobody.stderr)
            .contains("no agent answers at /nonexistent: start one")
    );
    // A reader that stops after the first line causes no error message.
    let mut watch = agent.command(&["watch", "--all"]);
    let mut watch = watch
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("gossipd can be started");
    drop(watch.stdout.take());
    agent.ask(&["meta", "set", "a", "b"]);
    let ended = watch.wait_with_output().expect("it ends");
    assert!(ended.status.success() && ended.stderr.is_empty(), "{ended:?}");
}

#[test]
fn each_option_is_a_variable_and_a_misspelt_one_is_an_error() {
    let settings = |variables: &[(&str, &str)], args: &[&str]| {
        let mut command = gossipd();
        command
            .args(["--socket", "/nonexistent", "settings"])
            .args(args)
            .envs(variables.iter().copied());
        command.output().expect("gossipd can be started")
    };
    let cluster = ("GOSSIP_CLUSTER", "orders");
    let output = settings(
        &[
            cluster,
            ("GOSSIP_ECONOMY", "yes"),
            ("GOSSIP_THRESHOLD", "7"),
            ("GOSSIP_SEEDS", "a:1, b:2"),
            ("GOSSIP_KEYS", ""),
            // Kubernetes sets these if there is a service called gossip.
            ("GOSSIP_PORT", "tcp://10.0.0.7:7001"),
            ("GOSSIP_SERVICE_HOST", "10.0.0.7"),
        ],
        &["--threshold", "8", "--json"],
    );
    let answer: Value =
        serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{output:?}"));
    let found = |name: &str| {
        let all = answer["settings"].as_array().expect("a list");
        let one = all
            .iter()
            .find(|setting| setting["name"] == name)
            .unwrap_or_else(|| panic!("no {name}"));
        (one["value"].as_str().map(str::to_owned), one["from"].as_str().expect("a word").to_owned())
    };
    let said = |value: &str, from: &str| (Some(value.to_owned()), from.to_owned());
    assert_eq!(found("cluster"), said("orders", "GOSSIP_CLUSTER"));
    assert_eq!(found("threshold"), said("8", "option"));
    assert_eq!(found("seeds"), said("a:1, b:2", "GOSSIP_SEEDS"));
    assert_eq!(found("interval"), said("800ms", "default"), "it follows from the economy profile");
    assert_eq!(found("lease-length"), said("8s", "default"));
    assert_eq!(found("keys"), (None, "default".to_owned()));
    for (variable, near) in
        [("GOSSIP_SEED", "GOSSIP_SEEDS"), ("GOSSIP_LEASE_LENGHT", "GOSSIP_LEASE_LENGTH")]
    {
        let output = settings(&[cluster, (variable, "1s")], &[]);
        assert_eq!(output.status.code(), Some(2));
        let said = String::from_utf8_lossy(&output.stderr);
        assert!(
            said.contains(&format!("there is no variable {variable}: did you mean {near}?")),
            "{said}"
        );
    }
}

#[test]
fn systemd_is_notified_when_the_socket_answers_and_while_the_node_runs() {
    let dir = tempfile::tempdir().expect("a directory");
    let socket = dir.path().join("notify");
    let manager = UnixDatagram::bind(&socket).expect("a socket");
    manager.set_read_timeout(Some(std::time::Duration::from_mins(1))).expect("a time");
    let api = dir.path().join("api.sock");
    let mut run = gossipd();
    run.arg("--socket").arg(&api).args([
        "run",
        "--cluster",
        "test",
        "--name",
        "n1",
        "--bind",
        "127.0.0.1:0",
    ]);
    run.env("NOTIFY_SOCKET", &socket).env("WATCHDOG_USEC", "200000").stderr(Stdio::null());
    let mut agent = run.spawn().expect("gossipd can be started");
    let next = || {
        let mut text = [0; 256];
        let len = manager.recv(&mut text).expect("the agent says something");
        String::from_utf8_lossy(&text[..len]).into_owned()
    };
    assert_eq!(next(), "READY=1");
    let members = gossipd()
        .arg("--socket")
        .arg(&api)
        .arg("members")
        .output()
        .expect("gossipd can be started");
    assert!(members.status.success(), "{members:?}");
    let mut said: Vec<String> = Vec::new();
    while said.iter().filter(|said| *said == "WATCHDOG=1").count() < 3 {
        said.push(next());
    }
    assert!(said.contains(&"STATUS=this node knows the cluster".to_owned()), "{said:?}");
    let pid = rustix::process::Pid::from_child(&agent);
    rustix::process::kill_process(pid, rustix::process::Signal::INT).expect("it runs");
    while next() != "STOPPING=1" {}
    assert!(agent.wait().expect("it ends").success());
}

#[test]
fn bash_completes_commands_and_options() {
    if !servers::installed("the test of completions", &["bash"]) {
        return;
    }
    let script = r#"source <("$0" completions bash); COMP_WORDS=(gossipd "$@"); COMP_CWORD=$#
                    _gossipd gossipd "${@: -1}" "${COMP_WORDS[-2]}"; echo "${COMPREPLY[*]}""#;
    for (typed, offered) in
        [(&["doc"][..], "doctor"), (&["lease", "hold", "--watch"], "--watchdog")]
    {
        let mut bash = std::process::Command::new("bash");
        let output = bash.args(["-c", script, env!("CARGO_BIN_EXE_gossipd")]).args(typed).output();
        assert_eq!(String::from_utf8_lossy(&output.expect("it runs").stdout).trim(), offered);
    }
}

#[test]
fn the_version_and_the_completions_of_other_shells_are_printed() {
    for (args, expected) in [
        (&["--version"][..], concat!("gossipd ", env!("CARGO_PKG_VERSION"), "\n")),
        (&["completions", "zsh"], "#compdef gossipd\n"),
        (&["completions", "fish"], "complete -c gossipd "),
    ] {
        let output = gossipd().args(args).output().expect("gossipd can be started");
        let printed = String::from_utf8_lossy(&output.stdout);
        assert!(output.status.success() && printed.contains(expected), "{args:?}: {output:?}");
    }
}

#[test]
fn manual_pages_name_variables_but_not_their_values() {
    let dir = tempfile::tempdir().expect("a directory");
    let pages = dir.path().join("man1");
    let status = gossipd().arg("man").arg(&pages).env("GOSSIP_CLUSTER", "a-secret").status();
    assert!(status.expect("it runs").success());
    for name in ["gossipd-lease-hold.1", "gossipd-wrap.1"] {
        let page = std::fs::read_to_string(pages.join(name)).expect("it was written");
        let synopsis = page.split(".SH ").find(|section| section.starts_with("SYNOPSIS"));
        let synopsis = synopsis.expect("it has one");
        assert!(synopsis.contains(r" \fB\-\-\fR <\fICOMMAND"), "{synopsis}");
    }
    let page = std::fs::read_to_string(pages.join("gossipd-run.1")).expect("it was written");
    assert!(
        page.contains("GOSSIP_CLUSTER") && page.contains("HOSTNAME") && !page.contains("secret")
    );
}

/// The commands hide the status of an answer, and cannot send some of these bodies.
#[test]
fn changes_over_http_say_whether_they_are_done_accepted_or_invalid() {
    let agent = Agent::start("n1", None, &["--voters", "n1", "--lease-length", "30s"]);
    agent.ask(&["wait", "quorum", "--timeout", "60s"]);
    let own_seed = format!(r#"{{"seeds":["{}"]}}"#, agent.addr());
    for (request, json, status) in [
        ("PUT /v1/seeds", &*own_seed, 200),
        ("PUT /v1/seeds", r#"{"seeds":[]}"#, 200),
        ("PUT /v1/seeds", r#"{"seeds":["127.0.0.1:port"]}"#, 400),
        ("POST /v1/pause", r#"{"length":"soon"}"#, 400),
        ("POST /v1/pause", r#"{"length":"30s"}"#, 202),
        ("DELETE /v1/pause", "", 202),
        ("PUT /v1/voters", r#"{"voters":["n1"]}"#, 202),
        ("PUT /v1/lease-length", r#"{"length":"40s"}"#, 202),
        ("PUT /v1/level", "", 202),
        ("POST /v1/leave", "", 202),
    ] {
        let head =
            format!("{request} HTTP/1.0\r\nHost: localhost\r\nContent-Type: application/json");
        let answer = agent
            .send(format!("{head}\r\nContent-Length: {}\r\n\r\n{json}", json.len()).as_bytes());
        assert!(answer.starts_with(&format!("HTTP/1.0 {status} ")), "{request} {json}: {answer}");
        assert_eq!(body(&answer)["changed"] == true, status != 400, "{request} {json}: {answer}");
    }
}
