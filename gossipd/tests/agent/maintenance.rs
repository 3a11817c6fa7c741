//! Commands and start-up errors say what has happened, and for how long it lasts.

use std::assert_matches;
use std::net::UdpSocket;
use std::process::Stdio;

use crate::agents::{Agent, eventually, gossipd_at};
use crate::doctor::Findings;
use crate::process::Process;

/// The explanation of a command that has to succeed.
fn explanation(agent: &Agent, args: &[&str]) -> String {
    let output = agent.run(args);
    assert!(output.status.success(), "{args:?}: {output:?}");
    String::from_utf8(output.stderr).unwrap()
}

#[test]
fn a_change_says_whether_it_survives_a_restart() {
    let agent = Agent::start("n1", None, &[]);
    for args in [&["drain"][..], &["set-ready", "false"], &["meta", "set", "role", "db"]] {
        assert!(explanation(&agent, args).contains("survives a restart"), "{args:?}");
    }
    assert!(explanation(&agent, &["seeds", &agent.addr()]).contains("until the agent restarts"));
    assert!(explanation(&agent, &["pause", "30s"]).contains("for 30s"));
    assert_eq!(agent.ask(&["drain"]), "it is so already\n");
    assert_eq!(explanation(&agent, &["drain", "--json"]), "");

    let mut agent = Agent::start_without_data("n2");
    for args in [&["drain"][..], &["set-ready", "false"]] {
        let said = explanation(&agent, args);
        assert!(said.contains("survives a restart") && said.contains("reboot"), "{said}");
    }
    let said = explanation(&agent, &["meta", "set", "role", "db"]);
    assert!(said.contains("ends when the agent restarts"), "{said}");
    agent.restart_unchanged();
    let kept = serde_json::json!({"gossip.draining": "true", "gossip.ready": "false"});
    assert_eq!(agent.get("/v1/members/n2")["metadata"], kept);
}

#[test]
fn a_drain_names_the_leases_that_the_host_holds_or_waits_for() {
    let [n1, n2, n3] = Agent::three();
    let hold = |agent: &Agent| {
        let mut connection = agent.connect();
        let request = b"POST /v1/leases/db HTTP/1.1\r\nHost: localhost\r\n\r\n";
        std::io::Write::write_all(&mut connection, request).unwrap();
        connection
    };
    let _holder = hold(&n1);
    eventually("n1 holds it", || n1.get("/v1/leases")["leases"][0]["held_here"] == true);
    let _waiter = hold(&n2);
    eventually("n2 waits", || n2.get("/v1/leases")["awaited_here"][0] == "db");
    // Until it counts all voters, a drain warns that leases would expire.
    n3.ask(&["wait", "voters", "--timeout", "60s"]);
    let [holds, waits, neither] = [&n1, &n2, &n3].map(|agent| explanation(agent, &["drain"]));
    assert!(holds.contains("still holds the lease") && !holds.contains("waits"), "{holds}");
    assert!(waits.contains("waits for the lease") && !waits.contains("holds"), "{waits}");
    assert!(!neither.contains("lease"), "{neither}");
}

#[test]
fn a_leave_that_nobody_confirms_says_so() {
    let mut n1 = Agent::start("n1", None, &[]);
    let [n2, n3] = ["n2", "n3"].map(|name| Agent::start(name, Some(&n1), &[]));
    assert_eq!(n2.ask(&["leave"]), "n2 has left\n");
    n1.kill();
    let said = n3.ask(&["leave"]);
    assert!(said.contains("were not told") && said.contains("unreachable"), "{said}");
    assert_eq!(Agent::start("alone", None, &[]).ask(&["leave"]), "alone has left\n");
}

#[test]
fn a_renamed_agent_is_told_to_use_its_old_name() {
    let mut agent = Agent::start("old", None, &[]);
    agent.kill();
    let mut renamed = Agent::command_to_run(agent.dir(), "new", None, &[]);
    let said = String::from_utf8(renamed.stderr(Stdio::piped()).output().unwrap().stderr).unwrap();
    assert!(said.contains(r#""old", not "new""#) && said.contains("old name (--name)"), "{said}");
}

#[test]
fn the_doctor_names_a_wrong_advertised_address_without_failing() {
    let n1 = Agent::start("n1", None, &[]);
    let nobody = UdpSocket::bind("127.0.0.1:0").unwrap();
    let wrong = nobody.local_addr().unwrap().to_string();
    let n2 = Agent::start("n2", Some(&n1), &["--advertise", &wrong]);
    eventually("the fallback", || n1.get("/v1/members")["members"][1]["reached_at"] == n2.addr());
    for agent in [&n1, &n2] {
        let found = Findings::of(agent).about("addresses");
        assert_matches!(&found[..], [one] if one.starts_with("note") && one.contains(&wrong));
    }
}

#[test]
fn commands_warn_before_they_cost_the_majority() {
    let [n1, n2, n3] = Agent::three();
    n3.ask(&["wait", "voters", "--timeout", "60s"]);
    for args in [&["drain"][..], &["leave"]] {
        assert!(!explanation(&n3, args).contains("majority"), "{args:?}");
    }
    eventually("n2 misses n3", || n2.get("/v1/votes")["may_fail"] == 0);
    assert_eq!(n1.run(&["wait", "quorum", "--timeout", "60s"]).status.code(), Some(0));
    assert_eq!(n2.run(&["wait", "voters", "--timeout", "0"]).status.code(), Some(75));
    for args in [&["drain"][..], &["pause", "1s"], &["leave", "--json"]] {
        let said = explanation(&n2, args);
        assert!(
            said.contains("n3 cannot vote") && said.contains("no majority"),
            "{args:?}: {said}"
        );
    }
}

#[test]
fn a_voter_that_has_lost_its_disk_is_in_quorum_but_stops_a_rolling_restart() {
    let [n1, _n2, mut n3] = Agent::three();
    n3.kill();
    n3.restart("n3", &["--seeds", &n1.addr()]);
    n3.ask(&["wait", "voters", "--timeout", "60s"]);
    n3.kill();
    std::fs::remove_dir_all(n3.dir().join("data")).unwrap();
    n3.restart("n3", &["--seeds", &n1.addr()]);
    n3.ask(&["wait", "quorum", "--timeout", "60s"]);
    assert_eq!(n3.run(&["wait", "voters", "--timeout", "1s"]).status.code(), Some(75));
}

#[test]
fn a_pause_names_the_leases_that_nobody_else_can_get() {
    let [n1, n2, _n3] = Agent::three();
    let mut holder = n1.connect();
    let request = b"POST /v1/leases/db HTTP/1.1\r\nHost: localhost\r\n\r\n";
    std::io::Write::write_all(&mut holder, request).unwrap();
    eventually("n1 holds it", || n1.get("/v1/leases")["leases"][0]["held_here"] == true);
    let said = explanation(&n1, &["pause", "1s"]);
    assert!(said.contains(r#"lease "db""#) && said.contains("no other member"), "{said}");
    assert!(!explanation(&n2, &["pause", "1s"]).contains(r#""db""#));
}

#[test]
fn the_doctor_shows_the_missing_voters_beside_the_members() {
    let agent = Agent::start("a.example.test", None, &["--voters", "a,b,c"]);
    let found = Findings::of(&agent).about("voters");
    assert!(found[0].contains("a.example.test") && found[0].contains("b,"), "{found:?}");
}

/// Nothing is sent, because the address cannot be bound.
#[test]
fn an_address_that_the_host_lacks_comes_with_advice() {
    let dir = tempfile::tempdir().unwrap();
    let mut run =
        Agent::command_to_run(dir.path(), "n1", None, &["--bind", "192.0.2.7:7001", "--insecure"]);
    let said = String::from_utf8(run.stderr(Stdio::piped()).output().unwrap().stderr).unwrap();
    assert!(said.contains("0.0.0.0:7001") && said.contains("--advertise"), "{said}");
}

#[test]
fn a_key_in_place_of_the_key_file_is_never_printed() {
    let dir = tempfile::tempdir().unwrap();
    let gossipd = || gossipd_at(&dir.path().join("api.sock"));
    let file = String::from_utf8(gossipd().args(["keys", "new"]).output().unwrap().stdout).unwrap();
    let key = file.split_whitespace().find(|word| word.ends_with('=')).unwrap();
    let options = ["--cluster", "keys", "--bind", "127.0.0.1:0"];
    for value in [&file, key] {
        for command in [&["run"][..], &["settings"], &["run", "--help"]] {
            let output =
                gossipd().args(command).args(options).env("GOSSIP_KEYS", value).output().unwrap();
            let said = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
            assert!(!said.contains(&key[..16]), "{command:?}: {said}");
            assert!(command.len() > 1 || said.contains("looks like a key"), "{command:?}: {said}");
        }
    }
}

#[test]
fn the_agent_logs_an_incident_once() {
    let dir = tempfile::tempdir().unwrap();
    let (n1, log) = (Agent::start("n1", None, &[]), dir.path().join("log"));
    let mut run = Agent::command_to_run(dir.path(), "n2", Some(&n1), &[]);
    let _n2 = Process::spawn(run.stderr(std::fs::File::create(&log).unwrap()));
    let mut ready = gossipd_at(&dir.path().join("api.sock"));
    assert!(ready.args(["wait", "ready", "--timeout", "60s"]).status().unwrap().success());
    n1.ask(&["leave"]);
    let read = || std::fs::read_to_string(&log).unwrap();
    eventually("the line", || read().contains("leaves gracefully"));
    assert_eq!(read().matches("leaves gracefully").count(), 1, "{}", read());
}
