//! What the doctor finds, on a cluster of our own with faults of our own.

use std::net::UdpSocket;
use std::time::{Duration, Instant};

use serde_json::Value;

use crate::agents::{Agent, eventually, gossipd};

/// What the doctor has found, as `state: message` for each check.
pub(crate) struct Findings(Vec<Value>);

impl Findings {
    pub(crate) fn of(agent: &Agent) -> Self {
        let output = agent.run(&["doctor", "--json"]);
        let all: Vec<Value> = serde_json::from_slice(&output.stdout)
            .unwrap_or_else(|error| panic!("{error}: {output:?}"));
        let wrong = all.iter().any(|finding| finding["state"] == "wrong");
        assert_eq!(output.status.code(), Some(i32::from(wrong)), "{all:?}");
        Self(all)
    }

    pub(crate) fn about(&self, check: &str) -> Vec<String> {
        let word =
            |finding: &Value, field: &str| finding[field].as_str().expect("a word").to_owned();
        let of = self.0.iter().filter(|finding| finding["check"] == check);
        of.map(|finding| format!("{}: {}", word(finding, "state"), word(finding, "message")))
            .collect()
    }
}

#[test]
fn the_doctor_tells_why_a_seed_does_not_help() {
    let dir = tempfile::tempdir().expect("a directory");
    let keys = dir.path().join("keys");
    let key = gossipd().args(["keys", "new"]).output().expect("gossipd can be started").stdout;
    std::fs::write(&keys, key).expect("writable");
    let keys = ["--keys", keys.to_str().expect("UTF-8")];

    let first = Agent::start("n1", None, &["--voters", "n1"]);
    let sealed = Agent::start("n1", None, &keys);
    let silent = UdpSocket::bind("127.0.0.1:0").expect("a socket");
    // A connected socket refuses all others, and keeps its port from other tests.
    let refusing = UdpSocket::bind("127.0.0.1:0").expect("a socket");
    let closed = refusing.local_addr().expect("an address");
    refusing.connect(closed).expect("loopback");
    let other = Agent::launch("elsewhere", None, &["--cluster", "other"]);
    other.ask(&["wait", "ready", "--timeout", "60s"]);
    let silent_addr = silent.local_addr().expect("an address");
    let seeds = format!("{silent_addr},{closed},{},{}", sealed.addr(), other.addr());
    let agent = Agent::start("n2", Some(&first), &["--seeds", &seeds]);
    agent.ask(&["wait", "quorum", "--timeout", "60s"]);

    let found = Findings::of(&agent);
    let seeds = found.about("seeds");
    let says = |state: &str, addr: &str, what: &str| {
        seeds
            .iter()
            .any(|found| found.starts_with(state) && found.contains(addr) && found.contains(what))
    };
    assert!(says("good", &first.addr(), "answers, also to datagrams of 1200 bytes"), "{seeds:?}");
    assert!(says("wrong", &silent_addr.to_string(), "does not answer"), "{seeds:?}");
    assert!(says("wrong", &closed.to_string(), "nobody listens"), "{seeds:?}");
    assert!(says("wrong", &sealed.addr(), "does not answer"), "{seeds:?}");
    assert!(says("wrong", &other.addr(), "belongs to a cluster with another name"), "{seeds:?}");
    assert_eq!(
        first.get("/v1/members")["members"].as_array().map(Vec::len),
        Some(2),
        "no node was admitted"
    );
    let voters = found.about("voters");
    assert!(voters.len() == 1 && voters[0].starts_with("note: there is one only"), "{voters:?}");

    // With the same keys, both sizes pass too.
    let friend = Findings::of(&Agent::start("n2", Some(&sealed), &keys));
    let well = format!("good: {} answers, also to datagrams of 1200 bytes", sealed.addr());
    assert_eq!(friend.about("seeds"), [well]);
    assert_eq!(friend.about("keys"), ["good: only members can join, read or send"]);
    let voters = friend.about("voters");
    assert!(voters.len() == 1 && voters[0].starts_with("note: none"), "{voters:?}");
    // The CPU check depends on the machine's load.
    let wrong = friend
        .0
        .iter()
        .find(|finding| finding["state"] == "wrong" && finding["check"] != "processor");
    assert_eq!(wrong, None, "a cluster without voters is healthy");
}

#[test]
fn send_errors_reach_the_counters_the_metrics_and_the_doctor() {
    // The broadcast address of loopback: a socket without `SO_BROADCAST` may not send there.
    let agent = Agent::launch("n1", None, &["--seeds", "127.255.255.255:7001"]);
    let deadline = Instant::now() + Duration::from_mins(1);
    loop {
        let doctor = agent.run(&["doctor"]);
        if String::from_utf8_lossy(&doctor.stdout).contains("✕ sends: the system refused to send")
        {
            break;
        }
        assert!(Instant::now() < deadline, "{doctor:?}");
        std::thread::sleep(Duration::from_millis(20));
    }
    assert!(agent.get("/v1/counters")["send_errors"].as_u64().is_some_and(|count| count > 0));
    let metrics =
        agent.send(b"GET /metrics HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");
    let count = metrics.lines().find_map(|line| line.strip_prefix("gossip_send_errors_total "));
    assert!(count.is_some_and(|count| count != "0"), "{metrics}");
}

/// The shortage also hits the listeners of the two agents.
#[cfg(target_os = "linux")]
#[test]
fn voters_without_file_descriptors_are_named_and_recover() {
    use rustix::process::{Resource, Rlimit, getrlimit, prlimit};

    if !skip::kernel::has_subreapers() {
        return;
    }
    let [first, second, third] = Agent::three();
    let usual = getrlimit(Resource::Nofile);
    let set_limits = |limit| {
        for agent in [&first, &second] {
            prlimit(Some(agent.process.pid()), Resource::Nofile, limit).expect("ours");
        }
    };
    set_limits(Rlimit { current: Some(3), ..usual });
    let _unaccepted = first.connect();
    let hold = |wait| third.run(&["lease", "hold", "job", "--wait", wait, "--", "true"]).status;
    assert_eq!(hold("0").code(), Some(75));
    eventually("the cause", || {
        Findings::of(&third).about("voters")[0].starts_with("wrong: n1, n2: reachable, but cannot")
    });

    set_limits(usual);
    assert!(hold("60s").success());
    eventually("the recovery", || Findings::of(&first).about("voters")[0].starts_with("good"));
    let storage = Findings::of(&first).about("storage");
    assert!(storage[0].starts_with("note: it works again"), "{storage:?}");
}

#[cfg(target_os = "linux")]
#[test]
fn a_bound_address_that_the_host_has_lost_is_named() {
    use crate::process::{run, unshare};

    if std::process::Command::new("ip").arg("-V").output().is_err() {
        return skip::missing("ip", "This test needs iproute2.");
    }
    let Some(mut shell) = unshare(&["--net", "--pid", "--fork", "--kill-child"]) else { return };
    let dir = tempfile::tempdir().expect("a directory");
    let script = r#"
        ip link set lo up && ip addr add 10.9.0.1/32 dev lo || exit
        "$@" run --cluster c --bind 10.9.0.1:7001 --insecure >/dev/null 2>&1 &
        "$@" wait ready --timeout 60s && "$@" doctor
        ip addr del 10.9.0.1/32 dev lo && echo deleted && "$@" doctor"#;
    shell.args(["sh", "-c", script, "-", env!("CARGO_BIN_EXE_gossipd"), "--socket"]);
    let output = run(shell.arg(dir.path().join("api.sock")));
    let text = String::from_utf8_lossy(&output.stdout);
    let (before, after) = text.split_once("deleted\n").expect("the address is deleted");
    let finding = "no longer has the address 10.9.0.1";
    assert!(!before.contains(finding) && after.contains(finding), "{text}");
}

#[tokio::test]
async fn a_lease_length_without_effect_is_pointed_out() {
    let agent = Agent::only_voter("2s").await;
    agent.ask(&["lease", "length", "3s"]);
    agent.until(&["settings"], "cluster (the setting 2s is ignored)");
    let settings = agent.json(&["settings"]);
    let all = settings["settings"].as_array().expect("a list");
    let length = all.iter().find(|setting| setting["name"] == "lease-length").expect("listed");
    assert_eq!(length["value"], "3s");
    let notes = Findings::of(&agent).about("settings");
    assert!(notes.iter().any(|it| it.contains("--lease-length 2s has no effect")), "{notes:?}");
}

#[test]
fn a_voter_that_starts_late_with_another_lease_length_is_no_longer_called_missing() {
    let n1 = Agent::start("n1", None, &["--voters", "n1,n2", "--lease-length", "5s"]);
    let found = || Findings::of(&n1).about("voters").join("\n");
    eventually("n2 is missed", || found().contains("n2 missing"));
    let _n2 = Agent::start("n2", Some(&n1), &["--voters", "n1,n2", "--lease-length", "1s"]);
    eventually("the lease lengths", || {
        let found = found();
        found.contains("lease length (5s here, and 1s on another)") && !found.contains("missing")
    });
}

#[test]
fn the_log_and_the_doctor_name_the_remote_file_system_of_a_voter() {
    // The mount and its daemon end with the namespaces.
    let run = |dir: &std::path::Path, script: &str| {
        let mut shell = crate::process::unshare(&["--mount", "--pid", "--kill-child"])?;
        shell.args(["sh", "-ec", &format!("mkdir -p disk fuse; bindfs disk fuse; {script}")]);
        shell.arg(env!("CARGO_BIN_EXE_gossipd")).current_dir(dir).output().ok()
    };
    for (data, voter, warns) in [("fuse", "n1", true), ("fuse", "n2", false), ("disk", "n1", false)]
    {
        let dir = tempfile::tempdir().expect("a directory");
        let Some(probe) = run(dir.path(), "true") else { return };
        if !probe.status.success() {
            skip::missing("fuse", "Install bindfs, and allow the use of /dev/fuse.");
            return;
        }
        let script = format!(
            "$0 --socket s run --cluster {cluster} --name n1 --bind 127.0.0.1:0 --voters {voter} \
                --data $PWD/{data}/n1 &
             $0 --socket s wait ready --timeout 60s
             $0 --socket s doctor || true
             $0 --socket s leave
             wait",
            cluster = crate::agents::cluster_name()
        );
        let output = run(dir.path(), &script).expect("it has run before");
        assert!(output.status.success(), "{output:?}");
        let [said, log] = [&output.stdout, &output.stderr].map(|it| String::from_utf8_lossy(it));
        assert_eq!(log.contains("gossip.data_dir_remote"), warns, "{log}");
        assert_eq!(said.contains("file system (FUSE)"), data == "fuse", "{said}");
    }
}
