use phi_detector::{Config, ConfigError, PhiDetector};
use std::time::Duration;

fn main() -> Result<(), ConfigError> {
    let mut detector = PhiDetector::new(Config::new(Duration::from_millis(100)))?;
    let mut now = Duration::ZERO; // any monotonic clock
    for seq in 0..1_000 {
        now += Duration::from_millis(100 + seq % 7); // a heartbeat arrives
        detector.heartbeat(seq, now);
    }
    let level = detector.phi(now + Duration::from_millis(350)); // how improbable is this silence?
    let when = detector.deadline(4.0); // by the same clock; sleep until then instead of polling
    println!("φ = {level:.1} after 350 ms; 4 is reached {:?} after the last heartbeat", when - now);
    Ok(())
}
