//! Metadata that is set at run time survives a restart.

use std::fs;
use std::process::Stdio;

use serde_json::{Value, json};

use crate::agents::{Agent, cluster_name, eventually};

fn metadata(agent: &Agent) -> Value {
    agent.get("/v1/members/n1")["metadata"].clone()
}

#[test]
fn a_change_survives_restarts_until_its_option_is_edited() {
    let options = ["--meta", "role=web,version=1,old=x"];
    let mut agent = Agent::start("n1", None, &options);
    for change in [
        &["meta", "set", "role", "db"][..],
        &["meta", "set", "rack", "7"],
        &["meta", "remove", "old"],
        &["drain"],
    ] {
        agent.ask(change);
    }
    agent.restart("n1", &["--meta", "role=web,version=2,old=x"]);
    assert_eq!(
        metadata(&agent),
        json!({"role": "db", "version": "2", "rack": "7", "gossip.draining": "true"})
    );

    agent.restart("n1", &["--meta", "role=cache,old=x"]);
    assert_eq!(metadata(&agent)["role"], "cache");
    agent.ask(&["undrain"]);
    agent.restart("n1", &options);
    assert_eq!(metadata(&agent), json!({"role": "web", "version": "1", "rack": "7"}));
}

#[test]
fn a_restart_never_makes_a_member_ready() {
    let mut agent = Agent::start("n1", None, &["--not-ready"]);
    agent.ask(&["set-ready", "true"]);
    assert_eq!(agent.status("GET", "/readyz").0, 200);
    agent.restart("n1", &["--not-ready"]);
    assert_eq!(agent.status("GET", "/readyz").1, "not_ready");

    agent.restart("n1", &[]);
    agent.ask(&["set-ready", "false"]);
    agent.restart("n1", &[]);
    assert_eq!(agent.status("GET", "/readyz").1, "not_ready");
}

#[test]
fn a_readiness_with_a_time_limit_ends_by_itself_and_with_a_restart() {
    let mut agent = Agent::start("n1", None, &[]);
    agent.ask(&["set-ready", "true", "--ttl", "50ms"]);
    eventually("the expiry", || agent.status("GET", "/readyz").1 == "not_ready");
    agent.ask(&["set-ready", "true", "--ttl", "1h"]);
    assert_eq!(agent.status("GET", "/readyz").0, 200);
    agent.restart("n1", &[]);
    assert_eq!(agent.status("GET", "/readyz").1, "not_ready");

    for args in [["set-ready", "false", "--ttl", "1s"], ["set-ready", "true", "--ttl", "0"]] {
        assert_eq!(agent.run(&args).status.code(), Some(2), "{args:?}");
    }
    for (method, query) in [("PUT", "?ttl=1s"), ("POST", ""), ("POST", "?ttl=0")] {
        assert_eq!(agent.status(method, &format!("/v1/ready{query}")).0, 400, "{method} {query}");
    }
    agent.ask(&["set-ready", "true"]);
    agent.restart("n1", &[]);
    assert_eq!(agent.status("GET", "/readyz").0, 200);
}

#[test]
fn stored_entries_that_no_longer_fit_do_not_prevent_a_start() {
    let long = "x".repeat(210);
    let mut agent = Agent::start("n1", None, &[]);
    agent.ask(&["meta", "set", "a", &long]);
    agent.ask(&["drain"]);
    agent.restart("n1", &["--meta", &format!("b={long}")]);
    assert_eq!(metadata(&agent), json!({"a": long, "b": long, "gossip.draining": "true"}));
    agent.ask(&["undrain"]);
    agent.restart("n1", &["--meta", &format!("b={long},c={long}")]);
    assert_eq!(metadata(&agent), json!({"b": long, "c": long}));
}

#[test]
fn a_drain_and_the_end_of_a_timed_readiness_survive_a_crash_without_a_data_directory() {
    let mut agent = Agent::start_without_data("n1");
    agent.ask(&["meta", "set", "rack", "7"]);
    agent.ask(&["drain"]);
    agent.ask(&["set-ready", "true", "--ttl", "1h"]);
    agent.restart_unchanged();
    assert_eq!(metadata(&agent), json!({"gossip.draining": "true", "gossip.ready": "false"}));
    agent.ask(&["undrain"]);
    agent.ask(&["set-ready", "true"]);
    agent.restart_unchanged();
    assert_eq!(metadata(&agent), json!({}));
}

#[test]
fn a_drain_does_not_pass_to_another_member_on_the_same_socket() {
    let mut agent = Agent::start_without_data("n1");
    agent.ask(&["drain"]);
    agent.ask(&["set-ready", "false"]);
    agent.ask(&["handover"]);
    let (own, other) = (cluster_name(), format!("{}-other", cluster_name()));
    for (cluster, name, applies) in [(&own, "n2", false), (&other, "n1", false), (&own, "n1", true)]
    {
        agent.restart_without_data(cluster, name);
        let status = agent.get("/v1/self");
        assert!(status["draining"] == applies && status["not_ready"] == applies, "{status}");
    }
}

#[test]
fn a_new_name_that_lists_cannot_express_is_refused_but_an_existing_one_opens() {
    let dir = tempfile::tempdir().expect("a directory");
    for name in [" web", "a b", "a,b", "web\n"] {
        let mut run = Agent::command_to_run(dir.path(), name, None, &[]);
        let output = run.stderr(Stdio::piped()).output().expect("it starts");
        assert_eq!(output.status.code(), Some(2), "{name:?}");
        assert!(String::from_utf8_lossy(&output.stderr).contains("commas and blanks"));
    }

    let mut agent = Agent::start("n1", None, &[]);
    agent.kill();
    let data = agent.dir().join("data");
    fs::remove_dir_all(&data).expect("writable");
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    runtime.expect("a runtime").block_on(async {
        let builder = gossip::Node::builder(cluster_name(), "a b").data_dir(data);
        builder.start().await.expect("starts").shutdown().await;
    });
    agent.restart("a b", &[]);
    assert_eq!(agent.get("/v1/self")["node"], "a b");
}

#[test]
fn a_file_that_cannot_be_written_or_read_is_reported() {
    let mut agent = Agent::start("n1", None, &[]);
    let (file, temporary) =
        (agent.dir().join("data/metadata.json"), agent.dir().join("data/metadata.tmp"));
    fs::create_dir(&temporary).expect("writable");
    assert_eq!(agent.status("PUT", "/v1/drain"), (500, "storage".to_owned()));
    assert_eq!(agent.status("GET", "/readyz").1, "draining", "it is in effect anyway");
    fs::remove_dir(&temporary).expect("writable");
    agent.ask(&["drain"]);
    assert!(
        fs::read_to_string(&file).is_ok_and(|text| text.contains("gossip.draining")),
        "a repetition stores it"
    );

    agent.kill();
    fs::write(&file, "{").expect("writable");
    let output = Agent::command_to_run(agent.dir(), "n1", None, &[])
        .stderr(Stdio::piped())
        .output()
        .expect("it starts");
    assert_eq!(output.status.code(), Some(1));
    assert!(String::from_utf8_lossy(&output.stderr).contains("metadata.json"), "{output:?}");
}
