//! `gossipd lease hold` in front of a terminal.

use std::fs::File;
use std::io::{BufRead as _, BufReader, Write as _};
use std::os::unix::fs::symlink;
use std::process::{Child, Command};

use rustix::fs::{Mode, OFlags, open};
use rustix::process::{Pid, Signal};
use rustix::pty::{OpenptFlags, grantpt, openpt, ptsname, unlockpt};

use crate::agents::Agent;
use crate::leases::commands::{said, status};
use crate::leases::http::{ask, read};
use crate::process::{child_of, env_sets_signals, is_stopped, run, signal, soon};

/// Starts a command with a new terminal as its standard streams, and returns the other end.
fn on_terminal(mut command: Command) -> (File, Child) {
    let keyboard =
        openpt(OpenptFlags::RDWR | OpenptFlags::NOCTTY | OpenptFlags::CLOEXEC).expect("a terminal");
    grantpt(&keyboard).and_then(|()| unlockpt(&keyboard)).expect("it is ours");
    let name = ptsname(&keyboard, Vec::new()).expect("it has a name");
    let terminal = || {
        open(&name, OFlags::RDWR | OFlags::NOCTTY | OFlags::CLOEXEC, Mode::empty())
            .expect("it can be opened")
    };
    let child = command.stdin(terminal()).stdout(terminal()).stderr(terminal()).spawn();
    (keyboard.into(), child.expect("it can be started"))
}

fn has_tools() -> bool {
    servers::installed("the test at a terminal", &["bash", "setsid"])
        && env_sets_signals()
        && skip::kernel::has_subreapers()
}

#[tokio::test]
async fn a_command_reads_from_its_terminal_and_is_interrupted_once() {
    if !has_tools() {
        return;
    }
    let agent = Agent::only_voter("30s").await;
    // The tests themselves may run with SIGINT ignored.
    let mut command = Command::new("env");
    command.args([
        "--default-signal=INT",
        "setsid",
        "--ctty",
        "--wait",
        env!("CARGO_BIN_EXE_gossipd"),
        "--socket",
    ]);
    let script = r#"trap 'echo interrupted; on=1' INT; read -r line; echo "read $line"; until [ "$on" ] || [ $((n += 1)) = 600 ]; do sleep 0.1; done; sleep 0.5; echo ended; exit 4"#;
    command.arg(&agent.socket).args(["lease", "hold", "a", "--", "sh", "-c", script]);
    let (mut keyboard, mut hold) = on_terminal(command);
    let mut screen =
        BufReader::new(keyboard.try_clone().expect("a copy")).lines().map_while(Result::ok);
    keyboard.write_all(b"this\n").expect("a key");
    assert!(screen.any(|line| line == "read this"));
    keyboard.write_all(b"\x03").expect("a key");
    let said: Vec<_> = screen.by_ref().take_while(|line| line != "ended").collect();
    assert_eq!(said.iter().filter(|line| line.ends_with("interrupted")).count(), 1, "{said:?}");
    assert_eq!(hold.wait().expect("a child").code(), Some(4));
}

/// An interactive bash with job control, in the agent's directory. It finds
/// `gossipd lease hold a --` in `$HOLD`.
struct Shell {
    keyboard: File,
    process: Child,
    agent: Agent,
}

impl Shell {
    async fn start() -> Self {
        let agent = Agent::only_voter("30s").await;
        let mut bash = Command::new("env");
        bash.args([
            "--default-signal",
            "setsid",
            "--ctty",
            "bash",
            "--norc",
            "--noprofile",
            "--noediting",
            "-i",
        ]);
        bash.current_dir(agent.dir()).env("HISTFILE", "").env("GOSSIP_SOCKET", &agent.socket);
        // The shell splits `$HOLD` at spaces, which the program's own path may have.
        symlink(env!("CARGO_BIN_EXE_gossipd"), agent.dir().join("gossipd")).expect("a link");
        bash.env("HOLD", "./gossipd lease hold a --").env_remove("PROMPT_COMMAND");
        let (keyboard, process) = on_terminal(bash);
        Self { keyboard, process, agent }
    }

    fn press(&mut self, keys: &str) {
        self.keyboard.write_all(keys.as_bytes()).expect("the terminal is open");
    }

    async fn file(&self, name: &str) -> String {
        said(&self.agent.dir().join(name)).await
    }

    /// Waits for the process id that a command writes to this file.
    async fn pid(&self, name: &str) -> Pid {
        self.file(name).await.parse().ok().and_then(Pid::from_raw).expect("a process id")
    }

    /// Waits until the shell has the terminal again, and returns the status of the last job.
    async fn status(&mut self) -> String {
        let shell = Pid::from_child(&self.process).as_raw_nonzero().to_string();
        let in_front = || {
            let stat = std::fs::read_to_string(format!("/proc/{shell}/stat")).expect("it runs");
            stat.split(' ').nth(7) == Some(&shell)
        };
        soon("the prompt", async || in_front().then_some(())).await;
        self.press("echo $? > status\n");
        let status = self.file("status").await;
        std::fs::remove_file(self.agent.dir().join("status")).expect("it is there");
        status
    }
}

impl Drop for Shell {
    fn drop(&mut self) {
        _ = self.process.kill();
        _ = self.process.wait();
    }
}

#[tokio::test]
async fn a_command_with_piped_input_can_prompt_at_the_terminal() {
    if !has_tools() {
        return;
    }
    let mut shell = Shell::start().await;
    shell.press(
        "echo data | $HOLD sh -c 'echo $$ > pid; read x < /dev/tty; echo $x $(cat) > answer'\n",
    );
    shell.pid("pid").await;
    shell.press("secret\n");
    assert_eq!(shell.file("answer").await, "secret data");
}

#[tokio::test]
async fn sigint_ends_the_command_and_ctrl_c_also_the_loop_around_it() {
    if !has_tools() {
        return;
    }
    let mut shell = Shell::start().await;
    shell.press("$HOLD sh -c 'echo $$ > first; exec sleep 60'\n");
    shell.pid("first").await;
    signal(child_of(Pid::from_child(&shell.process)).expect("a job"), Signal::INT);
    assert_eq!(shell.status().await, "130");

    shell.press(
        "bash -c 'for file in second third; do $HOLD sh -c \"echo \\$\\$ > $file; exec sleep \
         60\"; done'\n",
    );
    shell.pid("second").await;
    shell.press("\x03");
    assert_eq!(shell.status().await, "130");
    assert!(!shell.agent.dir().join("third").exists());
}

#[tokio::test]
async fn ctrl_z_and_fg_work_while_the_lease_is_waited_for_and_while_it_is_held() {
    if !has_tools() {
        return;
    }
    let mut shell = Shell::start().await;
    let socket = shell.agent.socket.clone();
    let (_, _held) = ask(&socket, "POST /v1/leases/a?id=first");
    shell.press("$HOLD sh -c 'echo $$ > pid; read x < /dev/tty; echo $x > answer' < /dev/null\n");
    let bash = Pid::from_child(&shell.process);
    soon("the inner guard", async || child_of(bash).and_then(child_of).and_then(child_of)).await;
    shell.press("\x1a");
    shell.status().await;
    read(&socket, "DELETE /v1/leases/a?id=first");
    assert_eq!(
        status(&run(&mut shell.agent.lease(&["hold", "a", "--wait", "20s", "--", "true"]))),
        0
    );
    assert!(!shell.agent.dir().join("pid").exists(), "a stopped job takes no lease");

    shell.press("fg\n");
    let command = shell.pid("pid").await;
    shell.press("\x1a");
    shell.status().await;
    assert!(is_stopped(command));
    shell.press("fg\n");
    soon("fg", async || (!is_stopped(command)).then_some(())).await;
    shell.press("again\n");
    assert_eq!(shell.file("answer").await, "again");
    assert_eq!(shell.status().await, "0");
}
