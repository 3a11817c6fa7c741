//! The failure detector on its own: it records a peer's heartbeats, computes the suspicion level φ
//! of a silence, and shows how the threshold trades detection time against false suspicions.
//!
//!     cargo run --example detector
//!
//! The caller supplies the time, so a whole day of heartbeats takes only a moment here.

use phi_detector::{Config, ConfigError, PhiDetector};
use std::time::Duration;

fn main() -> Result<(), ConfigError> {
    let interval = Duration::from_millis(100);
    let mut detector = PhiDetector::new(Config::recommended(interval))?;

    // A day of heartbeats. Each is delayed a little, one in fifty by up to 40 ms more, and one in a
    // hundred is lost.
    let mut last = Duration::ZERO;
    for seq in 0..864_000 {
        let sample = (f64::from(seq) * 0.618_033_988_749_895).fract();
        let stall_ms = if sample < 0.02 { sample * 2_000.0 } else { 0.0 };
        if sample < 0.99 {
            last = interval * seq + Duration::from_secs_f64((20.0 + 5.0 * sample + stall_ms) / 1e3);
            detector.heartbeat(u64::from(seq), last);
        }
    }

    println!(
        "A peer that sent a heartbeat every {interval:?} has just crashed.\n\nsilence        φ"
    );
    for silence_ms in [100, 200, 250, 300, 500, 1_000, 3_000] {
        let phi = detector.phi(last + Duration::from_millis(silence_ms));
        println!("{silence_ms:>4} ms {phi:>8.2}");
    }

    println!("\nthreshold   suspected after   aims at one false suspicion in");
    for threshold in [3.0, 4.0, 5.0, 6.0, 7.0] {
        let silence = detector.deadline(threshold) - last;
        let between = interval.mul_f64(10f64.powf(threshold));
        println!(
            "{threshold:>9}   {:>12} ms   {:.1} minutes",
            silence.as_millis(),
            between.as_secs_f64() / 60.0
        );
    }

    // The recommended settings limit the timeout while the detector knows little about the link.
    println!("\nA peer that crashes after its first heartbeat reaches threshold 8");
    for (name, config) in [
        ("Config::recommended", Config::recommended(interval)),
        ("Config::new", Config::new(interval)),
    ] {
        let mut new = PhiDetector::new(config)?;
        new.heartbeat(0, Duration::ZERO);
        println!("{name:>21} after {:.1?}", new.deadline(8.0));
    }

    let (kept, level) = (detector.calibration(), 2);
    println!(
        "\nThe detector checks its own calibration: φ had exceeded {level} before {} of {} \
         heartbeats; {:.0} are allowed.",
        kept.exceeded(level).unwrap_or_default(),
        kept.heartbeats(),
        kept.expected(level),
    );
    Ok(())
}
