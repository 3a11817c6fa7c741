//! Any file gives either a well-formed trace, or an error that is safe to print.

use std::io::Cursor;

use rand::rngs::Xoshiro256PlusPlus;
use rand::{RngExt, SeedableRng};

use super::{EPOCH_S, Hints, declared, hints, hosts, logs, original, refusal, round_trips};
use crate::{Loaded, formats, load, requests};

const PIECES: [&str; 24] = [
    "\n",
    ",",
    ";",
    "\"",
    "-",
    "9999999999999999999",
    "18446744073709551615",
    "4000000000",
    "65535",
    "e30",
    "1E+9",
    "0",
    ".",
    ":",
    " ",
    "\u{feff}",
    "\0",
    "\u{1b}",
    "T",
    "[",
    "é",
    "=",
    " PM",
    "ms",
];

/// A short file of every format.
fn seeds() -> Vec<(String, Hints)> {
    let times: String = original().lines().take(12).map(|line| format!("{line}\n")).collect();
    let packet = |seq: u64, what: &str| {
        format!("{}.5 IP a > b: ICMP echo {what}, id 9, seq {seq}, length 64\n", EPOCH_S + seq)
    };
    let others = [
        times.replace(',', ";"),
        times,
        (0..6).map(|seq| packet(seq, "request") + &packet(seq, "reply")).collect(),
        (0..12).map(|seq| format!("{}\n", EPOCH_S + seq)).collect(),
        (0..12)
            .fold("seq,received\n".into(), |text, seq| format!("{text}{seq},{}\n", EPOCH_S + seq)),
    ];
    let logs = logs::forms().into_iter().map(|(text, _)| text);
    let with_interval =
        logs.chain(others).chain(hosts::forms()).map(|text| (text, hints(1_000, None)));
    with_interval.chain(round_trips::forms()).chain(declared::seeds()).collect()
}

fn damage(bytes: &mut Vec<u8>, random: &mut Xoshiro256PlusPlus) {
    let place = random.random_range(0..bytes.len());
    let end = (place + random.random_range(1..80)).min(bytes.len() - 1);
    match random.random_range(0..5) {
        0 => bytes[place] = random.random(),
        1 => drop(bytes.drain(place..end)),
        2 => bytes.extend_from_within(place..end),
        _ => drop(bytes.splice(place..place, PIECES[random.random_range(0..PIECES.len())].bytes())),
    }
}

#[test]
fn corrupt_files_give_a_valid_trace_or_an_error() {
    read_corrupt_files(600);
}

#[test]
#[ignore = "slow: .ci/slow runs it"]
fn so_do_many_more() {
    read_corrupt_files(20_000);
}

fn read_corrupt_files(rounds: usize) {
    let mut random = Xoshiro256PlusPlus::seed_from_u64(1);
    let mut read_well = 0;
    for (text, hints) in seeds().iter().cycle().take(rounds) {
        let mut bytes = text.clone().into_bytes();
        for _ in 0..random.random_range(1..4) {
            damage(&mut bytes, &mut random);
        }
        let text = String::from_utf8_lossy(&bytes);
        if let Ok((log, _)) = requests::read(Cursor::new(bytes.clone()), hints) {
            assert!(log.requests.is_sorted_by_key(|request| request.sent_ns), "{text}");
            assert!(!log.how.contains(char::is_control), "{:?}", log.how);
        }
        let said = match formats::read(Cursor::new(bytes.clone()), hints)
            .and_then(|it| load::loaded(it, "a".into(), hints))
            .map_err(refusal)
        {
            Ok((Loaded::Clients(log), reading)) => log.how + &reading.first_rows.concat(),
            Ok((Loaded::Hosts(recordings), _)) => {
                read_well += 1;
                for rows in recordings.iter().map(|one| &one.trace.rows) {
                    assert!(
                        rows.is_sorted_by(|a, b| a.seq < b.seq && a.sent_ns < b.sent_ns),
                        "{text}"
                    );
                    assert!(
                        rows.iter().all(|row| row.received_ns.is_none_or(|ns| ns >= row.sent_ns)),
                        "{text}"
                    );
                }
                recordings.into_iter().map(|one| one.how + &one.trace.name).collect()
            }
            Err((_, message)) => message,
        };
        assert!(!said.contains(|c: char| c.is_control() && c != '\n'), "{said:?}");
    }
    assert!(
        (rounds / 10..rounds * 9 / 10).contains(&read_well),
        "{read_well} of {rounds}: the damage is too small, or too great, to show anything"
    );
}
