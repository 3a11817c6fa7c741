//! Tests with real processes: shells, which every Unix has.
#![allow(clippy::expect_used, clippy::unwrap_used, reason = "a test that cannot go on has failed")]

use std::collections::BTreeSet;
use std::process::Command;
use std::time::{Duration, Instant};

use rustix::process::{Pid, test_kill_process};

use super::{Fleet, Heard, Printed, Process, State, free_addrs};

/// Generous enough for a busy machine.
const LIMIT: Duration = Duration::from_mins(1);

fn shell(script: &str) -> Command {
    let mut command = Command::new("sh");
    command.args(["-c", script]);
    command
}

/// The next output, and the slot of its process.
fn next(fleet: &mut Fleet) -> (usize, Printed) {
    let Heard { by, what, .. } = fleet.hear(LIMIT).expect("something in time");
    (by, what)
}

fn line(text: &str) -> Printed {
    Printed::Line(text.to_owned())
}

#[test]
fn a_process_is_told_and_heard_until_it_ends() {
    let mut fleet = Fleet::new(2);
    fleet.start(1, shell("read a; echo \"got $a\"; read b; echo oops >&2")).unwrap();
    assert_eq!((fleet.state(0), fleet.state(1)), (State::Down, State::Running));
    fleet.tell(1, "this and that");
    assert_eq!(next(&mut fleet), (1, line("got this and that")));
    fleet.tell(1, "");
    let last =
        BTreeSet::from([next(&mut fleet), next(&mut fleet)].map(|(_, what)| what == Printed::End));
    assert_eq!(last, BTreeSet::from([false, true]), "the complaint and the end, in any order");
    assert_eq!((fleet.state(1), fleet.id(1)), (State::Down, None));
    assert_eq!(fleet.hear(Duration::ZERO), None);
}

#[test]
fn a_paused_process_writes_nothing_and_does_not_block_its_caller() {
    let mut fleet = Fleet::new(1);
    fleet.start(0, shell("while read a; do echo $a; done")).unwrap();
    fleet.pause(0).unwrap();
    assert!(fleet.pause(0).is_err() && fleet.state(0) == State::Paused);
    let long = "x".repeat(500);
    // More than a pipe holds.
    for _ in 0..1_000 {
        fleet.tell(0, &long);
    }
    assert_eq!(fleet.hear(Duration::from_millis(100)), None);
    fleet.resume(0).unwrap();
    assert_eq!(next(&mut fleet), (0, Printed::Line(long)));
}

#[test]
fn a_process_that_is_killed_is_not_taken_for_its_successor() {
    let mut fleet = Fleet::new(1);
    fleet.start(0, shell("echo one; echo two; exec sleep 1000")).unwrap();
    assert_eq!(next(&mut fleet), (0, line("one")));
    fleet.kill(0).unwrap();
    assert_eq!(fleet.hear(Duration::ZERO), None, "two");
    fleet.start(0, shell("echo three; exec sleep 1000")).unwrap();
    assert_eq!(next(&mut fleet), (0, line("three")));
}

#[test]
fn none_is_left_behind() {
    let runs = |id: u32| test_kill_process(Pid::from_raw(id.cast_signed()).unwrap()).is_ok();
    let mut fleet = Fleet::new(2);
    (0..2).for_each(|place| fleet.start(place, shell("exec sleep 1000")).unwrap());
    fleet.pause(1).unwrap();
    let ids = [0, 1].map(|place| fleet.id(place).unwrap());
    let alone = Process::start_apart(shell("exec sleep 1000")).unwrap();
    let helper = alone.id();
    assert!(ids.into_iter().chain([helper]).all(runs));
    drop((fleet, alone));
    assert!(!ids.into_iter().chain([helper]).any(runs));
}

#[test]
fn a_process_that_does_not_end_in_time_is_killed() {
    let mut fleet = Fleet::new(2);
    fleet.start(0, shell("read a")).unwrap();
    fleet.start(1, shell("exec sleep 1000")).unwrap();
    fleet.tell(0, "end");
    fleet.await_end(0, LIMIT).unwrap();
    let begun = Instant::now();
    fleet.await_end(1, Duration::from_millis(50)).unwrap();
    assert!(begun.elapsed() < LIMIT && fleet.in_state(State::Down) == [0, 1]);
}

#[test]
fn errors_say_what_is_wrong() {
    let missing = Fleet::new(1).start(0, Command::new("/no/such/program")).unwrap_err();
    assert_eq!(missing.to_string(), "cannot start /no/such/program");
    let mut process = Process::start(shell("read a"), |_| {}).unwrap();
    let long = process.tell(&"x".repeat(512)).unwrap_err();
    assert_eq!(long.to_string(), "a command has at most 511 bytes, not 512");
}

#[test]
fn free_addresses_differ() {
    let addrs: BTreeSet<_> = free_addrs(50).unwrap().into_iter().collect();
    assert!(addrs.len() == 50 && addrs.iter().all(|addr| addr.ip().is_loopback()));
}

#[test]
fn an_unused_address_is_not_given_out_again() {
    let addrs: BTreeSet<_> = (0..20).flat_map(|_| free_addrs(48).unwrap()).collect();
    assert_eq!(addrs.len(), 20 * 48);
}
