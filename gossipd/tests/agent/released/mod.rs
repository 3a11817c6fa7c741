//! The commands, options, variables, routes, JSON fields and metrics of each release still work.
//!
//! `testing/released/COMMIT/gossipd.txt` is a session with that release. Its first lines explain the steps.

mod facts;
mod session;

use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use std::{env, fs, thread};

use facts::Facts;
use session::{Session, is_repeatable};

fn releases() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../testing/released")
}

fn is_step(line: &str) -> bool {
    line.starts_with(|first: char| first.is_ascii_alphabetic())
}

#[test]
fn sessions_with_releases_give_the_same_answers_today() {
    let folders = fs::read_dir(releases()).expect("a folder").map(|entry| entry.expect("an entry").path());
    let files: Vec<_> =
        folders.map(|folder| folder.join("gossipd.txt")).filter(|file| file.exists()).collect();
    assert!(!files.is_empty(), "no release has a session");
    for file in files {
        let text = fs::read_to_string(&file).expect("a session");
        let mut session = Session::new(Path::new(env!("CARGO_BIN_EXE_gossipd")));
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
}

/// Plays the session several times, and keeps what all runs have in common. That leaves out ports, ids and other chance values.
#[test]
#[ignore = "a step of testing/released/freeze"]
fn record() {
    let variable = |name| PathBuf::from(env::var_os(name).unwrap_or_else(|| panic!("{name} is not set")));
    let (program, out) = (variable("FREEZE_GOSSIPD"), variable("FREEZE_OUT"));
    let script = fs::read_to_string(releases().join("freeze/session.txt")).expect("a session");
    let play = || {
        let (mut session, mut settled) = (Session::new(&program), true);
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
    let runs =
        thread::scope(|scope| [(); 3].map(|()| scope.spawn(play)).map(|run| run.join().expect("a run")));
    let (mut text, mut step) = (String::new(), 0);
    for line in script.lines() {
        text += &format!("{line}\n");
        if is_step(line) {
            let answers = runs.each_ref().map(|run| &run[step]);
            let common =
                answers.iter().fold(answers[0].facts.clone(), |common, answer| &common & &answer.facts);
            let agree = answers[0].facts.is_empty() || common.iter().any(|fact| fact.starts_with("status "));
            assert!(
                agree,
                "the status differs between runs: {line}: {:#?}",
                answers.map(|answer| &answer.text)
            );
            text.extend(facts::strongest(&common).map(|fact| format!("    {fact}\n")));
            step += 1;
        }
    }
    fs::write(out, text).expect("the session can be written");
}
