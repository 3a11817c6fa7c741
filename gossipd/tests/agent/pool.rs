//! Pools, placement, readiness and draining in a cluster without voters; and the holder of a lease.

use std::collections::BTreeSet;
use std::io::Write as _;
use std::process::Stdio;

use serde_json::Value;

use crate::agents::{Agent, eventually, lines_of};

fn names(answer: &Value) -> Vec<String> {
    let members = answer["members"].as_array().expect("a list");
    members.iter().map(|member| member["node"].as_str().expect("a name").to_owned()).collect()
}

#[test]
fn a_member_gets_work_only_while_it_is_ready_and_not_draining() {
    let n1 = Agent::start("n1", None, &[]);
    let n2 = Agent::start("n2", Some(&n1), &["--not-ready"]);
    let offered = |expected: &[&str]| {
        for command in [&["pool"][..], &["members", "--usable"]] {
            eventually("the change has spread", || names(&n1.json(command)) == expected);
        }
    };
    eventually("n2 is heard", || names(&n1.json(&["pool", "--include-unready"])) == ["n1", "n2"]);
    offered(&["n1"]);
    assert_eq!(names(&n1.json(&["place", "key", "--replicas=2", "--include-unready"])).len(), 2);
    assert_eq!([&n1, &n2].map(|agent| agent.status("GET", "/readyz").1), ["", "not_ready"]);
    assert!(n1.ask(&["why", "n2"]).contains("It is not routable: it is not ready."));

    assert_eq!(n2.ask(&["set-ready", "true"]), "changed\n");
    assert_eq!(n2.json(&["pool"])["rank"], 1, "its own pool shows that at once");
    offered(&["n1", "n2"]);

    n2.ask(&["drain"]);
    // A health check does not undo it.
    n2.ask(&["set-ready", "true"]);
    offered(&["n1"]);
    assert_eq!([n2.status("GET", "/readyz").1, n2.status("GET", "/livez").1], ["draining", ""]);
    assert_eq!(n2.json(&["pool"])["rank"], Value::Null);
    assert!(
        String::from_utf8_lossy(&n2.run(&["doctor"]).stdout)
            .contains("readiness: this member is draining")
    );
    n2.ask(&["undrain"]);
    offered(&["n1", "n2"]);
}

#[test]
fn all_members_place_a_key_alike_within_the_filter() {
    let n1 = Agent::start("n1", None, &["--zone", "a", "--meta", "role=db"]);
    let n2 = Agent::start("n2", Some(&n1), &["--zone", "a", "--meta", "role=db", "--weight", "2"]);
    let n3 = Agent::start("n3", Some(&n1), &["--zone", "b"]);
    for agent in [&n1, &n3] {
        eventually("all are in the pool", || names(&agent.json(&["pool"])).len() == 3);
    }
    let pool = n1.json(&["pool", "--zone", "a"]);
    assert_eq!(names(&pool), ["n1", "n2"]);
    assert_eq!(
        (&pool["members"][1]["weight"], &pool["members"][1]["addr"]),
        (&2.into(), &n2.addr().into())
    );
    let mut owners = BTreeSet::new();
    for key in 0..30 {
        let place = |agent: &Agent, more: &str| {
            names(&agent.get(&format!("/v1/placement?key={key}&{more}")))
        };
        let all = place(&n1, "replicas=9");
        assert_eq!((all.len(), &all), (3, &place(&n3, "replicas=3")));
        assert_eq!(place(&n3, "meta.role=db").first(), all.iter().find(|name| *name != "n3"));
        assert!(place(&n1, "replicas=2&across-zones").contains(&"n3".to_owned()));
        owners.insert(all[0].clone());
    }
    assert_eq!(owners.len(), 3);
    assert_eq!(names(&n1.json(&["place", "a key/&=", "--zone", "b", "--replicas", "2"])), ["n3"]);
    let spread = |key: u32| n1.json(&["place", &key.to_string(), "--replicas=2", "--across-zones"]);
    assert!((0..30).all(|key| names(&spread(key)).contains(&"n3".to_owned())));
    assert_eq!(n1.run(&["place", "key", "--meta", "role=none"]).status.code(), Some(1));
}

#[test]
fn a_watcher_sees_members_come_and_crash_and_no_empty_pool_when_its_agent_ends() {
    let n1 = Agent::start("n1", None, &[]);
    let mut watch = n1
        .command(&["pool", "--watch", "--json", "--meta", "role=db"])
        .stdout(Stdio::piped())
        .spawn()
        .expect("it starts");
    let mut pools =
        lines_of(&mut watch).map(|line| names(&serde_json::from_str(&line).expect("JSON")));
    assert_eq!(pools.next(), Some(vec![]));
    let _n2 = Agent::start("n2", Some(&n1), &["--meta", "role=db"]);
    let n3 = Agent::start("n3", Some(&n1), &["--meta", "role=db"]);
    assert!(pools.any(|pool| pool == ["n2", "n3"]));
    drop(n3);
    assert!(pools.any(|pool| pool == ["n2"]));
    n1.ask(&["leave"]);
    assert_eq!(pools.last().filter(Vec::is_empty), None);
    assert_eq!(watch.wait().expect("it ends").code(), Some(69));
}

#[test]
fn the_holder_of_a_lease_can_be_read_and_watched() {
    let n1 =
        Agent::start("n1", None, &["--voters", "n1", "--lease-length", "30s", "--meta", "port=80"]);
    n1.ask(&["wait", "quorum", "--timeout", "60s"]);
    assert_eq!(n1.run(&["holder", "orders/leader"]).status.code(), Some(1));
    let mut watch = n1
        .command(&["holder", "orders/leader", "--watch"])
        .stdout(Stdio::piped())
        .spawn()
        .expect("it starts");
    let mut holders = lines_of(&mut watch);
    assert_eq!(holders.next().as_deref(), Some(""));

    let mut held = n1.connect();
    held.write_all(b"POST /v1/leases/orders/leader?id=x HTTP/1.1\r\nHost: localhost\r\n\r\n")
        .expect("the agent reads");
    assert_eq!(holders.next().as_deref(), Some("n1"));
    let holder = &n1.json(&["holder", "orders/leader"])["holder"];
    assert_eq!((&holder["addr"], &holder["metadata"]["port"]), (&n1.addr().into(), &"80".into()));
    assert_eq!(holder["token"], n1.get("/v1/leases/orders/leader")["token"]);

    // A drained voter does not hold up a rolling update.
    n1.ask(&["drain"]);
    assert_eq!(n1.status("GET", "/readyz?quorum").0, 200);
    eventually("the lease is given back", || {
        n1.status("DELETE", "/v1/leases/orders/leader?id=x");
        n1.run(&["holder", "orders/leader"]).status.code() == Some(1)
    });
    assert_eq!(holders.next().as_deref(), Some(""));
    drop(n1);
    watch.wait().expect("it ends with the agent");
}

#[test]
fn a_killed_member_stays_in_the_pool_for_the_hold_time_that_was_set() {
    let holding = Agent::start("n1", None, &["--pool-hold", "10m"]);
    let usual = Agent::start("n2", Some(&holding), &[]);
    let mut victim = Agent::start("n3", Some(&holding), &[]);
    for agent in [&holding, &usual] {
        eventually("all are in the pool", || names(&agent.json(&["pool"])).len() == 3);
    }
    victim.kill();
    eventually("it has left the usual pool", || names(&usual.json(&["pool"])) == ["n1", "n2"]);
    eventually("it is suspected", || names(&holding.json(&["members", "--usable"])).len() == 2);
    assert_eq!(names(&holding.json(&["pool"])), ["n1", "n2", "n3"]);
}

#[test]
fn a_watch_says_that_the_holder_is_unknown_while_the_member_is_cut_off() {
    let mut n1 = Agent::start("n1", None, &["--voters", "n1"]);
    let n2 = Agent::start("n2", Some(&n1), &[]);
    n2.ask(&["wait", "quorum", "--timeout", "60s"]);
    let mut held = n1.connect();
    held.write_all(b"POST /v1/leases/job?id=x HTTP/1.1\r\nHost: localhost\r\n\r\n")
        .expect("the agent reads");
    eventually("the grant", || n2.run(&["holder", "job"]).status.success());
    let mut watch =
        n2.command(&["holder", "job", "--watch"]).stdout(Stdio::piped()).spawn().expect("starts");
    let mut holders = lines_of(&mut watch);
    assert_eq!(holders.next().as_deref(), Some("n1"));
    n1.kill();
    assert_eq!(holders.next().as_deref(), Some("(holder unknown)"));
    drop(n2);
    watch.wait().expect("it ends with the agent");
}

#[test]
fn an_agent_leaves_the_pools_before_it_waits_for_its_holders_and_does_not_store_that() {
    let n1 = Agent::start("n1", None, &["--voters", "n1"]);
    let mut n2 = Agent::start("n2", Some(&n1), &[]);
    let mut held = n2.connect();
    held.write_all(b"POST /v1/leases/job?id=x HTTP/1.1\r\nHost: localhost\r\n\r\n")
        .expect("the agent reads");
    eventually("n2 holds it", || n2.get("/v1/leases")["leases"][0]["held_here"] == true);
    eventually("the grant", || n1.run(&["holder", "job"]).status.success());
    eventually("it is in the pool", || names(&n1.json(&["pool"])) == ["n1", "n2"]);
    n2.status("POST", "/v1/leave");
    eventually("it has left the pool", || names(&n1.json(&["pool"])) == ["n1"]);
    assert_eq!(n1.ask(&["holder", "job"]), "n2\n", "its holder has not finished");
    n2.restart_unchanged();
    assert_eq!(n2.get("/v1/self")["draining"], false);
}
