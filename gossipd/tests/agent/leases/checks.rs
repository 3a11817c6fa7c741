//! A command that ends by itself has lost its lease if its last check has failed. Otherwise it has
//! finished.

use std::process::{Command, Output};

use crate::agents::Agent;
use crate::leases::commands::{said, status, text};
use crate::process::{Process, run, soon};

const LENGTHS: [&str; 2] = ["1s", "5s"];
const AFTER_A_CHECK: &str = "the command has ended after a failed check";

/// Shell functions. `check_nowhere` fails at once with 69, while the agent goes on renewing.
const FUNCTIONS: &str = r#"
    check() { "$GOSSIPD" lease check "${1:-db}"; }
    check_nowhere() { GOSSIPD_LEASE_LENGTH=0 GOSSIP_SOCKET=nowhere check "$@"; }
    kill_agent() { kill -KILL "$AGENT"; }
"#;

/// `lease hold db` with a script, in the agent's directory.
fn hold(agent: &Agent, options: &[&str], script: &str) -> Command {
    let mut hold = agent.lease(&["hold", "db"]);
    hold.args(options).args(["--", "sh", "-c", &format!("{FUNCTIONS}{script}")]);
    hold.env("GOSSIPD", env!("CARGO_BIN_EXE_gossipd"));
    hold.env("AGENT", agent.process.0.id().to_string()).current_dir(agent.dir());
    hold
}

#[track_caller]
fn assert_ends(output: &Output, expected: i32, stdout: &str) {
    assert_eq!((status(output), &*text(&output.stdout)), (expected, stdout), "{output:?}");
}

async fn the_leader_of_the_manual_returns_after_a_restart_of_its_agent(length: &'static str) {
    let mut agent = Agent::only_voter(length).await;
    let script = "while check; do echo $GOSSIP_TOKEN >> tokens; sleep 0.05; done";
    let mut hold = Process::start(&mut hold(&agent, &["--again"], script));
    let file = agent.dir().join("tokens");
    let latest = async || said(&file).await.lines().last().map(str::to_owned);
    let before = latest().await;
    agent.kill();
    agent.start_again().await;
    soon("the next run", async || {
        assert!(!hold.has_ended());
        (latest().await != before).then_some(())
    })
    .await;
}

#[tokio::test]
async fn a_leader_returns_with_leases_of_one_second() {
    if !skip::kernel::has_subreapers() {
        return;
    }
    the_leader_of_the_manual_returns_after_a_restart_of_its_agent("1s").await;
}

#[tokio::test]
async fn a_leader_returns_with_leases_of_five_seconds() {
    if !skip::kernel::has_subreapers() {
        return;
    }
    the_leader_of_the_manual_returns_after_a_restart_of_its_agent("5s").await;
}

#[tokio::test]
async fn a_check_that_the_next_agent_denies_is_a_loss() {
    if !skip::kernel::has_subreapers() {
        return;
    }
    // So long that the guard sends no signal.
    let mut agent = Agent::only_voter("600s").await;
    let script = "echo > started; while check; do sleep 0.05; done";
    let mut hold = Process::start(&mut hold(&agent, &[], script));
    said(&agent.dir().join("started")).await;
    agent.kill();
    agent.start_again().await;
    assert_eq!(hold.end().await, Some(124));
}

#[tokio::test]
async fn a_check_that_finds_no_agent_is_a_loss_whether_or_not_it_waits() {
    if !skip::kernel::has_subreapers() {
        return;
    }
    for length in LENGTHS {
        for script in ["kill_agent; check_nowhere; exit 0", "kill_agent; while check; do :; done"] {
            let agent = Agent::only_voter(length).await;
            assert_ends(&run(&mut hold(&agent, &[], script)), 124, "");
        }
    }
}

#[tokio::test]
async fn a_job_that_ends_after_its_agent_keeps_its_status_and_runs_once() {
    if !skip::kernel::has_subreapers() {
        return;
    }
    for length in LENGTHS {
        for (script, expected) in [("kill_agent; exit 0", 0), ("check; kill_agent; exit 7", 7)] {
            let agent = Agent::only_voter(length).await;
            let output = run(&mut hold(&agent, &["--again"], &format!("echo ran; {script}")));
            assert_ends(&output, expected, "ran");
        }
    }
}

#[tokio::test]
async fn only_the_last_check_of_the_commands_own_grant_counts() {
    if !skip::kernel::has_subreapers() {
        return;
    }
    for length in LENGTHS {
        let agent = Agent::only_voter(length).await;
        for (script, expected) in [
            ("check; check_nowhere", 124),
            ("check_nowhere; check", 7),
            ("check other", 7),
            ("GOSSIP_LEASE=other check other", 7),
            ("GOSSIP_TOKEN=$((GOSSIP_TOKEN + 1)) check", 7),
        ] {
            let output = run(&mut hold(&agent, &[], &format!("{script}; exit 7")));
            assert_eq!(status(&output), expected, "{script}: {output:?}");
            assert_eq!(text(&output.stderr).contains(AFTER_A_CHECK), expected == 124, "{output:?}");
        }
        let script = "echo ran; [ -e once ] && exit 7; touch once; check_nowhere";
        assert_ends(&run(&mut hold(&agent, &["--again"], script)), 7, "ran\nran");
    }
}

#[tokio::test]
async fn a_check_after_the_end_of_the_command_changes_nothing() {
    if !skip::kernel::has_subreapers() {
        return;
    }
    let agent = Agent::only_voter("30s").await;
    // The process that is left behind has the grace period for its check.
    let later = |check: &str| {
        format!("trap '' TERM; (while kill -0 $$; do sleep 0.01; done; {check}; echo $?) & exit 7")
    };
    assert_ends(&run(&mut hold(&agent, &["--again"], &later("check_nowhere"))), 7, "69");
    let script = format!("check_nowhere; {}", later("check"));
    assert_ends(&run(&mut hold(&agent, &[], &script)), 124, "0");
}

#[tokio::test]
async fn a_result_without_the_secret_is_ignored() {
    if !skip::kernel::has_subreapers() {
        return;
    }
    let agent = Agent::only_voter("30s").await;
    // No confirmation comes, so this check never returns.
    let script = r#"
        export GOSSIPD_LEASE_CHECKS="${GOSSIPD_LEASE_CHECKS% *} wrong" GOSSIPD_LEASE_LENGTH=0
        timeout 0.5 "$GOSSIPD" --socket nowhere lease check db; echo $?; exit 7"#;
    assert_ends(&run(&mut hold(&agent, &[], script)), 7, "124");
}
