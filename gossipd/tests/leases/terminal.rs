//! `gossipd lease hold` in front of a terminal.

use std::fs::File;
use std::io::{BufRead as _, BufReader, Write as _};
use std::process::Command;

use rustix::fs::{Mode, OFlags, open};
use rustix::pty::{OpenptFlags, grantpt, openpt, ptsname, unlockpt};

use crate::cluster::Agent;

#[tokio::test]
async fn a_command_reads_from_its_terminal_and_is_interrupted_once() {
    let agent = Agent::start().await;
    let keyboard = openpt(OpenptFlags::RDWR | OpenptFlags::NOCTTY).expect("a terminal");
    grantpt(&keyboard).and_then(|()| unlockpt(&keyboard)).expect("it is ours");
    let name = ptsname(&keyboard, Vec::new()).expect("it has a name");
    let terminal = || open(&name, OFlags::RDWR | OFlags::NOCTTY, Mode::empty()).expect("it can be opened");

    // The tests themselves may run where nobody can be interrupted.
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
    let mut hold =
        command.stdin(terminal()).stdout(terminal()).stderr(terminal()).spawn().expect("it can be started");
    // It has the terminal open, which would never end.
    drop(command);

    let mut keyboard = File::from(keyboard);
    let mut screen = BufReader::new(keyboard.try_clone().expect("a copy")).lines().map_while(Result::ok);
    keyboard.write_all(b"this\n").expect("a key");
    assert!(screen.any(|line| line == "read this"));
    keyboard.write_all(b"\x03").expect("a key");
    let said: Vec<_> = screen.by_ref().take_while(|line| line != "ended").collect();
    assert_eq!(said.iter().filter(|line| line.ends_with("interrupted")).count(), 1, "{said:?}");
    assert_eq!(hold.wait().expect("a child").code(), Some(4));
}
