//! The files that the agent of each release has written still open.

use std::fs;
use std::io::{BufRead as _, BufReader};
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::process::Stdio;

use serde_json::Value;

use crate::agents::{Agent, cluster_name, eventually};

/// The paths of this file or folder in all releases that have it.
fn in_releases(name: &str) -> Vec<PathBuf> {
    let releases = Path::new(env!("CARGO_MANIFEST_DIR")).join("../testing/released");
    let folders =
        fs::read_dir(releases).expect("a folder").map(|entry| entry.expect("an entry").path());
    let paths = folders.map(|folder| folder.join(name));
    let paths: Vec<_> = paths.filter(|path| path.exists()).collect();
    assert!(!paths.is_empty(), "no release has {name}");
    paths
}

#[test]
fn metadata_that_a_release_has_stored_is_in_effect() {
    for file in in_releases("agent/metadata") {
        let folder = file.parent().expect("a folder");
        let values: Value =
            serde_json::from_slice(&fs::read(folder.join("metadata.json")).expect("a file"))
                .expect("JSON");
        let mut agent = Agent::start("n1", None, &[]);
        fs::copy(&file, agent.dir().join("data/metadata.json")).expect("it can be copied");
        agent.restart("n1", &["--meta", values["option"].as_str().expect("a text")]);
        assert_eq!(agent.get("/v1/members/n1")["metadata"], values["metadata"], "{folder:?}");
    }
}

/// The file of 0.12.0 names no member, so it belongs to the first one that reads it.
#[test]
fn the_status_file_of_0_12_is_in_effect() {
    const STATUS: &str = r#"{
  "gossip.draining": {
    "value": "true",
    "option": null
  },
  "gossip.ready": {
    "value": "false",
    "option": null
  }
}"#;
    let mut agent = Agent::start_without_data("n1");
    let file = agent.dir().join("api.sock.status");
    fs::write(&file, STATUS).expect("writable");
    agent.restart_unchanged();
    let status = agent.get("/v1/self");
    assert!(status["draining"] == true && status["not_ready"] == true, "{status}");

    eventually("the owner", || fs::read_to_string(&file).is_ok_and(|text| text.contains("n1")));
    agent.restart_without_data(&cluster_name(), "n2");
    assert_eq!(agent.get("/v1/self")["draining"], false);
}

/// The leases have run out long ago, so the node refuses the handover. The agent must still have
/// read all of the file.
#[test]
fn a_handover_that_a_release_has_written_is_read() {
    for folder in in_releases("agent") {
        let dir = tempfile::tempdir().expect("a directory");
        let file = dir.path().join("api.sock.handover");
        fs::copy(folder.join("handover"), &file).expect("it can be copied");
        fs::set_permissions(&file, fs::Permissions::from_mode(0o600)).expect("it is ours");
        let mut run = Agent::command_to_run(dir.path(), "n1", None, &[]);
        let mut agent = run.stderr(Stdio::piped()).spawn().expect("gossipd can be started");
        let mut log =
            BufReader::new(agent.stderr.take().expect("it is piped")).lines().map_while(Result::ok);
        let warning = log.find(|line| line.contains("WARN"));
        agent.kill().and_then(|()| agent.wait()).expect("it can be killed");
        assert!(
            warning.as_ref().is_some_and(|line| line.contains("gossip.handover_unused")),
            "{warning:?}"
        );
    }
}
