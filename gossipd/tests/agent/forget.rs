//! A cluster without voters forgets crashed members, on request or after a time.

use crate::agents::{Agent, eventually};

fn wait_for(agent: &Agent, condition: &str, name: &str) {
    agent.ask(&["wait", condition, name, "--timeout", "60s"]);
}

#[test]
fn a_member_is_forgotten_everywhere_on_request() {
    let n1 = Agent::start("n1", None, &[]);
    let [n2, n3] = ["n2", "n3"].map(|name| Agent::start(name, Some(&n1), &[]));
    for agent in [&n1, &n2] {
        wait_for(agent, "member", "n3");
    }
    drop(n3);
    eventually("n3 is not routable", || !n1.ask(&["members", "--usable"]).contains("n3"));
    n1.until(&["members"], "n3    undecided  unreachable");
    n1.until(&["why", "n3", "--json"], r#""event":"unreachable""#);
    assert!(n1.ask(&["why", "n3"]).contains("It is not routable: it is unreachable."));
    assert_eq!(n1.status("GET", "/readyz").0, 200);

    n1.ask(&["forget", "n3"]);
    assert!(!n1.ask(&["members"]).contains("n3"));
    wait_for(&n2, "gone", "n3");
    n1.until(&["why", "n3", "--json"], r#""event":"forgotten""#);
    assert_eq!(n1.status("DELETE", "/v1/members/n3"), (404, "not_found".to_owned()));
}

#[test]
fn a_member_is_forgotten_after_the_configured_time() {
    let n1 = Agent::start("n1", None, &["--forget-after", "1s"]);
    let n2 = Agent::start("n2", Some(&n1), &[]);
    wait_for(&n1, "member", "n2");
    let settings = n2.ask(&["settings"]);
    assert!(
        settings.lines().any(|line| line.starts_with("forget-after") && !line.contains(" - ")),
        "{settings}"
    );
    drop(n2);
    wait_for(&n1, "gone", "n2");
}

#[test]
fn a_cluster_with_voters_forgets_no_member() {
    let n1 = Agent::start("n1", None, &["--voters", "n1", "--lease-length", "30s"]);
    let _n2 = Agent::start("n2", Some(&n1), &[]);
    wait_for(&n1, "member", "n2");
    let refused = n1.run(&["forget", "n2"]);
    assert_eq!(refused.status.code(), Some(1));
    assert!(String::from_utf8_lossy(&refused.stderr).contains("voters"), "{refused:?}");
}
