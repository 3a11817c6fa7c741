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
    let mut detector = PhiDetector::new(Config::new(interval))?;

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
        "A peer that sent a heartbeat every {interval:?} has just crashed.\n\nsilence        φ   \
         a live peer is this silent before"
    );
    for silence_ms in [50, 100, 120, 150, 200, 300, 500, 1_000] {
        let phi = detector.phi(last + Duration::from_millis(silence_ms));
        println!("{silence_ms:>4} ms {phi:>8.2}   one heartbeat in {:.0}", 10f64.powf(phi));
    }

    println!("\nthreshold   suspected after   one false suspicion about every");
    for threshold in [2.0, 3.0, 4.0, 4.94, 6.0] {
        let silence = detector.deadline(threshold) - last;
        let between = interval.mul_f64(10f64.powf(threshold));
        println!(
            "{threshold:>9}   {:>12} ms   {:.1} minutes",
            silence.as_millis(),
            between.as_secs_f64() / 60.0
        );
    }

    // Most programs also bound the timeout. These bounds tolerate one lost heartbeat, and notice a
    // crash within five seconds even while the detector knows nothing about the link.
    let config = Config::new(interval);
    let bounded = config.timeout_min(interval * 5 / 2).timeout_max(interval * 50);
    println!("\nA peer that crashes after its first heartbeat reaches threshold 5");
    for (name, config) in [("without bounds", config), ("with bounds", bounded)] {
        let mut new = PhiDetector::new(config)?;
        new.heartbeat(0, Duration::ZERO);
        println!("{name:>16} after {:.1?}", new.deadline(5.0));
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
