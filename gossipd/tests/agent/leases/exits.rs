//! Exit notices, and leases that end with a control group. All leases here last longer than any
//! test waits.

use std::io::Write as _;
use std::os::unix::process::ExitStatusExt as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;
use std::{env, fs};

use gossip::{Builder, Node};
use rustix::process::{PidfdFlags, Signal, pidfd_open};
use serde_json::Value;

use crate::agents::lines_of;
use crate::agents::{Agent, cluster_name, gossipd, gossipd_at};
use crate::leases::commands::{said, status, text};
use crate::leases::http::{ask, line, read};
use crate::process::{Process, child_of, env_sets_signals, run, signal, soon};

const LEASE: Duration = Duration::from_mins(10);
const KEY: &str = "key AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=";
/// Makes [`holder`] run, and names its directory.
const HOLDER_DIR: &str = "HOLDER_DIR";

fn builder(dir: &Path, name: &str) -> Builder {
    Node::builder("exits", name).key_file(dir.join("keys")).data_dir(dir.join(name)).lease(LEASE)
}

/// Not a test by itself: the other tests run it as a program that links the library, and holds a
/// lease until it is killed.
#[tokio::test]
#[ignore = "a helper process of the tests in this file"]
async fn holder() {
    let Some(dir) = env::var_os(HOLDER_DIR).map(PathBuf::from) else { return };
    rustix::process::set_parent_process_death_signal(Some(Signal::KILL)).expect("allowed");
    let seed = fs::read_to_string(dir.join("seed")).expect("it was written");
    let node = builder(&dir, "holder")
        .seed(seed)
        .release_on_exit(true)
        .start_on_thread()
        .await
        .expect("it starts");
    let lease = node.acquire("db").await.expect("granted");
    fs::write(dir.join("token"), format!("{}\n", lease.token())).expect("writable");
    std::future::pending::<()>().await;
}

/// Starts a sole voter, and [`holder`] behind `command`. Returns once that has the lease.
async fn with_holder(dir: &Path, mut command: Command) -> (Node, Process) {
    fs::write(dir.join("keys"), KEY).expect("writable");
    let voter = builder(dir, "voter").voters(["voter"]).start_on_thread().await.expect("it starts");
    fs::write(dir.join("seed"), voter.addr().to_string()).expect("writable");
    command.arg(env::current_exe().expect("a path")).args([
        "--exact",
        "leases::exits::holder",
        "--ignored",
    ]);
    let process = Process::start(command.env(HOLDER_DIR, dir));
    said(&dir.join("token")).await;
    (voter, process)
}

async fn is_granted(node: &Node) {
    let granted = tokio::time::timeout(Duration::from_mins(1), node.acquire("db")).await;
    drop(granted.expect("long before the lease expires").expect("granted"));
}

/// What `gossipd notify-exit` says about the only file in a directory, and its exit status.
fn notify(dir: &Path) -> (String, i32) {
    let output =
        run(Command::new(env!("CARGO_BIN_EXE_gossipd")).args(["--json", "notify-exit"]).arg(dir));
    let answer: Value = serde_json::from_slice(&output.stdout)
        .unwrap_or_else(|_| panic!("{}", text(&output.stderr)));
    (answer["outcome"].as_str().expect("a word").to_owned(), status(&output))
}

fn wrap() -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_gossipd"));
    command.args(["wrap", "--"]);
    command
}

#[tokio::test]
async fn a_wrapped_holder_that_is_killed_loses_its_lease_at_once_and_one_that_is_stopped_does_not()
{
    if !skip::kernel::has_job_control() || !skip::kernel::has_boot_id() {
        return;
    }
    let dir = tempfile::tempdir().expect("a directory");
    let (voter, mut wrapper) = with_holder(dir.path(), wrap()).await;
    let holder = child_of(wrapper.pid()).expect("it runs");
    signal(holder, Signal::STOP);
    assert_eq!(notify(&dir.path().join("holder")), ("running".to_owned(), 1));
    signal(holder, Signal::KILL);
    assert_eq!(wrapper.end().await, None, "it ends by a signal too");
    is_granted(&voter).await;
    let dead = async || {
        let view = voter.view().await.expect("it runs")?;
        view.departed().any(|name| name.as_str() == "holder").then_some(())
    };
    soon("the eviction", dead).await;
}

#[tokio::test]
async fn a_restart_frees_the_lease_of_the_previous_process() {
    if !skip::kernel::has_boot_id() {
        return;
    }
    let dir = tempfile::tempdir().expect("a directory");
    let (voter, process) = with_holder(dir.path(), Command::new("env")).await;
    drop(process);
    let next = builder(dir.path(), "holder").seed(voter.addr().to_string()).release_on_exit(true);
    is_granted(&next.start_on_thread().await.expect("it starts")).await;
}

#[test]
fn the_wrapper_passes_on_signals_and_the_exit_status() {
    let script = "trap 'exit 7' $0; kill -$0 $PPID; for i in $(seq 1000); do sleep 0.01; done";
    // SIGTERM, and two real-time signals.
    for signal in ["15", "40", "64"] {
        let output = run(wrap().args(["sh", "-c", script, signal]));
        assert_eq!(status(&output), 7, "signal {signal}");
        assert!(
            text(&output.stderr).contains("no node has left an exit file"),
            "{}",
            text(&output.stderr)
        );
    }
    assert_eq!(status(&run(wrap().arg("/no/such/program"))), 127);
    if !env_sets_signals() {
        return;
    }
    // A real-time signal ends the program, and the wrapper's parent ignores SIGCHLD.
    let mut ignoring = Command::new("env");
    ignoring.args(["--ignore-signal=CHLD", env!("CARGO_BIN_EXE_gossipd"), "wrap", "--"]);
    let output = run(ignoring.args(["sh", "-c", "sleep 0.05; kill -40 $$"]));
    assert_eq!(output.status.signal(), Some(40));
}

#[test]
fn the_wrapper_ends_by_the_signal_that_has_ended_the_program() {
    // Rust's runtime ignores SIGPIPE, and handles SIGSEGV.
    for signal in [Signal::TERM, Signal::KILL, Signal::PIPE, Signal::SEGV].map(Signal::as_raw) {
        let output = run(wrap().args(["sh", "-c", &format!("ulimit -c 0; kill -{signal} $$")]));
        assert_eq!((output.status.signal(), output.status.core_dumped()), (Some(signal), false));
    }
}

#[test]
fn the_program_ends_when_its_wrapper_is_killed() {
    let dir = tempfile::tempdir().expect("a directory");
    // The output is complete only when the program has ended too.
    let script = "kill -KILL $PPID; exec sleep 60";
    let output = run(wrap().args(["sh", "-c", script]).env("TMPDIR", dir.path()));
    assert_eq!(output.status.signal(), Some(Signal::KILL.as_raw()));
}

#[test]
fn the_program_gets_the_watchdog_and_the_sockets_of_its_wrapper_and_no_others() {
    let supervisor = r#"WATCHDOG_PID=$$ LISTEN_PID=1 exec "$0" wrap -- sh -c "$1""#;
    let program = "echo $((WATCHDOG_PID == $$)) $LISTEN_PID $GOSSIPD_WRAP";
    let mut command = Command::new("sh");
    let output = run(command.args(["-c", supervisor, env!("CARGO_BIN_EXE_gossipd"), program]));
    assert_eq!(text(&output.stdout).trim(), "1 1");
}

#[test]
fn the_program_gets_the_sockets_that_were_passed_to_the_pidfd_of_its_wrapper() {
    if !skip::kernel::has_pidfds() {
        return;
    }
    let id = |pid| {
        let pidfd = pidfd_open(pid, PidfdFlags::empty()).expect("Linux 5.3 or later");
        rustix::fs::fstat(pidfd).expect("it is open").st_ino.to_string()
    };
    let supervisor = r#"read -r id; LISTEN_PIDFDID=$id exec "$0" wrap -- sh -c "$1""#;
    for is_for_wrapper in [true, false] {
        let mut command = Command::new("sh");
        command.args(["-c", supervisor, env!("CARGO_BIN_EXE_gossipd")]);
        command.arg("echo $LISTEN_PIDFDID; read -r end").stderr(Stdio::null());
        let mut wrapper = Process::spawn(command.stdin(Stdio::piped()).stdout(Stdio::piped()));
        let given = if is_for_wrapper { id(wrapper.pid()) } else { "0".to_owned() };
        writeln!(wrapper.0.stdin.as_ref().expect("piped"), "{given}").expect("it reads");
        let got = lines_of(&mut wrapper.0).next().expect("a line");
        let program = child_of(wrapper.pid()).expect("it runs");
        assert_eq!(got, if is_for_wrapper { id(program) } else { given });
        // Waiting closes its input, so the wrapper ends by itself and removes its directory.
        wrapper.0.wait().expect("a child");
    }
}

/// With musl, this needs the agent's own fallback to the shell.
#[tokio::test]
async fn a_script_without_an_interpreter_line_is_run_by_the_shell() {
    if !skip::kernel::has_subreapers() {
        return;
    }
    let agent = Agent::only_voter("30s").await;
    let script = agent.dir().join("script");
    run(Command::new("sh").args(["-c", r#"echo 'exit $1' > "$0"; chmod +x "$0""#]).arg(&script));
    for mut command in [wrap(), agent.lease(&["hold", "a", "--"])] {
        assert_eq!(status(&run(command.arg(&script).arg("7"))), 7);
    }
}

#[tokio::test]
async fn the_exit_of_an_agent_frees_no_lease_that_it_has_promised() {
    if !skip::kernel::has_boot_id() {
        return;
    }
    let mut agent = Agent::only_voter("600s").await;
    let data = agent.dir().join("data");
    let (_, mut held) = ask(&agent.socket, "POST /v1/leases/db?id=me");
    let token = line(&mut held)["token"].clone();
    signal(agent.process.pid(), Signal::KILL);
    agent.process.end().await;
    assert_eq!(notify(&data), ("suspected".to_owned(), 0));

    // Once this lease has been granted and released, the agent would have released the other one
    // too.
    agent.start_again().await;
    assert_eq!(status(&run(&mut agent.lease(&["hold", "other", "--", "true"]))), 0);
    assert_eq!(read(&agent.socket, "GET /v1/leases/db").1["token"], token);
}

#[tokio::test]
async fn a_variable_names_the_exit_directory_for_the_agent_and_for_notify_exit() {
    if !skip::kernel::has_boot_id() {
        return;
    }
    let dir = tempfile::tempdir().expect("a directory");
    let (socket, exits) = (dir.path().join("api.sock"), dir.path().join("exits"));
    let mut command = gossipd_at(&socket);
    command.args(["run", "--cluster", &cluster_name(), "--name", "n1", "--bind", "127.0.0.1:0"]);
    let mut agent = Process::start(command.env("GOSSIP_EXIT_DIR", &exits));
    assert_eq!(status(&run(gossipd_at(&socket).args(["wait", "ready", "--timeout", "20s"]))), 0);
    assert_eq!(notify(&exits), ("running".to_owned(), 1));
    agent.kill();
    let output = run(gossipd().args(["notify-exit", "--json"]).env("GOSSIP_EXIT_DIR", &exits));
    let answer: Value = serde_json::from_slice(&output.stdout).expect("JSON");
    assert_eq!((answer["outcome"].as_str(), status(&output)), (Some("released"), 0));
}

#[tokio::test]
async fn a_handover_is_no_exit_and_its_successor_frees_no_lease() {
    if !skip::kernel::has_boot_id() {
        return;
    }
    let mut agent = Agent::only_voter("600s").await;
    let data = agent.dir().join("data");
    let (_, mut held) = ask(&agent.socket, "POST /v1/leases/db?id=me");
    line(&mut held);
    assert_eq!(status(&run(gossipd_at(&agent.socket).arg("handover"))), 0);
    agent.process.end().await;
    assert_eq!(notify(&data), ("no_crash".to_owned(), 0));
    agent.start_again().await;
    signal(agent.process.pid(), Signal::KILL);
    agent.process.end().await;
    assert_eq!(notify(&data), ("suspected".to_owned(), 0));
}

/// A new control group below that of this process. `None`, with a note, if this system does not
/// allow one.
fn cgroup() -> Option<PathBuf> {
    let groups = fs::read_to_string("/proc/self/cgroup").unwrap_or_default();
    let own = groups.lines().find_map(|line| line.strip_prefix("0::/")).unwrap_or_default();
    let parents =
        ["/sys/fs/cgroup", "/sys/fs/cgroup/unified"].map(|root| Path::new(root).join(own));
    let parent = parents.into_iter().find(|parent| parent.join("cgroup.controllers").exists());
    let dir = parent.map(|parent| parent.join(format!("gossipd-test-{}", std::process::id())));
    let dir = dir.filter(|dir| fs::create_dir(dir).is_ok());
    if dir.is_none() {
        skip::missing("cgroup", "Run it as a user who can create a cgroup of version 2.");
    }
    dir
}

#[tokio::test]
async fn a_lease_is_released_once_the_cgroup_of_its_holder_is_empty_and_no_sooner() {
    if !skip::kernel::has_job_control() {
        return;
    }
    let Some(group) = cgroup() else { return };
    let agent = Agent::only_voter("600s").await;
    let mut hold = Command::new("sh");
    hold.args(["-c", r#"echo $$ > "$0"/cgroup.procs && exec "$@""#])
        .arg(&group)
        .current_dir(agent.dir());
    hold.arg(env!("CARGO_BIN_EXE_gossipd")).arg("--socket").arg(&agent.socket);
    hold.args(["lease", "hold", "db", "--", "sh", "-c", "sleep 60 & echo $! > daemon; wait"]);
    let relay = Process::start(&mut hold);
    let daemon = said(&agent.dir().join("daemon"))
        .await
        .parse()
        .ok()
        .and_then(rustix::process::Pid::from_raw);

    // The relay and both guards die before any of them can kill the daemon. Their connection ends.
    let outer = child_of(relay.pid()).expect("it runs");
    let guards = [relay.pid(), outer, child_of(outer).expect("it runs")];
    for guard in guards {
        signal(guard, Signal::STOP);
        soon("the stop", async || crate::process::is_stopped(guard).then_some(())).await;
    }
    guards.into_iter().rev().for_each(|guard| signal(guard, Signal::KILL));
    assert_eq!(
        status(&run(&mut agent.lease(&["hold", "db", "--wait", "300ms", "--", "true"]))),
        75
    );

    signal(daemon.expect("a process id"), Signal::KILL);
    assert_eq!(status(&run(&mut agent.lease(&["hold", "db", "--", "true"]))), 0);
    fs::remove_dir(group).expect("it is empty");
}
