//! What an agent reports about keys, clocks, opinions and the cluster version.

use std::time::{SystemTime, UNIX_EPOCH};

use serde_json::{Value, json};

use crate::agents::{Agent, eventually, founded, gossipd};

#[test]
fn a_new_key_is_listed_with_the_members_that_use_it() {
    let new = gossipd().args(["keys", "new", "--json"]).output().expect("gossipd can be started");
    let new: Value = serde_json::from_slice(&new.stdout).expect("JSON");
    let dir = tempfile::tempdir().expect("a directory");
    let file = dir.path().join("keys");
    std::fs::write(&file, format!("key {}", new["key"].as_str().expect("a key"))).unwrap();
    let options = ["--keys", file.to_str().expect("UTF-8")];
    let n1 = Agent::start("n1", None, &options);
    let _n2 = Agent::start("n2", Some(&n1), &options);

    let status = || n1.json(&["keys", "status"]);
    eventually("n2 uses the key", || status()["keys"][0]["members"] == json!(["n2"]));
    let status = status();
    assert_eq!([&status["unheard"], &status["problem"]], [&json!([]), &Value::Null]);
    let row = format!("\n{}  n2\n", status["keys"][0]["key"].as_str().expect("a tag"));
    let table = n1.ask(&["keys", "status"]);
    assert!(table.ends_with(&row), "{table}");
}

#[test]
fn the_clocks_of_one_host_agree() {
    let n1 = Agent::start("n1", None, &["--voters", "n1", "--lease-length", "30s"]);
    let _n2 = Agent::start("n2", Some(&n1), &[]);
    let now = || SystemTime::now().duration_since(UNIX_EPOCH).unwrap().as_secs_f64();
    let bounds = |pair: &Value| serde_json::from_value::<[f64; 2]>(pair.clone()).expect("bounds");
    eventually("the clock of n2 is read", || n1.get("/v1/clocks")["members"][0]["off"].is_array());

    let (before, clocks, after) = (now(), n1.get("/v1/clocks"), now());
    let [earliest, latest] = bounds(&clocks["time"]);
    assert!(earliest <= after && before <= latest, "{before} to {after}: {clocks}");
    let [least, most] = bounds(&clocks["members"][0]["ahead"]);
    assert!(clocks["members"][0]["node"] == "n2" && least <= 0.0 && 0.0 <= most, "{clocks}");
}

#[test]
fn the_opinions_of_other_members_are_listed_and_are_events_only_on_request() {
    let n1 = Agent::start("n1", None, &[]);
    let [_n2, n3] = ["n2", "n3"].map(|name| Agent::start(name, Some(&n1), &[]));
    let is_of_n2 = |said: &Value, opinion: &str| {
        said["observer"] == "n2" && said["node"] == "n3" && said["opinion"] == opinion
    };
    let is_listed = |opinion| {
        let answer = n1.get("/v1/suspicions");
        answer["suspicions"].as_array().expect("a list").iter().any(|it| is_of_n2(it, opinion))
    };
    let is_event = |options: &[&str]| {
        let past = n1.ask(&[&["watch", "--past", "--json"], options].concat());
        past.lines().any(|line| is_of_n2(&serde_json::from_str(line).expect("JSON"), "suspect"))
    };
    eventually("n2 trusts n3", || is_listed("trust"));
    drop(n3);
    eventually("n2 suspects n3", || is_listed("suspect"));
    eventually("that is an event", || is_event(&["--opinions"]));
    assert!(!is_event(&[]));
}

#[tokio::test]
async fn the_cluster_version_is_raised_on_request() {
    let agent = Agent::launch("n1", None, &["--voters", "n1", "--raise-after", "never"]);
    founded(&agent.socket).await;
    let before = agent.json(&["level"]);
    assert!(before["next"].as_u64() > before["level"].as_u64(), "{before}");
    assert_eq!(before["behind"], json!([]));
    assert_eq!(agent.json(&["level", "raise"]), json!({"changed": true}));
    agent.until(&["level"], &format!("cluster version {}, the highest", before["next"]));
}

#[tokio::test]
async fn a_voter_that_has_left_is_not_called_dead_for_an_earlier_incarnation() {
    let [mut n1, mut n2, n3] = Agent::three();
    n2.kill();
    n1.until(&["why", "n2"], "n2 is dead");
    n2.restart_unchanged();
    n1.until(&["why", "n2"], "n2 is alive");
    n2.ask(&["leave"]);
    n2.process.end().await;
    n3.until(&["why", "n2"], "It is not a member");
    n1.restart("n1", &["--voters", "n1,n2,n3", "--seeds", &n3.addr()]);
    let said = n1.ask(&["why", "n2"]);
    assert!(said.starts_with("n2 is not a member") && said.contains("may have left"), "{said}");
}
