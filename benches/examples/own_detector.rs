//! Compares a detector of your own with all others, without changing this repository.
//!
//! Copy this file to `src/main.rs` of a new package that has the dependency
//! `benches = { path = "../gossip/benches" }`. It takes the options of `accuracy`:
//!
//! ```sh
//! cargo run --release -p benches --example own_detector -- --trace ping.log
//! ```

use std::process::ExitCode;

use benches::accuracy::detector::{Detector, Heartbeat, Knob, Spec};

/// Waits for a multiple of the longest recent gap, which it slowly forgets.
struct LongestGap {
    last_ns: Option<f64>,
    longest_ns: f64,
}

impl Detector for LongestGap {
    fn arrive(&mut self, heartbeat: &Heartbeat) {
        let now_ns = heartbeat.received_ns as f64;
        if let Some(last_ns) = self.last_ns {
            self.longest_ns = (0.99 * self.longest_ns).max(now_ns - last_ns);
        }
        self.last_ns = Some(now_ns);
    }

    fn deadline(&self, multiple: f64) -> f64 {
        self.last_ns.unwrap_or(0.0) + multiple * self.longest_ns
    }

    fn score(&self, now_ns: f64) -> f64 {
        (now_ns - self.last_ns.unwrap_or(0.0)) / self.longest_ns
    }
}

fn main() -> ExitCode {
    let knob = Knob::new("× longest gap", 1.0..=1_000.0, 3.0);
    let spec = Spec::new("longest-gap", knob, |link, _| {
        Box::new(LongestGap { last_ns: None, longest_ns: link.interval_ns })
    });
    benches::accuracy::main_with(&[spec])
}
