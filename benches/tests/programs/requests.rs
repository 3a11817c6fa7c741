//! `accuracy --requests`.
//!
//! In the folder `requests`, `hey.csv` is the output of hey 0.1.4, and `timing.log` is the log of
//! nginx 1.22.1 for the same requests. `jmeter.csv` has those requests in JMeter's columns, and was
//! not written by JMeter. `combined.log` is from nginx 1.22.1, and `haproxy.log` from HAProxy
//! 2.6.12. `k6.csv` is from k6 1.2.3, and has the other metrics only for the first request.
//! `oha.csv` is from oha 1.17.0. `vegeta.csv` has requests of hey in vegeta's columns, and was not
//! written by vegeta.

use std::process::{Command, Output};

const GUIDE: &str = include_str!("../../../docs/how-to/choose-a-threshold.md");
const RECIPES: &str = include_str!("../../RECORDINGS.md");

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
fn the_recipes_read_each_programs_output() {
    let commands = format!("{GUIDE}{RECIPES}").replace("\\\n", " ");
    let commands =
        Vec::from_iter(commands.lines().filter(|line| line.starts_with("accuracy --requests")));
    // The first response time, and the numbers of successful and failed requests.
    let files = [
        ("hey.csv", "46.8", 198, 2),
        ("hey.csv", "46.8", 198, 2),
        ("jmeter.csv", "47.0", 198, 2),
        ("oha.csv", "52.7", 57, 3),
        ("vegeta.csv", "90.8", 57, 3),
        ("k6.csv", "50.9", 57, 3),
        ("haproxy.log", "49.0", 57, 3),
        ("combined.log", "58.0", 57, 3),
        ("timing.log", "46.0", 198, 2),
    ];
    assert_eq!(commands.len(), files.len());
    for (command, (file, first_ms, requests, failed)) in commands.into_iter().zip(files) {
        let output = Command::new(env!("CARGO_BIN_EXE_accuracy"))
            .args(&shlex::split(command).unwrap()[1..])
            .current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/programs/requests"))
            .output()
            .unwrap();
        let said = words(&output);
        assert!(output.status.success(), "{command}: {said}");
        for wanted in [
            format!("Read from {file}:"),
            format!("after {first_ms} ms"),
            format!("requests: {requests}; without a response: 0; failed and left out: {failed} ("),
            "Use a fixed timeout of".into(),
        ] {
            assert!(said.contains(&wanted), "{command}: {wanted}: {said}");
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
        "Use a fixed timeout of 880 ms, which leads to no cancelled request on this log;",
        "let timeout = Duration::from_millis(880);",
        "fixed 20.0 ms 4.00 % fixed 800 ms 0 % → fixed (advised) 880 ms 0 % RequestTimeout",
        "The first 2,000 requests, a fifth of the log, are a warm-up",
        "of the 8,000 later requests",
    ] {
        assert!(said.contains(wanted), "{wanted}: {said}");
    }
}

#[test]
fn the_budget_and_the_present_timeout_are_used() {
    let log = log(10_000, |place| if place.is_multiple_of(25) { "791" } else { "20" });
    let said = words(&run(&log, "--requests --timeout-max 500ms --budget 0.1"));
    for wanted in [
        "Use a fixed timeout of 22.0 ms, which leads to 320 cancelled requests",
        "your present timeout of 500 ms is just as accurate",
        "fixed, present 500 ms 4.00 %",
        "4.00 % 20.0 ms RequestTimeout, threshold 2.5",
        "Threshold 3 missed its aim: it cancelled 4.00 % instead of 0.100 %.",
    ] {
        assert!(said.contains(wanted), "{wanted}: {said}");
    }
    assert!(words(&run(&log, "--requests --timeout-max 10us")).contains("give at least 1ms"));
}

#[test]
fn a_threshold_that_the_log_is_too_short_for_is_marked() {
    let said = words(&run(&log(1_000, |_| "20"), "--requests"));
    assert!(said.contains("threshold 3 †") && said.contains("† The log is too short"), "{said}");
    assert!(!said.contains("threshold 2 †") && !said.contains("missed its aim"), "{said}");
}

#[test]
fn an_extreme_log_gives_a_table_or_a_refusal() {
    for (text, is_read, wanted) in [
        (String::new(), false, "an empty file"),
        (log(0, |_| ""), false, "is the only line"),
        (log(1, |_| "5"), false, "50 are needed"),
        (log(300, |at| if at < 60 { "5" } else { "" }), false, "no request after the first 60"),
        (log(50, |_| "1e300"), false, "line 2"),
        (log(50, |_| "0.000001"), true, "fixed (advised) 1.00 ms 0 %"),
        (log(50, |_| "86400000"), true, "fixed 24.2 h 0 %"),
        (log(50, |at| if at == 0 { "1" } else { "0" }), true, "fixed (advised) 1.00 ms 0 %"),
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
    for option in ["--interval 1s", "--clients", "--timeout-min 1s", "--out report", "--quick"] {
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

#[test]
fn the_first_sentence_warns_of_a_log_that_the_present_timeout_has_cut_off() {
    let warning = "100 requests failed or timed out, which is more than the budget allows";
    let options = "--requests --timeout-max 50ms";
    let usual = |place: u64| ["20", "23", "31"][place as usize % 3];
    for timed_out in ["50", ""] {
        let text = log(3_000, |place| if place % 30 == 7 { timed_out } else { usual(place) });
        let said = words(&run(&text, options));
        assert!(said.contains(warning), "{said}");
    }
    let said = words(&run(&log(3_000, usual), options));
    assert!(said.contains("Use a fixed timeout") && !said.contains("uncertain"), "{said}");
}
