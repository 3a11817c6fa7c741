//! `gossipd lease …` as people and scripts use it.

use std::fs;
use std::path::Path;
use std::process::{Command, Output};

use rustix::process::{Pid, Signal, test_kill_process};

use crate::agents::Agent;
use crate::process::{Process, env_sets_signals, run, signal, soon};

pub(crate) fn status(output: &Output) -> i32 {
    output.status.code().expect("it was not killed")
}

pub(crate) fn text(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).trim_end().to_owned()
}

/// Waits until there is a file with at least a line, and returns what it says.
pub(crate) async fn said(path: &Path) -> String {
    let whole = async || fs::read_to_string(path).ok().filter(|text| text.ends_with('\n'));
    soon(&format!("{}", path.display()), whole).await.trim_end().to_owned()
}

#[tokio::test]
async fn a_command_knows_its_grant_and_its_end_is_passed_on() {
    if !skip::kernel::has_subreapers() {
        return;
    }
    let agent = Agent::only_voter("1s").await;
    let hold = |args: &[&str]| run(agent.lease(&["hold", "orders/leader"]).args(args));
    let script = r#"echo "$GOSSIP_LEASE $GOSSIP_TOKEN $GOSSIP_GENESIS $GOSSIP_SOCKET"; exit 7"#;
    let output = hold(&["--wait", "10s", "--", "sh", "-c", script]);
    let said = text(&output.stdout);
    let words: Vec<_> = said.splitn(4, ' ').collect();
    let [lease, token, genesis, socket] = words[..] else { panic!("{said}") };
    assert_eq!(
        (lease, socket, status(&output)),
        ("orders/leader", agent.socket.to_str().expect("text"), 7)
    );
    assert!(token.parse::<u64>().is_ok() && u64::from_str_radix(genesis, 16).is_ok(), "{said}");
    assert!(!text(&output.stderr).contains("gossipd"), "nothing to say: {}", text(&output.stderr));
    assert_eq!(text(&hold(&["--", "printenv", "GOSSIPD_LEASE_LENGTH"]).stdout), "1000ms");

    assert_eq!(status(&hold(&["--", "sh", "-c", "kill -KILL $$"])), 128 + 9);
    assert_eq!(status(&hold(&["--", "/no/such/command"])), 127);
    assert_eq!(status(&hold(&["--", "/"])), 126);
    assert_eq!(status(&hold(&[])), 2, "a command is missing");
    let output = hold(&["--grace", "10s", "--", "true"]);
    assert_eq!(status(&output), 2);
    assert!(text(&output.stderr).contains("gossipd lease length 30s"), "{}", text(&output.stderr));
    let nobody = run(Command::new(env!("CARGO_BIN_EXE_gossipd")).args([
        "--socket",
        "/no/agent",
        "lease",
        "hold",
        "a",
        "--",
        "true",
    ]));
    assert_eq!(status(&nobody), 69);
}

#[tokio::test]
async fn programs_of_one_host_take_turns_and_give_a_lease_back_when_asked() {
    if !skip::kernel::has_subreapers() {
        return;
    }
    let agent = Agent::only_voter("30s").await;
    let (first, second) = (agent.dir().join("first"), agent.dir().join("second"));
    let holds = |file: &Path| {
        let script = r#"trap 'sleep 0.3; echo ended >> "$0"; exit' TERM; echo "$GOSSIP_TOKEN" > "$0"; while :; do sleep 0.05; done"#;
        Process::start(agent.lease(&["hold", "leader", "--", "sh", "-c", script]).arg(file))
    };
    let mut one = holds(&first);
    let token: u64 = said(&first).await.parse().expect("a token");
    let check = |name: &str| status(&run(&mut agent.lease(&["check", name])));
    assert_eq!((check("leader"), check("other")), (0, 1));
    let of_an_earlier_grant = |token: u64| {
        let mut check = agent.lease(&["check", "leader"]);
        status(&run(check.env("GOSSIP_LEASE", "leader").env("GOSSIP_TOKEN", token.to_string())))
    };
    assert_eq!((of_an_earlier_grant(token), of_an_earlier_grant(token - 1)), (0, 1));
    let list = text(&run(&mut agent.lease(&["list"])).stdout);
    assert!(list.contains("leader") && list.contains("n1"), "{list}");

    let output = run(&mut agent.lease(&["hold", "leader", "--wait", "0", "--", "true"]));
    assert_eq!(status(&output), 75, "{}", text(&output.stderr));
    let mut two = holds(&second);
    assert_eq!(status(&run(&mut agent.lease(&["release", "leader"]))), 0);
    assert!(said(&first).await.ends_with("ended"), "a lease is free once its command has ended");
    assert_eq!(one.end().await, Some(124));
    let next: u64 = said(&second).await.parse().expect("a token");
    assert!(next > token);

    let (_, held) = crate::leases::http::ask(&agent.socket, "POST /v1/leases/slow?id=me");
    soon("its holder", async || (check("slow") == 0).then_some(())).await;
    assert_eq!(
        status(&run(&mut agent.lease(&["release", "slow", "--wait", "10ms"]))),
        75,
        "it has yet to end"
    );
    assert_eq!(crate::leases::http::read(&agent.socket, "GET /v1/leases/slow").1["recalled"], true);
    crate::leases::http::read(&agent.socket, "DELETE /v1/leases/slow?id=me");
    drop(held);

    // An agent that is asked to end does the same before it leaves.
    signal(agent.process.pid(), Signal::TERM);
    assert_eq!(two.end().await, Some(124));
    assert!(said(&second).await.ends_with("ended"));
}

#[tokio::test]
async fn a_command_that_waits_for_a_lease_survives_a_restart_of_the_agent() {
    if !skip::kernel::has_subreapers() {
        return;
    }
    let mut agent = Agent::only_voter("1s").await;
    let holder = Process::start(&mut agent.lease(&["hold", "a", "--", "sleep", "60"]));
    soon("the grant", async || {
        (status(&run(&mut agent.lease(&["check", "a"]))) == 0).then_some(())
    })
    .await;
    // One socket listens, and each `lease hold` has a connection.
    let socket = agent.socket.to_str().expect("text");
    let sockets = || {
        fs::read_to_string("/proc/net/unix")
            .expect("Linux")
            .lines()
            .filter(|line| line.ends_with(socket))
            .count()
    };
    soon("the end of the checks", async || (sockets() == 2).then_some(())).await;
    let mut waits = Process::start(&mut agent.lease(&["hold", "a", "--", "true"]));
    soon("its question", async || (sockets() >= 3).then_some(())).await;
    agent.kill();
    agent.start_again().await;
    assert_eq!(waits.end().await, Some(0));
    drop(holder);
}

#[tokio::test]
async fn check_list_and_release_answer_in_json() {
    let agent = Agent::only_voter("30s").await;
    let (_, mut held) = crate::leases::http::ask(&agent.socket, "POST /v1/leases/db?id=me");
    let token = crate::leases::http::line(&mut held)["token"].clone();
    let (checked, list) = (agent.json(&["lease", "check", "db"]), agent.json(&["lease", "list"]));
    for lease in [&checked, &list["leases"][0]] {
        assert!(lease["lease"] == "db" && lease["owner"] == "n1", "{lease}");
        assert!(lease["token"] == token && lease["held_here"] == true, "{lease}");
    }
    let late = run(&mut agent.lease(&["release", "db", "--wait", "10ms", "--json"]));
    assert_eq!((status(&late), &*text(&late.stdout)), (75, r#"{"released":false}"#));
}

#[tokio::test]
async fn leases_get_another_length() {
    let agent = Agent::only_voter("1s").await;
    let length = |args: &[&str]| run(agent.lease(&["length"]).args(args));
    assert_eq!(text(&length(&[]).stdout), "1s");
    assert_eq!(status(&length(&["1500ms"])), 0);
    assert_eq!(status(&length(&["1.5s"])), 0, "it is so already");
    assert_eq!(text(&length(&[]).stdout), "1.5s");
    let refused = length(&["1ms"]);
    assert!(status(&refused) == 1 && text(&refused.stderr).contains("500ms"), "{refused:?}");
}

#[tokio::test]
async fn what_a_command_leaves_behind_ends_with_it() {
    if !skip::kernel::has_subreapers() {
        return;
    }
    let agent = Agent::only_voter("1s").await;
    let script = "setsid sh -c 'trap \"\" TERM; echo $$; exec >&- 2>&-; while :; do sleep 0.05; \
                  done' & sleep 0.2; exit 3";
    let output = run(&mut agent.lease(&["hold", "a", "--", "sh", "-c", script]));
    assert_eq!(status(&output), 3);
    let daemon = text(&output.stdout).parse().ok().and_then(Pid::from_raw).expect("a process");
    assert!(test_kill_process(daemon).is_err(), "it is dead");
}

#[tokio::test]
async fn signals_reach_the_command_unless_they_were_ignored_from_the_start() {
    if !skip::kernel::has_subreapers() {
        return;
    }
    if !env_sets_signals() {
        return;
    }
    let agent = Agent::only_voter("30s").await;
    let file = agent.dir().join("file");
    let script = r#"trap 'echo reload >> "$0"' HUP; trap 'echo bye >> "$0"; exit 5' TERM; echo up > "$0"; while :; do sleep 0.05; done"#;
    // The tests themselves may run under nohup.
    let mut listening = Command::new("env");
    listening
        .args(["--default-signal=HUP", env!("CARGO_BIN_EXE_gossipd"), "--socket"])
        .arg(&agent.socket);
    let mut hold =
        Process::start(listening.args(["lease", "hold", "a", "--", "sh", "-c", script]).arg(&file));
    said(&file).await;
    signal(hold.pid(), Signal::HUP);
    soon("the signal", async || said(&file).await.ends_with("reload").then_some(())).await;
    signal(hold.pid(), Signal::TERM);
    assert_eq!(hold.end().await, Some(5));

    fs::remove_file(&file).expect("it was there");
    let mut quiet = Command::new("sh");
    quiet
        .args(["-c", r#"trap "" HUP; exec "$@""#, "sh", env!("CARGO_BIN_EXE_gossipd"), "--socket"])
        .arg(&agent.socket);
    quiet.args(["lease", "hold", "a", "--", "sh", "-c", script]).arg(&file);
    let mut hold = Process::start(&mut quiet);
    said(&file).await;
    signal(hold.pid(), Signal::HUP);
    signal(hold.pid(), Signal::TERM);
    assert_eq!(hold.end().await, Some(5));
    assert_eq!(said(&file).await, "up\nbye");

    // Who waits for a lease starts nothing after a signal.
    let holder = Process::start(agent.lease(&["hold", "a", "--", "sh", "-c", script]).arg(&file));
    soon("the grant", async || said(&file).await.ends_with("up").then_some(())).await;
    let never = agent.dir().join("never");
    let mut waits = Process::start(agent.lease(&["hold", "a", "--", "touch"]).arg(&never));
    soon("its question", async || crate::process::child_of(waits.pid())).await;
    signal(waits.pid(), Signal::TERM);
    assert_eq!(waits.end().await, Some(128 + 15));
    drop(holder);
    assert!(!never.exists());
}

#[tokio::test]
async fn with_again_a_command_returns_after_a_loss_but_not_after_its_own_end_or_a_signal() {
    if !skip::kernel::has_subreapers() {
        return;
    }
    let mut agent = Agent::only_voter("1s").await;
    let own_end = run(&mut agent.lease(&["hold", "db", "--again", "--", "sh", "-c", "exit 124"]));
    assert_eq!(status(&own_end), 124);

    let file = agent.dir().join("tokens");
    let script = r#"trap "" TERM; echo "$GOSSIP_TOKEN" >> "$0"; exec sleep 600"#;
    let mut hold = Process::start(
        agent.lease(&["hold", "db", "--again", "--", "sh", "-c", script]).arg(&file),
    );
    let runs = async |count| {
        soon("the next run", async || (said(&file).await.lines().count() == count).then_some(()))
            .await;
    };
    runs(1).await;
    agent.kill();
    agent.start_again().await;
    runs(2).await;
    signal(hold.pid(), Signal::TERM);
    agent.kill();
    agent.start_again().await;
    assert_eq!(hold.end().await, Some(124));
}

#[tokio::test]
async fn a_change_of_the_lease_length_ends_no_command() {
    if !skip::kernel::has_subreapers() {
        return;
    }
    let agent = Agent::only_voter("3s").await;
    let started = agent.dir().join("started");
    let mut hold = agent.lease(&["hold", "a", "--", "sh", "-c", r#"echo > "$0"; exec sleep 600"#]);
    let mut hold = Process::start(hold.arg(&started));
    said(&started).await;
    for length in ["10m", "4s", "60s"] {
        agent.ask(&["lease", "length", length]);
        let output = run(&mut agent.lease(&["hold", "b", "--", "sleep", "1"]));
        assert_eq!(status(&output), 0, "{length}: {}", text(&output.stderr));
        assert!(!hold.has_ended(), "{length}");
    }
}
