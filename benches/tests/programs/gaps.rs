//! Property test: the program finishes on a recording with gaps of any length.

use std::fmt::Write as _;

use rand::rngs::Xoshiro256PlusPlus;
use rand::{RngExt, SeedableRng};

use crate::accuracy::accuracy;

const YEAR_NS: f64 = 365.0 * 86_400e9;
/// The reader refuses a longer recording.
const LENGTH_MAX_NS: u64 = 104 * 86_400_000_000_000;
const SEEDS: u64 = 24;

/// A time between `least_ns` and `most_ns`. Each order of magnitude is equally likely.
fn any_time(random: &mut impl RngExt, least_ns: f64, most_ns: f64) -> u64 {
    random.random_range(least_ns.ln()..=most_ns.ln()).exp().round() as u64
}

/// A table of heartbeats with two gaps of up to a year, and how long it lasts.
fn recording(seed: u64) -> (String, u64) {
    let random = &mut Xoshiro256PlusPlus::seed_from_u64(seed);
    let interval_ns = any_time(random, 1.0, 3_600e9);
    // One gap covers the whole range evenly. The other is at least a weekend in every third seed.
    let swept_ns = YEAR_NS.powf(seed as f64 / (SEEDS - 1) as f64).round() as u64;
    let least_ns = if seed.is_multiple_of(3) { YEAR_NS / 150.0 } else { 1.0 };
    let other_ns = any_time(random, least_ns, YEAR_NS / 12.0);
    let places = [random.random_range(1..80), random.random_range(1..80)];
    let (mut table, mut sent_ns) = (String::from("seq,send_ns,recv_ns\n"), 0);
    for seq in 0..80 {
        let gaps = places.iter().zip([swept_ns, other_ns]).filter(|(place, _)| **place == seq);
        sent_ns += gaps.map(|(_, gap_ns)| gap_ns).max().unwrap_or(interval_ns);
        let received_ns = sent_ns + random.random_range(0..=interval_ns / 4);
        writeln!(table, "{seq},{sent_ns},{received_ns}").unwrap();
    }
    (table, sent_ns)
}

#[test]
#[ignore = "costly: .ci/costly runs it"]
fn every_detector_and_the_report_finish_on_gaps_from_a_nanosecond_to_a_year() {
    for seed in 0..SEEDS {
        let directory = tempfile::tempdir().unwrap();
        let (table, length_ns) = recording(seed);
        let (file, out) = (directory.path().join("link.csv"), directory.path().join("report"));
        std::fs::write(&file, table).unwrap();
        let [file, out_name] = [&file, &out].map(|path| path.to_str().unwrap());
        let output = accuracy(&["--quick", "--ablations", "--trace", file, "--out", out_name]);
        let said = String::from_utf8_lossy(&output.stderr);
        if length_ns > LENGTH_MAX_NS {
            assert!(said.contains("more than 104 days"), "seed {seed}: {said}");
            continue;
        }
        assert!(output.status.success(), "seed {seed}: {said}");
        let summary = std::fs::read_to_string(out.join("summary.md")).unwrap();
        assert!(
            summary.contains("(advised)") && !summary.contains("NaN"),
            "seed {seed}: {summary}"
        );
    }
}
