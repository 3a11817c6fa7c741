//! Runs a test in a process of its own, to read its log.

use std::process::Command;

/// Runs the calling test in a process of its own, and returns what that prints to its standard
/// error. `None` in that process.
pub(super) fn output_of_own_process() -> Option<String> {
    const SECOND_PROCESS: &str = "GOSSIP_TEST_SECOND_PROCESS";
    if std::env::var_os(SECOND_PROCESS).is_some() {
        return None;
    }
    let name = std::thread::current().name().expect("the name of the test").to_owned();
    let mut second = Command::new(std::env::current_exe().expect("this program"));
    let output = second.args(["--exact", &name]).env(SECOND_PROCESS, "1").output().expect("starts");
    assert!(output.status.success(), "{output:?}");
    Some(String::from_utf8_lossy(&output.stderr).into_owned())
}
