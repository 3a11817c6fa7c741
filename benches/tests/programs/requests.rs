//! `accuracy --requests`.
//!
//! In the folder `requests`, `hey.csv` is the output of hey 0.1.4, and `timing.log` is the log of
//! nginx 1.22.1 for the same requests. `jmeter.csv` has those requests in JMeter's columns, and was
//! not written by JMeter.

use std::process::{Command, Output};

const GUIDE: &str = include_str!("../../../docs/how-to/choose-a-threshold.md");

fn run(text: &str, options: &str) -> Output {
    let directory = tempfile::tempdir().unwrap();
    std::fs::write(directory.path().join("log.csv"), text).unwrap();
    let mut command = Command::new(env!("CARGO_BIN_EXE_accuracy"));
    command.args(["--trace", "log.csv"]).args(options.split(' '));
    command.current_dir(&directory).output().unwrap()
}

/// What a run has printed on either stream, with single blanks.
fn words(output: &Output) -> String {
    let text = String::from_utf8([&output.stdout[..], &output.stderr].concat()).unwrap();
    Vec::from_iter(text.split_whitespace()).join(" ")
}

/// Requests that are 10 ms apart, with these response times in milliseconds.
fn log(count: u64, response: impl Fn(u64) -> &'static str) -> String {
    let rows = (0..count).map(|place| format!("{},{}\n", place * 10, response(place)));
    format!("sent_ms,rtt_ms\n{}", String::from_iter(rows))
}

#[test]
fn the_commands_of_the_guide_read_each_programs_output() {
    let commands = GUIDE.replace("\\\n", " ");
    let commands = Vec::from_iter(commands.lines().filter(|line| line.starts_with("accuracy ")));
    let first_rows = ["after 46.8 ms", "after 47.0 ms", "after 46.0 ms"];
    assert_eq!(commands.len(), first_rows.len());
    for (command, first_row) in commands.into_iter().zip(first_rows) {
        let output = Command::new(env!("CARGO_BIN_EXE_accuracy"))
            .args(&shlex::split(command).unwrap()[1..])
            .current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/programs/requests"))
            .output()
            .unwrap();
        let said = words(&output);
        assert!(output.status.success(), "{command}: {said}");
        let totals = "requests: 198; without a response: 0; failed and left out: 2 (";
        for wanted in [first_row, totals, "fixed 520 ms 0 %", "RequestTimeout, threshold 3"] {
            assert!(said.contains(wanted), "{command}: {wanted}: {said}");
        }
    }
}

#[test]
fn the_table_counts_the_requests_after_the_warm_up() {
    let response = |place: u64| match place {
        0 => "9000",
        _ if place.is_multiple_of(25) => "791",
        _ => "20",
    };
    let said = words(&run(&log(10_000, response), "--requests"));
    for wanted in [
        "requests cancelled fixed 20.0 ms 4.00 % fixed 800 ms 0 % RequestTimeout, threshold 2",
        "The first 2,000 requests, a fifth of the log, are a warm-up",
        "of the 8,000 later requests",
    ] {
        assert!(said.contains(wanted), "{wanted}: {said}");
    }
}

#[test]
fn an_extreme_log_gives_a_table_or_a_refusal() {
    for (text, is_read, wanted) in [
        (String::new(), false, "an empty file"),
        (log(0, |_| ""), false, "is the only line"),
        (log(1, |_| "5"), false, "50 are needed"),
        (log(300, |at| if at < 60 { "5" } else { "" }), false, "only the first 60 requests"),
        (log(50, |_| "1e300"), false, "line 2"),
        (log(50, |_| "0.000001"), true, "fixed 1.00 ms 0 %"),
        (log(50, |_| "86400000"), true, "fixed 24.0 h 0 %"),
        (log(50, |at| if at == 0 { "1" } else { "0" }), true, "fixed 1.00 ms 0 %"),
        (log(50, |_| "5") + "4600000000000,5\n-4600000000000,5\n", true, "requests: 52;"),
    ] {
        let output = run(&text, "--requests");
        let said = words(&output);
        assert_eq!(output.status.code(), Some(i32::from(!is_read)), "{said}");
        assert!(said.contains(wanted) && !said.contains("NaN"), "{wanted}: {said}");
    }
}

#[test]
fn the_options_for_heartbeats_are_refused() {
    for option in ["--interval 1s", "--clients", "--budget 1/day", "--out report", "--quick"] {
        let said = words(&run(&log(50, |_| "5"), &format!("--requests {option}")));
        assert!(said.contains("'--requests' cannot be used with"), "{said}");
    }
}

#[test]
fn the_advice_for_a_table_of_round_trips_says_that_it_is_for_heartbeats() {
    let is_cautioned = |text: &str| {
        let output = run(text, "--quick --detectors fixed");
        assert!(output.status.success(), "{output:?}");
        words(&output).contains("for heartbeats. For the timeout of a request, give --requests")
    };
    assert!(is_cautioned(&log(300, |_| "5")));
    assert!(!is_cautioned(&log(300, |_| "up").replace("rtt_ms", "status")));
}
