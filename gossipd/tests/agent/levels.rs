//! The suspicion level and timeout of each observed member, in the API, the metrics and the table.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use gossip::testing::{Network, Outcome};
use rustix::process::{Signal, kill_process};
use serde_json::Value;
use tokio::time::{sleep, timeout};

use crate::agents::{Agent, eventually, gossipd};

const PHI: &str = "gossip_member_phi";
const LEVEL: &str = "gossip_member_suspicion_level";
const TIMEOUT: &str = "gossip_member_timeout_seconds";

/// A member's entry in `/v1/members`, or null.
fn listed(agent: &Agent, name: &str) -> Value {
    let answer = agent.get("/v1/members");
    let members = answer["members"].as_array().expect("a list");
    members.iter().find(|member| member["node"] == name).cloned().unwrap_or_default()
}

fn wait_for_level(agent: &Agent, name: &str) {
    eventually("the member has a level", || listed(agent, name)["phi"].is_number());
}

fn scrape(agent: &Agent) -> String {
    agent.send(b"GET /metrics HTTP/1.0\r\nHost: localhost\r\n\r\n")
}

/// The values of a metric, by the escaped name of the member.
fn samples(text: &str, metric: &str) -> BTreeMap<String, f64> {
    let prefix = format!("{metric}{{member=\"");
    text.lines()
        .filter_map(|line| line.strip_prefix(&prefix)?.rsplit_once("\"} "))
        .map(|(member, value)| (member.to_owned(), value.parse().expect("a number")))
        .collect()
}

fn cells(table: &str, row: usize) -> Vec<&str> {
    let line = table.lines().nth(row).expect("a row");
    line.split("  ").map(str::trim).filter(|cell| !cell.is_empty()).collect()
}

#[test]
fn only_an_observed_member_has_a_level_and_the_table_shows_it_on_request() {
    let n1 = Agent::start("n1", None, &[]);
    let _n2 = Agent::start("n2", Some(&n1), &[]);
    wait_for_level(&n1, "n2");
    for other in [listed(&n1, "n2"), n1.get("/v1/members/n2")] {
        assert!(other["phi"].as_f64() >= Some(0.0), "{other}");
        assert!(other["timeout"].as_f64() > Some(0.1), "{other}");
    }
    for own in [listed(&n1, "n1"), n1.get("/v1/members/n1")] {
        assert_eq!([own.get("phi"), own.get("timeout")], [Some(&Value::Null); 2]);
    }

    let table = n1.ask(&["members"]);
    assert_eq!(cells(&table, 0), ["name", "verdict", "suspected by", "address", "metadata"]);
    let table = n1.ask(&["members", "--levels"]);
    assert_eq!(cells(&table, 0)[3..], ["level", "φ", "timeout", "address", "metadata"]);
    assert_eq!(cells(&table, 1)[3..6], ["-", "-", "-"]);
    let other = cells(&table, 2);
    assert!(other[3..5].iter().all(|cell| cell.parse::<f64>().is_ok()), "{table}");
    assert!(other[5].strip_suffix('s').is_some_and(|it| it.parse::<f64>().is_ok()), "{table}");
}

#[test]
fn the_level_of_a_silent_member_passes_the_threshold() {
    if !skip::kernel::has_job_control() {
        return;
    }
    // One voter of two cannot evict the other, so it keeps observing it.
    let voters = ["--voters", "n1,n2", "--lease-length", "3s"];
    let n1 = Agent::start("n1", None, &voters);
    let n2 = Agent::start("n2", Some(&n1), &voters);
    n1.ask(&["wait", "quorum", "--timeout", "60s"]);
    eventually("the link is learnt", || {
        let member = listed(&n1, "n2");
        member["phi"] == 0.0 && member["timeout"].as_f64() < Some(2.0)
    });
    kill_process(n2.process.pid(), Signal::STOP).expect("it runs");
    // φ can fall between two readings, because n1 subtracts its own pauses from the silence.
    eventually("the level is high in the API and in the metrics", || {
        listed(&n1, "n2")["phi"].as_f64() >= Some(5.0) && samples(&scrape(&n1), PHI)["n2"] >= 5.0
    });
}

#[test]
fn series_have_escaped_names_and_end_when_the_member_leaves_or_is_unreachable() {
    let n1 = Agent::start("n1", None, &[]);
    let names = [r#"a"b"\c"#, "n2", "n3"];
    let [leaves, _stays, crashes] = names.map(|name| Agent::start(name, Some(&n1), &[]));
    let has_series_of = |members: &[&str]| {
        let text = scrape(&n1);
        [PHI, TIMEOUT].iter().all(|metric| samples(&text, metric).keys().eq(members))
    };
    eventually("all have series", || has_series_of(&[r#"a\"b\"\\c"#, "n2", "n3"]));
    leaves.ask(&["leave"]);
    eventually("one has left", || has_series_of(&["n2", "n3"]));
    drop(crashes);
    eventually("one has crashed", || has_series_of(&["n2"]));
    let crashed = listed(&n1, "n3");
    assert!(crashed["unreachable"] == true && crashed["phi"].is_null(), "{crashed}");
    assert_eq!(crashed["health"], "unreachable");
}

#[test]
#[ignore = "costly: .ci/costly runs it"]
fn a_voter_is_known_although_it_has_not_returned_after_all_have_crashed() {
    let [mut n1, n2, n3] = Agent::three();
    n1.kill();
    drop((n2, n3));
    n1.restart("n1", &["--voters", "n1,n2,n3", "--lease-length", "3s"]);
    let about = n1.get("/v1/members/n3");
    assert!(about["verdict"] != "alive" && about["vote"].is_string(), "{about}");
    // It is alone, so it cannot tell whether either of these runs elsewhere.
    assert_eq!(n1.status("GET", "/v1/members/n4").0, 503);
    assert_eq!(n1.run(&["wait", "gone", "n3", "--timeout", "0"]).status.code(), Some(75));
}

#[test]
fn a_dead_member_keeps_a_rising_level_and_one_that_left_has_none() {
    let n1 = Agent::start("n1", None, &["--voters", "n1"]);
    n1.ask(&["wait", "quorum", "--timeout", "60s"]);
    let [leaves, crashes] = ["n2", "n3"].map(|name| Agent::start(name, Some(&n1), &[]));
    for name in ["n2", "n3"] {
        eventually("it is measured", || listed(&n1, name)["suspicion_source"] == "detector");
    }
    leaves.ask(&["leave"]);
    drop(crashes);
    eventually("it is dead, at a high level", || {
        let about = n1.get("/v1/members/n3");
        about["verdict"] == "dead" && about["suspicion_level"].as_f64() > Some(8.0)
    });
    assert!(n1.ask(&["why", "n3"]).contains(", extrapolated since it reached the threshold."));
    assert!(n1.get("/v1/members/n2")["suspicion_level"].is_null());
    let levels = samples(&scrape(&n1), LEVEL);
    assert!(levels.keys().eq(["n3"]) && levels["n3"] > 8.0, "{levels:?}");
}

/// The text format allows only one header for each metric.
#[test]
fn the_samples_of_each_metric_are_adjacent() {
    let n1 = Agent::start("n1", None, &[]);
    let _others = ["n2", "n3"].map(|name| Agent::start(name, Some(&n1), &[]));
    wait_for_level(&n1, "n2");
    wait_for_level(&n1, "n3");
    n1.ask(&["state", "set", "key", "value"]);
    let text = scrape(&n1);
    let mut headers = BTreeSet::new();
    for header in text.lines().filter_map(|line| line.strip_prefix("# TYPE ")) {
        assert!(headers.insert(header), "{header} is repeated");
    }
    assert!(headers.contains("gossip_state_keys gauge"), "{text}");
}

#[tokio::test(start_paused = true)]
async fn in_a_larger_cluster_only_neighbours_have_series_and_levels_wake_no_watcher() -> Outcome {
    let network = Network::new(1);
    let nodes = network.start_cluster_without_voters(24).await?;
    sleep(Duration::from_secs(10)).await;
    let node = &nodes[0];
    let mut watch = node.watch();
    assert_eq!(watch.next().await.expect("runs").len(), 24);

    let readings = node.detectors().await?;
    // There are two neighbours on each of five rings.
    assert!((2..=10).contains(&readings.len()), "{readings:?}");
    let text = node.metrics().await?.to_string();
    let (levels, timeouts) = (samples(&text, PHI), samples(&text, TIMEOUT));
    for other in &nodes {
        let (name, reading) = (other.id().as_str(), node.detector(other.id()).await?);
        assert_eq!(readings.get(other.id()).copied(), reading);
        assert_eq!(levels.get(name).copied(), reading.map(|it| it.phi));
        assert_eq!(timeouts.get(name).copied(), reading.map(|it| it.timeout.as_secs_f64()));
    }

    assert!(timeout(Duration::from_millis(2_050), watch.next()).await.is_err());
    assert_ne!(node.detectors().await?, readings);
    Ok(())
}

#[test]
fn silence_max_limits_the_timeout() {
    // Heartbeats that are skipped at the reduced rate would add to the timeout.
    let options = ["--silence-max", "750ms", "--threshold", "100", "--watch-interval", "100ms"];
    let n1 = Agent::start("n1", None, &options);
    let _n2 = Agent::start("n2", Some(&n1), &options);
    eventually("the list has the limit", || listed(&n1, "n2")["timeout"] == 0.75);
    eventually("the metric has it", || samples(&scrape(&n1), TIMEOUT).get("n2") == Some(&0.75));
}

#[test]
fn silence_max_has_a_variable_a_default_and_a_range() {
    let settings = |value: &str| {
        let mut command = gossipd();
        command.args(["settings", "--cluster", "test", "--name", "n1", "--interval", "200ms"]);
        command.arg("--json").env("GOSSIP_SILENCE_MAX", value).output().expect("it runs")
    };
    for (given, value, from) in [("30s", "30s", "GOSSIP_SILENCE_MAX"), ("", "10s", "default")] {
        let answer: Value = serde_json::from_slice(&settings(given).stdout).expect("JSON");
        let setting = serde_json::json!({ "name": "silence-max", "value": value, "from": from });
        assert!(answer["settings"].as_array().expect("a list").contains(&setting), "{answer}");
    }
    let refused = settings("900ms");
    assert_eq!(refused.status.code(), Some(2));
    let message = String::from_utf8_lossy(&refused.stderr);
    assert!(message.contains("silence_max = 900ms is outside 1s"), "{message}");
}
