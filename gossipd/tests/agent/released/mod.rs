//! The commands, options, variables, routes, JSON fields, metrics and files of each release still
//! work.
//!
//! `testing/released/VERSION/gossipd.txt` is a session with that release. Its first lines explain
//! the steps.

mod facts;
mod session;

use std::io::{BufRead as _, BufReader};
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::{Duration, Instant};
use std::{env, fs, thread};

use serde_json::Value;
use servers::{EtcdCluster, installed};

use self::facts::Facts;
use self::session::{Session, is_repeatable};
use crate::agents::Agent;

fn releases() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../testing/released")
}

fn is_step(line: &str) -> bool {
    line.starts_with(|first: char| first.is_ascii_alphabetic())
}

/// The paths of this file or folder in all releases that have it.
fn in_releases(name: &str) -> Vec<PathBuf> {
    let folders =
        fs::read_dir(releases()).expect("a folder").map(|entry| entry.expect("an entry").path());
    let paths =
        folders.filter(|folder| !folder.ends_with("freeze")).map(|folder| folder.join(name));
    let paths: Vec<_> = paths.filter(|path| path.exists()).collect();
    assert!(!paths.is_empty(), "no release has {name}");
    paths
}

fn newest_release() -> PathBuf {
    let list = fs::read_to_string(releases().join("releases.txt")).expect("the list of releases");
    let version = list.lines().last().and_then(|line| line.split(' ').next());
    releases().join(version.expect("a release"))
}

#[test]
fn the_session_with_the_newest_release_gives_the_same_answers_today() {
    if !skip::kernel::has_subreapers() {
        return;
    }
    replay(&newest_release().join("gossipd.txt"));
}

#[test]
#[ignore = "slow: .ci/slow runs it"]
fn sessions_with_releases_give_the_same_answers_today() {
    replay_all("gossipd.txt");
}

#[test]
fn sessions_with_releases_on_etcd_give_the_same_answers_today() {
    if !skip::kernel::has_subreapers() {
        return;
    }
    if installed("the released session with etcd", EtcdCluster::PROGRAMS) {
        replay_all("gossipd-etcd.txt");
    }
}

/// Replays this session of all releases at the same time, because a session mostly waits.
fn replay_all(name: &str) {
    thread::scope(|scope| {
        for file in in_releases(name) {
            scope.spawn(move || replay(&file));
        }
    });
}

fn replay(file: &Path) {
    let text = fs::read_to_string(file).expect("a session");
    let mut session = Session::new(Path::new(env!("CARGO_BIN_EXE_gossipd")), &text);
    let mut lines = text.lines().peekable();
    while let Some(step) = lines.find(|line| is_step(line)) {
        let indented = std::iter::from_fn(|| lines.next_if(|line| line.starts_with(' ')));
        let recorded: Facts = indented.map(|line| line.trim().to_owned()).collect();
        let until = Instant::now() + Duration::from_secs(60);
        loop {
            let answer = session.perform(step);
            let missing: Vec<_> = recorded.difference(&answer.facts).collect();
            if missing.is_empty() {
                break;
            }
            // A change takes a few heartbeats to reach the agent that is asked.
            let again = is_repeatable(step) && Instant::now() < until;
            assert!(again, "{}: {step}\nlacks {missing:#?}\nin {}", file.display(), answer.text);
            thread::sleep(Duration::from_millis(20));
        }
    }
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

#[test]
#[ignore = "a step of testing/released/freeze"]
fn record() {
    let variable =
        |name| PathBuf::from(env::var_os(name).unwrap_or_else(|| panic!("{name} is not set")));
    let (program, out) = (variable("FREEZE_GOSSIPD"), variable("FREEZE_OUT"));
    for name in ["gossipd.txt", "gossipd-etcd.txt"] {
        let script = fs::read_to_string(releases().join("freeze").join(name)).expect("a session");
        fs::write(out.join(name), with_answers(&program, &script))
            .expect("the session can be written");
    }
}

/// Plays the session several times, and keeps what all runs have in common. That leaves out ports,
/// ids and other chance values.
fn with_answers(program: &Path, script: &str) -> String {
    let play = || {
        let (mut session, mut settled) = (Session::new(program, script), true);
        let perform = |step| {
            if is_repeatable(step) && !settled {
                // There is no recorded answer to wait for.
                thread::sleep(Duration::from_secs(3));
            }
            settled = is_repeatable(step);
            session.perform(step)
        };
        script.lines().filter(|line| is_step(line)).map(perform).collect::<Vec<_>>()
    };
    let runs = thread::scope(|scope| {
        [(); 3].map(|()| scope.spawn(play)).map(|run| run.join().expect("a run"))
    });
    let (mut text, mut step) = (String::new(), 0);
    for line in script.lines() {
        text += &format!("{line}\n");
        if is_step(line) {
            let answers = runs.each_ref().map(|run| &run[step]);
            let common = answers
                .iter()
                .fold(answers[0].facts.clone(), |common, answer| &common & &answer.facts);
            let agree = answers[0].facts.is_empty()
                || common.iter().any(|fact| fact.starts_with("status "));
            assert!(
                agree,
                "the status differs between runs: {line}: {:#?}",
                answers.map(|answer| &answer.text)
            );
            text.extend(facts::strongest(&common).map(|fact| format!("    {fact}\n")));
            step += 1;
        }
    }
    text
}
