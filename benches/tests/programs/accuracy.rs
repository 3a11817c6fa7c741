//! The program as a user runs it: what it writes, and what it says to bad input.

use std::path::{Path, PathBuf};
use std::process::{Command, Output};

pub(crate) fn accuracy(arguments: &[&str]) -> Output {
    Command::new(env!("CARGO_BIN_EXE_accuracy")).args(arguments).output().unwrap()
}

fn summary(directory: &Path) -> String {
    std::fs::read_to_string(directory.join("accuracy-report/summary.md")).unwrap()
}

fn scratch(name: &str) -> PathBuf {
    let directory =
        std::env::temp_dir().join(format!("accuracy-program-{}-{name}", std::process::id()));
    std::fs::create_dir_all(&directory).unwrap();
    directory
}

/// 6,000 heartbeats, 100 ms apart, each a little and every fiftieth much later.
pub(crate) fn write_trace(path: &Path) {
    let mut text = String::from("seq,send_ns,recv_ns\n");
    for seq in 0..6_000u64 {
        let sent = seq * 100_000_000;
        let delay =
            10_000_000 + seq * 7_919 % 5_000_000 + if seq % 50 == 0 { 80_000_000 } else { 0 };
        text.push_str(&format!("{seq},{sent},{}\n", sent + delay));
    }
    std::fs::write(path, text).unwrap();
}

#[test]
fn a_users_trace_becomes_a_report() {
    let directory = scratch("report");
    let (trace, out) = (directory.join("mine.csv"), directory.join("out"));
    write_trace(&trace);
    let arguments = [
        "--quick",
        "--budget",
        "1e-2",
        "--trace",
        trace.to_str().unwrap(),
        "--out",
        out.to_str().unwrap(),
    ];
    let output = accuracy(&arguments);
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let read = |name: &str| std::fs::read_to_string(out.join(name)).unwrap();
    let told = String::from_utf8_lossy(&output.stdout);
    let wanted = "Read from mine.csv:\n  line 2: at 0.000 s, number 0, arrived after 90.0 ms\n";
    assert!(told.starts_with(wanted), "{told}");
    let totals = "heartbeats: 6,000; senders: 1; none lost; lines skipped: 0";
    assert!(told.contains(totals) && read("summary.md").contains(totals), "{told}");
    assert!(told.contains("For a cluster:\n    --threshold 2\n"), "{told}");
    let table = told.split("\n\n").nth(2).unwrap();
    assert!(
        table.starts_with("  detector ") && table.contains("→ φ 2, learnt limit (advised)"),
        "{told}"
    );
    assert!(told.lines().count() < 42, "{told}");
    let words = told.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(words.contains("6,000 heartbeats in 10.0 min"), "{told}");

    let summary = read("summary.md");
    assert!(summary.contains("Quick run") && summary.contains("| mine |"), "{summary}");
    assert!(!summary.contains(directory.to_str().unwrap()), "no machine path in the summary");
    assert!(!summary.contains("synthetic links\n"), "a user's trace is judged alone");
    // One heartbeat in fifty is 80 ms late: a fixed timeout within 1e-2 must outlast it, about 1.85
    // intervals.
    let (_, comparison) = summary.split_once("## All detectors").unwrap();
    let fixed = comparison.lines().find(|line| line.starts_with("| fixed timeout |")).unwrap();
    assert!(fixed.contains("1.8"), "{fixed}");

    for name in [
        "everything.csv",
        "1-per-link.csv",
        "2-one-threshold.csv",
        "3-halves.csv",
        "4-calibration.csv",
    ] {
        let text = read(name);
        let columns = |line: &str| line.split(',').count();
        let header = columns(text.lines().next().unwrap());
        assert!(text.lines().count() > 10, "{name} is all but empty");
        for line in text.lines() {
            assert_eq!(columns(line), header, "{name}: {line}");
        }
    }
    for name in ["1-per-link.svg", "2-one-threshold.svg", "3-halves.svg", "4-calibration.svg"] {
        let svg = read(name);
        assert!(
            svg.starts_with("<svg") && svg.contains("phi-detector (ours)") && !svg.contains("NaN"),
            "{name}"
        );
    }
    std::fs::remove_dir_all(directory).unwrap();
}

#[test]
fn the_report_is_written_when_nobody_reads_the_output() {
    let directory = tempfile::tempdir().unwrap();
    write_trace(&directory.path().join("mine.csv"));
    let (reader, writer) = std::io::pipe().unwrap();
    drop(reader);
    let status = Command::new(env!("CARGO_BIN_EXE_accuracy"))
        .args(["--quick", "--trace", "mine.csv", "--detectors", "fixed"])
        .current_dir(&directory)
        .stdout(writer.try_clone().unwrap())
        .stderr(writer)
        .status()
        .unwrap();
    assert!(status.success() && directory.path().join("accuracy-report/report.html").exists());
}

#[test]
fn a_refusal_ends_with_a_command_that_works_once_it_is_completed() {
    let directory = tempfile::tempdir().unwrap();
    let row = |at: u32| {
        let status = if at.is_multiple_of(50) { 503 } else { 200 };
        format!("{},{status},{},{}\n", 1_760_000_000 + at, 20 + at % 7, at % 3)
    };
    let table =
        format!("timestamp,status,latency_ms,jitter\n{}", (0..200).map(row).collect::<String>());
    for folder in ["east", "west"] {
        std::fs::create_dir(directory.path().join(folder)).unwrap();
        std::fs::write(directory.path().join(folder).join("ping.csv"), &table).unwrap();
    }
    let mut arguments = "--trace east/ping.csv --trace west/ping.csv --detectors fixed".to_owned();
    let run = |arguments: &str| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_accuracy"));
        command.args(arguments.split(' ')).current_dir(&directory).output().unwrap()
    };
    for (shown, blank, answer) in [
        ("4 jitter: `0`, `1`, `2`", ",ROLE=COLUMN", ""),
        ("`status` has values such as `503`, `200`", "VALUE,VALUE", "200"),
    ] {
        let said = String::from_utf8(run(&arguments).stderr).unwrap();
        assert!(said.contains(shown), "{said}");
        let command = said.trim_end().lines().last().unwrap();
        arguments =
            command[command.find("--trace").unwrap()..].replace(blank, answer).replace('\'', "");
    }
    let output = run(&arguments);
    assert!(output.status.success(), "{output:?}");
    let told = summary(directory.path());
    assert!(told.contains("## east/ping") && told.contains("; 4 lost;"), "{output:?}");
}

#[cfg(unix)]
#[test]
fn every_printed_command_works_once_it_is_completed() {
    let file = |header: &str, line: &dyn Fn(u32) -> String| {
        format!("{header}{}", String::from_iter((0..200).map(|at| line(at) + "\n")))
    };
    let time = |at: u32| format!("12:{:02}:{:02}", at / 60, at % 60);
    let unix = |at: u32| 1_760_000_000 + at;
    let bursts = |at: u32| format!("{}.{},c{}", unix(at / 4 * 10), at % 4 / 2, at % 2);
    let cases: [(String, &str); 8] = [
        (file("", &|at| format!("{}: Received PINGREQ from only", unix(60 * at))), ""),
        (
            file("date,time,rtt_ms,n\n", &|at| format!("2026-03-01,{},2{},{at}", time(at), at % 7)),
            "",
        ),
        (file("time,host,client,n\n", &|at| format!("{},db,c,{at}", unix(at))), ""),
        (file("time,rtt_ms\n", &|at| format!("01.03.26 {},2{}", time(at), at % 7)), ""),
        (file("time,rtt\n", &|at| format!("{},2{}", unix(at), at % 7)), ""),
        (file("time\n", &|at| unix(at).to_string()), ""),
        (file("time\n", &|at| unix(at.min(100) * 3 + at.saturating_sub(100)).to_string()), ""),
        (file("time,client\n", &bursts), "--timeout-max 60s"),
    ];
    for (place, (text, given)) in cases.iter().enumerate() {
        let directory = tempfile::tempdir().unwrap();
        std::fs::write(directory.path().join("input"), text).unwrap();
        let program = env!("CARGO_BIN_EXE_accuracy");
        let mut command = format!("{program} --trace input --quick --detectors fixed {given}");
        let interval = if given.is_empty() { "1s" } else { "10s" };
        let mut runs = 0;
        loop {
            let mut shell = Command::new("sh");
            let output = shell.args(["-c", &command]).current_dir(&directory).output().unwrap();
            let said = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
            runs += 1;
            let Some(next) = said.lines().find(|line| line.contains(" --trace input")) else {
                assert!(output.status.success() && runs > 1, "case {place}: {command}\n{said}");
                break;
            };
            assert!(runs < 4, "case {place}: {said}");
            command = next.replace(",ROLE=COLUMN", "").replace("UNIT", "ms");
            command = command.replace("TIME", interval).replace("FORMAT", "%d.%m.%y %T");
        }
    }
}

#[cfg(unix)]
#[test]
fn a_file_name_stays_text() {
    let directory = tempfile::tempdir().unwrap();
    let name = "a\u{1b}[2J\n# <b>.csv";
    write_trace(&directory.path().join(name));
    let output = Command::new(env!("CARGO_BIN_EXE_accuracy"))
        .args(["--quick", "--trace", name, "--detectors", "fixed"])
        .current_dir(&directory)
        .output()
        .unwrap();
    let written = summary(directory.path());
    assert!(!output.stdout.contains(&0x1b) && !written.contains('\u{1b}'), "{output:?}");
    let is_code = |line: &str| line.starts_with("    ") || line.contains('`');
    assert!(written.lines().all(|line| is_code(line) || !line.contains("<b>")), "{written}");
}

#[test]
fn the_same_seed_writes_the_same_numbers() {
    let directory = scratch("seed");
    let trace = directory.join("mine.csv");
    write_trace(&trace);
    let everything = |seed: &str, run: &str| {
        let out = directory.join(run);
        let (trace, out_name) = (trace.to_str().unwrap(), out.to_str().unwrap());
        let list = "fixed,empirical";
        let arguments =
            ["--quick", "--trace", trace, "--detectors", list, "--seed", seed, "--out", out_name];
        assert!(accuracy(&arguments).status.success());
        std::fs::read_to_string(out.join("everything.csv")).unwrap()
    };
    let first = everything("7", "a");
    assert_eq!(first, everything("7", "b"));
    assert_ne!(first, everything("8", "c"));
    std::fs::remove_dir_all(directory).unwrap();
}

/// Wherever it is run, and without the source.
#[test]
#[ignore = "costly: .ci/costly runs it"]
fn its_own_traces_are_built_in() {
    let directory = scratch("built-in");
    let program = directory.join(format!("accuracy{}", std::env::consts::EXE_SUFFIX));
    let built = env!("CARGO_BIN_EXE_accuracy");
    if cfg!(unix) {
        // If this process wrote the copy, a child of another test could inherit the open file, and
        // it could not be executed.
        assert!(Command::new("cp").arg(built).arg(&program).status().unwrap().success());
    } else {
        std::fs::copy(built, &program).unwrap();
    }
    let output = Command::new(program)
        .args(["--quick", "--detectors", "ours,fixed,akka", "--out", "report"])
        .current_dir(&directory)
        .output()
        .unwrap();
    let told = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success() && told.contains("all 8 recorded links"), "{told}");
    // 20,000 heartbeats of each link are too few for the rarest column.
    assert!(told.contains("1 in 1,000\n") && told.contains("| 1e-3 |\n"), "{told}");
    assert!(
        told.contains("too few heartbeats to rank detectors at a rate of 1 in 10,000"),
        "{told}"
    );
    assert!(told.split_once("One setting for all links").unwrap().0.contains("→ φ 5, "), "{told}");
    let first = told.split("\n\n").nth(1).unwrap().replace('\n', " ");
    assert!(first.contains("φ waits") && first.contains("a fixed timeout waits"), "{told}");
    let akka = told.lines().find(|line| line.starts_with("Akka ")).unwrap();
    let figure = |cell: &str| cell.trim_matches(['(', ')']).parse().unwrap_or(f64::INFINITY);
    let figures = Vec::from_iter(akka.split_whitespace().skip(1).map(figure));
    assert!(figures.chunks(2).all(|pair| pair[0] <= pair[1]), "tuned is never worse: {akka}");
    std::fs::remove_dir_all(directory).unwrap();
}

#[test]
fn bad_input_is_one_line_and_a_failure() {
    let directory = scratch("bad");
    let bad = directory.join("bad.csv");
    std::fs::write(&bad, "seq,send_ns,recv_ns\n0,0,5\n1,10\n").unwrap();
    let empty = directory.join("empty");
    std::fs::create_dir_all(&empty).unwrap();
    let cause = std::fs::read("no-such.csv").unwrap_err();
    let missing =
        format!("error: no-such.csv: {cause}; check the path and that the file is readable\n");
    let cases = [
        (["--trace", "no-such.csv"], missing.as_str()),
        (["--trace", bad.to_str().unwrap()], "bad.csv: line 3: 2 columns; each row must have 3"),
        (
            ["--traces", empty.to_str().unwrap()],
            "empty: no *.csv or *.csv.gz trace in it; give a directory",
        ),
        (
            ["--detectors", "phi"],
            "error: --detectors: no detector is named `phi`; choose from fixed,",
        ),
    ];
    for (arguments, message) in cases {
        let output = accuracy(&arguments);
        let stderr = String::from_utf8(output.stderr).unwrap();
        assert_eq!(output.status.code(), Some(1), "{arguments:?}");
        assert!(
            stderr.contains(message) && stderr.trim_end().lines().count() == 1,
            "{arguments:?}: {stderr}"
        );
    }
    assert_eq!(accuracy(&["--budget", "2"]).status.code(), Some(2));
    std::fs::remove_dir_all(directory).unwrap();
}

#[test]
fn the_command_of_the_manual_advises_a_threshold_for_a_ping_log() {
    let page = include_str!("../../../docs/how-to/choose-a-threshold.md");
    let (_, command) = page.split_once("--bin accuracy -- ").unwrap();
    let (arguments, _) = command.split_once("```").unwrap();
    let directory = scratch("manual");
    let reply = |seq: u32| {
        let (arrival, rtt) = (1_798_000_000.0 + f64::from(seq) * 0.1, f64::from(10 + seq * 7 % 5));
        let arrival = arrival + rtt / 1e3;
        format!("[{arrival:.6}] 64 bytes from db-2: icmp_seq={seq} ttl=64 time={rtt} ms")
    };
    let log: Vec<_> = (1..=3_500).map(reply).collect();
    std::fs::write(directory.join("db-2.log"), log.join("\n")).unwrap();
    let output = Command::new(env!("CARGO_BIN_EXE_accuracy"))
        .args(arguments.split_whitespace().filter(|word| *word != "\\"))
        .current_dir(&directory)
        .output()
        .unwrap();
    let told = String::from_utf8_lossy(&output.stdout);
    assert!(told.contains("For a cluster: keep the defaults."), "{output:?}");
    assert!(directory.join("accuracy-report/summary.md").exists());
    std::fs::remove_dir_all(directory).unwrap();
}

/// Runs the program on a table of 3,000 round trips, one a second, with an outage after 1,000.
fn report_on_dated_table(directory: &Path, name: &str, zone: &str, options: &[&str]) -> String {
    let mut table = String::from("timestamp,rtt_ms\n");
    for at in 0..3_000 {
        let rtt =
            if (1_001..1_030).contains(&at) { String::new() } else { (20 + at % 7).to_string() };
        table += &format!("2025-10-09T08:{:02}:{:02}{zone},{rtt}\n", at / 60, at % 60);
    }
    std::fs::write(directory.join(name), table).unwrap();
    let output = Command::new(env!("CARGO_BIN_EXE_accuracy"))
        .args(["--trace", name, "--detectors", "normal", "--quick"])
        .args(options)
        .current_dir(directory)
        .output()
        .unwrap();
    assert!(output.status.success(), "{output:?}");
    summary(directory)
}

#[test]
fn only_a_time_with_a_zone_is_printed_as_utc() {
    let directory = tempfile::tempdir().unwrap();
    for (zone, date) in [("", "(2025-10-09 08:16:40)"), ("+02:00", "(2025-10-09T06:16:40Z)")] {
        let told = report_on_dated_table(directory.path(), "link.csv", zone, &[]);
        assert!(told.contains(date), "{told}");
    }
}

#[test]
fn a_name_is_no_formula_in_csv() {
    let directory = tempfile::tempdir().unwrap();
    report_on_dated_table(directory.path(), "=1+1.csv", "Z", &[]);
    for name in ["everything", "1-per-link", "2-one-threshold", "4-calibration"] {
        let text =
            std::fs::read_to_string(directory.path().join(format!("accuracy-report/{name}.csv")))
                .unwrap();
        assert!(text.contains(",'=1+1,") && !text.contains(",="), "{name}");
    }
}

#[test]
fn the_advice_follows_the_options() {
    let directory = tempfile::tempdir().unwrap();
    let options = ["--budget", "10/hour", "--timeout-max", "90s"];
    let told = report_on_dated_table(directory.path(), "link.csv", "Z", &options);
    let wanted = "`--threshold 3.6 --silence-max 45s --lease-length 45s`";
    assert!(
        told.contains(wanted) && told.contains("from_secs(90));\nlet threshold = 2.6;"),
        "{told}"
    );
}
