//! Runs system commands that read their instructions from standard input.

use std::io::Write as _;
use std::process::{Command, Stdio};

use anyhow::{Context, ensure};

/// Runs a command with this input.
pub(super) fn feed(command: &[&str], input: &str) -> anyhow::Result<()> {
    let mut child = Command::new(command[0])
        .args(&command[1..])
        .stdin(Stdio::piped())
        .stdout(Stdio::null())
        .stderr(Stdio::piped())
        .spawn()
        .with_context(|| format!("cannot run {}", command[0]))?;
    if let Some(mut stdin) = child.stdin.take() {
        stdin.write_all(input.as_bytes())?;
    }
    let output = child.wait_with_output()?;
    let complaint = String::from_utf8_lossy(&output.stderr);
    ensure!(output.status.success(), "{}: {}", command.join(" "), complaint.trim());
    Ok(())
}
