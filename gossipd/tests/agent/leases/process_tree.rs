//! Which processes `lease hold` signals and kills, and which it leaves alone.

use std::os::unix::process::CommandExt as _;
use std::process::Command;

use rustix::process::{Pid, Signal, kill_process_group, test_kill_process};

use crate::agents::Agent;
use crate::leases::commands::{said, status, text};
use crate::process::{Process, is_stopped, run, signal, soon, unshare};

/// Appends a shell script, which finds the program in `$G`, and runs in the agent's directory.
fn script<'a>(command: &'a mut Command, agent: &Agent, script: &str) -> &'a mut Command {
    command.args(["sh", "-c", script]).current_dir(agent.dir());
    command.env("G", env!("CARGO_BIN_EXE_gossipd")).env("GOSSIP_SOCKET", &agent.socket)
}

fn pid(text: &str) -> Pid {
    text.parse().ok().and_then(Pid::from_raw).expect("a process id")
}

#[tokio::test]
async fn inherited_children_and_their_orphans_are_neither_killed_nor_waited_for() {
    if !skip::kernel::has_subreapers() {
        return;
    }
    let agent = Agent::only_voter("30s").await;
    // The second one becomes an orphan while the command runs.
    let entry_point = r#"exec >/dev/null 2>&1
        sleep 60 & echo $! > child
        sh -c 'sleep 60 & echo $! > grandchild; until [ -e started ]; do sleep 0.02; done; touch exited' &
        exec "$G" lease hold a -- sh -c 'touch started; until [ -e exited ]; do sleep 0.02; done; exit 3'"#;
    assert_eq!(status(&run(script(&mut Command::new("env"), &agent, entry_point))), 3);
    for file in ["child", "grandchild"] {
        let pid = said(&agent.dir().join(file)).await;
        let stat = std::fs::read_to_string(format!("/proc/{pid}/stat")).expect("it exists");
        signal(self::pid(&pid), Signal::KILL);
        assert!(!stat.contains(") Z "), "{file}: {stat}");
    }
}

#[tokio::test]
async fn a_signal_arrives_once_whether_it_goes_to_the_process_or_to_its_group() {
    if !skip::kernel::has_job_control() || !skip::kernel::has_subreapers() {
        return;
    }
    // The second command starts a session of its own, so that only the guard can reach it.
    for prefix in [&[][..], &["setsid"]] {
        let agent = Agent::only_voter("30s").await;
        let log = agent.dir().join("log");
        let traps = "trap 'echo group >> log' USR1; trap 'echo process >> log; exit' ALRM; echo \
                     $$ > pid; while :; do sleep 0.05; done";
        let mut hold = agent.lease(&["hold", "a", "--"]);
        let mut hold = Process::start(script(hold.args(prefix), &agent, traps).process_group(0));
        said(&agent.dir().join("pid")).await;
        // A second copy would come only after the first was handled, so the two cannot be merged.
        signal(hold.pid(), Signal::STOP);
        kill_process_group(hold.pid(), Signal::USR1).expect("it exists");
        if prefix.is_empty() {
            said(&log).await;
        }
        signal(hold.pid(), Signal::CONT);
        said(&log).await;
        signal(hold.pid(), Signal::ALARM);
        hold.end().await;
        assert_eq!(said(&log).await, "group\nprocess", "{prefix:?}");
    }
}

#[tokio::test]
async fn the_process_is_stopped_while_the_command_is() {
    if !skip::kernel::has_job_control() || !skip::kernel::has_subreapers() {
        return;
    }
    let agent = Agent::only_voter("30s").await;
    let mut hold = agent.lease(&["hold", "a", "--"]);
    let mut hold = Process::start(script(&mut hold, &agent, "echo $$ > pid; exec sleep 60"));
    let (relay, command) = (hold.pid(), pid(&said(&agent.dir().join("pid")).await));
    for continued in [command, relay] {
        signal(command, Signal::STOP);
        soon("the stop", async || is_stopped(relay).then_some(())).await;
        signal(continued, Signal::CONT);
        soon("both to continue", async || {
            (!is_stopped(relay) && !is_stopped(command)).then_some(())
        })
        .await;
    }
    signal(command, Signal::STOP);
    soon("the stop", async || is_stopped(relay).then_some(())).await;
    assert_eq!(status(&run(&mut agent.lease(&["release", "a"]))), 0);
    assert_eq!(hold.end().await, Some(124));
    assert!(test_kill_process(command).is_err());
}

#[tokio::test]
async fn a_daemon_that_proc_hides_ends_with_the_command() {
    let Some(mut namespace) = unshare(&["--pid", "--fork", "--kill-child", "--mount-proc"]) else {
        return;
    };
    let agent = Agent::only_voter("30s").await;
    // A process is hidden from its own user if that user may not read its program.
    let hidden = r#"set -e
        mount -o remount,hidepid=ptraceable /proc
        cp "$(readlink -f /bin/sh)" sh; chmod 111 sh
        echo 'trap "" TERM; sleep 60 & echo $$ $! > pids; wait' > daemon
        setpriv --bounding-set=-all --inh-caps=-all "$G" lease hold a --grace 10ms -- sh -c '
            env setsid ./sh daemon &
            until [ -s pids ]; do sleep 0.02; done
            read daemon child < pids
            ls /proc | grep -qx $daemon && echo visible || echo hidden'
        for pid in $(cat pids); do kill -0 $pid 2>/dev/null && echo alive || echo dead; done"#;
    let output = run(script(&mut namespace, &agent, hidden));
    assert_eq!(text(&output.stdout), "hidden\ndead\ndead", "{}", text(&output.stderr));
}

#[tokio::test]
async fn with_the_proc_of_another_namespace_no_command_is_started() {
    let Some(mut namespace) = unshare(&["--pid", "--fork", "--kill-child"]) else { return };
    let agent = Agent::only_voter("30s").await;
    let output = run(script(&mut namespace, &agent, r#""$G" lease hold a -- echo started"#));
    assert_eq!((status(&output), text(&output.stdout)), (1, String::new()));
    assert!(text(&output.stderr).contains("another PID namespace"), "{}", text(&output.stderr));
}
