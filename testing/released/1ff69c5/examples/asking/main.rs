//! Listening and asking: how soon a death is noticed with a tenth of the heartbeats, if the peer is asked once one is late.
//!
//!     cargo run --release --example asking
//!
//! The caller supplies the time, so half a day of heartbeats takes only a moment here.

use phi_detector::{AskingDetector, Config, ConfigError};
use std::time::Duration;

const MS: Duration = Duration::from_millis(1);
/// Questions are repeated after this time, until somebody answers.
const AGAIN: Duration = Duration::from_millis(20);
/// One false suspicion in 10,000 heartbeats.
const THRESHOLD: f64 = 4.0;

fn main() -> Result<(), ConfigError> {
    println!("heartbeat every   suspected after: by listening   by asking   questions for 100 heartbeats");
    for interval in [100 * MS, 1_000 * MS] {
        let mut detector = AskingDetector::new(Config::new(interval), 10 * MS)?;
        let (mut luck, mut questions, heartbeats) = (0.0_f64, 0, 50_000);
        // One datagram in fifty is lost.
        let mut arrives = || {
            luck = (luck + 0.618_033_988_749_895).fract();
            luck > 0.02
        };
        let mut last = Duration::ZERO;
        for seq in 0..heartbeats {
            let due = interval * seq + MS;
            // It is late: ask, until an answer or the next heartbeat comes.
            let mut ask = detector.deadline(1.0);
            while ask < due {
                detector.asked(ask);
                questions += 1;
                if arrives() && arrives() {
                    detector.answered(ask + 2 * MS);
                    ask = detector.deadline(1.0);
                } else {
                    ask += AGAIN;
                }
            }
            if arrives() {
                detector.heartbeat(u64::from(seq), due);
                last = due;
            }
        }
        // The peer has died right after its last heartbeat, and nobody answers.
        detector.asked(detector.deadline(1.0));
        println!(
            "{:>12} ms {:>28} ms {:>8} ms {:>14.1}",
            interval.as_millis(),
            (detector.heartbeats().deadline(THRESHOLD) - last).as_millis(),
            (detector.deadline(THRESHOLD) - last).as_millis(),
            100.0 * f64::from(questions) / f64::from(heartbeats),
        );
    }
    Ok(())
}
