//! The files that the agent of each release has written still open.

use std::fs;
use std::io::{BufRead as _, BufReader};
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::process::Stdio;

use serde_json::Value;

use crate::agents::Agent;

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
