//! Holders that hang.

use std::time::{Duration, Instant};

use rustix::process::{Pid, Signal, test_kill_process};
use serde_json::Value;

use crate::agents::Agent;
use crate::leases::commands::{said, status, text};
use crate::leases::http::{ask, line, read};
use crate::process::{Process, run, signal, soon};

fn until(line: &Value) -> f64 {
    line["until"]["boot"].as_f64().expect("a time")
}

#[tokio::test]
async fn a_hung_command_is_killed_before_the_next_one_starts_however_long_leases_are() {
    if !skip::kernel::has_subreapers() {
        return;
    }
    let agent = Agent::only_voter("30s").await;
    let file = agent.dir().join("pid");
    let script = r#"trap '' TERM; echo $$ > "$0"; exec sleep 600"#;
    let mut hold = agent.lease(&["hold", "a", "--watchdog", "1s", "--grace", "100ms", "--"]);
    let mut hold = Process::start(hold.args(["sh", "-c", script]).arg(&file));
    let pid = said(&file).await;
    let script = r#"! kill -0 "$0""#;
    let next =
        run(&mut agent.lease(&["hold", "a", "--wait", "10s", "--", "sh", "-c", script, &pid]));
    assert_eq!(status(&next), 0, "{}", text(&next.stderr));
    assert_eq!(hold.end().await, Some(124));
    assert_eq!(status(&run(&mut agent.lease(&["hold", "a", "--watchdog", "0", "--", "true"]))), 2);
}

#[tokio::test]
async fn only_the_commands_own_checks_count_and_with_again_it_runs_anew() {
    if !skip::kernel::has_subreapers() {
        return;
    }
    let agent = Agent::only_voter("30s").await;
    let (file, checked) = (agent.dir().join("pid"), agent.dir().join("checked"));
    // The first run checks for longer than the watchdog's time, and hangs. The second one ends.
    let script = r#"
        [ -e "$1" ] && exit 7
        timeout 1.2 sh -c 'while "$0" lease check a; do sleep 0.05; done' "$0"
        echo $? > "$2"; echo $$ > "$1"; exec sleep 600"#;
    let mut hold = agent.lease(&["hold", "a", "--watchdog", "1s", "--again", "--", "sh", "-c"]);
    hold.args([script, env!("CARGO_BIN_EXE_gossipd")]).args([&file, &checked]);
    let mut hold = Process::start(&mut hold);
    let pid = Pid::from_raw(said(&file).await.parse().expect("a number")).expect("a process");
    assert_eq!(said(&checked).await, "124", "no check has failed");
    let is_dead = async || {
        run(&mut agent.lease(&["check", "a"]));
        test_kill_process(pid).err()
    };
    soon("the end of the command", is_dead).await;
    assert_eq!(hold.end().await, Some(7));
}

#[tokio::test]
async fn a_hung_client_is_promised_nothing_more_and_keeps_what_it_was_promised() {
    let agent = Agent::only_voter("2s").await;
    let socket = agent.socket.as_path();
    assert_eq!(read(socket, "POST /v1/leases/a?watchdog=0").0, 400);
    let (_, mut held) = ask(socket, "POST /v1/leases/a?watchdog=300ms");
    let grant = line(&mut held);
    let recall = line(&mut held);
    assert!(recall["state"] == "recalled" && recall["watchdog_expired"] == true, "{recall}");
    let (_, late) = read(socket, &format!("GET /v1/leases/a?token={}", grant["token"]));
    assert!(late["good_for"].is_null() && late["recalled"] == true, "{late}");

    let (_, mut next) = ask(socket, "POST /v1/leases/a");
    let next = line(&mut next);
    let granted = until(&next) - next["good_for"].as_f64().expect("a time");
    assert!(granted >= until(&grant), "{grant} {next}");
    assert_eq!(line(&mut held)["state"], "lost");
}

#[tokio::test]
async fn a_handover_keeps_the_watchdog_and_revives_none() {
    let mut agent = Agent::only_voter("30s").await;
    let (_, mut hung) = ask(&agent.socket, "POST /v1/leases/hung?id=me&watchdog=300ms");
    let grant = line(&mut hung);
    assert_eq!(line(&mut hung)["watchdog_expired"], true);
    let (_, _held) = ask(&agent.socket, "POST /v1/leases/a?id=me&watchdog=1s");
    let stopped = Instant::now();
    signal(agent.process.pid(), Signal::USR2);
    agent.start_again().await;
    let socket = agent.socket.as_path();

    let (_, mut hung) = ask(socket, "PUT /v1/leases/hung?id=me");
    assert_eq!(line(&mut hung)["watchdog_expired"], true);
    assert_eq!(read(socket, "POST /v1/leases/hung?wait=0").1["error"], "late");
    assert_eq!(read(socket, "GET /v1/leases/hung").1["token"], grant["token"]);

    assert_eq!(read(socket, "PUT /v1/leases/a?id=me&watchdog=2s").0, 400);
    let (_, mut held) = ask(socket, "PUT /v1/leases/a?id=me&watchdog=1s");
    while line(&mut held)["watchdog_expired"] == false {}
    assert!(stopped.elapsed() >= Duration::from_secs(1));
}
