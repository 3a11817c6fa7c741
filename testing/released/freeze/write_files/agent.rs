//! The files that an agent leaves: its exit file, its handover and `metadata.json`.

use std::fs;
use std::io::{BufRead as _, BufReader, Write as _};
use std::os::unix::net::UnixStream;
use std::path::Path;
use std::process::{Child, Command};

use anyhow::{Context as _, Result, ensure};
use serde_json::{Value, json};

use super::write_json;

/// Tests send notices to the address in the exit file, so no other test may use it.
const SECOND_ADDR: &str = "127.0.3.2:7001";
const META: &str = "role=web,old=x";

pub(crate) fn write(out: &Path, gossipd: &Path) -> Result<()> {
    let dir = tempfile::tempdir()?;
    let command = |agent: &str, arguments: &str| {
        let mut command = Command::new(gossipd);
        command
            .current_dir(&dir)
            .args(["--socket", &format!("{agent}.sock")])
            .args(arguments.split(' '));
        command
    };
    let ask = |agent: &str, arguments: &str| -> Result<Vec<u8>> {
        let output = command(agent, arguments).output()?;
        ensure!(output.status.success(), "{arguments}: {output:?}");
        Ok(output.stdout)
    };
    let start = |agent: &str, options: &str| -> Result<Child> {
        let run = format!(
            "run --cluster released --name {agent} --voters n1 --lease-length 30s {options}"
        );
        let process = command(agent, &run).spawn()?;
        ask(agent, "wait quorum --timeout 60s")?;
        Ok(process)
    };
    let mut first = start("n1", &format!("--bind 127.0.3.1:7001 --data n1 --meta {META}"))?;
    let mut second = start("n2", &format!("--bind {SECOND_ADDR} --seeds 127.0.3.1:7001"))?;

    for change in ["meta set role db", "meta set rack größer", "meta remove old", "drain"] {
        ask("n1", change)?;
    }
    fs::copy(dir.path().join("n1/metadata.json"), out.join("metadata"))?;
    let members: Value = serde_json::from_slice(&ask("n1", "members --json")?)?;
    let metadata = &members["members"][0]["metadata"];
    ensure!(metadata["role"] == "db", "the first member is not n1: {members}");
    write_json(&out.join("metadata.json"), &json!({ "option": META, "metadata": metadata }))?;

    // The recipients in an exit file are brought up to date ten times a second.
    std::thread::sleep(std::time::Duration::from_secs(1));
    let exit = gossip::exit::files(dir.path().join("n1"))?.pop().context("no exit file")?;
    fs::copy(&exit, out.join("exit"))?;
    let name = exit.file_name().context("no name")?.to_string_lossy();
    let values =
        json!({ "file": name, "cluster": "released", "name": "n1", "recipient": SECOND_ADDR });
    write_json(&out.join("exit.json"), &values)?;

    let mut holder = UnixStream::connect(dir.path().join("n1.sock"))?;
    holder.write_all(
        b"POST /v1/leases/job?id=secret&watchdog=60s HTTP/1.0\r\nHost: localhost\r\n\r\n",
    )?;
    let mut lines = BufReader::new(holder).lines();
    lines
        .find(|line| line.as_ref().is_ok_and(|line| line.contains("\"held\"")))
        .context("no grant")??;
    ask("n1", "handover")?;
    first.wait()?;
    fs::copy(dir.path().join("n1.sock.handover"), out.join("handover"))?;
    second.kill()?;
    Ok(())
}
