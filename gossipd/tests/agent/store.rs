//! Agents whose views are in a real etcd, and agents that choose their voters.

use std::assert_matches;
use std::collections::BTreeSet;
use std::fs;
use std::io::{BufRead as _, BufReader, Write as _};

use serde_json::json;
use servers::{Authority, EtcdCluster, installed, loopback};

use crate::agents::{Agent, eventually, gossipd};
use crate::doctor::Findings;
use crate::openapi_schemas::undeclared;
use crate::process::Process;

/// The token with which a command gets the lease.
fn token(agent: &Agent) -> u64 {
    let said = agent.ask(&[
        "lease",
        "hold",
        "job",
        "--wait",
        "60s",
        "--",
        "sh",
        "-c",
        "echo $GOSSIP_TOKEN",
    ]);
    said.trim().parse().expect("a token")
}

fn headline(agent: &Agent) -> String {
    let mut stream = agent.connect();
    stream
        .write_all(b"GET /v1/overview HTTP/1.0\r\nHost: localhost\r\n\r\n")
        .expect("the agent reads");
    let mut lines = BufReader::new(stream).lines().map_while(Result::ok);
    let data = lines.find_map(|line| {
        serde_json::from_str::<serde_json::Value>(line.strip_prefix("data:")?).ok()
    });
    data.expect("an overview")["summary"].to_string()
}

#[test]
fn an_operator_initialises_etcd_and_takes_over_from_a_lost_voter() {
    if !skip::kernel::has_subreapers() {
        return;
    }
    if !installed("the test of gossipd with etcd", EtcdCluster::PROGRAMS) {
        return;
    }
    let (ip, authority, dir) =
        (loopback(), Authority::new().expect("openssl"), tempfile::tempdir().expect("a directory"));
    let mut etcd = EtcdCluster::start(ip, 1, Some(&authority)).expect("etcd starts");
    for command in ["user add root:secret", "auth enable"] {
        etcd.etcdctl(&command.split(' ').collect::<Vec<_>>()).expect(command);
    }
    let (client, password) =
        (authority.issue("client", "/O=test", ip).expect("openssl"), dir.path().join("password"));
    fs::write(&password, "secret\n").expect("writable");
    let store = format!("etcd://{}/gossip/test", etcd.endpoints()[0]);
    let files = [authority.cert(), client.cert, client.key, password];
    let [ca, cert, key, password] = files.each_ref().map(|path| path.to_str().expect("UTF-8"));
    let tls = ["--etcd-ca", ca, "--etcd-cert", cert, "--etcd-key", key];
    let access = [&tls[..], &["--etcd-user", "root", "--etcd-password-file", password]].concat();
    let init = |options: &[&str]| {
        let output =
            gossipd().args(["store", "init"]).env("GOSSIP_STORE", &store).args(options).output();
        let output = output.expect("gossipd can be started");
        (
            output.status.code(),
            String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned(),
        )
    };
    assert_matches!(init(&tls), (Some(1), said) if said.contains("give a user and a password"));
    assert_eq!(init(&access), (Some(0), "wrote the initial record\n".to_owned()));

    // On a busy machine, shorter leases would cause evictions.
    let options =
        [&access[..], &["--store", &store, "--store-grace", "never", "--lease-length", "3s"]]
            .concat();
    let mut first = Agent::start("n1", None, &options);
    let before = token(&first);
    assert_matches!(init(&access), (Some(0), said) if said.contains("stays as it is"));
    let second = Agent::start("n2", None, &options);
    second.ask(&["wait", "quorum", "--timeout", "60s"]);
    let findings = Findings::of(&first);
    assert!(findings.about("store").iter().any(|finding| finding.starts_with("good: etcd://")));
    assert_eq!(findings.about("seeds"), [""; 0]);

    let take_over = ["store", "take-over", "--voters-have-ended"];
    assert_eq!(second.run(&take_over[..2]).status.code(), Some(2));
    let refused = second.run(&take_over);
    assert!(String::from_utf8_lossy(&refused.stderr).contains("hears a majority"), "{refused:?}");
    assert_eq!(second.status("POST", "/v1/store/takeover"), (409, "refused".to_owned()));
    first.kill();
    second.until(&["store"], "run `gossipd store take-over`");
    assert_eq!(undeclared("get", "/v1/store", &second.get("/v1/store")), BTreeSet::new());
    assert!(headline(&second).contains("waits for an operator"));
    assert_eq!(second.get("/v1/store")["takeover"]["by"], "n2");
    assert_eq!(second.json(&take_over), json!({"changed": true}));
    assert!(token(&second) > before);
    let status = second.json(&["store"]);
    assert_eq!(
        [&status["voter"], &status["takeovers"], &status["grace"]],
        [&json!(true), &json!(1), &json!(null)]
    );
    let metrics = second.send(b"GET /metrics HTTP/1.0\r\nHost: localhost\r\n\r\n");
    assert!(metrics.contains("\ngossip_store_takeovers_total 1\n"), "{metrics}");

    // The request for a lease makes the voter use the store at once.
    etcd.kill(0);
    assert_eq!(
        second.run(&["lease", "hold", "other", "--wait", "0", "--", "true"]).status.code(),
        Some(75)
    );
    second.until(&["store"], "that the server runs");
    assert!(Findings::of(&second).about("store")[0].starts_with("wrong: etcd at"));
    eventually("the page has the error", || headline(&second).contains("cannot use the store"));
}

#[test]
fn outside_a_pod_the_kubernetes_store_is_refused() {
    let dir = tempfile::tempdir().expect("a directory");
    let mut run = Agent::command_to_run(dir.path(), "n1", None, &["--store", "kubernetes"]);
    let output =
        run.env_remove("KUBERNETES_SERVICE_HOST").stderr(std::process::Stdio::piped()).output();
    let output = output.expect("gossipd can be started");
    assert_eq!(output.status.code(), Some(2));
    assert!(String::from_utf8_lossy(&output.stderr).contains("not a Kubernetes pod"), "{output:?}");
}

#[test]
fn a_file_for_etcd_that_cannot_be_read_is_named() {
    let dir = tempfile::tempdir().expect("a directory");
    let listener = std::net::TcpListener::bind("127.0.0.1:0").expect("a socket");
    let store = format!("etcd://{}/key", listener.local_addr().expect("an address"));
    let mut init = gossipd();
    init.args(["store", "init", "--store", &store, "--etcd-ca", "missing.crt"]);
    let output = init.current_dir(&dir).output().expect("gossipd can be started");
    let said = String::from_utf8_lossy(&output.stderr);
    assert!(said.contains("cannot read") && said.contains("missing.crt"), "{said}");
    assert_eq!(output.status.code(), Some(2));
}

#[test]
fn with_auto_voters_one_initial_voter_becomes_three() {
    let options = ["--auto-voters", "--lease-length", "3s", "--host", "rack-1"];
    let first = Agent::start("n1", None, &[&options[..], &["--voters", "n1"]].concat());
    let _others = ["n2", "n3"].map(|name| Agent::start(name, Some(&first), &options));
    first.ask(&["wait", "quorum", "--timeout", "60s"]);
    eventually("all three vote", || first.get("/v1/view")["voters"] == json!(["n1", "n2", "n3"]));
    assert!(first.ask(&["members"]).contains("gossip.host=rack-1"));
    assert_eq!(first.status("GET", "/v1/store"), (404, "not_found".to_owned()));
}

#[test]
fn a_killed_sole_voter_leads_again_without_a_grace_period() {
    if !skip::kernel::has_subreapers() {
        return;
    }
    if !installed("the test of a restart with etcd", EtcdCluster::PROGRAMS) {
        return;
    }
    let etcd = EtcdCluster::start(loopback(), 1, None).expect("etcd starts");
    let store = format!("etcd://{}/gossip/test", etcd.endpoints()[0]);
    for changed in [true, false] {
        let init = gossipd().args(["store", "init", "--json", "--store", &store]).output().unwrap();
        assert_eq!(serde_json::from_slice(&init.stdout).ok(), Some(json!({"changed": changed})));
    }
    let options = ["--store", &store, "--store-grace", "never", "--lease-length", "3s"];
    let mut agent = Agent::start("n1", None, &options);
    let before = token(&agent);
    agent.restart("n1", &options);
    assert!(token(&agent) > before);
}

#[tokio::test]
#[ignore = "costly: .ci/costly runs it"]
async fn a_voter_that_left_while_the_store_was_down_leads_again_without_a_grace_period() {
    if !skip::kernel::has_subreapers() || !installed("an outage of etcd", EtcdCluster::PROGRAMS) {
        return;
    }
    let mut etcd = EtcdCluster::start(loopback(), 1, None).expect("etcd starts");
    let store = format!("etcd://{}/gossip/test", etcd.endpoints()[0]);
    let init = gossipd().args(["store", "init", "--store", &store]).output().expect("it runs");
    assert!(init.status.success(), "{init:?}");
    let options = ["--store", &store, "--store-grace", "never", "--lease-length", "2s"];
    let mut agent = Agent::start("n1", None, &options);
    let before = token(&agent);

    etcd.kill(0);
    assert_eq!(agent.json(&["leave"])["reason"], "left");
    agent.process.end().await;
    etcd.start_member(0).expect("etcd starts again");
    agent.restart_unchanged();
    assert!(token(&agent) > before);
}

#[test]
fn a_handover_with_a_store_says_that_it_ends_the_holder() {
    if !skip::kernel::has_subreapers() || !installed("a handover with etcd", EtcdCluster::PROGRAMS)
    {
        return;
    }
    let etcd = EtcdCluster::start(loopback(), 1, None).expect("etcd starts");
    let store = format!("etcd://{}/gossip/test", etcd.endpoints()[0]);
    let init = gossipd().args(["store", "init", "--store", &store]).output().expect("it runs");
    assert!(init.status.success(), "{init:?}");
    let agent = Agent::start("n1", None, &["--store", &store, "--lease-length", "3s"]);
    let _holder = Process::start(&mut agent.lease(&["hold", "db", "--", "sleep", "600"]));
    eventually("it holds", || agent.get("/v1/leases")["leases"][0]["held_here"] == true);
    let said = String::from_utf8(agent.run(&["handover"]).stderr).expect("UTF-8");
    assert!(said.contains(r#"ends the holder of the lease "db""#), "{said}");
    assert!(!said.contains("Start the next one now"), "{said}");
}

#[test]
fn a_voter_that_cannot_hand_its_vote_over_says_so_and_leaves() {
    let agent =
        Agent::start("n1", None, &["--auto-voters", "--voters", "n1", "--lease-length", "3s"]);
    agent.ask(&["wait", "quorum", "--timeout", "60s"]);
    let left = agent.json(&["leave"]);
    assert_eq!([&left["reason"], &left["vote_not_handed_over"]], [&json!("left"), &json!(true)]);
}
