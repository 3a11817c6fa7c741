//! Each public item of `phi_detector`, used as programs may use it.

struct OwnAccrualDetector<This>(This);
impl<This> phi_detector::AccrualDetector for OwnAccrualDetector<This> {
    fn heartbeat(self: &mut Self, seq: u64, now: std::time::Duration) -> phi_detector::Arrival { loop {} }
    fn phi(self: &Self, now: std::time::Duration) -> f64 { loop {} }
    fn deadline(self: &Self, threshold: f64) -> std::time::Duration { loop {} }
}
