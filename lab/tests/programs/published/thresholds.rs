//! What a threshold costs, for the table in `docs/design/detector.md`.

use std::time::Duration;

use phi_detector::{Config, PhiDetector};

use crate::published::manual::{head, line, publish};

const SECOND: Duration = Duration::from_secs(1);

/// After how many intervals of silence a detector reaches a threshold that has heard `heartbeats`,
/// one a second, each up to 50 ms late. With `losses`, each fiftieth is lost.
fn silences(heartbeats: u32, losses: bool) -> impl Fn(f64) -> String {
    let mut detector = PhiDetector::new(Config::unbounded(SECOND)).unwrap();
    let mut last = Duration::ZERO;
    for seq in (0..heartbeats).filter(|seq| !losses || seq % 50 != 49) {
        last = SECOND * seq + Duration::from_millis(u64::from(seq) * 7_919 % 50);
        detector.heartbeat(u64::from(seq), last);
    }
    move |threshold| match detector.deadline(threshold) {
        Duration::MAX => "never".into(),
        deadline => two_digits((deadline - last).as_secs_f64()),
    }
}

/// With two significant digits, thousands set apart.
fn two_digits(number: f64) -> String {
    if number < 9.95 {
        return format!("{number:.1}");
    }
    let unit = 10_f64.powf(number.log10().floor() - 1.0);
    let number = ((number / unit).round() * unit) as u64;
    if number < 1_000 {
        number.to_string()
    } else {
        format!("{},{:03}", number / 1_000, number % 1_000)
    }
}

#[test]
fn a_threshold_costs_what_the_detectors_page_says() {
    let links = [
        silences(1, false),
        silences(100, false),
        silences(100_000, false),
        silences(100_000, true),
    ];
    let mut table = head(&[
        "threshold",
        "after 1 heartbeat",
        "after 100",
        "after 100,000",
        "with 2 % of them lost",
    ]);
    for threshold in [2.0, 3.0, 4.0, 5.0, 6.0, 8.0, 12.0, 100.0] {
        table += &line(
            [threshold.to_string()]
                .into_iter()
                .chain(links.iter().map(|silence| silence(threshold))),
        );
    }
    publish("docs/design/detector.md", "thresholds", &table);
}
